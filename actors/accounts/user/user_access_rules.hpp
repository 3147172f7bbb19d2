#pragma once
/// The rules for the types of user_access.hpp. Only user.cpp calls them.

#include "actors/accounts/user/user.hpp"

namespace resalehub::user {

/// Reports the standing to the account's entities that keep a copy of it.
void spread_standing(const state& s, bool restricted, std::vector<effect>& effects,
                     since_format<8, fraud_measure> fraud = {});
trust_level trust_of(const state& s, instant now);

result<decision<event>> handle(const state& s, const set_roles& c, const context& ctx);
result<decision<event>> handle(const state& s, const set_standing& c, const context& ctx);
result<decision<event>> handle(const state& s, const open_support_access& c, const context& ctx);
result<decision<event>> handle(const state& s, const check_standing& c, const context& ctx);
result<decision<event>> handle(const state& s, const create_key& c, const context& ctx);
result<decision<event>> handle(const state& s, const edit_key& c, const context& ctx);
result<decision<event>> handle(const state& s, const rotate_key& c, const context& ctx);
result<decision<event>> handle(const state& s, const revoke_key& c, const context& ctx);
result<decision<event>> handle(const state& s, const note_key_use& c, const context& ctx);

/// Completes every decision of the user entity: refuses a session for a banned account, restricts a
/// new cart of a suspended one, and reports changes of access to all nodes.
result<decision<event>> enforce_access(const state& s, result<decision<event>> made,
                                       const context& ctx);

void apply_event(state& s, const roles_set& e);
void apply_event(state& s, const standing_set& e);
void apply_event(state& s, const suspension_repeated& e);
void apply_event(state& s, const key_saved& e);
void apply_event(state& s, const key_revoked& e);
void apply_event(state& s, const key_used& e);

result<reply_value> answer_query(const state& s, const read_session& q, const context& ctx);
result<reply_value> answer_query(const state& s, const list_keys& q, const context& ctx);

void add_index_rows(const state& s, std::vector<index_row>& rows);

}  // namespace resalehub::user
