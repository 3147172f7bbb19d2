#pragma once
/// Notifies all administrators of what a member of staff has changed or exported, so that the use
/// of a stolen session is noticed. Call it from a request's coroutine.

#include "actors/accounts/staff_alert.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns the value of a command's `reported_by`, with which the entity reports its change
/// reliably. It is empty if no report is due, and before data format 9: then call
/// `report_to_administrators` after the change.
since_format<9, user_id> reporter_of(const request_context& context, bool had_safeguards = false);

/// Does nothing for an operator, and while the safeguards are off, unless the
/// change itself has ended them. It logs its failure, so the caller of a committed change may
/// ignore that.
task<std::optional<problem>> report_to_administrators(const request_context& context,
                                                      user::alert_topic topic, std::string detail,
                                                      bool had_safeguards = false);

/// Like that, for the account that gets the roles. Call it before the change, so that an
/// administrator who loses the role is notified, too.
task<std::optional<problem>> report_new_roles(const request_context& context, user_id account,
                                              const std::vector<staff_role>& roles);

}  // namespace resalehub
