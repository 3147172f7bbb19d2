#pragma once
/// Decides which of CAF's workers runs an actor, and when a worker is woken. All workers take the
/// actors from one queue, the oldest first, so a tick never waits long behind busy actors. Waking a
/// thread costs more than most messages, so a worker is woken only when more actors wait than
/// workers are awake. A light load thus stays on one worker, however many there are.

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>

namespace caf {
class actor_system_config;
class resumable;
}  // namespace caf

namespace resalehub {

/// The actors that have messages and wait for a worker. Any thread.
class run_queue {
 public:
  void push(caf::resumable* actor);

  /// A worker calls this before its first `pop`, and `remove_worker` after its last one.
  void add_worker();
  /// Waits until the queue has an actor.
  caf::resumable* pop();
  void remove_worker();

  /// Returns the actors that no worker has taken.
  std::deque<caf::resumable*> take_all();
  std::size_t sleeping_workers();

 private:
  friend class deferred_wakeup;
  void wake_if_needed(std::unique_lock<std::mutex> lock);

  std::mutex mutex_;
  std::condition_variable wakeup_;
  std::deque<caf::resumable*> actors_;
  std::size_t awake_ = 0;  ///< includes the workers that are being woken
  std::size_t sleeping_ = 0;
  std::size_t unused_wakeups_ = 0;
};

/// While this object exists, messages from its thread wake no worker; its destructor does. Without
/// it, a worker that is woken by the first of several messages interrupts the sender for each one.
/// The thread must not wait for an actor meanwhile.
class deferred_wakeup {
 public:
  deferred_wakeup();
  deferred_wakeup(const deferred_wakeup&) = delete;
  deferred_wakeup& operator=(const deferred_wakeup&) = delete;
  ~deferred_wakeup();

 private:
  friend class run_queue;
  deferred_wakeup* const outer_;
  run_queue* queue_ = nullptr;
};

/// Makes the actor system of this configuration run its actors from a `run_queue`.
caf::actor_system_config& configure_scheduler(caf::actor_system_config& config, int workers);

}  // namespace resalehub
