#include "bench/crowd.hpp"

#include <sys/epoll.h>
#include <unistd.h>

#include <algorithm>
#include <stdexcept>

#include "bench/connection.hpp"

namespace resalehub::bench {
namespace {

constexpr int silence_ms_max = 30'000;
/// A generator that is behind still reads responses after so many requests.
constexpr std::uint64_t burst_max = 256;

class crowd_run {
 public:
  crowd_run(const std::vector<endpoint>& to, const crowd_plan& plan, const crowd_script& what)
      : plan_(plan), script_(what), numbers_(plan.connections), free_(to.size()) {
    connections_.reserve(plan.connections);
    for (std::size_t i = 0; i < plan.connections; ++i) {
      connections_.emplace_back(connect_to(to[i % to.size()]));
      epoll_event event{.events = EPOLLIN, .data = {.u64 = i}};
      ::epoll_ctl(epoll_, EPOLL_CTL_ADD, connections_.back().socket(), &event);
      free_[i % to.size()].push_back(i);
    }
  }
  ~crowd_run() { ::close(epoll_); }

  std::uint64_t run() {
    const auto begin_ns = now_ns();
    std::uint64_t due = 0, offered = 0;
    for (double passed_s = 0; passed_s < plan_.seconds;) {
      due = static_cast<std::uint64_t>(passed_s * plan_.per_s);
      for (const auto last = std::min(due, offered + burst_max); offered < last;) send(offered++);
      receive(offered < due ? 0 : 1);
      passed_s = static_cast<double>(now_ns() - begin_ns) / 1e9;
    }
    while (waiting_ > 0)
      if (!receive(silence_ms_max)) throw std::runtime_error("the server does not respond");
    return due - sent_;
  }

 private:
  void send(std::uint64_t number) {
    auto& free = free_[number % free_.size()];
    if (free.empty()) return;
    auto& one = connections_[free.back()];
    numbers_[free.back()] = number;
    free.pop_back();
    one.out.clear();
    script_.ask(number, one.out);
    one.send_now();
    ++sent_;
    ++waiting_;
  }

  /// Returns false if nothing has arrived.
  bool receive(int wait_ms) {
    std::array<epoll_event, 2 * burst_max> events;
    const int count = ::epoll_wait(epoll_, events.data(), events.size(), wait_ms);
    for (int i = 0; i < count; ++i) {
      const auto which = events[static_cast<std::size_t>(i)].data.u64;
      reply answer;
      if (!connections_[which].receive(answer)) continue;
      --waiting_;
      free_[which % free_.size()].push_back(which);
      script_.take(numbers_[which], answer);
    }
    return count != 0;
  }

  const crowd_plan& plan_;
  const crowd_script& script_;
  const int epoll_ = ::epoll_create1(EPOLL_CLOEXEC);
  std::vector<connection> connections_;
  std::vector<std::uint64_t> numbers_;          ///< of the request on each connection
  std::vector<std::vector<std::size_t>> free_;  ///< the connections of each endpoint
  std::uint64_t sent_ = 0, waiting_ = 0;
};

}  // namespace

std::uint64_t run_crowd(const std::vector<endpoint>& to, const crowd_plan& plan,
                        const crowd_script& what) {
  return crowd_run(to, plan, what).run();
}

}  // namespace resalehub::bench
