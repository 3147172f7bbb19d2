#pragma once
/// Keeps a rehearsal to 1 % of the processor while other programs use more than half of it. A low
/// priority is not enough: the rehearsal would still delay the short steps of each request. After
/// half an hour of pauses it makes no more, so that it ends in time. One thread at a time.

#include <sys/types.h>

#include <optional>
#include "base/ports.hpp"

namespace resalehub {

class gentle_pace {
 public:
  explicit gentle_pace(const clock_port& clock) : clock_(clock) {}

  /// Returns how long to pause for the work since the last call. `child` may be 0.
  milliseconds next_pause(pid_t child);
  /// Stops or continues the child. Call it every few milliseconds.
  void throttle(pid_t child);

 private:
  void look_at_machine();

  const clock_port& clock_;
  milliseconds used_{0};  ///< processor time of this process and its child
  milliseconds pauses_left_ = std::chrono::minutes{30};
  bool is_machine_busy_ = true;
  steady_instant looked_at_{};
  std::optional<milliseconds> others_used_;  ///< until `looked_at_`
  std::optional<steady_instant> stopped_until_;
};

}  // namespace resalehub
