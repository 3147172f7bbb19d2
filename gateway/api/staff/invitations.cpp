// Routes with which an administrator invites a person to the staff, and with which they accept.

#include <algorithm>

#include "actors/accounts/email_claim.hpp"
#include "actors/runtime/feed/audit_log.hpp"
#include "gateway/api/accounts/joining.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/shared/change_report.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct staff_invitation_body {
  decltype(user::profile::email) email;
  staff_role role;
};
struct staff_invitation_token {
  user_id inviter;
  std::string id;
  std::string email;
  instant expires_at;
};
struct staff_invitation_link {
  std::string id;
  std::string url;
  instant expires_at;
};
struct staff_token_body {
  //! The secret at the end of the invitation's link.
  signed_value_text token;
};
struct offered_role {
  std::string email;  //!< The address that was invited.
  staff_role role;    //!< The role that the invitation gives.
};
RESALEHUB_DESCRIBE(staff_invitation_body, email, role)
RESALEHUB_DESCRIBE(staff_invitation_token, inviter, id, email, expires_at)
RESALEHUB_DESCRIBE(staff_invitation_link, id, url, expires_at)
RESALEHUB_DESCRIBE(staff_token_body, token)
RESALEHUB_DESCRIBE(offered_role, email, role)

handler_result invite_to_staff(request_context& context, const staff_invitation_body& body) {
  const auto& shared = context.services();
  CO_TRY(email, email_claim::normalize_email(body.email.value));
  const user::invite_staff command{std::to_string(shared.ports.entropy.next()), body.role};
  CO_TRY(made, co_await context.call(context.user(), command));
  const staff_invitation_token token{context.user(), made.id, email, made.expires_at};
  auto url = shared.options.messages->site_url + "/account/invitation";
  if (shared.options.sign_in.admission.requires_invitation || is_joined_by_invitation(context))
    url += "?invitation=" + make_signup_invitation(context, made.expires_at, made.id);
  url += '#' + sign_value(shared.keys, token);
  co_return json_response(201, staff_invitation_link{made.id, url, made.expires_at});
}

handler_result list_staff_invitations(request_context& context) {
  return context.relay(context.user(), user::list_invitations{});
}

handler_result withdraw_staff_invitation(request_context& context) {
  return context.relay(context.user(), user::end_invitation{context.path_parameters.at(0)});
}

struct open_staff_invitation {
  staff_invitation_token token;
  staff_role role;
};

task<result<open_staff_invitation>> find_staff_invitation(const request_context& context,
                                                          const staff_token_body& body) {
  const auto& shared = context.services();
  const problem ended{code::gone, "This invitation is wrong, used, withdrawn or expired."};
  const auto token =
      read_signed_value<staff_invitation_token>(shared.keys, body.token.value, shared.now());
  if (!token) co_return ended;
  const auto open =
      co_await context.call(context.gateway_request_to(token->inviter, user::list_invitations{}));
  if (!open) co_return open.problem().code == code::not_found ? ended : open.problem();
  const auto found = std::ranges::find(open->data, token->id, &user::staff_invitation::id);
  if (found == open->data.end()) co_return ended;
  co_return open_staff_invitation{*token, found->role};
}

handler_result check_staff_invitation(request_context& context, const staff_token_body& body) {
  CO_TRY(found, co_await find_staff_invitation(context, body));
  co_return json_response(200, offered_role{found.token.email, found.role});
}

/// The invitation ends first, so that a withdrawal which has succeeded always prevents the role.
handler_result accept_staff_invitation(request_context& context, const staff_token_body& body) {
  const auto& shared = context.services();
  if (const auto token =
          read_signed_value<staff_invitation_token>(shared.keys, body.token.value, shared.now()))
    context.replay_if_refused<user::redeem_invitation>(token->inviter);
  CO_TRY(found, co_await find_staff_invitation(context, body));
  CO_TRY(account, co_await context.call(context.user(), user::read{}));
  if (account.profile.email.value != found.token.email)
    co_return problem{code::forbidden, "This invitation is for another e-mail address."};
  // Otherwise an invitation would replace the roles, and the link for a lost second factor.
  if (!account.privileges.roles.empty())
    co_return problem{code::already_exists, "You are a member of the staff already."};
  const user::set_roles granted{{found.role}};
  CO_TRY_VOID(co_await report_new_roles(context, context.user(), granted.roles));
  const auto audited =
      packed(audit_log::staff_request{.by = found.token.inviter,
                                      .route = "POST " + std::string{context.row.at.pattern}});
  const user::redeem_invitation command{.id = found.token.id,
                                        .invited = context.user(),
                                        .session = context.caller->session};
  auto request = context.request_to(found.token.inviter, command);
  request.by = gateway_caller;
  request.staff_request = audited;
  co_return co_await context.relay(std::move(request));
}

}  // namespace

api_resource staff_invitation_routes() {
  using enum http_method;
  return {
      .name = "Staff invitations",
      .description =
          "A link gives a role to the account with the invited address. It works once, for seven "
          "days. `token` is the part of the link after `#`.",
      .path_parameters = {{"id", "The id of the invitation."}},
      .example_values = R"({
        "id": "8127364", "email": "mara@example.com", "role": "moderator", "token": "krZzdGFmZg",
        "url": "https://shop.example/account/invitation#krZzdGFmZg"
      })",
      .open_to = circle::everybody,
      .routes = {
          with_fresh_proof({.at = {post, "/v1/admin/staff-invitations"},
                            .summary = "Returns the link of a new invitation, for you to pass on.",
                            .description = "You can have 20 open invitations.",
                            .caller = access::administrator,
                            .handler = with_body<invite_to_staff>,
                            .responses = {json_response_spec<staff_invitation_link>(201)},
                            .problems = {code::limit_exceeded},
                            .since_format = 8}),
          {.at = {get, "/v1/admin/staff-invitations"},
           .summary = "Returns your open invitations.",
           .caller = access::administrator,
           .handler = list_staff_invitations,
           .responses = {json_response_spec<user::staff_invitation_list>()},
           .since_format = 8},
          {.at = {del, "/v1/admin/staff-invitations/{id}"},
           .summary = "Withdraws one of your invitations.",
           .caller = access::administrator,
           .handler = withdraw_staff_invitation,
           .since_format = 8},
          {.at = {post, "/v1/staff-invitations/check"},
           .summary = "Returns the address and the role of an open invitation.",
           .caller = access::anonymous,
           .handler = with_body<check_staff_invitation>,
           .responses = {json_response_spec<offered_role>()},
           .problems = {code::gone},
           .since_format = 8},
          {.at = {post, "/v1/staff-invitations/accept"},
           .summary = "Gives you the role, and lets this session enrol a second factor.",
           .handler = with_body<accept_staff_invitation>,
           .problems = {code::gone, code::forbidden, code::already_exists, code::not_found},
           .is_owner_only = true,
           .checks_standing = true,
           .since_format = 8},
      }};
}

}  // namespace resalehub
