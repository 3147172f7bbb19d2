#pragma once
/// The handlers' counterpart of `market::safeguards_in`. Used by the request's coroutine only.

#include "actors/market/active_settings.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns nothing if the safeguards are off.
inline std::optional<market::safeguard_settings> safeguards_in_force(
    const request_context& context) {
  const auto guards = context.services().settings()->safeguards();
  if (!guards.on) return std::nullopt;
  return guards;
}

}  // namespace resalehub
