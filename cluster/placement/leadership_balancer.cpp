#include "cluster/placement/leadership_balancer.hpp"

#include <algorithm>
#include <climits>
#include <deque>
#include <map>
#include <utility>

namespace resalehub::placement {

namespace {

struct movable_leadership {
  const group_view* group = nullptr;
  std::vector<member_number> successors;  ///< voters on well nodes that could take over at once
};

/// Returns how badly a leader of the group on this node is placed; 0 is best.
int leader_misplacement(const group_view& group, const node_view& node,
                        const slot_preferences& all) {
  const bool is_at_home = group.preferred.home.empty() || node.region == group.preferred.home;
  return (fits_labels(group, node, all) ? 0 : 2) + (is_at_home ? 0 : 1);
}

struct node_leaderships {
  const node_view* node = nullptr;
  std::int64_t leaders = 0;
  std::uint64_t load = 0;
  /// Leaderships that another node could take, sorted by partition.
  std::vector<movable_leadership> movable;
};

class leadership_balancer {
 public:
  leadership_balancer(const cluster_view& view, const std::set<partition_number>& busy,
                      std::size_t actions_max)
      : view_(view), busy_(busy), actions_max_(actions_max) {
    for (const auto& node : view.nodes)
      if (node.may_lead()) nodes_[node.number].node = &node;
    for (const auto& group : view.groups) record_group_leader(group);
  }

  std::vector<action> plan_leadership_moves() {
    move_off_leaving_nodes();
    while (balance_leader_count_once()) {
    }
    if (actions_.empty()) balance_load();
    return std::move(actions_);
  }

 private:
  void record_group_leader(const group_view& group) {
    if (group.leader == 0) return;
    const bool fixed = group.members.is_joint_consensus() || busy_.contains(group.partition);
    const auto found = nodes_.find(node_of(group.leader));
    if (found == nodes_.end()) {
      if (!fixed && must_lose_leaderships(node_of(group.leader)))
        leaving_.push_back({&group, possible_next_leaders(group)});
      return;
    }
    std::vector<member_number> able;
    if (!fixed && !group.is_copying && group.members.learners.empty())
      able = possible_next_leaders(group);
    const auto current = misplacement_of(group, group.leader);
    const auto best = able.empty() ? INT_MAX : misplacement_of(group, able.front());
    if (best < current) return leaving_.push_back({&group, std::move(able)});
    ++found->second.leaders;
    found->second.load += group.load;
    if (best == current) found->second.movable.push_back({&group, std::move(able)});
  }

  bool must_lose_leaderships(node_number number) const {
    return std::any_of(view_.nodes.begin(), view_.nodes.end(), [&](const node_view& node) {
      return node.number == number && node.reachable &&
             (node.standing != node_standing::active || node.cause != ailment::none);
    });
  }

  int misplacement_of(const group_view& group, member_number leader) const {
    return leader_misplacement(group, *nodes_.at(node_of(leader)).node, view_.options.preferences);
  }

  /// Returns the best placed of the voters that could take over at once.
  std::vector<member_number> possible_next_leaders(const group_view& group) const {
    std::vector<member_number> able;
    for (const auto voter : group.members.voters)
      if (voter != group.leader && nodes_.contains(node_of(voter)) && group.has_caught_up(voter))
        able.push_back(voter);
    int best = INT_MAX;
    for (const auto voter : able) best = std::min(best, misplacement_of(group, voter));
    std::erase_if(able, [&](member_number voter) { return misplacement_of(group, voter) > best; });
    return able;
  }

  bool is_at_action_limit() const { return actions_.size() >= actions_max_; }

  void add_leadership_move(const group_view& group, member_number successor) {
    actions_.push_back({group.partition, group.index, lead{successor}});
    ++nodes_[node_of(successor)].leaders;
  }

  void move_off_leaving_nodes() {
    for (const auto& one : leaving_) {
      if (is_at_action_limit()) return;
      if (one.successors.empty()) continue;
      const auto fewest = std::min_element(
          one.successors.begin(), one.successors.end(), [&](member_number a, member_number b) {
            return nodes_[node_of(a)].leaders < nodes_[node_of(b)].leaders;
          });
      add_leadership_move(*one.group, *fewest);
    }
  }

  // -- equal numbers of leaders -------------------------------------------------------------------

  /// One step of a path between nodes: the leadership of one partition moves to the next node.
  struct leadership_path_step {
    node_number from = 0;
    std::size_t at = 0;  ///< index of the leadership in the giving node's `movable` list
    member_number successor = 0;
  };
  using last_step_by_node = std::map<node_number, leadership_path_step>;

  /// Finds all nodes to which `start` can pass on one leadership, directly or along a path of other
  /// nodes. Returns the last step of the shortest path to each of them.
  last_step_by_node find_leadership_paths_from(node_number start) const {
    last_step_by_node reached{{start, {}}};
    std::deque<node_number> open{start};
    while (!open.empty()) {
      const auto here = open.front();
      open.pop_front();
      const auto& movable = nodes_.at(here).movable;
      for (std::size_t i = 0; i < movable.size(); ++i)
        for (const auto successor : movable[i].successors)
          if (reached.try_emplace(node_of(successor), leadership_path_step{here, i, successor})
                  .second)
            open.push_back(node_of(successor));
    }
    return reached;
  }

  /// Moves one leadership from a node to another one that has at least two fewer. If the path leads
  /// over other nodes, each of them gives one leadership away and gets another. Returns false if
  /// nothing can be moved.
  bool balance_leader_count_once() {
    std::vector<std::pair<std::int64_t, node_number>> by_leaders;
    for (const auto& [number, node] : nodes_) by_leaders.push_back({-node.leaders, number});
    std::sort(by_leaders.begin(), by_leaders.end());
    for (const auto& [negative, start] : by_leaders) {
      const auto reached = find_leadership_paths_from(start);
      node_number least = start;
      for (const auto& [number, step] : reached)
        if (nodes_[number].leaders < nodes_[least].leaders) least = number;
      if (-negative - nodes_[least].leaders >= 2)
        return move_leaderships_along_path(reached, start, least);
    }
    return false;
  }

