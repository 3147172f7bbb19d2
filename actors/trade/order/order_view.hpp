#pragma once
/// Builds the view of an order for its buyer, its seller or staff. Pure functions for order.cpp.

#include "actors/trade/order/order.hpp"

namespace resalehub::order {

result<reply_value> ask(const state& s, const query& q, const context& ctx);

}  // namespace resalehub::order
