#include "tests/support/driven_env.hpp"

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/system_clock.h>
#include <rocksdb/version.h>

#include <array>
#include <cstdio>
#include <deque>
#include <string>

namespace resalehub {
namespace {

class manual_clock final : public rocksdb::SystemClock {
 public:
  const char* Name() const override { return "manual"; }
  std::uint64_t NowMicros() override { return micros; }
  void SleepForMicroseconds(int wait) override { micros += static_cast<std::uint64_t>(wait); }
  rocksdb::Status GetCurrentTime(std::int64_t* unix_time) override {
    *unix_time = static_cast<std::int64_t>(micros / 1'000'000);
    return rocksdb::Status::OK();
  }
  std::string TimeToString(std::uint64_t time) override { return std::to_string(time); }

  std::uint64_t micros = 0;
};

struct queued_work {
  void (*run)(void*);
  void* on;
  void* tag;
  void (*cancel)(void*);
};

class queueing_env final : public rocksdb::EnvWrapper {
 public:
  queueing_env(std::shared_ptr<rocksdb::FileSystem> files, std::shared_ptr<manual_clock> time,
               std::uint64_t ids_drawn)
      : EnvWrapper(rocksdb::NewCompositeEnv(files)), time_(time), ids_drawn_(ids_drawn) {
    file_system_ = std::move(files);
    system_clock_ = std::move(time);
  }
  const char* Name() const override { return "queueing"; }

  // -- background work ----------------------------------------------------------------------------

  void Schedule(void (*run)(void*), void* on, Priority priority, void* tag,
                void (*cancel)(void*)) override {
    waiting_[priority].push_back({run, on, tag, cancel});
  }
  int UnSchedule(void* tag, Priority priority) override {
    int cancelled = 0;
    auto all = std::exchange(waiting_[priority], {});
    for (const auto& work : all) {
      if (work.tag != tag) {
        waiting_[priority].push_back(work);
        continue;
      }
      if (work.cancel != nullptr) work.cancel(work.on);
      ++cancelled;
    }
    return cancelled;
  }
  unsigned int GetThreadPoolQueueLen(Priority priority) const override {
    return static_cast<unsigned int>(waiting_[priority].size());
  }
  void SetBackgroundThreads(int, Priority) override {}
  int GetBackgroundThreads(Priority) override { return 1; }
  void IncBackgroundThreadsIfNeeded(int, Priority) override {}

  /// Runs flushes before compactions.
  bool run_one() {
    for (const auto priority : {HIGH, USER, LOW, BOTTOM}) {
      if (waiting_[priority].empty()) continue;
      const auto work = waiting_[priority].front();
      waiting_[priority].pop_front();
      work.run(work.on);
      return true;
    }
    return false;
  }

  // -- time, names and ids ------------------------------------------------------------------------

  std::uint64_t NowMicros() override { return time_->NowMicros(); }
  std::uint64_t NowNanos() override { return time_->NowNanos(); }
  void SleepForMicroseconds(int wait) override { time_->SleepForMicroseconds(wait); }
  rocksdb::Status GetCurrentTime(std::int64_t* unix_time) override {
    return time_->GetCurrentTime(unix_time);
  }
  std::string TimeToString(std::uint64_t time) override { return time_->TimeToString(time); }
  rocksdb::Status GetHostName(char* name, std::uint64_t size) override {
    std::snprintf(name, size, "driven");
    return rocksdb::Status::OK();
  }
  std::uint64_t GetThreadID() const override { return 1; }
  std::string GenerateUniqueId() override {
    char id[40];
    std::snprintf(id, sizeof id, "00000000-0000-0000-0000-%012llu",
                  static_cast<unsigned long long>(++ids_drawn_));
    return id;
  }
  std::uint64_t ids_drawn() const { return ids_drawn_; }

 private:
  const std::shared_ptr<manual_clock> time_;
  std::uint64_t ids_drawn_;
  std::array<std::deque<queued_work>, TOTAL> waiting_;
};

class queueing_driven_env final : public driven_env {
 public:
  queueing_driven_env(std::shared_ptr<rocksdb::FileSystem> files, std::uint64_t ids_drawn)
      : time_(std::make_shared<manual_clock>()), env_(std::move(files), time_, ids_drawn) {}

  rocksdb::Env* env() override { return &env_; }
  bool run_background() override {
    bool ran = false;
    // RocksDB sleeps after a failed compaction and then retries it. Stop at a sleep, because a disk
    // that is full stays full until the caller continues.
    const auto started = time_->micros;
    while (time_->micros == started && env_.run_one()) ran = true;
    return ran;
  }
  void set_time(std::uint64_t unix_micros) override { time_->micros = unix_micros; }
  std::uint64_t time() const override { return time_->micros; }
  std::uint64_t ids_drawn() const override { return env_.ids_drawn(); }

 private:
  const std::shared_ptr<manual_clock> time_;
  queueing_env env_;
};

}  // namespace

std::unique_ptr<driven_env> driven_env::make(std::shared_ptr<rocksdb::FileSystem> files,
                                             std::uint64_t ids_drawn) {
  return std::make_unique<queueing_driven_env>(std::move(files), ids_drawn);
}

// -- replacements of RocksDB's own functions ------------------------------------------------------
// The linker prefers these definitions to those in RocksDB's shared library, because they have the
// same mangled names.

/// DBImpl::GenerateDbSessionId. RocksDB draws a random id and writes it into every file; this one
/// derives the id from the environment's counter. It has twenty digits of base 36, as in RocksDB.
std::string session_id_of(rocksdb::Env* env) __asm__(
    "_ZN7rocksdb6DBImpl19GenerateDbSessionIdB5cxx11EPNS_3EnvE");

std::string session_id_of(rocksdb::Env* env) {
  constexpr char digits[] = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char c : env->GenerateUniqueId())
    hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  std::string id = "00000000";
  for (int i = 0; i < 12; ++i, hash /= 36) id.push_back(digits[hash % 36]);
  return id;
}

/// Replaces DBImpl::WriteOptionsFile. Nothing reads that file, and writing it takes half of the
/// time to open a database. The function's parameters differ between RocksDB 7.8 and 9.10.
#if ROCKSDB_MAJOR < 9
rocksdb::Status write_no_options() __asm__("_ZN7rocksdb6DBImpl16WriteOptionsFileEbb");
#else
rocksdb::Status write_no_options() __asm__(
    "_ZN7rocksdb6DBImpl16WriteOptionsFileERKNS_12WriteOptionsEb");
#endif

rocksdb::Status write_no_options() { return rocksdb::Status::OK(); }

/// Replaces DBImpl::StartPeriodicTaskScheduler, which starts a thread that flushes RocksDB's text
/// log.
rocksdb::Status start_no_thread(void* database) __asm__(
    "_ZN7rocksdb6DBImpl26StartPeriodicTaskSchedulerEv");

rocksdb::Status start_no_thread(void*) { return rocksdb::Status::OK(); }

/// Replaces CompactionJob::UpdateCompactionJobStats, whose assertion fails when a write or sync
/// fails before the compaction has written a key. In production that ends the node, which the
/// failed write does anyway. In a simulation it would end all nodes at once.
void count_no_compaction(const void* job, const void* figures) __asm__(
    "_ZNK7rocksdb13CompactionJob24UpdateCompactionJobStats"
    "ERKNS_13InternalStats15CompactionStatsE");

void count_no_compaction(const void*, const void*) {}

}  // namespace resalehub