  bool move_leaderships_along_path(const last_step_by_node& reached, node_number start,
                                   node_number end) {
    std::vector<leadership_path_step> path;
    for (auto at = end; at != start; at = reached.at(at).from) path.push_back(reached.at(at));
    if (actions_.size() + path.size() > actions_max_) return false;
    for (const auto& step : path) {
      auto& giver = nodes_[step.from];
      add_leadership_move(*giver.movable[step.at].group, step.successor);
      --giver.leaders;
      giver.movable.erase(giver.movable.begin() + static_cast<std::ptrdiff_t>(step.at));
    }
    return true;
  }

  // -- equal load ---------------------------------------------------------------------------------

  using groups_by_load = std::vector<std::pair<std::uint64_t, const group_view*>>;

  static member_number successor_on_node(const movable_leadership& one, node_number node) {
    const auto found =
        std::find_if(one.successors.begin(), one.successors.end(),
                     [&](member_number successor) { return node_of(successor) == node; });
    return found != one.successors.end() ? *found : 0;
  }

  /// Such a voter may be receiving a snapshot, which a new leader would have to start again.
  bool has_returning_voter(const group_view& group) const {
    return std::ranges::any_of(group.members.voters, [&](member_number voter) {
      return group.is_active(voter) && !group.has_caught_up(voter);
    });
  }

  groups_by_load groups_movable_between(node_number from, node_number to) const {
    groups_by_load found;
    for (const auto& one : nodes_.at(from).movable)
      if (successor_on_node(one, to) != 0 && !has_returning_voter(*one.group))
        found.push_back({one.group->load, one.group});
    std::stable_sort(found.begin(), found.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    return found;
  }

  /// Swaps two leaderships, between the two nodes whose loads differ most and that have a suitable
  /// pair. One swap a round: the loads are measured again before the next.
  void balance_load() {
    if (actions_max_ < 2) return;
    std::uint64_t sum = 0;
    std::vector<std::pair<std::uint64_t, node_number>> by_load;
    for (const auto& [number, node] : nodes_) {
      sum += node.load;
      by_load.push_back({node.load, number});
    }
    std::sort(by_load.begin(), by_load.end());
    using pair_of_nodes = std::pair<node_number, node_number>;
    std::vector<std::pair<std::uint64_t, pair_of_nodes>> apart;
    for (const auto& [most, busy] : by_load)
      for (const auto& [least, idle] : by_load)
        if (least < most && is_load_gap_too_large(most - least, sum))
          apart.push_back({most - least, {busy, idle}});
    std::stable_sort(apart.begin(), apart.end(),
                     [](const auto& a, const auto& b) { return a.first > b.first; });
    for (const auto& [difference, nodes] : apart)
      if (swap_leaderships_between(nodes.first, nodes.second, difference)) return;
  }

  bool is_load_gap_too_large(std::uint64_t difference, std::uint64_t sum) const {
    const auto& options = view_.options;
    return difference >= options.load_skew_min &&
           difference * 100 * nodes_.size() > sum * options.load_skew_percent;
  }

  /// Swaps a busy leadership for an idle one, so that the loads of the two nodes become as equal as
  /// possible. For each busy group, the best partner is the group whose load is lower by half of
  /// the difference, so only its two neighbours in the sorted list are compared.
  bool swap_leaderships_between(node_number busiest, node_number idlest, std::uint64_t difference) {
    const auto hot = groups_movable_between(busiest, idlest);
    const auto cold = groups_movable_between(idlest, busiest);
    const group_view* given = nullptr;
    const group_view* taken = nullptr;
    auto left = difference;
    for (const auto& [load, group] : hot) {
      // Nearly equal groups would be swapped back and forth by the noise of their loads.
      const auto partner_max =
          load - load * std::min<std::uint64_t>(view_.options.load_skew_percent, 100) / 100;
      const auto ideal = std::min(partner_max, load > difference / 2 ? load - difference / 2 : 0);
      auto near = std::lower_bound(
          cold.begin(), cold.end(), ideal,
          [](const auto& one, std::uint64_t wanted) { return one.first < wanted; });
      if (near != cold.begin()) --near;
      for (int step = 0; step < 2 && near != cold.end(); ++step, ++near) {
        if (near->first > partner_max) break;
        const auto moved = 2 * (load - near->first);
        const auto after = moved > difference ? moved - difference : difference - moved;
        if (after >= left) continue;
        left = after;
        given = group;
        taken = near->second;
      }
    }
    if (given == nullptr) return false;
    add_leadership_move(*given, successor_on_node({given, possible_next_leaders(*given)}, idlest));
    add_leadership_move(*taken, successor_on_node({taken, possible_next_leaders(*taken)}, busiest));
    return true;
  }

  const cluster_view& view_;
  const std::set<partition_number>& busy_;
  std::size_t actions_max_;
  std::map<node_number, node_leaderships> nodes_;  ///< the leaderships of each node that may lead
  std::vector<movable_leadership> leaving_;        ///< leaderships that their nodes have to give up
  std::vector<action> actions_;
};

}  // namespace

std::vector<action> balance_leaderships(const cluster_view& view,
                                        const std::set<partition_number>& busy,
                                        std::size_t actions_max) {
  return leadership_balancer{view, busy, actions_max}.plan_leadership_moves();
}

}  // namespace resalehub::placement
