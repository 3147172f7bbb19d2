#include "gateway/api/operations/faults.hpp"

#include "actors/entity_kinds.hpp"
#include "actors/runtime/host/live_faults.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "gateway/api/operations/node_health.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

std::optional<problem> require_faults(const request_context& context) {
  if (*context.services().options.set->admin_faults) return std::nullopt;
  return problem{code::invalid_transition,
                 "Faults are off. Start this node with --admin.faults=true."};
}

result<live_fault> parse_fault(const fault_body& body) {
  const auto& wanted = body.message.value;
  std::string kinds;
  std::string commands;
  for (const auto& kind : entity_kinds()) {
    kinds.append(" ").append(kind.name);
    if (wanted.substr(0, wanted.find('.')) != kind.name) continue;
    for (const auto& command : kind.make_entity()->commands()) {
      commands.append(" ").append(command.name);
      if (wanted == std::string{kind.name}.append(".").append(command.name))
        return live_fault{.kind = kind.prefix.packed,
                          .message = wanted,
                          .times = body.times.value_or(1).value,
                          .delay_ms = milliseconds{body.delay_ms ? body.delay_ms->value : 0},
                          .duration_ms = milliseconds{body.duration_ms.value_or(60'000).value}};
    }
  }
  return invalid_field("/message", code::validation_failed,
                       "must be KIND.COMMAND, with one of these " +
                           (commands.empty() ? "kinds:" + kinds : "commands:" + commands));
}

handler_result send_fault_to_partitions(request_context& context, std::string body) {
  CO_TRY_VOID(require_faults(context));
  std::vector<request_envelope> requests;
  for (keys::partition_number p = 0; p < context.services().ports.partitions.count(); ++p)
    requests.emplace_back(context.make_request({}, request_mode::fault, body)).partition = p;
  auto responses = co_await context.loop.entities->send_all(std::move(requests));
  fault_status status{.is_enabled = true};
  for (auto& response : responses) {
    CO_TRY(report, unpack_answer<live_fault_report>(std::move(response)));
    status.hits += report.hits;
    if (!report.message.empty()) status.message = report.message;
    status.left_ms = std::max(status.left_ms, report.left_ms.count());
  }
  co_return json_response(200, status);
}

handler_result read_fault(request_context& context) {
  if (require_faults(context)) co_return json_response(200, fault_status{});
  co_return co_await send_fault_to_partitions(context, {});
}

handler_result set_fault(request_context& context, const fault_body& body) {
  CO_TRY(fault, parse_fault(body));
  co_return co_await send_fault_to_partitions(context, packed(fault));
}

result<node_fault> parse_node_fault(const node_fault_body& body, const cluster_health& health,
                                    node_number node) {
  const bool cuts = body.kind == node_fault_kind::cut_link;
  if (body.delay_ms && body.kind != node_fault_kind::slow_disk)
    return invalid_field("/delay_ms", code::validation_failed, "belongs to the kind slow_disk");
  if (body.peer && !cuts)
    return invalid_field("/peer", code::validation_failed, "belongs to the kind cut_link");
  node_fault fault{.duration_ms = milliseconds{body.duration_ms.value_or(30'000).value}};
  if (body.kind == node_fault_kind::slow_disk)
    fault.sync_delay_ms = milliseconds{body.delay_ms.value_or(500).value};
  for (const auto& [number, name] : health.names)
    if (body.peer && body.peer->value == name && number != node) fault.peer = number;
  if (cuts && fault.peer == 0)
    return invalid_field("/peer", code::validation_failed, "must be the name of another node");
  return fault;
}

handler_result set_node_fault(request_context& context, const node_fault_body& body) {
  auto& cluster = *context.services().ports.cluster;
  const auto health = cluster.health();
  const auto named = std::ranges::find(health->names, context.path_parameters.at(0),
                                       [](const auto& one) { return one.second; });
  if (named == health->names.end())
    co_return problem{code::not_found, "The cluster has no node with this name."};
  CO_TRY_VOID(require_faults(context));
  CO_TRY(fault, parse_node_fault(body, *health, named->first));
  if (health->has_lost(named->first))
    co_return problem{code::invalid_transition,
                      "This node cannot reach " + named->second + ". Ask another node."};
  cluster.inject_fault(named->first, fault);
  co_return json_response(202, empty_body{});
}

handler_result end_fault(request_context& context) {
  const auto& ports = context.services().ports;
  if (!require_faults(context))
    ports.cluster->inject_fault(ports.cluster->health()->self, {.is_for_all = true});
  return send_fault_to_partitions(context, packed(live_fault{}));
}

/// An inspection loads the entity, also while its commands are paused after failures.
task<result<answer>> load_actor(request_context& context, const entity_id& id) {
  return context.send(
      context.make_request(id, request_mode::inspect, packed(inspection_request{})));
}

handler_result kill_actor(request_context& context) {
  const auto id = entity_id_from_text(context.path_parameters.at(0));
  if (!id) co_return problem{code::not_found, "This is not the id of an entity."};
  CO_TRY(before, co_await load_actor(context, *id));
  CO_TRY_VOID(require_faults(context));
  const auto& clock = context.services().ports.clock;
  const auto killed_us = clock.monotonic_us();
  auto request = context.make_request(*id, request_mode::fault, {});
  CO_TRY_VOID(co_await context.send(std::move(request)));
  auto after = co_await load_actor(context, *id);
  // The first request may have reached the dying actor.
  if (!after) after = co_await load_actor(context, *id);
  if (!after) co_return after.problem();
  const actor_recovery recovery{.version_before = before.version,
                                .version = after->version,
                                .recovery_us = clock.monotonic_us() - killed_us};
  co_return json_response(200, recovery);
}

route fault_route(route row) {
  if (row.responses.empty()) row.responses = {json_response_spec<fault_status>()};
  row.problems = {code::invalid_transition};
  if (row.since_format == 0) row.since_format = 8;
  return admin_route(std::move(row));
}

}  // namespace

api_resource fault_routes() {
  using enum http_method;
  return {
      .name = "Faults",
      .description =
          "Faults for the actors, disks and links of a sandbox. They need the option "
          "`admin.faults`.",
      .path_parameters = {{"id", "The id of the entity."}, {"name", "The name of the node."}},
      .example_values = R"({
        "message": "balance.book", "delay_ms": 5000, "times": 1, "duration_ms": 60000,
        "is_enabled": true, "hits": 0, "left_ms": 60000,
        "version_before": 3, "version": 3, "recovery_us": 850
      })",
      .routes = {
          fault_route({.at = {get, "/admin/fault"},
                       .summary = "Returns how many commands the fault has hit.",
                       .handler = read_fault}),
          fault_route(
              {.at = {put, "/admin/fault"},
               .summary = "Drops or delays the next commands of a type.",
               .description =
                   "Without `delay_ms` they are dropped. Each partition hits `times` commands (1), "
                   "for at most `duration_ms` (a minute). The fault replaces the previous one.",
               .handler = with_body<set_fault>}),
          fault_route({.at = {del, "/admin/fault"},
                       .summary = "Ends all faults, and releases the delayed commands.",
                       .handler = end_fault}),
          fault_route(
              {.at = {put, "/admin/nodes/{name}/fault"},
               .summary = "Slows or hangs the disk of a node, or cuts its link to a peer.",
               .description =
                   "`slow_disk` adds `delay_ms` (500) to each sync. The fault replaces the node's "
                   "previous one, and lasts for `duration_ms` (30 s). A node whose disk hangs for "
                   "60 s ends its process. `GET /admin/health` shows the effect.",
               .handler = with_body<set_node_fault>,
               .responses = {json_response_spec<empty_body>(202, "The fault begins.")},
               .example_values = R"({"kind": "slow_disk", "delay_ms": 500, "peer": null})",
               .since_format = 9}),
          fault_route({.at = {post, "/admin/entities/{id}/kill"},
                       .summary = "Kills the actor of an entity, and loads the entity again.",
                       .handler = kill_actor,
                       .responses = {json_response_spec<actor_recovery>()}}),
      }};
}

}  // namespace resalehub
