// Placement of a simulated cluster converges, whatever happens to its nodes.

#include <algorithm>
#include <catch2/catch.hpp>
#include <random>

#include "tests/support/placement_simulator.hpp"

namespace resalehub::placement {

namespace {

placement_simulator grown(std::uint16_t partitions, node_number nodes) {
  placement_simulator cluster{partitions};
  for (node_number number = 2; number <= nodes; ++number) cluster.join();
  cluster.converge(2000);
  return cluster;
}

void is_even(const placement_simulator& cluster, std::size_t voters) {
  CHECK(cluster.replica_spread() <= 1);
  CHECK(cluster.leader_spread() <= 1);
  CHECK(cluster.voters_min() == voters);
  CHECK(cluster.voters_max() == voters);
}

}  // namespace

// -- chosen events --------------------------------------------------------------------------------

TEST_CASE("replicas are balanced as a cluster grows from 1 to 3 to 5 nodes and back") {
  placement_simulator cluster{64};
  CHECK(cluster.converge(10) <= 10);
  CHECK(cluster.commands_issued == 0);

  cluster.join();
  cluster.join();
  cluster.converge(200);
  is_even(cluster, 3);
  CHECK(cluster.learners_added == 128);
  CHECK(cluster.commands_issued <= 64 * 3 + 64);

  cluster.commands_issued = cluster.learners_added = 0;
  cluster.join();
  cluster.join();
  cluster.converge(400);
  is_even(cluster, 3);
  CHECK(cluster.learners_added <= 80);  // 2/5 of 192 are 76.8
  CHECK(cluster.commands_issued <= 80 * 3 + 64);

  cluster.commands_issued = cluster.learners_added = 0;
  cluster.set_standing(5, node_standing::draining);
  cluster.set_standing(4, node_standing::draining);
  cluster.converge(400);
  CHECK(cluster.replicas_on(4) + cluster.replicas_on(5) == 0);
  is_even(cluster, 3);
  CHECK(cluster.learners_added <= 80);
  CHECK(cluster.commands_issued <= 80 * 3 + 64);
}

TEST_CASE("nodes that join one after another get replicas at once") {
  placement_simulator cluster{64};
  for (node_number number = 2; number <= 7; ++number) {
    cluster.join();
    cluster.converge(400);
    is_even(cluster, std::min<std::size_t>(number, 3));
  }
}

TEST_CASE("three nodes shrink to two and one by draining") {
  auto cluster = grown(16, 3);
  cluster.set_standing(1, node_standing::draining);
  cluster.converge(200);
  is_even(cluster, 2);
  CHECK(cluster.replicas_on(1) == 0);
  cluster.set_standing(3, node_standing::draining);
  cluster.converge(200);
  is_even(cluster, 1);
  CHECK(cluster.leaders_on(2) == 16);
}

TEST_CASE("a node is replaced after the dead timeout, and used again when it returns") {
  auto cluster = grown(64, 4);
  cluster.crash(2);
  cluster.commands_issued = 0;
  cluster.learners_added = 0;
  cluster.converge(200);
  CHECK(cluster.learners_added == 0);
  CHECK(cluster.replicas_on(2) == 48);
  cluster.mark_dead(2);
  cluster.converge(200);
  CHECK(cluster.replicas_on(2) == 0);
  is_even(cluster, 3);
  cluster.restart(2);
  cluster.converge(400);
  is_even(cluster, 3);
  CHECK(cluster.replicas_on(2) == 48);
}

TEST_CASE("a lost node is replaced at once when its name joins again") {
  auto cluster = grown(64, 3);
  cluster.crash(3);
  cluster.set_standing(3, node_standing::removed);
  cluster.join();
  cluster.converge(200);
  CHECK(cluster.replicas_on(3) == 0);
  CHECK(cluster.replicas_on(4) == 64);
  is_even(cluster, 3);
}

TEST_CASE("a drained node has no replicas; after undraining it is used again") {
  auto cluster = grown(64, 4);
  cluster.set_standing(1, node_standing::draining);
  cluster.converge(200);
  CHECK(cluster.replicas_on(1) == 0);
  is_even(cluster, 3);
  cluster.set_standing(1, node_standing::active);
  cluster.converge(400);
  is_even(cluster, 3);
}

TEST_CASE("a node whose disk is full keeps its replicas, leads nothing and gets nothing new") {
  auto cluster = grown(64, 3);
  cluster.nodes[2].cause = ailment::little_space;
  cluster.converge(2000);
  CHECK(cluster.leaders_on(3) == 0);
  CHECK(cluster.replicas_on(3) == 64);
  cluster.join();
  cluster.converge(2000);
  CHECK(cluster.leaders_on(3) == 0);
  CHECK(cluster.voters_min() == 3);
  cluster.nodes[2].cause = ailment::none;
  cluster.converge(2000);
  is_even(cluster, 3);
}

TEST_CASE("a node that builds its search index keeps its replicas and leads nothing") {
  auto cluster = grown(16, 3);
  cluster.nodes[2].cause = ailment::indexing;
  cluster.converge(2000);
  CHECK(cluster.leaders_on(3) == 0);
  CHECK(cluster.replicas_on(3) == 16);
}

TEST_CASE("a node that joins over a slow link gets replicas, but leads nothing") {
  auto cluster = grown(16, 3);
  cluster.join();
  cluster.nodes[3].cause = ailment::slow_link;
  cluster.converge(2000);
  CHECK(cluster.replicas_on(4) == 12);
  CHECK(cluster.leaders_on(4) == 0);
}

TEST_CASE("leaders do not move when every disk is full") {
  auto cluster = grown(64, 3);
  for (auto& node : cluster.nodes) node.cause = ailment::little_space;
  const auto before = cluster.commands_issued;
  cluster.converge(2000);
  CHECK(cluster.commands_issued == before);
  CHECK(cluster.leaders_on(1) > 0);
}

TEST_CASE("with more regions than replicas, each group is led at its home") {
  const std::vector<std::string> regions{"a", "b", "c", "d", "e"};
  placement_simulator cluster{60, "a"};
  for (std::size_t node = 1; node < 10; ++node) cluster.join(regions[node % 5]);
  cluster.converge(1000);
  for (auto& group : cluster.groups) group.preferred.home = regions[group.partition / 12];
  const auto count_led_at_home = [&] {
    cluster.converge(1000);
    return std::ranges::count_if(cluster.groups, [&](const group_view& group) {
      return cluster.nodes.at(node_of(group.leader) - 1).region == group.preferred.home;
    });
  };
  CHECK(count_led_at_home() == 60);
  for (const node_number node : {1, 6}) cluster.mark_dead(node);
  CHECK(count_led_at_home() == 48);
  for (const node_number node : {1, 6}) cluster.restart(node);
  CHECK(count_led_at_home() == 60);
  CHECK(cluster.leader_spread() <= 1);
}

TEST_CASE("the nodes of a home get equal numbers of leaders and of replicas") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    INFO("seed " << seed);
    std::mt19937_64 chance{seed};
    const auto regions = 2 + chance() % 4;
    const auto any_region = [&] { return std::to_string(chance() % regions); };
    placement_simulator cluster{static_cast<std::uint16_t>(1 + chance() % 40), "0"};
    cluster.fill_rounds = 1 + chance() % 6;
    cluster.options.learners_max = 1 + chance() % 16;
    for (auto& group : cluster.groups) group.preferred.home = any_region();
    for (std::size_t region = 1; region < regions; ++region) cluster.join(std::to_string(region));
    for (int joined = 0; joined < 6; ++joined) {
      cluster.join(any_region());
      for (auto rounds = chance() % 20; rounds > 0; --rounds) cluster.round();
    }
    cluster.converge(1500);
    for (const auto& one : cluster.nodes)
      for (const auto& other : cluster.nodes) {
        if (one.region != other.region) continue;
        REQUIRE(cluster.replicas_on(one.number) <= cluster.replicas_on(other.number) + 1);
        if (regions == 2) continue;  // a group with two voters at home is not moved for its leader
        REQUIRE(cluster.leaders_on(one.number) <= cluster.leaders_on(other.number) + 1);
      }
  }
}

