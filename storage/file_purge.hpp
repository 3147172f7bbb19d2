#pragma once
/// Removes the overwritten and erased rows of one database from its files, in small steps while the
/// database is in use. The stores create it; one thread that may wait for the disk calls `step`.

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace rocksdb {
class DB;
class ColumnFamilyHandle;
}  // namespace rocksdb

namespace resalehub {

enum class purge_progress { working, waiting, complete };

class file_purge {
 public:
  /// Covers everything written so far, whose flush the caller has started. The last of `families`
  /// is purged first.
  file_purge(rocksdb::DB& database, std::vector<rocksdb::ColumnFamilyHandle*> families);

  /// Compacts one table file. Returns `waiting` if a flush, a snapshot or a compaction is in the
  /// way.
  purge_progress step();

 private:
  bool can_drop_old_rows() const;
  bool try_compact(const std::string& file, int to_level);

  rocksdb::DB* database_;
  std::vector<rocksdb::ColumnFamilyHandle*> families_;
  std::uint64_t last_sequence_;
  /// The files that remain to be rewritten, once all covered rows are in the family's lowest level.
  std::optional<std::set<std::string>> lowest_files_;
};

}  // namespace resalehub
