// The sign-up by password, and the hooks that every new account passes.

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/one_time_code.hpp"
#include "base/log.hpp"
#include "gateway/api/accounts/joining.hpp"
#include "gateway/api/accounts/proof_of_work.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/accounts/throwaway_domains.hpp"
#include "gateway/api/market/setup_link.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/auth/json_members.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct signup_body {
  user::profile profile;
  new_password_text password;  //!< It is refused if it is easy to guess.
  session_choices choices;
  //! The secret of an invitation. `/v1/auth/methods` says whether you need one.
  std::optional<signed_value_text> invitation;
  //! From `POST /v1/auth/otp` with the purpose `sign_up`.
  std::optional<signed_value_text> otp_id;
  //! The code that was sent to `email`. It verifies the address.
  std::optional<code_text> code;
};
/// An invitation names the id of the new account, so it creates only one.
struct signup_invitation {
  user_id account;
  instant expires_at;
  std::optional<user_id> inviter = {};  ///< set together with `staff_invitation_id`
  std::optional<std::string> staff_invitation_id = {};
};
struct invitation_revocation_body {
  //! The secret that `POST /admin/invitations` has returned.
  signed_value_text invitation;
};
struct invitation_view {
  std::string invitation;
  std::string url;
  instant expires_at;
};
struct signup_hook_body {
  user::profile profile;
  std::string client_address;
};
RESALEHUB_DESCRIBE(signup_body, profile, password, choices, invitation, otp_id, code)
RESALEHUB_DESCRIBE(signup_invitation, account, expires_at, inviter, staff_invitation_id)
RESALEHUB_DESCRIBE(invitation_revocation_body, invitation)
RESALEHUB_DESCRIBE(invitation_view, invitation, url, expires_at)
RESALEHUB_DESCRIBE(signup_hook_body, profile, client_address)

client_request make_hook_request(const request_context& context, const user::profile& profile) {
  const auto& hook = *context.services().options.sign_in.hook;
  const auto& id = context.request.request_id;
  const auto timestamp = std::to_string(context.services().now().unix_ms / 1000);
  const auto body = to_json(
      signup_hook_body{.profile = profile, .client_address = context.request.remote_address});
  return {.method = "POST",
          .url = hook.url,
          .fields = {"Content-Type: application/json", "webhook-id: " + id,
                     "webhook-timestamp: " + timestamp,
                     "webhook-signature: " + hook.secret.sign(id, timestamp, body)},
          .body = body,
          .timeout = hook.timeout,
          .response_bytes_max = 4096};
}

std::optional<problem> check_hook_response(const signup_hook_options& hook,
                                           const result<client_response>& response) {
  std::optional<bool> allows;
  if (response && response->status == 200)
    allows = json_members{response->body}.get<std::optional<bool>>("allow");
  if (!allows)
    log_event(
        log_level::warning, "signup_hook_failed",
        {{"reason", response ? std::to_string(response->status) : response.problem().detail}});
  if (allows.value_or(hook.allows_on_failure)) return std::nullopt;
  if (!allows)
    return problem{code::provider_error, "The account cannot be checked now. Try again later."};
  return admission::denied_problem("hook", "The marketplace has declined this account.");
}

/// Proposes a slot in this node's region for the account. The address has the same partition
/// everywhere, so a retry in another region gets the first proposal from the idempotency record.
auto make_home_choice(const request_context& context, std::string_view key, std::string_view email,
                      slot_number slot) {
  auto request = context.gateway_request_to(email_claim::derive_id(email, context.parts()),
                                            email_claim::propose_slot{slot});
  request.mode = request_mode::keyed;
  request.id = derive_request_id("home", key, email);
  request.fingerprint = 0;  // the sign-up itself compares the bodies
  return request;
}

/// A person who comes from the provider has no field to correct a reserved name, so it is held.
task<result<moderation::screening>> screen_new_name(const request_context& context,
                                                    const user::sign_up& command) {
  auto screened = co_await screen_text(context, moderation::content_kind::profile,
                                       command.profile.display_name.value);
  if (!screened && screened.problem().code == code::name_reserved && command.sign_in.provider)
    screened = moderation::screening{.action = moderation::rule_action::hold,
                                     .rules = {"safeguards.reserved_name"}};
  co_return screened;
}

