// Routes for the first steps of a market: its first owner, and the checklist for going live.

#include "actors/accounts/user/user.hpp"
#include "actors/market/market.hpp"
#include "gateway/api/market/checklist.hpp"
#include "gateway/api/market/market_examples.hpp"
#include "gateway/api/market/setup_link.hpp"
#include "gateway/auth/signed_value.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

constexpr milliseconds setup_link_lifetime = std::chrono::days{7};

struct setup_link {
  instant expires_at;
};
struct first_owner_body {
  signed_value_text token;  //!< The end of the setup link that a node prints.
};
RESALEHUB_DESCRIBE(setup_link, expires_at)
RESALEHUB_DESCRIBE(first_owner_body, token)

/// The claim comes first, so that only one of two simultaneous callers gets the role.
handler_result become_first_owner(request_context& context, const first_owner_body& body) {
  context.replay_if_refused<market::claim_ownership>(market::derive_id(context.parts()));
  CO_TRY_VOID(co_await check_setup_token(context, body.token.value));
  if (!context.caller)
    co_return problem{code::unauthenticated, "The link is valid. Sign up or sign in first."};
  const market::claim_ownership claim{.owner = context.user(), .session = context.caller->session};
  auto request = context.request_to(market::derive_id(context.parts()), claim);
  request.by = gateway_caller;
  co_return co_await context.relay(std::move(request));
}

}  // namespace

task<std::optional<problem>> check_setup_token(const request_context& context,
                                               std::string_view token) {
  const auto& shared = context.services();
  if (!read_signed_value<setup_link>(shared.keys, token, shared.now()))
    co_return problem{code::forbidden,
                      "This link is wrong or has expired. A node prints a new one when it starts."};
  scan any_staff{.index = std::string{user::staff_index}, .limit = 1};
  CO_TRY(staff, co_await context.read_rows(std::move(any_staff)));
  if (!staff.empty()) co_return problem{code::gone, "This market has an owner already."};
  co_return std::nullopt;
}

std::string make_setup_path(const secrets& keys, instant now) {
  return "/setup#" + sign_value(keys, setup_link{now + setup_link_lifetime});
}

api_resource going_live_routes() {
  return {.name = "Going live",
          .description = "The first owner of a market, and what is left to do before its launch.",
          .example_values = market_example_values,
          .open_to = circle::everybody,
          .routes = {
              {.at = {http_method::post, "/v1/market/owner"},
               .summary = "Makes you the first administrator.",
               .description = "`token` is the end of the link that a node prints while no account "
                              "has a role. It is valid once, and for seven days. A visitor gets "
                              "401 only for a valid one.",
               .caller = access::optional_sign_in,
               .handler = with_body<become_first_owner>,
               .problems = {code::unauthenticated, code::forbidden, code::gone,
                            code::invalid_transition},
               .is_owner_only = true},
              checklist_route(),
          }};
}

}  // namespace resalehub
