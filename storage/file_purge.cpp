#include "storage/file_purge.hpp"

#include <rocksdb/db.h>

#include <algorithm>

#include "storage/rocks_options.hpp"

namespace resalehub {

file_purge::file_purge(rocksdb::DB& database, std::vector<rocksdb::ColumnFamilyHandle*> families)
    : database_(&database),
      families_(std::move(families)),
      last_sequence_(database.GetLatestSequenceNumber()) {}

/// A compaction drops an old version of a row when it meets the new one, so all covered rows move
/// to the lowest level. The files there are rewritten, too, because a snapshot may have kept old
/// versions in them. CompactRange() would do the same, but it starts a flush without a sync (see
/// rocks_state_store::try_flush()).
purge_progress file_purge::step() {
  using enum purge_progress;
  if (families_.empty()) return complete;
  if (!can_drop_old_rows()) return waiting;
  rocksdb::ColumnFamilyMetaData tree;
  database_->GetColumnFamilyMetaData(families_.back(), &tree);
  int lowest = 1;
  for (const auto& level : tree.levels)
    if (!level.files.empty()) lowest = std::max(lowest, level.level);
  if (!lowest_files_) {
    for (int level = 0; level < lowest; ++level)
      for (const auto& file : tree.levels[level].files)
        if (file.smallest_seqno <= last_sequence_)
          return try_compact(file.name, level + 1) ? working : waiting;
    // A running compaction may have started under an old snapshot, and its output is not listed.
    for (const auto& file : tree.levels[lowest].files)
      if (file.being_compacted) return waiting;
    lowest_files_.emplace();
    for (const auto& file : tree.levels[lowest].files) lowest_files_->insert(file.name);
  }
  for (const auto& level : tree.levels)
    for (const auto& file : level.files)
      if (lowest_files_->contains(file.name))
        return try_compact(file.name, level.level) ? working : waiting;
  lowest_files_.reset();
  families_.pop_back();
  return working;
}

bool file_purge::can_drop_old_rows() const {
  const auto property = [this](const std::string& name) {
    std::uint64_t value = 0;
    database_->GetIntProperty(families_.back(), name, &value);
    return value;
  };
  using names = rocksdb::DB::Properties;
  return property(names::kNumImmutableMemTable) == 0 &&
         (property(names::kNumSnapshots) == 0 ||
          property(names::kOldestSnapshotSequence) >= last_sequence_);
}

bool file_purge::try_compact(const std::string& file, int to_level) {
  rocksdb::CompactionOptions options;
  options.compression = rocksdb::kDisableCompressionOption;  // the family's own compression
  options.output_file_size_limit = database_->GetOptions(families_.back()).target_file_size_base;
  const auto status = database_->CompactFiles(options, families_.back(), {file}, to_level);
  // A compaction of RocksDB itself uses the file, or has just replaced it.
  if (status.IsAborted() || status.IsInvalidArgument()) return false;
  require_ok(status, "purging a table file");
  return true;
}

}  // namespace resalehub
