#pragma once
/// Calls a function again and again on a thread of its own, with a fixed pause before each call.
/// The destructor waits for a running call. It wakes fewer threads than a delayed message of CAF.

#include <functional>
#include <future>
#include <thread>

#include "base/time.hpp"

namespace resalehub {

class ticker {
 public:
  ticker(const char* thread_name, milliseconds pause, std::function<void()> on_tick);
  ~ticker() { stop_.set_value(); }

 private:
  std::promise<void> stop_;
  std::jthread thread_;
};

}  // namespace resalehub
