// The compact forms of rows, and what their readers still see.

#include <catch2/catch.hpp>

#include "actors/runtime/host/outbox.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "tests/support/tally_fixture.hpp"

namespace resalehub::testing {
namespace {

struct chained_tallies : simulated_node {
  chained_tallies() : simulated_node(find_tally_kind) { start(); }

  answer ask(request_mode mode, std::string body, const request_id& id = {}) {
    auto outcome = response_to({.to = subject, .mode = mode, .id = id, .body = std::move(body)});
    REQUIRE((outcome && outcome->ok()));
    return **outcome;
  }
  /// Makes two decisions of the subject, with one event each, in one log entry.
  answer run_chain(const std::string& key) {
    return ask(request_mode::keyed, tally::packed_command(tally::increase_other{numbered(2), 1}),
               derive_request_id("test", key));
  }
  inspected inspect(const inspection_request& wanted) {
    return *decode_any_format<inspected>(ask(request_mode::inspect, packed(wanted)).bytes);
  }
  void restart() {
    advance(milliseconds{500});
    crash();
    start();
  }

  const tally::tally_id subject = numbered(1);
};

}  // namespace

TEST_CASE("an entity's decisions in one log entry share a row, and it needs no record") {
  chained_tallies node;
  node.run_chain("first");
  node.run_chain("second");
  node.restart();
  CHECK(node.rows_stored(family::records) == 0);
  CHECK(node.rows_stored(family::events) == 4);  // for six decisions of two entities
  CHECK(node.ask(request_mode::query, tally::packed_read()).bytes ==
        "2 rings 0, done 1 rings 0, done 2 rings 0");
}

TEST_CASE("history and time travel show each decision of a shared row") {
  chained_tallies node;
  const auto first = node.run_chain("first");
  node.run_chain("second");
  node.restart();
  const auto again = node.run_chain("first");
  CHECK(again.replayed);
  CHECK(again.bytes == first.bytes);
  for (std::uint64_t after = 0; after < 4; ++after) {
    const auto events = node.inspect({.after = after, .events_max = 10}).events;
    REQUIRE(events.size() == 4 - after);
    CHECK(events.front().version == after + 1);
    CHECK(events.front().decision == after + 1);
    CHECK(events.front().type == (after % 2 == 0 ? "increased" : "noted"));
    CHECK(events.front().cause == (after % 2 == 0 ? 0 : after));
    CHECK(node.inspect({.after = after, .events_max = 1}).more == (after < 3));
  }
  CHECK(node.inspect({.as_of = 1}).shown.text == R"("1 rings 0")");
  CHECK(node.inspect({.as_of = 3}).shown.text == R"("2 rings 0, done 1 rings 0")");
}

TEST_CASE("a snapshot between the decisions of one log entry loses and repeats no event") {
  chained_tallies node;
  const std::string word(GENERATE(1u, 3000u), 'w');  // the long one makes a snapshot due
  const auto earlier = GENERATE(0, 1, 3);
  node.run();
  const auto send_now = [&](const tally::command& c) {
    node.send({.to = node.subject,
               .body = tally::packed_command(c),
               .deadline = node.clock.steady_now() + milliseconds{1000}});
  };
  for (int i = 0; i < earlier; ++i) send_now(tally::increase{1});
  send_now(tally::store_word{word});
  for (int i = earlier; i < 4; ++i) send_now(tally::increase{1});
  node.restart();
  CHECK(node.rows_stored(family::events) < 5);
  CHECK(node.rows_stored(family::records) == (word.size() > 1 ? 1 : 0));
  const auto found = node.ask(request_mode::query, tally::packed_read());
  CHECK(found.bytes == "4 rings 0, " + word);
  CHECK(found.version == 5);
}

TEST_CASE("an idempotent delivery stores no record, whether it is accepted or refused") {
  tally_fixture node;
  const shared_partition_map map{node.partitions()};
  const auto by = GENERATE(1, -1);
  const bool is_idempotent = GENERATE(false, true);
  const auto outcome =
      node.response_to(make_delivery_request(keys::outbox_key(0, numbered(1), 1),
                                             {.to = numbered(2),
                                              .command = tally::packed_command(tally::increase{by}),
                                              .tag = {},
                                              .is_idempotent = is_idempotent},
                                             map));
  REQUIRE(outcome);
  CHECK(outcome->ok() == (by > 0));
  node.advance(milliseconds{500});
  CHECK(node.rows_stored(family::requests) == (is_idempotent ? 0 : 1));
}

TEST_CASE("the caller of a port gets every answer but the one that it ignores") {
  queued_call call{.port = "mail", .key = {}, .request = {}, .tag = "receipt"};
  CHECK(tag_of_answer(call, std::string{}) == "receipt");
  call.ignored_answer = "sent";
  CHECK(tag_of_answer(call, std::string{"sent"}).empty());
  CHECK(tag_of_answer(call, std::string{"failed"}) == "receipt");
  CHECK(tag_of_answer(call, problem{code::not_found, "sent"}) == "receipt");
}

}  // namespace resalehub::testing
