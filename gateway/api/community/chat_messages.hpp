#pragma once
/// Screens and sends chat messages, for the HTTP routes and for the live channel. Both derive the
/// same request id from room, sender and the client's message id, so a message that is sent twice
/// is stored once. Call all functions on the given loop.

#include "actors/community/room.hpp"
#include "gateway/api/shared/strangers.hpp"

namespace resalehub {

using message_result = result<replied<room::message>>;

/// `to_room` has the room, the sender, the deadline and the trace; these functions set the command.
task<message_result> post_to_room(loop_state& loop, content_author author, request_envelope to_room,
                                  const room::post_body& body);
task<message_result> change_in_room(loop_state& loop, content_author author,
                                    request_envelope to_room, room::change_message change);

}  // namespace resalehub
