#pragma once
/// Guards the changes with which somebody who has stolen a session could keep the account or take
/// its money. Call the functions from a request's coroutine.

#include "actors/accounts/user.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Reads the credentials from the user entity. They are empty if there is no such account.
task<result<user::credentials>> fetch_credentials(const request_context& context,
                                                  const user_id& account, std::uint64_t device = 0);

/// Refuses with proof_required unless the caller has proved their identity in this session within
/// `auth.proof_ms`.
task<std::optional<problem>> check_fresh_proof(const request_context& context);

}  // namespace resalehub
