#include "storage/log_store.hpp"

#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/write_batch.h>

#include <map>
#include <mutex>

#include "base/bug.hpp"
#include "base/check.hpp"
#include "storage/big_endian.hpp"
#include "storage/io_error_monitor.hpp"
#include "storage/rocks_options.hpp"
#include "storage/storage_failure.hpp"
#include "storage/write_ahead_check.hpp"

namespace resalehub {
namespace {

constexpr std::size_t entry_head_bytes = 8 + 1;

std::string group_row_key(group_number group, char kind) {
  std::string key;
  append_big_endian(key, group);
  key.push_back(kind);
  return key;
}

std::string entry_key(group_number group, std::uint64_t index) {
  auto key = group_row_key(group, 'e');
  append_big_endian(key, index);
  return key;
}

rocksdb::Slice slice(std::string_view bytes) { return {bytes.data(), bytes.size()}; }

/// First and last index of a group's stored log, and its hard state. They are kept in memory, so
/// that `append` does not have to read them.
struct log_extent {
  std::uint64_t compacted_index = 0;
  std::uint64_t first =
      0;  ///< entries below this index are deleted already; 0: unknown, after a start
  std::uint64_t last = 0;
  hard_state hard;
};

class rocks_log_store final : public log_store {
 public:
  rocks_log_store(store_options options, std::shared_ptr<io_error_monitor> error_monitor)
      : options_(std::move(options)), error_monitor_(std::move(error_monitor)) {}

  std::optional<problem> open_database();
  std::optional<problem> read_extents();

  stored_log load(group_number group) const override;
  void append(std::span<const log_append> appends) override;
  bool has_entries_up_to(group_number group, std::uint64_t index) override;
  file_purge start_purge() override;
  std::vector<table_file> table_files() const override { return list_table_files(*database_); }

 private:
  struct log_read_result {
    stored_log log;
    bool has_no_replica = false;  ///< the last reset removed this node's replica
    std::string damage;           ///< describes how the log is damaged; empty if it is intact
    rocksdb::Status status;       ///< RocksDB's status after reading the log's rows
  };
  log_read_result read(group_number group) const;
  void read_entry(std::uint64_t index, std::string_view value, log_read_result& into) const;

  /// Adds the log reset to the batch. Returns true if `append` contains one.
  bool add_reset_to_batch(const log_append& append, log_extent& extent);
  void add_compaction_to_batch(const log_append& append, log_extent& extent);
  void add_entries_to_batch(const log_append& append, log_extent& extent);
  /// Returns true if this write must be synced: term and vote must survive a crash; the commit
  /// index can be recomputed.
  bool add_hard_state_to_batch(const log_append& append, log_extent& extent);
  void erase_entry(std::string_view key);
  void erase_all_entries(group_number group);
  void flush_if_due();
  void write(rocksdb::WriteOptions options);
  void put_group_row(group_number group, char kind, std::initializer_list<std::uint64_t> numbers);

