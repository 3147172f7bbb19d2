#include "storage/state_batch.hpp"

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <vector>

#include "base/bug.hpp"
#include "storage/big_endian.hpp"
#include "storage/rocks_options.hpp"

namespace resalehub {
namespace {

constexpr std::string_view building = "building a batch for the state";

}  // namespace

std::string members_key(keys::partition_number partition) {
  return keys::partition_prefix(partition) + 'm';
}

applied_position parse_position(std::string_view value) {
  return {big_endian_at<std::uint64_t>(value, 0), big_endian_at<std::uint64_t>(value, 8),
          value.size() > 16 ? big_endian_at<std::uint64_t>(value, 16) : 0};
}

state_batch::state_batch(rocksdb::DB& database, const state_families& families)
    : database_(database), families_(families), batch_(std::make_unique<rocksdb::WriteBatch>()) {}
state_batch::~state_batch() = default;

void state_batch::clear() {
  batch_->Clear();
  changes_.clear();
  watched_keys_.clear();
}

void state_batch::record_if_watched(family column_family, std::string_view key) {
  if (column_family != family::rows) return;
  for (const auto& index : watched_indexes_)
    if (keys::is_in_index(key, index)) watched_keys_.emplace_back(key);
}

void state_batch::put(family column_family, std::string_view key, std::string_view value) {
  changes_.put(column_family, key, value);
  record_if_watched(column_family, key);
  if (changed_keys_ != nullptr) changed_keys_->erase(column_family, key);
}

void state_batch::erase(family column_family, std::string_view key) {
  changes_.erase(column_family, key);
  if (!has_bug(bug::search_ignores_erasures)) record_if_watched(column_family, key);
  if (changed_keys_ != nullptr && !has_bug(bug::backup_misses_erasures))
    changed_keys_->erase(column_family, key);
}

void state_batch::erase_range(family column_family, std::string_view from, std::string_view to) {
  for (const auto& key : changes_.keys_put_in(column_family, from, to)) erase(column_family, key);
  (void)erase_at_most(column_family, from, to, SIZE_MAX);
}

bool state_batch::erase_at_most(family column_family, std::string_view from, std::string_view to,
                                std::size_t rows_max) {
  if (from >= to) return true;
  const rocksdb::Slice upper = to;
  auto options = reading_options();
  options.iterate_upper_bound = &upper;
  options.fill_cache = false;
  const std::unique_ptr<rocksdb::Iterator> row(
      database_.NewIterator(options, families_.at(column_family)));
  row->Seek(from);
  for (std::size_t rows = 0; row->Valid() && rows < rows_max; ++rows, row->Next())
    erase(column_family, row->key().ToStringView());
  require_ok(row->status(), "reading the state");
  return !row->Valid();
}

rocksdb::WriteBatch& state_batch::finish() {
  changes_.for_each_row([this](const row_changes::change& row) {
    auto* handle = families_.at(row.column_family);
    if (row.what == row_changes::outcome::put)
      require_ok(batch_->Put(handle, row.key, row.value), building);
    else if (needs_tombstone(row)) require_ok(batch_->Delete(handle, row.key), building);
  });
  return *batch_;
}

/// Most outbox rows and many timers begin and end within a round. But a put may also have replaced
/// a stored row, so the store is asked; its Bloom filters usually answer.
bool state_batch::needs_tombstone(const row_changes::change& row) const {
  if (row.what == row_changes::outcome::erased || row.column_family != family::queue) return true;
  rocksdb::PinnableSlice value;
  const auto status =
      database_.Get(reading_options(), families_.at(row.column_family), row.key, &value);
  if (status.IsNotFound()) return false;
  require_ok(status, "reading the state");
  return true;
}

void state_batch::put_position(keys::partition_number partition, const applied_position& position) {
  std::string value;
  append_big_endian(value, position.index);
  append_big_endian(value, position.term);
  append_big_endian(value, position.inconsistent_until);
  require_ok(batch_->Put(families_.positions, keys::partition_prefix(partition), value), building);
}

void state_batch::put_group_members(keys::partition_number partition, std::string_view members) {
  require_ok(batch_->Put(families_.positions, members_key(partition), members), building);
}

void state_batch::erase_position(keys::partition_number partition) {
  require_ok(batch_->Delete(families_.positions, keys::partition_prefix(partition)), building);
  require_ok(batch_->Delete(families_.positions, members_key(partition)), building);
}

}  // namespace resalehub
