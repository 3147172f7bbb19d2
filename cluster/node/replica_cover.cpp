#include "cluster/node/replica_cover.hpp"

#include <algorithm>
#include <functional>

namespace resalehub {

partitions_by_node cover_partitions(std::vector<keys::partition_number>& wanted,
                                    const partitions_by_node& offered, node_number self,
                                    std::uint64_t turn) {
  partitions_by_node chosen;
  if (wanted.empty()) return chosen;
  std::vector<bool> missing(std::ranges::max(wanted) + 1);
  for (const auto partition : wanted) missing[partition] = true;
  const auto is_missing = [&](keys::partition_number p) {
    return p < missing.size() && missing[p];
  };
  const auto take = [&](node_number node) {
    for (const auto partition : offered.at(node)) {
      if (!is_missing(partition)) continue;
      missing[partition] = false;
      chosen[node].push_back(partition);
    }
  };
  if (offered.contains(self)) take(self);
  for (std::vector<node_number> best;; best.clear()) {
    std::ptrdiff_t most = 1;
    for (const auto& [node, partitions] : offered) {
      const auto added = std::ranges::count_if(partitions, is_missing);
      if (added > most) best.clear();
      if (added >= most) best.push_back(node);
      most = std::max(most, added);
    }
    if (best.empty()) break;
    turn = turn * 0x9e3779b97f4a7c15 + 1;  // Fibonacci hashing
    take(best[(turn >> 32) % best.size()]);
  }
  std::erase_if(wanted, std::not_fn(is_missing));
  return chosen;
}

}  // namespace resalehub
