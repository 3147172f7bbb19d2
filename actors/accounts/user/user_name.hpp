#pragma once
/// The rules of an account that concern the moderation of its display name. Pure functions for
/// user.cpp.

#include "actors/accounts/user/user.hpp"

namespace resalehub::user {

/// Returns the display name, or the end of the id while moderation hides the name.
std::string public_name(const state& s);
void submit_name(const state& s, const std::string& name, const moderation::screening& screened,
                 decision<event>& d);
result<decision<event>> handle(const state& s, const moderation::verdict& c, const context& ctx);
result<reply_value> answer_query(const state& s, const moderation::read_reported&, const context&);

}  // namespace resalehub::user
