// Starts, refreshes, lists and ends the sessions of a user. Programs get their tokens
// in the response; browsers ask for cookies instead.

#include <arpa/inet.h>

#include <array>

#include "actors/accounts/admission.hpp"
#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/cart.hpp"
#include "base/text.hpp"
#include "gateway/api/accounts/joining.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/auth/guest_token.hpp"
#include "gateway/auth/refresh_token.hpp"
#include "gateway/auth/session_cookies.hpp"
#include "gateway/messages/message_values.hpp"
#include "gateway/routing/authentication.hpp"
#include "gateway/routing/authorization.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/idempotency.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

//! A session, with its two tokens.
struct session_view {
  user::view user;           //!< The account that is signed in.
  std::string access_token;  //!< Send it as `Authorization: Bearer …`.
  //! `POST /v1/auth/refresh` exchanges it for two new tokens, once.
  std::string refresh_token;
  std::string token_type;  //!< Always `Bearer`.
  //! The access token is valid for this many seconds.
  std::int64_t expires_in;
};
RESALEHUB_DESCRIBE(session_view, user, access_token, refresh_token, token_type, expires_in)

//! A session whose tokens were sent as cookies.
struct cookie_session_view {
  user::view user;  //!< The account that is signed in.
  //! Send it as `X-CSRF-Token` with every request except `GET`.
  std::string csrf_token;
  std::int64_t expires_in;  //!< Refresh the session within this many seconds.
};
RESALEHUB_DESCRIBE(cookie_session_view, user, csrf_token, expires_in)

struct guest_view {
  //! Lets a visitor fill a cart. Send it as `guest_token` at the sign-in.
  std::string access_token;
  std::string token_type;   //!< Always `Bearer`.
  std::int64_t expires_in;  //!< The token is valid for this many seconds.
};
RESALEHUB_DESCRIBE(guest_view, access_token, token_type, expires_in)

//! A public key that checks the signatures of access tokens.
struct key_view {
  std::string kty;  //!< The type of the key: `OKP`.
  std::string crv;  //!< Its curve: `Ed25519`.
  std::string use;  //!< Its purpose: `sig`.
  std::string alg;  //!< Its algorithm: `EdDSA`.
  //! The header of a token names its key by this id.
  std::string kid;
  std::string x;  //!< The key, in base64url.
};
//! A JSON Web Key Set (RFC 7517).
struct key_set_view {
  //! The current key, the next one, and the previous one while its tokens are valid.
  std::vector<key_view> keys;
};
RESALEHUB_DESCRIBE(key_view, kty, crv, use, alg, kid, x)
RESALEHUB_DESCRIBE(key_set_view, keys)

problem invalid_refresh_token_problem() {
  return {code::unauthenticated, "The refresh token is not valid. Sign in again."};
}

enum class token_transport { response_body, cookies };

token_transport choose_token_transport(std::optional<bool> cookie) {
  return cookie.value_or(false) ? token_transport::cookies : token_transport::response_body;
}

/// Returns the user and new tokens. The tokens are computed from the grant alone, so a retry that
/// gets the stored grant gets the same tokens. Only `access_from` moves the start of the access
/// token.
result<http_response> make_session_response(const request_context& context,
                                            result<replied<user::session_grant>> response,
                                            int status, token_transport transport,
                                            std::optional<instant> access_from = {}) {
  if (!response) return std::move(response).problem();
  const auto& grant = response->reply;
  TRY(account, grant.user ? result{*grant.user} : decode_any_format<user::view>(grant.user_json));
  const auto& shared = context.services();
  const session_claims claims{.user = grant.user_id,
                              .session = grant.session,
                              .generation = grant.generation,
                              .issued_at = grant.issued_at,
                              .expires_at = {}};
  auto access_claims = claims;
  access_claims.issued_at = access_from.value_or(grant.issued_at);
  const session_tokens tokens{
      .access = shared.tokens.issue(access_claims),
      .refresh = issue_refresh_token(shared.keys.refresh, claims),
      .csrf = csrf_token_of(shared.keys.csrf, grant.user_id, grant.session)};
  const auto lifetime_s = shared.tokens.lifetime_s();
  http_response out;
  if (transport == token_transport::cookies) {
    out = json_response(status, cookie_session_view{account, tokens.csrf, lifetime_s});
    set_session_cookies({.secure = shared.options.secure_cookies || context.request.uses_tls,
                         .access_lifetime_s = lifetime_s,
                         .refresh_lifetime_s = shared.options.set->auth_refresh_ms->count() / 1000},
                        tokens, out);
  } else {
    out = json_response(status,
                        session_view{account, tokens.access, tokens.refresh, "Bearer", lifetime_s});
  }
  if (response->replayed) out.fields.emplace_back("Idempotent-Replayed", "true");
  return out;
}

