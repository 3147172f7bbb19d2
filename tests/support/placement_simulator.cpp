#include "tests/support/placement_simulator.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <utility>

namespace resalehub::placement {

namespace {

std::size_t spread_of(const std::vector<std::size_t>& counts) {
  if (counts.empty()) return 0;
  const auto [least, most] = std::minmax_element(counts.begin(), counts.end());
  return *most - *least;
}

}  // namespace

placement_simulator::placement_simulator(std::uint16_t partitions, std::string region) {
  const auto first = join(std::move(region));
  for (std::uint16_t partition = 0; partition < partitions; ++partition) {
    group_view made;
    made.partition = partition;
    made.members.voters = {make_member_number(first, ++last_life_)};
    made.leader = made.members.voters.front();
    made.index = 1;
    groups.push_back(std::move(made));
  }
}

// -- events ---------------------------------------------------------------------------------------

node_number placement_simulator::join(std::string region) {
  const auto number = static_cast<node_number>(nodes.size() + 1);
  nodes.push_back({number, std::move(region), node_standing::active, true, false});
  return number;
}
void placement_simulator::crash(node_number node) { nodes.at(node - 1).reachable = false; }
void placement_simulator::mark_dead(node_number node) {
  crash(node);
  nodes.at(node - 1).dead = true;
}
void placement_simulator::restart(node_number node) {
  nodes.at(node - 1).reachable = true;
  nodes.at(node - 1).dead = false;
}
void placement_simulator::set_standing(node_number node, node_standing standing) {
  nodes.at(node - 1).standing = standing;
}

// -- state ----------------------------------------------------------------------------------------

cluster_view placement_simulator::view() const {
  cluster_view view{nodes, groups, options};
  for (auto& group : view.groups) {
    if (group.leader == 0) continue;
    for (const auto* list : {&group.members.voters, &group.members.learners})
      for (const auto member : *list)
        if (member != group.leader)
          group.progress.push_back({member, alive(member), has_caught_up(member) && alive(member)});
  }
  return view;
}

bool placement_simulator::has_live_majority(const std::vector<member_number>& voters) const {
  const auto count = std::count_if(voters.begin(), voters.end(),
                                   [&](member_number voter) { return alive(voter); });
  return static_cast<std::size_t>(count) > voters.size() / 2;
}

std::size_t placement_simulator::replicas_on(node_number node) const {
  std::size_t count = 0;
  for (const auto& group : groups)
    for (const auto* list : {&group.members.voters, &group.members.learners})
      for (const auto member : *list) count += node_of(member) == node;
  return count;
}
std::size_t placement_simulator::leaders_on(node_number node) const {
  std::size_t count = 0;
  for (const auto& group : groups) count += node_of(group.leader) == node;
  return count;
}
std::set<node_number> placement_simulator::voters_of(std::size_t group) const {
  std::set<node_number> found;
  for (const auto voter : groups.at(group).members.voters) found.insert(node_of(voter));
  return found;
}

std::size_t placement_simulator::replica_spread() const {
  std::vector<std::size_t> counts;
  for (const auto& one : nodes)
    if (one.usable()) counts.push_back(replicas_on(one.number));
  return spread_of(counts);
}
std::size_t placement_simulator::leader_spread() const {
  std::vector<std::size_t> counts;
  for (const auto& one : nodes)
    if (one.usable()) counts.push_back(leaders_on(one.number));
  return spread_of(counts);
}
std::size_t placement_simulator::voters_min() const {
  std::size_t least = 1000;
  for (const auto& group : groups) least = std::min(least, group.members.voters.size());
  return least;
}
std::size_t placement_simulator::voters_max() const {
  std::size_t most = 0;
  for (const auto& group : groups) most = std::max(most, group.members.voters.size());
  return most;
}

// -- carrying out actions -------------------------------------------------------------------------

void placement_simulator::apply_command(const action& one) {
  auto& group = groups.at(one.partition);
  REQUIRE(group.index == one.index);
  REQUIRE(!group.members.is_joint_consensus());
  REQUIRE(group.leader != 0);
  REQUIRE(alive(group.leader));
  std::visit([&](const auto& what) { apply_command(group, what); }, one.what);
}

void placement_simulator::apply_command(group_view& group, const add_learner& what) {
  REQUIRE(has_live_majority(group.members.voters));
  REQUIRE(node(what.node).usable());
  for (const auto* list : {&group.members.voters, &group.members.learners})
    for (const auto member : *list) REQUIRE(node_of(member) != what.node);
  const auto made = make_member_number(what.node, ++last_life_);
  auto& learners = group.members.learners;
  learners.insert(std::lower_bound(learners.begin(), learners.end(), made), made);
  filling_[made] = fill_rounds;
  ++group.index;
  ++learners_added;
}

void placement_simulator::apply_command(group_view& group, const set_members& what) {
  const auto before = group.members;
  REQUIRE(has_live_majority(before.voters));
  REQUIRE(has_live_majority(what.voters));
  REQUIRE(std::is_sorted(what.voters.begin(), what.voters.end()));
  REQUIRE(std::is_sorted(what.learners.begin(), what.learners.end()));
  const membership wanted{what.voters, what.learners, {}};
  REQUIRE_FALSE(wanted == before);
  std::set<node_number> places;
  std::size_t changed = 0;
  for (const auto voter : what.voters) {
    REQUIRE(places.insert(node_of(voter)).second);
    if (before.is_voter(voter)) continue;
    REQUIRE(std::binary_search(before.learners.begin(), before.learners.end(), voter));
    REQUIRE((has_caught_up(voter) && alive(voter)));
    ++changed;
  }
  for (const auto learner : what.learners)
    REQUIRE(std::binary_search(before.learners.begin(), before.learners.end(), learner));
  for (const auto voter : before.voters) changed += !wanted.is_voter(voter);
  group.members = wanted;
  if (changed > 1) group.members.outgoing = before.voters;
  ++group.index;
}

void placement_simulator::apply_command(group_view& group, const lead& what) {
  REQUIRE(what.member != group.leader);
  REQUIRE(group.members.is_voter(what.member));
  REQUIRE((has_caught_up(what.member) && alive(what.member)));
  group.leader = what.member;
}

void placement_simulator::pass_time(group_view& group) {
  auto& members = group.members;
  if (members.is_joint_consensus() && has_live_majority(members.voters) &&
      has_live_majority(members.outgoing)) {
    members.outgoing.clear();
    ++group.index;
  }
  if (!members.is_voter(group.leader) || !alive(group.leader)) group.leader = 0;
  if (group.leader == 0 && has_live_majority(members.voters) && !members.is_joint_consensus())
    group.leader = *std::find_if(members.voters.begin(), members.voters.end(),
                                 [&](member_number voter) { return alive(voter); });
  for (const auto learner : members.learners) {
    const auto found = filling_.find(learner);
    if (found != filling_.end() && group.leader != 0 && alive(learner) && --found->second == 0)
      filling_.erase(found);
  }
}

std::size_t placement_simulator::round() {
  const auto now = view();
  const auto actions = next_actions(now);
  REQUIRE(actions == next_actions(now));
  REQUIRE(actions.size() <= options.actions_max);
  std::set<partition_number> with_action;
  for (const auto& one : actions) {
    INFO("partition " << one.partition);
    REQUIRE(with_action.insert(one.partition).second);
    apply_command(one);
  }
  for (auto& group : groups) pass_time(group);
  commands_issued += actions.size();
  return actions.size();
}

std::size_t placement_simulator::converge(std::size_t rounds_max) {
  std::size_t quiet_rounds = 0;
  for (std::size_t rounds = 1; rounds <= rounds_max; ++rounds) {
    quiet_rounds = round() == 0 ? quiet_rounds + 1 : 0;
    if (quiet_rounds > fill_rounds + 2) return rounds;
  }
  FAIL("there are still actions after " << rounds_max << " rounds");
  return 0;
}

}  // namespace resalehub::placement
