#pragma once
/// The oldest deliveries that have not ended, for the metric, the owner's troubles and `verify`.
/// Values, any thread.

#include <string>
#include <string_view>

#include "base/described.hpp"
#include "base/id.hpp"
#include "base/time.hpp"

namespace resalehub {

/// The leader answers a scan from memory: with its oldest command, call and public event.
inline constexpr std::string_view waiting_deliveries_index = "waiting_deliveries";

struct waiting_delivery {
  instant since;
  std::string sender;    ///< the id of an entity, or "restore"
  std::string receiver;  ///< the id of an entity, or the name of a port
  bool is_call = false;  ///< of an external service

  std::string describe() const {
    return "from " + sender + " to " + receiver + " since " + to_rfc3339(since);
  }
};
RESALEHUB_DESCRIBE(waiting_delivery, since, sender, receiver, is_call)

}  // namespace resalehub