/// The refresh token of a request, which is in its body or in a cookie.
struct presented_refresh_token {
  token_transport transport;
  session_claims claims;
};

/// Fails with unauthenticated if the token is missing, invalid or has expired, and with forbidden
/// if it comes from a cookie and the request has no CSRF token.
result<presented_refresh_token> read_request_refresh_token(const request_context& context,
                                                           const user::refresh_body& body) {
  const auto& shared = context.services();
  const auto& in_body = body.refresh_token;
  const auto in_cookie = cookie_of(context.request, refresh_cookie);
  if (!in_body && !in_cookie) return invalid_refresh_token_problem();
  const auto claims = read_refresh_token(shared.keys.refresh,
                                         in_body ? std::string_view{in_body->value} : *in_cookie);
  const auto lifetime = *shared.options.set->auth_refresh_ms;
  if (!claims || shared.now() >= claims->issued_at + lifetime)
    return invalid_refresh_token_problem();
  if (in_body) return presented_refresh_token{token_transport::response_body, *claims};
  TRY_VOID(check_csrf_token(shared.keys.csrf, context.request, *claims));
  return presented_refresh_token{token_transport::cookies, *claims};
}

/// Returns the response to a request whose refresh token was refused. Cookies with a token that is
/// no longer good are deleted.
result<http_response> refuse_refresh_token(const request_context& context,
                                           const user::refresh_body& body, problem why) {
  const bool sent_cookie =
      !body.refresh_token && cookie_of(context.request, refresh_cookie).has_value();
  if (!sent_cookie || why.status() != 401) return why;
  auto out = to_response(why, context.request);
  delete_session_cookies(out);
  return out;
}

// -- guests ---------------------------------------------------------------------------------------

handler_result start_as_guest(request_context& context) {
  const auto& shared = context.services();
  auto& random = shared.ports.entropy;
  const user_id guest{context.home_slot(random.next() % slots_max),
                      random.random_ulid(shared.now())};
  const guest_view view{.access_token = issue_guest_token(shared.keys.guest, guest,
                                                          shared.now() + cart::guest_lifetime),
                        .token_type = "Bearer",
                        .expires_in = cart::guest_lifetime / std::chrono::seconds{1}};
  co_return json_response(201, view);
}

/// Returns the merge for the guest token in the body, or else in the header Authorization. An
/// invalid token is ignored: it must not prevent the sign-in.
std::optional<user::merge_guest_cart> merge_at_sign_in(
    const request_context& context, const std::optional<user::guest_token_text>& token) {
  const auto& shared = context.services();
  const auto guest = token ? read_guest_token(shared.keys.guest, token->value, shared.now())
                           : authenticate_guest(context.loop, context.request);
  if (!guest) return std::nullopt;
  return user::merge_guest_cart{.guest_cart = cart::guest_cart_of(guest->user),
                                .main_currency = shared.settings()->document().currency};
}

// -- tokens ---------------------------------------------------------------------------------------

/// Returns nothing without a well-formed Idempotency-Key.
since_format<9, std::uint64_t> hash_refresh_key(const request_context& context) {
  const auto& shared = context.services();
  const auto key = idempotency_key_of(context.request);
  if (!key) return {};
  return body_fingerprint_of(shared.keys.fingerprint, *key);
}

