#pragma once
/// Checks the table files of the stores against their checksums. The functions change nothing and
/// wait for the disk; any thread may call them. A damage is a sentence for the operator.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace rocksdb {
class DB;
class Env;
}  // namespace rocksdb

namespace resalehub {

class file_keys;

struct table_file {
  std::string path;
  std::uint64_t bytes;
  rocksdb::Env* env;
};

std::vector<table_file> list_table_files(rocksdb::DB& database);
/// Returns nothing also if a compaction has deleted the file meanwhile.
std::optional<std::string> find_table_damage(const table_file& file);

/// Checks both stores of a data directory that no process uses. Returns the number of table files.
result<std::size_t> check_stopped_stores(const std::string& directory, const file_keys& keys);

/// Returns true if the text of a store's failure says that stored bytes are wrong. RocksDB's status
/// reaches the callers only as this text.
bool describes_damage(std::string_view failure);

}  // namespace resalehub
