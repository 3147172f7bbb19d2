#include "cluster/node/partition_sizes.hpp"

#include <algorithm>
#include <utility>

namespace resalehub {

void partition_sizes::tick() {
  follow_leaderships();
  if (reading_) return;
  const auto due = std::ranges::min_element(
      measurements_, {}, [](const auto& one) { return one.second.due_at_written_bytes; });
  if (due == measurements_.end() || due->second.due_at_written_bytes > node_.counters.batch_bytes)
    return;
  const auto partition = due->first;
  reading_ = partition;
  reads_.start(
      [rules = node_.ports.index_rules, partition, from = due->second.scanned.next,
       bytes = node_.limits.move_step_bytes](const state_store& store) {
        return count_movable_rows(store, rules, partition, from, bytes);
      },
      [this, partition](counted_rows found) { on_rows_counted(partition, std::move(found)); });
}

/// Forgets the size of a partition that another node writes to, or whose slots change.
void partition_sizes::follow_leaderships() {
  const bool is_wanted = node_.local_view()->market.automatic_partitions;
  if (!is_wanted && measurements_.empty()) return;
  const auto map = node_.map.current();
  for (keys::partition_number p = 0; p < map->ranges.size(); ++p) {
    const auto slots = map->ranges[p];
    const bool is_moving = map->move && (map->move->source == p || map->move->target == p);
    if (is_wanted && node_.leads[p] && !slots.empty() && !is_moving &&
        measurements_.try_emplace(p, measurement{.slots = slots}).first->second.slots == slots)
      continue;
    measurements_.erase(p);
    if (reading_ != p) continue;
    reads_.cancel_all();
    reading_.reset();
  }
}

void partition_sizes::on_rows_counted(keys::partition_number partition, counted_rows found) {
  reading_.reset();
  auto& known = measurements_.at(partition);
  const auto limit = node_.options.resizing.split_bytes;
  const auto bytes = std::min(limit, known.scanned.bytes + found.bytes);
  if (bytes < limit && !found.next.is_at_end()) {
    known.scanned = {.bytes = bytes, .next = std::move(found.next)};
    return;
  }
  known.bytes = bytes;
  known.scanned = {};
  known.due_at_written_bytes = node_.counters.batch_bytes + std::max(limit - bytes, limit / 4);
}

std::optional<std::uint64_t> partition_sizes::bytes_of(keys::partition_number partition) const {
  const auto found = measurements_.find(partition);
  return found != measurements_.end() ? found->second.bytes : std::nullopt;
}

}  // namespace resalehub
