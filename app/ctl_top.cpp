#include "app/ctl_top.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "app/console.hpp"
#include "base/text.hpp"

namespace resalehub {
namespace {

constexpr std::string_view latency_metric = "resalehub_http_request_duration_seconds_bucket{";

std::optional<double> parse_sample(std::string_view text) {
  if (text == "+Inf") return std::numeric_limits<double>::infinity();
  return parse_number<double>(text);
}

/// Returns the upper bound of a histogram bucket, which Prometheus writes as the label `le`.
std::optional<double> parse_bucket_bound(std::string_view labels) {
  constexpr std::string_view name = "le=\"";
  const auto at = labels.find(name);
  if (at == std::string_view::npos) return std::nullopt;
  const auto rest = labels.substr(at + name.size());
  return parse_sample(rest.substr(0, rest.find('"')));
}

std::string number_or_dash(const std::optional<std::int64_t>& value) {
  return value ? std::to_string(*value) : "-";
}

std::string ms_or_dash(const std::optional<std::int64_t>& us) {
  if (!us) return "-";
  const auto tenths = (*us + 50) / 100;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

}  // namespace

metrics_sample parse_metrics(std::string_view text, std::int64_t taken_us) {
  metrics_sample out;
  out.taken_us = taken_us;
  const std::pair<std::string_view, std::int64_t*> metrics[] = {
      {"resalehub_commits_total", &out.commits},
      {"resalehub_reads_total", &out.reads},
      {"resalehub_log_syncs_total", &out.log_syncs},
      {"resalehub_entities_loaded", &out.entities_loaded}};
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const auto blank = line.rfind(' ');
    if (line.starts_with('#') || blank == std::string_view::npos) continue;
    const auto value = parse_sample(line.substr(blank + 1));
    if (!value) continue;
    const auto name = line.substr(0, blank);
    for (const auto& [known, into] : metrics)
      if (name == known) *into = static_cast<std::int64_t>(*value);
    if (!name.starts_with(latency_metric)) continue;
    if (const auto bound = parse_bucket_bound(name))  // sum the latency buckets of all routes
      out.requests_by_latency[*bound] += static_cast<std::int64_t>(*value);
  }
  return out;
}

std::optional<std::int64_t> p99_us_between(const metrics_sample& before,
                                           const metrics_sample& after) {
  const auto increase = [&](double bound, std::int64_t count) {
    const auto found = before.requests_by_latency.find(bound);
    return count - (found == before.requests_by_latency.end() ? 0 : found->second);
  };
  if (after.requests_by_latency.empty()) return std::nullopt;
  const auto& last_bucket = *after.requests_by_latency.rbegin();
  const auto requests = increase(last_bucket.first, last_bucket.second);
  if (requests <= 0) return std::nullopt;
  for (const auto& [bound, count] : after.requests_by_latency) {
    if (increase(bound, count) * 100 < requests * 99) continue;
    if (bound == std::numeric_limits<double>::infinity()) return std::nullopt;
    return std::lround(bound * 1e6);
  }
  return std::nullopt;
}

void set_rates(const metrics_sample& before, const metrics_sample& after, top_row& row) {
  const auto elapsed_ms = std::max<std::int64_t>(1, (after.taken_us - before.taken_us) / 1000);
  const auto per_second = [&](std::int64_t old_count, std::int64_t new_count) {
    const bool restarted = new_count < old_count;  // a restarted node counts from 0 again
    return (restarted ? new_count : new_count - old_count) * 1000 / elapsed_ms;
  };
  row.commits_per_s = per_second(before.commits, after.commits);
  row.reads_per_s = per_second(before.reads, after.reads);
  row.syncs_per_s = per_second(before.log_syncs, after.log_syncs);
  row.p99_us = p99_us_between(before, after);
  row.entities_loaded = after.entities_loaded;
}

std::string format_top(const std::vector<top_row>& rows) {
  std::vector<text_row> texts;
  for (const auto& row : rows)
    texts.push_back({row.node, row.state, number_or_dash(row.commits_per_s),
                     number_or_dash(row.reads_per_s), ms_or_dash(row.p99_us),
                     std::to_string(row.leaders), std::to_string(row.replicas),
                     number_or_dash(row.entities_loaded), number_or_dash(row.syncs_per_s)});
  return format_table({"NODE", "STATE", "COMMITS/S", "READS/S", "P99 MS", "LEADERS", "REPLICAS",
                       "ENTITIES", "SYNCS/S"},
                      texts);
}

}  // namespace resalehub
