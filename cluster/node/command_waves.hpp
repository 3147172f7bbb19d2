#pragma once
/// Lets the commands of a partition start in small waves. Commands that start together also end
/// together, so without waves a burst would become one log entry, and the worker would idle while
/// that is synced and answered. With waves, the next one is decided meanwhile. Used by the
/// partition's actor only, which limits the number of waiting commands.

#include <deque>
#include <utility>

#include "actors/runtime/request.hpp"

namespace resalehub {

class command_waves {
 public:
  static constexpr std::size_t wave_size = 16;

  /// Returns true if the request may start now. Otherwise moves it to the waiting commands.
  bool start_or_hold(request_envelope& request) {
    const bool is_command =
        request.mode == request_mode::command || request.mode == request_mode::keyed;
    if (!is_command || (waiting_.empty() && ++started_ <= wave_size)) return true;
    waiting_.push_back(std::move(request));
    return false;
  }

  /// Ends the running wave, and calls `start` for the commands of the next one, in their order.
  template <class Start>
  void start_next_wave(Start start) {
    for (started_ = 0; started_ < wave_size && !waiting_.empty(); ++started_) {
      auto request = std::move(waiting_.front());
      waiting_.pop_front();
      start(std::move(request));
    }
  }

  bool has_waiting_commands() const { return !waiting_.empty(); }

 private:
  std::size_t started_ = 0;
  std::deque<request_envelope> waiting_;
};

}  // namespace resalehub
