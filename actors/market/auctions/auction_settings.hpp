#pragma once
/// The owner's rules for auctions (docs/rules/auctions.md). An auction keeps those with which it
/// has started. Values, any thread.

#include "base/bounded.hpp"
#include "base/described.hpp"

namespace resalehub::market {

struct auction_settings {
  bounded_integer<1, 604'800> shortest_s = 86'400;  ///< the least duration that a seller may choose
  /// A bid that others can answer leaves them at least this time. 0: the end is fixed.
  bounded_integer<0, 3600> extension_s = 120;
  bounded_integer<0, 86'400> reminder_s = 3600;       ///< before the end; 0: no reminder
  bounded_integer<1, 1'209'600> payment_s = 172'800;  ///< the winner's time to pay
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(auction_settings, shortest_s, extension_s, reminder_s, payment_s)

}  // namespace resalehub::market
