#pragma once
/// Decides whether a caller may use a route at all. Entities decide whether the caller may see or
/// change them. Any thread.

#include "actors/accounts/access_rights.hpp"
#include "gateway/routing/route.hpp"

namespace resalehub {

/// Refuses with forbidden if a role or a scope is missing, and with account_suspended.
std::optional<problem> check_rights(const route& row, const access_rights& rights);

}  // namespace resalehub
