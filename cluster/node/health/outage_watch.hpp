#pragma once
/// Notices that the market has been out: stopped, without a majority, or a copy. Each node stores
/// when it last saw the market serve, and takes a later time from any peer, so one node that was
/// down is no outage. While that time is more than `clock.outage_ms` ago, the node fires no timers
/// and is not ready; the controller then records the outage, which ends it.
///
/// Any thread may call the const functions. Only the peer router's actor calls the others.

#include "actors/entity/operating_record.hpp"
#include "actors/runtime/host/clock_guard.hpp"

namespace resalehub {

class outage_watch {
 public:
  /// Resumes `clock` from the stored record, if there is one.
  outage_watch(clock_guard& clock, milliseconds outage_min,
               const std::optional<clock_record>& stored);

  /// Call this with a peer's `served_at`, and with the end of the newest recorded outage.
  void on_served_at(instant time);
  /// Call this on every tick, before the clock's `update`. Returns a record that is to be stored.
  std::optional<clock_record> tick(bool can_serve);

  /// Returns nothing on a new node that has not served yet.
  std::optional<instant> served_at() const;
  bool is_in_outage() const { return is_in_outage_; }
  /// Returns the outages that the controller should have now, when the market can serve.
  std::vector<outage> updated(std::vector<outage> recorded) const;

 private:
  static constexpr instant never{INT64_MIN};

  clock_guard& clock_;
  const milliseconds outage_min_;
  std::atomic<instant> served_at_{never};
  std::atomic<bool> is_in_outage_{false};
  bool is_serving_ = false;
  /// The time of the last tick by both clocks, once this process has served.
  std::optional<std::pair<instant, steady_instant>> last_tick_;
  clock_record stored_{};
};

/// The record is the file `clock` of the data directory. A failure to write it is logged.
void write_clock_record(const std::string& directory, const clock_record& record);
std::optional<clock_record> read_clock_record(const std::string& directory);

}  // namespace resalehub
