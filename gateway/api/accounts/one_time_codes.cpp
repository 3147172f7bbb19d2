// Routes that send one-time codes and act on them, and the link that verifies a new address.

#include <boost/asio/steady_timer.hpp>

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/one_time_code.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/market/settings_copy.hpp"
#include "base/log.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/accounts/throwaway_domains.hpp"
#include "gateway/api/shared/secret_link.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/routing/authorization.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {
namespace {

struct code_request_body {
  code_purpose purpose;  //!< The code is valid only for this purpose.
  //! For `reauthenticate`: the way on which the code is sent.
  std::optional<code_channel> channel;
  //! For `sign_up` and `change_email`: the address that gets the code.
  std::optional<email_text> email;
  //! For `change_phone`: the new number, with its country code.
  std::optional<text<8, 16, text_form::printable_ascii>> phone;
  std::optional<user::language_tag> locale;  //!< For `sign_up`: the language of the mail.
};
struct code_sent_view {
  std::string otp_id;       //!< Send it back together with the code.
  code_channel channel;     //!< The way on which the code was sent.
  std::int64_t expires_in;  //!< The code is valid for this many seconds.
  //! No mail server or SMS provider is connected, so the code is only in the sandbox's outbox.
  bool is_in_sandbox;
};
struct forgot_password_body {
  email_text email;  //!< The account's address, which gets the code.
};
struct reset_password_body {
  code_entry entry;
  new_password_text new_password;  //!< It is refused if it is easy to guess.
};
struct verification_link_body {
  signed_value_text secret;  //!< The part of the mail's link after `#`.
};
RESALEHUB_DESCRIBE(verification_link_body, secret)
RESALEHUB_DESCRIBE(code_request_body, purpose, channel, email, phone, locale)
RESALEHUB_DESCRIBE(code_sent_view, otp_id, channel, expires_in, is_in_sandbox)
RESALEHUB_DESCRIBE(forgot_password_body, email)
RESALEHUB_DESCRIBE(reset_password_body, entry, new_password)

/// An address has three entities with separate limits, so that requests which anybody can make do
/// not use up the codes that the owner needs to sign in.
one_time_code::recipient_id recipient_of(const request_context& context,
                                         const code_request& request) {
  using enum code_purpose;
  std::string group = "new ";
  if (request.purpose == reset_password) group = "reset ";
  for (const auto own : {sign_in, verify_email, reauthenticate})
    if (request.purpose == own) group = "own ";
  const auto name = mac_of(context.services().keys.code, group + request.address);
  return {context.parts().trade_slot(derive_slot(name)), derive_ulid(name)};
}

std::uint64_t hash_of_code(const secrets& keys, const code_request& request,
                           const std::string& digits) {
  return u64_at(mac_of(keys.code, "hash " + to_text(request.id) + digits), 0);
}

// -- sending --------------------------------------------------------------------------------------

/// Completes `request`, sends its code in the language of `account`, and responds with 202.
handler_result send_code(const request_context& context, code_request& request,
                         const user::credentials& account) {
  const auto& shared = context.services();
  auto& random = shared.ports.entropy;
  const auto recipient = recipient_of(context, request);
  const bool is_sms = messaging::is_phone_number(request.address);
  request.id = {recipient.slot, random.random_ulid(shared.now())};
  request.expires_at = shared.now() + one_time_code::lifetime;
  one_time_code::issue issue{
      .id = request.id,
      .hash = hash_of_code(shared.keys, request, code_in_message(shared.keys, request.id))};
  const bool is_reset = request.purpose == code_purpose::reset_password;
  // A person who has never had a password here is not told of a reset.
  const bool is_first_sign_in =
      is_reset && user::awaits_first_password(account.password_hash, account.sign_in);
  const auto named_purpose = is_first_sign_in ? code_purpose::sign_in : request.purpose;
  if (!is_reset || !account.user_id.is_none())
    issue.message = {.id = request.id,
                     .channel = is_sms ? messaging::channel::sms : messaging::channel::email,
                     .to = request.address,
                     .locale = account.locale,
                     .at = shared.now(),
                     .notices = {{.name = "code." + std::string{name_of(named_purpose)},
                                  .values = "{}",
                                  .link = {}}},
                     .recipient = account.user_id};
  if (request.purpose == code_purpose::sign_in && account.has_role &&
      has_format<10>(shared.ports.entities.cluster_format()))
    issue.signs_in_staff = true;
  const auto client = client_limit_key(context.request);
  for (const auto& [name, take] : admission::quotas_of_code(
           shared.options.sign_in.admission, client, request.user, request.address)) {
    const auto id = quota::derive_id(mac_of(shared.keys.code, name), context.parts());
    const auto taken = co_await context.call(context.gateway_request_to(id, take));
    // On a full disk, the recipient refuses all codes but a few an hour for the sign-in of staff.
    if (!taken && !(issue.signs_in_staff && taken.problem().code == code::insufficient_storage))
      co_return taken.problem();
  }
  CO_TRY_VOID(co_await context.call(context.gateway_request_to(recipient, issue)));
  const auto& server = is_sms ? shared.current().sms_url : shared.current().mail_url;
  const code_sent_view view{.otp_id = sign_value(shared.keys, request),
                            .channel = is_sms ? code_channel::sms : code_channel::email,
                            .expires_in = one_time_code::lifetime / std::chrono::seconds{1},
                            .is_in_sandbox = server->empty()};
  co_return json_response(202, view);
}

/// Returns the address that the caller wants to verify for a new account or instead of the old one.
result<std::string> new_address_in(const code_request_body& body, const admission::rules& rules) {
  if (body.purpose == code_purpose::change_phone) {
    auto phone = body.phone.value_or("").value;
    TRY_VOID(admission::check_phone(rules, phone));
    return phone;
  }
  TRY(email, email_claim::normalize_email(body.email.value_or("").value));
  TRY_VOID(admission::check_email(rules, email));
  return email;
}

handler_result request_code(request_context& context, const code_request_body& body) {
  if (body.purpose == code_purpose::sign_in || body.purpose == code_purpose::reset_password)
    co_return invalid_field("/purpose", code::validation_failed,
                            "such codes come from /v1/auth/login and /v1/auth/password/forgot");
  code_request request{.purpose = body.purpose, .address = {}};
  result<user::credentials> account = user::credentials{};
  if (body.purpose == code_purpose::sign_up) {
    account->locale = body.locale.value_or("").value;
  } else {
    if (!context.caller) co_return problem{code::unauthenticated, "Sign in to request this code."};
    account = co_await fetch_credentials(context, context.user());
    if (!account) co_return account.problem();
    if (body.purpose == code_purpose::verify_email)
      co_return co_await send_code_to_owner(context, body.purpose, code_channel::email, *account);
    const auto channel = body.channel.value_or(code_channel::email);
    if (body.purpose == code_purpose::reauthenticate)
      co_return co_await send_code_to_owner(context, body.purpose, channel, *account);
    CO_TRY_VOID(co_await check_fresh_proof(context));
    request.user = context.user();
    request.session = context.caller->session;
  }
  CO_TRY(address, new_address_in(body, context.services().options.sign_in.admission));
  if (body.purpose != code_purpose::change_phone)
    CO_TRY_VOID(co_await check_not_throwaway(context, address));
  request.address = std::move(address);
  co_return co_await send_code(context, request, *account);
}

handler_result forgot_password(request_context& context, const forgot_password_body& body) {
  CO_TRY(email, email_claim::normalize_email(body.email.value));
  // An address with an account causes more work, which the time of the response must not reveal.
  boost::asio::steady_timer earliest_response{context.loop.executor, milliseconds{200}};
  CO_TRY(account, co_await find_account(context, email));
  code_request request{.purpose = code_purpose::reset_password, .address = email};
  auto response = co_await send_code(context, request, account);
  co_await earliest_response.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
  co_return response;
}

// -- acting on a code -----------------------------------------------------------------------------

handler_result verify_code(request_context& context, const code_entry& entry) {
  const auto& shared = context.services();
  const auto sent = read_signed_value<code_request>(shared.keys, entry.otp_id.value, shared.now());
  if (!sent || sent->user != context.user() || sent->session != context.caller->session)
    co_return one_time_code::invalid_code_problem();
  CO_TRY_VOID(co_await redeem_code(context, entry, sent->purpose));
  const bool is_email = !messaging::is_phone_number(sent->address);
  if (sent->purpose != code_purpose::change_email && sent->purpose != code_purpose::change_phone) {
    const user::prove_identity proof{sent->session, sent->epoch, is_email};
    co_return co_await context.relay(context.user(), proof);
  }
  const user::set_identifier change{
      .session = sent->session,
      .which = is_email ? user::identifier::email : user::identifier::phone,
      .value = sent->address,
      .payout_hold_ms = shared.options.sign_in.payout_hold};
  co_return co_await context.relay(context.user(), change);
}

/// The link needs a session, or its reader could verify an account that a stranger has made with
/// the reader's address. It need not name the address, because every later one is verified.
handler_result verify_by_link(request_context& context, const verification_link_body& body) {
  const auto& shared = context.services();
  if (check_link_secret(shared.keys, context.user(), body.secret.value, shared.now()) !=
      link_validity::valid)
    co_return problem{code::forbidden, "This link has expired, or belongs to another account."};
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  // A used link must not give another fresh proof.
  if (account.sign_in.is_email_verified) co_return no_content();
  const user::prove_identity proof{.session = context.caller->session,
                                   .epoch = account.sign_in.epoch,
                                   .verifies_email = true};
  CO_TRY_VOID(co_await context.call(context.user(), proof));
  co_return no_content();
}

handler_result reset_forgotten_password(request_context& context, const reset_password_body& body) {
  const auto& shared = context.services();
  // Hashing comes first, so that a full queue or a weak password does not use up the code.
  CO_TRY(hash, co_await shared.passwords->hash_new(body.new_password.value, "/new_password"));
  CO_TRY(sent, co_await redeem_code(context, body.entry, code_purpose::reset_password));
  CO_TRY(account, co_await find_account(context, sent.address));
  if (account.user_id.is_none()) co_return one_time_code::invalid_code_problem();
  user::reset_password command{.email = sent.address,
                               .password_hash = hash,
                               .payout_hold_ms = shared.options.sign_in.payout_hold};
  if (account.has_role && (requires_second_factor(shared) || !shared.ports.settings.is_loaded()))
    command.keeps_staff_factors = true;
  co_return co_await context.relay(context.gateway_request_to(account.user_id, command));
}

}  // namespace

