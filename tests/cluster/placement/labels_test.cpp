// Placement by label, and the slots of the market's parts.

#include <catch2/catch.hpp>

#include "actors/runtime/partition_map.hpp"
#include "tests/support/placement_simulator.hpp"

namespace resalehub::placement {
namespace {

using node_set = std::set<node_number>;
const auto quarter_for_chat = market_parts::of_partitions(2, 8);

/// Balances eight partitions over seven nodes, then gives the last two partitions to `chat_nodes`.
placement_simulator with_chat_on(const node_set& chat_nodes) {
  placement_simulator cluster{8};
  while (cluster.nodes.size() < 7) cluster.join();
  cluster.converge(400);
  for (const auto number : chat_nodes) cluster.nodes[number - 1].labels = {"talk"};
  cluster.nodes[0].labels = {"named-by-no-rule"};
  cluster.options.preferences = *combine_preferences({}, {"chat=talk"}, quarter_for_chat);
  for (auto& group : cluster.groups)
    group.preferred = preference_of(cluster.options.preferences, group.partition * 4096u,
                                    (group.partition + 1) * 4096u);
  cluster.converge(400);
  return cluster;
}

}  // namespace

TEST_CASE("labelled nodes hold their slots and no others, also after one was replaced") {
  auto cluster = with_chat_on({5, 6, 7});
  const auto check_separated = [&] {
    for (const auto group : {6u, 7u}) CHECK(cluster.voters_of(group) == node_set{5, 6, 7});
    for (const auto node : {5u, 6u, 7u}) CHECK(cluster.replicas_on(node) == 2);
    for (const auto node : {1u, 2u, 3u, 4u}) CHECK(cluster.replicas_on(node) >= 4);
  };
  check_separated();
  cluster.mark_dead(7);
  cluster.converge(400);
  CHECK(cluster.replicas_on(7) == 0);
  CHECK(cluster.voters_min() == 3);
  cluster.restart(7);
  cluster.converge(400);
  check_separated();
}

TEST_CASE("a single labelled node leads its slots, which keep three voters") {
  const auto cluster = with_chat_on({7});
  CHECK(cluster.voters_min() == 3);
  for (const auto& group : cluster.groups)
    CHECK((node_of(group.leader) == 7) == (group.partition >= 6));
}

TEST_CASE("labels do not put all voters into one region") {
  auto cluster = with_chat_on({5, 6, 7});
  cluster.nodes[0].region = "east";
  cluster.nodes[1].region = "west";
  cluster.converge(400);
  CHECK(cluster.replicas_on(1) + cluster.replicas_on(2) == 16);
  CHECK(node_of(cluster.groups[7].leader) >= 5);
}

TEST_CASE("the first matching rule gives the label, and malformed rules are refused") {
  const auto all = *combine_preferences({}, {"10-19=big", "trade=ssd"}, quarter_for_chat);
  CHECK(preference_of(all, 19, 20).label == "big");
  CHECK(preference_of(all, 20, 21).label == "ssd");
  CHECK(preference_of(all, 24'576, 24'577).label.empty());
  for (const auto* rule :
       {"chat=a", "trade", "trade=", "=a", "5=a", "-5=a", "5-=a", "9-5=a", "0-32768=a", "1-2x=a"})
    CHECK_FALSE(combine_preferences({}, {rule}, {}).ok());
}

TEST_CASE("people stay out of the slots of chat, and their rooms keep their home") {
  const auto homes = divide_into_homes({"east", "west"});
  const auto all = *combine_preferences(homes, {}, quarter_for_chat);
  for (slot_number hash = 0; hash < slots_max; hash += 31) {
    const auto person = quarter_for_chat.trade_slot(hash);
    const auto room = quarter_for_chat.chat_slot(person);
    REQUIRE((person < 24'576 && room >= 24'576 && room < slots_max));
    for (const auto slot : {person, room})
      REQUIRE(preference_of(all, slot, slot).home == preference_of(homes, hash, hash).home);
    REQUIRE(market_parts{}.chat_slot(market_parts{}.trade_slot(hash)) == hash);
  }
}

TEST_CASE("the slots of chat start where a partition starts") {
  for (std::uint32_t all = 2; all < 40; ++all)
    for (keys::partition_number trade = 1; trade < all; ++trade)
      REQUIRE(market_parts::of_partitions(all - trade, all).trade_slots() ==
              initial_slots_of(trade, all).first);
}

}  // namespace resalehub::placement
