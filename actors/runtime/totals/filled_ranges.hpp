#pragma once
/// The entities of a partition that are filled in (fill_sweep.hpp), as ranges of their positions. A
/// position is the key of an entity's record without its partition, so it survives a move. Values,
/// any thread.

#include <optional>
#include <string>
#include <vector>

#include "actors/entity/entity_kind.hpp"
#include "actors/runtime/partition_map.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

/// Has one row in a partition, whose value is the packed `filled_ranges`.
inline constexpr std::string_view filled_ranges_index = "figures_filled";

struct position_range {
  std::string from;
  std::string to;  ///< the first position after the range
  /// The range concerns the figures and indexes that this data format has added.
  std::uint32_t format = first_figures_format;
};
RESALEHUB_DESCRIBE(position_range, from, to, format)

std::string position_of_entity(const entity_id& id);
position_range positions_of_slots(slot_range slots, std::uint32_t format = first_figures_format);

struct filled_ranges {
  /// Sorted and not empty. Those of one format do not touch.
  std::vector<position_range> ranges = {};

  bool contains(const entity_id& id, std::uint32_t format) const;
  /// Returns true if the entity's rows in this index are stored.
  bool has_rows(const entity_kind& kind, const entity_id& id, std::string_view index) const;
  /// Returns the first part of `slots` that is not filled in.
  std::optional<position_range> first_gap_in(slot_range slots, std::uint32_t format) const;
  /// Counts the slots that are not filled in as a whole.
  std::uint32_t count_unfilled(slot_range slots, std::uint32_t format) const;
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
