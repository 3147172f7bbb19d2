#pragma once
/// Parts of state_store.cpp: reading a partition as a sequence of snapshot chunks on the sending
/// node, and writing these chunks into the store of the receiving node.

#include <map>
#include <memory>

#include "storage/io_error_monitor.hpp"
#include "storage/state_batch.hpp"
#include "storage/state_store.hpp"

namespace rocksdb {
class DB;
}

namespace resalehub {

/// Returns a reader for the contents of the partition as of this call. It uses a RocksDB snapshot.
std::unique_ptr<snapshot_reader> make_snapshot_reader(
    rocksdb::DB& database, const state_families& families,
    std::shared_ptr<const io_error_monitor> error_monitor, keys::partition_number partition);

/// Replaces the rows in the chunk's range by the chunk's rows. Fails a check() if the range leaves
/// the partition or a row lies outside the range.
void add_chunk_to_batch(state_batch& batch, const snapshot_chunk& chunk);

/// Checks that the chunks of each incoming snapshot arrive complete and in order, so that a gap can
/// never become the state. The progress is not stored: after a restart, snapshots start from their
/// first chunk. Used by the applier's thread only.
class incoming_snapshots {
 public:
  /// Checks the next chunk of a partition's snapshot. Fails a check() if it neither starts a
  /// snapshot nor continues the previous chunk, or if its member `last` is wrong.
  void check_next_chunk(const snapshot_chunk& chunk);
  /// Ends the partition's current snapshot. A later chunk of it would fail a check().
  void abort(keys::partition_number partition) { expected_.erase(partition); }

 private:
  struct expected_chunk {
    std::uint64_t index = 0;
    std::uint64_t term = 0;
    family column_family = family::records;
    std::string from;
  };
  std::map<keys::partition_number, expected_chunk> expected_;
};

}  // namespace resalehub
