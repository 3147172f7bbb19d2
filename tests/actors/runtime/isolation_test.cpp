// A kind of entity that fails or is stuck does not hold up the other kinds of its partition.

#include "tests/support/tally_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

enum class misbehaviour { none, throws, never_replies };
misbehaviour current_ailment = misbehaviour::none;

/// A tally of a second kind, whose commands suffer from `current_ailment`.
class ailing_tally final : public loaded_entity {
 public:
  result<packed_decision> decide(std::string_view command, const context& ctx) override {
    if (current_ailment == misbehaviour::throws) throw std::runtime_error("broken");
    if (current_ailment == misbehaviour::none) return tally_->decide(command, ctx);
    return tally_->decide(tally::packed_command(tally::wait_for_total{}), ctx);
  }
  result<answer> ask(std::string_view query, const context& ctx) const override {
    return tally_->ask(query, ctx);
  }
  void apply_event(std::string_view event) override { tally_->apply_event(event); }
  void restore(std::string_view snapshot) override { tally_->restore(snapshot); }
  std::string snapshot() const override { return tally_->snapshot(); }

 private:
  std::unique_ptr<loaded_entity> tally_ = tally::kind().make_entity();
};

const entity_kind* find_tally_or_ailing_kind(kind_prefix prefix) {
  static const entity_kind ailing{.prefix = "ail",
                                  .name = "ailing",
                                  .make_entity = []() -> std::unique_ptr<loaded_entity> {
                                    return std::make_unique<ailing_tally>();
                                  }};
  return prefix == ailing.prefix ? &ailing : find_tally_kind(prefix);
}

entity_id ailing(int number, slot_number slot = 0) {
  return {"ail", slot, numbered(number).unique};
}

struct two_kinds : simulated_node {
  explicit two_kinds(misbehaviour first, simulated_node_options options = {})
      : simulated_node(find_tally_or_ailing_kind, options) {
    current_ailment = first;
    start();
  }
  /// Returns the tally's text, the name of the problem, or "waits". No time passes.
  std::string execute(const entity_id& to, const tally::command& what = tally::increase{}) {
    request_envelope request;
    request.to = to;
    request.body = tally::packed_command(what);
    const auto outcome = response_to(std::move(request));
    if (!outcome) return "waits";
    return *outcome ? (*outcome)->bytes : std::string{code_row_of(outcome->problem().code).name};
  }
};

}  // namespace

TEST_CASE("a kind that keeps failing costs one failure a second, and recovers", "[isolation]") {
  two_kinds node{misbehaviour::throws};
  for (int i = 0; i < 100; ++i) {
    CHECK(node.execute(ailing(i)) == (i < 5 ? "internal" : "overloaded"));
    CHECK(node.execute(numbered(i)) == "1 rings 0");
  }
  CHECK(node.execute(numbered(0), tally::increase_other{ailing(100)}) == "2 rings 0");
  node.run();
  CHECK(node.counters.actor_failures.load() == 5);
  node.advance(circuit_breaker::pause);
  for (int i = 5; i < 100; ++i) node.execute(ailing(i));
  CHECK(node.counters.actor_failures.load() == 6);

  current_ailment = misbehaviour::none;
  node.advance(milliseconds{5000});
  CHECK(node.execute(ailing(100)) == "2 rings 0");  // the delivery has arrived, once
}

TEST_CASE("entities that keep failing do not pause their healthy kind", "[isolation]") {
  two_kinds node{misbehaviour::none};
  for (int i = 0; i < 10; ++i) {
    CHECK(node.execute(numbered(i), tally::throw_exception{}) == "internal");
    CHECK(node.execute(numbered(100 + i)) == "1 rings 0");
  }
  for (int i = 0; i < 100; ++i) node.execute(numbered(i % 10), tally::throw_exception{});
  CHECK(node.counters.actor_failures.load() == 10 * circuit_breaker::failures_max);
  CHECK(node.execute(numbered(100)) == "2 rings 0");
}

TEST_CASE("failing timers do not starve later ones, and fire after a repair", "[isolation]") {
  two_kinds node{misbehaviour::none};
  const auto due = node.clock.now() + milliseconds{100};
  for (int i = 0; i <= timers::fired_max; ++i) node.execute(ailing(i), tally::start_alarm{due});
  node.execute(numbered(0), tally::start_alarm{due + milliseconds{1}});
  node.run();  // timers fire once their rows are applied
  current_ailment = misbehaviour::throws;
  node.advance(milliseconds{500});
  CHECK(node.execute(numbered(0)) == "1 rings 1");
  CHECK(node.counters.actor_failures.load() == timers::fired_max);

  current_ailment = misbehaviour::none;
  node.advance(milliseconds{3000});
  for (int i = 0; i <= timers::fired_max; ++i) CHECK(node.execute(ailing(i)) == "1 rings 1");
}

TEST_CASE("a kind that fills a partition's queue leaves the others a share", "[isolation]") {
  simulated_node_options options;
  options.limits.pending_requests_max = 32;
  two_kinds node{misbehaviour::never_replies, options};
  for (int i = 0; i < 40; ++i) CHECK(node.execute(ailing(i)) == (i < 32 ? "waits" : "overloaded"));
  for (int i = 0; i < 40; ++i) CHECK(node.execute(numbered(i)) == "1 rings 0");
  for (int i = 0; i < 3; ++i)
    CHECK(node.execute(numbered(i), tally::wait_for_total{}) == (i < 2 ? "waits" : "overloaded"));
}

TEST_CASE("deliveries to a stuck kind do not delay other deliveries", "[isolation]") {
  constexpr slot_number elsewhere = slots_max - 1;
  simulated_node_options options;
  options.limits.outbox_in_flight = 1;
  two_kinds node{misbehaviour::never_replies, options};
  node.execute(numbered(0), tally::increase_other{ailing(1, elsewhere)});
  node.execute(numbered(0), tally::increase_other{numbered(1, elsewhere)});
  node.run();
  CHECK(node.execute(numbered(1, elsewhere)) == "2 rings 0");
}
