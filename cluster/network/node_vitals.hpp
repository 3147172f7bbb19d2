#pragma once
/// The health of a node, as it announces it to its peers: what it has measured, and its one state
/// with the reason. cluster/node/health/health_watch.hpp makes these values, and placement, the
/// partitions and the admin API read them. Plain values; any thread.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/described.hpp"
#include "cluster/network/membership.hpp"

namespace resalehub {

/// The reason why a node should lead nothing, and answer no searches for others. A node with
/// several reasons has the last of them.
BOOST_DEFINE_ENUM_CLASS(ailment, none, recovering, maintenance, indexing, draining, slow_link,
                        slow_disk, stalling, failing_link, missing_link, little_space, wrong_clock,
                        damaged_data, hanging_disk, stopping)

/// Returns how much the market suffers from a leader with this ailment; 0 for none. A leader hands
/// over only to a node with less harm, so somebody leads when no node is well.
constexpr int harm_of(ailment cause) {
  if (cause == ailment::none) return 0;
  if (cause <= ailment::indexing) return 1;
  if (cause == ailment::draining) return 2;
  if (cause <= ailment::stalling) return 3;
  return cause <= ailment::little_space ? 4 : 5;
}
/// Returns true if somebody should look at the node's machine or network.
constexpr bool is_sickness(ailment cause) {
  return cause > ailment::draining && cause != ailment::stopping;
}
constexpr bool concerns_links(ailment cause) {
  return cause == ailment::slow_link || cause == ailment::failing_link ||
         cause == ailment::missing_link;
}
/// A slow node still gets replicas: otherwise it could never join over a narrow link.
constexpr bool takes_new_replicas(ailment cause) {
  return cause != ailment::indexing && cause < ailment::little_space;
}

/// The measurements of one node for its link to one peer.
struct link_reading {
  node_number peer = 0;
  bool is_up = false;
  std::int64_t trip_us = 0;   ///< the median round trip; 0 while it is unknown
  std::int64_t usual_us = 0;  ///< the shortest recent round trip; 0 within one region
  std::uint32_t breaks = 0;   ///< recent disconnects and silences
};
RESALEHUB_DESCRIBE(link_reading, peer, is_up, trip_us, usual_us, breaks)

struct node_vitals {
  node_number node = 0;
  std::int64_t made_us = 0;  ///< on the node's monotonic clock; of two copies, the later one counts
  ailment cause = ailment::none;
  std::string sentence = {};  ///< such as "n2: a write has waited 12 s"; empty for `none`
  /// The node has just started, or was sick by its own fault. It gets the blame for its bad links.
  bool is_suspect = false;
  /// The longest time that a sync of its log may currently take; empty if it has not synced yet.
  std::optional<std::int64_t> sync_us = {};
  std::int64_t late_us = 0;  ///< the same for the delay of its timers
  std::vector<link_reading> links = {};
  std::string fault = {};  ///< describes an injected fault, while that lasts

  const link_reading* link_to(node_number peer) const {
    for (const auto& one : links)
      if (one.peer == peer) return &one;
    return nullptr;
  }
};
RESALEHUB_DESCRIBE(node_vitals, node, made_us, cause, sentence, is_suspect, sync_us, late_us, links,
                   fault)
using vitals_by_node = std::map<node_number, node_vitals>;

/// Times on monotonic clocks, from which the receiver computes a round trip without a ping.
struct trip_stamps {
  std::int64_t sent_us = 0;
  std::optional<std::int64_t> echoed_us = {};  ///< the latest `sent_us` of the receiver
  std::int64_t held_us = 0;                    ///< from the arrival of that one until `sent_us`
};
RESALEHUB_DESCRIBE(trip_stamps, sent_us, echoed_us, held_us)

}  // namespace resalehub
