#pragma once
/// The clocks of a simulated node, derived from virtual time. Faults make the wall clock jump,
/// drift and stop. The monotonic clock drifts, too, but never goes back or stops. One thread.

#include "base/ports.hpp"
#include "tests/simulation/timeline.hpp"

namespace resalehub::simulation {

/// The wall-clock time at which each run begins: half a minute before midnight (UTC), because
/// idempotency records are stored by day.
inline constexpr std::int64_t run_began_unix_ms = 1'770'076'770'000;

class node_clock final : public clock_port {
 public:
  static constexpr std::int64_t drift_per_million_max = 1'000;

  explicit node_clock(const timeline& time) : time_(time) {}

  instant now() const override;
  std::int64_t monotonic_us() const override;

  /// Moves the wall clock forward or back, also while it is frozen.
  void jump(milliseconds by);
  /// Like `jump`, for time that really passes, so `correct` keeps it.
  void skip(milliseconds by);
  void advance_monotonic(milliseconds by) { monotonic_ns_ += by.count() * millisecond_ns; }
  void drift(std::int64_t per_million);
  void freeze();
  /// Continues from the time at which the clock was frozen.
  void thaw();
  /// Sets the right time and ends the drift, as a time server does.
  void correct();

 private:
  /// What the clock counts, with its drift, in the time since `since`.
  virtual_ns elapsed(virtual_ns since) const;
  /// Adds the time counted so far, before the rate changes.
  void update_base();

  const timeline& time_;
  virtual_ns base_at_ = 0;       ///< the virtual time of the following two values
  virtual_ns wall_ns_ = 0;       ///< since the run began
  virtual_ns monotonic_ns_ = 0;  ///< since the run began
  virtual_ns skipped_ns_ = 0;
  std::int64_t drift_per_million_ = 0;
  bool frozen_ = false;
};

}  // namespace resalehub::simulation
