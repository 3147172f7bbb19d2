#pragma once
/// Notices that the disk of a node hangs, by the time for which its partitions have waited for the
/// log writer. The time is counted in ticks, so a pause of the process does not look like a hanging
/// disk. Only the controller actor calls `update`; any thread may call the other functions.

#include <atomic>
#include <string>
#include <vector>

#include "base/time.hpp"

namespace resalehub {

class write_watch {
 public:
  /// From this wait on, the node is not ready and gives up its leaderships.
  static constexpr milliseconds hanging_after{3000};
  /// After this wait, the node ends its process.
  static constexpr milliseconds failed_after{60'000};

  write_watch(std::string node_name, std::size_t partitions_max)
      : node_name_(std::move(node_name)), waits_(partitions_max) {}

  void set_wait(std::size_t partition, milliseconds time) {
    waits_[partition].store(time, std::memory_order_relaxed);
  }
  /// Takes the longest wait of the first `partitions`, and logs the start and the end of a hang.
  void update(std::size_t partitions);

  bool is_hanging() const { return longest_wait_.load() >= hanging_after; }
  bool has_failed() const { return longest_wait_.load() >= failed_after; }
  /// Returns a text such as "n2: a write has waited 12 s".
  std::string describe() const;

 private:
  const std::string node_name_;
  std::vector<std::atomic<milliseconds>> waits_;
  std::atomic<milliseconds> longest_wait_;
};

}  // namespace resalehub
