#include <sodium.h>
#include <sys/resource.h>
#include <unistd.h>

#include <csignal>

#include "app/backup/rebuild_commands.hpp"
#include "app/command_line.hpp"
#include "app/connections/connections_file.hpp"
#include "app/console.hpp"
#include "app/demo_command.hpp"
#include "app/doctor_command.hpp"
#include "app/format2/migrate_command.hpp"
#include "app/live_defaults.hpp"
#include "app/serve.hpp"
#include "app/stop_signals.hpp"
#include "app/system_ports.hpp"
#include "app/trial_end/succession.hpp"
#include "app/workbook_process.hpp"
#include "cluster/node/node.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/cores.hpp"
#include "config/explain.hpp"
#include "config/load.hpp"
#include "gateway/server/http_server_settings.hpp"

namespace resalehub {
namespace {

int init_cluster(const options& set, entropy_port& entropy) {
  const auto created = node::init_cluster(*set.data_dir, new_cluster_partitions(set),
                                          new_cluster_parts(set), new_market_record(set), entropy);
  if (!created) return print_error(created.problem().detail);
  return print("created the cluster " + created->cluster + " of " +
               std::to_string(created->partitions) +
               " partitions; start its first node with --data-dir " + *set.data_dir);
}

/// Takes from a node's options what the flags of `ctl` have left out.
std::optional<std::string> apply_config_file(ctl_options& ctl) {
  options set;
  if (auto error = load_all_options(set, {.config_file = ctl.config_file, .given = {}}, environ))
    return error;
  if (!ctl.has_admin_flag) ctl.admin_address = host_and_port(*set.admin_address, set.admin_port);
  if (ctl.token.empty()) ctl.token = *set.admin_token;
  if (ctl.token.empty()) ctl.token = read_created_token(*set.data_dir);
  if (ctl.tls.empty()) ctl.tls = admin_tls_files(set);
  return std::nullopt;
}

/// Without a file of options, `ctl` looks where `serve` would keep its data. That token is for this
/// machine only.
void find_created_token(ctl_options& ctl) {
  const auto host = ctl.admin_address.substr(0, ctl.admin_address.rfind(':'));
  const bool is_loopback =
      host == "localhost" || host == "[::1]" ||
      (host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string::npos);
  if (!ctl.token.empty() || !is_loopback) return;
  const char* data_dir = std::getenv("RESALEHUB_DATA_DIR");
  ctl.token = read_created_token(data_dir != nullptr ? std::string{data_dir} : *options{}.data_dir);
}

/// On an installed server, the commands that work on its market need no --config. A command that
/// has options of its own, and `serve`, must never pick up the market's data by accident.
void choose_installed_config(command_line& line) {
  const auto is_set = [](const char* variable) { return std::getenv(variable) != nullptr; };
  if (is_set("RESALEHUB_CONFIG") || ::access(installed_config_file, R_OK) != 0) return;
  auto& ctl = line.ctl;
  if (ctl.config_file.empty() && !ctl.has_admin_flag && ctl.folder.empty() && ctl.token.empty())
    ctl.config_file = installed_config_file;
  auto& given = line.node_flags;
  const bool starts_market =
      line.chosen == subcommand::serve || line.chosen == subcommand::cluster_init;
  if (given.config_file.empty() && given.given.empty() && !is_set("RESALEHUB_DATA_DIR") &&
      !starts_market)
    given.config_file = installed_config_file;
}

/// Container runtimes may set a soft limit of 1,024 files, and Kubernetes has no setting for it.
void raise_limit_of_open_files() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
}

int run(int count, char** words) {
  if (count == 3 && words[1] == read_workbook_subcommand) run_read_workbook(words[2]);
  if (sodium_init() < 0) return print_error("libsodium cannot be initialised");
  stop_signals signals;
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);  // the write then fails, with a message that names the file
  raise_limit_of_open_files();

  command_line line;
  if (const auto exit_code = parse_command_line(count, words, line)) return *exit_code;
  choose_installed_config(line);
  real_clock clock;
  real_entropy entropy;
  switch (line.chosen) {
    case subcommand::up:
      return run_up(
          line.up,
          {.clock = clock, .entropy = entropy, .signals = signals, .environment = environ});
    case subcommand::setup: return run_setup(line.setup, clock, entropy, signals);
    case subcommand::cert_init: return run_cert_init(line.cert, clock, entropy);
    case subcommand::cert_node: return run_cert_node(line.cert, clock, entropy);
    case subcommand::market_schema: return market_import::print_line_schema();
    case subcommand::market_convert_sharetribe:
      return sharetribe::convert_exports(line.sharetribe_files);
    case subcommand::ctl:
      if (line.ctl.config_file.empty()) find_created_token(line.ctl);
      else if (const auto error = apply_config_file(line.ctl)) return print_error(*error);
      return run_ctl(line.ctl, clock, signals);
    case subcommand::cluster_recover:
    case subcommand::market_go_live:
    case subcommand::migrate:
    case subcommand::serve:
    case subcommand::doctor:
    case subcommand::backup:
    case subcommand::config_explain:
    // These subcommands run below, after the node's options are loaded.
    case subcommand::cluster_init: break;
  }

  options set;
  if (const auto error = load_all_options(set, line.node_flags, environ))
    return print_error(*error);
  if (line.chosen != subcommand::serve)  // it writes them to its log
    for (const auto& warning : find_outdated_options(set)) print_error("warning: " + warning);
  const backup_ports ports{.clock = clock, .entropy = entropy, .signals = signals};
  if (line.chosen == subcommand::serve)
    if (const auto resumed = resume_trial_end(set, ports); !resumed)
      return signals.interrupted() ? 0 : print_error(resumed.problem().detail, exit_refused);
  if (const auto added = add_connected_services(set, entropy); !added)
    print_error("warning: the connected services are left out: " + added.problem().detail);
  // `doctor` checks the options that the next start would have.
  const bool may_create = line.chosen == subcommand::serve || line.chosen == subcommand::doctor;
  add_live_defaults(set, may_create ? &entropy : nullptr);
  if (line.chosen == subcommand::config_explain)
    return print(line.explain_as_json ? options_as_json(set) : options_as_table(set));
  detect_cores(set);
  if (line.chosen == subcommand::cluster_init) return init_cluster(set, entropy);
  if (line.chosen == subcommand::doctor) return run_doctor(line, set, clock, entropy);
  if (line.chosen == subcommand::backup) return run_backup(line.backup, set, ports);
  if (line.chosen == subcommand::cluster_recover)
    return run_recover(set, line.backup.other_folders, ports);
  if (line.chosen == subcommand::market_go_live)
    return run_go_live(set, line.backup.other_folders, ports);
  if (line.chosen == subcommand::migrate)
    return format2::run_migrate(line.migrate_from, set, ports);
  if (line.runs_demo) return run_demo(count, words);
  return serve(set, signals);
}

}  // namespace
}  // namespace resalehub

int main(int count, char** words) { return resalehub::run(count, words); }
