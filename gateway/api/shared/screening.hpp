#pragma once
/// Applies the moderation rules before a handler sends content to its entity. Each loop has a copy
/// of the rules and renews it when it is used, at most every two seconds. If that fails, the old
/// copy stays in use. Only a loop that has never read the rules refuses content, with a retryable
/// problem. Call all functions on the given loop.

#include "actors/staff/rule_matcher.hpp"
#include "gateway/api/shared/strangers.hpp"

namespace resalehub {

/// Makes sure that `loop.moderation_rules` has a matcher, and renews an old one.
task<std::optional<problem>> load_moderation_rules(loop_state& loop);
/// Makes the loops of this node read the rules again.
void forget_moderation_rules(gateway_services& shared);

/// Also applies the built-in rules for names and links (strangers.hpp).
/// The text must exist until the result has been awaited.
task<result<moderation::screening>> screen_content(loop_state& loop, content_author author,
                                                   moderation::sample sample);
task<result<moderation::screening>> screen_text(const request_context& context,
                                                moderation::content_kind kind,
                                                std::string_view text);
/// `hash` is a perceptual hash: similar pictures differ in few bits.
task<result<moderation::screening>> screen_picture(loop_state& loop, user_id owner,
                                                   std::uint64_t hash);

/// Refuses with user_blocked if this person has blocked the caller.
task<std::optional<problem>> check_not_blocked(const request_context& context, user_id person);

}  // namespace resalehub
