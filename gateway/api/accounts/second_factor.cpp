// Routes for the second factor of staff: the authenticator app, and the link with which somebody
// who has a role enrols a first factor. The routes for passkeys are in passkeys.cpp.

#include "actors/accounts/one_time_code.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/api/accounts/enrolment_link_view.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/shared/enrolment_link.hpp"
#include "gateway/auth/authenticator_codes.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/routing/authorization.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

// -- the authenticator app ------------------------------------------------------------------------

constexpr milliseconds app_offer_lifetime = std::chrono::minutes{30};

/// Apps show their codes with a space.
using app_code_text = text<1, 16>;

/// A key that is shown to a session, and not stored until its first code is entered.
struct app_offer {
  user_id account;
  std::uint64_t session;
  std::uint64_t seed;
  instant expires_at;
};
struct authenticator_key_view {
  std::string key;  //!< The key, for typing it into the app.
  std::string uri;  //!< The same key, for showing as a QR code.
  //! Send it to `/v1/me/authenticator` with a code of the app.
  std::string token;
};
struct new_authenticator_body {
  //! From the response of `/v1/me/authenticator-key`.
  signed_value_text token;
  app_code_text code;  //!< The code that the app shows now.
};
struct recovery_codes_view {
  //! Each replaces a code of the app once. Only this response has them.
  std::vector<std::string> recovery_codes;
};
struct factor_code_body {
  //! A code of the authenticator app, or a recovery code.
  app_code_text code;
};
RESALEHUB_DESCRIBE(app_offer, account, session, seed, expires_at)
RESALEHUB_DESCRIBE(authenticator_key_view, key, uri, token)
RESALEHUB_DESCRIBE(new_authenticator_body, token, code)
RESALEHUB_DESCRIBE(recovery_codes_view, recovery_codes)
RESALEHUB_DESCRIBE(factor_code_body, code)

handler_result offer_app_key(request_context& context) {
  const auto& shared = context.services();
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  const app_offer offer{.account = context.user(),
                        .session = context.caller->session,
                        .seed = shared.ports.entropy.next(),
                        .expires_at = shared.now() + app_offer_lifetime};
  const auto key = authenticator_codes{shared.keys, offer.account, offer.seed}.key_text();
  const auto issuer = percent_encode(shared.settings()->document().name.value);
  const authenticator_key_view view{.key = key,
                                    .uri = "otpauth://totp/" + issuer + ':' +
                                           percent_encode(account.email) + "?secret=" + key +
                                           "&issuer=" + issuer,
                                    .token = sign_value(shared.keys, offer)};
  co_return json_response(200, view);
}

handler_result add_authenticator(request_context& context, const new_authenticator_body& body) {
  const auto& shared = context.services();
  const auto offer = read_signed_value<app_offer>(shared.keys, body.token.value, shared.now());
  if (!offer || offer->account != context.user() || offer->session != context.caller->session)
    co_return problem{code::gone, "This key has expired. Request a new one."};
  const authenticator_codes codes{shared.keys, offer->account, offer->seed};
  const auto step = codes.find_step(body.code.value, shared.now());
  if (!step) co_return one_time_code::invalid_code_problem();
  const user::add_app command{.session = offer->session, .app_seed = offer->seed, .step = *step};
  CO_TRY_VOID(co_await context.call(context.user(), command));
  recovery_codes_view view;
  for (std::uint32_t number = 0; number < recovery_code_count; ++number)
    view.recovery_codes.push_back(codes.recovery_code(number));
  co_return json_response(201, view);
}

handler_result remove_authenticator(request_context& context) {
  context.replay_if_refused<user::remove_app>(context.user());
  CO_TRY_VOID(co_await check_factor_remains(context, std::nullopt));
  co_return co_await context.relay(context.user(), user::remove_app{context.caller->session});
}

handler_result prove_with_app(request_context& context, const factor_code_body& body) {
  const auto& shared = context.services();
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  if (!account.sign_in.app) co_return one_time_code::invalid_code_problem();
  const std::uint64_t seed = account.sign_in.app->app_seed;
  const authenticator_codes codes{shared.keys, context.user(), seed};
  const user::prove_app_code command{
      .session = context.caller->session,
      .app_seed = seed,
      .entered = {.step = codes.find_step(body.code.value, shared.now()),
                  .recovery_code = codes.find_recovery_code(body.code.value)}};
  co_return co_await context.relay(context.user(), command);
}

// -- the link for a first factor ------------------------------------------------------------------

constexpr milliseconds enrolment_link_lifetime = std::chrono::hours{24};

struct enrolment_link_body {
  //! The end of the link from an administrator or an operator.
  signed_value_text token;
};
RESALEHUB_DESCRIBE(enrolment_link_body, token)

handler_result reset_second_factor(request_context& context) {
  const auto& shared = context.services();
  CO_TRY(id, context.path_id<user_id>());
  if (context.caller && context.user() == id)
    co_return problem{code::forbidden, "Another administrator must reset your second factor."};
  const enrolment_link link{.account = id,
                            .number = shared.ports.entropy.next(),
                            .expires_at = shared.now() + enrolment_link_lifetime};
  CO_TRY_VOID(co_await context.call(id, user::reset_factors{link.number}));
  const enrolment_link_view view{
      .url = shared.options.messages->site_url + enrolment_path(shared.keys, link),
      .expires_at = link.expires_at};
  co_return json_response(200, view);
}

