// The gate of admission control before a modelled resource, and the pressures that drive it.

#include <catch2/catch.hpp>
#include <random>
#include <set>

#include "gateway/routing/admission/admission_gate.hpp"
#include "gateway/routing/admission/pressure.hpp"

namespace resalehub {
namespace {

using namespace std::chrono_literals;

struct gate_outcomes {
  std::size_t served = 0;
  std::vector<milliseconds> retry_afters;
  milliseconds longest_wait{};
};

/// A resource that serves `per_s` requests a second in their order. Each then takes `afterwards`
/// more without using it, as for a round trip or a provider.
class modelled_resource final : private clock_port {
 public:
  explicit modelled_resource(std::int64_t per_s, milliseconds afterwards = {})
      : cost_us_(1'000'000 / per_s), afterwards_us_(afterwards.count() * 1000) {}

  void send(gate_outcomes& into, admission_claim claim = {}, std::int64_t weight = 1) {
    claim.arrived_at = steady_now();
    const auto then = [this, &into, claim, weight](std::optional<milliseconds> retry_after) {
      if (retry_after) return into.retry_afters.push_back(*retry_after);
      ++into.served;
      into.longest_wait = std::max(into.longest_wait, steady_now() - claim.arrived_at);
      free_at_us_ = std::max(free_at_us_, now_us_) + cost_us_ * weight;
      ends_us_.insert({free_at_us_ + afterwards_us_, claim.caller, now_us_});
    };
    if (gate.try_enter()) then(std::nullopt);
    else if (const auto refusal = gate.judge(claim)) then(refusal);
    else gate.enqueue(claim, then);
  }

