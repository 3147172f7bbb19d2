#pragma once
/// The threads that read files of listings. The files of one seller take turns, so a seller
/// occupies at most one thread. Coroutines of any loop may use it.

#include <array>
#include <atomic>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>
#include <vector>

#include "base/id.hpp"
#include "gateway/server/await_callback.hpp"

namespace resalehub {

class import_threads {
 public:
  import_threads() {
    for (std::size_t i = 0; i < queue_count; ++i) queues_.emplace_back(threads_.get_executor());
  }

  /// Runs `work` and resumes the caller on its loop. Does nothing if the seller or the node has too
  /// many files.
  task<void> run(slot_number sellers_slot, const std::function<void()>& work) {
    const auto queue = sellers_slot % queue_count;
    const auto of_node = ++files_;
    const auto of_seller = ++files_by_queue_[queue];
    const callback_starter start = [&](const std::function<void()>& resume) {
      boost::asio::post(queues_[queue], [&work, resume] {
        work();
        resume();
      });
    };
    if (of_node <= files_max && of_seller <= sellers_files_max) co_await await_callback(start);
    --files_by_queue_[queue];
    --files_;
  }

 private:
  static constexpr std::size_t thread_count = 3;
  static constexpr std::size_t queue_count = 1024;  ///< sellers rarely share one
  // Limits for the files that wait or are being read.
  static constexpr std::size_t files_max = 64;
  static constexpr std::size_t sellers_files_max = 16;

  std::atomic<std::size_t> files_{0};
  std::array<std::atomic<std::size_t>, queue_count> files_by_queue_{};
  boost::asio::thread_pool threads_{thread_count};
  std::vector<boost::asio::strand<boost::asio::thread_pool::executor_type>> queues_;
};

}  // namespace resalehub
