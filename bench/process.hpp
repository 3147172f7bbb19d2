#pragma once
/// Starts and stops the measured programs, and reads their processor time and memory from the
/// kernel.

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace resalehub::bench {

/// A process that is stopped when this object is destroyed.
class child_process {
 public:
  /// Standard output and error go to `output`.
  child_process(const std::vector<std::string>& command, const std::filesystem::path& output);
  child_process(const child_process&) = delete;
  child_process& operator=(const child_process&) = delete;
  ~child_process() { stop(); }

  pid_t id() const { return id_; }
  bool ended();
  /// Returns the exit status.
  int wait_for_end();
  /// Sends SIGTERM, and SIGKILL if the process still runs after 15 seconds.
  void stop();

 private:
  pid_t id_ = -1;
  int status_ = 0;
};

/// Processor time (user and system) since the start of a process, or of this one.
double processor_s(pid_t id);
double own_processor_s();
/// The same for a process and all its descendants, including those that have ended.
double tree_processor_s(pid_t root);

/// Waits until the servers have done the work that follows their responses: for half a second,
/// which is twice `feed.fan_out_interval_ms`, they have used less than 5 % of a core each. `used_s`
/// returns their processor time. Throws after two minutes.
void wait_until_quiet(const std::function<double()>& used_s, std::size_t servers);

/// Measures how much of the processor other programs use during a benchmark.
class processor_monitor {
 public:
  processor_monitor();
  /// The share of all cores used by processes other than this one and its ended children, from 0 to
  /// 1.
  double others_share() const;

 private:
  double busy_s_, ours_s_;
  std::int64_t begin_ns_;
};

/// Resident memory of a process: now, and the highest value since its start.
std::uint64_t resident_bytes(pid_t id);
std::uint64_t resident_bytes_max(pid_t id);

/// Returns whether a server could listen on this loopback port.
bool can_bind(std::uint16_t port);
/// Returns a free loopback port below those that Linux gives to outgoing connections, or throws.
/// Successive calls return different ports. Not thread-safe.
std::uint16_t free_port();

/// A new directory that is removed when this object is destroyed.
class work_directory {
 public:
  explicit work_directory(const std::filesystem::path& within);
  work_directory(const work_directory&) = delete;
  work_directory& operator=(const work_directory&) = delete;
  ~work_directory();

  const std::filesystem::path& path() const { return path_; }
  std::uint64_t bytes() const;

 private:
  std::filesystem::path path_;
};

}  // namespace resalehub::bench
