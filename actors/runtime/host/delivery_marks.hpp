#pragma once
/// The row in which a partition records how far the deliveries of the cluster have ended
/// (idempotency_expiry.hpp). The numbers are those of `idempotency_day_of`. A partition that has
/// never needed the row has none, which means 0 for each. Values, any thread.

#include <cstdint>
#include <string_view>

#include "base/described.hpp"

namespace resalehub {

/// Has one row. A scan asks the leader to advance its marks, and gets those that are committed.
inline constexpr std::string_view delivery_marks_index = "delivery_marks";

struct delivery_marks {
  /// No delivery that this partition has or will have belongs to an earlier day.
  std::uint32_t sent_before = 0;
  /// The same holds for all partitions, so the records of earlier days may be gone.
  std::uint32_t ended_before = 0;
  /// The latest day of a delivery whose reply was deferred. A later leader stores that reply.
  std::uint32_t deferred = 0;
};
RESALEHUB_DESCRIBE(delivery_marks, sent_before, ended_before, deferred)

}  // namespace resalehub
