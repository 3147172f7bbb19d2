#pragma once
/// The oldest deliveries of the partitions that a node leads. The entity hosts post them, so that
/// reading them wakes no idle partition. Any thread.

#include <algorithm>
#include <atomic>
#include <map>
#include <memory>
#include <vector>

#include "actors/runtime/waiting_delivery.hpp"

namespace resalehub {

class delivery_board {
 public:
  /// Replaces the earlier deliveries of the partition.
  void post(std::uint16_t partition, const std::vector<waiting_delivery>& oldest, instant now) {
    auto before = posted_.load();
    if (oldest.empty() && !before->by_partition.contains(partition)) return;
    for (bool is_posted = false; !is_posted;) {
      auto next = *before;
      next.at = now;
      if (oldest.empty()) next.by_partition.erase(partition);
      else next.by_partition[partition] = oldest;
      is_posted = posted_.compare_exchange_strong(
          before, std::make_shared<const postings>(std::move(next)));
    }
  }

  /// Returns the oldest first.
  std::vector<waiting_delivery> list() const {
    const auto posted = posted_.load();
    std::vector<waiting_delivery> all;
    for (const auto& [partition, some] : posted->by_partition)
      all.insert(all.end(), some.begin(), some.end());
    std::ranges::sort(all, {}, &waiting_delivery::since);
    return all;
  }

  std::uint64_t oldest_age_s() const {
    const auto all = list();
    const auto now = posted_.load()->at;
    if (all.empty() || now < all.front().since) return 0;
    return static_cast<std::uint64_t>((now - all.front().since).count() / 1000);
  }

 private:
  struct postings {
    std::map<std::uint16_t, std::vector<waiting_delivery>> by_partition;
    instant at;  ///< of the latest one
  };
  std::atomic<std::shared_ptr<const postings>> posted_{std::make_shared<postings>()};
};

}  // namespace resalehub
