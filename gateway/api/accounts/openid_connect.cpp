// Routes for the sign-in at an OpenID Connect provider: the authorisation code flow with PKCE. The
// client keeps the signed `flow`, from which any node derives state, nonce and code verifier.

#include "actors/accounts/email_claim.hpp"
#include "base/log.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/shared/message_renderer.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/id_token.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct oidc_flow {
  std::uint64_t nonce;
  std::string token_url;
  std::string keys_url;
  std::string userinfo_url;
  instant expires_at;
};
struct oidc_start_view {
  std::string url;
  std::string flow;
};
/// The flow, and the query parameters with which the provider has sent the browser back.
struct oidc_callback {
  signed_value_text flow;
  text<1, 4000, text_form::secret> code;
  text<1, 100, text_form::printable_ascii> state;
};
RESALEHUB_DESCRIBE_GROUP(oidc_callback, flow, code, state)
struct oidc_login_body {
  oidc_callback callback;
  session_choices choices;
  std::optional<signed_value_text> invitation;
  std::optional<user::language_tag> locale;
  std::optional<user::time_zone_name> time_zone;
};
RESALEHUB_DESCRIBE(oidc_flow, nonce, token_url, keys_url, userinfo_url, expires_at)
RESALEHUB_DESCRIBE(oidc_start_view, url, flow)
RESALEHUB_DESCRIBE(oidc_login_body, callback, choices, invitation, locale, time_zone)

std::string derive_from_flow(const gateway_services& shared, const std::string& use,
                             const std::string& flow) {
  return to_base64url(sha256_digest(mac_of(shared.keys.oidc, use + flow)));
}

std::string oidc_client_parameters(const gateway_options& settings) {
  return "client_id=" + percent_encode(settings.sign_in.oidc->client_id) +
         "&redirect_uri=" + percent_encode(settings.messages->site_url + "/sign-in/provider");
}

problem report_oidc_failure(const std::string& reason) {
  log_event(log_level::warning, "oidc_failed", {{"reason", reason}});
  return {code::provider_error, "The sign-in provider has failed. Try again later."};
}

problem oidc_refused_problem() {
  return {code::forbidden, "The provider has not confirmed this sign-in. Start again."};
}

/// Gets a document, or posts a `form` with the client's credentials.
task<result<json_members>> call_oidc_provider(request_context& context, std::string url,
                                              std::string form,
                                              std::string_view access_token = {}) {
  const auto& provider = *context.services().options.sign_in.oidc;
  client_request request{.method = form.empty() ? "GET" : "POST",
                         .url = url,
                         .fields = {},
                         .body = form,
                         .timeout = std::chrono::seconds{5},
                         .response_bytes_max = 64 * 1024};
  if (!form.empty()) request.fields.emplace_back("Content-Type: application/x-www-form-urlencoded");
  if (!access_token.empty())
    request.fields.push_back("Authorization: Bearer " + std::string{access_token});
  if (!form.empty() && !provider.client_secret.empty()) {
    request.user = percent_encode(provider.client_id);
    request.password = percent_encode(provider.client_secret);
  }
  const auto response = co_await fetch_from_server(context, request);
  if (!response) co_return report_oidc_failure(response.problem().detail);
  json_members document{response->body};
  if (document.get("error") == "invalid_grant") co_return oidc_refused_problem();
  if (response->status != 200)
    co_return report_oidc_failure(url + " responded with " + std::to_string(response->status));
  co_return document;
}

handler_result start_oidc_flow(request_context& context) {
  const auto& shared = context.services();
  const auto& provider = shared.options.sign_in.oidc;
  if (!provider) co_return problem{code::not_found, "This marketplace has no sign-in provider."};
  const auto discovery_url = provider->issuer + (provider->issuer.ends_with('/') ? "" : "/") +
                             ".well-known/openid-configuration";
  CO_TRY(document, co_await call_oidc_provider(context, discovery_url, ""));
  const oidc_flow flow{.nonce = shared.ports.entropy.next(),
                       .token_url = document.get("token_endpoint"),
                       .keys_url = document.get("jwks_uri"),
                       .userinfo_url = document.get("userinfo_endpoint"),
                       .expires_at = shared.now() + std::chrono::minutes{10}};
  oidc_start_view view{.url = document.get("authorization_endpoint"),
                       .flow = sign_value(shared.keys, flow)};
  if (document.get("issuer") != provider->issuer || !is_confidential_url(view.url) ||
      !is_confidential_url(flow.token_url) || !is_confidential_url(flow.keys_url))
    co_return report_oidc_failure("the discovery has another issuer, or a URL without HTTPS");
  view.url += view.url.find('?') == std::string::npos ? '?' : '&';
  view.url += oidc_client_parameters(shared.options);
  view.url += "&response_type=code&scope=openid%20email%20profile";
  view.url += "&state=" + derive_from_flow(shared, "state", view.flow);
  view.url += "&nonce=" + derive_from_flow(shared, "nonce", view.flow);
  view.url += "&code_challenge_method=S256&code_challenge=" +
              to_base64url(sha256_digest(derive_from_flow(shared, "verifier", view.flow)));
  co_return json_response(200, view);
}

