#pragma once
/// Decides whether a caller may use a route at all. Entities decide whether the caller may see or
/// change them. Any thread.

#include "actors/accounts/access_rights.hpp"
#include "gateway/routing/route.hpp"

namespace resalehub {

/// Refuses with forbidden if a role or a scope is missing, and with account_suspended.
std::optional<problem> check_rights(const route& row, const access_rights& rights);

// -- the second factor of staff (docs/rules/staff.md) --------------------------------------------

/// How long a role counts in a session after a second factor was proved in it.
inline constexpr milliseconds staff_session_lifetime = std::chrono::hours{12};

bool requires_second_factor(const gateway_services& shared);
/// Returns true if the session has proved a second factor within `staff_session_lifetime`.
bool has_proved_factor(const gateway_services& shared, const access_rights& rights);
/// Returns `rights` without the roles if these do not count for lack of a second factor.
access_rights effective_rights(const gateway_services& shared, access_rights rights);
problem second_factor_problem();

}  // namespace resalehub
