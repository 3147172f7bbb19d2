#pragma once
/// Carries out the steps of an erasure (actors/ports/erasure.hpp). The port sends a step to its
/// partition as a request of the mode `erase`. The entity host locks the entity that the request
/// names, calls `run_erasure_step` on a thread that may wait for the disk, and adds the rows to its
/// batch. So followers erase by applying the log, and a new leader needs to know nothing.

#include "actors/runtime/host_ports.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

routed_call send_erasure_step;
using erasure_port = routed_port<send_erasure_step>;

struct erasure_outcome {
  write_list rows;
  result<answer> next_step;
};

erasure_outcome run_erasure_step(const state_store& store, keys::partition_number partition,
                                 const host_ports& ports, std::string_view packed_step);

/// Returns the response to a retry whose first response was erased.
problem erased_response_problem();

}  // namespace resalehub
