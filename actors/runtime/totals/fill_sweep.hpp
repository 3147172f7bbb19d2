#pragma once
/// Fills in the figures and indexes that declare a `since_format`, for entities that an earlier
/// version has stored (docs/internals/decisions/0032-totals-are-rows-of-partitions.md). Part of the
/// entity host, on the partition's actor.
///
/// Invariant: an entity is in the figures and indexes of a format exactly if it lies in the
/// partition's `filled_ranges` of that format. The changes of other entities are withheld. A step
/// reads some stored entities in the background, and then writes in one log entry: their
/// contributions, the withheld changes that the read has missed, and the longer range. It locks no
/// entity. The ranges move with their slots, and grow only after the gate to their format.

#include <functional>

#include "actors/runtime/totals/fill_step.hpp"
#include "actors/runtime/totals/partition_totals.hpp"

namespace resalehub {

struct stored_fill {
  filled_ranges filled;
  /// Slots that need no sweep, because they have no entity that counts. A new market starts so.
  slot_range blank = {};
};
/// Reads the state store, which may block.
stored_fill read_stored_fill(const state_store& store, keys::partition_number partition,
                             slot_range owned, const decltype(host_ports::kinds)& kinds,
                             const std::vector<std::uint32_t>& formats);

class fill_sweep {
 public:
  /// `undisturbed_slots` returns the slots of the partition; nothing during a transfer of the
  /// leadership, a split, a merge or an erasure.
  fill_sweep(keys::partition_number partition, const host_ports& ports, const host_limits& limits,
             background_reads& reads, decision_batches& batches, partition_totals& totals,
             std::function<std::optional<slot_range>()> undisturbed_slots)
      : partition_(partition),
        ports_(ports),
        limits_(limits),
        reads_(reads),
        batches_(batches),
        totals_(totals),
        undisturbed_slots_(std::move(undisturbed_slots)) {}

  /// Call this when this node starts to lead. It discards what an earlier leadership has left.
  void start_at(stored_fill stored);
  /// Counts the figures of a decision of the open batch, or withholds them together with the rows
  /// that it then takes out of `decision`. `version` is that after the decision.
  void on_decision(const entity_id& entity, std::uint64_t version, packed_decision& decision);
  /// Call this when the rows of an erasure in this entity were added to the open batch.
  void on_erasure(const entity_id& entity, const write_list& rows);

  /// Starts the next step if there is one. Call this on every tick while this node leads.
  void tick();
  /// Returns the time before which `tick` has nothing to do; nothing while the sweep runs.
  std::optional<instant> idle_until(slot_range owned) const;
  /// Returns 0 only if the state store has the totals, and everything else whose gate is open.
  std::uint32_t count_unfilled(slot_range owned) const;

  // -- splits and merges --------------------------------------------------------------------------
  filled_ranges filled_within(slot_range slots) const { return filled_.within(slots); }
  /// Takes over the source's ranges, in the batch that adopts the slots.
  void adopt(slot_range slots, const filled_ranges& of_source);

 private:
  struct withheld_change {
    std::uint64_t batch;
    std::uint32_t format;
    entity_contribution change;
  };

  bool may_fill(std::uint32_t format) const { return ports_.entities->cluster_format() >= format; }
  /// Returns the first gap of the oldest format that has one.
  std::optional<position_range> next_gap(slot_range owned) const;
  void finish_step(const fill_step& step);
  void write(const entity_contribution& one);
  void write_ranges();

  keys::partition_number partition_;
  const host_ports& ports_;
  const host_limits& limits_;
  background_reads& reads_;
  decision_batches& batches_;
  partition_totals& totals_;
  std::function<std::optional<slot_range>()> undisturbed_slots_;

  filled_ranges filled_;
  slot_range blank_;  ///< becomes filled with the first change, so an idle partition writes nothing
  /// In the order of the decisions. It has all that the running or the next read may miss.
  std::vector<withheld_change> withheld_;
  bool is_reading_ = false;
  bool is_read_outdated_ = false;
  std::uint64_t erasure_batch_ = 0;  ///< a read must see the latest erasure
  std::uint64_t step_batch_ = 0;     ///< has the rows of the latest step
};

}  // namespace resalehub
