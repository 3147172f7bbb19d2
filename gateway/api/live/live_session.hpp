#pragma once
/// Functions for all live connections of one event loop: close those whose session has ended, and
/// send messages that were missed because pushes were lost. Call them on that loop.

#include "gateway/routing/loop_state.hpp"

namespace resalehub {

/// Closes the connections whose session or access token has ended. The gateway calls it every
/// `auth.session_recheck_ms`.
task<void> recheck_live_sessions(loop_state& loop,
                                 std::vector<live_channels::subscriber> connections);

/// Call when the access of an account has changed: checks its connections again.
void recheck_account(loop_state& loop, const user_id& user);

/// Call when pushes may have been lost: compares the position of each subscription with its chat
/// room, and sends the messages that the clients miss. If it is already running, it runs once more
/// afterwards.
void catch_up_channels(loop_state& loop);

}  // namespace resalehub
