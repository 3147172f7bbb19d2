#pragma once
/// The totals of one partition: the sum of all changes of figures (actors/entity/figures.hpp) that
/// were decided here. A change may concern any past day, and an actor never reads the disk. So a
/// batch writes only one small row with the open changes, which the leader has in memory. When that
/// row has grown, a fold moves its content to the rows of days and months, in one log entry. Part
/// of the entity host, on the partition's actor.

#include "actors/runtime/host/decision_batches.hpp"
#include "actors/runtime/totals/totals_rows.hpp"
#include "storage/background_reads.hpp"

namespace resalehub {

class partition_totals {
 public:
  partition_totals(keys::partition_number partition, background_reads& reads,
                   decision_batches& batches)
      : partition_(partition), reads_(reads), batches_(batches) {}

  /// Call this when this node starts to lead. It discards what an earlier leadership has left.
  void start_at(open_totals stored);
  /// The caller must also add a row to the open batch, or the batch is not closed.
  void add(const figure_list& changes);
  /// Call this before the batch is closed.
  void write_open_row();

  /// Starts a fold if one is due. Call this on every tick while this node leads.
  void tick();
  bool has_work() const;
  std::size_t open_sum_count() const;

 private:
  void finish_fold(const totals_fold& fold);

  keys::partition_number partition_;
  background_reads& reads_;
  decision_batches& batches_;
  open_totals open_;
  bool has_changed_ = false;  ///< in the open batch
  bool is_folding_ = false;
  std::uint64_t fold_batch_ = 0;  ///< has the rows of the latest fold, which the next one reads
};

}  // namespace resalehub
