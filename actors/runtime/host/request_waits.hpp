#pragma once
/// The deadline of internal requests, and the check that an entity needs the settings. Any thread.

#include "actors/entity/entity.hpp"
#include "actors/runtime/host_ports.hpp"

namespace resalehub {

/// For timers and the answers to deliveries, for which no client waits.
inline constexpr steady_instant no_request_deadline{INT64_MAX};

inline bool waits_for_settings(const entity_kind& kind, const host_ports& ports) {
  return kind.reads_settings && ports.settings != nullptr && !ports.settings->is_loaded();
}

}  // namespace resalehub
