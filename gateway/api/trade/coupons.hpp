#pragma once
/// What the start of a checkout must know about its coupons.

#include <optional>
#include <string>
#include <vector>

#include "actors/trade/coupons/coupon.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns a keyed hash of the caller's e-mail address if a coupon has a limit for each person. The
/// uses are also counted under it, so that a new account with that address gets no further ones.
task<result<std::optional<std::string>>> fetch_email_key(const request_context& context,
                                                         const std::vector<coupon::terms>& coupons);

}  // namespace resalehub
