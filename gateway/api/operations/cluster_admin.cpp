// Routes for cluster administration. They show the nodes and members that the controller entity has
// recorded, and the leaders and connections that this node knows. Commands go to the controller, or
// to the leader of a partition.

#include <algorithm>

#include "actors/runtime/inspection/causal_trace.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "base/text.hpp"
#include "cluster/node/moves/move_step.hpp"
#include "config/metric.hpp"
#include "gateway/api/operations/cluster_state.hpp"
#include "gateway/api/operations/entity_trace.hpp"
#include "gateway/routing/people.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

problem unknown_partition_problem() {
  return {code::not_found, "The cluster has no partition with this number."};
}

problem unknown_node_problem() {
  return {code::not_found, "The cluster has no node with this name."};
}

// -- nodes ----------------------------------------------------------------------------------------

handler_result list_nodes(request_context& context) {
  CO_TRY(cluster, co_await read_cluster(context));
  std::vector<node_summary> nodes;
  for (const auto& node : cluster.record.nodes)
    if (node.standing != node_standing::removed) nodes.push_back(summarize_node(cluster, node));
  if (wants_local_view(context))
    for (auto& node : nodes) node.role = std::nullopt;  // a roster has no roles
  co_return json_response(200, nodes);
}

handler_result start_another_node(request_context& context) {
  if (!context.services().ports.start_node())
    co_return problem{code::invalid_transition,
                      "Only a cluster that `resalehub up` runs can start nodes."};
  co_return json_response(202, empty_body{});
}

struct cluster_load {
  std::vector<std::int64_t> bounds_us;
  std::vector<node_load> nodes;
};
RESALEHUB_DESCRIBE(cluster_load, bounds_us, nodes)

handler_result read_cluster_load(request_context& context) {
  auto status = co_await read_cluster_status(context);
  const auto& bounds = duration_histogram::bounds_us;
  const cluster_load load{.bounds_us = {bounds.begin(), bounds.end()},
                          .nodes = std::move(status.loads)};
  co_return json_response(200, load);
}

/// Sends the controller a command about the node that the path names, and answers with the node's
/// new state.
template <class Command, bool... Flags>
handler_result send_node_command(request_context& context) {
  CO_TRY(before, co_await read_cluster(context));
  const auto* named = find_node(before, context.path_parameters.at(0));
  if (named == nullptr) co_return unknown_node_problem();
  const auto number = named->number;
  auto request = context.make_request(controller_id(), request_mode::command,
                                      packed_as<controller::command>(Command{number, Flags...}));
  CO_TRY_VOID(co_await context.send(std::move(request)));
  CO_TRY(after, co_await read_cluster(context));
  for (const auto& node : after.record.nodes)
    if (node.number == number) co_return json_response(200, summarize_node(after, node));
  co_return unknown_node_problem();
}

handler_result remove_node(request_context& context) {
  const bool is_dead = context.query_parameters.integer_value("dead") == 1;
  return is_dead ? send_node_command<controller::remove_dead>(context)
                 : send_node_command<controller::remove>(context);
}

format_status summarize_format(const cluster_state& cluster) {
  format_status out{.data_format = cluster.record.format,
                    .program_format = data_format,
                    .nodes = {}};
  if (out.data_format == data_format) return out;
  for (const auto& node : cluster.record.nodes) {
    if (node.standing == node_standing::removed) continue;
    const auto found = cluster.status.formats.find(node.number);
    if (found == cluster.status.formats.end()) out.nodes.push_back({node.name, {}, {}});
    else out.nodes.push_back({node.name, found->second.program, found->second.directory});
  }
  return out;
}

handler_result serve_format(request_context& context) {
  CO_TRY(cluster, co_await read_cluster(context));
  const auto status = summarize_format(cluster);
  if (context.row.at.method != http_method::post) co_return json_response(200, status);
  for (const auto& node : status.nodes)
    if (node.program_format.value_or(0) < data_format)
      co_return problem{code::invalid_transition,
                        "The node " + node.node + " is unreachable or runs an older version."};
  context.services().ports.cluster->open_format_gate();
  co_return json_response(202, status);
}

