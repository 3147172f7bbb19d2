#pragma once
/// Computes the rows of `audit_index` (actors/entity/audit.hpp). It rebuilds each entity from all
/// its events, without an actor, and compares the result with the stored snapshot and index rows. A
/// shortened history starts at its `stored_history_base`. Called on a thread that may wait for the
/// disk.

#include "actors/entity/audit.hpp"
#include "actors/runtime/host_ports.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

std::vector<listed_row> read_audit_rows(const state_store& store, keys::partition_number partition,
                                        slot_range slots, const scan& request,
                                        const decltype(host_ports::kinds)& kinds, instant now,
                                        bool are_timers_held = false);

}  // namespace resalehub
