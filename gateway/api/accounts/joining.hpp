#pragma once
/// The steps by which a person enters a closed market. Every way to sign up and the module's own
/// routes use them, on the request's loop.

#include "actors/membership/member_invitation.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// The signed content of an invitation's link.
struct member_token {
  member_invitation_id id;
  instant expires_at;
};
RESALEHUB_DESCRIBE(member_token, id, expires_at)

/// Fails with not_found while the module is off.
result<market::membership_settings> membership_rules(const request_context& context);
/// Fails with gone if the link is wrong or has expired.
result<member_invitation_id> read_member_token(const request_context& context,
                                               std::string_view token);
/// Returns true if a new account needs an invitation or an address in a mail domain.
bool is_joined_by_invitation(const request_context& context);

/// Refuses with gone unless the person, who may have no account yet, can use the invitation.
task<std::optional<problem>> check_member_invitation(const request_context& context,
                                                     std::string_view token, user_id person);
/// Refuses a sign-up with signup_denied. An address gives rights only once it is verified.
task<std::optional<problem>> check_may_join(const request_context& context, std::string_view email,
                                            std::string_view token, user_id person);
/// Keeps the invitation's place for an account that is about to be created and needs it. Refuses
/// like `check_may_join`.
task<std::optional<problem>> reserve_invited_place(const request_context& context,
                                                   std::string_view email,
                                                   member_invitation_id invitation, user_id person);
/// Gives that place back. If this fails, the reservation expires.
task<void> release_invited_place(const request_context& context, member_invitation_id invitation,
                                 user_id person);
/// Can be repeated. A person who is invited or approved already is not counted.
task<result<user::member_profile>> use_member_invitation(const request_context& context,
                                                         std::string_view token, user_id person);

}  // namespace resalehub
