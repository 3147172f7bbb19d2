#pragma once
/// Checks and repairs the write-ahead files of a store before RocksDB opens it. The stores call it
/// while they open.
///
/// RocksDB stops recovery at the first record that it cannot read, because a power loss leaves a
/// partially written ("torn") record at the end. But if intact records follow, or if only one bit
/// is wrong, the record was once complete and synced: this is damage, and recovery would silently
/// drop synced data. If the last record has more than one wrong bit, it cannot be distinguished
/// from a torn write.
///
/// This parses a private file format of RocksDB 7.8 and 9.10; write_ahead_check_test.cpp fails with
/// any other version. Delete this file once RocksDB does these checks itself.

#include <optional>
#include <string>

namespace rocksdb {
class Env;
class Status;
}  // namespace rocksdb

namespace resalehub {

/// Returns a description of the damage, or nothing if the files are intact or end in a torn record.
std::optional<std::string> find_write_ahead_damage(rocksdb::Env& env, const std::string& directory);

/// Removes torn records from the ends of the files. This has to happen before new records are
/// written: RocksDB 7.8 does not continue with the next file after one without an intact record,
/// and would lose what was synced there. Returns an error if the store is in use.
rocksdb::Status truncate_torn_write_ahead(rocksdb::Env& env, const std::string& directory);

}  // namespace resalehub
