#pragma once
/// Part of state_store.cpp: one batch of writes to the state. It translates write lists into
/// RocksDB operations and adds the applied position of each partition. Used by the applier's thread
/// only.
///
/// The positions are stored in RocksDB's default column family:
///   positions := partition      -> index u64, term u64, inconsistent_until u64 (0 if missing)
///              | partition 'm'  -> members of the Raft group

#include <array>
#include <memory>

#include "storage/row_changes.hpp"
#include "storage/state_store.hpp"

namespace rocksdb {
class ColumnFamilyHandle;
class DB;
class WriteBatch;
}  // namespace rocksdb

namespace resalehub {

/// Handles of the column families of an open database. The database owns them.
struct state_families {
  rocksdb::ColumnFamilyHandle* positions = nullptr;
  std::array<rocksdb::ColumnFamilyHandle*, family_count> rows{};

  rocksdb::ColumnFamilyHandle* at(family column_family) const {
    return rows[static_cast<int>(column_family)];
  }
};

std::string members_key(keys::partition_number partition);
applied_position parse_position(std::string_view value);

class state_batch final : public write_visitor {
 public:
  state_batch(rocksdb::DB& database, const state_families& families);
  ~state_batch() override;

  void put(family column_family, std::string_view key, std::string_view value) override;
  void erase(family column_family, std::string_view key) override;
  /// Erases all rows in the range: those that are stored and those that this batch puts. It erases
  /// them one by one, because reads ignore range tombstones (see reading_options()).
  void erase_range(family column_family, std::string_view from, std::string_view to) override;
  /// Erases at most `rows_max` stored rows of the range. Returns true if no more rows are left in
  /// it.
  bool erase_at_most(family column_family, std::string_view from, std::string_view to,
                     std::size_t rows_max);

  void put_position(keys::partition_number partition, const applied_position& position);
  void put_group_members(keys::partition_number partition, std::string_view members);
  void erase_position(keys::partition_number partition);

  /// From now on, adds an erasure to `keys` for each row that is put or erased. Null ends that.
  void note_changes_in(write_list* keys) { changed_keys_ = keys; }

  void watch_index(std::string_view index) { watched_indexes_.emplace_back(index); }
  const std::vector<std::string>& watched_indexes() const { return watched_indexes_; }
  /// Returns the keys of the watched indexes that this batch puts or erases.
  const std::vector<std::string>& watched_keys() const { return watched_keys_; }

  void clear();
  /// Returns the finished batch. Call it once, and `clear` before the next use.
  rocksdb::WriteBatch& finish();

 private:
  void record_if_watched(family column_family, std::string_view key);
  bool needs_tombstone(const row_changes::change& row) const;

  rocksdb::DB& database_;
  const state_families families_;
  const std::unique_ptr<rocksdb::WriteBatch> batch_;
  row_changes changes_;
  std::vector<std::string> watched_indexes_;
  std::vector<std::string> watched_keys_;
  write_list* changed_keys_ = nullptr;
};

}  // namespace resalehub
