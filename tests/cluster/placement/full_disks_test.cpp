// Replicas leave nodes whose disks are full, and go only where there is room for them.

#include <catch2/catch.hpp>

#include "tests/support/placement_simulator.hpp"

namespace resalehub::placement {
namespace {

constexpr std::uint16_t group_count = 12;
constexpr std::uint64_t replica_bytes = 100;

placement_simulator balanced_cluster(node_number nodes) {
  placement_simulator cluster{group_count};
  for (node_number number = 2; number <= nodes; ++number) cluster.join();
  cluster.converge(200);
  for (auto& group : cluster.groups) group.bytes = replica_bytes;
  cluster.learners_added = 0;
  return cluster;
}

void fill_for_long(node_view& node) {
  node.cause = ailment::little_space;
  node.stays_full = true;
}

void run_without_shrinking(placement_simulator& cluster) {
  for (int round = 0; round < 100; ++round) {
    cluster.round();
    REQUIRE(cluster.voters_min() == 3);
  }
  CHECK(cluster.round() == 0);
  CHECK(cluster.voters_max() == 3);
}

}  // namespace

TEST_CASE("one full node is replaced when it has stayed full") {
  auto cluster = balanced_cluster(4);
  cluster.nodes[3].cause = ailment::little_space;
  run_without_shrinking(cluster);
  CHECK(cluster.learners_added == 0);
  CHECK(find_failed_nodes(cluster.view()).empty());

  fill_for_long(cluster.nodes[3]);
  const auto failed = find_failed_nodes(cluster.view()).at(4);
  CHECK(failed.voters == 9);
  CHECK(failed.has_spare);
  CHECK_FALSE(failed.is_dead);
  run_without_shrinking(cluster);
  CHECK(cluster.replicas_on(4) == 0);
  CHECK(cluster.learners_added == 9);
  CHECK(find_failed_nodes(cluster.view()).empty());
}

TEST_CASE("a full node keeps its replicas while no other node has room") {
  auto cluster = balanced_cluster(3);
  fill_for_long(cluster.nodes[2]);
  cluster.join();
  cluster.nodes[3].room_bytes = replica_bytes;
  run_without_shrinking(cluster);
  CHECK(cluster.learners_added == 0);
  CHECK_FALSE(find_failed_nodes(cluster.view()).at(3).has_spare);
}

TEST_CASE("new nodes take over at once from full ones that are a majority") {
  auto cluster = balanced_cluster(3);
  for (auto& node : cluster.nodes) node.cause = ailment::little_space;
  const auto added = GENERATE(1U, 3U);
  for (auto left = added; left > 0; --left) cluster.join();
  run_without_shrinking(cluster);
  CHECK(cluster.leaders_on(1) + cluster.leaders_on(2) + cluster.leaders_on(3) == 0);
  const std::size_t moves_in_group = added == 1 ? 1 : 2;
  CHECK(cluster.learners_added == moves_in_group * group_count);
}

TEST_CASE("a relieved node gets back only the replicas for which it has room") {
  auto cluster = balanced_cluster(4);
  fill_for_long(cluster.nodes[3]);
  run_without_shrinking(cluster);
  cluster.nodes[3].cause = ailment::none;
  cluster.nodes[3].stays_full = false;
  cluster.learners_added = 0;
  for (int round = 0; round < 100; ++round) {
    cluster.nodes[3].room_bytes = (5 - cluster.replicas_on(4)) * replica_bytes;
    cluster.round();
    REQUIRE(cluster.replicas_on(4) <= 3);
  }
  CHECK(cluster.replicas_on(4) == 3);
  CHECK(cluster.learners_added == 3);
}

TEST_CASE("a dead node is replaced also on a node with little room") {
  auto cluster = balanced_cluster(4);
  for (auto& node : cluster.nodes) node.room_bytes = 0;
  cluster.mark_dead(4);
  CHECK(find_failed_nodes(cluster.view()).at(4).has_spare);
  run_without_shrinking(cluster);
  CHECK(cluster.replicas_on(4) == 0);
}

}  // namespace resalehub::placement
