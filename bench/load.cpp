#include "bench/load.hpp"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <chrono>
#include <deque>
#include <stdexcept>
#include <vector>

#include "bench/connection.hpp"

namespace resalehub::bench {

std::int64_t now_ns() {
  return std::chrono::duration_cast<std::chrono::nanoseconds>(
             std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

// -- latency --------------------------------------------------------------------------------------

std::size_t latency_histogram::bucket_of(std::uint64_t value) {
  const int width = std::bit_width(value | 1);
  if (width <= fine_bits) return value;
  const int shift = width - fine_bits - 1;
  return (static_cast<std::size_t>(shift + 1) << fine_bits) +
         ((value >> shift) & ((1u << fine_bits) - 1));
}

std::uint64_t latency_histogram::middle_of(std::size_t bucket) {
  const auto row = bucket >> fine_bits, column = bucket & ((1u << fine_bits) - 1);
  if (row == 0) return column;
  return ((column + (1u << fine_bits)) << (row - 1)) + ((1ull << (row - 1)) >> 1);
}

void latency_histogram::record(std::int64_t took_ns) {
  ++buckets_[bucket_of(static_cast<std::uint64_t>(std::max<std::int64_t>(took_ns, 0)))];
  ++count_;
}

void latency_histogram::add(const latency_histogram& other) {
  for (std::size_t i = 0; i < buckets_.size(); ++i) buckets_[i] += other.buckets_[i];
  count_ += other.count_;
}

double latency_histogram::quantile_us(double share) const {
  const auto wanted = static_cast<std::uint64_t>(share * static_cast<double>(count_));
  std::uint64_t below = 0;
  for (std::size_t i = 0; i < buckets_.size(); ++i) {
    below += buckets_[i];
    if (below > wanted) return static_cast<double>(middle_of(i)) / 1000;
  }
  return 0;
}

// -- sockets --------------------------------------------------------------------------------------

int connect_to(const endpoint& to, std::uint32_t from) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(to.port);
  ::inet_pton(AF_INET, to.address.c_str(), &address.sin_addr);
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (socket < 0) throw std::runtime_error("no socket is left: raise `ulimit -n`");
  sockaddr_in own{};
  own.sin_family = AF_INET;
  own.sin_addr.s_addr = htonl(from);
  if (from != 0 && ::bind(socket, reinterpret_cast<const sockaddr*>(&own), sizeof own) != 0) {
    ::close(socket);
    throw std::runtime_error("a client cannot have a loopback address of its own");
  }
  if (::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
    ::close(socket);
    throw std::runtime_error("nothing listens on port " + std::to_string(to.port));
  }
  const int on = 1;
  ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  return socket;
}

namespace {

constexpr std::int64_t time_limit_ns = 30'000'000'000;  ///< for one response

/// The connections of a run and its results.
class load_run {
 public:
  load_run(const std::vector<endpoint>& to, const load_plan& plan, const script& what)
      : script_(what), epoll_(::epoll_create1(EPOLL_CLOEXEC)) {
    clients_.reserve(plan.connections);
    for (std::size_t i = 0; i < plan.connections; ++i) {
      clients_.emplace_back(connect_to(to[i % to.size()], plan.client_address));
      epoll_event event{.events = EPOLLIN, .data = {.u64 = i}};
      ::epoll_ctl(epoll_, EPOLL_CTL_ADD, clients_.back().socket(), &event);
    }
    timed_ = plan.measured_s > 0;
    if (plan.per_s > 0) interval_ns_ = static_cast<std::int64_t>(1e9 / plan.per_s);
    begin_ns_ = now_ns() + static_cast<std::int64_t>(plan.warm_up_s * 1e9);
    end_ns_ = begin_ns_ + static_cast<std::int64_t>(plan.measured_s * 1e9);
  }
  ~load_run() { ::close(epoll_); }

  load_outcome run();

 private:
  void ask(std::size_t which);
  int ask_in_turn();
  void take(std::size_t which);
  void check_time_limit() const;

  const script& script_;
  int epoll_;
  std::vector<connection> clients_;
  std::size_t waiting_ = 0;
  bool timed_ = false;
  std::int64_t begin_ns_ = 0, end_ns_ = 0;
  std::int64_t interval_ns_ = 0, next_ns_ = now_ns();
  std::deque<std::size_t> resting_;  ///< the connections that wait for their turn
  load_outcome outcome_;
};

void load_run::ask(std::size_t which) {
  auto& one = clients_[which];
  one.out.clear();
  if (!script_.ask(which, one.out)) return;
  one.send_now();
  ++waiting_;
}

void load_run::take(std::size_t which) {
  reply answer;
  auto& one = clients_[which];
  if (!one.receive(answer)) return;
  if (answer.status == 503) {
    ++outcome_.repeats;
    if (answer.took_ns > time_limit_ns) throw std::runtime_error("the server always answers 503");
    one.send_again();
    return;
  }
  one.stop_waiting();
  --waiting_;
  ++outcome_.all_answers;
  const auto now = now_ns();
  if (now >= begin_ns_ && (!timed_ || now < end_ns_)) {
    ++outcome_.answers;
    outcome_.latency.record(answer.took_ns);
  }
  script_.take(which, answer);
  if (!timed_ || now < end_ns_) interval_ns_ == 0 ? ask(which) : resting_.push_back(which);
}

/// Sends the requests that are due. Returns the milliseconds until the next one.
int load_run::ask_in_turn() {
  for (; !resting_.empty(); resting_.pop_front(), next_ns_ += interval_ns_) {
    if (const auto left = next_ns_ - now_ns(); left > 0)
      return static_cast<int>(left / 1'000'000) + 1;
    ask(resting_.front());
  }
  return 1000;
}

void load_run::check_time_limit() const {
  const auto now = now_ns();
  for (const auto& one : clients_)
    if (one.waiting() && now - one.sent_ns() > time_limit_ns)
      throw std::runtime_error("the server has not answered a request");
}

load_outcome load_run::run() {
  std::array<epoll_event, 256> events;
  for (std::size_t i = 0; i < clients_.size(); ++i) resting_.push_back(i);
  for (;;) {
    if (timed_ && now_ns() >= end_ns_) resting_.clear();
    const int wait_ms = ask_in_turn();
    if (waiting_ == 0 && resting_.empty()) break;
    const int count = ::epoll_wait(epoll_, events.data(), events.size(), wait_ms);
    for (int i = 0; i < count; ++i) take(events[static_cast<std::size_t>(i)].data.u64);
    if (count <= 0) check_time_limit();
  }
  outcome_.seconds = static_cast<double>((timed_ ? end_ns_ : now_ns()) - begin_ns_) / 1e9;
  return outcome_;
}

}  // namespace

load_outcome run_load(const endpoint& to, const load_plan& plan, const script& what) {
  return run_load(std::vector{to}, plan, what);
}

load_outcome run_load(const std::vector<endpoint>& to, const load_plan& plan, const script& what) {
  return load_run(to, plan, what).run();
}

}  // namespace resalehub::bench