// -- partitions -----------------------------------------------------------------------------------

handler_result list_partitions(request_context& context) {
  CO_TRY(cluster, co_await read_cluster(context));
  std::vector<partition_summary> partitions;
  for (std::uint32_t number = 0; number < cluster.record.map.ranges.size(); ++number)
    partitions.push_back(summarize_partition(cluster, number));
  co_return json_response(200, partitions);
}

std::optional<std::uint32_t> parse_partition(const cluster_state& cluster, std::string_view text) {
  const auto number = parse_number<std::uint32_t>(text);
  return number < cluster.record.map.ranges.size() ? number : std::nullopt;
}

handler_result transfer_partition_leadership(request_context& context, const transfer_body& body) {
  CO_TRY(cluster, co_await read_cluster(context));
  const auto partition = parse_partition(cluster, context.path_parameters.at(0));
  if (!partition) co_return unknown_partition_problem();
  const auto* node = find_node(cluster, body.to.value);
  if (node == nullptr) co_return unknown_node_problem();
  const auto& leaders = cluster.status.leaders;
  const auto leader = *partition < leaders.size() ? leaders[*partition] : 0;
  if (leader == 0)
    co_return problem{code::shard_unavailable, "The partition has no leader at the moment."};
  const auto summary = summarize_partition(cluster, *partition);
  if (leader == node->number) co_return json_response(200, summary);
  for (const auto member : find_partition_members(cluster, *partition).voters) {
    if (node_of(member) != node->number) continue;
    replica_command command;
    command.partition = static_cast<keys::partition_number>(*partition);
    command.kind = replica_command_kind::lead;
    command.to = member;
    context.services().ports.cluster->send_replica_command(leader, std::move(command));
    co_return json_response(202, summary);
  }
  co_return problem{code::invalid_transition,
                    "Choose a node from the partition's replicas: this one has none that votes."};
}

move_summary summarize_move(const slot_move& move, bool is_copying, std::uint64_t copied_bytes) {
  return {.source = move.source,
          .target = move.target,
          .first_slot = move.slots.first,
          .slots = move.slots.size(),
          .phase = is_copying ? "copying" : "clearing",
          .copied_bytes = copied_bytes};
}

handler_result split_or_merge_partition(request_context& context, const split_body& body) {
  CO_TRY(cluster, co_await read_cluster(context));
  const auto named = parse_partition(cluster, context.path_parameters.at(0));
  if (!named) co_return unknown_partition_problem();
  const auto partition = static_cast<keys::partition_number>(*named);
  controller::command command = controller::merge{partition};
  if (context.row.at.pattern.ends_with("split")) {
    const auto& slots = body.slots;
    command = controller::split{partition, static_cast<std::uint32_t>(slots ? slots->value : 0)};
  }
  auto request = context.make_request(controller_id(), request_mode::command, packed(command));
  CO_TRY(move, unpack_answer<slot_move>(co_await context.send(std::move(request))));
  co_return json_response(202, summarize_move(move, true, 0));
}

handler_result merge_partition(request_context& context) {
  static const split_body unused{};
  return split_or_merge_partition(context, unused);
}

handler_result list_own_replicas(request_context& context) {
  const auto status = co_await read_cluster_status(context);
  const auto name = context.services().ports.cluster->health()->names.at(status.self);
  std::vector<replica_summary> replicas;
  for (std::uint32_t p = 0; p < status.replicas.size(); ++p)
    if (has_replica(status.replicas[p].stored.members, status.self))
      replicas.push_back({.partition = p,
                          .node = name,
                          .is_leader = status.leaders[p] == status.self,
                          .index = status.replicas[p].applied,
                          .behind = 0});
  co_return json_response(200, replicas);
}

