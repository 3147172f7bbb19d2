#include "actors/runtime/host/clock_guard.hpp"

#include <catch2/catch.hpp>

namespace resalehub {
namespace {

using namespace std::chrono_literals;

constexpr milliseconds a_month = std::chrono::days{30};

clock_voters first_nodes(std::size_t count) {
  clock_voters voters;
  for (std::uint32_t peer = 2; peer <= count; ++peer) voters.peers.insert(peer);
  return voters;
}

/// The guard of node 1, with a system clock that the test moves.
class guarded_node final : private clock_port {
 public:
  explicit guarded_node(std::size_t nodes, milliseconds wrong_by = 0ms)
      : offset(wrong_by),
        guard(*this, {.skew_max = 30s, .jump_hold = 1h}, first_nodes(nodes), metrics_) {}

  instant true_time() const { return instant{1'800'000'000'000} + elapsed_; }
  void run_for(milliseconds time) {
    elapsed_ += time;
    guard.update();
  }
  void receive(std::uint32_t peer, milliseconds wrong_by = 0ms, bool has_jumped = false) {
    guard.on_reading(peer, clock_reading{.wall = true_time() + wrong_by, .has_jumped = has_jumped});
  }

  milliseconds offset;

 private:
  instant now() const override { return true_time() + offset; }
  std::int64_t monotonic_us() const override { return elapsed_.count() * 1000; }

  milliseconds elapsed_{0};
  metric_list metrics_;

 public:
  clock_guard guard;
};

}  // namespace

TEST_CASE("a clock that starts behind the stored time holds until it is corrected") {
  guarded_node node{1, -a_month};
  const auto stored = node.true_time() - 10min;
  CHECK(node.guard.resume({stored}) == 0ms);
  CHECK(node.guard.now() == stored);
  CHECK(node.guard.earliest() == node.true_time() - a_month);
  node.offset = 0ms;
  node.run_for(1s);
  CHECK(node.guard.earliest() == node.true_time());
}

TEST_CASE("a hold continues after a crash, unless the clock was corrected meanwhile") {
  const auto jump = GENERATE(values({a_month, -a_month}));
  guarded_node crashed{1};
  crashed.offset = jump;
  crashed.run_for(0s);
  const auto offset = GENERATE_COPY(values({jump, 0ms}));
  guarded_node node{1, offset};
  node.run_for(5min);
  CHECK(node.guard.resume(crashed.guard.make_record()) == 5min);
  CHECK(node.guard.now() - node.guard.earliest() == std::chrono::abs(offset));
}

TEST_CASE("a jump of one clock in a cluster has no effect, even before the next update") {
  const auto jump = GENERATE(values({a_month, -a_month, milliseconds{31s}}));
  guarded_node node{3};
  node.receive(2);
  node.offset = jump;
  CHECK(node.guard.now() == node.true_time());
  CHECK(node.guard.earliest() == node.true_time());

  node.guard.on_disconnected(2);
  node.run_for(2h);
  CHECK(node.guard.state() == clock_state::wrong);
  CHECK(node.guard.now() == node.true_time());
  CHECK_THAT(node.guard.describe_fault(), Catch::Contains(jump > 0ms ? "ahead of" : "behind"));

  node.offset = 0ms;
  node.run_for(50ms);
  CHECK(node.guard.state() == clock_state::right);
  CHECK_FALSE(node.guard.is_holding());
}

TEST_CASE("a node that starts with a wrong clock decides nothing until a majority has a time") {
  guarded_node node{3, a_month};
  node.guard.on_connected(2);
  CHECK(node.guard.state() == clock_state::comparing);
  node.receive(2);
  CHECK(node.guard.state() == clock_state::disputed);
  node.receive(3);
  CHECK(node.guard.state() == clock_state::wrong);
  CHECK(node.guard.now() == node.true_time());
}

TEST_CASE("a clock that no majority has confirmed is not trusted when its last peer leaves") {
  guarded_node node{5, GENERATE(values({-a_month, 0ms}))};
  node.receive(2);
  node.guard.on_disconnected(2);
  node.offset = -a_month;
  node.guard.on_connected(2);
  node.guard.on_disconnected(2);
  CHECK(node.guard.state() == clock_state::disputed);
  SECTION("it is corrected") { node.offset = 0ms; }
  SECTION("another peer agrees with it") { node.receive(3, -a_month); }
  node.run_for(50ms);
  CHECK(node.guard.state() == clock_state::right);
}

TEST_CASE("a confirmed clock stays right beside one wrong peer, and beside late readings") {
  guarded_node node{3};
  node.receive(2);
  node.guard.on_disconnected(2);
  node.receive(3, a_month);
  node.run_for(1min);
  CHECK(node.guard.state() == clock_state::right);

  node.receive(2, -5min);
  node.receive(3, -5min);
  node.run_for(1s);
  CHECK(node.guard.now() == node.true_time());
  node.receive(2);
  node.run_for(1min);
  CHECK(node.guard.state() == clock_state::right);
}

TEST_CASE("a clock that creeps away in small steps is outvoted") {
  guarded_node node{3};
  for (int step = 0; step < 10; ++step) {
    node.receive(2);
    node.receive(3);
    node.offset += 20s;
    node.run_for(5s);
  }
  CHECK(node.guard.state() == clock_state::wrong);
  CHECK(node.guard.now() <= node.true_time() + 30s);
}

TEST_CASE(
    "after a jump of a single node, deadlines are set by the later and fired by the earlier time") {
  const auto jump = GENERATE(values({a_month, -a_month}));
  guarded_node node{1};
  node.offset = jump;
  for (const auto time : {0min, 1min, 58min}) {
    if (time > 0min) node.run_for(time);
    CHECK(node.guard.now() == node.true_time() + std::max(jump, 0ms));
    CHECK(node.guard.earliest() == node.true_time() + std::min(jump, 0ms));
  }
  CHECK(node.guard.is_holding());
  CHECK(node.guard.state() == clock_state::right);

  SECTION("a correction ends the hold") { node.offset = 0ms; }
  SECTION("the new time is accepted after the hold") { node.run_for(2min); }
  node.run_for(50ms);
  CHECK_FALSE(node.guard.is_holding());
  CHECK(node.guard.now() == node.true_time() + node.offset);
  CHECK(node.guard.earliest() == node.guard.now());
}

TEST_CASE("a jump of most clocks is held until a restarted node has the new time") {
  guarded_node node{3};
  node.receive(2);
  node.offset = a_month;
  node.receive(2, a_month, true);
  CHECK(node.guard.state() == clock_state::right);
  CHECK(node.guard.earliest() == node.true_time());
  CHECK(node.guard.own_reading().has_jumped);

  node.receive(3, a_month, false);
  CHECK(node.guard.earliest() == node.true_time() + a_month);
}

}  // namespace resalehub
