// Tests that absent nodes without replicas do no harm, and that full nodes are replaced.

#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/simulation/example/account.hpp"
#include "tests/simulation/kit/test_cluster.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t healing_partitions = 4;

/// A balanced cluster with fast disks. It replaces a failed node after 8 s.
struct healing_bank : test_cluster {
  explicit healing_bank(std::uint32_t machines, machine_set gateways = {}, machine_set later = {})
      : test_cluster(
            {.machines = machines, .partitions = healing_partitions, .absent_machines = later}) {
    register_kind(example::kind());
    for (const auto at : gateways.list())
      cluster().at(at).persisted.profile.role = controller::node_role::gateway;
    cluster().make_steady();
    start_cluster();
    run_for(10s);
  }

  node_actors& node(machine_number at) { return cluster().at(at).running->actors(); }

  /// Returns true if a deposit into each partition succeeds.
  bool takes_deposits(machine_number through) {
    for (std::uint32_t n = 0; n < healing_partitions; ++n) {
      const example::account_id account{
          static_cast<slot_number>(n * (slots_max / healing_partitions)), ulid{1}};
      if (!execute(account, example::command{example::deposit{1}}, {.machine = through}))
        return false;
    }
    return true;
  }

  bool has_all_voters_on(machine_set machines) {
    return std::ranges::all_of(partitions(), [&](const partition_status& one) {
      return one.voters.size() == 3 && one.learners.empty() &&
             std::ranges::all_of(one.voters, [&](machine_number at) { return machines.has(at); });
    });
  }
  void wait_for_voters_on(machine_set machines) {
    for (int second = 0; second < 60 && !has_all_voters_on(machines); ++second) run_for(1s);
    REQUIRE(has_all_voters_on(machines));
  }
};

/// Leaves n1 to n3 running, and three nodes without replicas stopped.
struct bank_with_absent_nodes : healing_bank {
  explicit bank_with_absent_nodes(bool are_gateways)
      : healing_bank(6, are_gateways ? machine_set{4, 5, 6} : machine_set{}) {
    for (const auto last : {6U, 5U, 4U}) {
      stop_machine(last);
      wait_for_voters_on(machine_set::first(last - 1));
    }
    run_for(15s);
  }
};

}  // namespace

TEST_CASE("one wrong clock of three stops nothing while nodes without replicas are absent") {
  bank_with_absent_nodes bank(GENERATE(true, false));
  for (const auto at : {1U, 2U, 3U}) CHECK(bank.health_of(at).sentence == "");
  for (const auto at : {1U, 2U, 3U}) {
    bank.crash_machine(at);
    bank.run_for(5s);
  }
  bank.move_clock(3, 2min);
  bank.run_for(10s);
  CHECK(bank.health_of(3).cause == ailment::wrong_clock);
  CHECK(bank.node(1).ready());
  CHECK(bank.node(2).ready());
  CHECK(bank.takes_deposits(1));
}

TEST_CASE("a slow or resting node leads nothing while nodes without replicas are absent") {
  bank_with_absent_nodes bank(GENERATE(true, false));
  const bool is_slow = GENERATE(true, false);
  const controller::set_maintenance order{.node = bank.cluster().at(3).persisted.node};
  if (is_slow) bank.slow_disk(3, 500ms, 1h);
  else REQUIRE(bank.execute(controller_id(), controller::command{order}));
  for (int second = 0; second < 20; ++second) {
    REQUIRE(bank.takes_deposits(1));
    bank.run_for(1s);
  }
  CHECK(bank.health_of(3).cause == (is_slow ? ailment::slow_disk : ailment::maintenance));
  CHECK(bank.node(3).metrics().leaderships.load() == 0);
}

TEST_CASE("the clocks of gateways outvote no data node") {
  const machine_set gateways{4, 5, 6, 7};
  healing_bank bank(7, gateways);
  for (const auto at : gateways.list()) bank.move_clock(at, 2min);
  bank.crash_machine(4);
  bank.run_for(10s);
  for (const auto at : gateways.list()) {
    CHECK(bank.health_of(at).cause == ailment::wrong_clock);
    CHECK_FALSE(bank.node(at).ready());
  }
  for (const auto at : {1U, 2U, 3U}) CHECK(bank.health_of(at).sentence == "");
  CHECK(bank.takes_deposits(1));
}

TEST_CASE("a new node gets replicas while one of the two other clocks is wrong") {
  healing_bank bank(3, {}, {3});
  bank.move_clock(2, 2min);
  bank.run_for(5s);
  bank.add_machine(3);
  bank.wait_for_voters_on({1, 2, 3});
  CHECK(bank.health_of(2).cause == ailment::wrong_clock);
}

TEST_CASE("a node with a full disk is replaced, so the market survives the loss of another") {
  healing_bank bank(4);
  const auto full = bank.partitions().front().leader;
  const auto others = machine_set::first(4) - machine_set{full};
  bank.node(full).set_disk_space_level(
      GENERATE(disk_space_level::low, disk_space_level::exhausted));
  bank.run_for(5s);
  CHECK_FALSE(bank.has_all_voters_on(others));
  bank.wait_for_voters_on(others);
  bank.run_until("the full node deletes its replicas",
                 [&] { return bank.node(full).metrics().replicas.load() == 0; });
  bank.stop_machine(others.list().front());
  CHECK(bank.takes_deposits(others.list().back()));
}

TEST_CASE("new nodes relieve full ones without a command") {
  const machine_set added{4, 5, 6};
  healing_bank bank(6, {}, added);
  for (const auto at : {1U, 2U, 3U}) bank.node(at).set_disk_space_level(disk_space_level::critical);
  bank.run_for(1s);
  for (const auto at : added.list()) bank.add_machine(at);
  bank.wait_for_voters_on(added);
  CHECK(bank.takes_deposits(4));
}

TEST_CASE("a node without a majority names the full disk, and recovers when there is space") {
  healing_bank bank(3);
  bank.node(3).set_disk_space_level(disk_space_level::exhausted);
  bank.stop_machine(2);
  bank.run_for(20s);
  CHECK_FALSE(bank.node(1).ready());
  CHECK_THAT(bank.node(1).describe_outage(),
             Catch::Contains("nearly full on n3") && !Catch::Contains("cluster recover"));
  bank.node(3).set_disk_space_level(disk_space_level::enough);
  CHECK(bank.takes_deposits(1));
}

}  // namespace resalehub::simulation