handler_result send_code_to_owner(const request_context& context, code_purpose purpose,
                                  code_channel channel, const user::credentials& account) {
  code_request request{.purpose = purpose,
                       .address = account.email,
                       .user = account.user_id,
                       .session = context.caller ? context.caller->session : 0,
                       .epoch = account.sign_in.epoch};
  if (channel == code_channel::sms) request.address = account.sign_in.phone.value_or("");
  if (request.address.empty())
    co_return problem{code::not_verified, "The account has no verified phone number."};
  co_return co_await send_code(context, request, account);
}

task<void> send_verification_link(const request_context& context, const user_id& account,
                                  const user::profile& profile) {
  const auto& shared = context.services();
  // The mail counts among the codes for its address, although no `otp_id` can redeem it.
  const auto recipient =
      recipient_of(context, {.purpose = code_purpose::sign_up, .address = profile.email.value});
  one_time_code::issue issue{.id = {recipient.slot, derive_ulid("verification", to_text(account))},
                             .hash = 0};
  issue.message = {.id = issue.id,
                   .channel = messaging::channel::email,
                   .to = profile.email.value,
                   .locale = profile.locale.value_or("").value,
                   .at = shared.now(),
                   .notices = {{.name = "contact.verify",
                                .values = packed(messaging::notice_values{}),
                                .link = "/verify-email/" + to_text(account)}},
                   .recipient = account};
  auto request = context.gateway_request_to(recipient, issue);
  request.id = derive_request_id("verification", to_text(account));
  const auto sent = co_await context.call(std::move(request));
  if (!sent)
    log_event(log_level::warning, "verification_mail_failed", {{"reason", sent.problem().detail}});
}