handler_result refresh_session(request_context& context, const user::refresh_body& body) {
  const auto sent = read_request_refresh_token(context, body);
  if (!sent) co_return refuse_refresh_token(context, body, sent.problem());
  const auto& claims = sent->claims;
  const auto checked = co_await check_session(context.loop, claims, context.deadline);
  if (!checked) co_return refuse_refresh_token(context, body, checked.problem());
  const user::refresh command{.session = claims.session,
                              .generation = claims.generation,
                              .device = client_info_of_request(context).device,
                              .key_hash = hash_refresh_key(context)};
  auto response = co_await context.send(context.gateway_request_to(claims.user, command));
  if (!response && (response.problem().code == code::session_revoked ||
                    response.problem().code == code::not_found)) {
    end_session_on_all_loops(context.services(), claims.user, claims.session);
    problem ended{code::session_revoked, "This session has ended. Sign in again."};
    co_return refuse_refresh_token(context, body, std::move(ended));
  }
  // A late repetition needs a new access token, because that of the lost response may have expired.
  const auto now = context.services().now();
  std::optional<instant> access_from;
  if (response && now >= response->reply.issued_at + user::refresh_repeat_time) access_from = now;
  co_return make_session_response(context, std::move(response), 200, sent->transport, access_from);
}

handler_result logout(request_context& context, const user::refresh_body& body) {
  const auto sent = read_request_refresh_token(context, body);
  if (!sent) co_return refuse_refresh_token(context, body, sent.problem());
  const auto& claims = sent->claims;
  // After a restore, the number may belong to another session.
  const auto checked = co_await check_session(context.loop, claims, context.deadline);
  if (!checked && checked.problem().code != code::session_revoked) co_return checked.problem();
  if (checked) {
    auto response = co_await context.call(
        context.gateway_request_to(claims.user, user::end_session{claims.session}));
    if (!response && response.problem().code != code::not_found)
      co_return std::move(response).problem();
  }
  end_session_on_all_loops(context.services(), claims.user, claims.session);
  auto out = no_content();
  if (sent->transport == token_transport::cookies) delete_session_cookies(out);
  co_return out;
}

// -- the user's sessions --------------------------------------------------------------------------

handler_result list_sessions(request_context& context) {
  CO_TRY(list, co_await context.call(context.user(), user::list_sessions{context.caller->session}));
  const auto since = sessions_valid_since(context.services());
  std::erase_if(list.data, [&](const user::session_view& one) { return one.created_at < since; });
  co_return json_response(200, std::move(list));
}

handler_result end_session(request_context& context) {
  context.replay_if_refused<user::end_session>(context.user());
  // No session has the number 0.
  const auto number = parse_number<std::uint64_t>(context.path_parameters.at(0)).value_or(0);
  CO_TRY(state, co_await context.call(context.user(), user::read_session{number}));
  if (!state.alive || state.rights.is_api_key())
    co_return problem{code::not_found, "You have no session with this id."};
  if (number != context.caller->session && requires_second_factor(context.services())) {
    CO_TRY(account, co_await fetch_credentials(context, context.user()));
    if (account.has_role && user::has_second_factor(account.sign_in) && !account.factor_proved_at)
      co_return second_factor_problem();
  }
  CO_TRY_VOID(co_await context.call(context.user(), user::end_session{number}));
  end_session_on_all_loops(context.services(), context.user(), number);
  auto out = no_content();
  if (number == context.caller->session && uses_cookie_auth(context.request))
    delete_session_cookies(out);
  co_return out;
}

handler_result read_key_set(request_context& context) {
  co_return json_response(
      200, raw_json{context.services().tokens.key_set_json(context.services().now())});
}

}  // namespace

/// Describes a response that is a `session_view` or a `cookie_session_view`.
success_response_spec session_response_spec(int status, std::string_view description) {
  const auto schema = [](schema_registry& schemas) {
    return json_schema{.any_of = {schemas.of<session_view>(schema_use::response),
                                  schemas.of<cookie_session_view>(schema_use::response)}};
  };
  return {.status = status, .schema = schema, .description = description};
}

