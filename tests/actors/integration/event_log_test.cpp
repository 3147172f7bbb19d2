#include "actors/integration/event_log.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::event_log {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_log = given<state, command, event, query>;
using numbers = std::vector<std::uint64_t>;

const auto ann = nth<user_id>(1);
const auto self = event_log_of(ann);
const entity_id first = nth<cart_id>(1);
const entity_id second = nth<cart_id>(2);

append_events from(std::uint16_t partition, const numbers& positions, const char* type = "a.b") {
  append_events c{.partition = partition, .events = {}};
  for (const auto position : positions)
    c.events.push_back(
        {.type = type, .entity = ann, .at = noon, .data = "{}", .position = position});
  return c;
}
receive_answer answer_of(const entity_id& subscriber) {
  return {.tag = to_text(subscriber), .value = {}};
}
given_log with_subscribers() {
  return {self, {subscribed{first, {}}, subscribed{second, {"a.*"}}}};
}

numbers sent_to(const entity_id& subscriber, const command_outcome<state, event>& outcome) {
  numbers seqs;
  for (const auto& one : outcome.effects<send>()) {
    if (one.to != subscriber) continue;
    std::variant<receive_events> received;
    REQUIRE(unpack(one.command, received));
    for (const auto& e : std::get<0>(received).events) seqs.push_back(e.seq);
  }
  return seqs;
}

}  // namespace

TEST_CASE("only the runtime appends to an event log, and only its user reads it", "[feed]") {
  given_log{self}.when(ann, from(0, {1})).refused(code::not_found);
  CHECK(given_log{self}.ask(nth<user_id>(2), read_last_seq{}).problem().code == code::not_found);
}

TEST_CASE("an event log numbers each event of each partition once", "[feed]") {
  const auto log = given_log{self}.after(runtime_caller, from(3, {5, 9}));
  log.when(runtime_caller, from(3, {5})).then();
  log.when(runtime_caller, from(3, {5, 9, 12}))
      .then(appended{.partition = 3, .position = 12, .last_seq = 3});
  log.when(runtime_caller, from(4, {5, 9}))
      .then(appended{.partition = 4, .position = 9, .last_seq = 4});
}

TEST_CASE("subscribers get their next events when all have answered", "[feed]") {
  auto log = with_subscribers();
  CHECK(sent_to(second, log.when(runtime_caller, from(0, {1}))) == numbers{1});
  log.after(runtime_caller, from(0, {1})).after(runtime_caller, from(0, {2}, "c.d"));
  CHECK(sent_to(first, log.when(runtime_caller, from(0, {3}))).empty());
  CHECK(sent_to(first, log.when(self, answer_of(first))).empty());
  log.after(runtime_caller, from(0, {3})).after(self, answer_of(first));
  const auto last = log.when(self, answer_of(second));
  CHECK(sent_to(first, last) == numbers{2, 3});
  CHECK(sent_to(second, last) == numbers{3});
  CHECK(last.state().waiting.empty());
}

TEST_CASE("an event log queues a limited number of events", "[feed]") {
  const given_log log{self, {forwarded{1}, queued{std::vector<feed_event>(waiting_events_max)}}};
  log.when(runtime_caller, from(0, {1})).refused(code::overloaded);
}

TEST_CASE("a subscriber that no longer exists is unsubscribed", "[feed]") {
  auto gone = answer_of(first);
  gone.refused = problem{code::not_found, "removed"};
  with_subscribers()
      .after(runtime_caller, from(0, {1}))
      .when(self, gone)
      .then(delivered{}, unsubscribed{first});
}

TEST_CASE("the log of a deleted account records only the positions of further events", "[feed]") {
  auto log = with_subscribers();
  log.when(ann, erase_person{ann}).refused(code::not_found);
  log.after(self, erase_person{ann}).when(self, erase_person{ann}).then();
  const auto late = log.when(runtime_caller, from(3, {5}));
  late.then(appended{.partition = 3, .position = 5, .last_seq = 1});
  CHECK(late.effects<store_row>().empty());
  CHECK(sent_to(first, late).empty());
}

TEST_CASE("golden bytes of event log events decode", "[feed]") {
  check_golden<event>("event_log",
                      {appended{1, 2, 3}, queued{from(0, {1}).events}, forwarded{2}, delivered{},
                       subscribed{first, {"a.*"}}, unsubscribed{first}, closed{}});
}

}  // namespace resalehub::event_log
