#include "cluster/placement/placement.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "cluster/placement/leadership_balancer.hpp"

namespace resalehub::placement {

bool group_view::is_active(member_number member) const {
  if (member == leader) return true;
  return std::any_of(progress.begin(), progress.end(),
                     [&](const member_view& one) { return one.member == member && one.active; });
}

bool group_view::has_caught_up(member_number member) const {
  if (member == leader) return true;
  return std::any_of(progress.begin(), progress.end(), [&](const member_view& one) {
    return one.member == member && one.active && one.caught_up;
  });
}

bool fits_labels(const group_view& group, const node_view& node, const slot_preferences& all) {
  const auto has_label = [&](const preference& wanted) {
    return std::ranges::find(node.labels, wanted.label) != node.labels.end();
  };
  if (!group.preferred.label.empty()) return has_label(group.preferred);
  return node.labels.empty() || std::ranges::none_of(all, has_label, &slot_preference::preferred);
}

namespace {

using members = std::vector<member_number>;

/// The reasons for actions, the most urgent first.
enum class action_priority { finish, grow, spread, even };

struct node_usage {
  node_view node;
  std::int64_t replicas = 0;  ///< number of replicas after all changes that have begun
  /// Number of groups whose only voter at home is on this node, which must therefore lead them.
  std::int64_t home_voters = 0;
  std::uint64_t incoming_bytes = 0;  ///< of its learners, also the planned ones
};

/// A group's members, sorted by what should happen to them.
struct group_assessment {
  members keep;     ///< voters that may stay
  members leaving;  ///< voters on draining and removed nodes
  members dead;     ///< voters on nodes that should be active but have stopped reporting
  members useful;   ///< learners that could become voters, the best first
  bool useless_learners = false;
  std::size_t missing = 0;  ///< number of voters to add

  bool has_no_leaving_or_dead_voters() const { return leaving.empty() && dead.empty(); }
  bool has_exactly_wanted_voters(std::size_t replication) const {
    return keep.size() == replication && has_no_leaving_or_dead_voters();
  }
};

members concatenate(members a, const members& b) {
  a.insert(a.end(), b.begin(), b.end());
  return a;
}
members without_member(members all, member_number one) {
  std::erase(all, one);
  return all;
}
members first_n_members(const members& all, std::size_t count) {
  return {all.begin(), all.begin() + static_cast<std::ptrdiff_t>(std::min(count, all.size()))};
}

class placement_planner {
 public:
  explicit placement_planner(const cluster_view& view) : view_(view), options_(view.options) {
    for (const auto& node : view.nodes)
      usage_by_node_.try_emplace(node.number, node_usage{node, 0});
    for (const auto& group : view.groups) {
      for (const auto member : concatenate(group.members.voters, group.members.learners))
        ++node_usage_of(member).replicas;
      node_usage_of(group.leader);
      if (const auto voter = only_voter_at_home(group)) ++node_usage_of(voter).home_voters;
      for (const auto learner : group.members.learners) {
        node_usage_of(learner).incoming_bytes += group.bytes;
        if (group.leader != 0 && is_on_usable_node(learner) && !group.has_caught_up(learner))
          ++learners_catching_up_;
      }
    }
  }

