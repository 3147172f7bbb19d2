#include "actors/runtime/partition_map.hpp"

#include <algorithm>

#include "base/check.hpp"

namespace resalehub {

keys::partition_number initial_partition_of(slot_number slot, std::uint32_t partitions) {
  return static_cast<keys::partition_number>(std::uint32_t{slot} * partitions / slots_max);
}

slot_range initial_slots_of(keys::partition_number partition, std::uint32_t partitions) {
  if (partition >= partitions) return {};
  const auto first_slot = [partitions](std::uint32_t number) {
    return static_cast<slot_number>((number * slots_max + partitions - 1) / partitions);
  };
  return {.first = first_slot(partition), .end = first_slot(partition + 1U)};
}

partition_map partition_map::initial(std::uint32_t partitions) {
  partition_map map;
  for (std::uint32_t p = 0; p < partitions; ++p)
    map.ranges.push_back(initial_slots_of(static_cast<keys::partition_number>(p), partitions));
  return map;
}

std::uint32_t partition_map::group_count() const {
  return added.empty() ? static_cast<std::uint32_t>(ranges.size()) : added.back().partition + 1U;
}

std::uint32_t partition_map::used_count() const {
  return static_cast<std::uint32_t>(std::ssize(ranges) -
                                    std::ranges::count_if(ranges, &slot_range::empty));
}

partition_map partition_map::next() const {
  if (!move) fail("only the controller starts a move");
  auto after = *this;
  ++after.version;
  if (is_copying()) {
    after.ranges.resize(group_count());
    after.ranges[move->source] = after.ranges[move->source].without(move->slots);
    after.ranges[move->target] = after.ranges[move->target].with(move->slots);
  } else {
    after.move.reset();
  }
  return after;
}

shared_partition_map::shared_partition_map(std::uint32_t initial_count)
    : initial_count_(initial_count), owners_(slots_max) {
  update(partition_map::initial(initial_count));
}

std::shared_ptr<const partition_map> shared_partition_map::current() const {
  return current_.load();
}

void shared_partition_map::update(const partition_map& newer) {
  current_.store(std::make_shared<const partition_map>(newer));
  count_ = static_cast<std::uint32_t>(newer.ranges.size());
  keys::partition_number partition = 0;
  for (const auto& range : newer.ranges) {
    for (auto slot = range.first; slot < range.end; ++slot)
      owners_[slot].store(partition, std::memory_order_release);
    ++partition;
  }
  version_ = newer.version;
}

}  // namespace resalehub
