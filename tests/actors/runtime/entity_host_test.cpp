#include <catch2/catch.hpp>

#include "tests/support/tally_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

const auto one = numbered(1);
const auto two = numbered(2, 30000);

}  // namespace

TEST_CASE("a refused command changes nothing") {
  tally_fixture node;
  CHECK(node.send(one, tally::increase{-1}) == "insufficient_stock");
  CHECK(node.read(one) == "0 rings 0");
  CHECK(node.commits() == 0);
}

TEST_CASE("a request for an unknown entity kind is not found") {
  tally_fixture node;
  request_envelope request;
  request.to = id<kind_prefix{"xyz"}.packed>{1, derive_ulid("x")};
  const auto outcome = node.response_to(request);
  REQUIRE(outcome);
  CHECK(outcome->problem().code == code::not_found);
}

TEST_CASE("a request past its deadline is not started") {
  tally_fixture node;
  auto request = node.command(one, tally::increase{1});
  request.deadline = node.clock.steady_now() - milliseconds{1};
  CHECK(node.response_to(request)->problem().code == code::deadline_exceeded);
  CHECK(node.read(one) == "0 rings 0");
}

TEST_CASE("a version conflict reports the current version") {
  tally_fixture node;
  node.send(one, tally::increase{1});
  auto request = node.command(one, tally::increase{1});
  request.expected_version = 7;
  const auto outcome = node.response_to(request);
  CHECK(outcome->problem().code == code::version_conflict);
  CHECK(outcome->problem().meta == std::vector<meta_entry>{{"version", std::int64_t{1}}});
}

TEST_CASE("an acknowledged command survives a crash, with or without a record") {
  tally_fixture node;
  const int many = GENERATE(1, 5, 2000);
  for (int i = 0; i < many; ++i) node.send(one, tally::increase{1});
  node.crash();
  node.start();
  CHECK(node.read(one) == std::to_string(many) + " rings 0");
}

TEST_CASE("no response is sent before its commit is synced") {
  tally_fixture node;
  node.run();
  const auto commits_before = node.commits();
  auto request = node.command(one, tally::increase{5});
  request.deadline = node.clock.steady_now() + milliseconds{1000};
  node.send(request);
  while (node.commits() == commits_before) REQUIRE(node.step());
  node.crash();  // after the decision, before its sync
  node.start();
  CHECK(node.read(one) == "0 rings 0");
}

TEST_CASE("an idempotency key reused with another body is refused") {
  tally_fixture node;
  node.response_to(node.keyed(one, tally::increase{3}, "k"));
  if (GENERATE(false, true)) node.run();
  const auto outcome = node.response_to(node.keyed(one, tally::increase{4}, "k"));
  CHECK(outcome->problem().code == code::idempotency_key_reused);
  CHECK(node.read(one) == "3 rings 0");
}

TEST_CASE("a retry of a long-running request is told that it is still in progress") {
  tally_fixture node;
  CHECK_FALSE(node.response_to(node.keyed(one, tally::wait_for_total{}, "w")));
  auto again = node.keyed(one, tally::wait_for_total{}, "w");
  again.deadline = node.clock.steady_now() + milliseconds{60000};
  again.ticket = 9;
  const auto sink = std::make_shared<recording_sink>();
  again.sink = sink;
  node.send(again);
  node.advance(milliseconds{5200});
  REQUIRE(sink->all.contains(9));
  CHECK(sink->all.at(9).problem().code == code::idempotency_in_progress);
}

TEST_CASE("a deferred reply reaches the waiting client and its retries") {
  tally_fixture node;
  CHECK_FALSE(node.response_to(node.keyed(one, tally::wait_for_total{}, "w")));
  const bool crashed = GENERATE(false, true);
  if (crashed) {
    node.crash();
    node.start();
  }
  node.send(one, tally::increase{7});
  const auto again = node.response_to(node.keyed(one, tally::wait_for_total{}, "w"));
  REQUIRE(again);
  REQUIRE(again->ok());
  CHECK((**again).bytes == "7 rings 0");
}

TEST_CASE("a delivery takes effect once and returns its result, despite crashes") {
  simulated_node_options options;
  options.seed = GENERATE(range(1, 40));
  tally_fixture node{options};
  auto request = node.command(one, tally::increase_other{two, 4});
  request.deadline = node.clock.steady_now() + milliseconds{1000};
  node.send(request);
  // The seed is the number of steps before the crash. A synced decision continues after the
  // restart.
  std::uint64_t steps = options.seed;
  while (steps-- > 0 && node.step()) {
  }
  node.crash();
  node.start();
  node.advance(milliseconds{500});
  if (node.read(one) == "0 rings 0") {
    CHECK(node.read(two) == "0 rings 0");
  } else {
    CHECK(node.read(two) == "4 rings 0");
    CHECK(node.read(one) == "4 rings 0, done 4 rings 0");
  }
}

