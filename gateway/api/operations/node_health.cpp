// Shows the health of all nodes as the responding node knows it. It asks no other node, so it also
// works without a majority.

#include "gateway/api/operations/node_health.hpp"

#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

std::string state_name(ailment cause) {
  return std::string{cause == ailment::none ? "well" : name_of(cause)};
}

std::vector<link_health> describe_links_of(const cluster_health& health, const node_vitals& node) {
  const auto typical_us = typical_trip_us(health);
  std::vector<link_health> links;
  for (const auto& link : node.links) {
    if (!health.names.contains(link.peer)) continue;
    auto grade = link.is_up ? ailment::none : ailment::missing_link;
    if (const auto peer = health.nodes.find(link.peer); link.is_up && peer != health.nodes.end())
      grade = grade_link(node, peer->second, typical_us);
    links.push_back(
        {.to = health.names.at(link.peer),
         .state = state_name(grade),
         .round_trip_us = link.trip_us > 0 ? std::optional{link.trip_us} : std::nullopt});
  }
  return links;
}

node_health describe_node_health(const cluster_health& health, node_number number) {
  const auto& name = health.names.at(number);
  const auto found = health.nodes.find(number);
  if (found == health.nodes.end() && !health.has_lost(number))
    return {.node = name, .state = "unknown"};
  if (found == health.nodes.end())
    return {.node = name,
            .state = "unreachable",
            .sentence = health.names.at(health.self) + " cannot reach " + name};
  const auto& vitals = found->second;
  node_health shown{.node = name,
                    .state = state_name(vitals.cause),
                    .sync_us = vitals.sync_us,
                    .links = describe_links_of(health, vitals)};
  if (!vitals.sentence.empty()) shown.sentence = vitals.sentence;
  if (!vitals.fault.empty()) shown.fault = vitals.fault;
  return shown;
}

handler_result list_node_health(request_context& context) {
  const auto health = context.services().ports.cluster->health();
  std::vector<node_health> nodes;
  for (const auto& [number, name] : health->names)
    nodes.push_back(describe_node_health(*health, number));
  co_return json_response(200, nodes);
}

}  // namespace

api_resource node_health_routes() {
  return {.name = "Health of nodes",
          .description = "The state of each node, with its reason and its links.",
          .example_values = R"({
            "node": "n2", "state": "slow_disk", "sync_us": 512000, "fault": null,
            "sentence": "n2: a sync of the disk takes 510 ms, on other nodes 2 ms",
            "links": [{"to": "n1", "state": "well", "round_trip_us": 310}]
          })",
          .routes = {admin_route(
              {.at = {http_method::get, "/admin/health"},
               .summary = "Lists what this node knows about the health of all nodes.",
               .description = "It works without a majority. `state` is `well`, `unreachable`, "
                              "`unknown` for a node that has not reported, or the reason why the "
                              "node leads nothing. Later versions may add reasons.",
               .handler = list_node_health,
               .responses = {json_response_spec<std::vector<node_health>>()}})}};
}

}  // namespace resalehub
