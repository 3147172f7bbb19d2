#pragma once
/// Prints the link that makes the first owner (gateway/api/market/setup_link.hpp), if no account
/// has a role. That is known only when the partitions answer, so it asks on a thread of its own.
/// The main thread creates it, and destroys it before the node stops.

#include <memory>
#include <string>
#include <string_view>

#include "actors/runtime/request.hpp"
#include "base/ports.hpp"
#include "cluster/node/ticker.hpp"

namespace resalehub {

/// `resalehub up` finds the line in a log by this text.
inline constexpr std::string_view invitation_start = "resalehub has no owner yet: open ";

class owner_invitation {
 public:
  owner_invitation(entity_router& entities, const clock_port& clock, std::string link);

 private:
  struct staff_search;
  void tick();

  entity_router& entities_;
  const clock_port& clock_;
  const std::string link_;
  std::shared_ptr<staff_search> search_;
  ticker ticker_;
};

}  // namespace resalehub
