#pragma once
/// Reads the sellers' discounts for a cart or a checkout. Used by the request's coroutine only.

#include <map>

#include "actors/trade/bundle_discount.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

using pieces_by_seller = std::map<user_id, std::int64_t>;

/// Asks only for the sellers of several pieces, so the purchase of one item costs no query.
task<result<bundle_discount::by_seller>> fetch_bundle_discounts(const request_context& context,
                                                                const pieces_by_seller& pieces);

}  // namespace resalehub
