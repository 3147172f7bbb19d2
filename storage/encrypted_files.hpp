#pragma once
/// A file system for RocksDB that encrypts the files with data: tables, write-ahead files and
/// manifests. The stores and write_ahead_check see only plain contents and their sizes. Every file
/// gets its own nonce and is written once, from start to end, so no keystream is used twice. Memory
/// mapping and direct I/O are not supported. Any thread.

#include <memory>
#include <string>

#include "storage/file_keys.hpp"

namespace rocksdb {
class FileSystem;
}

namespace resalehub {

std::shared_ptr<rocksdb::FileSystem> make_encrypted_files(
    const std::shared_ptr<rocksdb::FileSystem>& disk, const file_keys& keys);

/// Counts the files of a store, which may be in use, that have to be rewritten with the current
/// key. After a result of 0, no crash brings such a file back. Fails if `keys` cannot read a file.
result<std::size_t> count_outdated_store_files(rocksdb::FileSystem& disk, const file_keys& keys,
                                               const std::string& directory);

}  // namespace resalehub
