#include "app/ctl_command.hpp"

#include <unistd.h>

#include <fstream>
#include <map>
#include <vector>

#include "app/admin_client.hpp"
#include "app/console.hpp"
#include "app/ctl_health.hpp"
#include "app/ctl_regions.hpp"
#include "app/ctl_restore.hpp"
#include "app/ctl_top.hpp"
#include "app/local_cluster.hpp"
#include "app/market_file.hpp"
#include "base/encoding/json.hpp"

namespace resalehub {
namespace {

constexpr milliseconds poll_interval{1000};
/// `ctl drain`, `split` and `merge` give up when more than this many polls in a row have failed.
constexpr int poll_failures_max = 30;
/// Time between two checks of who leads the partition. It is short, because the cluster may soon
/// move the leadership again to balance the nodes.
constexpr milliseconds transfer_poll_interval{50};
constexpr int transfer_polls_max = 300;
/// The timeout is short, so that one hanging node does not block `ctl top`.
constexpr milliseconds metrics_timeout{1500};
constexpr milliseconds verify_timeout = std::chrono::hours{1};

int print_refusal(const std::string& reason) { return print_error(reason, exit_refused); }

std::string join_names(const std::vector<std::string>& names) {
  std::string out;
  for (const auto& name : names) out += (out.empty() ? "" : ",") + name;
  return out.empty() ? "none" : out;
}

std::string format_slots(std::uint32_t first, std::uint32_t count) {
  return count == 0 ? "none" : std::to_string(first) + "-" + std::to_string(first + count - 1);
}

/// Scripts may read the last column, so HEALTH exists only while `sentences` has something to say.
std::string format_nodes(const std::vector<node_summary>& nodes,
                         const std::map<std::string, std::string>& sentences = {}) {
  text_row head{"NODE",  "STATE",   "REACHABLE", "REGION", "HTTP",
                "ADMIN", "LEADERS", "REPLICAS",  "ROLE",   "LABELS"};
  if (!sentences.empty()) head.emplace_back("HEALTH");
  std::vector<text_row> rows;
  for (const auto& node : nodes) {
    rows.push_back({node.node, node.state, node.reachable ? "yes" : "no",
                    node.region.empty() ? "none" : node.region,
                    node.http.empty() ? "none" : node.http, node.admin,
                    std::to_string(node.leaders), std::to_string(node.replicas),
                    node.role.value_or("unknown"), join_names(node.labels)});
    if (sentences.contains(node.node)) rows.back().push_back(sentences.at(node.node));
    else if (!sentences.empty()) rows.back().emplace_back(node.reachable ? "well" : "unknown");
  }
  return format_table(head, rows);
}

std::string format_gate(const format_status& status) {
  const auto current = "data format " + std::to_string(status.data_format);
  if (status.data_format >= status.program_format)
    return current + ": the gate is open" +
           (status.program_format < data_format
                ? "\nThe node runs an older version than this command. See \"Upgrade and "
                  "rollback\" in the manual."
                : "");
  const auto text_of = [](std::optional<std::uint32_t> format) {
    return format ? std::to_string(*format) : "unknown";
  };
  std::vector<text_row> rows;
  for (const auto& node : status.nodes)
    rows.push_back({node.node, text_of(node.program_format), text_of(node.directory_format)});
  return current + ": the gate to format " + std::to_string(status.program_format) + " is shut\n" +
         format_table({"NODE", "PROGRAM", "DIRECTORY"}, rows);
}

std::string format_resizing(const resizing_status& status) {
  const auto& last = status.last_move;
  return format_table(
      {"AUTOMATIC", "PHASE", "PARTITIONS", "WORKERS", "LAST_MOVE", "REASON"},
      {{status.automatic ? "yes" : "no", std::string{name_of(status.phase)},
        std::to_string(status.partitions),
        status.workers ? std::to_string(*status.workers) : "unknown",
        last ? to_rfc3339(last->at) : "none", last ? std::string{name_of(last->reason)} : "none"}});
}

std::string format_entity(const inspected& entity) {
  std::string out = to_text(entity.id) + ", " + entity.kind + ", version " +
                    std::to_string(entity.version) + ", partition " +
                    std::to_string(entity.partition) + "\nshown  " + entity.shown.text +
                    "\nstate  " + entity.state.text + "\n";
  for (const auto& timer : entity.timers)
    out += "timer  " + timer.name + " due " + to_rfc3339(timer.due) + "\n";
  std::vector<text_row> rows;
  for (const auto& event : entity.events)
    rows.push_back({std::to_string(event.version), to_rfc3339(event.at),
                    event.by ? to_text(*event.by) : "-", event.type, event.fields.text});
  if (!rows.empty()) out += format_table({"VERSION", "AT", "BY", "EVENT", "FIELDS"}, rows);
  return out;
}

std::string format_verification(const verify::verification& found) {
  using std::to_string;
  std::vector<text_row> rows;
  for (const auto& one : found.ledger)
    rows.push_back({one.currency.text(), to_string(one.provider), to_string(one.payments),
                    to_string(one.sellers), to_string(one.payouts), to_string(one.commission)});
  auto out =
      format_table({"CURRENCY", "PROVIDER", "PAYMENTS", "SELLERS", "PAYOUTS", "COMMISSION"}, rows);
  for (const auto& one : found.violations) {
    out += "violated: " + std::string{name_of(one.invariant)} + ": " + one.detail + ':';
    for (const auto& id : one.entities) out += ' ' + to_text(id);
    out += '\n';
  }
  if (found.stuck_deliveries)
    for (const auto& one : *found.stuck_deliveries)
      out += "stuck delivery: " + one.describe() + '\n';
  return out + to_string(found.entities_checked) + " entities, " +
         to_string(found.transactions_checked) + " transactions, " +
         to_string(found.in_flight.size()) + " checks in flight, " +
         to_string(found.violations.size()) + " violations";
}

std::string format_partitions(const std::vector<partition_summary>& partitions) {
  std::vector<text_row> rows;
  for (const auto& partition : partitions)
    rows.push_back({std::to_string(partition.partition), partition.leader.value_or("none"),
                    join_names(partition.replicas), join_names(partition.learners),
                    format_slots(partition.first_slot, partition.slots),
                    partition.home.value_or("none")});
  return format_table({"PARTITION", "LEADER", "REPLICAS", "LEARNERS", "SLOTS", "HOME"}, rows);
}

std::string format_replicas(const std::vector<replica_summary>& replicas, bool is_local) {
  std::vector<text_row> rows;
  for (const auto& one : replicas)
    rows.push_back({std::to_string(one.partition), one.node, one.is_leader ? "leader" : "follower",
                    std::to_string(one.index), is_local ? "unknown" : std::to_string(one.behind)});
  return format_table({"PARTITION", "NODE", "ROLE", "INDEX", "BEHIND"}, rows);
}

/// Returns the node with this name, or null. A new node may have the name of a removed one: then
/// returns the new one.
const node_summary* find_node(const std::vector<node_summary>& nodes, const std::string& name) {
  const node_summary* found = nullptr;
  for (const auto& node : nodes)
    if (node.node == name && (found == nullptr || found->state == "removed")) found = &node;
  return found;
}

/// One run of `resalehub ctl`. Functions that return an int print their result and return the exit
/// code.
class ctl_command {
 public:
  ctl_command(const ctl_options& options, admin_client& cluster, const clock_port& clock,
              stop_signals& signals)
      : options_(options), cluster_(cluster), clock_(clock), signals_(signals) {}

