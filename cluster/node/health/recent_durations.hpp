#pragma once
/// The last few measurements of a duration, in microseconds. A node judges itself by `at_least` and
/// announces `at_most`, so a change that hits all nodes makes none of them look slower than its
/// peers. A plain value.

#include <algorithm>
#include <cstdint>
#include <vector>

namespace resalehub {

class recent_durations {
 public:
  static constexpr std::size_t kept = 5;

  void add(std::int64_t duration_us) {
    if (values_.size() == kept) values_.erase(values_.begin());
    values_.push_back(duration_us);
  }
  void clear() { values_.clear(); }
  bool empty() const { return values_.empty(); }

  // These four return 0 without measurements.
  std::int64_t median() const { return empty() ? 0 : nth_shortest((values_.size() - 1) / 2); }
  /// Stays low even if most of the measurements were delayed.
  std::int64_t second_shortest() const {
    return empty() ? 0 : nth_shortest(values_.size() > 2 ? 1 : 0);
  }
  std::int64_t at_least() const {
    return values_.size() > kept / 2 ? std::min(median(), values_.back()) : 0;
  }
  std::int64_t at_most() const { return empty() ? 0 : std::max(median(), values_.back()); }

 private:
  std::int64_t nth_shortest(std::size_t index) const {
    auto sorted = values_;
    std::ranges::sort(sorted);
    return sorted[index];
  }

  std::vector<std::int64_t> values_;  ///< the oldest first
};

}  // namespace resalehub
