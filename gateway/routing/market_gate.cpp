#include "gateway/routing/market_gate.hpp"

#include <boost/asio/steady_timer.hpp>

#include "actors/market/settings_copy.hpp"
#include "gateway/routing/authentication.hpp"

namespace resalehub {

bool is_admitted(const market::active_settings& settings, circle wanted,
                 const access_rights* rights) {
  const auto* rules = settings.membership();
  if (rules == nullptr) return true;
  const closed_market::account_facts visitor;
  const auto own =
      closed_market::permissions_of(*rules, rights != nullptr ? rights->membership : visitor);
  switch (wanted) {
    case circle::everybody: return true;
    case circle::viewers: return own.may_look;
    case circle::traders: return own.may_list || own.may_buy;
    case circle::sellers: return own.may_list;
    case circle::buyers: return own.may_buy;
    case circle::unstated: break;
  }
  return false;
}

bool admits_anybody(const gateway_services& shared, circle wanted) {
  if (wanted == circle::everybody) return true;
  if (!shared.ports.settings.is_loaded()) return false;
  const auto settings = shared.settings();
  // A removed member may not trade even where everybody else may.
  return wanted == circle::viewers ? !settings->hides_listings()
                                   : settings->membership() == nullptr;
}

task<std::optional<problem>> wait_for_settings(loop_state& loop, steady_instant deadline) {
  constexpr milliseconds pause{20};
  const auto& ports = loop.shared.ports;
  while (!ports.settings.is_loaded() || ports.settings.is_in_doubt()) {
    if (ports.clock.steady_now() >= deadline)
      co_return problem{code::shard_unavailable,
                        "This node has not read the market's current settings yet."};
    boost::asio::steady_timer timer{loop.executor, pause};
    co_await timer.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
  }
  co_return std::nullopt;
}

task<std::optional<problem>> check_market_gate(const request_context& context, circle wanted) {
  if (wanted == circle::everybody) co_return std::nullopt;
  if (auto refusal = co_await wait_for_settings(context.loop, context.deadline)) co_return refusal;
  if (admits_anybody(context.services(), wanted)) co_return std::nullopt;

  std::optional<access_rights> rights;
  if (context.caller && !context.caller->is_guest()) {
    rights = context.rights;
  } else if (!authenticate_guest(context.loop, context.request)) {
    CO_TRY(session, co_await authenticate(context.loop, context.request, freshness::for_reading));
    if (session) rights = std::move(session->rights);
  }
  if (is_admitted(*context.services().settings(), wanted, rights ? &*rights : nullptr))
    co_return std::nullopt;
  if (!rights)
    co_return problem{code::unauthenticated, "This is for members of the market. Sign in first."};
  co_return members_only_problem(wanted);
}

problem members_only_problem(circle wanted) {
  const std::string start = "This market has not admitted your account to ";
  if (wanted == circle::sellers) return {code::members_only, start + "list items."};
  if (wanted == circle::buyers) return {code::members_only, start + "buy."};
  if (wanted == circle::traders) return {code::members_only, start + "list items or buy."};
  return {code::members_only, start + "see its listings and people."};
}

void forbid_shared_caching(http_response& response) {
  for (auto& [name, value] : response.fields)
    if (name == "Cache-Control" && value.starts_with("public"))
      value = value.ends_with("immutable") ? "private, max-age=3600" : "private, no-cache";
}

}  // namespace resalehub
