#pragma once
/// Sentences for the operator that say why partitions have no working majority, and what to do
/// next. They appear in `/readyz` and in the errors of `resalehub ctl`. Pure functions.

#include <string>

#include "cluster/node/health/diagnosis.hpp"

namespace resalehub {

/// Call this if `health.self` reaches no leader of some partitions.
std::string describe_missing_leaders(const cluster_health& health);
/// Call this if `health.self` leads partitions whose changes are not committed.
std::string describe_stalled_leader(const cluster_health& health);

}  // namespace resalehub