/// Does not read the controller, so it also works while partition 0 cannot commit.
handler_result list_replicas(request_context& context) {
  if (wants_local_view(context)) co_return co_await list_own_replicas(context);
  const auto& ports = context.services().ports;
  std::vector<request_envelope> requests;
  for (keys::partition_number p = 0; p < ports.partitions.count(); ++p)
    requests.emplace_back(context.make_request({}, request_mode::progress, {})).partition = p;
  auto responses = co_await context.loop.entities->send_all(std::move(requests));
  const auto view = ports.cluster->local_view();
  std::vector<replica_summary> replicas;
  for (std::uint32_t p = 0; p < responses.size(); ++p) {
    CO_TRY(group, unpack_answer<group_progress>(std::move(responses[p])));
    // While the leader cannot commit, every replica has all committed entries.
    auto longest = group.committed;
    for (const auto& log : group.logs) longest = std::max(longest, log.index);
    for (const auto& log : group.logs) {
      if (!view->names.contains(log.node)) continue;
      replicas.push_back({.partition = p,
                          .node = view->names.at(log.node),
                          .is_leader = log.node == group.leader,
                          .index = log.index,
                          .behind = longest - log.index});
      replicas.back().snapshot_bytes = log.snapshot_bytes;
    }
  }
  co_return json_response(200, replicas);
}

handler_result list_moves(request_context& context) {
  CO_TRY(cluster, co_await read_cluster(context));
  const auto& map = cluster.record.map;
  std::vector<move_summary> moves;
  if (const auto move = map.move) {
    auto request = context.make_request({}, request_mode::move, packed(move_step{}));
    request.partition = move->source;
    const auto copied = unpack_answer<std::uint64_t>(co_await context.send(std::move(request)));
    moves.push_back(summarize_move(*move, map.is_copying(), copied ? *copied : 0));
  }
  co_return json_response(200, moves);
}

handler_result read_resizing(request_context& context) {
  CO_TRY(cluster, co_await read_cluster(context));
  const auto& record = cluster.record.resizing;
  const auto view = context.services().ports.cluster->local_view();
  resizing_status status{.automatic = record.automatic.value_or(view->market.automatic_partitions),
                         .phase = placement::resizing_phase::off,
                         .partitions = cluster.record.map.used_count(),
                         .workers = {},
                         .last_move = record.last_move};
  if (status.automatic) status.phase = record.phase;
  if (status.automatic && record.workers > 0) status.workers = record.workers;
  co_return json_response(200, status);
}

handler_result switch_resizing(request_context& context) {
  const controller::set_resizing command{.automatic = context.row.at.pattern.ends_with("/on")};
  auto request = context.make_request(controller_id(), request_mode::command,
                                      packed_as<controller::command>(command));
  CO_TRY_VOID(co_await context.send(std::move(request)));
  co_return co_await read_resizing(context);
}

// -- entities -------------------------------------------------------------------------------------

problem invalid_entity_id_problem() {
  return {code::not_found, "This is not the id of an entity."};
}

handler_result read_entity_location(request_context& context) {
  const auto id = entity_id_from_text(context.path_parameters.at(0));
  if (!id) co_return invalid_entity_id_problem();
  CO_TRY(cluster, co_await read_cluster(context));
  const auto partition = context.services().ports.partitions.partition_of(id->slot);
  const entity_location location{
      .id = to_text(*id),
      .partition = partition,
      .leader = leader_name(cluster, partition),
      .replicas = node_names(cluster, find_partition_members(cluster, partition).voters),
      .home = home_of(cluster, partition)};
  co_return json_response(200, location);
}

