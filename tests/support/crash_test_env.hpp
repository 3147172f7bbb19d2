#pragma once
/// An in-memory disk for RocksDB that loses unsynced data in a crash, as a real disk does when the
/// power fails. Of each file, any prefix of the writes since its last sync may survive; of each
/// directory, any prefix of the files created, renamed and deleted since its last sync. Use it for
/// tests of storage/, and of everything that must survive a crash. Any thread.
///
/// A crash returns a new disk and does not change the old one, so a store on the old disk can still
/// be closed.
///
/// RocksDB's background work runs in its threads, or only when the test calls `run_background`. In
/// the second case equal calls write equal bytes in every process, and nothing runs outside the
/// caller's thread.

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace rocksdb {
class Env;
class FileSystem;
}  // namespace rocksdb

namespace resalehub {

class file_keys;

class crash_test_env {
 public:
  /// How RocksDB's background work runs: on its own threads, or only inside `run_background`. With
  /// `driven`, everything happens on the caller's thread and the same calls leave the same bytes in
  /// every process.
  enum class background { threads, driven };
  static std::unique_ptr<crash_test_env> make(background how = background::threads);
  virtual ~crash_test_env() = default;

  virtual rocksdb::Env* env() = 0;
  /// Replaces `env` by one that encrypts, also on the disks that follow from a crash. No store may
  /// be open. A secret is given by a short name; an empty name means no secret.
  virtual file_keys encrypt_with(std::string_view secret, std::string_view previous = {}) = 0;
  /// Returns the files as they are stored, without decryption.
  virtual rocksdb::FileSystem& stored_files() = 0;
  /// Calls `observer` before each sync of a file or a directory, on the syncing thread.
  virtual void before_each_sync(std::function<void()> observer) = 0;
  /// With `background::driven`: runs waiting flushes and compactions. Returns false if there were
  /// none. Call it after each call that writes to a store, but never from within one.
  virtual bool run_background() = 0;
  /// With `background::driven`: sets the time that RocksDB sees.
  virtual void set_time(std::uint64_t unix_micros) = 0;

  /// Returns the disk as it is after a power failure at this moment. The seed decides what
  /// survives.
  virtual std::unique_ptr<crash_test_env> after_crash(std::uint64_t seed) const = 0;
  /// The same after the process was killed: all writes survive.
  virtual std::unique_ptr<crash_test_env> after_kill() const = 0;

  /// The nth sync, write or read from now fails once; 1 is the next one. 0 cancels the failure.
  virtual void fail_sync(int nth) = 0;
  virtual void fail_write(int nth) = 0;
  virtual void fail_read(int nth) = 0;
  /// A write beyond the capacity stores what fits, and fails. 0: unlimited.
  virtual void set_capacity(std::uint64_t bytes) = 0;
  /// Changes one bit of a table or write-ahead file, in a synced sector that was not read yet.
  /// Returns the path of the file, or an empty string if there is no such sector.
  virtual std::string flip_bit(std::uint64_t seed) = 0;
  /// Changes one bit in each of `count` bytes of a file.
  virtual void flip_bytes(const std::string& path, std::uint64_t offset, std::uint64_t count) = 0;

  virtual std::uint64_t bytes_used() const = 0;
  virtual std::uint64_t hash() const = 0;            ///< of the paths and contents of all files
  virtual std::uint64_t syncs() const = 0;           ///< how many syncs of files there were
  virtual std::uint64_t unsynced_bytes() const = 0;  ///< that a crash may lose
  /// How many files were overwritten instead of created.
  virtual std::uint64_t files_reused() const = 0;
};

}  // namespace resalehub
