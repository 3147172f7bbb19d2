#pragma once
/// The entities of a partition that are filled in (fill_sweep.hpp), as ranges of their positions. A
/// position is the key of an entity's record without its partition, so it survives a move. Values,
/// any thread.

#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/partition_map.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

struct position_range {
  std::string from;
  std::string to;  ///< the first position after the range
};
RESALEHUB_DESCRIBE(position_range, from, to)

std::string position_of_entity(const entity_id& id);
position_range positions_of_slots(slot_range slots);

struct filled_ranges {
  std::vector<position_range> ranges = {};  ///< sorted; they are not empty and do not touch

  bool contains(const entity_id& id) const;
  /// Returns the first part of `slots` that is not filled in.
  std::optional<position_range> first_gap_in(slot_range slots) const;
  /// Counts the slots that are not filled in as a whole.
  std::uint32_t count_unfilled(slot_range slots) const;
  filled_ranges within(slot_range slots) const;

  void add(position_range more);
  void remove(slot_range slots);
};
RESALEHUB_DESCRIBE(filled_ranges, ranges)

/// Reads the state store, which may block.
filled_ranges read_filled_ranges(const state_store& store, keys::partition_number partition);
void write_filled_ranges(keys::partition_number partition, const filled_ranges& filled,
                         write_list& rows);

}  // namespace resalehub