handler_result inspect_entity(request_context& context) {
  const auto id = entity_id_from_text(context.path_parameters.at(0));
  if (!id) co_return invalid_entity_id_problem();
  inspection_request wanted;
  if (context.query_parameters.integer_value("history") == 1)
    wanted.events_max = inspected_events_max;
  wanted.after =
      static_cast<std::uint64_t>(context.query_parameters.integer_value("after").value_or(0));
  wanted.as_of =
      static_cast<std::uint64_t>(context.query_parameters.integer_value("as_of").value_or(0));
  auto request = context.make_request(*id, request_mode::inspect, packed(wanted));
  CO_TRY(response, co_await context.send(std::move(request)));
  CO_TRY(found, decode_any_format<inspected>(response.bytes));
  // The entity knows only the ids of people. It shows their names when it is asked again with them.
  std::vector<rated_seller> people;
  for (const auto& named : found.named_ids)
    if (user_id::has_same_kind(named)) people.push_back({.id = user_id{named}});
  if (people.empty()) co_return json_response(200, std::move(found));
  document_reader reader;
  visit_parts(people, reader);
  const auto unnamed = fill_in_cached_names(context.loop, reader);
  if (!unnamed.empty()) co_await fill_in_missing_names(context.loop, unnamed, reader);
  for (const auto& one : people) wanted.looked_up.push_back(packed(one));
  request = context.make_request(*id, request_mode::inspect, packed(wanted));
  CO_TRY(again, co_await context.send(std::move(request)));
  CO_TRY(named, decode_any_format<inspected>(again.bytes));
  co_return json_response(200, std::move(named));
}

handler_result serve_purge(request_context& context) {
  auto& node = *context.services().ports.cluster;
  const bool starts = context.row.at.method == http_method::post;
  if (starts) node.request_purge();
  const purge_status status{node.is_purge_pending()};
  co_return json_response(starts ? 202 : 200, status);
}

}  // namespace

