#pragma once
/// The routes of an order that depend on what its seller has declared about themselves.

#include "gateway/routing/route.hpp"

namespace resalehub {

/// Adds the withdrawal, and the routes that show as whom the seller has sold.
void add_seller_kind_routes(api_resource& orders);

}  // namespace resalehub
