// Tests of what a cluster does, and how long it needs, when a node fails or is slow.

#include <catch2/catch.hpp>

#include "cluster/node/joining.hpp"
#include "cluster/node/node_settings.hpp"
#include "tests/simulation/example/account.hpp"
#include "tests/simulation/kit/test_cluster.hpp"
#include "tests/simulation/workloads/account_entity.hpp"

using namespace resalehub;
using namespace resalehub::simulation;
using namespace resalehub::simulation::example;

namespace {

const account_id anna{0, derive_ulid("account", "anna")};
const account_id bert{0, derive_ulid("account", "bert")};  // in the same partition

/// The time from the crash of the partition's leader to the response to the next request.
virtual_ns time_without_leader(std::uint64_t seed) {
  test_cluster bank({.seed = seed});
  bank.register_kind(kind());
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  const auto leader = bank.leader_of(anna);
  bank.stop_machine(leader);
  const auto crashed_at = bank.cluster().time().now();
  REQUIRE(bank.execute(anna, command{deposit{1}}, {.machine = leader % 3 + 1}));
  return bank.cluster().time().now() - crashed_at;
}

}  // namespace

/// The other nodes start their elections at different times, so they do not split the votes.
TEST_CASE("a dead leader is replaced within two election timeouts") {
  const auto timing = node_options_of(options{}).actors;
  const auto election = timing.tick.count() * timing.raft.election_ticks * millisecond_ns;
  std::vector<virtual_ns> times;
  for (std::uint64_t seed = 100; seed < 300; ++seed) times.push_back(time_without_leader(seed));
  std::sort(times.begin(), times.end());
  CHECK(times[times.size() / 2] < election);  // most crashes close the connections at once
  CHECK(times[times.size() * 99 / 100] <= 2 * election);
  CHECK(times.back() <= 3 * election);  // votes can split if only one follower sees the close
}

TEST_CASE("a leader that cannot commit is not ready") {
  test_cluster bank({.seed = 1});
  bank.register_kind(kind());
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  auto& cluster = bank.cluster();
  cluster.run_for(5 * second_ns);
  const auto leader = bank.leader_of(anna);
  auto& node = cluster.at(leader).running->actors();
  REQUIRE(node.ready());
  cluster.schedule_faults({{.kind = fault_kind::stalled_disk,
                            .machines = machine_set::first(3) - machine_set{leader},
                            .duration_ms = 8000}});
  cluster.send(leader,
               {.to = anna,
                .by = anna,
                .body = packed(command{deposit{1}}),
                .deadline = cluster.steady_at(leader) + milliseconds{9000}},
               [](const client_response&) {});
  cluster.run_for(5 * second_ns);
  CHECK_FALSE(node.ready());
  CHECK(node.describe_outage().find("ctl replicas") != std::string::npos);
  cluster.run_for(5 * second_ns);
  CHECK(node.ready());
}

