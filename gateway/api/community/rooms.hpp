#pragma once
/// Handlers of chat rooms that have a file of their own.

#include "actors/community/room.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Handles GET /v1/messages (message_search.cpp).
handler_result search_messages(request_context& context);

}  // namespace resalehub
