// Tests of a cluster whose partitions are asleep (cluster/node/idle_partitions.hpp).

#include <catch2/catch.hpp>

#include "tests/simulation/kit/test_cluster.hpp"
#include "tests/simulation/workloads/alarm_entity.hpp"

using namespace resalehub;
using namespace resalehub::simulation;

namespace {

constexpr std::uint32_t partition_count = 12;
const alarms::alarm_id bell{20'000, derive_ulid("bell")};

class idle_cluster : public test_cluster {
 public:
  explicit idle_cluster(std::uint64_t seed)
      : test_cluster({.seed = seed, .partitions = partition_count}) {
    register_kind(alarms::kind());
    start_cluster();
    run_for(milliseconds{30'000});  // the controller spreads replicas and leaderships
  }

  node_actors& node(machine_number at) { return cluster().at(at).running->actors(); }
  template <class Metric>
  std::uint64_t sum_of(Metric runtime_metrics::*metric) {
    std::uint64_t sum = 0;
    for (const auto machine : {1u, 2u, 3u}) sum += (node(machine).metrics().*metric).load();
    return sum;
  }
  std::size_t partitions_led_without(machine_number lost) {
    std::size_t led = 0;
    for (const auto machine : {lost % 3 + 1, (lost + 1) % 3 + 1})
      for (const auto& leads : node(machine).shared_context().leads) led += leads.load();
    return led;
  }
};

}  // namespace

TEST_CASE("an idle cluster sends no heartbeats and keeps its leaders") {
  idle_cluster idle(GENERATE(1, 2, 3));
  const auto messages = idle.sum_of(&runtime_metrics::messages_sent);
  const auto elections = idle.sum_of(&runtime_metrics::elections);
  idle.run_for(milliseconds{60'000});
  // The heartbeats of one partition, with their responses, would be 40 further messages a second.
  CHECK(idle.sum_of(&runtime_metrics::messages_sent) - messages < 60 * 80);
  CHECK(idle.sum_of(&runtime_metrics::elections) == elections);
}

TEST_CASE("an idle cluster sleeps again after its first retention sweep") {
  idle_cluster idle(1);
  idle.run_for(std::chrono::minutes{11});
  const auto messages = idle.sum_of(&runtime_metrics::messages_sent);
  idle.run_for(milliseconds{60'000});
  CHECK(idle.sum_of(&runtime_metrics::messages_sent) - messages < 60 * 80);
}

TEST_CASE("sleeping partitions replace a lost leader without waiting for a request") {
  const std::uint64_t seed = GENERATE(range(10u, 16u));
  idle_cluster idle(seed);
  const machine_number lost = seed % 3 + 1;
  REQUIRE(idle.partitions_led_without(lost) < partition_count);
  if (seed % 2 == 0) idle.stop_machine(lost);
  else idle.pause_machine(lost, milliseconds{10'000});  // its connections stay open
  idle.run_until(
      "all partitions have a leader",
      [&] { return idle.partitions_led_without(lost) == partition_count; }, milliseconds{800});
}

/// The limit is that of docs/internals/performance.md: 400 ms, and 150 each for the missing entry
/// and the sleep. It has no time for slow disks or late messages.
TEST_CASE("a follower that slept through the last entry does not hold up the election") {
  idle_cluster idle(GENERATE(range(40u, 52u)));
  idle.cluster().make_steady();
  const auto leader = idle.leader_of(bell);
  const machine_number sleeper = leader % 3 + 1, successor = sleeper % 3 + 1;
  idle.run_for(milliseconds{50 * GENERATE(0, 2)});  // since the last announcement
  idle.disconnect({leader}, {sleeper}, milliseconds{10'000});
  const alarms::command set{alarms::set_alarm{1, milliseconds{60'000}}};
  REQUIRE(idle.execute(bell, set, {.machine = leader}));
  idle.pause_machine(leader, milliseconds{10'000});
  const auto& leads = idle.node(successor).shared_context().leads[idle.partition_of(bell)];
  idle.run_until(
      "the follower with the entry leads", [&] { return leads.load(); }, milliseconds{700});
}

TEST_CASE("sleeping leaders report a follower that has become silent") {
  idle_cluster idle(20);
  REQUIRE(idle.node(1).metrics().leaderships.load() > 0);
  idle.pause_machine(2, milliseconds{10'000});
  idle.run_for(milliseconds{2'000});
  const auto& metrics = idle.node(1).metrics();
  CHECK(metrics.members_silent.load() >= metrics.leaderships.load());
}

TEST_CASE("sleeping leaders report a follower whose disk is too full for entries") {
  idle_cluster idle(21);
  idle.node(2).set_disk_space_level(disk_space_level::exhausted);
  idle.run_until(
      "a follower is reported", [&] { return idle.node(1).metrics().members_silent.load() > 0; },
      milliseconds{2'000});
}

TEST_CASE("a timer of a sleeping partition fires on time") {
  idle_cluster idle(30);
  REQUIRE(idle.execute(bell, alarms::command{alarms::set_alarm{1, milliseconds{20'000}}}));
  idle.run_for(milliseconds{25'000});
  alarms::state state;
  REQUIRE(unpack(idle.query(bell, alarms::query{alarms::read{}})->bytes, state));
  REQUIRE(state.firings.size() == 1);
  CHECK(state.firings[0].at - state.firings[0].due < milliseconds{200});
}
