#pragma once
/// Reads what sellers have declared about themselves, for checkouts and orders. Call all functions
/// on the request's loop.

#include "actors/trade/checkout/checkout.hpp"
#include "gateway/routing/request_context.hpp"
#include "gateway/routing/route.hpp"

namespace resalehub {

/// Gives each line the terms of its seller, if the market asks for kinds. Fails with
/// seller_changed if `seen` is not the kind of the first line's seller.
task<std::optional<problem>> add_seller_terms(const request_context& context,
                                              std::vector<checkout::wanted_line>& lines,
                                              std::optional<seller_kind> seen);

/// Adds the withdrawal, and the routes that show as whom the seller has sold.
void add_seller_kind_routes(api_resource& orders);

}  // namespace resalehub
