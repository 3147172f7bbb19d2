#pragma once
/// The link that makes the first owner of a market. Every node prints one while no account has a
/// role, and any node accepts it. The first use ends all links. Pure functions, any thread.

#include <string>

#include "base/time.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

/// Returns the path of the link. The token is its fragment, which no proxy and no log gets.
std::string make_setup_path(const secrets& keys, instant now);

}  // namespace resalehub