TEST_CASE("every slot of a home lies in one of the default partitions with that home") {
  const auto homes = divide_into_homes({"a", "b", "a"});
  std::set<slot_number> used;
  for (const auto* region : {"a", "b"})
    for (slot_number any = 0; any < slots_max; ++any) {
      const std::uint32_t slot = *used.insert(slot_at_home(homes, region, any)).first;
      REQUIRE(preference_of(homes, slot / 512 * 512, slot / 512 * 512 + 512).home == region);
    }
  CHECK(used.size() == slots_max);
  CHECK(slot_at_home(homes, "elsewhere", 7) == 7);
}

TEST_CASE("no two voters of a group share a region when there are enough regions") {
  placement_simulator cluster{64, "a"};
  cluster.join("a");
  cluster.join("a");
  cluster.converge(200);
  is_even(cluster, 3);
  for (const auto* region : {"b", "b", "c", "c", "c"}) cluster.join(region);
  cluster.converge(1000);
  for (std::size_t group = 0; group < 64; ++group) {
    std::set<std::string> regions;
    for (const auto node : cluster.voters_of(group))
      regions.insert(cluster.nodes.at(node - 1).region);
    CHECK(regions.size() == 3);
  }
  CHECK(cluster.replicas_on(4) == 32);
  CHECK(cluster.replicas_on(5) == 32);
  for (const node_number node : {1, 2, 3, 6, 7, 8})
    CHECK((cluster.replicas_on(node) == 21 || cluster.replicas_on(node) == 22));
  CHECK(cluster.leader_spread() <= 1);
}

