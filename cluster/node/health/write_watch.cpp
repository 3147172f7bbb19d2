#include "cluster/node/health/write_watch.hpp"

#include <algorithm>
#include <span>

#include "base/log.hpp"

namespace resalehub {

void write_watch::update(std::size_t partitions) {
  milliseconds longest{0};
  for (const auto& wait : std::span{waits_}.first(partitions))
    longest = std::max(longest, wait.load(std::memory_order_relaxed));
  const bool was_hanging = is_hanging();
  longest_wait_ = longest;
  if (is_hanging() == was_hanging) return;
  if (was_hanging) log_event(log_level::info, "disk_responds");
  else log_event(log_level::error, "disk_hangs", {{"detail", describe()}});
}

std::string write_watch::describe() const {
  const auto seconds = longest_wait_.load() / std::chrono::seconds{1};
  return node_name_ + ": a write has waited " + std::to_string(seconds) + " s";
}

}  // namespace resalehub
