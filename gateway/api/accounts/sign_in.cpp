// Routes for the sign-in by password, and for a person's sign-in settings.

#include "gateway/api/accounts/sign_in.hpp"

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "actors/accounts/email_claim.hpp"
#include "gateway/auth/authenticator_codes.hpp"
#include "gateway/auth/webauthn.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/await_callback.hpp"

namespace resalehub {

task<result<user::credentials>> find_account(const request_context& context,
                                             const std::string& identifier) {
  const auto claim = email_claim::derive_id(identifier, context.parts());
  const auto owner =
      co_await context.call(context.gateway_request_to(claim, email_claim::read_owner{}));
  if (!owner && owner.problem().code != code::not_found) co_return owner.problem();
  // Without an owner, an absent user is read, which takes as many steps.
  const auto id = owner ? owner->user_id : user_id{claim.slot, claim.unique};
  const auto device = client_info_of_request(context).device;
  auto found = co_await fetch_credentials(context, id, device);
  // A claim starts before the account has the identifier, and ends after that.
  if (found && found->email != identifier && found->sign_in.provider != identifier)
    co_return user::credentials{};
  co_return found;
}

task<result<client_response>> fetch_from_server(request_context& context,
                                                const request_sender& send,
                                                const client_request& request) {
  const auto& ports = context.services().ports;
  const auto started = ports.clock.steady_now();
  std::optional<result<client_response>> response;
  const callback_starter start = [&](std::function<void()> resume) {
    send(request, [&response, resume](result<client_response> outcome) {
      response = std::move(outcome);
      resume();
    });
  };
  co_await await_callback(start);
  context.deadline = context.deadline + (ports.clock.steady_now() - started);
  co_return *std::move(response);
}

namespace {

struct login_body {
  email_text email;                          //!< The account's address.
  text<1, 200, text_form::secret> password;  //!< The account's password.
  //! For an account with two steps: the way on which the code is sent.
  std::optional<code_channel> channel;
  session_choices choices;
};
struct login_code_body {
  code_entry entry;
  session_choices choices;
};
struct reauthenticate_body {
  //! The account's password.
  text<1, 200, text_form::secret> current_password;
};
struct two_steps_body {
  //! If true, a sign-in by password also needs a one-time code.
  bool enabled;
};
struct sign_in_methods_view {
  //! A sign-up needs the `otp_id` and the `code` that verify the address.
  bool signup_needs_code;
  bool signup_needs_invitation;  //!< A sign-up needs an `invitation`.
  //! The name for the button that signs in at a provider. Null without one.
  std::optional<std::string> provider_name;
  std::string passkey_origin;  //!< Passkeys work only on pages of this origin.
};
struct sign_in_settings_view {
  std::optional<std::string> phone;  //!< The verified phone number, if there is one.
  bool has_password;                 //!< The account can sign in by password.
  //! A sign-in by password also needs a one-time code.
  bool has_two_steps;
  //! The account is linked to the market's sign-in provider.
  bool has_provider;
  std::vector<user::passkey_view> passkeys;  //!< The account's passkeys, at most 10.
  bool has_authenticator;                    //!< An authenticator app is set up.
  std::int64_t recovery_codes_left;          //!< The number of unused recovery codes.
  //! This member of staff needs a link from an administrator to add a second factor.
  bool needs_enrolment_link;
};
RESALEHUB_DESCRIBE(login_body, email, password, channel, choices)
RESALEHUB_DESCRIBE(login_code_body, entry, choices)
RESALEHUB_DESCRIBE(reauthenticate_body, current_password)
RESALEHUB_DESCRIBE(two_steps_body, enabled)
RESALEHUB_DESCRIBE(sign_in_methods_view, signup_needs_code, signup_needs_invitation, provider_name,
                   passkey_origin)
RESALEHUB_DESCRIBE(sign_in_settings_view, phone, has_password, has_two_steps, has_provider,
                   passkeys, has_authenticator, recovery_codes_left, needs_enrolment_link)

/// An imported hash has other costs than the one that stands in for an unknown address. The time of
/// a refusal must not reveal that, so it exceeds that of the usual hashes, such as bcrypt's
/// cost 12.
constexpr milliseconds login_refusal_time_min{500};

handler_result login(request_context& context, const login_body& body) {
  const auto& clock = context.services().ports.clock;
  const auto started = clock.steady_now();
  auto& passwords = *context.services().passwords;
  const auto email = email_claim::normalize_email(body.email.value);
  result<user::credentials> account = user::credentials{};
  if (email) account = co_await find_account(context, *email);
  if (!account) co_return std::move(account).problem();
  // The route's own rate limit counts requests by client address. This one counts attempts to sign
  // in to one account, from all addresses. Where the person has signed in before, it does not
  // apply: others who guess the password must not keep the person out.
  if (!account->is_known_device) {
    // The prefix '=' keeps rate limit keys of e-mail addresses apart from those of IP addresses.
    const auto bucket = "=" + (email ? *email : body.email.value);
    const auto limit = take_rate_limit_permit(context.loop, rate_class::login, bucket);
    if (!limit.allowed) co_return rate_limited_problem(limit);
  }
  CO_TRY(matches, co_await passwords.matches(body.password.value, account->password_hash));
  if (!matches) {
    if (const auto left = started + login_refusal_time_min - clock.steady_now(); left.count() > 0) {
      boost::asio::steady_timer earliest_response{context.loop.executor, left};
      co_await earliest_response.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
    }
    co_return problem{code::unauthenticated, "The e-mail address or the password is wrong."};
  }
  const user::sign_in_evidence evidence{.epoch = account->sign_in.epoch};
  if (passwords.is_outdated(account->password_hash)) {
    CO_TRY(hash, co_await passwords.hash(body.password.value));
    auto request = context.gateway_request_to(
        account->user_id, user::rehash_password{.epoch = evidence.epoch, .password_hash = hash});
    CO_TRY_VOID(co_await context.call(std::move(request)));
  }
  const auto channel = body.channel.value_or(code_channel::email);
  if (account->sign_in.has_two_steps)
    co_return co_await send_code_to_owner(context, code_purpose::sign_in, channel, *account);
  co_return co_await start_session(context, account->user_id, evidence, body.choices);
}

handler_result login_with_code(request_context& context, const login_code_body& body) {
  CO_TRY(sent, co_await redeem_code(context, body.entry, code_purpose::sign_in));
  const user::sign_in_evidence evidence{.epoch = sent.epoch, .has_code = true};
  co_return co_await start_session(context, sent.user, evidence, body.choices);
}

handler_result reauthenticate_by_password(request_context& context,
                                          const reauthenticate_body& body) {
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  if (account.sign_in.is_email_verified)
    co_return problem{code::forbidden, "Your address is verified, so request a one-time code."};
  const auto& password = body.current_password.value;
  CO_TRY(matches, co_await context.services().passwords->matches(password, account.password_hash));
  if (!matches)
    co_return invalid_field("/current_password", code::validation_failed,
                            "this is not your current password");
  const user::prove_identity proof{context.caller->session, account.sign_in.epoch};
  CO_TRY_VOID(co_await context.call(context.user(), proof));
  co_return no_content();
}

handler_result read_sign_in_methods(request_context& context) {
  const auto& settings = context.services().options;
  const auto& oidc = settings.drivers().oidc;
  const sign_in_methods_view view{
      .signup_needs_code = sign_up_needs_code(context.services()),
      .signup_needs_invitation = settings.sign_in.admission.requires_invitation,
      .provider_name = oidc ? std::optional{oidc->name} : std::nullopt,
      .passkey_origin = webauthn::relying_party_of(settings.messages->site_url).origin};
  co_return json_response(200, view);
}

handler_result read_sign_in_settings(request_context& context) {
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  const auto& app = account.sign_in.app;
  sign_in_settings_view view{
      .phone = account.sign_in.phone,
      .has_password = !account.password_hash.empty(),
      .has_two_steps = account.sign_in.has_two_steps,
      .has_provider = account.sign_in.provider.has_value(),
      .passkeys = {},
      .has_authenticator = app.has_value(),
      .recovery_codes_left = app ? recovery_code_count - std::ssize(app->used_recovery_codes) : 0,
      .needs_enrolment_link = needs_enrolment_link(context.services(), account)};
  for (const auto& one : account.sign_in.passkeys) view.passkeys.push_back(one.shown);
  co_return json_response(200, view);
}

handler_result choose_two_steps(request_context& context, const two_steps_body& body) {
  const user::set_two_steps command{.session = context.caller->session, .is_enabled = body.enabled};
  return context.relay(context.user(), command);
}

template <user::identifier Which>
handler_result remove_own_identifier(request_context& context) {
  const user::remove_identifier command{
      .session = context.caller->session,
      .which = Which,
      .payout_hold_ms = context.services().options.sign_in.payout_hold};
  return context.relay(context.user(), command);
}

}  // namespace

std::vector<route> sign_in_routes() {
  using enum http_method;
  return {
      {.at = {post, "/v1/auth/login"},
       .summary = "Signs in with e-mail address and password.",
       .description = "A wrong password and an unknown address give the same response. A user has "
                      "at most 20 sessions; a further one ends the oldest. An account with two "
                      "steps gets a code on `channel` instead, for `/v1/auth/login/code`.",
       .caller = access::anonymous,
       .rate = rate_class::login,
       .handler = with_body<login>,
       .responses = {session_response_spec(200, "The user and the tokens of a new session."),
                     code_sent_response_spec()},
       .problems = {code::unauthenticated, code::account_suspended, code::not_verified,
                    code::otp_locked}},
      {.at = {post, "/v1/auth/login/code"},
       .summary = "Completes a sign-in in two steps.",
       .caller = access::anonymous,
       .handler = with_body<login_with_code>,
       .responses = {session_response_spec(200, "The user and the tokens of a new session.")},
       .problems = {code::unauthenticated, code::account_suspended, code::invalid_otp,
                    code::otp_locked}},
      {.at = {post, "/v1/auth/reauthenticate"},
       .summary = "Gives a fresh proof of your identity with your password.",
       .description = "Once your e-mail address is verified, this takes a one-time code instead.",
       .rate = rate_class::login,
       .handler = with_body<reauthenticate_by_password>,
       .problems = {code::forbidden, code::invalid_otp},
       .allows_suspended = true},
      {.at = {get, "/v1/auth/methods"},
       .summary = "Says how people sign up and in at this marketplace.",
       .caller = access::anonymous,
       .handler = read_sign_in_methods,
       .responses = {json_response_spec<sign_in_methods_view>()}},
      {.at = {get, "/v1/me/sign-in"},
       .summary = "Returns your phone number, your passkeys and your other ways to sign in.",
       .handler = read_sign_in_settings,
       .responses = {json_response_spec<sign_in_settings_view>()},
       .example_values = R"({"phone": "+4915112345678"})"},
      {.at = {put, "/v1/me/two-steps"},
       .summary = "Chooses whether a sign-in without a passkey also needs a one-time code.",
       .handler = with_body<choose_two_steps>,
       .problems = {code::not_verified},
       .needs_fresh_proof = true},
      {.at = {del, "/v1/me/phone"},
       .summary = "Removes your phone number.",
       .handler = remove_own_identifier<user::identifier::phone>,
       .needs_fresh_proof = true},
      {.at = {del, "/v1/me/oidc"},
       .summary = "Removes the link to your account at the OpenID Connect provider.",
       .handler = remove_own_identifier<user::identifier::provider>,
       .needs_fresh_proof = true},
  };
}

}  // namespace resalehub
