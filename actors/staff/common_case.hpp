#pragma once
/// One case in the queue for all spam of one author. Each piece keeps a case of its own, a copy,
/// with its text, statement of reasons and appeal. The common case only lists the waiting copies
/// and passes a decision on to them; its author never sees it. A late update may list a copy that
/// no longer waits, which then ignores the decision. Pure functions for moderation_case.cpp.

#include "actors/staff/moderation_case.hpp"

namespace resalehub::moderation_case {

// -- a copy ---------------------------------------------------------------------------------------

/// Returns true if a built-in rule against spam has matched, and no rule has blocked the content.
bool is_spam(const moderation::submission& seen);
/// Adds an `update_copy` if the decision starts, renews or ends the wait as a copy.
void inform_common_case(const state& s, const context& ctx, decision<event>& d);

// -- the common case ------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const update_copy& c, const context& ctx);
/// Refuses with lease_lost to publish copies that the moderator cannot have seen.
std::optional<problem> decide_copies(const copy_list& copies, const decide_& c, decision<event>& d);
void apply_event(state& s, const update_copy& e);

}  // namespace resalehub::moderation_case
