// Retries of requests: during the first attempt, after it, after a crash and after days.

#include <catch2/catch.hpp>

#include "tests/support/tally_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

const auto counted = numbered(1);

}  // namespace

TEST_CASE("a repeated idempotency key returns the same response and takes effect once") {
  tally_fixture node;
  const auto first = node.response_to(node.keyed(counted, tally::increase{3}, "k"));
  REQUIRE(first->ok());
  CHECK_FALSE((**first).replayed);
  SECTION("at once") {}
  SECTION("when the record is applied") { node.run(); }
  SECTION("after a crash") {
    node.crash();
    node.start();
  }
  SECTION("after a day less a minute") { node.clock.at = node.clock.at + milliseconds{86340000}; }
  SECTION("after a day less a minute and a crash") {
    node.run();
    node.clock.at = node.clock.at + milliseconds{86340000};
    node.crash();
    node.start();
  }
  SECTION("on the next day, when others have been recorded on it") {
    node.clock.at = node.clock.at + milliseconds{86340000};
    node.response_to(node.keyed(counted, tally::increase{1}, "another"));
    node.response_to(node.keyed(counted, tally::increase{-1}, "back"));
    node.run();
  }
  const auto again = node.response_to(node.keyed(counted, tally::increase{3}, "k"));
  REQUIRE(again->ok());
  CHECK((**again).replayed);
  CHECK((**again).bytes == (**first).bytes);
  CHECK((**again).version == (**first).version);
  CHECK(node.read(counted) == "3 rings 0");
}

TEST_CASE("a retry of a running request gets the same response, marked as a replay") {
  tally_fixture node;
  const auto sink = std::make_shared<recording_sink>();
  const auto send = [&](std::uint64_t ticket, int by) {
    auto request = node.keyed(counted, tally::increase{by}, "k");
    request.ticket = ticket;
    request.sink = sink;
    request.deadline = node.clock.steady_now() + milliseconds{1000};
    node.send(std::move(request));
  };
  SECTION("a decision") {
    for (const auto ticket : {1, 2, 3}) send(ticket, 4);
    node.run();
    REQUIRE(sink->all.size() == 3);
    for (auto& [ticket, outcome] : sink->all) {
      REQUIRE(outcome.ok());
      CHECK(outcome->bytes == "4 rings 0");
      CHECK(outcome->replayed == (ticket != 1));
    }
  }
  SECTION("a refusal") {
    for (const auto ticket : {1, 2}) send(ticket, -4);
    node.run();
    REQUIRE(sink->all.size() == 2);
    for (auto& [ticket, outcome] : sink->all) {
      CHECK(outcome.problem().code == code::insufficient_stock);
      CHECK(outcome.problem().replayed == (ticket != 1));
    }
  }
}

TEST_CASE("a refused delivery stays refused when repeated, also after a crash") {
  tally_fixture node;
  auto request = node.keyed(counted, tally::increase{-1}, "delivery");
  request.record_refusal = true;
  CHECK(node.response_to(request)->problem().code == code::insufficient_stock);
  CHECK(node.send(counted, tally::increase{5}) == "5 rings 0");
  SECTION("at once") {}
  SECTION("after a crash") {
    node.crash();
    node.start();
  }
  const auto again = node.response_to(request);
  CHECK(again->problem().code == code::insufficient_stock);
  CHECK(again->problem().replayed);
  CHECK(node.read(counted) == "5 rings 0");
  // The refusal of a client's request is not stored: a retry is decided again.
  const auto client_request = node.keyed(counted, tally::increase{-6}, "request");
  CHECK(node.response_to(client_request)->problem().code == code::insufficient_stock);
  CHECK(node.send(counted, tally::increase{5}) == "10 rings 0");
  CHECK(node.response_to(client_request)->ok());
}

TEST_CASE("idempotency records are deleted after two days, in batches") {
  simulated_node_options options;
  options.limits.idempotency_records_erased_max = 7;
  tally_fixture node(options);
  const auto send_all = [&](const std::string& name, int many) {
    for (int i = 0; i < many; ++i)
      CHECK(node.response_to(node.keyed(counted, tally::increase{1}, name + std::to_string(i)))
                ->ok());
  };
  send_all("old", 20);
  node.clock.at = node.clock.at + milliseconds{86'400'000};
  send_all("young", 5);
  node.advance(milliseconds{1000});
  CHECK(node.rows_stored(family::requests) == 25);
  node.clock.at = node.clock.at + milliseconds{86'400'000};
  // The partitions first confirm that their deliveries have ended.
  for (int ticks = 0; ticks < 30 && node.rows_stored(family::requests) == 25; ++ticks)
    node.advance(milliseconds{100});
  CHECK(node.rows_stored(family::requests) == 18);
  node.advance(milliseconds{1000});
  CHECK(node.rows_stored(family::requests) == 5);
}

TEST_CASE("a retry reads a response that is stored in a row") {
  tally_fixture node;
  const auto first = node.response_to(node.keyed(counted, tally::store_word{"moss"}, "k"));
  REQUIRE(first->ok());
  CHECK((**first).bytes == "the word moss");
  SECTION("at once") {}
  SECTION("when the record is applied") { node.run(); }
  SECTION("after a crash") {
    node.crash();
    node.start();
  }
  const auto again = node.response_to(node.keyed(counted, tally::store_word{"moss"}, "k"));
  REQUIRE(again->ok());
  CHECK((**again).replayed);
  CHECK((**again).created);
  CHECK((**again).bytes == (**first).bytes);
  CHECK((**again).version == (**first).version);
  CHECK(node.rows_of("words", counted.slot).size() == 1);
}

TEST_CASE("a retry during a deferred reply gets exactly that reply") {
  simulated_node_options options;
  options.seed = GENERATE(range(1, 20));
  options.limits.memory_bytes = 1;
  tally_fixture node{options};
  CHECK_FALSE(node.response_to(node.keyed(counted, tally::wait_for_total{}, "w")));
  node.crash();
  node.start();
  node.run();
  // The partition sends both requests to the entity before it processes the first response.
  auto increase = node.command(counted, tally::increase{7});
  increase.deadline = node.clock.steady_now() + milliseconds{10000};
  node.send(increase);
  const auto again = node.response_to(node.keyed(counted, tally::wait_for_total{}, "w"));
  REQUIRE(again);
  REQUIRE(again->ok());
  CHECK((**again).bytes == "7 rings 0");
  node.run();
  CHECK((**node.response_to(node.keyed(counted, tally::wait_for_total{}, "w"))).bytes ==
        "7 rings 0");
  CHECK(node.counters.entities_loaded == 0);
}
