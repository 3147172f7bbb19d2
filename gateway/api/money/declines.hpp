#pragma once
/// Limits the declined payments of a buyer, so that an account cannot try out stolen cards in one
/// checkout after another. The routes that pay call it on their event loop.

#include "actors/entity/row_key.hpp"
#include "actors/money/payment.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {

/// Fails with limit_exceeded if the caller has had payments.declines_per_day declines in 24 hours.
/// A deposed leader can only lack the last few, so the scan needs no proof.
inline task<result<done>> check_recent_declines(const request_context& context) {
  const auto& set = *context.services().options.set;
  const auto& option = set.payments_declines_per_day;
  if (*option == 0 || (*set.payments_provider == "sandbox" && option.source() == "default"))
    co_return done{};
  const scan recent{.index = payment::declines_index(context.user()),
                    .to = row_key::newest_first(context.services().now() - std::chrono::days{1}),
                    .limit = static_cast<std::uint32_t>(*option),
                    .slot = context.user().slot,
                    .needs_proof = false};
  CO_TRY(rows, co_await context.read_rows(recent));
  if (rows.size() < recent.limit) co_return done{};
  co_return problem{code::limit_exceeded, "Too many payments were declined. Try again tomorrow."}
      .with("reason", "too_many_declines")
      .with("max", *option);
}

}  // namespace resalehub
