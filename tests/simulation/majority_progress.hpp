#pragma once
/// The mode `./test sim --lasting`, which judges progress during faults. After the ordinary faults,
/// only a majority of the machines becomes well. The others get faults that do not end. The nodes
/// that are ready must then work at their normal speed (invariant L5). One thread.

#include "tests/simulation/simulated_cluster.hpp"

namespace resalehub::simulation {

/// Returns the machines that fall sick. With two of them, each machine needs a replica of each
/// partition: otherwise some partition would have no healthy majority.
machine_set draw_sick_machines(const run_options& options);

/// Ends the ordinary faults, starts the lasting ones of the seed, and reports a violation of L5 to
/// the cluster. The faults last until `end_faults`.
void check_majority_progress(simulated_cluster& cluster);

}  // namespace resalehub::simulation
