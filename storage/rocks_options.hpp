#pragma once
/// Options of the two RocksDB instances, and the translation of their errors. For the files of this
/// folder only; all functions may be called from any thread.
///
/// The stores start flushes themselves, after a number of written bytes. RocksDB's own trigger
/// depends on memory addresses, and the simulator needs the same calls to flush at the same points.

#include <memory>
#include <string>
#include <string_view>

#include "base/problem.hpp"
#include "storage/write_list.hpp"

namespace rocksdb {
class Cache;
class Status;
struct ColumnFamilyOptions;
struct DBOptions;
struct ReadOptions;
}  // namespace rocksdb

namespace resalehub {

class io_error_monitor;
struct store_options;

/// The log is opened twice, first with the recovery options, then with the database options.
/// Recycling old write-ahead files makes syncs cheaper, but RocksDB 7.8 recycles them in one
/// recovery mode only, and in that mode it never finishes reading a recycled file. So the first
/// opening recovers the log and the second one finds nothing to recover.
rocksdb::DBOptions log_recovery_options(const store_options& options,
                                        const io_error_monitor& error_monitor);
rocksdb::DBOptions log_database_options(const store_options& options,
                                        const io_error_monitor& error_monitor);
std::size_t log_bytes_between_flushes(const store_options& options);
rocksdb::ColumnFamilyOptions log_family_options(const store_options& options);

rocksdb::DBOptions state_database_options(const store_options& options,
                                          const io_error_monitor& error_monitor);
/// Options of the default column family, which stores the applied positions.
rocksdb::ColumnFamilyOptions position_family_options(const store_options& options);
rocksdb::ColumnFamilyOptions state_family_options(family column_family,
                                                  const store_options& options,
                                                  std::shared_ptr<rocksdb::Cache> cache);

/// Every read uses these options, which ignore range tombstones. An iterator of RocksDB 7.8 that
/// honours them can lose a read error and silently skip rows, even if there are no tombstones
/// (fixed by RocksDB's pull request 11782). So the state erases its rows one by one, and the log
/// uses a range tombstone only for entries that are never read again.
rocksdb::ReadOptions reading_options();

/// Returns a sentence for the operator that says why a store cannot be opened.
problem store_open_problem(std::string_view store, const std::string& directory,
                           const rocksdb::Status& status);

/// Returns a sentence for the operator about a store that RocksDB has opened although it could not
/// read one of the store's files.
problem store_read_problem(std::string_view store, const std::string& directory);

/// Calls handle_storage_failure() unless the status is ok. `operation` is the start of the error
/// message, such as "reading the state".
void require_ok(const rocksdb::Status& status, std::string_view operation);

}  // namespace resalehub