api_resource cluster_admin_routes() {
  using enum http_method;
  const parameter_spec local{.name = "local",
                             .kind = parameter_kind::integer,
                             .description =
                                 "1: only what this node knows, which needs no majority. It "
                                 "may be outdated, and lacks the replicas of others.",
                             .high = 1};
  constexpr auto resizing_example = R"({
    "automatic": true, "phase": "settled", "partitions": 3, "workers": 3, "reason": "workers"
  })";
  return {
      .name = "Cluster",
      .description =
          "Nodes, partitions and entities, for operators. `resalehub ctl` uses these "
          "operations.",
      .path_parameters = {{"name", "The name of the node."},
                          {"number", "The number of the partition, from 0."},
                          {"id", "The id of the entity."}},
      .example_values = R"({
        "node": "n1", "state": "active", "reachable": true, "region": "eu-north",
        "http": "10.0.0.1:8080", "admin": "10.0.0.1:8081", "leaders": 22, "replicas": 64,
        "data_format": 5, "program_format": 6, "directory_format": 5,
        "role": "all", "labels": ["ssd"], "links": "10.0.0.1:7080",
        "source": 3, "target": 64, "first_slot": 1792, "slots": 256, "phase": "copying",
        "copied_bytes": 0,
        "leader": "n1", "learners": [], "home": "eu-north", "to": "n2"
      })",
      .routes = {
          admin_route({.at = {get, "/admin/nodes"},
                       .summary = "Lists the nodes of the cluster.",
                       .description = "`reachable` is what the node that you ask sees.",
                       .parameters = {local},
                       .handler = list_nodes,
                       .responses = {json_response_spec<std::vector<node_summary>>()}}),
          admin_route({.at = {post, "/admin/nodes"},
                       .summary = "Asks `resalehub up` to start another node on this machine.",
                       .handler = start_another_node,
                       .responses = {json_response_spec<empty_body>(202, "The node will join.")},
                       .problems = {code::invalid_transition}}),
          admin_route({.at = {get, "/admin/load"},
                       .summary = "Returns counters of this node and of the connected ones.",
                       .description = "`requests` counts API requests by duration: one number for "
                                      "each of `bounds_us`, and one for slower requests.",
                       .handler = read_cluster_load,
                       .responses = {json_response_spec<cluster_load>()}}),
          admin_route({.at = {post, "/admin/nodes/{name}/drain"},
                       .summary = "Moves all replicas from a node to others.",
                       .description =
                           "The node serves until it can be removed. The moves continue after "
                           "the response: `replicas` shows how many are left.",
                       .handler = send_node_command<controller::drain>,
                       .responses = {json_response_spec<node_summary>()},
                       .problems = {code::invalid_transition, code::gone},
                       .example_values = R"({"state": "draining"})"}),
          admin_route({.at = {post, "/admin/nodes/{name}/keep"},
                       .summary = "Stops draining a node.",
                       .handler = send_node_command<controller::cancel_drain>,
                       .responses = {json_response_spec<node_summary>()},
                       .problems = {code::invalid_transition, code::gone}}),
          admin_route({.at = {post, "/admin/nodes/{name}/maintenance"},
                       .summary = "Takes the leaderships of a node away, until that is undone.",
                       .description = "The node keeps its replicas, also while it is stopped. "
                                      "`leaders` shows how many leaderships are left.",
                       .handler = send_node_command<controller::set_maintenance, true>,
                       .responses = {json_response_spec<node_summary>()},
                       .problems = {code::invalid_transition, code::gone},
                       .example_values = R"({"in_maintenance": true})",
                       .since_format = 9}),
          admin_route({.at = {del, "/admin/nodes/{name}/maintenance"},
                       .summary = "Lets a node lead again.",
                       .handler = send_node_command<controller::set_maintenance, false>,
                       .responses = {json_response_spec<node_summary>()},
                       .problems = {code::invalid_transition, code::gone},
                       .since_format = 9}),
          admin_route({.at = {del, "/admin/nodes/{name}"},
                       .summary = "Removes a node from the cluster.",
                       .description = "Drain the node first. It cannot come back with its data.",
                       .parameters = {{.name = "dead",
                                       .kind = parameter_kind::integer,
                                       .description = "1: the node is lost for good, so remove it "
                                                      "together with its replicas.",
                                       .high = 1}},
                       .handler = remove_node,
                       .responses = {json_response_spec<node_summary>()},
                       .problems = {code::invalid_transition, code::gone},
                       .example_values = R"({
                         "state": "removed", "reachable": false, "leaders": 0, "replicas": 0
                       })"}),
          admin_route({.at = {get, "/admin/format"},
                       .summary = "Returns the data format of the cluster.",
                       .description = "During an upgrade, `nodes` shows the progress.",
                       .handler = serve_format,
                       .responses = {json_response_spec<format_status>()}}),
          admin_route(
              {.at = {post, "/admin/format/open"},
               .summary = "Changes an upgraded cluster to the new data format.",
               .description = "Afterwards no node can run the previous version.",
               .handler = serve_format,
               .responses = {json_response_spec<format_status>(202, "The format will change.")},
               .problems = {code::invalid_transition}}),
          admin_route({.at = {get, "/admin/partitions"},
                       .summary = "Lists the partitions with their leaders and replicas.",
                       .parameters = {local},
                       .handler = list_partitions,
                       .responses = {json_response_spec<std::vector<partition_summary>>()},
                       .example_values = R"({"partition": 0, "replicas": ["n1", "n2", "n3"]})"}),
          admin_route({.at = {get, "/admin/replicas"},
                       .summary = "Lists how far the log of each replica is.",
                       .parameters = {local},
                       .handler = list_replicas,
                       .responses = {json_response_spec<std::vector<replica_summary>>()},
                       .example_values = R"({"partition": 0, "index": 4711, "behind": 0})",
                       .since_format = 8}),
          admin_route({.at = {post, "/admin/partitions/{number}/transfer"},
                       .summary = "Makes another node the leader of a partition.",
                       .description = "The response shows the partition before the change.",
                       .handler = with_body<transfer_partition_leadership>,
                       .responses = {json_response_spec<partition_summary>(
                                         200, "The node is the leader already."),
                                     json_response_spec<partition_summary>(202)},
                       .problems = {code::invalid_transition},
                       .example_values = R"({"partition": 0, "replicas": ["n1", "n2", "n3"]})"}),
          admin_route(
              {.at = {post, "/admin/partitions/{number}/split"},
               .summary = "Moves the upper half of a partition's slots to another partition.",
               .description = "The target is an emptied or a new partition. With `slots`, the "
                              "partition must have that many slots, which makes a retry safe.",
               .handler = with_body<split_or_merge_partition>,
               .responses = {json_response_spec<move_summary>(202, "The split has started.")},
               .problems = {code::invalid_transition, code::limit_exceeded}}),
          admin_route(
              {.at = {post, "/admin/partitions/{number}/merge"},
               .summary = "Moves all slots of a partition to the one with the slots below them.",
               .handler = merge_partition,
               .responses = {json_response_spec<move_summary>(202, "The merge has started.")},
               .problems = {code::invalid_transition}}),
          admin_route({.at = {get, "/admin/moves"},
                       .summary = "Lists the running split or merge, if there is one.",
                       .handler = list_moves,
                       .responses = {json_response_spec<std::vector<move_summary>>()}}),
          admin_route({.at = {get, "/admin/resizing"},
                       .summary = "Returns the state of automatic splits and merges.",
                       .description = "`partitions` counts those that have slots. In the phase "
                                      "`settled`, no move is due.",
                       .handler = read_resizing,
                       .responses = {json_response_spec<resizing_status>()},
                       .example_values = resizing_example}),
          admin_route({.at = {post, "/admin/resizing/on"},
                       .summary = "Lets the cluster split and merge partitions by itself.",
                       .description = "It also ends the hold after an earlier move.",
                       .handler = switch_resizing,
                       .responses = {json_response_spec<resizing_status>()},
                       .problems = {code::invalid_transition},
                       .example_values = resizing_example}),
          admin_route({.at = {post, "/admin/resizing/off"},
                       .summary = "Makes the cluster keep its partitions.",
                       .description = "A running move continues to its end.",
                       .handler = switch_resizing,
                       .responses = {json_response_spec<resizing_status>()},
                       .problems = {code::invalid_transition},
                       .example_values = R"({
                         "automatic": false, "phase": "off", "partitions": 3, "workers": null,
                         "last_move": null
                       })"}),
          admin_route(
              {.at = {get, "/admin/where/{id}"},
               .summary = "Returns the partition and the nodes of an entity.",
               .description = "The entity need not exist: its id alone determines the partition.",
               .handler = read_entity_location,
               .responses = {json_response_spec<entity_location>()},
               .example_values = R"({
                         "id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
                         "partition": 61, "replicas": ["n1", "n2", "n3"]
                       })"}),
          admin_route({.at = {get, "/admin/entities/{id}"},
                       .summary = "Returns an entity as it is stored.",
                       .description = "With its timers and, if you ask for them, its events.",
                       .parameters =
                           {{.name = "history",
                             .kind = parameter_kind::integer,
                             .description = "1: include the events.",
                             .high = 1},
                            {.name = "after",
                             .kind = parameter_kind::integer,
                             .description = "Only events after this version of the entity.",
                             .high = 9'007'199'254'740'991},
                            {.name = "as_of",
                             .kind = parameter_kind::integer,
                             .description = "The entity after this event, without timers. 0: now.",
                             .high = 1'000'000}},
                       .handler = inspect_entity,
                       .responses = {json_response_spec<inspected>()},
                       .problems = {code::events_deleted},
                       .example_values = R"({
                         "kind": "listing",
                         "shown": {"title": "City bicycle, 28 inches"},
                         "state": {"title": "City bicycle, 28 inches", "phase": "published"},
                         "timers": [], "events": []
                       })"}),
          admin_route(
              {.at = {get, "/admin/entities/{id}/trace"},
               .summary = "Returns the causes and effects of an entity's decisions.",
               .description = "The decisions form trees, which are listed depth first.",
               .handler = trace_entity,
               .responses = {json_response_spec<causal_trace>()},
               .example_values = R"({"kind": "order", "events": ["placed"], "incomplete": []})"}),
          admin_route(
              {.at = {post, "/admin/purge"},
               .summary = "Removes erased data from the files of this node.",
               .description = "The node compacts its logs and rewrites its table files.",
               .handler = serve_purge,
               .responses = {json_response_spec<purge_status>(202, "The purge will run.")}}),
          admin_route({.at = {get, "/admin/purge"},
                       .summary = "Returns whether a requested purge of this node is unfinished.",
                       .handler = serve_purge,
                       .responses = {json_response_spec<purge_status>()}}),
      }};
}

}  // namespace resalehub
