#pragma once
/// Turns the symptoms of a node into its state over time. A symptom must last for a moment before
/// it counts. After it has ended, the node recovers for a while, and twice as long after each
/// relapse. Part of `health_watch`.

#include "cluster/node/health/diagnosis.hpp"

namespace resalehub {

class probation {
 public:
  static constexpr milliseconds first_length{10'000};
  static constexpr milliseconds length_max{320'000};
  /// A node that stays well for so long starts with `first_length` again.
  static constexpr milliseconds memory{600'000};

  /// Returns the symptom if it counts, `recovering` during the probation, and `none` otherwise.
  symptom update(const symptom& found, steady_instant now);
  /// Ends a recovery from bad links. Call it if most nodes were away, and so were the reason.
  void forgive_links();

  /// Returns true while the result may change without a new symptom. Call `update` on every tick.
  bool is_watching() const { return seen_since_.has_value(); }
  bool is_suspect(steady_instant now) const { return is_own_fault_ || now < suspect_until_; }

 private:
  std::optional<steady_instant> seen_since_;
  bool is_own_fault_ = false;  ///< of the current symptom, even if that does not count yet
  milliseconds length_ = first_length;
  std::optional<steady_instant> ends_at_;  ///< of the running or the last probation
  steady_instant suspect_until_{};
  symptom last_;
};

}  // namespace resalehub
