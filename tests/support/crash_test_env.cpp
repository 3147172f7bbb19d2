#include "tests/support/crash_test_env.hpp"

#include <rocksdb/env.h>

#include <atomic>

#include "base/check.hpp"
#include "storage/encrypted_files.hpp"
#include "tests/support/crash_test_files.hpp"
#include "tests/support/driven_env.hpp"

namespace resalehub {
namespace {

using namespace crash_test;

/// Nonces that are unique, and the same in every run.
class counted_nonces final : public entropy_port {
 public:
  std::uint64_t next() override { return ++count_; }
  void fill_with_random_bytes(void* bytes, std::size_t size) override {
    const auto number = next();
    std::memset(bytes, 0, size);
    std::memcpy(bytes, &number, std::min(size, sizeof number));
  }

 private:
  std::atomic<std::uint64_t> count_{0};
};

class disk_in_memory final : public crash_test_env {
 public:
  explicit disk_in_memory(background how) : how_(how) { make_env(nullptr); }

  rocksdb::Env* env() override { return driven_ ? driven_->env() : threaded_.get(); }
  file_keys encrypt_with(std::string_view secret, std::string_view previous) override {
    const auto padded = [](std::string_view name) { return std::string(32, '-').append(name); };
    keys_ = *file_keys::make(secret.empty() ? "none" : padded(secret),
                             previous.empty() ? "" : padded(previous), *nonces_);
    make_env(driven_.get());
    return keys_;
  }
  rocksdb::FileSystem& stored_files() override { return *files_; }
  void before_each_sync(std::function<void()> observer) override {
    disk_.before_sync = std::move(observer);
  }
  bool run_background() override { return driven_ && driven_->run_background(); }
  void set_time(std::uint64_t unix_micros) override {
    check(driven_ != nullptr, "only a disk with driven background work has its own clock");
    driven_->set_time(unix_micros);
  }

  std::unique_ptr<crash_test_env> after_crash(std::uint64_t seed) const override {
    std::mt19937_64 draw(seed);
    return next([&](const stored_directory& directory) { return directory.after_crash(draw); },
                [&](const stored_file& file) { return file.after_crash(draw); });
  }
  std::unique_ptr<crash_test_env> after_kill() const override {
    return next([](const stored_directory& directory) { return directory.names; },
                [](const stored_file& file) { return file.content; });
  }

  void fail_sync(int nth) override {
    std::lock_guard lock(disk_.mutex);
    disk_.failing_sync = nth;
  }
  void fail_write(int nth) override {
    std::lock_guard lock(disk_.mutex);
    disk_.failing_write = nth;
  }
  void fail_read(int nth) override {
    std::lock_guard lock(disk_.mutex);
    disk_.failing_read = nth;
  }
  void set_capacity(std::uint64_t bytes) override {
    std::lock_guard lock(disk_.mutex);
    disk_.capacity = bytes;
  }
  std::string flip_bit(std::uint64_t seed) override {
    std::lock_guard lock(disk_.mutex);
    return disk_.flip_bit(seed);
  }

  void flip_bytes(const std::string& path, std::uint64_t offset, std::uint64_t count) override {
    std::lock_guard lock(disk_.mutex);
    for (auto at = offset; at < offset + count; ++at) find_file(disk_, path)->flip(8 * at + at % 8);
  }
  std::uint64_t bytes_used() const override {
    std::lock_guard lock(disk_.mutex);
    return disk_.bytes_used();
  }
  std::uint64_t hash() const override {
    std::lock_guard lock(disk_.mutex);
    return disk_.hash();
  }
  std::uint64_t syncs() const override {
    std::lock_guard lock(disk_.mutex);
    return disk_.syncs;
  }
  std::uint64_t unsynced_bytes() const override {
    std::lock_guard lock(disk_.mutex);
    std::uint64_t bytes = 0;
    for (const auto& [path, directory] : disk_.directories)
      for (const auto& [name, file] : directory.names)
        for (const auto& change : file->unsynced) bytes += change.bytes.size();
    return bytes;
  }
  std::uint64_t files_reused() const override {
    std::lock_guard lock(disk_.mutex);
    return disk_.files_reused;
  }

 private:
  /// A driven environment continues the clock and the ids of `before`.
  void make_env(const driven_env* before) {
    const auto files = keys_.empty() ? files_ : make_encrypted_files(files_, keys_);
    if (how_ == background::threads) {
      threaded_ = rocksdb::NewCompositeEnv(files);
      return;
    }
    auto made = driven_env::make(files, before ? before->ids_drawn() : 0);
    if (before) made->set_time(before->time());
    driven_ = std::move(made);
  }

  /// Copies the disk. Files with several names stay one file.
  template <class Names, class Content>
  std::unique_ptr<crash_test_env> next(const Names& names_of, const Content& content_of) const {
    auto made = std::make_unique<disk_in_memory>(how_);
    made->nonces_ = nonces_;
    made->keys_ = keys_;
    made->make_env(driven_.get());
    std::lock_guard lock(disk_.mutex);
    std::map<const stored_file*, file_pointer> copies;
    for (const auto& [path, directory] : disk_.directories) {
      auto& kept = made->disk_.directories[path];
      for (const auto& [name, file] : names_of(directory)) {
        auto& copy = copies[file.get()];
        if (!copy) {
          copy = std::make_shared<stored_file>();
          copy->content = copy->synced = content_of(*file);
        }
        kept.names[name] = kept.synced[name] = copy;
      }
    }
    made->disk_.capacity = disk_.capacity;
    return made;
  }

  const background how_;
  disk disk_;
  const std::shared_ptr<rocksdb::FileSystem> files_ = make_crash_test_files(disk_);
  std::shared_ptr<counted_nonces> nonces_ = std::make_shared<counted_nonces>();
  file_keys keys_;
  std::unique_ptr<driven_env> driven_;
  std::unique_ptr<rocksdb::Env> threaded_;
};

}  // namespace

std::unique_ptr<crash_test_env> crash_test_env::make(background how) {
  return std::make_unique<disk_in_memory>(how);
}

}  // namespace resalehub
