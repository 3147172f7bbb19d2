// Which nodes count when a node judges its health, and what it says about a missing majority.

#include "cluster/node/health/diagnosis.hpp"

#include <catch2/catch.hpp>

#include "cluster/node/health/outage_causes.hpp"

namespace resalehub {
namespace {

constexpr node_number data_nodes = 3;

/// Returns what `self` knows of the data nodes n1 to n3 and of some gateways after them.
cluster_health seen_by(node_number self, node_number gateways,
                       const std::set<node_number>& stopped = {}) {
  cluster_health health{.self = self};
  const auto last = data_nodes + gateways;
  for (node_number node = 1; node <= last; ++node) {
    health.names[node] = "n" + std::to_string(node);
    if (node > data_nodes) health.without_replicas.insert(node);
    if (stopped.contains(node)) continue;
    node_vitals vitals{.node = node, .sync_us = 1000};
    for (node_number other = 1; other <= last; ++other) {
      const bool is_up = !stopped.contains(other);
      if (other != node)
        vitals.links.push_back({.peer = other, .is_up = is_up, .trip_us = is_up ? 300 : 0});
    }
    health.nodes[node] = vitals;
  }
  return health;
}

void delay_links_of_gateways(cluster_health& health) {
  for (auto& [node, vitals] : health.nodes)
    for (auto& link : vitals.links)
      if (health.holds_replicas(node) != health.holds_replicas(link.peer)) link.trip_us = 200'000;
}

}  // namespace

TEST_CASE("absent nodes without replicas make no node sick") {
  const auto health = seen_by(1, 4, {3, 4, 5, 6, 7});
  CHECK(diagnose_links(health).cause == ailment::none);
  CHECK(typical_trip_us(health) == 300);
}

TEST_CASE("running nodes without replicas make no majority") {
  CHECK(diagnose_links(seen_by(1, 4, {2, 3, 7})).sentence == "n1 cannot reach n2, n3");
  CHECK(diagnose_links(seen_by(4, 4, {2, 3})).sentence == "n4 cannot reach n2, n3");
  CHECK(diagnose_links(seen_by(4, 4, {3, 5, 6, 7})).cause == ailment::none);
}

TEST_CASE("distant gateways get the blame for their links, however many they are") {
  const auto gateways = GENERATE(1U, 3U, 5U);
  auto of_data_node = seen_by(1, gateways);
  delay_links_of_gateways(of_data_node);
  CHECK(diagnose_links(of_data_node).cause == ailment::none);
  auto of_gateway = seen_by(4, gateways);
  delay_links_of_gateways(of_gateway);
  CHECK(diagnose_links(of_gateway).cause == ailment::slow_link);
}

TEST_CASE("a disk is compared only with those that hold replicas") {
  auto health = seen_by(1, 4);
  CHECK(diagnose_machine(health, {.sync_us = 200'000}).cause == ailment::slow_disk);
  health.nodes[2].sync_us = health.nodes[3].sync_us = 200'000;
  CHECK(diagnose_machine(health, {.sync_us = 200'000}).cause == ailment::none);
}

TEST_CASE("a slow node turns clients away only if most nodes with replicas are well") {
  auto without_gateways = seen_by(1, 4, {4, 5, 6, 7});
  without_gateways.nodes[1].cause = ailment::slow_disk;
  CHECK(should_turn_clients_away(without_gateways));
  auto with_gateways = seen_by(1, 4);
  with_gateways.nodes[1].cause = with_gateways.nodes[2].cause = ailment::slow_disk;
  CHECK_FALSE(should_turn_clients_away(with_gateways));
}

TEST_CASE("a missing majority is blamed on the nodes that the partitions need") {
  using Catch::Contains;
  CHECK(describe_missing_leaders(seen_by(1, 1, {4})) == "Some partitions have no leader yet.");
  CHECK_THAT(describe_missing_leaders(seen_by(1, 1, {2, 3, 4})),
             Contains("cannot reach n2, n3.") && Contains("cluster recover"));

  auto health = seen_by(1, 1, {2});
  health.nodes[3].cause = health.nodes[4].cause = ailment::little_space;
  CHECK_THAT(describe_missing_leaders(health),
             Contains("nearly full on n3.") && Contains("start n2") && !Contains("recover"));
  CHECK_THAT(describe_stalled_leader(health), Contains("nearly full on n3."));
  health.nodes[3].cause = ailment::hanging_disk;
  CHECK_THAT(describe_missing_leaders(health), Contains("hangs on n3") && !Contains("recover"));
}

}  // namespace resalehub
