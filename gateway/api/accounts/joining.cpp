#include "gateway/api/accounts/joining.hpp"

#include "actors/accounts/admission.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/auth/signed_value.hpp"

namespace resalehub {
namespace {

/// Unlike `gateway_request_to`, this leaves out the idempotency key of a sign-up.
template <class Id, class Message>
auto call_for_joining(const request_context& context, const Id& to, const Message& message) {
  return context.call(request_to(to, message, gateway_caller, context.deadline));
}

bool needs_invitation(const request_context& context, std::string_view email) {
  const auto rules = membership_rules(context);
  return rules && rules->join == market::admission::invited &&
         !closed_market::has_domain(*rules, closed_market::domain_of(email));
}

/// Turns the refusal of an invitation into that of the sign-up.
problem sign_up_refusal(const request_context& context, const problem& of_invitation) {
  if (of_invitation.code != code::gone) return of_invitation;
  if (const auto rules = membership_rules(context); !rules || rules->mail_domains.empty())
    return admission::denied_problem("invitation", "You need a valid invitation.");
  return admission::denied_problem(
      "membership", "You need a valid invitation, or an address in a mail domain of this market.");
}

bool can_reserve_places(const request_context& context) {
  return has_format<10>(context.services().ports.entities.cluster_format());
}

}  // namespace

result<market::membership_settings> membership_rules(const request_context& context) {
  const auto settings = context.services().settings();
  const auto* rules = settings->membership();
  if (rules == nullptr) return no_resource_problem();
  return *rules;
}

result<member_invitation_id> read_member_token(const request_context& context,
                                               std::string_view token) {
  TRY_VOID(membership_rules(context));
  const auto& shared = context.services();
  if (const auto read = read_signed_value<member_token>(shared.keys, token, shared.now()))
    return read->id;
  return member_invitation::ended_problem();
}

bool is_joined_by_invitation(const request_context& context) {
  const auto rules = membership_rules(context);
  return rules && rules->join == market::admission::invited;
}

task<std::optional<problem>> check_member_invitation(const request_context& context,
                                                     std::string_view token, user_id person) {
  CO_TRY(id, read_member_token(context, token));
  CO_TRY_VOID(co_await call_for_joining(context, id, member_invitation::check_open{person}));
  co_return std::nullopt;
}

task<std::optional<problem>> check_may_join(const request_context& context, std::string_view email,
                                            std::string_view token, user_id person) {
  if (!needs_invitation(context, email)) co_return std::nullopt;
  const auto refusal = co_await check_member_invitation(context, token, person);
  if (!refusal) co_return std::nullopt;
  co_return sign_up_refusal(context, *refusal);
}

task<std::optional<problem>> reserve_invited_place(const request_context& context,
                                                   std::string_view email,
                                                   member_invitation_id invitation,
                                                   user_id person) {
  if (!needs_invitation(context, email) || !can_reserve_places(context)) co_return std::nullopt;
  const auto reserved =
      co_await call_for_joining(context, invitation, member_invitation::reserve_place{person});
  if (reserved) co_return std::nullopt;
  co_return sign_up_refusal(context, reserved.problem());
}

task<void> release_invited_place(const request_context& context, member_invitation_id invitation,
                                 user_id person) {
  if (!can_reserve_places(context)) co_return;
  std::ignore =
      co_await call_for_joining(context, invitation, member_invitation::release_place{person});
}

task<result<user::member_profile>> use_member_invitation(const request_context& context,
                                                         std::string_view token, user_id person) {
  CO_TRY(id, read_member_token(context, token));
  CO_TRY(present, co_await call_for_joining(context, person, user::read_membership{}));
  if (present.facts.is_removed)
    co_return problem{code::forbidden, "Staff have removed you. Only they can admit you again."};
  if (present.facts.granted != market::admission::everybody) co_return present;
  CO_TRY_VOID(co_await call_for_joining(context, id, member_invitation::redeem{person}));
  // The invitation delivers this reliably, but perhaps only after the response.
  auto joining = request_to(person, user::join_by_invitation{id}, gateway_caller, context.deadline);
  context.add_optional_key(joining);
  co_return co_await context.call(std::move(joining));
}

}  // namespace resalehub