/// The holder of the setup link is exempt from all of these checks.
task<std::optional<problem>> check_stranger(const request_context& context, user::sign_up& command,
                                            std::string_view invitation) {
  const auto setup_refusal = co_await check_setup_token(context, invitation);
  if (!setup_refusal) co_return std::nullopt;
  CO_TRY(screened, co_await screen_new_name(context, command));
  command.name_screening = screened;
  CO_TRY_VOID(co_await check_not_throwaway(context, command.profile.email.value));
  // A required invitation creates only one account, so it replaces the proof of work.
  if (context.services().options.sign_in.admission.requires_invitation) co_return std::nullopt;
  co_return co_await check_proof_of_work(context);
}

handler_result sign_up_with_password(request_context& context, const signup_body& body) {
  CO_TRY(email, email_claim::normalize_email(body.profile.email.value));
  if (!body.otp_id && sign_up_needs_code(context.services())) {
    // The first owner must get in to repair a mail server that does not work.
    const auto token = body.invitation.value_or("").value;
    const auto setup_refusal = co_await check_setup_token(context, token);
    if (setup_refusal && setup_refusal->retryable()) co_return *setup_refusal;
    if (setup_refusal)
      co_return problem{code::not_verified,
                        "Request a code with the purpose sign_up at POST /v1/auth/otp, and send "
                        "`otp_id` and `code`."};
  }
  user::sign_up command{.profile = body.profile, .password_hash = {}};
  command.profile.email = email;
  CO_TRY(account, co_await admit_account(context, context.key, command, body.invitation));
  CO_TRY(hash, co_await context.services().passwords->hash_new(body.password.value, "/password"));
  command.password_hash = std::move(hash);
  if (body.otp_id) {
    const code_entry entry{.otp_id = *body.otp_id, .code = body.code.value_or("")};
    CO_TRY(sent, co_await redeem_code(context, entry, code_purpose::sign_up));
    if (sent.address != email) co_return one_time_code::invalid_code_problem();
    command.sign_in.is_email_verified = true;
  }
  CO_TRY(response, co_await start_first_session(context, account, context.key, command,
                                                body.choices, body.invitation));
  if (!body.otp_id) co_await send_verification_link(context, account, command.profile);
  co_return response;
}

handler_result create_invitation(request_context& context) {
  const auto& shared = context.services();
  const instant expires_at = shared.now() + std::chrono::days{14};
  const auto token = make_signup_invitation(context, expires_at);
  const invitation_view view{
      .invitation = token,
      .url = shared.options.messages->site_url + "/sign-up?invitation=" + token,
      .expires_at = expires_at};
  co_return json_response(201, view);
}

/// Stores the invitation's account as deleted, so that no sign-up can create it.
handler_result revoke_invitation(request_context& context, const invitation_revocation_body& body) {
  const auto& shared = context.services();
  const auto invited =
      read_signed_value<signup_invitation>(shared.keys, body.invitation.value, shared.now());
  if (!invited) co_return problem{code::not_found, "This invitation is wrong or has expired."};
  CO_TRY_VOID(co_await context.call(invited->account, user::adopt_deleted{}));
  CO_TRY(account, co_await context.call(invited->account, user::read_adoption{}));
  if (account.phase != user::phase::anonymized)
    co_return problem{
        code::invalid_transition,
        "This invitation is used. You can ban its account, " + to_text(invited->account) + "."};
  co_return no_content();
}

/// Refuses an invitation that belongs to a staff invitation which has ended.
task<std::optional<problem>> check_not_withdrawn(const request_context& context,
                                                 const signup_invitation& invited) {
  if (!invited.inviter || !invited.staff_invitation_id) co_return std::nullopt;
  const auto open =
      co_await context.call(context.gateway_request_to(*invited.inviter, user::list_invitations{}));
  if (!open && open.problem().code != code::not_found) co_return open.problem();
  if (open &&
      std::ranges::count(open->data, *invited.staff_invitation_id, &user::staff_invitation::id) > 0)
    co_return std::nullopt;
  co_return admission::denied_problem("invitation", "You need a valid invitation.");
}

}  // namespace

