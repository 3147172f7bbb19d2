#include "gateway/routing/authorization.hpp"

#include "actors/market/active_settings.hpp"
#include "gateway/routing/loop_state.hpp"

namespace resalehub {
namespace {

bool has_required_role(const route& row, const access_rights& rights) {
  switch (row.caller) {
    case access::staff: return !rights.roles.empty();
    case access::moderator: return rights.has_role(staff_role::moderator);
    case access::support: return rights.has_role(staff_role::support);
    case access::administrator: return rights.has_role(staff_role::administrator);
    default: return !row.is_for_staff();
  }
}

/// Support must not set a price or put anything on sale: an accomplice could buy it.
bool admits_acting_support(const route& row) {
  return !row.is_owner_only &&
         (row.at.method == http_method::get || row.scope == "carts" || row.allows_support);
}

std::optional<problem> check_scope(const route& row, const access_rights& rights) {
  const auto scope = row.required_scope();
  if (rights.support ? admits_acting_support(row) : std::ranges::count(rights.scopes, scope) > 0)
    return std::nullopt;
  if (scope.empty() || rights.support)
    return problem{code::forbidden, "Only the owner of the account can do this, after signing in."};
  return problem{code::forbidden, "The API key needs the scope " + scope + "."};
}

}  // namespace

std::optional<problem> check_rights(const route& row, const access_rights& rights) {
  if (!has_required_role(row, rights))
    return problem{code::forbidden, "Your account lacks the role for this."};
  if (rights.is_suspended && row.at.method != http_method::get && !row.allows_suspended)
    return account_suspended_problem();
  if (rights.is_api_key()) return check_scope(row, rights);
  return std::nullopt;
}

bool requires_second_factor(const gateway_services& shared) {
  return shared.settings()->safeguards().staff_second_factor;
}

bool has_proved_factor(const gateway_services& shared, const access_rights& rights) {
  return rights.factor_proved_at &&
         shared.now() < *rights.factor_proved_at + staff_session_lifetime;
}

access_rights effective_rights(const gateway_services& shared, access_rights rights) {
  if (!rights.roles.empty() && requires_second_factor(shared) && !has_proved_factor(shared, rights))
    rights.roles.clear();
  return rights;
}

problem second_factor_problem() {
  return {code::second_factor_required,
          "Confirm with a passkey or your authenticator app, then send the request again."};
}

}  // namespace resalehub