  const store_options options_;
  mutable std::mutex append_mutex_;  ///< keeps other calls out while a purge uses the other members
  std::unique_ptr<rocksdb::DB> database_;
  const std::shared_ptr<io_error_monitor> error_monitor_;
  std::size_t unflushed_bytes_ = 0;
  rocksdb::WriteBatch batch_;  // the batch is kept between writes to reuse its memory
  std::map<group_number, log_extent> extents_;
};

// -- opening and purging --------------------------------------------------------------------------

std::optional<problem> rocks_log_store::open_database() {
  auto& env = options_.env != nullptr ? *options_.env : *rocksdb::Env::Default();
  if (const auto damage = find_write_ahead_damage(env, options_.directory))
    return problem{code::internal,
                   "The log in " + options_.directory + " is damaged: " + *damage + "."};
  if (const auto truncated = truncate_torn_write_ahead(env, options_.directory); !truncated.ok())
    return store_open_problem("log", options_.directory, truncated);
  for (const auto& chosen : {log_recovery_options(options_, *error_monitor_),
                             log_database_options(options_, *error_monitor_)}) {
    database_.reset();
    rocksdb::DB* opened = nullptr;
    const auto status = rocksdb::DB::Open(rocksdb::Options(chosen, log_family_options(options_)),
                                          options_.directory, &opened);
    if (!status.ok()) return store_open_problem("log", options_.directory, status);
    database_.reset(opened);
  }
  return std::nullopt;
}

bool rocks_log_store::has_entries_up_to(group_number group, std::uint64_t index) {
  const std::lock_guard lock(append_mutex_);
  const auto& extent = extents_[group];
  return extent.compacted_index < std::min(index, extent.last);
}

file_purge rocks_log_store::start_purge() {
  const std::lock_guard lock(append_mutex_);
  require_ok(database_->SyncWAL(), "syncing the log");
  database_.reset();
  if (const auto refused = open_database()) handle_storage_failure(refused->detail);
  unflushed_bytes_ = 0;
  return {*database_, {database_->DefaultColumnFamily()}};
}

// -- reading --------------------------------------------------------------------------------------

void rocks_log_store::read_entry(std::uint64_t index, std::string_view value,
                                 log_read_result& into) const {
  auto& log = into.log;
  // Skip compacted entries: they are still visible, because reads ignore range tombstones.
  if (index <= log.compacted_index) return;
  const auto expected = log.compacted_index + log.entries.size() + 1;
  if (index != expected) {
    into.damage =
        "entry " + std::to_string(expected) + " is missing before entry " + std::to_string(index);
    return;
  }
  if (value.size() < entry_head_bytes) {
    into.damage = "entry " + std::to_string(index) + " is truncated";
    return;
  }
  log_entry entry;
  entry.index = index;
  entry.term = big_endian_at<std::uint64_t>(value, 0);
  entry.type = static_cast<std::uint8_t>(value[8]);
  entry.data = std::make_shared<const std::string>(value.substr(entry_head_bytes));
  log.entries.push_back(std::move(entry));
}

rocks_log_store::log_read_result rocks_log_store::read(group_number group) const {
  log_read_result found;
  std::string prefix;
  append_big_endian(prefix, group);
  const auto end = keys::prefix_end_key(prefix);
  const rocksdb::Slice upper = slice(end);
  auto options = reading_options();
  if (!end.empty()) options.iterate_upper_bound = &upper;
  std::unique_ptr<rocksdb::Iterator> rows(database_->NewIterator(options));
  // Keys sort 'c' < 'e' < 'h' < 'm', so the compaction index is read before the entries.
  for (rows->Seek(prefix); rows->Valid() && found.damage.empty(); rows->Next()) {
    const auto key = rows->key().ToStringView();
    const auto value = rows->value().ToStringView();
    if (key.size() < 3) continue;
    const char kind = key[2];
    if (kind == 'c') {
      found.log.compacted_index = big_endian_at<std::uint64_t>(value, 0);
      found.log.compacted_term = big_endian_at<std::uint64_t>(value, 8);
    } else if (kind == 'e') {
      read_entry(big_endian_at<std::uint64_t>(key, 3), value, found);
    } else if (kind == 'h') {
      found.log.hard = {big_endian_at<std::uint64_t>(value, 0),
                        big_endian_at<std::uint64_t>(value, 8),
                        big_endian_at<std::uint64_t>(value, 16)};
    } else if (kind == 'm') {
      found.log.member = big_endian_at<std::uint64_t>(value, 0);
      found.log.retired_up_to = big_endian_at<std::uint64_t>(value, 8);
      found.has_no_replica = found.log.member == 0;
    }
  }
  found.status = rows->status();
  if (!found.status.ok()) return found;
  const auto last = found.log.compacted_index + found.log.entries.size();
  if (found.damage.empty() && !found.has_no_replica && found.log.hard.commit > last)
    found.damage = "entry " + std::to_string(found.log.hard.commit) +
                   " is committed and the last one is " + std::to_string(last);
  return found;
}

std::optional<problem> rocks_log_store::read_extents() {
  std::unique_ptr<rocksdb::Iterator> rows(database_->NewIterator(reading_options()));
  rows->SeekToFirst();
  while (rows->Valid()) {
    const auto group = big_endian_at<group_number>(rows->key().ToStringView(), 0);
    const auto found = read(group);
    if (!found.status.ok()) return store_open_problem("log", database_->GetName(), found.status);
    if (!found.damage.empty())
      return problem{code::internal, "The log of group " + std::to_string(group) +
                                         " is damaged: " + found.damage + "."};
    auto& extent = extents_[group];
    extent.compacted_index = found.log.compacted_index;
    extent.last = found.log.compacted_index + found.log.entries.size();
    extent.hard = found.log.hard;
    if (group == UINT16_MAX) break;
    rows->Seek(keys::partition_prefix(static_cast<group_number>(group + 1)));
  }
  if (!rows->status().ok()) return store_open_problem("log", database_->GetName(), rows->status());
  return std::nullopt;
}

stored_log rocks_log_store::load(group_number group) const {
  const std::lock_guard lock(append_mutex_);
  auto found = read(group);
  require_ok(found.status, "reading the log");
  error_monitor_->require_healthy();
  check(found.damage.empty(), "a log that was intact when it was opened is still intact");
  return std::move(found.log);
}

// -- writing --------------------------------------------------------------------------------------

void rocks_log_store::erase_entry(std::string_view key) {
  require_ok(batch_.Delete(slice(key)), "building a batch for the log");
}

void rocks_log_store::put_group_row(group_number group, char kind,
                                    std::initializer_list<std::uint64_t> numbers) {
  std::string value;
  for (const auto number : numbers) append_big_endian(value, number);
  require_ok(batch_.Put(group_row_key(group, kind), value), "building a batch for the log");
}

/// Deletes all entries of a group for a log reset, even those below the compaction index, which may
/// still be stored. The reset may lower this index, and then these entries would count as part of
/// the new log.
void rocks_log_store::erase_all_entries(group_number group) {
  const auto end = group_row_key(group, 'e' + 1);
  const rocksdb::Slice upper = slice(end);
  auto options = reading_options();
  options.iterate_upper_bound = &upper;
  const std::unique_ptr<rocksdb::Iterator> row(database_->NewIterator(options));
  for (row->Seek(group_row_key(group, 'e')); row->Valid(); row->Next())
    erase_entry(row->key().ToStringView());
  require_ok(row->status(), "reading the log");
}

bool rocks_log_store::add_reset_to_batch(const log_append& append, log_extent& extent) {
  if (!append.reset) return false;
  const auto& reset = *append.reset;
  erase_all_entries(append.group);
  put_group_row(append.group, 'm', {reset.member, reset.retired_up_to});
  put_group_row(append.group, 'c', {reset.compacted_index, reset.compacted_term});
  put_group_row(append.group, 'h', {reset.hard.term, reset.hard.vote, reset.hard.commit});
  extent = {reset.compacted_index, reset.compacted_index + 1, reset.compacted_index, reset.hard};
  return true;
}

void rocks_log_store::add_compaction_to_batch(const log_append& append, log_extent& extent) {
  if (!append.compact_until || append.compact_until->index <= extent.compacted_index) return;
  const auto& compact_until = *append.compact_until;
  // The only range tombstone in the stores. Reads ignore it (see reading_options()), and that is
  // safe here because they also ignore entries below the compaction index.
  require_ok(batch_.DeleteRange(entry_key(append.group, extent.first),
                                entry_key(append.group, compact_until.index + 1)),
             "building a batch for the log");
  put_group_row(append.group, 'c', {compact_until.index, compact_until.term});
  extent.compacted_index = compact_until.index;
  extent.first = compact_until.index + 1;
  extent.last = std::max(extent.last, compact_until.index);
}

void rocks_log_store::add_entries_to_batch(const log_append& append, log_extent& extent) {
  if (append.entries.empty()) return;
  const auto from = append.entries.front().index;
  check(from > extent.compacted_index && from <= extent.last + 1,
        "appended entries leave no gap in the log");
  const auto last = append.entries.back().index;
  for (auto index = last + 1; index <= extent.last; ++index)
    erase_entry(entry_key(append.group, index));

  auto key = entry_key(append.group, from);
  std::string head;
  auto expected = from;
  for (const auto& entry : append.entries) {
    check(entry.index == expected++, "appended entries are consecutive");
    key.resize(3);
    append_big_endian(key, entry.index);
    head.clear();
    append_big_endian(head, entry.term);
    head.push_back(static_cast<char>(entry.type));
    const rocksdb::Slice key_part = slice(key);
    const rocksdb::Slice value_parts[] = {slice(head),
                                          entry.data ? slice(*entry.data) : rocksdb::Slice()};
    require_ok(batch_.Put(rocksdb::SliceParts(&key_part, 1), rocksdb::SliceParts(value_parts, 2)),
               "building a batch for the log");
  }
  extent.last = last;
}

bool rocks_log_store::add_hard_state_to_batch(const log_append& append, log_extent& extent) {
  if (!append.hard) return false;
  const auto& hard = *append.hard;
  put_group_row(append.group, 'h', {hard.term, hard.vote, hard.commit});
  const bool must_sync = hard.term != extent.hard.term || hard.vote != extent.hard.vote;
  extent.hard = hard;
  return must_sync;
}

void rocks_log_store::flush_if_due() {
  if (unflushed_bytes_ < log_bytes_between_flushes(options_)) return;
  rocksdb::FlushOptions options;
  options.wait = false;
  options.allow_write_stall = true;
  const auto status = database_->Flush(options);
  if (status.IsTryAgain()) return;  // too many flushes are pending: the write will wait for them
  require_ok(status, "flushing the log");
  // The flush has renamed a write-ahead file for reuse. If a power failure undid that, but kept a
  // part of the next record, an old file would look damaged.
  std::unique_ptr<rocksdb::Directory> directory;
  require_ok(database_->GetEnv()->NewDirectory(options_.directory, &directory), "syncing the log");
  require_ok(directory->Fsync(), "syncing the log");
  unflushed_bytes_ = 0;
}

void rocks_log_store::append(std::span<const log_append> appends) {
  const std::lock_guard lock(append_mutex_);
  if (!has_bug(bug::sync_failure_ignored)) error_monitor_->require_healthy();
  batch_.Clear();
  rocksdb::WriteOptions options;
  for (const auto& append : appends) {
    auto& extent = extents_[append.group];
    // add_reset_to_batch() deletes only stored entries, so first write those that the batch
    // contains.
    if (append.reset) write(options);
    if (add_reset_to_batch(append, extent)) options.sync = true;
    if (append.is_probe) {
      (void)batch_.Delete("probe");  // no such key exists, but an empty batch is not written
      options.sync = true;
    }
    add_compaction_to_batch(append, extent);
    add_entries_to_batch(append, extent);
    if (add_hard_state_to_batch(append, extent) || !append.entries.empty()) options.sync = true;
  }
  write(options);
}

void rocks_log_store::write(rocksdb::WriteOptions options) {
  if (batch_.Count() == 0) return;
  flush_if_due();
  if (has_bug(bug::log_unsynced)) options.sync = false;
  const auto status = database_->Write(options, &batch_);
  if (!has_bug(bug::sync_failure_ignored)) require_ok(status, "writing the log");
  unflushed_bytes_ += batch_.GetDataSize();
  batch_.Clear();
}

}  // namespace

result<std::unique_ptr<log_store>> log_store::open(const store_options& options) {
  const auto error_monitor = io_error_monitor::make();
  auto store = std::make_unique<rocks_log_store>(options, error_monitor);
  TRY_VOID(store->open_database());
  TRY_VOID(store->read_extents());
  if (!error_monitor->is_healthy()) return store_read_problem("log", options.directory);
  return std::unique_ptr<log_store>(std::move(store));
}

}  // namespace resalehub
