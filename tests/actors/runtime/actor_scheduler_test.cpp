#include "actors/runtime/actor_scheduler.hpp"

#include <atomic>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <catch2/catch.hpp>
#include <functional>
#include <latch>
#include <thread>
#include <vector>

namespace resalehub {
namespace {

/// Four sleeping workers. Each one that gets an actor stays busy with it until the test ends.
struct four_workers {
  four_workers() {
    for (int n = 0; n < 4; ++n)
      threads.emplace_back([this] {
        queue.add_worker();
        queue.pop();
        ++busy;
        end.wait();
        queue.remove_worker();
      });
    while (queue.sleeping_workers() < 4) std::this_thread::yield();
  }
  ~four_workers() {
    push(4);
    end.count_down();
  }
  void push(int count) {
    for (int n = 0; n < count; ++n) queue.push(nullptr);
  }
  void await_busy(int count) const {
    while (busy < count) std::this_thread::yield();
  }

  run_queue queue;
  std::atomic<int> busy = 0;
  std::latch end{1};
  std::vector<std::jthread> threads;
};

TEST_CASE_METHOD(four_workers,
                 "a worker is woken only if more actors wait than workers are awake") {
  push(1);
  await_busy(1);
  push(1);
  CHECK(queue.sleeping_workers() == 3);
  push(1);
  await_busy(2);
  push(1);
  CHECK(queue.sleeping_workers() == 2);
}

TEST_CASE_METHOD(four_workers, "a deferred wake-up reaches as many workers as its actors need") {
  {
    const deferred_wakeup together;
    push(8);
    CHECK(queue.sleeping_workers() == 4);
  }
  await_busy(4);
  CHECK(queue.take_all().size() == 4);
}

struct ring_actor final : caf::event_based_actor {
  ring_actor(caf::actor_config& config, std::function<void(int)> given)
      : event_based_actor(config), handle(std::move(given)) {}
  caf::behavior make_behavior() override {
    return {[this](int left) { handle(left); }};
  }
  std::function<void(int)> handle;
};

TEST_CASE("several workers run every message of a ring of actors, and stop") {
  constexpr int laps = 8;
  constexpr int hops = 2000;
  std::atomic<int> handled = 0;
  std::latch finished{laps};
  std::vector<caf::actor> ring(16);
  caf::actor_system_config config;
  caf::actor_system system{configure_scheduler(config, 4)};
  const std::function<void(int)> pass_on = [&](int left) {
    ++handled;
    if (left > 1) caf::anon_send(ring[left % ring.size()], left - 1);
    else finished.count_down();
  };
  for (auto& one : ring) one = system.spawn<ring_actor>(pass_on);
  for (int lap = 0; lap < laps; ++lap) caf::anon_send(ring[lap], hops);
  finished.wait();
  CHECK(handled == laps * hops);
  for (const auto& one : ring) caf::anon_send_exit(one, caf::exit_reason::user_shutdown);
  system.await_all_actors_done();
  ring.clear();
}

}  // namespace
}  // namespace resalehub
