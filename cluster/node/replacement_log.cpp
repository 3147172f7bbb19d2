#include "cluster/node/replacement_log.hpp"

#include <algorithm>
#include <utility>

#include "base/log.hpp"

namespace resalehub {
namespace {

void log_failure(const std::string& name, const placement::failed_node& failed) {
  const auto cause = name + (failed.is_dead ? " does not respond" : " has a full disk");
  const auto* repair = failed.is_dead ? "Start it" : "Free space on it";
  const auto detail =
      failed.has_spare
          ? cause +
                ", so other nodes get its replicas. `resalehub ctl replicas` shows the progress."
          : cause + ", and no other node can take its replicas. " + repair + ", or add a node.";
  log_event(log_level::warning, failed.has_spare ? "replicas_rebuilding" : "no_spare_node",
            {{"name", name}, {"replicas", failed.voters}, {"detail", detail}});
}

}  // namespace

void replacement_log::update(const controller::view& record,
                             const placement::cluster_view& cluster) {
  const auto failed_nodes = placement::find_failed_nodes(cluster);
  for (const auto& node : record.nodes) {
    if (const auto failed = failed_nodes.find(node.number); failed != failed_nodes.end()) {
      auto& logged = failures_[node.number];
      auto& is_logged = failed->second.has_spare ? logged.is_rebuilding : logged.lacks_spare;
      if (!std::exchange(is_logged, true)) log_failure(node.name, failed->second);
    } else if (failures_.contains(node.number)) {
      // The last change of members may still be under way.
      const bool has_failed = std::ranges::any_of(cluster.nodes, [&](const auto& one) {
        return one.number == node.number && (one.dead || one.is_full());
      });
      const bool is_emptied = !controller::has_replica_on(record.partitions, node.number);
      if (is_emptied) log_event(log_level::info, "replicas_rebuilt", {{"name", node.name}});
      if (is_emptied || !has_failed) failures_.erase(node.number);
    }
  }
}

}  // namespace resalehub
