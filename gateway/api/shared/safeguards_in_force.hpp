#pragma once
/// The handlers' counterpart of `market::safeguards_in`. Used by the request's coroutine only.

#include "actors/market/active_settings.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns nothing if the safeguards are off, or the cluster still has the previous data format.
inline std::optional<market::safeguard_settings> safeguards_in_force(
    const request_context& context) {
  const auto& shared = context.services();
  const auto guards = shared.settings()->safeguards();
  if (!guards.on || shared.ports.entities.cluster_format() < 8) return std::nullopt;
  return guards;
}

}  // namespace resalehub