task<result<code_request>> redeem_code(const request_context& context, const code_entry& entry,
                                       code_purpose purpose) {
  const auto& shared = context.services();
  const auto sent = read_signed_value<code_request>(shared.keys, entry.otp_id.value, shared.now());
  if (!sent || sent->purpose != purpose) co_return one_time_code::invalid_code_problem();
  auto request = context.gateway_request_to(
      recipient_of(context, *sent),
      one_time_code::verify{.id = sent->id,
                            .hash = hash_of_code(shared.keys, *sent, entry.code.value),
                            .burns_others = purpose == code_purpose::reset_password});
  // The retry of a sign-up may present its code again.
  if (!context.key.empty()) request.id = derive_request_id("code", context.key, request.body);
  CO_TRY_VOID(co_await context.call(std::move(request)));
  co_return *sent;
}

success_response_spec code_sent_response_spec() {
  return json_response_spec<code_sent_view>(202, "A code is on its way. Send it with `otp_id`.");
}

std::vector<route> one_time_code_routes() {
  using enum http_method;
  return {
      {.at = {post, "/v1/auth/otp"},
       .summary = "Sends a one-time code, which is valid for five minutes and five tries.",
       .description =
           "`verify_email` and `reauthenticate` send it to your address, the latter on `channel`. "
           "`change_email` and `change_phone` need a fresh proof, and send it to `email` or "
           "`phone`. `sign_up` needs no session, and takes `email` and `locale`.",
       .caller = access::optional_sign_in,
       .handler = with_body<request_code>,
       .responses = {code_sent_response_spec()},
       .problems = {code::unauthenticated, code::not_verified, code::proof_required,
                    code::signup_denied, code::otp_locked, code::email_domain_refused},
       .is_owner_only = true,
       .allows_suspended = true},
      {.at = {post, "/v1/auth/otp/verify"},
       .summary = "Checks a code that this session has requested, and carries out its purpose.",
       .handler = with_body<verify_code>,
       .responses = {json_response_spec<user::view>()},
       .problems = {code::invalid_otp, code::otp_locked, code::already_exists},
       .is_owner_only = true,
       .allows_suspended = true},
      {.at = {post, "/v1/auth/verify-email"},
       .summary = "Verifies your e-mail address with the link that the sign-up has mailed.",
       .description = "`secret` is the part of the link after `#`, and is valid for 30 days.",
       .handler = with_body<verify_by_link>,
       .problems = {code::forbidden, code::invalid_otp},
       .example_values = R"({"secret": "1798732800000.q0lQ3T8rZk1mW5xYb7NcVg"})",
       .is_owner_only = true,
       .allows_suspended = true},
      {.at = {post, "/v1/auth/password/forgot"},
       .summary = "Sends a code with which a forgotten password can be reset.",
       .description = "The response does not say whether the address has an account.",
       .caller = access::anonymous,
       .handler = with_body<forgot_password>,
       .responses = {code_sent_response_spec()},
       .problems = {code::otp_locked}},
      {.at = {post, "/v1/auth/password/reset"},
       .summary = "Sets a new password with a one-time code.",
       .description = "All sessions end. Passkeys, API keys, the phone and the link to the "
                      "provider are removed, webhook endpoints are disabled, a scheduled deletion "
                      "is cancelled, and payouts wait. An account that was imported without a "
                      "password gets its first one here, and nothing else changes. Staff who need "
                      "a second factor keep theirs.",
       .caller = access::anonymous,
       .rate = rate_class::login,
       .handler = with_body<reset_forgotten_password>,
       .problems = {code::invalid_otp, code::otp_locked}},
  };
}

}  // namespace resalehub
