#pragma once
/// The steps that the routes of cases share with those of notices and restrictions. Used by the
/// request's coroutine only.

#include "actors/staff/moderation_case.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

using content_item = std::optional<bounded_integer<0, 9'007'199'254'740'991>>;

/// Returns the content as the caller sees it. The evidence comes from the entity, so nobody can
/// report content that is hidden from them.
task<result<moderation::submission>> read_reported_content(const request_context& context,
                                                           const id_text& target_id,
                                                           const content_item& item);

moderation_case::moderator calling_moderator(const request_context& context);

}  // namespace resalehub
