#include "actors/runtime/totals/filled_ranges.hpp"

#include <algorithm>

namespace resalehub {
namespace {

std::string filled_ranges_key(keys::partition_number partition) {
  return keys::index_row_key(partition, filled_ranges_index, {});
}

std::string position_of_slot(slot_number slot) {
  return keys::slot_prefix(0, slot).substr(sizeof(keys::partition_number));
}

std::uint32_t slot_at_position(std::string_view position) {
  return std::uint32_t{static_cast<std::uint8_t>(position[0])} << 8 |
         static_cast<std::uint8_t>(position[1]);
}

/// Appends the parts of `ranges` that lie in `bounds`.
void append_clipped(const std::vector<position_range>& ranges, const position_range& bounds,
                    std::vector<position_range>& out) {
  for (const auto& one : ranges) {
    position_range part{std::max(one.from, bounds.from), std::min(one.to, bounds.to), one.format};
    if (part.from < part.to) out.push_back(std::move(part));
  }
}

}  // namespace

std::string position_of_entity(const entity_id& id) {
  return keys::entity_record_key(0, id).substr(sizeof(keys::partition_number));
}

position_range positions_of_slots(slot_range slots, std::uint32_t format) {
  return {position_of_slot(slots.first), position_of_slot(slots.end), format};
}

bool filled_ranges::contains(const entity_id& id, std::uint32_t format) const {
  const auto position = position_of_entity(id);
  return std::ranges::any_of(ranges, [&](const position_range& one) {
    return one.format == format && one.from <= position && position < one.to;
  });
}

bool filled_ranges::has_rows(const entity_kind& kind, const entity_id& id,
                             std::string_view index) const {
  const auto format = kind.format_of_index(index);
  return format == 0 || contains(id, format);
}

std::optional<position_range> filled_ranges::first_gap_in(slot_range slots,
                                                          std::uint32_t format) const {
  auto gap = positions_of_slots(slots, format);
  for (const auto& one : ranges) {
    if (one.format != format) continue;
    if (one.from <= gap.from) gap.from = std::max(gap.from, one.to);
    else gap.to = std::min(gap.to, one.from);
  }
  return gap.from < gap.to ? std::optional{gap} : std::nullopt;
}

std::uint32_t filled_ranges::count_unfilled(slot_range slots, std::uint32_t format) const {
  auto count = slots.empty() ? 0 : slots.size();
  const auto inside = within(slots);
  for (const auto& one : inside.ranges) {
    if (one.format != format) continue;
    const auto first = slot_at_position(one.from) + (one.from.size() > sizeof(slot_number) ? 1 : 0);
    count -= std::max(first, slot_at_position(one.to)) - first;
  }
  return count;
}

filled_ranges filled_ranges::within(slot_range slots) const {
  filled_ranges inside;
  append_clipped(ranges, positions_of_slots(slots), inside.ranges);
  return inside;
}

void filled_ranges::add(position_range more) {
  if (more.from >= more.to) return;
  std::erase_if(ranges, [&](const position_range& one) {
    if (one.format != more.format || one.to < more.from || more.to < one.from) return false;
    more = {std::min(one.from, more.from), std::max(one.to, more.to), more.format};
    return true;
  });
  const auto next = std::ranges::upper_bound(ranges, more.from, {}, &position_range::from);
  ranges.insert(next, std::move(more));
}

void filled_ranges::remove(slot_range slots) {
  if (slots.empty()) return;
  std::vector<position_range> rest;
  append_clipped(ranges, positions_of_slots({0, slots.first}), rest);
  append_clipped(ranges, positions_of_slots({slots.end, slots_max}), rest);
  ranges = std::move(rest);
}

filled_ranges read_filled_ranges(const state_store& store, keys::partition_number partition) {
  const auto row = store.get(family::rows, filled_ranges_key(partition));
  return row ? unpack_trusted<filled_ranges>(*row, "the filled ranges can be read")
             : filled_ranges{};
}

void write_filled_ranges(keys::partition_number partition, const filled_ranges& filled,
                         write_list& rows) {
  rows.put(family::rows, filled_ranges_key(partition), packed(filled));
}

}  // namespace resalehub
