#pragma once
/// The marketplace's rules for an order and for a dispute. The gateway takes them from the options;
/// the entity stores them when it is created, so a later change of an option does not affect it.
/// Values, any thread.

#include <cstdint>

#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub::order {

struct terms {
  /// The seller's fee, in hundredths of a percent, for the lines without `sale_line::fees`.
  std::int64_t commission_bp = 0;
  milliseconds ship_ms = std::chrono::days{14};
  milliseconds receive_ms = std::chrono::days{14};
  milliseconds return_ms = std::chrono::days{14};
  milliseconds hold_ms = {};
};
RESALEHUB_DESCRIBE(terms, commission_bp, ship_ms, receive_ms, return_ms, hold_ms)

struct dispute_terms {
  milliseconds response_ms;
  milliseconds review_ms;
  milliseconds appeal_ms;
  milliseconds limit_ms;
};
RESALEHUB_DESCRIBE(dispute_terms, response_ms, review_ms, appeal_ms, limit_ms)

}  // namespace resalehub::order
