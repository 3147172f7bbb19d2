#pragma once
/// Measures the partitions that this node leads, for automatic splits and merges. The size of a
/// partition is the bytes of the rows that a move would take along, before compression. It is
/// counted by a slow scan, because the files of RocksDB keep the rows of a split for a long time.
/// A scan is repeated only when this node has written enough to matter, so an idle node reads
/// nothing. Only the controller actor calls this class.

#include <map>
#include <optional>

#include "cluster/node/moves/move_step.hpp"
#include "cluster/node/node_context.hpp"
#include "storage/background_reads.hpp"

namespace resalehub {

class partition_sizes {
 public:
  partition_sizes(const node_context& node, read_ports reader)
      : node_(node), reads_(std::move(reader)) {}

  /// Reads the next `move_step_bytes`, if a scan is due.
  void tick();
  /// Returns nothing until the partition's current slots are measured. A scan stops counting at
  /// cluster.split_bytes.
  std::optional<std::uint64_t> bytes_of(keys::partition_number partition) const;

 private:
  struct measurement {
    slot_range slots;
    std::optional<std::uint64_t> bytes = {};
    std::uint64_t due_at_written_bytes = 0;  ///< a value of `runtime_metrics::batch_bytes`
    counted_rows scanned = {};               ///< by the running scan
  };

  void follow_leaderships();
  void on_rows_counted(keys::partition_number partition, counted_rows found);

  const node_context& node_;
  background_reads reads_;
  std::map<keys::partition_number, measurement> measurements_;
  std::optional<keys::partition_number> reading_;
};

}  // namespace resalehub