TEST_CASE("moving a group adds only a few learners at a time") {
  auto cluster = grown(64, 3);
  cluster.join();
  cluster.options.learners_max = 2;
  for (int i = 0; i < 100; ++i) {
    cluster.round();
    std::size_t learners = 0;
    for (const auto& group : cluster.groups) learners += group.members.learners.size();
    CHECK(learners <= 6);
  }
}

TEST_CASE("load balancing converges") {
  auto cluster = grown(64, 5);
  std::mt19937_64 chance{7};
  for (auto& group : cluster.groups) {
    const auto usual_load = chance() % 1000;
    const bool is_busy = chance() % 10 == 0;
    group.load = usual_load * (is_busy ? 5 : 1);
  }
  cluster.converge(500);
  is_even(cluster, 3);
  std::vector<std::uint64_t> loads(5);
  for (const auto& group : cluster.groups) loads.at(node_of(group.leader) - 1) += group.load;
  const auto [least, most] = std::minmax_element(loads.begin(), loads.end());
  std::uint64_t sum = 0;
  for (const auto load : loads) sum += load;
  CHECK((*most - *least) * 100 <= sum / 5 * 25);
}

// -- random events --------------------------------------------------------------------------------

namespace {

/// Changes a random node, so that every group keeps a majority and at least two nodes stay usable.
void do_random_event(placement_simulator& cluster, std::mt19937_64& chance) {
  const auto count = cluster.nodes.size();
  const auto node = static_cast<node_number>(chance() % count + 1);
  const auto& one = cluster.nodes.at(node - 1);
  const auto usable = std::count_if(cluster.nodes.begin(), cluster.nodes.end(),
                                    [](const node_view& each) { return each.usable(); });
  const auto silent =
      std::count_if(cluster.nodes.begin(), cluster.nodes.end(), [](const node_view& each) {
        return !each.reachable && each.standing != node_standing::removed;
      });
  switch (chance() % 7) {
    case 0:
      if (count < 9) cluster.join(std::string(1, static_cast<char>('a' + chance() % 3)));
      break;
    case 1:
      if (usable > 3 && silent == 0) cluster.crash(node);
      break;
    case 2:
      if (!one.reachable) cluster.mark_dead(node);
      break;
    case 3:
    case 4:
      if (one.standing != node_standing::removed) cluster.restart(node);
      break;
    case 5:
      if (usable > 2 && one.standing == node_standing::active)
        cluster.set_standing(node, node_standing::draining);
      break;
    default:
      if (one.standing == node_standing::draining)
        cluster.set_standing(node, node_standing::active);
  }
}

}  // namespace

TEST_CASE("no placement command removes a majority, and placement converges") {
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    INFO("seed " << seed);
    std::mt19937_64 chance{seed};
    placement_simulator cluster{static_cast<std::uint16_t>(1 + chance() % 24), "a"};
    cluster.fill_rounds = 1 + chance() % 6;
    cluster.options.actions_max = 8 + chance() % 16;
    cluster.options.learners_max = 1 + chance() % 16;
    for (int step = 0; step < 300; ++step) {
      if (chance() % 4 == 0) do_random_event(cluster, chance);
      cluster.round();
    }
    for (const auto& one : cluster.nodes) cluster.restart(one.number);
    cluster.converge(1500);
    const auto active = std::count_if(cluster.nodes.begin(), cluster.nodes.end(),
                                      [](const node_view& each) { return each.usable(); });
    CHECK(cluster.voters_min() == std::min<std::size_t>(3, static_cast<std::size_t>(active)));
    CHECK(cluster.voters_max() == cluster.voters_min());
    CHECK(cluster.leader_spread() <= 1);
    for (const auto& one : cluster.nodes)
      if (one.standing != node_standing::active) CHECK(cluster.replicas_on(one.number) == 0);
    for (auto& group : cluster.groups) CHECK(group.members.learners.empty());
    // Regions come before balance, so the numbers of replicas are equal only without them.
    for (auto& one : cluster.nodes) one.region.clear();
    cluster.converge(1500);
    CHECK(cluster.replica_spread() <= 1);
    CHECK(cluster.leader_spread() <= 1);
  }
}

}  // namespace resalehub::placement