  int run();

 private:
  int list_nodes();
  int list_partitions();
  int list_replicas();
  int kill_actor();
  int set_fault();
  int print_fault(const result<parsed_json<fault_status>>& status) const;
  int list_regions();
  int locate_entity();
  int inspect_entity();
  int trace_entity();
  int drain_node();
  int wait_for_drain();
  int transfer_leader();
  int wait_for_new_leader(const std::string& advice);
  int wait_for_move(const result<parsed_json<move_summary>>& started);
  int show_or_switch_resizing();
  int purge_nodes();
  int show_or_open_gate();
  int verify_market();
  int verify_index();
  int verify_audit_log();
  int set_roles();
  int reset_second_factor();
  int apply_connection();
  int run_top();
  std::vector<top_row> sample_node_metrics(const std::vector<node_summary>& nodes);

  /// Prints the table of a list. If the cluster cannot answer, it prints the error, and the table
  /// of what one node knows. `read` takes the query of the route.
  template <class Read, class Format>
  int print_list(Read read, Format format) const;
  int print_node(const result<parsed_json<node_summary>>& node);

  const ctl_options& options_;
  admin_client& cluster_;
  const clock_port& clock_;
  stop_signals& signals_;
  std::map<std::string, metrics_sample> last_samples_;  ///< for `top`: the last sample of each node
};

int ctl_command::run() {
  const auto& name = options_.name;
  switch (options_.action) {
    case ctl_action::nodes: return list_nodes();
    case ctl_action::partitions: return list_partitions();
    case ctl_action::replicas: return list_replicas();
    case ctl_action::health: return run_ctl_health(options_, cluster_);
    case ctl_action::maintenance: return run_ctl_maintenance(options_, cluster_, signals_);
    case ctl_action::set_node_fault: return run_ctl_node_fault(options_, cluster_);
    case ctl_action::kill_actor: return kill_actor();
    case ctl_action::set_fault: return set_fault();
    case ctl_action::show_fault: return print_fault(cluster_.read_fault());
    case ctl_action::end_fault: return print_fault(cluster_.end_fault());
    case ctl_action::regions: return list_regions();
    case ctl_action::where: return locate_entity();
    case ctl_action::inspect: return inspect_entity();
    case ctl_action::trace: return trace_entity();
    case ctl_action::drain: return drain_node();
    case ctl_action::keep: return print_node(cluster_.cancel_drain(name));
    case ctl_action::remove:
      return print_node(options_.dead ? cluster_.remove_dead_node(name)
                                      : cluster_.remove_drained_node(name));
    case ctl_action::transfer: return transfer_leader();
    case ctl_action::split: return wait_for_move(cluster_.start_split(options_.partition));
    case ctl_action::merge: return wait_for_move(cluster_.start_merge(options_.partition));
    case ctl_action::resizing: return show_or_switch_resizing();
    case ctl_action::verify_index: return verify_index();
    case ctl_action::top: return run_top();
    case ctl_action::purge: return purge_nodes();
    case ctl_action::format: return show_or_open_gate();
    case ctl_action::restore: return run_ctl_restore(options_, cluster_, signals_);
    case ctl_action::verify: return verify_market();
    case ctl_action::verify_audit_log: return verify_audit_log();
    case ctl_action::roles: return set_roles();
    case ctl_action::reset_second_factor: return reset_second_factor();
    case ctl_action::apply_connection: return apply_connection();
    case ctl_action::export_market: return export_market(cluster_);
    case ctl_action::apply_market: return apply_market(cluster_, options_.name);
    case ctl_action::import_market: break;  // `run_ctl` starts it, because it needs several clients
  }
  return exit_usage_error;
}

// -- show -----------------------------------------------------------------------------------------

int ctl_command::print_node(const result<parsed_json<node_summary>>& node) {
  if (!node) return print_refusal(node.problem().detail);
  return print(options_.json ? node->json : format_nodes({node->value}));
}

template <class Read, class Format>
int ctl_command::print_list(Read read, Format format) const {
  const auto list = read("");
  if (list) return print(options_.json ? list->json : format(list->value, false));
  print_refusal(list.problem().detail);
  if (options_.json || !list.problem().retryable()) return exit_refused;
  if (const auto known = read("?local=1")) {
    print_refusal("This is what one node knows. It may be outdated.");
    print(format(known->value, true));
  }
  return exit_refused;
}

int ctl_command::list_nodes() {
  return print_list([&](const std::string& query) { return cluster_.nodes(query); },
                    [&](const auto& nodes, bool) {
                      return format_nodes(nodes, read_health_sentences(cluster_));
                    });
}

int ctl_command::list_partitions() {
  return print_list([&](const std::string& query) { return cluster_.partitions(query); },
                    [](const auto& partitions, bool) { return format_partitions(partitions); });
}

int ctl_command::list_replicas() {
  const auto status = print_list([&](const std::string& query) { return cluster_.replicas(query); },
                                 format_replicas);
  if (status == 0 && !options_.json) print_snapshot_progress(cluster_);
  return status;
}

int ctl_command::kill_actor() {
  const auto recovery = cluster_.kill_actor(options_.name);
  if (!recovery) return print_refusal(recovery.problem().detail);
  if (options_.json) return print(recovery->json);
  const auto [before, version, recovery_us] = recovery->value;
  return print("killed the actor at version " + std::to_string(before) +
               "; a new one answered at version " + std::to_string(version) + " within " +
               std::to_string(recovery_us / 1000 + 1) + " ms");
}

int ctl_command::set_fault() {
  fault_body fault{.message = {options_.name},
                   .times = options_.fault_times,
                   .duration_ms = options_.fault_seconds * 1000};
  if (options_.fault_delay_ms > 0) fault.delay_ms = options_.fault_delay_ms;
  return print_fault(cluster_.set_fault(fault));
}

int ctl_command::print_fault(const result<parsed_json<fault_status>>& status) const {
  if (!status) return print_refusal(status.problem().detail);
  if (options_.json) return print(status->json);
  const auto& [is_enabled, message, hits, left_ms] = status->value;
  if (!is_enabled) return print("faults are off: the option admin.faults turns them on");
  const auto state = left_ms > 0
                         ? "the fault ends in " + std::to_string((left_ms + 999) / 1000) + " s"
                         : "no fault is active";
  const auto of_nodes =
      options_.action == ctl_action::show_fault ? describe_node_faults(cluster_) : "";
  if (!of_nodes.empty() && left_ms == 0) return print(of_nodes);
  return print(of_nodes + state + "; hits of " + message.value_or("commands") + ": " +
               std::to_string(hits));
}

int ctl_command::list_regions() {
  const auto nodes = cluster_.nodes();
  if (!nodes) return print_refusal(nodes.problem().detail);
  const auto partitions = cluster_.partitions();
  if (!partitions) return print_refusal(partitions.problem().detail);
  const auto regions = summarize_regions(nodes->value, partitions->value);
  return print(options_.json ? to_json(regions) : format_regions(regions));
}

int ctl_command::locate_entity() {
  const auto location = cluster_.locate_entity(options_.name);
  if (!location) return print_refusal(location.problem().detail);
  if (options_.json) return print(location->json);
  const auto& found = location->value;
  return print(
      format_table({"ID", "PARTITION", "LEADER", "REPLICAS", "HOME"},
                   {{found.id, std::to_string(found.partition), found.leader.value_or("none"),
                     join_names(found.replicas), found.home.value_or("none")}}));
}

int ctl_command::inspect_entity() {
  const auto entity = options_.history
                          ? cluster_.inspect_entity_history(options_.name, options_.as_of)
                          : cluster_.inspect_entity(options_.name, options_.as_of);
  if (!entity) return print_refusal(entity.problem().detail);
  return print(options_.json ? to_json(*entity) : format_entity(*entity));
}

int ctl_command::trace_entity() {
  const auto trace = cluster_.trace_entity(options_.name);
  if (!trace) return print_refusal(trace.problem().detail);
  if (options_.json) return print(trace->json);
  std::vector<text_row> rows;
  for (const auto& one : trace->value.decisions)
    rows.push_back({to_rfc3339(one.at), to_text(one.entity), std::to_string(one.version),
                    std::string(std::size_t{2} * one.depth, ' ') + one.kind + ": " +
                        join_names(one.events) +
                        (one.depth == 0 && one.by ? " by " + to_text(*one.by) : "")});
  auto out = format_table({"AT", "ENTITY", "VERSION", "DECISION"}, rows);
  for (const auto& id : trace->value.incomplete)
    out += "not read completely: " + to_text(id) + '\n';
  return print(out);
}

// -- change ---------------------------------------------------------------------------------------

int ctl_command::set_roles() {
  const auto account = cluster_.set_roles(options_.name, options_.roles);
  if (!account) return print_refusal(account.problem().detail);
  return print(options_.json ? *account
                             : "roles of " + options_.name + ": " + join_names(options_.roles));
}

int ctl_command::reset_second_factor() {
  const auto link = cluster_.reset_second_factor(options_.name);
  if (!link) return print_refusal(link.problem().detail);
  if (options_.json) return print(link->json);
  return print("The passkeys and the authenticator app of " + options_.name +
               " are removed. This link adds a new one, once and until " +
               to_rfc3339(link->value.expires_at) + ":\n" + link->value.url);
}

int ctl_command::apply_connection() {
  const auto applied = cluster_.apply_connection(options_.name);
  if (!applied) return print_refusal(applied.problem().detail);
  return print(options_.json ? "{}" : "the change of " + options_.name + " is in force");
}

int ctl_command::drain_node() {
  const auto warning = find_drain_warning(cluster_, options_.name);
  const auto started = cluster_.start_drain(options_.name);
  if (!started) return print_refusal(started.problem().detail);
  if (warning) print_error(*warning);
  return wait_for_drain();
}

/// Waits until the node has no replicas, and prints the progress.
int ctl_command::wait_for_drain() {
  std::string last_progress;
  for (int failures = 0; failures <= poll_failures_max;) {
    const auto nodes = cluster_.nodes();
    failures = nodes ? 0 : failures + 1;
    if (nodes) {
      const auto* node = find_node(nodes->value, options_.name);
      if (node == nullptr || node->state != "draining")
        return print_refusal("the drain was cancelled");
      if (node->leaders == 0 && node->replicas == 0)
        return print(options_.json ? to_json(*node) : node->node + " is drained");
      const auto progress = node->node + ": " + std::to_string(node->replicas) +
                            " replicas left, " + std::to_string(node->leaders) + " of them leaders";
      if (progress != last_progress && !options_.json) print(progress);
      last_progress = progress;
    }
    if (!signals_.pause(poll_interval))
      return print_refusal(
          "the cluster continues the drain; to cancel it, run: resalehub ctl keep " +
          options_.name);
  }
  return print_refusal("no node answers; the cluster continues the drain when it can");
}

int ctl_command::transfer_leader() {
  const auto started = cluster_.start_leader_transfer(options_.partition, options_.name);
  if (!started) return print_refusal(started.problem().detail);
  const auto health = read_health_sentences(cluster_)[options_.name];
  if (health.empty()) return wait_for_new_leader("run the command again");
  print_error(options_.name + " will hand the leadership on, because it is not well (" + health +
              ")");
  return wait_for_new_leader("see resalehub ctl health");
}

int ctl_command::wait_for_new_leader(const std::string& advice) {
  const auto partition = std::to_string(options_.partition);
  for (int polls = 0; polls <= transfer_polls_max; ++polls) {
    const auto partitions = cluster_.partitions();
    if (partitions && options_.partition < partitions->value.size()) {
      const auto& current = partitions->value[options_.partition];
      if (current.leader == options_.name)
        return print(options_.json ? to_json(current)
                                   : options_.name + " leads partition " + partition);
    }
    if (!signals_.pause(transfer_poll_interval)) break;
  }
  return print_refusal(options_.name + " does not lead partition " + partition + " yet: " + advice);
}

int ctl_command::wait_for_move(const result<parsed_json<move_summary>>& started) {
  if (!started) return print_refusal(started.problem().detail);
  const auto& move = started->value;
  const auto title = "slots " + format_slots(move.first_slot, move.slots) + " from partition " +
                     std::to_string(move.source) + " to " + std::to_string(move.target) + ": ";
  std::string last_progress;
  for (int failures = 0; failures <= poll_failures_max && signals_.pause(poll_interval);) {
    const auto moves = cluster_.moves();
    failures = moves ? 0 : failures + 1;
    if (!moves) continue;
    if (moves->value.empty() || moves->value.front().source != move.source)
      return print(options_.json ? started->json : title + "moved");
    const auto& now = moves->value.front();
    const auto progress = now.phase + ", " + std::to_string(now.copied_bytes >> 20) + " MiB copied";
    if (progress != last_progress && !options_.json) print(title + progress);
    last_progress = progress;
  }
  return print_refusal("the cluster continues the move: see resalehub ctl partitions");
}

int ctl_command::show_or_switch_resizing() {
  const auto status = options_.on || options_.off ? cluster_.switch_resizing(options_.on)
                                                  : cluster_.read_resizing();
  if (!status) return print_refusal(status.problem().detail);
  return print(options_.json ? status->json : format_resizing(status->value));
}

int ctl_command::show_or_open_gate() {
  auto status = options_.open ? cluster_.open_format() : cluster_.read_format();
  for (int polls = 0;
       options_.open && status && status->value.data_format < status->value.program_format;
       ++polls) {
    if (polls == transfer_polls_max || !signals_.pause(transfer_poll_interval))
      return print_refusal("the gate opens when all nodes respond: see resalehub ctl format");
    status = cluster_.read_format();
  }
  if (!status) return print_refusal(status.problem().detail);
  return print(options_.json ? status->json : format_gate(status->value));
}

int ctl_command::purge_nodes() {
  const auto nodes = cluster_.nodes();
  if (!nodes) return print_refusal(nodes.problem().detail);
  int exit_code = 0;
  for (const auto& node : nodes->value) {
    if (node.state == "removed") continue;
    admin_client client{{.addresses = {node.admin}, .token = options_.token, .tls = options_.tls}};
    auto status = client.start_purge();
    while (status && status->value.pending) {
      if (!signals_.pause(transfer_poll_interval))
        return print_refusal(node.node + " continues its purge");
      status = client.read_purge();
    }
    const auto has_same_address = [&](const node_summary& other) {
      return other.state != "removed" && other.admin == node.admin;
    };
    if (status && std::ranges::count_if(nodes->value, has_same_address) > 1)
      return print_refusal("Several nodes have the admin address " + node.admin +
                           ". Only the one on this machine is purged: repeat this on the others.");
    if (status) print(options_.json ? to_json(node) : node.node + " is purged");
    else exit_code = print_refusal(node.node + " is not purged: " + status.problem().detail);
  }
  return exit_code;
}

// -- verify ---------------------------------------------------------------------------------------

int ctl_command::verify_market() {
  const auto found = cluster_.verify_market();
  if (!found) return print_refusal(found.problem().detail);
  print(options_.json ? found->json : format_verification(found->value));
  return found->value.violations.empty() ? 0 : exit_refused;
}

int ctl_command::verify_index() {
  const auto nodes = cluster_.nodes();
  if (!nodes) return print_refusal(nodes.problem().detail);
  int exit_code = 0;
  std::map<std::string, search::index_check> checks;
  std::vector<text_row> rows;
  for (const auto& node : nodes->value) {
    if (node.state == "removed") continue;
    admin_client client{{.addresses = {node.admin},
                         .token = options_.token,
                         .tls = options_.tls,
                         .timeout = verify_timeout}};
    // A single node may not know the address under which it is reached.
    const auto found = (nodes->value.size() == 1 ? cluster_ : client).verify_index();
    if (!found) {
      exit_code = print_refusal(node.node + ": " + found.problem().detail);
      continue;
    }
    std::vector<std::string> ids;
    for (const auto& id : found->value.differences) ids.push_back(to_text(id));
    if (!ids.empty()) exit_code = exit_refused;
    rows.push_back({node.node, std::to_string(found->value.listings_checked), join_names(ids)});
    checks[node.node] = found->value;
  }
  print(options_.json ? to_json(checks) : format_table({"NODE", "LISTINGS", "DIFFERENCES"}, rows));
  return exit_code;
}

int ctl_command::verify_audit_log() {
  result<audit_log::verification> earlier = audit_log::verification{};
  if (!options_.checkpoint.empty()) {
    std::ifstream file{options_.checkpoint};
    earlier = from_json<audit_log::verification>(std::string{std::istreambuf_iterator{file}, {}});
    if (!earlier) return print_error(options_.checkpoint + " is not the output of --json");
  }
  const auto found = cluster_.verify_audit_log(earlier->heads);
  if (!found) return print_refusal(found.problem().detail);
  const auto& [heads, violations] = found->value;
  std::uint64_t blocks = 0;
  for (const auto& head : heads) blocks += head.number;
  std::string out;
  for (const auto& one : violations) out += "violated: " + one + '\n';
  out += std::to_string(heads.size()) + " chains, " + std::to_string(blocks) + " blocks, " +
         std::to_string(violations.size()) + " violations";
  print(options_.json ? found->json : out);
  return violations.empty() ? 0 : exit_refused;
}

// -- top ------------------------------------------------------------------------------------------

int ctl_command::run_top() {
  const bool is_terminal = isatty(STDOUT_FILENO) != 0 && !options_.json;
  const std::string clear_screen = is_terminal ? "\x1b[H\x1b[2J" : "";
  // A rate needs two samples, so the first round prints no table.
  for (std::int64_t tables = 0;; ++tables) {
    const auto nodes = cluster_.nodes();
    if (!nodes) print_refusal(nodes.problem().detail);
    if (!nodes && tables == 0) return exit_refused;
    const auto rows = nodes ? sample_node_metrics(nodes->value) : std::vector<top_row>{};
    if (nodes && tables > 0)
      print(clear_screen + (options_.json ? to_json(rows) : format_top(rows)));
    if (options_.times > 0 && tables == options_.times) return 0;
    if (!signals_.pause(poll_interval)) return 0;
  }
}

/// Reads the metrics of every node and computes rates from the difference to its last sample.
std::vector<top_row> ctl_command::sample_node_metrics(const std::vector<node_summary>& nodes) {
  std::vector<top_row> rows;
  for (const auto& node : nodes) {
    if (node.state == "removed") continue;
    top_row row;
    row.node = node.node;
    row.state = node.state;
    row.leaders = node.leaders;
    row.replicas = node.replicas;
    admin_client client{{.addresses = {node.admin},
                         .token = options_.token,
                         .tls = options_.tls,
                         .timeout = metrics_timeout}};
    const auto metrics = client.metrics();
    if (!metrics) {
      row.state = "no answer";
      last_samples_.erase(node.node);
    } else {
      const auto sample = parse_metrics(*metrics, clock_.monotonic_us());
      const auto last = last_samples_.find(node.node);
      if (last != last_samples_.end()) set_rates(last->second, sample, row);
      last_samples_[node.node] = sample;
    }
    rows.push_back(std::move(row));
  }
  return rows;
}

/// Returns the addresses of the admin listeners to which `ctl` may send its requests.
result<std::vector<std::string>> admin_addresses(const ctl_options& options) {
  if (options.folder.empty()) return std::vector<std::string>{options.admin_address};
  TRY(cluster, local_cluster::read(options.folder));
  if (!cluster) return problem{code::not_found, "there is no cluster in " + options.folder};
  std::vector<std::string> addresses;
  for (const auto& node : cluster->nodes()) addresses.push_back(node.admin);
  return addresses;
}

}  // namespace

int run_ctl(const ctl_options& options, const clock_port& clock, stop_signals& signals) {
  auto addresses = admin_addresses(options);
  if (!addresses) return print_error(addresses.problem().detail);
  admin_client_options client{.addresses = *std::move(addresses),
                              .token = options.token,
                              .tls = options.tls};
  prefer_ready_node(client);
  if (options.action == ctl_action::verify || options.action == ctl_action::verify_index ||
      options.action == ctl_action::verify_audit_log)
    client.timeout = verify_timeout;
  if (options.action == ctl_action::import_market) {
    auto wanted = options.import_file;
    wanted.prints_json = options.json;
    return market_import::import_market(client, wanted, signals);
  }
  admin_client cluster{std::move(client)};
  return ctl_command{options, cluster, clock, signals}.run();
}

}  // namespace resalehub
