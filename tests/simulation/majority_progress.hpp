#pragma once
/// The mode `./test sim --lasting`, which judges progress during faults. After the ordinary faults,
/// only a majority of the machines becomes well. The others get faults that do not end. The nodes
/// that are ready must then work at their normal speed (invariant L5). A run with spare nodes first
/// loses its gateways and two data nodes, and must regain its replicas. One thread.

#include "tests/simulation/simulated_cluster.hpp"

namespace resalehub::simulation {

/// Returns the number of machines that a run with lasting faults needs.
std::uint32_t count_lasting_machines(const run_options& options);

/// Sets the roles and the replication for the faults of the seed. Call it before the start.
void prepare_for_lasting_faults(simulated_cluster& cluster);

/// Ends the ordinary faults, starts the lasting ones of the seed, and reports a violation of L5 to
/// the cluster. The faults last until `end_faults`.
void check_majority_progress(simulated_cluster& cluster);

}  // namespace resalehub::simulation
