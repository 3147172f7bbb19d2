// Idempotency records and deliveries while days pass, partitions are away, and backups are
// restored.

#include <catch2/catch.hpp>

#include "tests/simulation/kit/test_cluster.hpp"
#include "tests/simulation/workloads/account_entity.hpp"

namespace resalehub::simulation {
namespace {

/// Partition 0 is on the machines 1 to 3. With six machines, partition 1 is on the others.
struct distant_banks : test_cluster {
  const accounts::account_id home{100, derive_ulid("home")};
  const accounts::account_id neighbour{200, derive_ulid("neighbour")};
  const accounts::account_id abroad{30'000, derive_ulid("abroad")};
  std::uint64_t transfers = 0;

  explicit distant_banks(const cluster_options& options) : test_cluster(options) {
    register_kind(accounts::kind());
    if (options.machines == 6) separate_partitions();
    for (const auto& one : {home, abroad})
      REQUIRE(execute(one, accounts::command{accounts::open{100'000}}));
  }

  void separate_partitions() {
    auto& nodes = cluster().options_of_nodes();
    nodes.parts = market_parts::of_partitions(1, 2);
    nodes.placement.preferences = *placement::combine_preferences({}, {"chat=far"}, nodes.parts);
    const std::vector<machine_number> near{1, 2, 3}, far{4, 5, 6};
    for (const auto machine : far) cluster().at(machine).persisted.profile.labels = {"far"};
    run_until("the partitions are separated", [&] {
      const auto all = partitions();
      return std::ranges::is_permutation(all[0].voters, near) &&
             std::ranges::is_permutation(all[1].voters, far);
    });
  }

  void transfer(const accounts::account_id& from, const accounts::account_id& to) {
    const accounts::send_transfer sent{
        {5 * transfers++ + 1, 1, {to}}};  // multiples of 5 are refused
    REQUIRE(execute(from, accounts::command{sent}, {.machine = 1}));
  }

  std::size_t received_by(const accounts::account_id& id) {
    return unpack_trusted<accounts::state>(query(id, accounts::query{}, {.machine = 1})->bytes)
        .received.size();
  }

  std::size_t count_records() {
    std::size_t count = 0;
    cluster().at(1).running->state().scan(
        {family::requests, "", ""},
        [&](std::string_view, std::string_view) { return ++count > 0; });
    return count;
  }

  /// The receiver has decided a transfer, and its sender does not learn that until the release.
  held_messages transfer_without_answer() {
    const auto answer = hold(message<receive_answer>({.times = 1000, .to_entity = abroad}));
    transfer(abroad, home);
    run_until("the transfer arrives", [&] { return received_by(home) == 1; });
    return answer;
  }
};

}  // namespace

TEST_CASE("records do not grow in 30 days, and shrink after a partition's ten days away",
          "[days]") {
  distant_banks banks{{.machines = 6}};
  const auto is_away = [](int day) { return day >= 10 && day < 20; };
  std::vector<std::size_t> records;
  for (int day = 0; day < 30; ++day) {
    for (const auto machine : {4u, 5u, 6u}) {
      if (day == 10) banks.stop_machine(machine);
      if (day == 20) banks.start_machine(machine);
    }
    for (int n = 0; n < 3; ++n) banks.transfer(banks.home, banks.abroad);
    if (day == 20) banks.run_for(std::chrono::seconds{150});  // two of the longest pauses
    banks.pass_days(1);
    records.push_back(banks.count_records());
  }
  CAPTURE(records);
  for (int day = 1; day < 30; ++day)
    if (!is_away(day)) CHECK(records.at(day) <= 2 * 3);
  CHECK(records.at(19) >= 10 * 3);
  CHECK(banks.received_by(banks.abroad) == 30 * 3);
}

TEST_CASE("a delivery takes effect once although its sender is away for 40 days", "[days]") {
  distant_banks banks{{.machines = 6}};
  const auto answer = banks.transfer_without_answer();
  banks.pass_days(40, {4, 5, 6});
  banks.release(answer);
  banks.run_for(std::chrono::seconds{30});
  CHECK(banks.received_by(banks.home) == 1);
  CHECK(banks.count_records() == 0);
}

TEST_CASE("a delivery takes effect once through a restore days later", "[days]") {
  distant_banks banks{{}};
  const auto answer = banks.transfer_without_answer();
  const auto backup = banks.back_up();
  banks.release(answer);
  banks.transfer(banks.abroad, banks.home);
  const auto late = banks.hold(message<accounts::deposit>({.times = 1000}));
  banks.restore(backup, std::chrono::days{3});
  banks.confirm_restore();
  banks.pass_days(3);
  banks.release(late);
  banks.run_until("the records are erased", [&] { return banks.count_records() == 0; });
  CHECK(banks.received_by(banks.home) == 1);
}

TEST_CASE("a copy of a delivery changes nothing after its record is erased", "[days]") {
  distant_banks banks{{}};
  banks.inject(duplicate_late(message<accounts::deposit>(), until_released));
  banks.transfer(banks.home, banks.abroad);
  banks.pass_days(3);
  banks.run_until("the records are erased", [&] { return banks.count_records() == 0; });
  SECTION("in the same partition") {}
  SECTION("after a split has moved the receiver") {
    REQUIRE(banks.execute(controller_id(), controller::command{controller::split{1}}));
    banks.run_until("the receiver has moved",
                    [&] { return banks.partition_of(banks.abroad) == 2; });
  }
  REQUIRE(banks.faults().release_copies());
  banks.run_for(std::chrono::seconds{2});
  CHECK(banks.received_by(banks.abroad) == 1);
}

TEST_CASE("deliveries to an absent partition do not hold up those to others", "[days]") {
  distant_banks banks{{.machines = 6, .limits = size_limits::small}};
  for (const auto machine : {4u, 5u, 6u}) banks.stop_machine(machine);
  for (int n = 0; n < 40; ++n) banks.transfer(banks.home, banks.abroad);
  banks.run_for(std::chrono::seconds{11});  // longer than an attempt
  banks.transfer(banks.home, banks.neighbour);
  banks.run_for(std::chrono::seconds{1});
  CHECK(banks.received_by(banks.neighbour) == 1);
}

}  // namespace resalehub::simulation
