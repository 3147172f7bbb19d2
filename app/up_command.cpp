#include "app/up_command.hpp"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <optional>
#include <utility>
#include <vector>

#include "app/admin_client.hpp"
#include "app/child_process.hpp"
#include "app/console.hpp"
#include "app/format2/migrate_command.hpp"
#include "app/live_defaults.hpp"
#include "app/local_cluster.hpp"
#include "app/owner_invitation.hpp"
#include "base/described.hpp"
#include "base/encoding/json.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "cluster/node/node.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/cores.hpp"
#include "config/load.hpp"

namespace resalehub {
namespace {

constexpr milliseconds poll_interval{100};
constexpr milliseconds response_timeout{1000};
constexpr milliseconds stop_timeout{30'000};
/// A node that has printed no invitation this long after it was ready has found an owner.
constexpr milliseconds invitation_timeout{10'000};

std::atomic<bool> is_node_requested{false};  ///< set by SIGUSR1

std::string join_words(const std::vector<std::string>& words) {
  std::string line;
  for (const auto& word : words) line += (line.empty() ? "" : " ") + word;
  return line;
}

/// Returns the nodes that were not removed. A node that was down at its removal does not know of
/// it, so the newest list of any node counts. An emptied folder joins again as a new node.
std::vector<local_node> without_removed(std::vector<local_node> nodes) {
  roster newest;
  for (const auto& node : nodes)
    if (auto known = read_roster(node.dir); known && known->version > newest.version)
      newest = *std::move(known);
  std::erase_if(nodes, [&](const local_node& node) {
    bool is_removed = false;
    for (const auto& one : newest.nodes)
      if (one.name == node.node) is_removed = one.standing == "removed";
    const auto has_data = data_directory::is_initialised(node.dir);
    return is_removed && has_data && *has_data;
  });
  return nodes;
}

// -- the command ----------------------------------------------------------------------------------

/// One node in the output of `up --json`.
struct node_json_row {
  std::string node;
  std::int64_t pid;
  std::string http;
  std::string admin;
  std::string dir;
};
RESALEHUB_DESCRIBE(node_json_row, node, pid, http, admin, dir)

struct node_process {
  local_node node;
  std::vector<std::string> command;
  pid_t id;                     ///< process id; 0 after the process has ended
  std::streamoff log_position;  ///< the log has no unread line of this process before it
};

/// One run of `resalehub up`. `run` calls the other functions in the order of their declaration.
class up_command {
 public:
  up_command(const up_options& options, const up_ports& ports) : options_(options), ports_(ports) {}

  int run();

 private:
  // -- start --------------------------------------------------------------------------------------
  result<done> start_nodes();
  result<done> read_node_options();
  result<done> add_node();
  result<done> open_or_create_cluster();
  result<done> init_first_node();
  result<done> start_node(const local_node& node);
  /// Returns the value of node.cores for nodes that share this machine.
  std::string cores_of_each(std::int64_t nodes) const {
    return std::to_string(std::max<std::int64_t>(cores_ / nodes, 1));
  }

  // -- wait until ready ---------------------------------------------------------------------------
  bool wait_until_ready();
  bool is_cluster_ready() const;
  admin_client make_client(const node_process& process) const;
  bool is_fully_replicated(const node_process& responding) const;
  void print_nodes() const;

  // -- watch and stop -----------------------------------------------------------------------------
  bool print_invitation();
  void report_ended_nodes();
  bool is_any_node_running() const;
  void stop_nodes();

  const up_options& options_;
  const up_ports& ports_;
  std::string program_;
  std::string config_file_;  ///< absolute path of the nodes' TOML file; empty if there is none
  std::uint32_t partitions_ = 0;
  market_parts parts_;
  market_record market_;
  std::int64_t cores_ = 1;  ///< of this machine
  std::size_t replication_ = 0;
  std::vector<std::string> homes_;
  std::optional<local_cluster> cluster_;
  std::vector<node_process> processes_;
};

int up_command::run() {
  std::signal(SIGUSR1, [](int) { is_node_requested = true; });
  if (const auto started = start_nodes(); !started) {
    stop_nodes();
    return print_error(started.problem().detail);
  }
  if (wait_until_ready()) {
    print_nodes();
    auto invitation_wait = options_.json ? milliseconds{0} : invitation_timeout;
    while (is_any_node_running() && ports_.signals.pause(poll_interval)) {
      if (invitation_wait > milliseconds{0})
        invitation_wait = print_invitation() ? milliseconds{0} : invitation_wait - poll_interval;
      report_ended_nodes();
      if (!is_node_requested.exchange(false)) continue;
      if (const auto added = add_node(); !added) print_error(added.problem().detail);
    }
  }
  const bool all_failed = !is_any_node_running();
  stop_nodes();
  return all_failed ? exit_refused : 0;
}

// -- start ----------------------------------------------------------------------------------------

result<done> up_command::start_nodes() {
  if (auto valid = read_node_options(); !valid) return valid;
  if (options_.add) return add_node();
  if (auto opened = open_or_create_cluster(); !opened) return opened;
  if (auto initialised = init_first_node(); !initialised) return initialised;
  for (const auto& node : without_removed(cluster_->nodes()))
    if (auto started = start_node(node); !started) return started;
  return done{};
}

/// Loads the options as the nodes will do, so that an error is found before anything is created.
result<done> up_command::read_node_options() {
  std::error_code error;
  program_ = std::filesystem::read_symlink("/proc/self/exe", error).string();
  if (!options_.config_file.empty())
    config_file_ = std::filesystem::absolute(options_.config_file).string();
  options node_options;
  if (auto wrong = load_all_options(node_options, {.config_file = config_file_, .given = {}},
                                    ports_.environment))
    return problem{code::internal, *std::move(wrong)};
  detect_cores(node_options);
  cores_ = *node_options.node_cores;
  if (auto wrong = node_options.node_cores.set(cores_of_each(options_.nodes), "resalehub up"))
    return problem{code::internal, *std::move(wrong)};
  partitions_ = new_cluster_partitions(node_options, static_cast<std::uint32_t>(options_.nodes));
  market_ = new_market_record(node_options);
  parts_ = new_cluster_parts(node_options);
  replication_ = static_cast<std::size_t>(*node_options.cluster_replication);
  homes_ = *node_options.cluster_homes;
  return done{};
}

/// Reads the folder first, because another `resalehub up` may have added nodes.
result<done> up_command::add_node() {
  if (auto opened = open_or_create_cluster(); !opened) return opened;
  TRY(added, cluster_->add_node(ports_.clock.now(), ports_.entropy));
  return start_node(added);
}

result<done> up_command::open_or_create_cluster() {
  TRY(existing, local_cluster::read(options_.folder));
  std::vector<std::string> folders;
  if (!existing) folders.push_back(options_.folder);
  else
    for (const auto& node : existing->nodes()) folders.push_back(node.dir);
  if (auto advice = format2::advise_migration(folders))
    return problem{code::invalid_transition, *std::move(advice)};
  cluster_ = std::move(existing);
  if (cluster_) return done{};
  if (options_.add)
    return problem{code::not_found,
                   "There is no cluster in " + options_.folder + ". Start one without --add."};

  const auto now = ports_.clock.now();
  TRY(created,
      local_cluster::create(options_.folder, static_cast<std::uint16_t>(options_.http_base), now,
                            ports_.entropy));
  cluster_ = std::move(created);
  while (cluster_->nodes().size() < static_cast<std::size_t>(options_.nodes))
    TRY_VOID(cluster_->add_node(now, ports_.entropy));
  return done{};
}

/// Creates the cluster in the data folder of the first node, unless a node already has data. The
/// other nodes join the first one.
result<done> up_command::init_first_node() {
  const auto& nodes = cluster_->nodes();
  if (nodes.empty()) return done{};
  for (const auto& node : nodes) {
    TRY(is_initialised, data_directory::is_initialised(node.dir));
    if (is_initialised) return done{};
  }
  TRY_VOID(node::init_cluster(nodes.front().dir, partitions_, parts_, market_, ports_.entropy));
  return done{};
}

result<done> up_command::start_node(const local_node& node) {
  auto command = cluster_->serve_command_line(node, program_, config_file_);
  command.push_back("--node.cores=" + cores_of_each(std::ssize(cluster_->nodes())));
  if (!homes_.empty()) {  // the nodes take the regions in turn
    const auto& all = cluster_->nodes();
    const std::size_t number = std::ranges::find(all, node.node, &local_node::node) - all.begin();
    command.push_back("--node.region=" + homes_[number % homes_.size()]);
  }
  auto as_child = command;
  as_child.push_back("--node.up_pid=" + std::to_string(::getpid()));
  std::error_code missing;
  const auto log_bytes = std::filesystem::file_size(cluster_->log_path(node), missing);
  TRY(process, start_process(as_child, cluster_->log_path(node), ports_.environment));
  processes_.push_back({.node = node,
                        .command = std::move(command),
                        .id = process,
                        .log_position = missing ? 0 : static_cast<std::streamoff>(log_bytes)});
  return done{};
}

// -- wait until ready -----------------------------------------------------------------------------

/// Returns false if the operator stops the program, or all nodes end, before the cluster is ready.
bool up_command::wait_until_ready() {
  while (!is_cluster_ready()) {
    report_ended_nodes();
    if (!is_any_node_running() || !ports_.signals.pause(poll_interval)) return false;
  }
  return true;
}

/// True if all running nodes are ready and, in a cluster that was started as a whole, each
/// partition has all its replicas.
bool up_command::is_cluster_ready() const {
  const node_process* last = nullptr;
  for (const auto& process : processes_) {
    if (process.id == 0) continue;
    if (!make_client(process).is_ready()) return false;
    last = &process;
  }
  return last != nullptr && (options_.add || is_fully_replicated(*last));
}

admin_client up_command::make_client(const node_process& process) const {
  const auto token = options_.token.empty() ? read_created_token(process.node.dir) : options_.token;
  return admin_client{{.addresses = {process.node.admin},
                       .token = token,
                       .tls = options_.tls,
                       .timeout = response_timeout}};
}

bool up_command::is_fully_replicated(const node_process& responding) const {
  const auto partitions = make_client(responding).partitions();
  if (!partitions) return false;
  const auto replicas = std::min(replication_, processes_.size());
  return std::all_of(partitions->value.begin(), partitions->value.end(),
                     [&](const partition_summary& partition) {
                       return partition.replicas.size() >= replicas && partition.leader;
                     });
}

void up_command::print_nodes() const {
  std::vector<node_json_row> started;
  for (const auto& [node, command, id, log_position] : processes_)
    if (id != 0)
      started.push_back(
          {.node = node.node, .pid = id, .http = node.http, .admin = node.admin, .dir = node.dir});
  if (options_.json) {
    print(to_json(started));
    return;
  }
  for (const auto& one : started)
    std::printf("%-4s ready  pid %-8lld http://%s  admin %s://%s  %s\n", one.node.c_str(),
                static_cast<long long>(one.pid), one.http.c_str(),
                options_.tls.empty() ? "http" : "https", one.admin.c_str(), one.dir.c_str());
  std::fflush(stdout);
}

// -- watch and stop -------------------------------------------------------------------------------

/// The output of the nodes goes to their logs. Prints the first node's link for the first owner,
/// and returns false if its log has none yet.
bool up_command::print_invitation() {
  auto& first = processes_.front();
  std::ifstream log{cluster_->log_path(first.node)};
  log.seekg(first.log_position);
  for (std::string line; std::getline(log, line) && !log.eof(); first.log_position = log.tellg()) {
    if (!line.starts_with(invitation_start)) continue;
    print(line);
    return true;
  }
  return false;
}

/// Prints which nodes have ended. It does not start them again: the operator may want to find the
/// cause first.
void up_command::report_ended_nodes() {
  for (auto& process : processes_) {
    int status = 0;
    if (process.id == 0 || ::waitpid(process.id, &status, WNOHANG) != process.id) continue;
    process.id = 0;
    std::fprintf(stderr, "%s %s. Its log is %s. To start it again, run: %s\n",
                 process.node.node.c_str(), exit_description(status).c_str(),
                 cluster_->log_path(process.node).c_str(), join_words(process.command).c_str());
  }
}

bool up_command::is_any_node_running() const {
  return std::any_of(processes_.begin(), processes_.end(),
                     [](const node_process& process) { return process.id != 0; });
}

/// Asks the nodes to end and kills those that are still running after `stop_timeout`, or as soon as
/// the operator sends another signal.
void up_command::stop_nodes() {
  for (const auto& process : processes_) {
    if (process.id == 0) continue;
    ::kill(process.id, SIGTERM);
    // At the second signal a node ends without waiting for other nodes to take over its partitions:
    // they are ending as well.
    if (!options_.add) ::kill(process.id, SIGINT);
  }
  for (auto left = stop_timeout; is_any_node_running() && left.count() > 0; left -= poll_interval) {
    for (auto& process : processes_)
      if (process.id != 0 && ::waitpid(process.id, nullptr, WNOHANG) == process.id) process.id = 0;
    if (is_any_node_running() && !ports_.signals.pause(poll_interval)) break;
  }
  for (const auto& process : processes_)
    if (process.id != 0) ::kill(process.id, SIGKILL);
  for (const auto& process : processes_)
    if (process.id != 0) ::waitpid(process.id, nullptr, 0);
}

}  // namespace

int run_up(const up_options& options, const up_ports& ports) {
  return up_command{options, ports}.run();
}

bool ask_up_for_node(std::int64_t up_pid) {
  const auto parent = ::getppid();
  return up_pid != 0 && parent == up_pid && ::kill(parent, SIGUSR1) == 0;
}

}  // namespace resalehub
