#pragma once
/// Says which counters have a checkout's uses of coupons, and when a use goes back to them. Pure
/// functions for the rules of the checkout.

#include <vector>

#include "actors/trade/checkout/checkout.hpp"

namespace resalehub::checkout {

entity_id counter_of(const coupon_limit& limit, const purchase& contents, market_parts parts);

/// Returns nothing unless the limit is that of the market's coupon under the safeguards.
std::optional<coupon_counter::budget_claim> budget_claim_of(const coupon_limit& limit,
                                                            const purchase& contents);

/// Gives back the use of each coupon that has discounted the order `cancelled`, unless it has also
/// discounted an order that is not in `state::cancelled_orders`.
std::vector<effect> give_back_coupons(const state& s, const order_id& cancelled,
                                      market_parts parts);

}  // namespace resalehub::checkout
