#pragma once
/// What the buyer, the seller and staff see of an order. Pure functions for order.cpp.

#include "actors/trade/order.hpp"

namespace resalehub::order {

result<reply_value> ask(const state& s, const query& q, const context& ctx);

}  // namespace resalehub::order
