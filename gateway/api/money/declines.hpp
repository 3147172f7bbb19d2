#pragma once
/// Limits declined payments, so that nobody can try out stolen cards in one checkout after another
/// (docs/rules/strangers.md). The routes that pay call it on their event loop. It sees only
/// payments that have ended; the buyer's quota counts those that run in parallel.

#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns how many declines a buyer may have in 24 hours, or 0 if there is no limit.
std::int64_t daily_declines_max(const request_context& context);

/// Fails with limit_exceeded if the caller has had that many declines. A
/// caller with repeated declines gets rate_limited while the network address or the market has too
/// many.
task<result<done>> check_recent_declines(const request_context& context);

}  // namespace resalehub
