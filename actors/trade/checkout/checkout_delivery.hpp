#pragma once
/// How the items of a checkout reach the buyer: one shipment for each seller, whose ways and prices
/// follow the country of the address (actors/catalog/delivery_ways.hpp). A seller whose listings
/// have no way of delivery has no shipment, and arranges it with the buyer. Pure functions for
/// checkout.cpp and checkout_saga.cpp.

#include <optional>

#include "actors/trade/checkout/checkout.hpp"

namespace resalehub::order {
struct details;
}

namespace resalehub::checkout {

/// Adds the shipments with their first options, at the prices for a buyer without an address.
/// Refuses with delivery_unavailable if a seller's items cannot be delivered together.
std::optional<problem> add_shipments(purchase& contents, const start& c, const context& ctx);

/// Sets what the buyer has chosen, but not the total. A method never changes by itself: if it does
/// not reach the address, the choice is refused with delivery_unavailable.
std::optional<problem> choose_delivery(purchase& contents, const update& chosen,
                                       const context& ctx);

bool lacks_address(const purchase& contents);

/// Gives the order of `sold.seller` its address, and what its label needs.
void freeze_delivery(const purchase& contents, order::details& sold);

}  // namespace resalehub::checkout
