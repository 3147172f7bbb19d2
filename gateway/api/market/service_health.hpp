#pragma once
/// Reads the checks and probes of outside services, for the checklist and the banners. Used by the
/// request's coroutine only.

#include "actors/market/connections.hpp"
#include "actors/staff/troubles.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct service_health {
  connections::state services = {};
  troubles::state probes = {};
  instant probed_after = {};  ///< the probes may not have seen a later change yet

  /// Returns true if the service has passed the owner's last check, or has ever worked in use.
  bool has_worked(troubles::trouble_subject subject, connections::service service) const;
};

/// For a route of staff.
task<result<service_health>> read_service_health(const request_context& context);

}  // namespace resalehub