/// Returns what the user entity stores about the client that signs in.
user::client client_info_of_request(const request_context& context) {
  constexpr std::size_t user_agent_size_max = 200;
  user::client out;
  for (const char c : context.request.field("user-agent").value_or(""))
    if (c >= 0x20 && c <= 0x7e && out.user_agent.size() < user_agent_size_max) out.user_agent += c;
  std::string network = context.request.remote_address;
  // The last 64 bits of an IPv6 address change often; the first ones name the network.
  std::array<char, 16> bytes{};
  if (inet_pton(AF_INET6, network.c_str(), bytes.data()) == 1) network.assign(bytes.data(), 8);
  out.device = u64_at(mac_of(context.services().keys.device, network), 0);
  return out;
}

handler_result start_session(const request_context& context, const user_id& account,
                             const user::sign_in_evidence& evidence,
                             const session_choices& choices) {
  auto request = context.gateway_request_to(
      account, user::open_session{.client = client_info_of_request(context),
                                  .merge = merge_at_sign_in(context, choices.guest_token),
                                  .evidence = evidence});
  auto response = co_await context.send(std::move(request));
  co_return make_session_response(context, std::move(response), 200,
                                  choose_token_transport(choices.cookie));
}

handler_result start_first_session(const request_context& context, const user_id& account,
                                   std::string_view key, user::sign_up& command,
                                   const session_choices& choices,
                                   const std::optional<signed_value_text>& invitation) {
  // The shop sends the browser's zone, which may be newer than our database.
  if (auto& zone = command.profile.time_zone; zone && !is_time_zone(zone->value)) zone.reset();
  // A refused registration would store the profile in an account that nobody can delete.
  const auto owner = co_await context.call(context.gateway_request_to(
      email_claim::derive_id(command.profile.email.value, context.parts()),
      email_claim::read_owner{}));
  if (owner && owner->user_id != account)
    co_return problem{code::already_exists, "An account with this e-mail address exists already."};
  command.client = client_info_of_request(context);
  command.merge = merge_at_sign_in(context, choices.guest_token);
  if (invitation)
    if (const auto id = read_member_token(context, invitation->value)) command.invitation = *id;
  if (command.invitation)
    CO_TRY_VOID(co_await reserve_invited_place(context, command.profile.email.value,
                                               *command.invitation, account));
  auto request = context.gateway_request_to(account, command);
  // Two people who sign up are both anonymous and may have chosen the same key.
  request.id = derive_request_id("signup", key, command.profile.email.value);
  auto response = co_await context.send(std::move(request));
  // Revoking an operator's invitation stores its account as deleted.
  if (!response && invitation && !command.invitation &&
      response.problem().code == code::invalid_transition)
    co_return admission::denied_problem("invitation", "You need a valid invitation.");
  // The account does this reliably, but perhaps only after the response.
  if (response && invitation)
    std::ignore = co_await use_member_invitation(context, invitation->value, account);
  // After any other failure, this or an earlier attempt may still create the account.
  const bool is_refused = !response && (response.problem().code == code::already_exists ||
                                        response.problem().code == code::validation_failed);
  if (is_refused && command.invitation)
    co_await release_invited_place(context, *command.invitation, account);
  co_return make_session_response(context, std::move(response), 201,
                                  choose_token_transport(choices.cookie));
}