TEST_CASE("a timer fires once when due, never early") {
  tally_fixture node;
  node.send(one, tally::start_alarm{node.clock.at + milliseconds{1000}});
  node.advance(milliseconds{900});
  CHECK(node.read(one) == "0 rings 0");
  SECTION("while the node is up") { node.advance(milliseconds{300}); }
  SECTION("when the node was down at its time") {
    node.crash();
    node.clock.at = node.clock.at + milliseconds{60000};
    node.start();
    node.advance(milliseconds{200});
  }
  CHECK(node.read(one) == "0 rings 1");
  node.crash();
  node.start();
  node.advance(milliseconds{1000});
  CHECK(node.read(one) == "0 rings 1");
}

TEST_CASE("a cancelled or moved timer does not fire at its old time") {
  tally_fixture node;
  node.send(one, tally::start_alarm{node.clock.at + milliseconds{1000}});
  if (GENERATE(false, true)) {
    node.crash();
    node.start();
  }
  SECTION("disarmed") { node.send(one, tally::stop_alarm{}); }
  SECTION("moved") { node.send(one, tally::start_alarm{node.clock.at + milliseconds{100000}}); }
  node.advance(milliseconds{3000});
  CHECK(node.read(one) == "0 rings 0");
}

TEST_CASE("a failing entity answers with an error and reloads without data loss") {
  tally_fixture node;
  node.send(one, tally::increase{2});
  CHECK(node.send(one, tally::throw_exception{}) == "internal");
  CHECK(node.send(one, tally::increase{1}) == "3 rings 0");
  CHECK(node.counters.actor_failures == 1);
}

TEST_CASE("entities are evicted when memory is short and reload identically") {
  simulated_node_options options;
  options.limits.memory_bytes = 20000;
  tally_fixture node{options};
  for (int round = 0; round < 3; ++round)
    for (int n = 0; n < 200; ++n) node.send(numbered(n), tally::increase{n + 1});
  node.run();
  CHECK(node.counters.entity_evictions > 300);
  CHECK(node.counters.entities_loaded_bytes <= 4 * 20000);
  for (int n = 0; n < 200; ++n)
    CHECK(node.read(numbered(n)) == std::to_string(3 * (n + 1)) + " rings 0");
}

TEST_CASE("a query for a missing entity leaves nothing loaded") {
  tally_fixture node;
  for (int n = 0; n < 50; ++n) node.read(numbered(n));
  node.run();
  CHECK(node.counters.entities_loaded == 0);
}

TEST_CASE("index rows follow the state, and lists include all acknowledged changes") {
  tally_fixture node;
  for (int i = 0; i < 3; ++i) node.send(one, tally::increase{10});
  const auto totals = node.rows_of("totals", one.slot);
  REQUIRE(totals.size() == 1);
  CHECK(totals.front().key == "30");
  CHECK(node.rows_of("increases", one.slot).size() == 3);
}

TEST_CASE("pushes are sent in commit order, after the commit") {
  tally_fixture node;
  for (int i = 0; i < 5; ++i) node.send(one, tally::increase{1});
  REQUIRE(node.pushed.size() == 5);
  for (std::uint64_t i = 0; i < 5; ++i) CHECK(node.pushed[i].sequence == i + 1);
}

TEST_CASE("the same seed gives the same run") {
  auto trace = [] {
    simulated_node_options options;
    options.seed = 11;
    tally_fixture node{options};
    for (int n = 0; n < 20; ++n) node.send(numbered(n), tally::increase_other{two, n});
    node.advance(milliseconds{500});
    return node.read(two) + " after " + std::to_string(node.commits());
  };
  CHECK(trace() == trace());
}

TEST_CASE("queries also evict idle entities") {
  simulated_node_options options;
  options.limits.memory_bytes = 20000;
  tally_fixture node{options};
  for (int n = 0; n < 100; ++n) node.send(numbered(n), tally::increase{1});
  node.crash();
  node.start();
  for (int n = 0; n < 100; ++n) node.read(numbered(n));
  CHECK(node.counters.entities_loaded_bytes <= 20000 + 4096);
}
