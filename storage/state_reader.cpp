#include "storage/state_reader.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "base/this_thread.hpp"

namespace resalehub {
namespace {

class state_reader_threads final : public state_reader {
 public:
  state_reader_threads(const state_store& store, int threads) : store_(store) {
    for (int n = 0; n < threads; ++n) threads_.emplace_back([this] { run(); });
  }

  ~state_reader_threads() override {
    {
      const std::lock_guard lock(mutex_);
      closed_ = true;
    }
    wake_.notify_all();
    for (auto& thread : threads_) thread.join();
  }

  bool may_contain(family column_family, std::string_view key) override {
    return store_.may_contain(column_family, key);
  }

  void submit(read_function read) override {
    {
      const std::lock_guard lock(mutex_);
      queue_.push_back(std::move(read));
    }
    wake_.notify_one();
  }

 private:
  void run() {
    name_thread("state reader");
    while (const auto read = take_next_read()) read(store_);
  }

  /// Waits for a read. Returns an empty function when the reader is closed.
  read_function take_next_read() {
    std::unique_lock lock(mutex_);
    wake_.wait(lock, [this] { return closed_ || !queue_.empty(); });
    if (closed_) return {};
    auto read = std::move(queue_.front());
    queue_.pop_front();
    return read;
  }

  const state_store& store_;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<read_function> queue_;
  bool closed_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace

std::unique_ptr<state_reader> make_state_reader(const state_store& store, int threads) {
  return std::make_unique<state_reader_threads>(store, threads);
}

}  // namespace resalehub