api_resource session_routes() {
  using enum http_method;
  api_resource resource{
      .name = "Sessions",
      .description =
          "Signing up, signing in and the tokens of a session. Programs get tokens and send them "
          "in the header Authorization. Pages in a browser ask for `\"cookie\": true`: the tokens "
          "are then set as cookies, and each request except GET must repeat `csrf_token` in the "
          "header X-CSRF-Token.",
      .path_parameters = {{"id", "The id of the session, the passkey or the user."}},
      .example_values = R"({
        "email": "mara@example.com",
        "password": "correct horse battery staple",
        "display_name": "Mara",
        "locale": "en",
        "cookie": null,
        "purpose": "change_email", "otp_id": "kqxjb2RlX3JlcXVlc3Q", "code": "402917",
        "phone": null, "invitation": null, "new_password": "a bicycle for two",
        "current_password": "correct horse battery staple",
        "name": "Laptop", "passkey_origin": "https://shop.example", "rp_id": "shop.example",
        "challenge": "krFwYXNza2V5", "exclude_credentials": [], "credential_id": "3q2-7w",
        "client_data": "eyJ0eXBlIjoi", "authenticator_data": "SZYN5YgO", "public_key": "MFkwEwYH",
        "attestation_object": null, "signup_token": "kqtvaWRjX3NpZ251cA",
        "error": "access_denied", "error_description": "The user is not assigned to the client.",
        "signature": "MEUCIQDx", "user_handle": "dXNyX1ZGNDE", "provider_name": "Example ID",
        "url": "https://id.example/authorize", "flow": "kqlvaWRjX2Zsb3c", "state": "Zm9yIHlvdQ",
        "id": "3",
        "user_agent": "Mozilla/5.0",
        "current": true,
        "csrf_token": "q3l1hQ0B4Jm8pL2xYw9K1A",
        "capabilities": ["buyer"],
        "status": "active",
        "allowed_actions": ["open_seller"],
        "access_token": "eyJhbGciOiJFZERTQSJ9.eyJzdWIiOiJ1c3JfVkY0MSJ9.4tVx",
        "refresh_token": "AAEC9wMEBQYHCAkKCwwNDg8Q",
        "token_type": "Bearer",
        "expires_in": 300,
        "kty": "OKP", "crv": "Ed25519", "use": "sig", "alg": "EdDSA", "kid": "7fQ1",
        "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/auth/guest"},
           .open_to = circle::buyers,
           .summary = "Returns a token with which a visitor can fill a cart.",
           .description = "Send it as `guest_token` when you sign up or in: the items then move to "
                          "the cart of the account, once. The sign-in does not wait for that.",
           .caller = access::anonymous,
           .handler = start_as_guest,
           .responses = {json_response_spec<guest_view>(201, "The token of a new guest.")},
           .example_values =
               R"({"access_token": "gt_AAABnxQ2dXNyX1ZGNDE", "expires_in": 2592000})"},
          {.at = {post, "/v1/auth/refresh"},
           .urgency = urgency::finishing,
           .summary = "Exchanges a refresh token for new tokens.",
           .description = "Call this before the access token expires. Each refresh token is valid "
                          "once. If it is used again within 30 seconds, the response has the same "
                          "new tokens. With the same Idempotency-Key it can also be repeated "
                          "later, until the new refresh token is used. Any other repetition may "
                          "come from a thief, so the session ends with 401 "
                          "`session_revoked`. Without `refresh_token` in the body, the one in the "
                          "cookies is used.",
           .caller = access::anonymous,
           .handler = with_optional_body<refresh_session>,
           .responses = {session_response_spec(200,
                                               "The user and the next tokens of the session.")},
           .problems = {code::unauthenticated, code::session_revoked, code::forbidden}},
          {.at = {post, "/v1/auth/logout"},
           .summary = "Ends a session.",
           .description = "The session's access token stops working as well, and its live "
                          "connections are closed.",
           .caller = access::anonymous,
           .handler = with_optional_body<logout>,
           .problems = {code::unauthenticated, code::forbidden}},
          {.at = {get, "/v1/auth/sessions"},
           .summary = "Lists your sessions, newest first.",
           .handler = list_sessions,
           .responses = {json_response_spec<user::session_list>(200, "All your sessions.")}},
          {.at = {del, "/v1/auth/sessions/{id}"},
           .summary = "Ends one of your sessions.",
           .description = "Its access token stops working, and its live connections are closed.",
           .handler = end_session,
           .problems = {code::second_factor_required},
           .allows_suspended = true},
          {.at = {get, "/.well-known/jwks.json"},
           .summary = "Returns the public keys of access tokens.",
           .description = "With this JSON Web Key Set (RFC 7517) other services can check the "
                          "signature of our access tokens.",
           .caller = access::anonymous,
           .handler = read_key_set,
           .responses = {json_response_spec<key_set_view>(200, "The key set.")}},
      }};
  for (const auto& more : {second_factor_routes(), openid_connect_routes(), passkey_routes(),
                           one_time_code_routes(), sign_in_routes(), sign_up_routes()})
    resource.routes.insert(resource.routes.begin(), more.begin(), more.end());
  return resource;
}

}  // namespace resalehub
