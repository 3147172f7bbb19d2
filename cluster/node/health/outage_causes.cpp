#include "cluster/node/health/outage_causes.hpp"

namespace resalehub {
namespace {

void append_name(std::string& list, const std::string& name) {
  list.append(list.empty() ? "" : ", ").append(name);
}

std::string list_replica_holders(const cluster_health& health, ailment cause) {
  std::string list;
  for (const auto& [node, vitals] : health.nodes)
    if (vitals.cause == cause && health.holds_replicas(node))
      append_name(list, health.names.at(node));
  return list;
}

/// Names the running nodes whose disks may keep them from voting. Each sentence begins with a
/// space.
std::string describe_bad_disks(const cluster_health& health) {
  std::string text;
  if (const auto full = list_replica_holders(health, ailment::little_space); !full.empty())
    text += " The disk is nearly full on " + full +
            ". A node without space stores no changes, so free some space there.";
  if (const auto hanging = list_replica_holders(health, ailment::hanging_disk); !hanging.empty())
    text += " The disk hangs on " + hanging + ": look for its errors in `dmesg`.";
  return text;
}

}  // namespace

std::string describe_missing_leaders(const cluster_health& health) {
  std::string missing;
  bool is_any_running = false;
  for (const auto& link : health.own().links) {
    if (link.is_up || !health.holds_replicas(link.peer)) continue;
    append_name(missing, health.names.at(link.peer));
    is_any_running = is_any_running || health.nodes.contains(link.peer);
  }
  const auto disks = describe_bad_disks(health);
  if (is_any_running)
    return "This node cannot reach the leaders of some partitions, although other nodes can. "
           "Check the network between it and " +
           missing + "." + disks;
  // A recovery loses changes, so it is no advice while the repair of a disk may be enough.
  if (!disks.empty())
    return "Some partitions have no leader." + disks +
           (missing.empty() ? "" : " Also start " + missing + ", which this node cannot reach.");
  if (missing.empty()) return "Some partitions have no leader yet.";
  return "Some partitions have no leader, and this node cannot reach " + missing +
         ". Start those nodes, or list their new addresses in the option join. If they run, check "
         "the network. If a majority is lost for good, stop this node and run `resalehub cluster "
         "recover`.";
}

std::string describe_stalled_leader(const cluster_health& health) {
  return "This node leads partitions whose changes no majority stores." +
         describe_bad_disks(health) +
         " `resalehub ctl replicas` shows which nodes are behind: check their disks and logs.";
}

}  // namespace resalehub