  std::vector<action> plan_actions() {
    for (const auto& group : view_.groups)
      if (may_change_members(group)) plan_membership_change(group, assess_group(group));
    for (const auto* group : complete_groups_) relieve_full_node(*group);
    for (const auto* group : complete_groups_) move_misplaced_voter(*group);
    for (const auto* group : complete_groups_) balance_home_voter(*group);
    balance_replicas();
    std::stable_sort(prioritized_actions_.begin(), prioritized_actions_.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    std::vector<action> actions;
    std::set<partition_number> busy;
    for (auto& [why, one] : prioritized_actions_) {
      if (actions.size() == options_.actions_max) break;
      busy.insert(one.partition);
      actions.push_back(std::move(one));
    }
    auto leads = balance_leaderships(view_, busy, options_.actions_max - actions.size());
    std::move(leads.begin(), leads.end(), std::back_inserter(actions));
    return actions;
  }

  std::map<node_number, failed_node> list_failed_nodes() const {
    std::map<node_number, failed_node> found;
    for (const auto& group : view_.groups)
      for (const auto voter : group.members.voters) {
        const auto& node = node_hosting(voter);
        if (node.standing != node_standing::active || !(node.dead || needs_relief(group, voter)))
          continue;
        const auto is_spare = [&](const auto& entry) {
          const auto& [number, usage] = entry;
          return usage.node.usable() && !has_member_on_node(group.members.voters, number) &&
                 (node.dead || has_room(usage, group) ||
                  has_member_on_node(group.members.learners, number));
        };
        auto& failed = found[node.number];
        failed.is_dead = node.dead;
        ++failed.voters;
        const bool has_successor = group.members.voters.size() > options_.replication;
        failed.has_spare =
            failed.has_spare || has_successor || std::ranges::any_of(usage_by_node_, is_spare);
      }
    return found;
  }

 private:
  // -- questions ----------------------------------------------------------------------------------

  /// Returns the usage of the member's node. A node that the controller does not list counts as
  /// removed.
  node_usage& node_usage_of(member_number member) {
    const node_view unknown{node_of(member), {}, node_standing::removed};
    return usage_by_node_.try_emplace(node_of(member), node_usage{unknown, 0}).first->second;
  }
  const node_view& node_hosting(member_number member) const {
    return usage_by_node_.at(node_of(member)).node;
  }
  bool is_on_usable_node(member_number member) const { return node_hosting(member).usable(); }

  /// A new replica needs its size twice for a while: for the snapshot, and for its compaction.
  static bool has_room(const node_usage& usage, const group_view& group) {
    const auto& room = usage.node.room_bytes;
    return !room || *room > 2 * (usage.incoming_bytes + group.bytes);
  }
  static bool can_take(const node_usage& usage, const group_view& group) {
    return usage.node.usable() && has_room(usage, group);
  }

  /// Returns true if the member should leave its full node. A shortage may pass, so the group waits
  /// as for a silent node, unless its voters with space are no majority.
  bool needs_relief(const group_view& group, member_number member) const {
    const auto is_full = [&](member_number one) { return node_hosting(one).is_full(); };
    if (!is_full(member)) return false;
    const auto& voters = group.members.voters;
    return node_hosting(member).stays_full ||
           2 * std::ranges::count_if(voters, is_full) >= std::ssize(voters);
  }

  /// Returns true if a majority of `voters` is alive, so that they can commit a change.
  static bool has_active_majority(const group_view& group, const members& voters) {
    const auto alive = std::count_if(voters.begin(), voters.end(),
                                     [&](member_number voter) { return group.is_active(voter); });
    return static_cast<std::size_t>(alive) > voters.size() / 2;
  }

  bool may_change_members(const group_view& group) const {
    return !group.members.is_joint_consensus() && group.members.is_voter(group.leader) &&
           node_hosting(group.leader).reachable && has_active_majority(group, group.members.voters);
  }

  /// Returns how badly these members of the group are placed; 0 is best. A pair of members in the
  /// same region is worst, because it risks data; then wrong labels; then a home without a member.
  std::size_t misplacement(const group_view& group, const members& all) const {
    std::size_t pairs = 0;
    for (std::size_t i = 0; i < all.size(); ++i)
      for (std::size_t k = 0; k < i; ++k)
        if (node_hosting(all[i]).region == node_hosting(all[k]).region) ++pairs;
    const bool is_at_home = std::ranges::any_of(all, [&](member_number member) {
      return node_hosting(member).region == group.preferred.home;
    });
    std::size_t wrong_labels = 0;
    for (const auto member : all)
      wrong_labels += !fits_labels(group, node_hosting(member), options_.preferences);
    return 2 * (pairs * (all.size() + 1) + wrong_labels) +
           (group.preferred.home.empty() || is_at_home ? 0 : 1);
  }

  /// Returns the group's only voter in its home region, or 0 if there are none or several.
  member_number only_voter_at_home(const group_view& group) const {
    const auto& voters = group.members.voters;
    const auto is_at_home = [&](member_number voter) {
      return node_hosting(voter).region == group.preferred.home;
    };
    if (group.preferred.home.empty() || std::ranges::count_if(voters, is_at_home) != 1) return 0;
    return *std::ranges::find_if(voters, is_at_home);
  }

  bool is_move_within_home(const group_view& group, member_number from, node_number to) const {
    return from == only_voter_at_home(group) && node_of(from) != to &&
           usage_by_node_.at(to).node.region == group.preferred.home;
  }

  /// Returns a positive number if this move of a replica evens out the `home_voters` of the two
  /// nodes, and a negative one if it makes them less even.
  std::int64_t home_balance_gain(const group_view& group, member_number from,
                                 node_number to) const {
    if (!is_move_within_home(group, from, to)) return 0;
    return usage_by_node_.at(node_of(from)).home_voters - usage_by_node_.at(to).home_voters - 1;
  }

  static bool has_member_on_node(const members& all, node_number node) {
    return std::any_of(all.begin(), all.end(),
                       [&](member_number member) { return node_of(member) == node; });
  }

  group_assessment assess_group(const group_view& group) {
    group_assessment s;
    for (const auto voter : group.members.voters) {
      const auto& node = node_hosting(voter);
      const bool active = node.standing == node_standing::active;
      (!active ? s.leaving : node.dead ? s.dead : s.keep).push_back(voter);
    }
    for (const auto learner : group.members.learners) {
      const bool only_one_there =
          !has_member_on_node(concatenate(s.keep, s.useful), node_of(learner));
      if (is_on_usable_node(learner) && only_one_there) {
        s.useful.push_back(learner);
      } else {
        s.useless_learners = true;
        --node_usage_of(learner).replicas;
      }
    }
    std::stable_sort(s.useful.begin(), s.useful.end(), [&](member_number a, member_number b) {
      return std::pair{!group.has_caught_up(a), misplacement(group, concatenate(s.keep, {a}))} <
             std::pair{!group.has_caught_up(b), misplacement(group, concatenate(s.keep, {b}))};
    });
    std::size_t voters_possible = s.keep.size();
    for (const auto& [number, usage] : usage_by_node_)
      if (usage.node.usable() && !has_member_on_node(s.keep, number)) ++voters_possible;
    const auto wanted = std::min(options_.replication, voters_possible);
    s.missing = wanted - std::min(wanted, s.keep.size());
    return s;
  }

  // -- what a group needs -------------------------------------------------------------------------

  void plan_membership_change(const group_view& group, const group_assessment& s) {
    const bool moves = s.has_exactly_wanted_voters(options_.replication) && !s.useful.empty();
    const auto needed = moves ? 1 : s.missing;
    if (s.useless_learners || s.useful.size() > needed) {
      for (std::size_t i = needed; i < s.useful.size(); ++i) --node_usage_of(s.useful[i]).replicas;
      return propose_members(group, group.members.voters, first_n_members(s.useful, needed));
    }
    if (moves) return finish_replica_move(group, s);
    if (s.missing > 0) return add_missing_voters(group, s);
    remove_surplus_voters(group, s);
  }

  void add_missing_voters(const group_view& group, const group_assessment& s) {
    members ready;
    for (const auto learner : s.useful)
      if (group.has_caught_up(learner)) ready.push_back(learner);
    // Promote all missing voters at once: a group of two voters would stop if either of them
    // failed.
    if (ready.size() == s.missing)
      return propose_members(group, fill_up_with_dead_voters(concatenate(s.keep, ready), s), {});
    if (!ready.empty() && replace_unresponsive_voters(group, s, ready)) return;
    if (s.useful.size() < s.missing) add_best_learner(group, s);
  }

  /// Promotes the learners that are ready, in place of voters that do not answer, without waiting
  /// for the other learners. Returns false if that is not possible.
  bool replace_unresponsive_voters(const group_view& group, const group_assessment& s,
                                   const members& ready) {
    auto others = concatenate(s.leaving, s.dead);
    std::stable_sort(others.begin(), others.end(), [&](member_number a, member_number b) {
      return group.is_active(a) > group.is_active(b);
    });
    if (others.size() < ready.size() || group.is_active(others.back())) return false;
    others.resize(others.size() - ready.size());
    members still_learning;
    for (const auto learner : s.useful)
      if (!group.has_caught_up(learner)) still_learning.push_back(learner);
    const auto before = prioritized_actions_.size();
    propose_members(group, concatenate(concatenate(s.keep, others), ready), still_learning);
    return prioritized_actions_.size() > before;
  }

  /// Adds a learner on the best node: if possible in a region without a member of the group, and
  /// there on the node with the fewest replicas.
  void add_best_learner(const group_view& group, const group_assessment& s) {
    const auto present = concatenate(s.keep, s.useful);
    const node_usage* best = nullptr;
    const auto cost = [&](const node_usage& one) {
      return std::tuple{
          misplacement(group, concatenate(present, {make_member_number(one.node.number, 0)})),
          !has_room(one, group), one.replicas, one.node.number};
    };
    for (const auto& [number, usage] : usage_by_node_) {
      if (!usage.node.usable() || has_member_on_node(present, number)) continue;
      if (best == nullptr || cost(usage) < cost(*best)) best = &usage;
    }
    if (best != nullptr) plan_new_learner(group, best->node.number, action_priority::grow);
  }

  void remove_surplus_voters(const group_view& group, const group_assessment& s) {
    if (s.keep.size() > options_.replication)
      return propose_members(group, without_member(s.keep, member_to_remove(group, s.keep)), {});
    if (s.has_exactly_wanted_voters(options_.replication)) complete_groups_.push_back(&group);
    if (!s.has_no_leaving_or_dead_voters())
      propose_members(group, fill_up_with_dead_voters(s.keep, s), {});
  }

  /// Returns `voters` and as many dead voters as the group still needs. A dead voter without a
  /// replacement stays a member, because its node may come back.
  members fill_up_with_dead_voters(const members& voters, const group_assessment& s) const {
    return concatenate(voters, first_n_members(s.dead, options_.replication - voters.size()));
  }

  /// Returns the member to remove: one that needs relief, first if it does not respond; then the
  /// one that leaves the least misplacement, then the most even `home_voters`, then the one on the
  /// node with the most replicas. `home_voters` assumes that the last of `all` is the new member.
  member_number member_to_remove(const group_view& group, const members& all) {
    const auto cost = [&](member_number one) {
      const bool may_stay = !needs_relief(group, one);
      return std::tuple{
          may_stay, may_stay || group.is_active(one), misplacement(group, without_member(all, one)),
          -home_balance_gain(group, one, node_of(all.back())), -node_usage_of(one).replicas};
    };
    return *std::min_element(all.begin(), all.end(),
                             [&](member_number a, member_number b) { return cost(a) < cost(b); });
  }

  /// Ends the move of a replica to another node. The group has enough voters and one learner, so
  /// one member is removed. That may be the learner itself if the cluster has changed since the
  /// move began.
  void finish_replica_move(const group_view& group, const group_assessment& s) {
    const auto newcomer = s.useful.front();
    const auto out = member_to_remove(group, concatenate(s.keep, {newcomer}));
    --node_usage_of(out).replicas;
    if (out == newcomer) return propose_members(group, group.members.voters, {});
    record_move(group, out, node_of(newcomer));
    const bool all_here = std::all_of(s.keep.begin(), s.keep.end(),
                                      [&](member_number voter) { return group.is_active(voter); });
    if ((all_here || needs_relief(group, out)) && group.has_caught_up(newcomer))
      propose_members(group, concatenate(without_member(s.keep, out), {newcomer}), {});
  }

  // -- balance between nodes ----------------------------------------------------------------------

  bool may_move_replica(const group_view& group) const {
    return !group.is_copying && !moved_.contains(group.partition) &&
           learners_catching_up_ < options_.learners_max &&
           std::all_of(group.members.voters.begin(), group.members.voters.end(),
                       [&](member_number voter) {
                         return is_on_usable_node(voter) && group.is_active(voter);
                       });
  }

  void record_move(const group_view& group, member_number from, node_number to) {
    moving_.insert({node_of(from), to});
    if (!is_move_within_home(group, from, to)) return;
    --node_usage_of(from).home_voters;
    ++usage_by_node_[to].home_voters;
  }

  bool adds_misplacement(const group_view& group, member_number from, node_number to) const {
    const auto& voters = group.members.voters;
    const auto moved = concatenate(without_member(voters, from), {make_member_number(to, 0)});
    return misplacement(group, moved) > misplacement(group, voters);
  }

  void start_replica_move(const group_view& group, member_number from, node_number to,
                          action_priority why) {
    --node_usage_of(from).replicas;
    record_move(group, from, to);
    moved_.insert(group.partition);
    plan_new_learner(group, to, why);
  }

  /// Moves one voter at a time, so the group keeps its size, and the moves end as soon as the node
  /// has space again. The source of a split is no exception: its target may wait for that space.
  void relieve_full_node(const group_view& group) {
    const auto& voters = group.members.voters;
    if (learners_catching_up_ >= options_.learners_max ||
        std::ranges::none_of(voters, [&](member_number one) { return needs_relief(group, one); }))
      return;
    // A possible move, as in `move_misplaced_voter`.
    std::set<std::tuple<std::size_t, std::int64_t, node_number, member_number>> candidates;
    for (const auto& [number, usage] : usage_by_node_) {
      if (!can_take(usage, group) || has_member_on_node(voters, number)) continue;
      const auto all = concatenate(voters, {make_member_number(number, 0)});
      const auto out = member_to_remove(group, all);
      candidates.emplace(misplacement(group, without_member(all, out)), usage.replicas, number,
                         out);
    }
    if (candidates.empty()) return;
    const auto [left, replicas, to, out] = *candidates.begin();
    start_replica_move(group, out, to, action_priority::grow);
  }

  void move_misplaced_voter(const group_view& group) {
    const auto& voters = group.members.voters;
    if (!may_move_replica(group) || misplacement(group, voters) == 0) return;
    // A possible move: the misplacement after it, replicas on the new
    // node, the new node, the member to remove. The smallest tuple is the best move.
    using candidate = std::tuple<std::size_t, std::int64_t, node_number, member_number>;
    candidate best{misplacement(group, voters), 0, 0, 0};
    for (const auto& [number, usage] : usage_by_node_) {
      if (!can_take(usage, group) || has_member_on_node(voters, number)) continue;
      const auto all = concatenate(voters, {make_member_number(number, 0)});
      const auto out = member_to_remove(group, all);
      if (moving_.contains({node_of(out), number})) continue;
      const auto left = misplacement(group, without_member(all, out));
      if (left < std::get<0>(best) ||
          (std::get<2>(best) != 0 && candidate{left, usage.replicas, number, out} < best))
        best = {left, usage.replicas, number, out};
    }
    const auto [left, replicas, to, out] = best;
    if (to != 0) start_replica_move(group, out, to, action_priority::spread);
  }

  /// Only a voter at home leads. If there is just one, the leaders of the region can be evened out
  /// only by moving that replica. `balance_replicas` then moves another one the opposite way.
  void balance_home_voter(const group_view& group) {
    const auto voter = only_voter_at_home(group);
    if (voter == 0 || !may_move_replica(group)) return;
    node_number best = 0;
    std::int64_t best_gain = 0;
    for (const auto& [number, usage] : usage_by_node_) {
      const auto gain = home_balance_gain(group, voter, number);
      if (gain <= best_gain || !can_take(usage, group) || adds_misplacement(group, voter, number))
        continue;
      best = number;
      best_gain = gain;
    }
    if (best != 0 && !moving_.contains({node_of(voter), best}))
      start_replica_move(group, voter, best, action_priority::even);
  }

  void balance_replicas() {
    std::vector<std::pair<std::int64_t, node_number>> by_replicas;
    for (const auto& [number, usage] : usage_by_node_)
      if (usage.node.usable()) by_replicas.push_back({usage.replicas, number});
    std::sort(by_replicas.begin(), by_replicas.end());
    for (auto most = by_replicas.rbegin(); most != by_replicas.rend(); ++most)
      for (const auto& [few, least] : by_replicas)
        if (most->first - few >= 2 && learners_catching_up_ < options_.learners_max)
          balance_node_pair(most->second, least);
  }

  /// Moves one replica from one node to the other if that adds no misplacement, and does not make
  /// their `home_voters` less even.
  void balance_node_pair(node_number from, node_number to) {
    if (usage_by_node_[from].replicas - usage_by_node_[to].replicas < 2 ||
        moving_.contains({from, to}))
      return;
    for (const auto* group : complete_groups_) {
      const auto& voters = group->members.voters;
      if (!has_member_on_node(voters, from) || has_member_on_node(voters, to) ||
          !may_move_replica(*group) || !has_room(usage_by_node_[to], *group))
        continue;
      const auto out = *std::find_if(voters.begin(), voters.end(),
                                     [&](member_number voter) { return node_of(voter) == from; });
      if (adds_misplacement(*group, out, to) || home_balance_gain(*group, out, to) < 0) continue;
      return start_replica_move(*group, out, to, action_priority::even);
    }
  }

  // -- actions ------------------------------------------------------------------------------------

  void plan_new_learner(const group_view& group, node_number node, action_priority why) {
    if (learners_catching_up_ >= options_.learners_max) return;
    ++learners_catching_up_;
    ++usage_by_node_[node].replicas;
    usage_by_node_[node].incoming_bytes += group.bytes;
    prioritized_actions_.push_back({why, {group.partition, group.index, add_learner{node}}});
  }

  /// Plans a change of the group's members. If the leader is not among `voters`, it first transfers
  /// its leadership to one of them.
  void propose_members(const group_view& group, members voters, members learners) {
    if (std::find(voters.begin(), voters.end(), group.leader) == voters.end()) {
      if (const auto successor = choose_next_leader(group, voters); successor != 0) {
        prioritized_actions_.push_back(
            {action_priority::finish, {group.partition, group.index, lead{successor}}});
        return;
      }
      // None of the current voters can take over. Keep the leader until a new voter can.
      voters.push_back(group.leader);
    }
    std::sort(voters.begin(), voters.end());
    std::sort(learners.begin(), learners.end());
    const auto& now = group.members;
    if ((voters == now.voters && learners == now.learners) || !has_active_majority(group, voters))
      return;
    prioritized_actions_.push_back(
        {action_priority::finish,
         {group.partition, group.index, set_members{std::move(voters), std::move(learners)}}});
  }

  member_number choose_next_leader(const group_view& group, const members& voters) const {
    for (const auto voter : voters)
      if (group.members.is_voter(voter) && node_hosting(voter).may_lead() &&
          group.has_caught_up(voter))
        return voter;
    return 0;
  }

  const cluster_view& view_;
  const placement_options& options_;
  std::map<node_number, node_usage> usage_by_node_;
  std::size_t learners_catching_up_ = 0;
  std::vector<const group_view*> complete_groups_;
  /// (from, to): nodes between which a replica is being moved.
  std::set<std::pair<node_number, node_number>> moving_;
  std::set<partition_number> moved_;  ///< partitions that got a move in this call
  std::vector<std::pair<action_priority, action>> prioritized_actions_;
};

}  // namespace

std::vector<action> next_actions(const cluster_view& view) {
  return placement_planner{view}.plan_actions();
}

std::map<node_number, failed_node> find_failed_nodes(const cluster_view& view) {
  return placement_planner{view}.list_failed_nodes();
}

std::size_t count_missing_voters(const cluster_view& view, std::size_t data_nodes) {
  std::set<node_number> present;
  for (const auto& node : view.nodes)
    if (node.standing != node_standing::removed && !node.dead) present.insert(node.number);
  const auto wanted = std::min(view.options.replication, data_nodes);
  std::size_t missing = 0;
  for (const auto& group : view.groups) {
    const auto found = std::ranges::count_if(group.members.voters, [&](member_number voter) {
      return present.contains(node_of(voter));
    });
    missing += wanted - std::min(wanted, static_cast<std::size_t>(found));
  }
  return missing;
}

}  // namespace resalehub::placement