  /// Advances the clock by `time` in steps of 1 ms, and calls `each_ms` after each step.
  void run_for(
      milliseconds time, const std::function<void()>& each_ms = [] {}) {
    for (; time > 0ms; --time) {
      now_us_ += 1000;
      while (!ends_us_.empty() && std::get<0>(*ends_us_.begin()) <= now_us_) {
        const auto [end_us, caller, began_us] = ends_us_.extract(ends_us_.begin()).value();
        if (caller != 0) gate.charge(caller, began_us);
        gate.leave();
      }
      if (now_us_ % 25'000 == 0) gate.adjust(static_cast<double>(delay().count()) / 10);
      each_ms();
    }
  }
  gate_outcomes offer(int per_ms, milliseconds time) {
    auto& outcomes = kept_.emplace_back();
    run_for(time, [&] {
      for (int i = 0; i < per_ms; ++i) send(outcomes);
    });
    return outcomes;
  }
  milliseconds delay() const {
    return milliseconds{std::max<std::int64_t>(free_at_us_ - now_us_, 0) / 1000};
  }

 private:
  instant now() const override { return {}; }
  std::int64_t monotonic_us() const override { return now_us_; }

  const std::int64_t cost_us_, afterwards_us_;
  std::int64_t now_us_ = 1'000'000, free_at_us_ = 0;
  std::multiset<std::tuple<std::int64_t, std::uint64_t, std::int64_t>> ends_us_;
  std::deque<gate_outcomes> kept_;

 public:
  admission_gate gate{*this, 64, 5s};
};

}  // namespace

TEST_CASE("a burst of 500 waits and is served, also by a slow node", "[admission]") {
  modelled_resource node{GENERATE(125, 4000)};
  gate_outcomes burst;
  for (int i = 0; i < 500; ++i) node.send(burst);
  node.run_for(5s);
  CHECK(burst.served == 500);
}

TEST_CASE("below the capacity nothing is refused, however long requests take", "[admission]") {
  modelled_resource node{5000, GENERATE(0ms, 600ms, 2000ms, 4000ms)};
  const auto outcomes = node.offer(4, 20s);
  CAPTURE(outcomes.longest_wait.count());
  CHECK(outcomes.retry_afters.size() == 0);
  CHECK(outcomes.served == 80'000);
}

TEST_CASE("a crowd leaves the rate as it is and the waits short", "[admission]") {
  modelled_resource node{2000, GENERATE(0ms, 2000ms)};
  const int per_ms = GENERATE(3, 6, 20);
  node.offer(per_ms, 6s);
  const auto crowd = node.offer(per_ms, 10s);
  CHECK(crowd.served > 18'000);
  CHECK(crowd.longest_wait <= 1s);
  CHECK(node.delay() < 200ms);
  node.offer(1, 2s);
  CHECK(node.offer(1, 5s).retry_afters.empty());
}

TEST_CASE("the time to come back grows with the crowd", "[admission]") {
  const auto last_retry_after = [](int per_ms) {
    return modelled_resource{2000}.offer(per_ms, 5s).retry_afters.back();
  };
  CHECK(last_retry_after(3) >= admission_gate::retry_after_min);
  CHECK(last_retry_after(6) > last_retry_after(4) + 2s);
  CHECK(last_retry_after(40) == admission_gate::retry_after_max);
}

TEST_CASE("a caller with few but costly requests waits behind the others", "[admission]") {
  modelled_resource search{1000};
  gate_outcomes costly, visitors;
  std::uint64_t now_ms = 0;
  const auto offer = [&] {
    if (++now_ms % 50 == 0) search.send(costly, {.caller = 1}, 100);  // twice the capacity
    if (now_ms > 20'000 && now_ms % 500 == 0) search.send(visitors, {.caller = now_ms});
  };
  search.run_for(35s, offer);
  CHECK(visitors.retry_afters.empty());
  CHECK(visitors.longest_wait <= 200ms);
  CHECK(costly.served > 300);
}

TEST_CASE("a paced caller rests after its requests, unless they are quick", "[admission]") {
  modelled_resource search{1000};
  const auto [rest_factor, weight, served_min, served_max] =
      GENERATE(table<int, int, std::size_t, std::size_t>(
          {{4, 50, 40, 48}, {0, 50, 190, 202}, {4, 1, 495, 500}}));
  search.gate.set_rest_factor(rest_factor);
  search.gate.start_pacing();
  gate_outcomes own;
  int now_ms = 0;
  search.run_for(10s, [&, cost = weight] {
    if (++now_ms % 20 == 0) search.send(own, {.caller = 1}, cost);
  });
  CHECK(own.served >= served_min);
  CHECK(own.served <= served_max);
  CHECK(search.gate.is_paced() == (weight > 1));
}

TEST_CASE("finishing goes before new work, and that before crawlers", "[admission]") {
  modelled_resource node{2000};
  gate_outcomes payments, purchases, crawlers;
  node.run_for(10s, [&] {
    node.send(crawlers, {.urgency = urgency::background});
    for (int i = 0; i < 5; ++i) node.send(purchases);
    node.send(payments, {.urgency = urgency::finishing});
  });
  CHECK(payments.retry_afters.empty());
  CHECK(payments.longest_wait < 100ms);
  CHECK(purchases.served > 9000);
  CHECK(crawlers.served < 100);
}

TEST_CASE("one busy caller or listing is refused while the others are served", "[admission]") {
  const auto level = GENERATE(urgency::usual, urgency::finishing);
  const int per_ms = GENERATE(2, 10);
  const bool is_caller = GENERATE(true, false);
  modelled_resource node{2000};
  gate_outcomes cause, others;
  std::mt19937_64 hashes;
  node.run_for(10s, [&] {
    for (int i = 0; i < per_ms; ++i)
      node.send(cause, {.urgency = level,
                        .caller = is_caller ? 1 : hashes(),
                        .subject = is_caller ? hashes() : 1});
    node.send(others, {.caller = hashes()});
  });
  CHECK(others.retry_afters.empty());
  CHECK(others.longest_wait < 200ms);
  CHECK(cause.served > 8000);
}

TEST_CASE("made-up payment steps get little more than new purchases do", "[admission]") {
  modelled_resource node{2000};
  gate_outcomes cheaters, honest;
  std::mt19937_64 hashes;
  node.run_for(10s, [&] {
    for (int i = 0; i < 10; ++i)
      node.send(cheaters, {.urgency = urgency::finishing, .caller = 100 * (1 + hashes() % 20)});
    node.send(honest, {.caller = hashes()});
  });
  CHECK(honest.retry_afters.empty());
}

TEST_CASE("no request waits longer than the patience of its gate", "[admission]") {
  modelled_resource stuck{1};
  gate_outcomes outcomes;
  for (int i = 0; i < 100; ++i) stuck.send(outcomes);
  stuck.run_for(5025ms);
  CHECK(stuck.gate.waiting() == 0);
  CHECK(outcomes.served + outcomes.retry_afters.size() == 100);
}

TEST_CASE("requests that hang without a queue hold nobody up", "[admission]") {
  modelled_resource node{4000, 1h};
  gate_outcomes outcomes;
  for (int i = 0; i < 500; ++i) node.send(outcomes);
  node.run_for(1s);
  CHECK(outcomes.served == 500);
}

TEST_CASE("a few full partitions do not slow the node, but a backlog in most does", "[admission]") {
  const auto one_full = pressures_of(
      {.partitions = {{.partition = 0}, {.partition = 1, .queue_us = 900'000}, {.partition = 2}}},
      0ms);
  CHECK(one_full.node.ratio == 0);
  CHECK(one_full.partitions.at(1).ratio > 1);

  const auto applying = pressures_of({.partitions = {{.storage_us = 3'000'000}}}, 0ms);
  CHECK(applying.node.ratio > 1);
  CHECK(applying.node.cause == shortage::disk);
  CHECK(pressures_of({.partitions = {{.follow_up_us = 6'000'000}}}, 0ms).node.ratio > 1);
  CHECK(pressures_of({}, 100ms).node.ratio > 1);
}

TEST_CASE("a partition is full if it stays behind while the others do not", "[admission]") {
  recent_pressure partition, idle_node, busy_node;
  const auto stay_behind = [&](milliseconds time) {
    for (; time > 0ms; time -= 25ms)
      for (auto* one : {&partition, &busy_node}) one->add({.ratio = 50}, 25ms);
  };
  stay_behind(200ms);
  CHECK_FALSE(is_full(partition, idle_node));
  stay_behind(200ms);
  CHECK(is_full(partition, idle_node));
  CHECK_FALSE(is_full(partition, busy_node));
}

}  // namespace resalehub
