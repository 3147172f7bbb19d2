#pragma once
/// Limits how many new connections begin in a second, which keeps processor time free for the open
/// ones. Beyond that rate, a connection waits only if its address has had more than an equal share.
/// So the waiting connections of one address delay nobody else. One thread.

#include <algorithm>
#include <chrono>
#include <string>
#include <unordered_map>

#include "base/time.hpp"

namespace resalehub {

class connection_pace {
 public:
  explicit connection_pace(std::size_t per_second) : per_second_(per_second) {}

  /// Counts a new connection, and returns for how long it must wait.
  milliseconds take_turn(const std::string& address, steady_instant now) {
    if (now >= second_ends_at_) start_second(now);
    auto& own = by_address_[address];
    const auto turn = own / share();
    if (turn < turns_max) ++own;
    if (++total_ <= per_second_ || turn == 0) return {};
    return (second_ends_at_ - now) + std::chrono::seconds{std::min(turn, turns_max) - 1};
  }

 private:
  static constexpr std::size_t turns_max = 10;

  std::size_t share() const {
    return std::max<std::size_t>(per_second_ / std::max<std::size_t>(by_address_.size(), 1), 1);
  }

  void start_second(steady_instant now) {
    const auto seconds = static_cast<std::size_t>((now - second_ends_at_).count() / 1000) + 1;
    const auto begun = seconds * share();
    second_ends_at_ = now + std::chrono::seconds{1};
    std::erase_if(by_address_, [&](const auto& one) { return one.second <= begun; });
    total_ = 0;
    for (auto& [address, count] : by_address_) total_ += (count -= begun);
  }

  std::size_t per_second_;
  std::size_t total_ = 0;
  /// The connections that have begun in this second, or wait.
  std::unordered_map<std::string, std::size_t> by_address_;
  steady_instant second_ends_at_ = {};
};

}  // namespace resalehub
