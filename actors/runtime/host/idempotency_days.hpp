#pragma once
/// Remembers for which days a partition has idempotency records. Records are stored by day, so a
/// lookup would otherwise have to try every day. Part of the entity host; valid while this node
/// leads the partition.

#include <cstdint>
#include <set>

#include "base/time.hpp"
#include "storage/keys.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

/// The number of the day under which a record from this time is stored.
std::uint32_t idempotency_day_of(instant at);
instant start_of_idempotency_day(std::uint32_t day);

class idempotency_days {
 public:
  /// Reads from the state store which days have records. Call this after everything committed
  /// earlier is applied.
  static idempotency_days read(const state_store& store, keys::partition_number partition);
  /// Adds the day of a new record. Call this when the record is written to a batch; do not wait
  /// until it is applied.
  void add_day(std::uint32_t day) { days_.insert(day); }
  void drop_before(std::uint32_t day) { days_.erase(days_.begin(), days_.lower_bound(day)); }
  bool has_day_before(std::uint32_t day) const { return !days_.empty() && *days_.begin() < day; }
  /// Returns all days that may have records. Some may lie in the future, if a previous leader's
  /// clock was ahead.
  const std::set<std::uint32_t>& all() const { return days_; }

 private:
  std::set<std::uint32_t> days_;
};

}  // namespace resalehub
