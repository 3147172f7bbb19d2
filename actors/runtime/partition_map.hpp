#pragma once
/// The map from slots to partitions. Each partition has one range of slots, which is empty after a
/// merge. Nodes use the map to route requests, and their copies may be outdated: a partition's
/// leader serves only the slots that its own rows name (slot_ownership.hpp).
///
/// A split or merge makes three versions: the controller starts a move, the slots switch to the
/// target, the move ends. The last two follow from the first, so equal versions are equal maps.

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "actors/runtime/request.hpp"
#include "base/described.hpp"
#include "storage/keys.hpp"

namespace resalehub {

/// Limit on the partitions that splits add to those with which a cluster was created.
inline constexpr std::uint32_t added_partitions_max = 1024;

struct slot_range {
  slot_number first = 0;
  slot_number end = 0;  ///< the first slot after the range

  bool empty() const { return first >= end; }
  std::uint32_t size() const { return std::uint32_t{end} - first; }
  bool contains(slot_number slot) const { return first <= slot && slot < end; }
  /// Moves take slots from the upper end of a range, and add them to the upper end of another.
  slot_range without(slot_range upper) const { return {.first = first, .end = upper.first}; }
  slot_range with(slot_range upper) const {
    return {.first = empty() ? upper.first : first, .end = upper.end};
  }
};
RESALEHUB_DESCRIBE(slot_range, first, end)

/// These two describe a cluster that was created with `partitions` and never split or merged.
keys::partition_number initial_partition_of(slot_number slot, std::uint32_t partitions);
slot_range initial_slots_of(keys::partition_number partition, std::uint32_t partitions);

struct slot_move {
  std::uint64_t version = 0;  ///< the first version of the map in which the target has the slots
  keys::partition_number source = 0;
  keys::partition_number target = 0;
  slot_range slots;
};
RESALEHUB_DESCRIBE(slot_move, version, source, target, slots)

/// The Raft group of a partition that a split has added.
struct added_group {
  keys::partition_number partition = 0;
  std::vector<std::uint32_t> founders;  ///< the nodes of its first voters, sorted
};
RESALEHUB_DESCRIBE(added_group, partition, founders)

struct partition_map {
  std::uint64_t version = 0;  ///< 0 until the first split or merge
  /// The slots of each partition. A new partition is listed once it has slots, and stays listed.
  std::vector<slot_range> ranges = {};
  std::vector<added_group> added = {};
  std::optional<slot_move> move = {};

  static partition_map initial(std::uint32_t partitions);
  /// Returns the number of Raft groups, which includes a new partition that has no slots yet.
  std::uint32_t group_count() const;
  /// Returns the number of partitions that have slots.
  std::uint32_t used_count() const;
  bool is_copying() const { return move && version < move->version; }
  /// Returns the version after this one. There must be a move.
  partition_map next() const;
};
RESALEHUB_DESCRIBE(partition_map, version, ranges, added, move)

/// The newest map that a node knows. Any thread may read it; only the peer router updates it.
class shared_partition_map {
 public:
  explicit shared_partition_map(std::uint32_t initial_count);

  keys::partition_number partition_of(slot_number slot) const { return owners_[slot % slots_max]; }
  keys::partition_number partition_of(const request_envelope& request) const {
    return request.partition ? *request.partition : partition_of(request.to.slot);
  }
  keys::partition_number partition_of(const scan& request) const {
    return request.partition ? *request.partition : partition_of(request.slot.value_or(0));
  }
  /// Returns the number of partitions, including emptied ones. It never decreases.
  std::uint32_t count() const { return count_; }
  std::uint32_t initial_count() const { return initial_count_; }
  std::uint64_t version() const { return version_; }
  std::shared_ptr<const partition_map> current() const;
  void update(const partition_map& newer);

 private:
  const std::uint32_t initial_count_;
  std::vector<std::atomic<keys::partition_number>> owners_;  ///< by slot
  std::atomic<std::uint32_t> count_{0};
  std::atomic<std::uint64_t> version_{0};
  std::atomic<std::shared_ptr<const partition_map>> current_;
};

}  // namespace resalehub
