#include "app/ctl_regions.hpp"

#include <algorithm>
#include <set>

#include "app/console.hpp"

namespace resalehub {
namespace {

region_summary summarize_region(const std::string& region, const std::vector<node_summary>& nodes,
                                const std::vector<partition_summary>& partitions) {
  region_summary out{.region = region};
  std::set<std::string> names;
  for (const auto& node : nodes) {
    if (node.region != region) continue;
    names.insert(node.node);
    out.reachable += node.reachable;
  }
  out.nodes = names.size();
  const auto is_here = [&](const std::string& node) { return names.contains(node); };
  for (const auto& one : partitions) {
    out.at_risk += 2 * std::ranges::count_if(one.replicas, is_here) >= std::ssize(one.replicas);
    out.home_of += one.home == region;
    out.led_at_home += one.home == region && is_here(one.leader.value_or(""));
  }
  return out;
}

}  // namespace

std::vector<region_summary> summarize_regions(const std::vector<node_summary>& nodes,
                                              const std::vector<partition_summary>& partitions) {
  std::set<std::string> regions;
  for (const auto& node : nodes) regions.insert(node.region);
  for (const auto& partition : partitions)
    if (partition.home) regions.insert(*partition.home);
  std::vector<region_summary> out;
  for (const auto& region : regions) out.push_back(summarize_region(region, nodes, partitions));
  return out;
}

std::string format_regions(const std::vector<region_summary>& regions) {
  using std::to_string;
  std::vector<text_row> rows;
  for (const auto& one : regions)
    rows.push_back({one.region.empty() ? "none" : one.region, to_string(one.nodes),
                    to_string(one.reachable), to_string(one.home_of), to_string(one.led_at_home),
                    to_string(one.at_risk)});
  return format_table({"REGION", "NODES", "REACHABLE", "HOME_OF", "LED_AT_HOME", "AT_RISK"}, rows);
}

}  // namespace resalehub
