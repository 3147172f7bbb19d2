#pragma once
/// Judges the measurements of a node beside those of its peers (docs/operate/health.md). Nothing is
/// slow by itself: only what takes several times as long as on the other nodes. All nodes have
/// nearly the same vitals, so they agree on who is to blame for a link. Pure functions, which
/// `health_watch` and the admin API call.

#include <set>
#include <string>

#include "base/time.hpp"
#include "cluster/network/node_vitals.hpp"

namespace resalehub {

/// The health of all nodes of a cluster, as one of them knows it.
struct cluster_health {
  node_number self = 0;
  std::map<node_number, std::string> names = {};  ///< of all nodes that were not removed
  /// Of this node, of its connected peers, and of the nodes that only those peers reach.
  vitals_by_node nodes = {};
  std::set<node_number> without_replicas = {};  ///< some of `names`; they count for no majority

  const node_vitals& own() const { return nodes.at(self); }
  /// A node whose vitals have not arrived counts as well.
  ailment ailment_of(node_number node) const {
    const auto found = nodes.find(node);
    return found != nodes.end() ? found->second.cause : ailment::none;
  }
  bool has_lost(node_number peer) const {
    const auto* link = own().link_to(peer);
    return link != nullptr && !link->is_up;
  }
  bool holds_replicas(node_number node) const { return !without_replicas.contains(node); }
  std::size_t count_replica_holders() const { return names.size() - without_replicas.size(); }
  /// Returns true if `matches(node)` is true for most of the nodes that hold replicas.
  template <class Matches>
  bool is_majority(Matches matches) const {
    std::size_t count = 0;
    for (const auto& [node, name] : names)
      if (holds_replicas(node) && matches(node)) ++count;
    return 2 * count > count_replica_holders();
  }
};

/// The measurements that count against the node itself.
struct own_delays {
  std::int64_t sync_us = 0;
  std::int64_t late_us = 0;
  milliseconds write_wait = {};
};

struct symptom {
  ailment cause = ailment::none;
  std::string sentence = {};
  /// False if a link is bad, and its other end is as likely to be the reason.
  bool is_own_fault = true;
};

/// Below this time, a sync is never slow.
inline constexpr std::int64_t slow_sync_us_min = 50'000;

/// Returns what is wrong with the disk or the process of `health.self`.
symptom diagnose_machine(const cluster_health& health, const own_delays& delays);
/// Returns a symptom if it does not reach most of the nodes that hold replicas.
symptom diagnose_isolation(const cluster_health& health);
/// Returns what is wrong with its links, unless the peers are to blame. If both ends of a bad link
/// are equally suspect, both get the symptom: the other nodes then lead, and both can reach them.
symptom diagnose_links(const cluster_health& health);

/// Returns the round trip within which a usual node reaches a majority; 0 if it is unknown.
std::int64_t typical_trip_us(const cluster_health& health);
/// Returns `none`, `slow_link`, `failing_link` or `missing_link` for the link between two nodes.
ailment grade_link(const node_vitals& one, const node_vitals& other, std::int64_t typical_us);

/// Returns true if this node would serve slowly, and a majority is well enough to take its clients.
bool should_turn_clients_away(const cluster_health& health);

}  // namespace resalehub
