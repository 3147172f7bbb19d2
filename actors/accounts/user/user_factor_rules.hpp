#pragma once
/// The rules for the commands and events of user_factor.hpp. Only the user entity calls them.

#include "actors/accounts/user/user.hpp"

namespace resalehub::user {

result<decision<event>> handle(const state& s, const factor_command& c, const context& ctx);
void apply_event(state& s, const factor_event& e);

/// Records that a member of staff has used a passkey to open this session, or has added one in it.
void note_passkey_of_staff(const state& s, std::uint64_t session, const context& ctx,
                           decision<event>& d);

/// Returns the oldest of several sessions, except the last one that has proved a factor: sign-ins
/// with a stolen password must not end that.
std::uint64_t session_to_replace(const state& s);

}  // namespace resalehub::user
