#pragma once
/// Threads with a bounded queue, for computations that would stall an event loop. Coroutines of any
/// loop may use one pool.

#include <atomic>
#include <boost/asio/thread_pool.hpp>

#include "gateway/server/await_callback.hpp"

namespace resalehub {

class worker_pool {
 public:
  /// `jobs_max` limits the jobs that wait or run.
  worker_pool(std::size_t threads, std::size_t jobs_max) : jobs_max_(jobs_max), threads_(threads) {}

  /// Runs `work` and resumes the caller on its loop. Returns false at once if the queue is full.
  task<bool> run(std::function<void()> work) {
    if (jobs_.fetch_add(1) >= jobs_max_) {
      jobs_.fetch_sub(1);
      co_return false;
    }
    const callback_starter start = [&](const std::function<void()>& resume) {
      boost::asio::post(threads_, [this, &work, resume] {
        work();
        jobs_.fetch_sub(1);
        resume();
      });
    };
    co_await await_callback(start);
    co_return true;
  }

 private:
  const std::size_t jobs_max_;
  std::atomic<std::size_t> jobs_{0};
  boost::asio::thread_pool threads_;
};

}  // namespace resalehub
