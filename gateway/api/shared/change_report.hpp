#pragma once
/// Notifies all administrators of what a member of staff has changed or exported, so that the use
/// of a stolen session is noticed. Call it from a request's coroutine.

#include "actors/accounts/staff_alert.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns the value of a command's `reported_by`, with which the entity reports its change
/// reliably. It is empty unless a member of staff makes the change.
since_format<9, user_id> reporter_of(const request_context& context);

/// Reports what no entity reports by itself. Does nothing for an operator.
task<std::optional<problem>> report_to_administrators(const request_context& context,
                                                      user::alert_topic topic, std::string detail);

/// Like that, for the account that gets the roles. Call it before the change, so that an
/// administrator who loses the role is notified, too.
task<std::optional<problem>> report_new_roles(const request_context& context, user_id account,
                                              const std::vector<staff_role>& roles);

}  // namespace resalehub
