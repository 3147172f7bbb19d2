#pragma once
/// The durable timers of one partition. A timer is a row in the state store: commits write and
/// erase it. This class finds the rows that are due and remembers which of them are firing. Part of
/// the entity host, on the partition's actor.

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/runtime/host_ports.hpp"
#include "storage/background_reads.hpp"

namespace resalehub {

class timers {
 public:
  /// Receives the key and the packed command of a due timer. The entity may have cancelled the
  /// timer since its row was written.
  using fire_callback = std::function<void(std::string key, std::string command)>;

  timers(keys::partition_number partition, const host_ports& ports, background_reads& reads,
         fire_callback fire);

  /// Call this when the row of a timer with this due time has been applied.
  void on_armed(instant due);
  /// Starts to read the timers that are due and not firing yet, and then fires at most `fired_max`
  /// of them. A later call fires the others. Timers of other slots are skipped.
  void fire_due(instant now, slot_range slots);
  /// Returns the time before which `fire_due` has nothing to do; nothing while timers are firing.
  std::optional<instant> idle_until() const;
  /// Call this when the row of a firing timer is erased.
  void on_erased(const std::string& key);
  /// Call this when the command of a firing timer failed: the timer fires again.
  void retry_later(const std::string& key);
  /// Fires the timer again after `until`, and after all other due timers, which it must not starve.
  void postpone(std::string key, steady_instant until);
  /// Clears what is kept in memory, so that the next `fire_due` reads the timers from the store.
  /// Call this after a change of leadership, when the reads are cancelled.
  void clear();

  static constexpr int fired_max = 1024;

 private:
  keys::partition_number partition_;
  const host_ports& ports_;
  background_reads& reads_;
  fire_callback fire_;
  bool is_reading_ = false;
  instant next_due_{};  ///< no timer is due before this time, so the store is not read until then
  std::set<std::string> firing_;
  bool has_backlog_ = false;            ///< the last read has left due timers for the next one
  std::vector<std::string> postponed_;  ///< they stay in `firing_`, so reads skip them
  steady_instant postponed_until_{};
};

}  // namespace resalehub
