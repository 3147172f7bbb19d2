#pragma once
/// Counts a seller's bundle discount again when the buyer withdraws from pieces that were never
/// sent (docs/rules/safeguards.md). The discount that the other pieces lose lowers the refund.
/// Pure functions, any thread.

#include "actors/trade/order/order.hpp"

namespace resalehub::order {

/// Returns true if a withdrawal from unsent pieces can lower the discount of the others.
bool recounts_bundle(const state& s);

struct bundle_recount {
  quantities surcharges;  ///< the new `state::surcharges`
  std::int64_t cost = 0;  ///< what the pieces that the buyer keeps cost more than so far
};
/// Counts the bundle without `items`, and without the pieces of all withdrawals before them.
bundle_recount recount_without(const state& s, const quantities& items);

}  // namespace resalehub::order
