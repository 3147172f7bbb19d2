#pragma once
/// The row in which a partition records its slots. It changes only through the partition's log
/// (cluster/node/moves/slot_sender.hpp), and no two partitions ever own the same slot. A partition
/// that has never taken part in a split or merge has no such row.

#include <string_view>

#include "actors/runtime/partition_map.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

inline constexpr std::string_view slot_ownership_index = "slot_ownership";

enum class move_phase {
  none,
  sending,    ///< the partition copies some of its slots to another one
  receiving,  ///< it has copies of rows whose slots it does not own yet
  clearing,   ///< it erases the rows of slots that it does not own
};
BOOST_DESCRIBE_ENUM(move_phase, none, sending, receiving, clearing)

/// Orders the steps that a target receives, so that it can ignore late and repeated ones.
struct move_fence {
  std::uint64_t move = 0;  ///< `slot_move::version`
  std::uint64_t term = 0;  ///< the Raft term of the source's leader
  std::uint64_t step = 0;
  friend auto operator<=>(const move_fence&, const move_fence&) = default;
};
RESALEHUB_DESCRIBE(move_fence, move, term, step)

struct slot_ownership {
  slot_range slots;
  std::uint64_t version = 0;  ///< the first version of the partition map that shows these slots
  move_phase phase = move_phase::none;
  move_fence received = {};  ///< the latest step that this partition has stored as a target
};
RESALEHUB_DESCRIBE(slot_ownership, slots, version, phase, received)

inline problem slots_moved_problem() {
  return {code::shard_unavailable, "a split or merge has changed the slots of a partition"};
}

/// Reads the state store, which may block. The cluster was created with `initial_partitions`.
slot_ownership read_slot_ownership(const state_store& store, keys::partition_number partition,
                                   std::uint32_t initial_partitions);
void write_slot_ownership(keys::partition_number partition, const slot_ownership& ownership,
                          write_list& rows);

}  // namespace resalehub
