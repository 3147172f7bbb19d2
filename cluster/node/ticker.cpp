#include "cluster/node/ticker.hpp"

#include <utility>

#include "base/this_thread.hpp"

namespace resalehub {

ticker::ticker(const char* thread_name, milliseconds pause, std::function<void()> on_tick)
    : thread_([thread_name, pause, on_tick = std::move(on_tick), stop = stop_.get_future()] {
        name_thread(thread_name);
        while (stop.wait_for(pause) == std::future_status::timeout) on_tick();
      }) {}

}  // namespace resalehub