handler_result use_enrolment_link(request_context& context, const enrolment_link_body& body) {
  const auto& shared = context.services();
  const auto link = read_signed_value<enrolment_link>(shared.keys, body.token.value, shared.now());
  if (!link || link->account != context.user())
    co_return problem{code::gone, "This link is wrong, has expired, or is for another account."};
  const user::allow_enrolment command{.session = context.caller->session, .link = link->number};
  co_return co_await context.relay(context.gateway_request_to(context.user(), command));
}

handler_result confirm_proof(request_context&) { co_return json_response(200, empty_body{}); }

}  // namespace

task<std::optional<problem>> check_factor_remains(const request_context& context,
                                                  std::optional<user::passkey_id> removed) {
  if (!requires_second_factor(context.services())) co_return std::nullopt;
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  auto& rest = account.sign_in;
  if (!removed) rest.app.reset();
  std::erase_if(rest.passkeys, [&](const user::passkey& one) { return one.shown.id == removed; });
  if (!account.has_role || user::has_second_factor(rest)) co_return std::nullopt;
  co_return problem{code::last_second_factor, "Your role needs it. Add another one first."};
}

std::vector<route> second_factor_routes() {
  using enum http_method;
  constexpr std::string_view link_example =
      R"({"url": "https://shop.example/account/second-factor#kq5lbnJvbG1lbnQ"})";
  const auto reset_route = [&](std::string_view pattern) {
    return route{.at = {post, pattern},
                 .summary = "Returns a link with which a member of staff enrols a second factor.",
                 .description =
                     "Their passkeys and authenticator app are removed, their sessions end, and "
                     "all administrators are notified. The link works once, for 24 hours.",
                 .caller = access::administrator,
                 .handler = reset_second_factor,
                 .responses = {json_response_spec<enrolment_link_view>()},
                 .example_values = link_example,
                 .since_format = 8};
  };
  return {
      {.at = {post, "/v1/me/authenticator-key"},
       .summary = "Returns a new key for an authenticator app.",
       .description = "Show `uri` as a QR code, and `key` for typing. Nothing changes until you "
                      "send `token` with a code of the app.",
       .handler = offer_app_key,
       .responses = {json_response_spec<authenticator_key_view>()},
       .example_values = R"({"key": "JBSWY3DPEHPK3PXP", "token": "kqlhcHBfb2ZmZXI",
         "uri": "otpauth://totp/Shop:mara%40example.com?secret=JBSWY3DPEHPK3PXP&issuer=Shop"})",
       .needs_fresh_proof = true,
       .adds_second_factor = true,
       .since_format = 8},
      {.at = {post, "/v1/me/authenticator"},
       .summary = "Adds an authenticator app, or replaces yours.",
       .description = "Only this response has the recovery codes. Each of them works once.",
       .handler = with_body<add_authenticator>,
       .responses = {json_response_spec<recovery_codes_view>(201)},
       .problems = {code::invalid_otp, code::gone, code::already_exists},
       .example_values = R"({"token": "kqlhcHBfb2ZmZXI", "recovery_codes": ["K3JXA-7QW2M"]})",
       .needs_fresh_proof = true,
       .adds_second_factor = true,
       .since_format = 8},
      {.at = {del, "/v1/me/authenticator"},
       .summary = "Removes your authenticator app and its recovery codes.",
       .handler = remove_authenticator,
       .problems = {code::last_second_factor},
       .needs_fresh_proof = true,
       .since_format = 8},
      {.at = {post, "/v1/auth/second-factor/code"},
       .summary = "Proves your second factor with a code of your app, or a recovery code.",
       .description = "It is also a fresh proof. No code works twice. After five wrong ones in a "
                      "row, the next try waits a minute, and each further one twice as long. A "
                      "recovery code never waits.",
       .handler = with_body<prove_with_app>,
       .problems = {code::invalid_otp, code::otp_locked},
       .is_owner_only = true,
       .since_format = 8},
      {.at = {post, "/v1/auth/second-factor/link"},
       .summary = "Lets this session enrol your first second factor.",
       .description = "`token` is the end of the link from an administrator or an operator.",
       .handler = with_body<use_enrolment_link>,
       .problems = {code::gone},
       .example_values = R"({"token": "kq5lbnJvbG1lbnQ"})",
       .is_owner_only = true,
       .since_format = 8},
      {.at = {get, "/v1/admin/proof"},
       .summary = "Succeeds if your session has the proof that an export needs.",
       .description = "A page calls it before it leaves a download to the browser.",
       .caller = access::staff,
       .handler = confirm_proof,
       .responses = {json_response_spec<empty_body>()},
       .needs_proof_from_staff = true},
      with_fresh_proof(reset_route("/v1/admin/users/{id}/reset-second-factor")),
      admin_route(reset_route("/admin/users/{id}/reset-second-factor")),
  };
}

}  // namespace resalehub
