#include "actors/runtime/actor_scheduler.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/policy/unprofiled.hpp>
#include <caf/scheduler/coordinator.hpp>
#include <utility>

namespace resalehub {
namespace {

/// After this many messages, an actor goes to the end of the queue.
constexpr std::size_t messages_per_run_max = 256;

thread_local deferred_wakeup* innermost_deferred_wakeup = nullptr;

/// The functions that `caf::scheduler::coordinator` and its workers call.
struct run_queue_policy : caf::policy::unprofiled {
  struct coordinator_data : run_queue {
    explicit coordinator_data(caf::scheduler::abstract_coordinator*) {}
  };
  struct worker_data {
    explicit worker_data(caf::scheduler::abstract_coordinator*) {}
    bool is_added = false;
  };

  static run_queue& queue_of(auto* worker) { return worker->parent()->data(); }

  void central_enqueue(auto* coordinator, caf::resumable* job) { coordinator->data().push(job); }
  void external_enqueue(auto* worker, caf::resumable* job) { queue_of(worker).push(job); }
  void internal_enqueue(auto* worker, caf::resumable* job) { queue_of(worker).push(job); }
  void resume_job_later(auto* worker, caf::resumable* job) { queue_of(worker).push(job); }
  caf::resumable* dequeue(auto* worker) {
    if (!std::exchange(worker->data().is_added, true)) queue_of(worker).add_worker();
    return queue_of(worker).pop();
  }
  void before_shutdown(auto* worker) { queue_of(worker).remove_worker(); }
  void foreach_resumable(auto*, auto) {}
  void foreach_central_resumable(auto* coordinator, auto release) {
    // Releasing an actor may send messages to others.
    for (auto left = coordinator->data().take_all(); !left.empty();
         left = coordinator->data().take_all())
      for (auto* job : left) release(job);
  }
};

}  // namespace

void run_queue::push(caf::resumable* actor) {
  std::unique_lock lock(mutex_);
  actors_.push_back(actor);
  auto* deferred = innermost_deferred_wakeup;
  if (deferred != nullptr && (deferred->queue_ == nullptr || deferred->queue_ == this))
    deferred->queue_ = this;
  else wake_if_needed(std::move(lock));
}

void run_queue::add_worker() {
  const std::lock_guard lock(mutex_);
  ++awake_;
}

caf::resumable* run_queue::pop() {
  std::unique_lock lock(mutex_);
  while (actors_.empty()) {
    --awake_;
    ++sleeping_;
    wakeup_.wait(lock, [this] { return unused_wakeups_ > 0; });
    --unused_wakeups_;
  }
  auto* actor = actors_.front();
  actors_.pop_front();
  wake_if_needed(std::move(lock));
  return actor;
}

void run_queue::remove_worker() {
  std::unique_lock lock(mutex_);
  --awake_;
  wake_if_needed(std::move(lock));
}

std::deque<caf::resumable*> run_queue::take_all() {
  const std::lock_guard lock(mutex_);
  return std::exchange(actors_, {});
}

std::size_t run_queue::sleeping_workers() {
  const std::lock_guard lock(mutex_);
  return sleeping_;
}

void run_queue::wake_if_needed(std::unique_lock<std::mutex> lock) {
  if (sleeping_ == 0 || actors_.size() <= awake_) return;
  --sleeping_;
  ++awake_;
  ++unused_wakeups_;
  lock.unlock();  // first, or the woken worker would wait for the mutex
  wakeup_.notify_one();
}

deferred_wakeup::deferred_wakeup() : outer_(std::exchange(innermost_deferred_wakeup, this)) {}

deferred_wakeup::~deferred_wakeup() {
  innermost_deferred_wakeup = outer_;
  if (queue_ != nullptr) queue_->wake_if_needed(std::unique_lock{queue_->mutex_});
}

caf::actor_system_config& configure_scheduler(caf::actor_system_config& config, int workers) {
  config.module_factories.emplace_back([](caf::actor_system& system) {
    return caf::scheduler::coordinator<run_queue_policy>::make(system, {});
  });
  config.set("scheduler.max-threads", static_cast<std::size_t>(workers));
  config.set("scheduler.max-throughput", messages_per_run_max);
  return config;
}

}  // namespace resalehub
