#pragma once
/// The pauses between retries, which double up to a limit. A value, any thread.

#include <algorithm>

#include "base/time.hpp"

namespace resalehub {

struct backoff {
  milliseconds first;
  milliseconds longest;

  /// Returns the pause that follows this many earlier pauses.
  constexpr milliseconds after(std::uint64_t pauses) const {
    auto pause = first;
    for (; pauses > 0 && pause.count() > 0 && pause < longest; --pauses) pause *= 2;
    return std::min(pause, longest);
  }
  /// Returns the pause that follows this one, or `first` after none.
  constexpr milliseconds next(milliseconds pause) const {
    return std::min(std::max(2 * pause, first), longest);
  }
};

}  // namespace resalehub
