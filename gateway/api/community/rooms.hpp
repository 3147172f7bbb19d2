#pragma once
/// Posting a chat message, for the HTTP route and for the live channel. Both derive the same
/// request id from room, sender and the client's message id, so a message that is sent twice is
/// stored once. A pure function, any thread.

#include "actors/community/room.hpp"
#include "actors/runtime/request.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns the request that posts a chat message. The caller must set its trace.
request_for<room::post> make_post_message_request(const gateway_services& shared,
                                                  const room_id& room, const user_id& sender,
                                                  const room::post_body& body,
                                                  const moderation::screening& screened);

/// Handles GET /v1/messages (message_search.cpp).
handler_result search_messages(request_context& context);

}  // namespace resalehub
