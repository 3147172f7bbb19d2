#pragma once
/// The members of a Raft group, as the leader, the controller and the stores exchange them. A
/// member is one replica of a partition on one node. A replica that is removed and added again gets
/// a new member number, so that votes of the old replica never count for the new one's empty log.

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/data_format.hpp"
#include "base/described.hpp"

namespace resalehub {

/// The number of a node. The controller assigns it when the node joins, and never reuses it. 0
/// means no node.
using node_number = std::uint32_t;
/// The number of a member of a Raft group. It consists of the member's node and the index of the
/// log entry that added the member, so a later member on the same node has a higher number:
///
///   upper 19 bits of the index | 13 bits of the node | lower 32 bits of the index
using member_number = std::uint64_t;

inline constexpr int node_number_bits = 13;
/// Limit on the index of a log entry that adds a member: 71 years of a million entries a second.
inline constexpr std::uint64_t added_index_max = UINT64_MAX >> node_number_bits;

/// Makes the number of a new member. `added_at` is the index of the log entry that adds the member.
constexpr member_number make_member_number(node_number node, std::uint64_t added_at) {
  return ((added_at >> 32) << node_number_bits | node) << 32 | (added_at & UINT32_MAX);
}
constexpr node_number node_of(member_number member) {
  return static_cast<node_number>(member >> 32) & ((1U << node_number_bits) - 1);
}
constexpr std::uint64_t added_index_of(member_number member) {
  return (member >> 32 >> node_number_bits) << 32 | (member & UINT32_MAX);
}

/// The members of a Raft group. All three lists are sorted.
struct membership {
  std::vector<member_number> voters;
  std::vector<member_number> learners;  ///< members that receive the log, but have no vote
  /// The previous voters while a change of voters is under way (Raft's joint consensus): a decision
  /// then needs a majority of `voters` and a majority of `outgoing`. Otherwise empty.
  std::vector<member_number> outgoing;

  bool is_joint_consensus() const { return !outgoing.empty(); }
  bool is_voter(member_number member) const {
    return std::binary_search(voters.begin(), voters.end(), member);
  }
  /// Returns true if the member is a voter, a learner or an outgoing voter.
  bool has_member(member_number member) const {
    return is_voter(member) || std::binary_search(learners.begin(), learners.end(), member) ||
           std::binary_search(outgoing.begin(), outgoing.end(), member);
  }
  friend bool operator==(const membership&, const membership&) = default;
};
RESALEHUB_DESCRIBE(membership, voters, learners, outgoing)

/// A membership as a partition's applied state stores it.
struct stored_membership {
  membership members;
  std::uint64_t index = 0;  ///< index of the log entry that set these members
};
RESALEHUB_DESCRIBE(stored_membership, members, index)

struct log_progress {
  node_number node = 0;
  std::uint64_t index = 0;  ///< of the last entry that the leader knows the node to have
  std::optional<std::uint64_t> snapshot_bytes = {};  ///< that have arrived, while one is being sent
};
RESALEHUB_DESCRIBE(log_progress, node, index, snapshot_bytes)

/// A leader's response to a request with `request_mode::progress`.
struct group_progress {
  node_number leader = 0;
  std::uint64_t committed = 0;
  std::vector<log_progress> logs;
};
RESALEHUB_DESCRIBE(group_progress, leader, committed, logs)

}  // namespace resalehub
