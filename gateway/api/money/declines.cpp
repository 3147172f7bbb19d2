#include "gateway/api/money/declines.hpp"

#include "actors/accounts/quota.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/payment.hpp"
#include "gateway/api/accounts/sign_in.hpp"

namespace resalehub {
namespace {

/// A newcomer with fewer declines can always pay, so an attack stops no honest buyer.
constexpr std::int64_t declines_during_attack = 2;
/// One network address may have this part of the market's declines.
constexpr std::int64_t networks_per_attack = 5;

task<result<done>> check_hourly_declines(const request_context& context, quota::quota_id counter,
                                         std::int64_t limit) {
  auto query = context.gateway_request_to(counter, quota::read_declines{});
  CO_TRY(declines, co_await context.call(std::move(query)));
  const auto now = context.services().now();
  if (declines.at(now) < limit) co_return done{};
  problem refusal{code::rate_limited, "Too many payments were declined. Try again later."};
  refusal.retry_after_ms = (declines.until - now).count();
  co_return std::move(refusal).with("reason", "too_many_declines");
}

}  // namespace

std::int64_t daily_declines_max(const request_context& context) {
  const auto& set = context.services().current();
  const auto& option = set.payments_declines_per_day;
  return *set.payments_provider == "sandbox" && option.source() == "default" ? 0 : *option;
}

task<result<done>> check_recent_declines(const request_context& context) {
  const auto per_day = daily_declines_max(context);
  const auto during_attack = scale_limit(declines_during_attack, context.rights.trust);
  // A deposed leader can only lack the last few declines, so the scan needs no proof.
  const scan recent{.index = payment::declines_index(context.user()),
                    .to = row_key::newest_first(context.services().now() - std::chrono::days{1}),
                    .limit = static_cast<std::uint32_t>(std::max(per_day, during_attack)),
                    .slot = context.user().slot,
                    .needs_proof = false};
  CO_TRY(rows, co_await context.read_rows(recent));
  if (per_day > 0 && std::ssize(rows) >= per_day)
    co_return quota::too_many_declines_problem(per_day);
  if (std::ssize(rows) < during_attack) co_return done{};
  const auto per_hour = context.services().settings()->safeguards().declines_per_hour.value;
  const auto network = quota::of_network(client_info_of_request(context).device, context.parts());
  CO_TRY_VOID(co_await check_hourly_declines(
      context, network, (per_hour + networks_per_attack - 1) / networks_per_attack));
  co_return co_await check_hourly_declines(context, quota::of_market(context.parts()), per_hour);
}

}  // namespace resalehub
