#pragma once
/// Limits the time that the checks of files and replicas take together, to half a percent for each
/// worker of the node. A step takes longer while the processor or the disk is busy, so the checks
/// then slow down further. Any thread.

#include <algorithm>
#include <atomic>

#include "base/ports.hpp"

namespace resalehub {

class check_budget {
 public:
  check_budget(const clock_port& clock, std::uint32_t workers) : clock_(clock), workers_(workers) {}

  bool allows_step() const { return clock_.monotonic_us() >= next_step_at_us_; }

  /// Returns `step()`, and puts off the following steps.
  template <class Step>
  auto spend(Step step) {
    const auto start = clock_.monotonic_us();
    auto outcome = step();
    const auto pause =
        std::min((clock_.monotonic_us() - start) * pause_factor / workers_, pause_us_max);
    auto next = next_step_at_us_.load();
    while (!next_step_at_us_.compare_exchange_weak(next, std::max(next, start) + pause)) {
    }
    return outcome;
  }

 private:
  static constexpr std::int64_t pause_factor = 200;
  static constexpr std::int64_t pause_us_max = 60'000'000;  ///< the process may have been suspended

  const clock_port& clock_;
  const std::int64_t workers_;
  std::atomic<std::int64_t> next_step_at_us_{INT64_MIN};
};

}  // namespace resalehub
