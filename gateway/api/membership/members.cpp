// Routes with which a person joins a closed market, and with which staff decide on members.

#include <algorithm>

#include "actors/accounts/quota.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/auctions/bidder.hpp"
#include "actors/entity/row_key.hpp"
#include "base/log.hpp"
#include "gateway/api/accounts/joining.hpp"
#include "gateway/auth/signed_value.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

//! A person's rights in a closed market.
struct membership_view {
  user::member_details details;
  closed_market::permissions permissions;
  bool may_request;  //!< You can ask staff for membership.
  //! A verified e-mail address would give you more rights.
  bool awaits_verification;
};
struct membership_request_body {
  std::optional<user::membership_note> note;  //!< A message to the staff who decide.
};
struct member_token_body {
  signed_value_text invitation;  //!< The part of the invitation's link after `#`.
};
RESALEHUB_DESCRIBE(membership_view, details, permissions, may_request, awaits_verification)
RESALEHUB_DESCRIBE(membership_request_body, note)
RESALEHUB_DESCRIBE(member_token_body, invitation)

membership_view show_membership(const market::membership_settings& rules,
                                const user::member_profile& person) {
  const auto present = permissions_of(rules, person.facts);
  auto verified = person.facts;
  verified.verified_domain = closed_market::domain_of(person.details.email);
  const auto status = person.details.record.status;
  const bool is_undecided =
      status == user::membership_status::none || status == user::membership_status::invited;
  const bool has_approvals =
      std::max({rules.look, rules.join, rules.list, rules.buy}) == market::admission::approved;
  return {.details = person.details,
          .permissions = present,
          .may_request = has_approvals && is_undecided && !(present.may_list && present.may_buy),
          .awaits_verification = packed(permissions_of(rules, verified)) != packed(present)};
}

handler_result read_own_membership(request_context& context) {
  CO_TRY(rules, membership_rules(context));
  CO_TRY(person, co_await context.call(context.user(), user::read_membership{}));
  co_return json_response(200, show_membership(rules, person));
}

/// Returns the reply that the caller's account has stored under the request's key, if there is one.
template <class Command>
task<result<std::optional<user::member_profile>>> find_first_reply(const request_context& context) {
  std::optional<user::member_profile> found;
  if (context.optional_key_id.is_none()) co_return found;
  auto lookup = context.lookup_of<Command>(context.user());
  auto stored = co_await context.send(std::move(lookup));
  const auto first = take_reply<reply_type_of<Command>>(stored);
  if (first) found = *first;
  else if (first.problem().retryable()) co_return first.problem();
  co_return found;
}

handler_result request_own_membership(request_context& context,
                                      const membership_request_body& body) {
  CO_TRY(rules, membership_rules(context));
  CO_TRY(first, co_await find_first_reply<user::request_membership>(context));
  if (first) co_return json_response(200, show_membership(rules, *first));
  CO_TRY(before, co_await context.call(context.user(), user::read_membership{}));
  const auto present = show_membership(rules, before);
  if (before.details.record.status == user::membership_status::requested)
    co_return json_response(200, present);
  if (!present.may_request)
    co_return problem{code::invalid_transition,
                      "Staff have decided already, or this market needs no request from you."};
  const user::request_membership command{body.note.value_or(user::membership_note{})};
  CO_TRY(person, co_await context.call(context.user(), command));
  co_return json_response(200, show_membership(rules, person));
}

handler_result check_member_token(request_context& context, const member_token_body& body) {
  CO_TRY_VOID(co_await check_member_invitation(context, body.invitation.value, user_id{}));
  co_return no_content();
}

handler_result accept_member_token(request_context& context, const member_token_body& body) {
  CO_TRY(rules, membership_rules(context));
  CO_TRY(first, co_await find_first_reply<user::join_by_invitation>(context));
  if (first) co_return json_response(200, show_membership(rules, *first));
  CO_TRY(person, co_await use_member_invitation(context, body.invitation.value, context.user()));
  co_return json_response(200, show_membership(rules, person));
}

handler_result list_members(request_context& context) {
  CO_TRY(rules, membership_rules(context));
  const std::string status{context.query_parameters.text_value("status").value_or("requested")};
  const list_query list{.index = user::members_index(status), .descending = status == "requested"};
  CO_TRY(page, co_await read_index_page(context, list));
  std::vector<user_id> ids;
  for (const auto& row : page.rows)
    if (const auto id = row_key::id_at_end<user_id>(row.key)) ids.push_back(*id);
  const auto replies = co_await context.call_each(ids, user::read_membership{});
  std::vector<document_ptr> items;
  for (const auto& one : replies) {
    if (!one && one.problem().code != code::not_found) co_return one.problem();
    if (one && name_of(one->details.record.status) == status)
      items.push_back(to_document(show_membership(rules, *one)));
  }
  co_return list_response(context, std::move(items), page.last_key);
}

