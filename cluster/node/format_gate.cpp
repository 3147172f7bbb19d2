#include "cluster/node/format_gate.hpp"

#include <algorithm>
#include "cluster/node/health/other_clusters.hpp"

namespace resalehub {
namespace {

problem skipped_version_problem(const std::string& running, std::uint32_t retired_format) {
  return {code::forbidden,
          "The cluster has data format " + std::to_string(retired_format) + ", and " + running +
              " runs an older version of resalehub, beside which this version cannot work. Either "
              "stop all nodes and then start each with this version, or upgrade one version at a "
              "time until `resalehub ctl format` shows data format " +
              std::to_string(oldest_written_format) + ". The older version can still start here."};
}

}  // namespace

bool should_mark_directory(std::uint32_t format, const roster& known,
                           const format_reports& reports) {
  if (known.format >= format) return true;  // the previous version has only run `cluster init`
  bool all_have_waited = !known.nodes.empty();
  bool one_is_marked = false;
  for (const auto& node : known.nodes) {
    if (node.standing == "removed") continue;
    const auto found = reports.find(node.node);
    if (found == reports.end() || found->second.program < format) return false;
    all_have_waited = all_have_waited && found->second.delay_passed;
    one_is_marked = one_is_marked || found->second.directory >= format;
  }
  return all_have_waited || one_is_marked;
}

std::optional<controller::open_format> make_gate_opening(const controller::view& record,
                                                         const format_reports& reports) {
  if (record.format >= data_format || record.nodes.empty()) return std::nullopt;
  for (const auto& node : record.nodes) {
    if (node.standing == node_standing::removed) continue;
    const auto found = reports.find(node.number);
    if (found == reports.end() || found->second.directory < data_format) return std::nullopt;
  }
  return controller::open_format{.format = data_format, .last_node = record.nodes.back().number};
}

std::optional<problem> check_request_format(const request_envelope& request,
                                            std::uint32_t cluster_format,
                                            const decltype(host_ports::kinds)& kinds) {
  if (cluster_format >= data_format) return std::nullopt;
  const bool is_query = request.mode == request_mode::query;
  const bool is_command =
      request.mode == request_mode::command || request.mode == request_mode::keyed;
  if (!(is_query || is_command) || kind_of_caller(request.by) == caller_kind::entity)
    return std::nullopt;
  const auto* kind = kinds(request.to.kind);
  if (kind == nullptr) return std::nullopt;
  return require_format(cluster_format, kind->make_entity()->needed_format(request.body, is_query));
}

std::optional<std::uint32_t> find_retired_format(std::uint32_t directory_format,
                                                 const roster& known) {
  const auto format =
      known.version == 0 ? directory_format : std::min(directory_format, known.format);
  return format < oldest_written_format ? std::optional{format} : std::nullopt;
}

std::optional<problem> check_no_older_node_runs(tls_links& links, const std::vector<peer>& peers,
                                                std::uint32_t retired_format,
                                                const std::function<bool(milliseconds)>& pause) {
  std::vector<std::string> addresses;
  std::ranges::transform(peers, std::back_inserter(addresses), &peer::address);
  for (const auto& one : greet_all(links, addresses))
    if (one.fault == link_fault::other_version)
      return skipped_version_problem(one.hello.name, retired_format);
  if (!pause({}))
    return problem{code::shard_unavailable, "The node was stopped before it had started."};
  return std::nullopt;
}

}  // namespace resalehub
