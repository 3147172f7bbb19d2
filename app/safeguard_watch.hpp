#pragma once
/// Decides whether a node applies the safeguards although the settings do not ask for them, and has
/// the staff of an upgraded market notified when they begin. Until the format gate opens, a market
/// keeps its earlier choice, because nodes of the last release run beside this one. The main thread
/// creates it, and destroys it before the node stops.

#include <memory>

#include "actors/market/settings_copy.hpp"
#include "actors/runtime/request.hpp"
#include "base/ports.hpp"
#include "cluster/node/ticker.hpp"
#include "config/options.hpp"

namespace resalehub {

class safeguard_watch {
 public:
  /// `first_format` is the data format in which the market was created.
  safeguard_watch(entity_router& entities, const clock_port& clock, market::settings_copy& settings,
                  const options& set, std::uint32_t first_format);

 private:
  struct announcement_sink;
  bool awaits_gate() const;
  void update_policy();
  void tick();

  entity_router& entities_;
  const clock_port& clock_;
  market::settings_copy& settings_;
  const bool is_enabled_;
  const bool is_enabled_by_operator_;
  const bool is_upgraded_;
  bool has_warned_ = false;
  std::shared_ptr<announcement_sink> announcement_;
  std::optional<ticker> ticker_;
};

}  // namespace resalehub
