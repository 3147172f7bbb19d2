#pragma once
/// The command with which an order draws on a person's credit (docs/rules/safeguards.md). The
/// person's balance decides it, so that all orders of one person share one limit. Amounts are minor
/// units, and those of different currencies are added as they are. Values, any thread.

#include <cstdint>

#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub::balance {

enum class credit_purpose {
  label,         ///< needs room for the label's price, even if it reserves less
  refund,        ///< reserves the postage that the refund leaves unpaid
  cancellation,  ///< is possible while any credit is left, and counts for `cancellation_memory`
  /// The label of a parcel that a buyer has not accepted. It counts as long as a cancellation.
  unaccepted_parcel,
};
BOOST_DESCRIBE_ENUM(credit_purpose, label, refund, cancellation, unaccepted_parcel)

inline constexpr milliseconds cancellation_memory = std::chrono::days{90};

/// Refused with credit_exhausted. A negative amount gives credit back, and is never refused.
struct use_credit {
  credit_purpose purpose;
  std::int64_t amount;
  /// A person who has used no credit gets one label, even if it costs more than the limit.
  std::int64_t label_price = 0;
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(use_credit, purpose, amount, label_price)

/// A person's used credit, apart from a negative balance. As an event, it replaces the old value.
struct credit_use {
  std::int64_t reserved = 0;
  std::int64_t cancellations = 0;
  instant cancellations_until = {};
};
RESALEHUB_DESCRIBE(credit_use, reserved, cancellations, cancellations_until)

}  // namespace resalehub::balance
