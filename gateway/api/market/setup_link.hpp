#pragma once
/// The link that makes the first owner of a market. Every node prints one while no account has a
/// role, and any node accepts it. The first use ends all links.

#include <string>

#include <optional>
#include "base/problem.hpp"
#include "base/time.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

struct request_context;

/// Returns the path of the link. The token is its fragment, which no proxy and no log gets.
std::string make_setup_path(const secrets& keys, instant now);

/// Refuses a wrong or expired token with `forbidden`, and any token with `gone` once there is
/// staff. Await it at once, in the request's coroutine.
task<std::optional<problem>> check_setup_token(const request_context& context,
                                               std::string_view token);

}  // namespace resalehub
