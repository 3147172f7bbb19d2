#include "gateway/routing/authorization.hpp"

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

}  // namespace resalehub
