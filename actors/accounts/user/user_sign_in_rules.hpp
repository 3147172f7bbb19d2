#pragma once
/// The rules for the commands and events of user_sign_in.hpp. Only the user entity calls them.

#include "actors/accounts/user/user.hpp"

namespace resalehub::user {

result<decision<event>> handle(const state& s, const sign_in_command& c, const context& ctx);
void apply_event(state& s, const sign_in_event& e);

/// Completes the pending `set_identifier`.
decision<event> finish_claim(const state& s, const receive_answer& c, const context& ctx);
/// Returns false if the passkey is unknown, or its signature is replayed or from a clone.
bool accepts_passkey_use(const state& s, const passkey_used& use);
/// Returns the events that open the next session, or refuses outdated or replayed evidence.
result<decision<event>> admit_session(const state& s, const open_session& c, const context& ctx);
/// A new password does not remove such a factor, or the mailbox alone could take the role away.
bool has_staff_factor(const state& s);
void remove_factors(const state& s, decision<event>& d);
/// Adds to a password change the end of whatever else an intruder with the old password may have
/// set up. The inbox and the webhook endpoints act on the public event themselves.
void remove_other_access(const state& s, milliseconds payout_hold, const context& ctx,
                         decision<event>& d);
/// Returns the effect that gives the inbox the addresses, language and time zone after `events`.
send report_contact(state s, const std::vector<event>& events);
problem session_ended_problem();

}  // namespace resalehub::user
