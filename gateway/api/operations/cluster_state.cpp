#include "gateway/api/operations/cluster_state.hpp"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <memory>

#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

using awaitable_token = boost::asio::use_awaitable_t<loop_executor>;
using resume_handler = boost::asio::async_result<awaitable_token, void()>::handler_type;

/// Stands in for the controller's record, with this node's roster and the members of its replicas.
task<cluster_state> read_cluster_locally(request_context& context) {
  cluster_state out;
  out.status = co_await read_cluster_status(context);
  for (const auto& one : out.status.known.nodes)
    out.record.nodes.push_back(
        {.number = one.node,
         .name = one.name,
         .region = one.region,
         .address = one.address,
         .http = one.http,
         .admin = one.admin,
         .standing = enum_from_name<node_standing>(one.standing).value_or(node_standing::active)});
  out.record.in_maintenance = out.status.known.in_maintenance;
  for (placement::partition_number p = 0; p < out.status.replicas.size(); ++p)
    out.record.partitions.push_back(
        {.partition = p, .members = out.status.replicas[p].stored.members});
  out.record.map = *context.services().ports.partitions.current();
  co_return out;
}

/// Returns the node's name, or an empty text for a removed node, because another node may have that
/// name now.
std::string node_name(const cluster_state& cluster, node_number number) {
  for (const auto& node : cluster.record.nodes)
    if (node.number == number && node.standing != node_standing::removed) return node.name;
  return {};
}

}  // namespace

task<cluster_status> read_cluster_status(request_context& context) {
  cluster_status status;
  auto* cluster = context.services().ports.cluster;
  check(cluster != nullptr, "a gateway with an admin listener has access to the cluster");
  awaitable_token token;
  co_await boost::asio::async_initiate<awaitable_token, void()>(
      [&](resume_handler next) {
        auto resume = std::make_shared<resume_handler>(std::move(next));
        cluster->request_cluster_status(
            [&status, resume, loop = context.loop.executor](cluster_status received) {
              boost::asio::post(loop, [&status, resume, received = std::move(received)]() mutable {
                status = std::move(received);
                std::move (*resume)();
              });
            });
      },
      token);
  co_return status;
}

bool wants_local_view(const request_context& context) {
  return context.query_parameters.integer_value("local") == 1;
}

task<result<cluster_state>> read_cluster(request_context& context) {
  if (wants_local_view(context)) co_return co_await read_cluster_locally(context);
  auto request =
      context.make_request(controller_id(), request_mode::query, packed(controller::query{}));
  CO_TRY(record, unpack_answer<controller::view>(co_await context.send(std::move(request))));
  cluster_state out;
  out.record = std::move(record);
  out.record.map = controller::map_of(out.record);
  out.status = co_await read_cluster_status(context);
  co_return out;
}

std::vector<std::string> node_names(const cluster_state& cluster,
                                    const std::vector<member_number>& members) {
  std::vector<std::string> out;
  for (const auto member : members)
    if (auto name = node_name(cluster, node_of(member)); !name.empty())
      out.push_back(std::move(name));
  return out;
}

std::optional<std::string> leader_name(const cluster_state& cluster, std::uint32_t partition) {
  const auto& leaders = cluster.status.leaders;
  auto name = node_name(cluster, partition < leaders.size() ? leaders[partition] : 0);
  return name.empty() ? std::nullopt : std::optional{std::move(name)};
}

const membership& find_partition_members(const cluster_state& cluster, std::uint32_t partition) {
  static const membership none;
  for (const auto& known : cluster.record.partitions)
    if (known.partition == partition) return known.members;
  return none;
}

const controller::node_summary* find_node(const cluster_state& cluster, std::string_view name) {
  const controller::node_summary* found = nullptr;
  for (const auto& node : cluster.record.nodes)
    if (node.name == name && (found == nullptr || found->standing == node_standing::removed))
      found = &node;
  return found;
}

bool has_replica(const membership& members, node_number number) {
  const auto is_in = [&](const std::vector<member_number>& list) {
    return std::any_of(list.begin(), list.end(),
                       [&](member_number one) { return node_of(one) == number; });
  };
  return is_in(members.voters) || is_in(members.learners) || is_in(members.outgoing);
}

node_summary summarize_node(const cluster_state& cluster, const controller::node_summary& node) {
  const auto& leaders = cluster.status.leaders;
  const auto& connected = cluster.status.connected;
  std::uint64_t replicas = 0;
  for (const auto& known : cluster.record.partitions)
    replicas += has_replica(known.members, node.number);
  node_summary summary{
      .node = node.name,
      .state = std::string{name_of(node.standing)},
      .reachable = node.number == cluster.status.self ||
                   std::find(connected.begin(), connected.end(), node.number) != connected.end(),
      .region = node.region,
      .http = node.http,
      .admin = node.admin,
      .leaders =
          static_cast<std::uint64_t>(std::count(leaders.begin(), leaders.end(), node.number)),
      .replicas = replicas,
      .role = std::string{name_of(node.profile.role)},
      .labels = node.profile.labels,
      .links = node.address};
  if (const auto& resting = cluster.record.in_maintenance;
      resting && std::ranges::count(*resting, node.number) > 0)
    summary.in_maintenance = true;
  return summary;
}

std::optional<std::string> home_of(const cluster_state& cluster, std::uint32_t partition) {
  const auto& homes = cluster.status.homes;
  if (partition >= homes.size() || homes[partition].empty()) return std::nullopt;
  return homes[partition];
}

partition_summary summarize_partition(const cluster_state& cluster, std::uint32_t partition) {
  const auto& members = find_partition_members(cluster, partition);
  return {.partition = partition,
          .leader = leader_name(cluster, partition),
          .replicas = node_names(cluster, members.voters),
          .learners = node_names(cluster, members.learners),
          .home = home_of(cluster, partition),
          .first_slot = cluster.record.map.ranges.at(partition).first,
          .slots = cluster.record.map.ranges.at(partition).size()};
}

}  // namespace resalehub
