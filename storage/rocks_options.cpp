#include "storage/rocks_options.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/memtablerep.h>
#include <rocksdb/options.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

#include <algorithm>

#include "storage/io_error_monitor.hpp"
#include "storage/state_store.hpp"
#include "storage/storage_failure.hpp"

namespace resalehub {
namespace {

constexpr std::size_t log_buffer_bytes_max = 16u << 20;
constexpr std::size_t slack_bytes_min = 8u << 20;
constexpr std::size_t arena_bytes_max = 1u << 20;

rocksdb::ColumnFamilyOptions family_options(std::size_t flushed_bytes) {
  rocksdb::ColumnFamilyOptions chosen;
  // The write buffer is larger than what the store writes between two flushes, so that RocksDB
  // never starts a flush itself.
  chosen.write_buffer_size = std::max(2 * flushed_bytes, slack_bytes_min);
  chosen.arena_block_size = std::min(flushed_bytes / 8, arena_bytes_max);
  chosen.max_write_buffer_number = 4;
  // After skipping this many versions of a key, an iterator of RocksDB 7.8 seeks again and forgets
  // that it met a damaged block: rows would be missing although the status is ok.
  chosen.max_sequential_skip_in_iterations = UINT64_MAX;
  return chosen;
}

rocksdb::DBOptions database_options(const store_options& options,
                                    const io_error_monitor& error_monitor) {
  rocksdb::DBOptions chosen;
  chosen.create_if_missing = true;
  if (options.env != nullptr) chosen.env = options.env;
  chosen.max_background_jobs = 2;
  chosen.max_file_opening_threads = options.opening_threads;
  chosen.max_bgerror_resume_count = 0;
  chosen.listeners = {error_monitor.listener()};

  chosen.allow_concurrent_memtable_write = options.writers > 1;
  chosen.enable_write_thread_adaptive_yield = false;
  chosen.enable_pipelined_write = false;

  // Turn off RocksDB's periodic statistics and keep its log small.
  chosen.stats_dump_period_sec = 0;
  chosen.stats_persist_period_sec = 0;
  chosen.info_log_level = rocksdb::WARN_LEVEL;
  chosen.keep_log_file_num = 4;
  chosen.max_log_file_size = 4u << 20;
  return chosen;
}

/// Returns how many flushed files a family collects before it is compacted. Keys are random, so
/// each such compaction rewrites all of the next level; but each file slows down every scan.
int files_before_compaction(family column_family) {
  switch (column_family) {
    case family::events:  // written once, and seldom read
    case family::requests:
    case family::records: return 12;  // read only by key, behind Bloom filters
    case family::rows: return 8;
    case family::queue: break;  // short-lived, and scans must step over its tombstones
  }
  return 4;
}

rocksdb::BlockBasedTableOptions table_options() {
  rocksdb::BlockBasedTableOptions table;
  table.checksum = rocksdb::kXXH3;
  table.format_version = 5;  // the newest that RocksDB 7.8 (Debian 12) reads
  return table;
}

}  // namespace

// -- log ------------------------------------------------------------------------------------------

rocksdb::DBOptions log_recovery_options(const store_options& options,
                                        const io_error_monitor& error_monitor) {
  auto chosen = database_options(options, error_monitor);
  chosen.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  return chosen;
}

rocksdb::DBOptions log_database_options(const store_options& options,
                                        const io_error_monitor& error_monitor) {
  auto chosen = database_options(options, error_monitor);
  chosen.recycle_log_file_num = 2;
  chosen.wal_recovery_mode = rocksdb::WALRecoveryMode::kSkipAnyCorruptedRecords;
  return chosen;
}

std::size_t log_bytes_between_flushes(const store_options& options) {
  // RocksDB can reuse a write-ahead file only after a flush, so flush early.
  return std::min(options.write_buffer_bytes, log_buffer_bytes_max);
}

rocksdb::ColumnFamilyOptions log_family_options(const store_options& options) {
  auto chosen = family_options(log_bytes_between_flushes(options));
  // Entries are read only at start, so it is enough to sort them once, at the flush.
  chosen.memtable_factory = std::make_shared<rocksdb::VectorRepFactory>();
  chosen.compression = rocksdb::kNoCompression;
  auto table = table_options();
  table.no_block_cache = true;  // no cache is needed: log entries are read once, at start
  chosen.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return chosen;
}

// -- state ----------------------------------------------------------------------------------------

rocksdb::DBOptions state_database_options(const store_options& options,
                                          const io_error_monitor& error_monitor) {
  auto chosen = database_options(options, error_monitor);
  chosen.create_missing_column_families = true;
  // A MANIFEST has the first and last key of every table file since it was started. Start a new one
  // with each change, so that it keeps no erased keys.
  chosen.max_manifest_file_size = 0;
  // After a crash the state must have no gap, so drop all writes after the first damaged one.
  chosen.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  return chosen;
}

rocksdb::ColumnFamilyOptions position_family_options(const store_options& options) {
  // The write buffer is so large that RocksDB never flushes by itself: the state store must sync
  // before each flush (see rocks_state_store::try_flush()).
  auto chosen = family_options(options.write_buffer_bytes);
  chosen.compression = rocksdb::kNoCompression;
  chosen.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table_options()));
  return chosen;
}

rocksdb::ColumnFamilyOptions state_family_options(family column_family,
                                                  const store_options& options,
                                                  std::shared_ptr<rocksdb::Cache> cache) {
  auto chosen = position_family_options(options);
  chosen.compression = rocksdb::kLZ4Compression;
  const int more_files =
      files_before_compaction(column_family) - chosen.level0_file_num_compaction_trigger;
  chosen.level0_file_num_compaction_trigger += more_files;
  chosen.level0_slowdown_writes_trigger += more_files;
  chosen.level0_stop_writes_trigger += more_files;
  // The rows of a round are sorted, so the search for a row's place starts at the previous one.
  chosen.memtable_insert_with_hint_prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(0));
  auto table = table_options();
  table.block_cache = std::move(cache);
  // Most lookups in these families are for missing keys, which a Bloom filter answers cheaply.
  if (column_family != family::rows) {
    chosen.memtable_prefix_bloom_size_ratio = 0.02;
    chosen.memtable_whole_key_filtering = true;
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  }
  chosen.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return chosen;
}

// -- failures -------------------------------------------------------------------------------------

rocksdb::ReadOptions reading_options() {
  rocksdb::ReadOptions chosen;
  chosen.ignore_range_deletions = true;
  return chosen;
}

problem store_open_problem(std::string_view store, const std::string& directory,
                           const rocksdb::Status& status) {
  const auto reason = status.ToString();
  auto sentence = "The " + std::string(store) + " in " + directory;
  if (status.IsNoSpace())
    return {code::insufficient_storage, sentence + " cannot be opened: the disk is full."};
  if (status.IsCorruption()) return {code::internal, sentence + " is damaged: " + reason + "."};
  if (status.IsIOError() && reason.find("lock") != std::string::npos)
    return {code::internal, sentence + " is in use by another process."};
  return {code::internal, sentence + " cannot be opened: " + reason + "."};
}

problem store_read_problem(std::string_view store, const std::string& directory) {
  return {code::internal,
          "The " + std::string(store) + " in " + directory + " cannot be read completely."};
}

void require_ok(const rocksdb::Status& status, std::string_view operation) {
  if (status.ok()) [[likely]]
    return;
  handle_storage_failure(std::string(operation) + " failed (" + status.ToString() + ")");
}

}  // namespace resalehub
