#pragma once
/// A queue from many producing threads to one consumer, which takes everything queued at once. Used
/// by the log writer and the applier. Actors only add to it, because `take` blocks.

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>
#include <vector>

namespace resalehub {

template <class Work>
class work_queue {
 public:
  template <class Given>
  void add(Given&& work, bool is_urgent = true) {
    bool must_wake = false;
    {
      std::lock_guard lock(mutex_);
      must_wake = queue_.empty() || (is_urgent && !has_urgent_work_);
      has_urgent_work_ = has_urgent_work_ || is_urgent;
      queue_.emplace_back(std::forward<Given>(work));
    }
    if (must_wake) wake_.notify_one();
  }

  bool has_work() {
    std::lock_guard lock(mutex_);
    return !queue_.empty();
  }

  /// Tells the consumer to stop: `take` returns false as soon as the queue is empty.
  void close() {
    {
      std::lock_guard lock(mutex_);
      closed_ = true;
    }
    wake_.notify_one();
  }

  /// Waits until there is work and moves all of it to `taken`, whose old contents are dropped and
  /// whose memory is reused. Returns false if the queue is closed and empty. Work that is not
  /// urgent is taken no sooner than `interval` after this call.
  bool take(std::vector<Work>& taken, std::chrono::milliseconds interval = {}) {
    taken.clear();
    std::unique_lock lock(mutex_);
    if (interval.count() > 0)
      wake_.wait_for(lock, interval, [this] { return has_urgent_work_ || closed_; });
    wake_.wait(lock, [this] { return !queue_.empty() || closed_; });
    has_urgent_work_ = false;
    std::swap(taken, queue_);
    return !taken.empty();
  }

 private:
  std::mutex mutex_;
  std::condition_variable wake_;
  std::vector<Work> queue_;
  bool has_urgent_work_ = false;
  bool closed_ = false;
};

}  // namespace resalehub
