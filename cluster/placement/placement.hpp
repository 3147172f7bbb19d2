#pragma once
/// Decides which nodes hold and lead which partitions. `next_actions` is a pure function: it gets
/// the state of the cluster and returns the next few changes. The node that leads partition 0 calls
/// it every few ticks (controller_actor::run_placement_round) and sends the actions to the
/// partitions' leaders. A balanced cluster gets no actions.
///
/// An action contains the index of the membership for which it was decided. The leader ignores the
/// action if the members have changed since; the next round then decides again. No action ever
/// leaves the old or the new set of voters without a majority that is alive.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/described.hpp"
#include "cluster/network/membership.hpp"
#include "cluster/network/node_vitals.hpp"
#include "cluster/placement/preference.hpp"

namespace resalehub {

/// Whether a node should hold replicas. Operators decide it, and the controller entity records it.
BOOST_DEFINE_ENUM_CLASS(node_standing, active, draining, removed)

namespace placement {

using partition_number = std::uint16_t;

// -- what is known --------------------------------------------------------------------------------

struct node_view {
  node_number number = 0;
  std::string region;
  node_standing standing = node_standing::active;
  bool reachable = false;  ///< the node reported within `cluster.failure_ms`
  bool dead = false;       ///< the node did not report for `cluster.replace_after_ms`
  ailment cause = ailment::none;
  std::vector<std::string> labels = {};
  /// The node has been short of space for `cluster.replace_after_ms`.
  bool stays_full = false;
  /// The bytes that it can take without coming near a full disk; nothing if they are unknown.
  std::optional<std::uint64_t> room_bytes = {};

  bool is_full() const { return cause == ailment::little_space; }
  /// Returns true if the node may get new replicas.
  bool usable() const {
    return standing == node_standing::active && reachable && !dead && takes_new_replicas(cause);
  }
  bool may_lead() const { return usable() && cause == ailment::none; }
};

/// A leader's information about another member.
struct member_view {
  member_number member = 0;
  bool active = false;     ///< the member responds to the leader
  bool caught_up = false;  ///< the member has nearly all of the leader's log
};

struct group_view {
  partition_number partition = 0;
  membership members;
  /// The group's leader; 0 if it is unknown, and then no actions are planned for the group.
  member_number leader = 0;
  std::uint64_t index = 0;            ///< index of the log entry that set `members`
  std::vector<member_view> progress;  ///< the progress of each member except the leader
  std::uint64_t load = 0;             ///< requests per second; 0 if not measured
  preference preferred = {};
  /// The source of a split or merge is not balanced, because a new leader would copy again.
  bool is_copying = false;
  std::uint64_t bytes = 0;  ///< the estimated size of one replica

  /// Returns true if the member responds to the leader, or is the leader.
  bool is_active(member_number member) const;
  /// Returns true if the member responds and has nearly all of the log, or is the leader.
  bool has_caught_up(member_number member) const;
};

struct placement_options {
  std::size_t replication;       ///< wanted number of voters in each Raft group
  std::size_t actions_max = 16;  ///< limit on the actions that one call returns
  /// Limit on the learners that are catching up at the same time, in the whole cluster.
  std::size_t learners_max = 16;
  /// Leaderships are swapped only if the loads of two nodes differ by more than this percentage of
  /// the mean load, and those of the two partitions by this percentage of the higher one.
  std::uint64_t load_skew_percent = 25;
  /// Leaderships are swapped only if the loads of two nodes differ by at least this much.
  std::uint64_t load_skew_min = 400;
  slot_preferences preferences = {};
};

/// Returns true if the node has the group's label. A group without a label fits the nodes that no
/// preference reserves through one of their labels.
bool fits_labels(const group_view& group, const node_view& node, const slot_preferences& all);

struct cluster_view {
  std::vector<node_view> nodes;
  std::vector<group_view> groups;
  placement_options options;
};

// -- what is to be done ---------------------------------------------------------------------------

/// Orders a leader to add a learner on this node. The leader gives the learner a member id that was
/// never used before, so a replica that returns to a node is a new member.
struct add_learner {
  node_number node = 0;
};
/// Orders a leader to replace the members of its group. Members in neither list are removed.
struct set_members {
  std::vector<member_number> voters;
  std::vector<member_number> learners;
};
/// Orders a leader to transfer its leadership to this voter.
struct lead {
  member_number member = 0;
};
RESALEHUB_DESCRIBE(add_learner, node)
RESALEHUB_DESCRIBE(set_members, voters, learners)
RESALEHUB_DESCRIBE(lead, member)

struct action {
  partition_number partition = 0;
  std::uint64_t index = 0;  ///< the `group_view::index` for which the action was decided
  std::variant<add_learner, set_members, lead> what;
};
RESALEHUB_DESCRIBE(action, partition, index, what)

/// Returns the next steps, the most urgent first, at most one for each partition. The order is:
///   1. finish the changes that have begun;
///   2. grow groups to `replication` voters, and replace those on dead, leaving or full nodes;
///   3. spread the voters of each group over regions, on nodes with its label, one at its home;
///   4. even out the voters at home among the nodes of each region, then the number of replicas;
///   5. move leaderships to their homes, and even out their number, then the leaders' load.
/// If there are not enough nodes, a group shrinks for a node that is drained or removed, never for
/// a dead or full one, which may recover. Only a missing voter is put on a node without room for
/// it: any other move would fill that node, and the replica would have to move again.
std::vector<action> next_actions(const cluster_view& view);

/// A dead or full node with voters that `next_actions` wants to replace.
struct failed_node {
  bool is_dead = false;
  std::size_t voters = 0;
  bool has_spare = false;  ///< another node can take at least one of them
};
std::map<node_number, failed_node> find_failed_nodes(const cluster_view& view);

/// Returns the voters that the groups lack, or have on nodes that are dead or removed. A group
/// should have `replication` of them, but no more than `data_nodes`.
std::size_t count_missing_voters(const cluster_view& view, std::size_t data_nodes);

}  // namespace placement
}  // namespace resalehub
