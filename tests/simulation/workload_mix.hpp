#pragma once
/// Says which workloads can share a run, with each other and with the fault "days". The checks of a
/// workload assume some things about the market, which another one may change. Pure functions.

#include "tests/simulation/run_options.hpp"

namespace resalehub::simulation {

/// Takes the names of workloads, or "days".
bool can_share_run(std::string_view one, std::string_view other);

/// Keeps a few of the drawn workloads that can share a run.
run_options mix_workloads(run_options drawn);

}  // namespace resalehub::simulation