template <auto Message>
handler_result send_to_member(request_context& context) {
  CO_TRY(rules, membership_rules(context));
  CO_TRY(account, context.path_id<user_id>());
  const auto message = Message;
  CO_TRY(person, co_await context.call(account, message));
  co_return json_response(200, show_membership(rules, person));
}

/// The person's departure reports to the bidder reliably. The handler reports, too, so that the
/// removal of the bids has begun before the response.
handler_result remove_member_and_bids(request_context& context) {
  constexpr user::decide_membership removal{user::membership_status::removed};
  auto response = co_await send_to_member<removal>(context);
  if (!response || context.is_replay) co_return response;
  CO_TRY(account, context.path_id<user_id>());
  const departure::report_standing gone{.standing = account_standing::banned};
  auto request = context.gateway_request_to<departure::report_standing, bidder::protocol>(
      bidder::derive_id(account), gone);
  request.expected_version.reset();  // If-Match names a version of the account
  CO_TRY_VOID(co_await context.call(std::move(request)));
  co_return response;
}

route membership_route(route row) {
  row.responses = {json_response_spec<membership_view>()};
  row.problems.push_back(code::not_found);
  row.since_format = 8;
  return row;
}

template <user::membership_status Status>
route membership_decision_route(std::string_view pattern, std::string_view summary) {
  return membership_route({.at = {http_method::post, pattern},
                           .summary = summary,
                           .caller = access::moderator,
                           .handler = Status == user::membership_status::removed
                                          ? &remove_member_and_bids
                                          : &send_to_member<user::decide_membership{Status}>,
                           .problems = {code::invalid_transition}});
}

}  // namespace

api_resource member_routes() {
  using enum http_method;
  using enum user::membership_status;
  return {
      .name = "Members",
      .description =
          "The people of a closed market. `may_look`, `may_list` and `may_buy` are their rights: a "
          "mail domain gives rights without a `status`. `awaits_verification` says that a verified "
          "address would give more. `invitation` is the part of a link after `#`; a sign-up takes "
          "it, too. In an open market, these operations answer 404.",
      .path_parameters = {{"id", "The id of the user."}},
      .example_values = R"({
        "email": "mara@example.com", "display_name": "Mara", "status": "requested",
        "note": "I play in the second team.", "invitation": "kqxtZW1iZXI"
      })",
      .open_to = circle::everybody,
      .routes = {
          membership_route({.at = {get, "/v1/membership"},
                            .summary = "Returns your membership and your rights.",
                            .handler = read_own_membership}),
          membership_route({.at = {post, "/v1/membership/request"},
                            .summary = "Asks staff to approve you. You can ask once.",
                            .handler = with_body<request_own_membership>,
                            .problems = {code::invalid_transition},
                            .is_owner_only = true}),
          {.at = {post, "/v1/member-invitations/check"},
           .summary = "Checks that an invitation admits a further person.",
           .caller = access::anonymous,
           .handler = with_body<check_member_token>,
           .problems = {code::gone, code::not_found},
           .since_format = 8},
          membership_route({.at = {post, "/v1/member-invitations/accept"},
                            .summary = "Uses an invitation for your account. A retry counts once.",
                            .handler = with_body<accept_member_token>,
                            .problems = {code::gone, code::forbidden},
                            .is_owner_only = true}),
          list_route<membership_view>(membership_route(
              {.at = {get, "/v1/admin/members"},
               .summary = "Lists people by status: requests oldest first, others newest first.",
               .caller = access::moderator,
               .parameters = {{.name = "status",
                               .kind = parameter_kind::choice,
                               .description = "Only the people with this status.",
                               .choices = "requested|invited|approved|declined|removed",
                               .default_value = "requested"}},
               .handler = list_members})),
          membership_route({.at = {get, "/v1/admin/members/{id}"},
                            .summary = "Returns the membership of any account.",
                            .caller = access::moderator,
                            .handler = &send_to_member<user::read_membership{}>}),
          membership_decision_route<approved>("/v1/admin/members/{id}/approve",
                                              "Lets a person look, list and buy."),
          membership_decision_route<declined>("/v1/admin/members/{id}/decline",
                                              "Declines a request. Other rights stay."),
          membership_decision_route<removed>("/v1/admin/members/{id}/remove",
                                             "Ends a membership, and pauses its listings."),
      }};
}

}  // namespace resalehub
