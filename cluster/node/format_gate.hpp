#pragma once
/// Moves an upgraded cluster to the new data format (docs/operate/upgrade.md). Until then, every
/// node sends its `format_report` to all others. The gate opens in two phases:
///
/// 1. Each node marks its data directory, so that the previous version refuses to start on it.
/// 2. When all nodes have reported a marked directory, the controller entity records the format.
///    It refuses nodes of the previous version from then on, and the roster announces the format.
///
/// So a node that is rolled back, or joins with the previous version, during phase 1 keeps the gate
/// shut, and never meets data that it cannot read.
///
/// A format before `oldest_written_format` is retired: no program that knows only that format can
/// run beside this one. A node marks such a directory when it starts, so that the gate opens
/// without the delay, and accepts only peers of its own version.

#include <functional>
#include <map>
#include <optional>

#include "actors/runtime/host_ports.hpp"
#include "cluster/network/node_messages.hpp"
#include "cluster/network/tls_links.hpp"
#include "cluster/placement/controller.hpp"

namespace resalehub {

/// Phase 1. Returns true if all nodes read `format`, and either the delay has passed on all of them
/// or one has marked its directory. `reports` must be those of running processes.
bool should_mark_directory(std::uint32_t format, const roster& known,
                           const format_reports& reports);

/// Phase 2. Returns the command that opens the gate, if it is due. `reports` may be of any age,
/// because a mark is permanent.
std::optional<controller::open_format> make_gate_opening(const controller::view& record,
                                                         const format_reports& reports);

/// Refuses a command or query whose `since_format` is newer than the cluster's format. The node
/// that sends a request checks it, because the leader may run the previous version. Deliveries
/// pass: the rule that has sent one knew that the gate is open, perhaps before this node did.
std::optional<problem> check_request_format(const request_envelope& request,
                                            std::uint32_t cluster_format,
                                            const decltype(host_ports::kinds)& kinds);

/// Returns the format of the stored market if it is retired. `known` is the stored roster, which
/// has version 0 if there is none.
std::optional<std::uint32_t> find_retired_format(std::uint32_t directory_format,
                                                 const roster& known);

/// Greets the peers through `links`, which must refuse older programs. If a peer runs one, returns
/// the advice for the operator. `pause` waits, and returns false if the node should stop.
std::optional<problem> check_no_older_node_runs(tls_links& links, const std::vector<peer>& peers,
                                                std::uint32_t retired_format,
                                                const std::function<bool(milliseconds)>& pause);

}  // namespace resalehub