/// Exchanges the authorisation code, which the provider accepts once, for the person's claims.
task<result<json_members>> finish_oidc_flow(request_context& context,
                                            const oidc_callback& callback) {
  const auto& shared = context.services();
  const auto& provider = shared.options.sign_in.oidc;
  const auto& signed_flow = callback.flow.value;
  const auto flow = read_signed_value<oidc_flow>(shared.keys, signed_flow, shared.now());
  if (!provider || !flow ||
      !equals_in_constant_time(callback.state.value,
                               derive_from_flow(shared, "state", signed_flow)))
    co_return oidc_refused_problem();
  CO_TRY(key_set, co_await call_oidc_provider(context, flow->keys_url, ""));
  const auto form = oidc_client_parameters(shared.options) +
                    "&grant_type=authorization_code&code=" + percent_encode(callback.code.value) +
                    "&code_verifier=" + derive_from_flow(shared, "verifier", signed_flow);
  CO_TRY(tokens, co_await call_oidc_provider(context, flow->token_url, form));
  const id_token_rules rules{.issuer = provider->issuer,
                             .client_id = provider->client_id,
                             .nonce = derive_from_flow(shared, "nonce", signed_flow),
                             .keys = key_set.get<std::vector<raw_json>>("keys")};
  auto claims = read_id_token(tokens.get("id_token"), rules, shared.now());
  if (!claims) co_return report_oidc_failure("the ID token is not valid");
  if (!claims->get("email").empty() || !is_confidential_url(flow->userinfo_url))
    co_return *std::move(claims);
  const auto token = tokens.get<text<1, 8000, text_form::printable_ascii>>("access_token");
  auto details = co_await call_oidc_provider(context, flow->userinfo_url, "", token.value);
  if (details && details->get("sub") != claims->get("sub"))
    co_return report_oidc_failure("the user information has another subject");
  co_return details;
}

std::string provider_identity_of(const request_context& context, const json_members& claims) {
  const auto& issuer = context.services().options.sign_in.oidc->issuer;
  return to_base64url(sha256_digest(issuer + ' ' + claims.get("sub")));
}

handler_result login_with_provider(request_context& context, const oidc_login_body& body) {
  CO_TRY(claims, co_await finish_oidc_flow(context, body.callback));
  const auto identity = provider_identity_of(context, claims);
  CO_TRY(known, co_await find_account(context, identity));
  if (known.sign_in.has_two_steps)
    co_return co_await send_code_to_owner(context, code_purpose::sign_in, code_channel::email,
                                          known);
  const user::sign_in_evidence evidence{.epoch = known.sign_in.epoch};
  if (!known.user_id.is_none())
    co_return co_await start_session(context, known.user_id, evidence, body.choices);

  // An account with the same address is never joined: either side could take over the other.
  const auto email = email_claim::normalize_email(claims.get("email"));
  if (!email || !claims.get<bool>("email_verified"))
    co_return problem{code::not_verified, "The provider has not verified your e-mail address."};
  user::sign_up command{.profile = {.email = *email,
                                    .display_name = claims.get<text<1, 80>>(
                                        "name", email->substr(0, email->find('@'))),
                                    .locale = body.locale,
                                    .time_zone = body.time_zone},
                        .password_hash = {},
                        .sign_in = {.is_email_verified = true, .provider = identity}};
  // The key is secret, so no sign-up by password can get the stored response.
  const auto key = derive_from_flow(context.services(), "key", body.callback.flow.value + identity);
  CO_TRY(account, co_await admit_account(context, key, command.profile, body.invitation));
  co_return co_await start_first_session(context, account, key, command, body.choices);
}

handler_result link_provider(request_context& context, const oidc_callback& callback) {
  CO_TRY(claims, co_await finish_oidc_flow(context, callback));
  const user::set_identifier command{.session = context.caller->session,
                                     .which = user::identifier::provider,
                                     .value = provider_identity_of(context, claims)};
  CO_TRY_VOID(co_await context.call(context.user(), command));
  co_return no_content();
}

}  // namespace

std::vector<route> openid_connect_routes() {
  using enum http_method;
  return {
      {.at = {post, "/v1/auth/oidc"},
       .summary = "Starts a sign-in at the OpenID Connect provider.",
       .description = "Keep `flow` and open `url`. The provider sends the browser to "
                      "`/sign-in/provider` with `code` and `state`.",
       .caller = access::anonymous,
       .rate = rate_class::login,
       .handler = start_oidc_flow,
       .responses = {json_response_spec<oidc_start_view>()},
       .problems = {code::not_found, code::provider_error}},
      {.at = {post, "/v1/auth/login/oidc"},
       .summary = "Signs in with the provider's response, or creates an account.",
       .description = "If another account has the address, the response is 409 `already_exists`: "
                      "sign in to it and link the provider.",
       .caller = access::anonymous,
       .rate = rate_class::login,
       .handler = with_body<login_with_provider>,
       .responses = {session_response_spec(200, "The user and the tokens of a new session."),
                     session_response_spec(201, "The new user and the tokens of a session."),
                     code_sent_response_spec()},
       .problems = {code::unauthenticated, code::forbidden, code::account_suspended,
                    code::not_verified, code::signup_denied, code::already_exists,
                    code::idempotency_in_progress, code::otp_locked, code::provider_error}},
      {.at = {put, "/v1/me/oidc"},
       .summary = "Links your account at the provider, so that you can sign in with it.",
       .rate = rate_class::login,
       .handler = with_body<link_provider>,
       .problems = {code::forbidden, code::already_exists, code::provider_error},
       .needs_fresh_proof = true},
  };
}

}  // namespace resalehub
