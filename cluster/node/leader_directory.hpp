#pragma once
/// Records which node leads which partition, as far as this node knows. A partition's leader may
/// change at any time.
/// The peer router and each forwarding actor have their own.

#include <vector>

#include "base/id.hpp"
#include "cluster/network/node_messages.hpp"

namespace resalehub {

class leader_directory {
 public:
  explicit leader_directory(std::uint32_t partitions) { grow_to(partitions); }
  void grow_to(std::uint32_t partitions) {
    while (known_.size() < partitions)
      known_.push_back({.partition = static_cast<keys::partition_number>(known_.size())});
  }

  std::uint32_t partition_count() const { return static_cast<std::uint32_t>(known_.size()); }
  /// Returns the node that leads the partition, or 0 if that is unknown.
  node_number leader(keys::partition_number partition) const {
    return partition < known_.size() ? known_[partition].node : 0;
  }
  const leader_hint& hint(keys::partition_number partition) const { return known_[partition]; }

  /// Records which node leads a partition. A hint with a higher term wins; "no leader" never
  /// replaces a leader of the same term. Returns true if the leader changed.
  bool update_from_hint(const leader_hint& hint) {
    if (hint.partition >= known_.size()) return false;
    auto& known = known_[hint.partition];
    if (hint.term < known.term) return false;
    if (hint.term == known.term && (hint.node == 0 || hint.node == known.node)) return false;
    const bool changed = hint.node != known.node;
    known = hint;
    return changed;
  }
  /// Marks the partition's leader as unknown if it is `node`. Called when that node was lost or has
  /// answered that it does not lead.
  void clear_leader(keys::partition_number partition, node_number node) {
    if (partition < known_.size() && known_[partition].node == node) known_[partition].node = 0;
  }
  void clear_node(node_number node) {
    for (const auto& one : known_) clear_leader(one.partition, node);
  }

 private:
  std::vector<leader_hint> known_;
};

}  // namespace resalehub
