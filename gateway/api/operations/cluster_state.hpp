#pragma once
/// Reads the state of the cluster for the routes of cluster_admin.cpp, and summarises its nodes and
/// partitions. Called on the event loop of a request.

#include "cluster/node/cluster_admin.hpp"
#include "cluster/placement/controller.hpp"
#include "gateway/api/operations/cluster_admin_views.hpp"
#include "gateway/routing/route.hpp"

namespace resalehub {

struct cluster_state {
  controller::view record;  ///< nodes and partition members, recorded by the controller
  cluster_status status;    ///< leaders and connections that this node knows
};

/// The node answers on another thread; the coroutine continues on the request's event loop.
task<cluster_status> read_cluster_status(request_context& context);
bool wants_local_view(const request_context& context);
/// Needs a majority of partition 0, unless the request wants the local view.
task<result<cluster_state>> read_cluster(request_context& context);

/// Leaves out the members on removed nodes.
std::vector<std::string> node_names(const cluster_state& cluster,
                                    const std::vector<member_number>& members);
std::optional<std::string> leader_name(const cluster_state& cluster, std::uint32_t partition);
const membership& find_partition_members(const cluster_state& cluster, std::uint32_t partition);
/// Returns the node with this name, or null. Removed nodes may have had the same name: prefers a
/// node that is still in the cluster.
const controller::node_summary* find_node(const cluster_state& cluster, std::string_view name);
bool has_replica(const membership& members, node_number number);
std::optional<std::string> home_of(const cluster_state& cluster, std::uint32_t partition);

node_summary summarize_node(const cluster_state& cluster, const controller::node_summary& node);
partition_summary summarize_partition(const cluster_state& cluster, std::uint32_t partition);

}  // namespace resalehub
