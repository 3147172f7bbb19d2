#pragma once
/// Measures the link to one peer by the stamps in the announcements that both send anyway: its
/// round trip, and how often it breaks. Part of `health_watch`. All times are microseconds on this
/// node's monotonic clock.

#include <deque>

#include "cluster/network/node_vitals.hpp"
#include "cluster/node/health/recent_durations.hpp"

namespace resalehub {

class link_meter {
 public:
  /// A new process of the peer starts without breaks, so a restart does not count as one.
  void on_connected(std::uint64_t incarnation);
  void on_disconnected(std::int64_t now_us);
  bool is_up() const { return is_up_; }

  trip_stamps make_stamps(std::int64_t now_us) const;
  /// Returns the round trip that the stamps show, unless the peer had nothing to echo.
  std::optional<std::int64_t> on_stamps(const trip_stamps& stamps, std::int64_t arrived_us);
  link_reading read(node_number peer, std::int64_t now_us) const;

 private:
  void note_break(std::int64_t now_us);

  bool is_up_ = false;
  std::uint64_t incarnation_ = 0;
  std::optional<std::int64_t> peer_sent_us_;  ///< on the peer's clock
  std::int64_t arrived_us_ = 0;
  recent_durations trips_;
  std::int64_t usual_us_ = 0;
  std::deque<std::int64_t> breaks_us_;
};

}  // namespace resalehub
