#include "cluster/node/replacement_log.hpp"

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
  std::erase_if(logged_, [&](const auto& one) { return !failed_nodes.contains(one.first); });
  for (const auto& node : record.nodes) {
    const auto found = failed_nodes.find(node.number);
    if (found == failed_nodes.end()) continue;
    const auto& failed = found->second;
    if (logged_[node.number].emplace(failed.is_dead, failed.has_spare).second)
      log_failure(node.name, failed);
  }
}

}  // namespace resalehub
