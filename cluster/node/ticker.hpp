#pragma once
/// Calls a function again and again on a thread of its own, with a fixed pause before each call.
/// The destructor waits for a running call. A delayed message of CAF would wake three threads for
/// each call, which was a sixth of the processor time of an idle node.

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
