#include "app/ctl_health.hpp"

#include <algorithm>
#include <cstdio>

#include "app/console.hpp"
#include "base/encoding/json.hpp"

namespace resalehub {
namespace {

constexpr milliseconds handover_poll_interval{100};
constexpr int handover_polls_max = 300;
constexpr int quiet_polls = 20;
constexpr milliseconds readiness_timeout{1000};

std::string format_duration(std::optional<std::int64_t> duration_us) {
  if (!duration_us) return "unknown";
  char text[32];
  std::snprintf(text, sizeof text, *duration_us < 10'000 ? "%.1f" : "%.0f",
                static_cast<double>(*duration_us) / 1000);
  return text;
}

std::string format_round_trips(const node_health& node) {
  std::string text;
  for (const auto& link : node.links)
    text += (text.empty() ? "" : ",") + link.to + "=" +
            (link.state == "missing_link" ? "down" : format_duration(link.round_trip_us));
  return text.empty() ? "none" : text;
}

/// Warns if another node with replicas stores no changes, so that the market may need this one.
void warn_before_stop(admin_client& cluster, const std::string& name) {
  const auto nodes = cluster.health();
  if (!nodes) return;
  const std::set<std::string> tolerable{"well", "unknown", "recovering", "maintenance", "indexing"};
  std::set<std::string> ignored{name};
  if (const auto listed = cluster.nodes())
    for (const auto& one : listed->value)
      if (one.replicas == 0) ignored.insert(one.node);
  for (const auto& one : nodes->value)
    if (!ignored.contains(one.node) && !tolerable.contains(one.state))
      print_error("Do not stop " + name + " yet: the market may need it, because " + one.node +
                  " is not well (" + one.sentence.value_or(one.state) + ").");
}

std::string describe_injection(const ctl_options& options) {
  const auto time = " for " + std::to_string(options.node_fault_seconds) + " s";
  if (!options.fault_peer.empty()) return "the link to " + options.fault_peer + " is cut" + time;
  if (options.fault_delay_ms > 0) return "the disk is slow" + time;
  return "the disk hangs" + time +
         (options.node_fault_seconds >= 60 ? ", but the node ends its process after 60 s" : "");
}

}  // namespace

std::map<std::string, std::string> read_health_sentences(admin_client& cluster) {
  const std::set<std::string> usual{"unreachable", "indexing", "draining", "stopping"};
  std::map<std::string, std::string> sentences;
  if (const auto nodes = cluster.health())
    for (const auto& one : nodes->value)
      if (one.sentence && !usual.contains(one.state)) sentences[one.node] = *one.sentence;
  return sentences;
}

void print_snapshot_progress(admin_client& cluster) {
  const auto replicas = cluster.replicas();
  if (!replicas) return;
  for (const auto& one : replicas->value)
    if (one.snapshot_bytes)
      print_error(one.node + " has received " + std::to_string(*one.snapshot_bytes >> 10) +
                  " KiB of a snapshot of partition " + std::to_string(one.partition));
}

std::string describe_node_faults(admin_client& cluster) {
  std::string lines;
  if (const auto nodes = cluster.health())
    for (const auto& one : nodes->value)
      if (one.fault) lines += one.node + ": " + *one.fault + "\n";
  return lines;
}

std::optional<std::string> find_drain_warning(admin_client& cluster, const std::string& name) {
  const auto nodes = cluster.nodes();
  const auto partitions = cluster.partitions();
  if (!nodes || !partitions) return std::nullopt;
  const auto left =
      static_cast<std::size_t>(std::ranges::count_if(nodes->value, [&](const node_summary& one) {
        return one.node != name && one.state == "active" && one.role != "gateway";
      }));
  std::size_t replicas = 0;
  for (const auto& one : partitions->value) replicas = std::max(replicas, one.replicas.size());
  if (left == 0 || left >= replicas) return std::nullopt;
  return "No other node can take the replicas of " + name + ", so each partition keeps only " +
         std::to_string(left) + " of " + std::to_string(replicas) +
         (left < 3 ? ", and the loss of one more node stops the market" : "") +
         ". For a reboot or a repair, undo the drain with `resalehub ctl keep " + name +
         "`, and run `resalehub ctl maintenance " + name + "`.";
}

void prefer_ready_node(admin_client_options& client) {
  if (client.addresses.size() < 2) return;
  const auto ready = std::ranges::find_if(client.addresses, [&](const std::string& address) {
    auto one = client;
    one.addresses = {address};
    one.timeout = readiness_timeout;
    return admin_client{std::move(one)}.is_ready();
  });
  if (ready != client.addresses.end()) std::rotate(client.addresses.begin(), ready, ready + 1);
}

int run_ctl_health(const ctl_options& options, admin_client& cluster) {
  const auto nodes = cluster.health();
  if (!nodes) return print_error(nodes.problem().detail, exit_refused);
  if (options.json) return print(nodes->json);
  if (2 * std::ranges::count(nodes->value, "unreachable", &node_health::state) >
      std::ssize(nodes->value))
    print_error("The asked node reaches no majority. If the others run, ask one with --admin.");
  std::vector<text_row> rows;
  for (const auto& one : nodes->value)
    rows.push_back({one.node, one.state, format_duration(one.sync_us), format_round_trips(one),
                    one.sentence.value_or("none")});
  return print(format_table({"NODE", "STATE", "SYNC_MS", "ROUND_TRIPS_MS", "REASON"}, rows));
}

int run_ctl_maintenance(const ctl_options& options, admin_client& cluster, stop_signals& signals) {
  const auto& name = options.name;
  const auto changed = cluster.set_maintenance(name, !options.off);
  if (!changed) return print_error(changed.problem().detail, exit_refused);
  if (options.off) return print(options.json ? changed->json : name + " may lead again");
  warn_before_stop(cluster, name);
  for (int polls = 0; polls < handover_polls_max; ++polls) {
    if (polls == quiet_polls && !options.json)
      print("waiting up to 30 s until a well node takes the leaderships of " + name);
    if (const auto nodes = cluster.nodes()) {
      const auto node = std::ranges::find(nodes->value, name, &node_summary::node);
      if (node != nodes->value.end() && node->leaders == 0)
        return print(options.json
                         ? to_json(*node)
                         : name + " leads nothing, and keeps its replicas. To undo this, " +
                               "run: resalehub ctl maintenance " + name + " --off");
    }
    if (!signals.pause(handover_poll_interval)) break;
  }
  return print_error(name + " stays in maintenance, but still leads partitions that no well node " +
                         "can take over: see resalehub ctl health",
                     exit_refused);
}

int run_ctl_node_fault(const ctl_options& options, admin_client& cluster) {
  node_fault_body fault{.kind = node_fault_kind::hang_disk,
                        .duration_ms = options.node_fault_seconds * 1000};
  if (options.fault_delay_ms > 0) {
    fault.kind = node_fault_kind::slow_disk;
    fault.delay_ms = options.fault_delay_ms;
  } else if (!options.fault_peer.empty()) {
    fault.kind = node_fault_kind::cut_link;
    fault.peer = {options.fault_peer};
  }
  if (const auto injected = cluster.inject_node_fault(options.name, fault); !injected)
    return print_error(injected.problem().detail, exit_refused);
  return print(options.json ? to_json(fault)
                            : options.name + ": " + describe_injection(options) +
                                  ". To watch the cluster, run: resalehub ctl health");
}

}  // namespace resalehub
