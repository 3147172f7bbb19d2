#pragma once
/// Computes the table of `resalehub ctl top` from the metrics of the nodes. Pure functions.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/described.hpp"

namespace resalehub {

/// Metrics of one node at one point in time. Counters start at 0 when the node starts.
struct metrics_sample {
  std::int64_t taken_us = 0;  ///< time of the sample on the monotonic clock
  std::int64_t commits = 0;
  std::int64_t reads = 0;
  std::int64_t log_syncs = 0;
  std::int64_t entities_loaded = 0;
  /// Maps a duration in seconds to the number of HTTP requests that took at most that long. As in
  /// Prometheus, a request counts for every duration above its own.
  std::map<double, std::int64_t> requests_by_latency;
};

/// Parses the text of GET /metrics. A metric that is missing there is 0 in the result.
metrics_sample parse_metrics(std::string_view text, std::int64_t taken_us);

/// Returns the upper bound of the histogram bucket that contains the 99th percentile of the
/// requests between two samples. Returns nothing if there were no requests or the bucket has no
/// bound.
std::optional<std::int64_t> p99_us_between(const metrics_sample& before,
                                           const metrics_sample& after);

/// One row of the table, for one node. Its rates are empty if one of the two samples is missing.
struct top_row {
  std::string node;
  std::string state;
  std::uint64_t leaders = 0;
  std::uint64_t replicas = 0;
  std::optional<std::int64_t> commits_per_s;
  std::optional<std::int64_t> reads_per_s;
  std::optional<std::int64_t> p99_us;
  std::optional<std::int64_t> entities_loaded;
  std::optional<std::int64_t> syncs_per_s;
};
RESALEHUB_DESCRIBE(top_row, node, state, leaders, replicas, commits_per_s, reads_per_s, p99_us,
                   entities_loaded, syncs_per_s)

void set_rates(const metrics_sample& before, const metrics_sample& after, top_row& row);

std::string format_top(const std::vector<top_row>& rows);

}  // namespace resalehub