bool sign_up_needs_code(const gateway_services& shared) {
  return shared.options.sign_in.admission.requires_code || !shared.current().mail_url->empty();
}

std::string make_signup_invitation(const request_context& context, instant expires_at,
                                   std::optional<std::string> staff_invitation_id) {
  const auto& shared = context.services();
  auto& random = shared.ports.entropy;
  signup_invitation invitation{
      .account = {context.home_slot(random.next() % slots_max), random.random_ulid(shared.now())},
      .expires_at = expires_at,
      .staff_invitation_id = std::move(staff_invitation_id)};
  if (invitation.staff_invitation_id) invitation.inviter = context.user();
  return sign_value(shared.keys, invitation);
}

task<result<user_id>> admit_account(request_context& context, std::string_view key,
                                    user::sign_up& command,
                                    const std::optional<signed_value_text>& invitation) {
  const auto& shared = context.services();
  const auto& rules = shared.options.sign_in;
  const auto& email = command.profile.email.value;
  const auto token = invitation.value_or("").value;
  const auto invited = read_signed_value<signup_invitation>(shared.keys, token, shared.now());
  CO_TRY_VOID(admission::check_sign_up(rules.admission, email, static_cast<bool>(invited)));
  CO_TRY_VOID(co_await check_stranger(context, command, token));
  auto account = user::id_for_signup(key, email);
  account.slot = context.home_slot(account.slot);
  const bool is_closed = is_joined_by_invitation(context);
  const bool has_given_id = invited && (rules.admission.requires_invitation || is_closed);
  if (has_given_id) {
    CO_TRY_VOID(co_await check_not_withdrawn(context, *invited));
    account = invited->account;
  } else if (is_closed) {
    const auto setup_refusal = co_await check_setup_token(context, token);
    if (setup_refusal) CO_TRY_VOID(co_await check_may_join(context, email, token, account));
  }
  if (rules.hook) {
    const auto request = make_hook_request(context, command.profile);
    const auto response =
        co_await fetch_from_server(context, context.services().ports.fetch, request);
    CO_TRY_VOID(check_hook_response(*rules.hook, response));
  }
  if (!shared.options.has_homes() || has_given_id) co_return account;
  CO_TRY(slot, co_await context.call(make_home_choice(context, key, email, account.slot)));
  co_return user_id(slot, account.unique);
}

std::vector<route> sign_up_routes() {
  return {
      {.at = {http_method::post, "/v1/auth/signup"},
       .summary = "Creates an account and signs in.",
       .description =
           "`/v1/auth/methods` says whether you need an `invitation`, or the `otp_id` and the "
           "`code` that verify the address. A market that sends real mail always needs the code, "
           "and answers alike for all addresses until you send the right one. An e-mail address or "
           "an invitation can have one account: for another one the response is 409 "
           "`already_exists`. The first owner sends the token of the setup link as `invitation`, "
           "needs no code, and may have a reserved name.",
       .caller = access::anonymous,
       .key = idempotency_key_rule::required,
       .rate = rate_class::sign_up,
       .handler = with_body<sign_up_with_password>,
       .responses = {session_response_spec(201, "The new user and the tokens of a session.")},
       .problems = {code::already_exists, code::signup_denied, code::not_verified,
                    code::invalid_otp, code::otp_locked, code::provider_error, code::work_required,
                    code::name_reserved, code::email_domain_refused},
       .example_values = R"({"otp_id": null, "code": null})"},
      admin_route({.at = {http_method::post, "/admin/invitations"},
                   .summary = "Returns an invitation for one account, which is valid for 14 days.",
                   .handler = create_invitation,
                   .responses = {json_response_spec<invitation_view>(201)},
                   .example_values =
                       R"({"invitation": "krFzaWdu", "url": "https://shop.example/sign-up"})"}),
      admin_route({.at = {http_method::post, "/admin/invitations/revoke"},
                   .summary = "Revokes an invitation that nobody has used.",
                   .handler = with_body<revoke_invitation>,
                   .problems = {code::not_found, code::invalid_transition},
                   .example_values = R"({"invitation": "krFzaWdu"})"}),
  };
}

}  // namespace resalehub