/// The accounts are in partition 0, so the sick node is the controller, too.
TEST_CASE("a leader whose disk hangs steps down, and leads nothing until the disk responds") {
  const std::uint64_t seed = GENERATE(range(1u, 11u));
  test_cluster bank({.seed = seed, .machines = seed % 2 == 0 ? 3u : 5u, .partitions = 6});
  bank.register_kind(kind());
  bank.start_cluster();
  bank.run_for(milliseconds{10'000});
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  auto& cluster = bank.cluster();
  const auto sick = bank.leader_of(anna);
  auto& node = cluster.at(sick).running->actors();
  const auto began = cluster.time().now();
  cluster.at(sick).stalled_until = began + 20 * second_ns;

  CAPTURE(seed);
  CHECK(bank.execute(anna, command{deposit{1}}, {.machine = sick % 3 + 1}).value().version == 2);
  CHECK(cluster.time().now() - began < 3 * second_ns);
  cluster.run_until(began + 12'500 * millisecond_ns);
  CHECK(node.metrics().leaderships.load() == 0);
  CHECK_FALSE(node.ready());
  CHECK_THAT(node.describe_outage(), Catch::Matches("n.: a write has waited 1[12] s.*"));
  bank.run_until("it leads again", [&] { return node.ready() && node.metrics().leaderships > 0; });
}

TEST_CASE("a leader that waits for a read hands over when a write of another partition hangs") {
  test_cluster bank({.seed = 1});
  bank.register_kind(kind());
  const account_id elsewhere{slots_max - 1, derive_ulid("account", "elsewhere")};
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  bank.run_for(milliseconds{1000});
  for (const auto machine : {1u, 2u, 3u}) bank.crash_machine(machine);  // evicts the account
  bank.run_for(milliseconds{10'000});
  REQUIRE(bank.execute(elsewhere, command{deposit{1}}));
  auto& cluster = bank.cluster();
  const auto began = cluster.time().now();
  cluster.at(bank.leader_of(anna)).stalled_until = began + 20 * second_ns;
  REQUIRE(bank.execute(elsewhere, command{deposit{1}}));
  CHECK(bank.execute(anna, command{deposit{1}}));
  CHECK(cluster.time().now() - began > 1900 * millisecond_ns);
  CHECK(cluster.time().now() - began < 3 * second_ns);
}

TEST_CASE("all leaders stay while most disks hang") {
  const auto healthy = GENERATE(0u, 1u, 2u, 3u);
  test_cluster bank({.seed = 1, .partitions = 6});
  bank.register_kind(kind());
  bank.start_cluster();
  bank.run_for(milliseconds{10'000});
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  bank.run_for(milliseconds{1000});
  auto& cluster = bank.cluster();
  for (const auto machine : {1u, 2u, 3u})
    if (machine != healthy)
      cluster.at(machine).stalled_until = cluster.time().now() + 8 * second_ns;
  const auto waiting = bank.send(anna, command{deposit{1}});
  bank.run_for(milliseconds{7000});
  for (const auto machine : {1u, 2u, 3u}) {
    auto& node = cluster.at(machine).running->actors();
    CHECK(node.shared_context().writes.is_hanging() == (machine != healthy));
    CHECK(node.metrics().leaderships.load() == 2);
  }
  CHECK_FALSE(waiting.arrived());
  CHECK(bank.wait(waiting));
}

/// With small limits, the seed is the number of steps that fit into one log entry.
TEST_CASE("a chain takes effect once, at whichever step and commit its leader crashes") {
  const std::uint64_t steps_max = GENERATE(range(0u, 7u));
  test_cluster bank({.seed = steps_max, .limits = size_limits::small});
  bank.register_kind(accounts::kind());
  std::vector<accounts::account_id> path;
  for (const auto* name : {"a", "b", "c"}) path.push_back({20'000, derive_ulid(name)});
  const accounts::account_id sender{20'000, derive_ulid("sender")};
  REQUIRE(bank.execute(sender, accounts::command{accounts::open{1000}}));
  const auto stored_state = [&](const accounts::account_id& id) {
    accounts::state found;
    REQUIRE(unpack(bank.query(id, accounts::query{accounts::read{}})->bytes, found));
    return found;
  };
  std::vector<std::uint64_t> numbers;
  // The loop ends with the first chain that has fewer commits than `commit`.
  for (int commit = 1; bank.all_faults_happened(); ++commit) {
    CAPTURE(steps_max, commit);
    REQUIRE(commit < 20);
    numbers.push_back(5 * numbers.size() + 1);  // multiples of five would be refused
    bank.kill_partition_leader(bank.partition_of(sender), commit);
    REQUIRE(bank.execute(sender,
                         accounts::command{accounts::send_transfer{{numbers.back(), 1, path}}}));
    bank.run_for(milliseconds{5000});
    for (const auto& one : {sender, path[0], path[1]}) CHECK(stored_state(one).answered == numbers);
    CHECK(stored_state(path[2]).received == numbers);
  }
  CHECK(numbers.size() > 1);
}

TEST_CASE("a follower's slow disk delays no reads and causes no leader change") {
  test_cluster bank({.seed = 7});
  bank.register_kind(kind());
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  REQUIRE(bank.execute(bert, command{deposit{2}}));
  const auto leader = bank.leader_of(anna);
  const auto slow = leader % 3 + 1;
  bank.stop_machine(slow % 3 + 1);
  REQUIRE(bank.execute(anna, command{deposit{1}}));

  bank.stall_disk(slow, storage_step::sync, {1, milliseconds{4'000}});
  const auto began = bank.cluster().time().now();
  const auto waiting = bank.send(anna, command{deposit{1}}, {.machine = leader});
  bank.run_until("a sync is slow", [&] { return bank.all_faults_happened(); });
  for (int n = 0; n < 10; ++n) {
    bank.run_for(milliseconds{200});
    REQUIRE(bank.query(bert, query{read_state{}}, {.machine = leader}));
  }
  INFO(bank.fault_report());
  CHECK(bank.cluster().time().now() - began < 3 * second_ns);
  CHECK_FALSE(waiting.arrived());
  CHECK(bank.wait(waiting));
  CHECK(bank.cluster().time().now() - began >= 4 * second_ns);
  CHECK(bank.leader_of(anna) == leader);
}

TEST_CASE("disks that take 200 ms per read delay neither loaded entities nor leaders") {
  test_cluster bank({.seed = 7});
  bank.register_kind(kind());
  std::vector<account_id> unloaded;
  for (int n = 0; n < 20; ++n) {
    unloaded.push_back({0, derive_ulid("account", std::to_string(n))});
    REQUIRE(bank.execute(unloaded.back(), command{deposit{1}}));
  }
  bank.crash_machine(bank.leader_of(anna));
  bank.run_for(milliseconds{10'000});
  REQUIRE(bank.execute(anna, command{deposit{1}}));
  auto& cluster = bank.cluster();
  const auto elections = [&] {
    std::uint64_t won = 0;
    for (const auto machine : {1u, 2u, 3u})
      won += cluster.at(machine).running->actors().metrics().elections.load();
    return won;
  };
  const auto elections_before = elections();
  for (const auto machine : {1u, 2u, 3u}) cluster.at(machine).read_delay = 200 * millisecond_ns;

  const auto began = cluster.time().now();
  std::vector<pending_response> loading;
  for (const auto& one : unloaded) loading.push_back(bank.send(one, command{deposit{1}}));
  int queries = 0, slow_queries = 0;
  while (!std::all_of(loading.begin(), loading.end(), std::mem_fn(&pending_response::arrived))) {
    const auto sent_at = cluster.time().now();
    REQUIRE(bank.query(anna, query{read_state{}}));
    ++queries;
    slow_queries += cluster.time().now() - sent_at > 20 * millisecond_ns;
  }
  CHECK(slow_queries < queries / 20);  // the simulated network delays a few messages
  CHECK(cluster.time().now() - began >= 4 * second_ns);
  for (const auto& one : loading) CHECK(bank.wait(one)->version == 2);
  CHECK(elections() == elections_before);
}

TEST_CASE("a join request to a founding node that is starting is answered at once") {
  trace log;
  simulated_cluster cluster({.seed = 3, .machines = 2}, log, [](kind_prefix) { return nullptr; });
  auto& founder = cluster.at(1);
  founder.persisted.founder = true;
  founder.persisted.node = 1;
  founder.persisted.partitions = 2;
  cluster.start(founder);
  int requests = 0, refused = 0, admitted = 0;
  controller::join who{"key", "n2", "", address_of(2), "", "", 0};
  who.format = data_format;
  while (admitted == 0) {
    REQUIRE(++requests < 100);
    founder.running->actors().on_join_request("n2", encoded(who), [&](std::string text) {
      const auto response = decode_join_response(text);
      REQUIRE(response);
      ++(response->refused ? refused : admitted);
    });
    cluster.run_for(100 * millisecond_ns);
    CHECK(refused + admitted == requests);
  }
  CHECK(refused > 0);
}
