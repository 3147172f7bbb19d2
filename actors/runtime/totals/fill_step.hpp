#pragma once
/// Reads stored entities for the sweep that fills them in (fill_sweep.hpp). Each call reads a
/// bounded number of rows. The functions run on a thread that may wait for the disk.

#include <vector>

#include "actors/runtime/host_ports.hpp"
#include "actors/runtime/totals/filled_ranges.hpp"

namespace resalehub {

/// The figures and index rows of one version of an entity that one data format has added. For a
/// decision, it is the difference to the version before.
struct entity_contribution {
  entity_id entity;
  std::uint64_t version = 0;
  figure_list figures = {};
  std::vector<index_row> rows_put = {};
  std::vector<index_row> rows_erased = {};
};

struct fill_scope {
  keys::partition_number partition;
  position_range positions;
  decltype(host_ports::kinds) kinds;
  std::size_t entities_max;
};

struct fill_step {
  position_range covered;  ///< the start of the scope; never empty
  std::vector<entity_contribution> entities = {};
};
fill_step read_fill_step(const state_store& store, const fill_scope& scope);

/// Returns true if it is certain that no entity of the scope needs filling in.
bool has_nothing_to_fill(const state_store& store, const fill_scope& scope);

}  // namespace resalehub
