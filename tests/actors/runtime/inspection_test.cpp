#include "actors/runtime/inspection/inspection.hpp"

#include <catch2/catch.hpp>

#include "actors/runtime/inspection/causal_trace.hpp"
#include "tests/support/simulated_node.hpp"
#include "tests/support/tally.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

const entity_kind* tallies(kind_prefix prefix) {
  return prefix == tally::kind().prefix ? &tally::kind() : nullptr;
}

const tally::tally_id inspected_tally{0, derive_ulid("tally", "1")};

struct inspection_fixture : simulated_node {
  inspection_fixture() : simulated_node(tallies) { start(); }

  void execute(const tally::command& c) {
    request_envelope request;
    request.to = inspected_tally;
    request.body = tally::packed_command(c);
    auto outcome = response_to(std::move(request));
    REQUIRE(outcome);
    REQUIRE(outcome->ok());
  }
  result<answer> send_inspection(std::string body) {
    request_envelope request;
    request.to = inspected_tally;
    request.mode = request_mode::inspect;
    request.body = std::move(body);
    auto outcome = response_to(std::move(request));
    REQUIRE(outcome);
    return *outcome;
  }
  inspected inspect(const inspection_request& wanted = {}) {
    auto response = send_inspection(packed(wanted));
    REQUIRE(response.ok());
    auto read = decode_any_format<inspected>(response->bytes);
    REQUIRE(read.ok());
    return *read;
  }
};

}  // namespace

TEST_CASE("a missing entity and an unreadable request show nothing") {
  inspection_fixture node;
  auto response = node.send_inspection(packed(inspection_request{}));
  REQUIRE_FALSE(response.ok());
  CHECK(response.problem().code == code::not_found);
  node.execute(tally::increase{1});
  response = node.send_inspection("not a packed inspection");
  REQUIRE_FALSE(response.ok());
  CHECK(response.problem().code == code::malformed_request);
}

TEST_CASE("inspection shows an entity's state and timers without changing it") {
  inspection_fixture node;
  node.execute(tally::increase{5});
  const instant due{node.clock.at.unix_ms + 60'000};
  node.execute(tally::start_alarm{due});
  for (int times = 0; times < 2; ++times) {
    const auto seen = node.inspect();
    CHECK(seen.id == static_cast<entity_id>(inspected_tally));
    CHECK(seen.kind == "tally");
    CHECK(seen.version == 2);
    CHECK(seen.state.text.starts_with(R"({"total":5,)"));
    REQUIRE(seen.timers.size() == 1);
    CHECK(seen.timers.front().due == due);
    CHECK(seen.events.empty());
    CHECK_FALSE(seen.more);
  }
}

TEST_CASE("the history is complete up to the shown version, also paged and after a crash") {
  inspection_fixture node;
  for (int i = 1; i <= 5; ++i) node.execute(tally::increase{i});
  const auto check_all = [&] {
    const auto seen = node.inspect({0, 100});
    REQUIRE(seen.events.size() == 5);
    CHECK_FALSE(seen.more);
    for (std::uint64_t i = 0; i < 5; ++i) {
      CHECK(seen.events[i].version == i + 1);
      CHECK(seen.events[i].type == "increased");
      CHECK(seen.events[i].fields.text == R"({"by":)" + std::to_string(i + 1) + "}");
      CHECK_FALSE(seen.events[i].by.has_value());
    }
  };
  check_all();
  const auto part = node.inspect({2, 2});
  REQUIRE(part.events.size() == 2);
  CHECK(part.events.front().version == 3);
  CHECK(part.more);
  CHECK_FALSE(node.inspect({4, 2}).more);
  node.crash();
  node.start();
  check_all();
}

TEST_CASE("inspection shows the state and the history as of an earlier event") {
  inspection_fixture node;
  for (int i = 1; i <= 5; ++i) node.execute(tally::increase{i});
  const auto seen = node.inspect({.events_max = 100, .as_of = 3});
  CHECK(seen.state.text.starts_with(R"({"total":6,)"));
  CHECK(seen.events.size() == 3);
  CHECK_FALSE(seen.more);
  CHECK(node.inspect({.as_of = 5}).state.text == node.inspect().state.text);
  CHECK_FALSE(node.send_inspection(packed(inspection_request{.as_of = 6})).ok());
}

TEST_CASE("a trace follows the stored causes, whatever the clocks say") {
  const entity_id sender = tally::tally_id{0, derive_ulid("tally", "sender")};
  const entity_id receiver = inspected_tally;
  entity_histories histories;
  histories[sender].events = {{.at = instant{20}, .type = "cause", .decision = 1},
                              {.at = instant{9}, .type = "unrelated", .decision = 2}};
  histories[receiver].events = {
      {.at = instant{10}, .by = sender, .type = "effect", .decision = 1, .cause = 1},
      {.at = instant{21}, .by = sender, .type = "unknown", .decision = 2}};
  std::string tree;
  for (const auto& one : trace_decisions(receiver, histories))
    tree += std::string(one.depth, '>') + one.events.at(0) + ' ';
  CHECK(tree == "cause >effect unknown ");
}
