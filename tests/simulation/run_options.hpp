#pragma once
/// The options of a simulated run: cluster size, workloads, and which groups of faults may happen.
/// A seed draws all of them. They are printed as one line of text, which `options_from_text` reads
/// back. Plain values; any thread.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tests/simulation/fault.hpp"

namespace resalehub::simulation {

/// `small` makes logs compact early and keeps few entities in memory, so that a run of a minute
/// reaches states that take a production cluster days. With `mixed`, the seed draws each limit by
/// itself, often at an extreme.
enum class size_limits : std::uint8_t { ordinary, small, mixed };

struct run_options {
  std::uint64_t seed = 0;
  std::uint32_t machines = 3;  ///< 1, 3 or 5
  std::uint32_t partitions = 1;
  std::uint32_t clients = 1;  ///< of each workload; at most 8, see check_bounds::unknown_max
  size_limits limits = size_limits::ordinary;
  std::int64_t warmup_ms = 0;       ///< without faults, at the start
  std::int64_t fault_phase_ms = 0;  ///< then with faults; afterwards the cluster must recover
  std::vector<fault_class> faults = {};
  std::vector<std::string> workloads = {};
  /// Counts with the workload "regions". Only tests change it, so it is not part of the text.
  std::int64_t region_round_trip_ms = 80;

  bool has_regions() const;
  bool has_resizing() const;
  bool has_lasting_faults() const;
  bool has(fault_class which) const;
  friend bool operator==(const run_options&, const run_options&) = default;
};

/// Draws the options of a seed. `offered` names all workloads; at least one of them is chosen.
run_options draw_options(std::uint64_t seed, std::span<const std::string_view> offered);

/// Keeps two workloads, adds "splits", cut links, pauses and crashes, and shortens the run.
run_options with_splits(run_options drawn);
/// The same with "resizing", so that the controller starts the moves instead of an operator.
run_options with_resizing(run_options drawn);

/// Adds "lasting" (majority_progress.hpp) to one simple workload, and leaves out the faults that
/// lose data or time.
run_options with_lasting_faults(run_options drawn);

std::string to_text(const run_options& options);
/// Returns nothing if the line is not exactly in the form that `to_text` writes.
std::optional<run_options> options_from_text(std::string_view line);

}  // namespace resalehub::simulation
