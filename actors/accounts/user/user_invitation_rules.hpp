#pragma once
/// The rules for the types of user_invitation.hpp. Only the user entity calls them.

#include "actors/accounts/user/user.hpp"

namespace resalehub::user {

result<decision<event>> handle(const state& s, const invite_staff& c, const context& ctx);
result<decision<event>> handle(const state& s, const end_invitation& c, const context& ctx);
result<decision<event>> handle(const state& s, const redeem_invitation& c, const context& ctx);
result<decision<event>> handle(const state& s, const take_role& c, const context& ctx);
void apply_event(state& s, const invitations_set& e);
result<reply_value> answer_query(const state& s, const list_invitations& q, const context& ctx);

}  // namespace resalehub::user
