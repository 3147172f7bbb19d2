#include "app/serve.hpp"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/entity_kinds.hpp"
#include "actors/market/settings_copy.hpp"
#include "actors/ports/carrier.hpp"
#include "app/backup/backup_inspection.hpp"
#include "app/backup/backup_schedule.hpp"
#include "app/backup/backup_watch.hpp"
#include "app/build_identity.hpp"
#include "app/child_process.hpp"
#include "app/connections/connections_follower.hpp"
#include "app/console.hpp"
#include "app/disk/disk_watch.hpp"
#include "app/external_services.hpp"
#include "app/format2/migrate_command.hpp"
#include "app/health/damage.hpp"
#include "app/health/trouble_watch.hpp"
#include "app/live_defaults.hpp"
#include "app/owner_invitation.hpp"
#include "app/picture_bucket_owner.hpp"
#include "app/safeguard_watch.hpp"
#include "app/settings_follower.hpp"
#include "app/start_checks.hpp"
#include "app/system_ports.hpp"
#include "app/trial_end/succession.hpp"
#include "app/trial_end/trial_ending.hpp"
#include "app/up_command.hpp"
#include "app/workbook_process.hpp"
#include "base/log.hpp"
#include "cluster/node/node.hpp"
#include "cluster/node/node_settings.hpp"
#include "cluster/node/ticker.hpp"
#include "config/cores.hpp"
#include "config/load.hpp"
#include "gateway/api/market/setup_link.hpp"
#include "gateway/api/operations/node_monitor.hpp"
#include "gateway/gateway.hpp"
#include "gateway/gateway_settings.hpp"
#include "gateway/providers/driver_connector.hpp"
#include "gateway/providers/otlp_exporter.hpp"
#include "gateway/server/copy_guard.hpp"
#include "gateway/server/http_server.hpp"
#include "gateway/server/http_server_settings.hpp"
#include "search/client.hpp"

namespace resalehub {
namespace {

constexpr milliseconds bucket_claim_interval{10'000};

/// Stops the program when the node was removed from its cluster or refused, and keeps the reason
/// for main's thread. Other threads call `set_reason`, perhaps several times; the first reason
/// counts.
class node_removal_handler {
 public:
  void set_reason(const std::string& reason) {
    if (is_set_.exchange(true)) return;
    promise_.set_value(reason);
    ::kill(::getpid(), SIGTERM);
  }
  /// Uses a signal of its own, so that an operator's SIGTERM still ends the program.
  void request_restart() {
    if (!wants_restart_.exchange(true)) ::kill(::getpid(), SIGHUP);
  }
  bool wants_restart() const { return wants_restart_ && !is_set_; }

  std::optional<std::string> reason() {
    if (!is_set_) return std::nullopt;
    return future_.get();
  }

 private:
  std::atomic<bool> is_set_{false};
  std::atomic<bool> wants_restart_{false};
  std::promise<std::string> promise_;
  std::future<std::string> future_ = promise_.get_future();
};

/// Passes pushes from the node to the gateway, which starts after the node. Pushes before that are
/// dropped: no client can have subscribed to them yet.
class push_forwarder final : public push_sink {
 public:
  void publish(std::vector<push> batch) override {
    if (auto* to = target.load()) to->publish(std::move(batch));
  }
  void on_pushes_lost() override {
    if (auto* to = target.load()) to->on_pushes_lost();
  }
  std::atomic<push_sink*> target{nullptr};
};

/// All components of a node. `start` and `stop` show in which order they start and stop. If `start`
/// fails, the destructor stops the components that are already running.
class server {
 public:
  server(const options& set, stop_signals& signals, node_removal_handler& removal)
      : options_(set), signals_(signals), removal_(removal) {}
  /// Stops the node first: it must not push to a gateway that has been destroyed.
  ~server() {
    stop_disk_work();
    connections_.stop();
    invitation_.reset();
    safeguard_watch_.reset();
    backups_.stop();
    backup_watch_.stop();
    bucket_claim_ticker_.reset();
    if (exporter_) exporter_->stop();  // it reads the metrics of the other components
    trouble_watch_.reset();
    services_.stop();
    settings_ticker_.reset();
    if (node_) node_->stop();
  }

  /// Starts all components. The detail of an error is a sentence for the operator.
  result<done> start();
  /// Returns the new payment mode if the nodes have agreed that this one ends the trial.
  std::optional<payment_mode> stop();
  /// Opens the log file and reads all certificates again.
  void reload();
  std::string listener_urls() const;
  void invite_owner();

 private:
  result<done> start_node();
  result<secret_key> load_cluster_secret();
  void limit_charges();
  /// Makes the drivers follow `current_`. See `external_services::apply`.
  void apply_options(bool awaits_mail_server = false);
  void start_gateway(const secret_key& key);
  void claim_picture_bucket(const std::string& market);
  void stop_disk_work();
  result<done> open_public_listener();
  result<done> open_admin_listener();
  void close_listeners();
  std::string public_url(const std::string& host) const;

  const options& options_;
  stop_signals& signals_;
  node_removal_handler& removal_;

  // The destructor destroys these members in reverse order: each uses only members above it.
  real_clock clock_;
  real_entropy entropy_;
  current_options current_{options_};
  push_forwarder pushes_;
  market::settings_copy settings_{*default_settings_of(options_),
                                  !payment_mode_of(options_).is_none()};
  driver_connector connector_;
  connections_follower connections_{current_, entropy_, pushes_};
  settings_follower settings_follower_{settings_, connections_};
  trial_ending trial_{options_,
                      {.clock = clock_, .entropy = entropy_, .signals = signals_},
                      settings_follower_,
                      [this] { removal_.request_restart(); }};
  external_services services_{current_, clock_, entropy_, settings_};
  backup_schedule backups_{current_, entropy_};
  metric_list own_metrics_;
  computed_gauges build_info_{
      own_metrics_, "resalehub_build_info",
      "Always 1. The label names the commit from which the program was built.", "commit", [] {
        return computed_gauges::values_by_label{{program_commit, 1}};
      }};
  node_monitor monitor_;
  std::unique_ptr<otlp_exporter> exporter_;  ///< null: otlp.url is not set
  /// Must outlive the node: destroying a waiting request posts its coroutine to its event loop. So
  /// the destructors of coroutines and handlers must not use the node or the gateway.
  std::unique_ptr<loop_group> loops_;
  std::unique_ptr<node> node_;
  std::optional<ticker> settings_ticker_;
  std::unique_ptr<gateway> gateway_;
  std::optional<picture_mover> picture_mover_;
  std::optional<disk_watch> disk_watch_;
  std::unique_ptr<http_server> public_server_;
  std::unique_ptr<http_server> admin_server_;
  backup_watch backup_watch_{current_, backups_};
  std::optional<picture_bucket_claim> bucket_claim_;
  std::optional<ticker> bucket_claim_ticker_;
  std::optional<owner_invitation> invitation_;
  std::optional<safeguard_watch> safeguard_watch_;
  std::optional<trouble_watch> trouble_watch_;
  std::uint16_t public_port_ = 0;
  std::uint16_t admin_port_ = 0;
};

result<done> server::start() {
  monitor_.add_metrics(own_metrics_);
  monitor_.add_metrics(backups_.metrics());
  monitor_.add_metrics(backup_watch_.metrics());
  monitor_.add_metrics(services_.message_metrics());
  monitor_.add_metrics(services_.label_metrics());
  if (!options_.otlp_url->empty()) {
    exporter_ = std::make_unique<otlp_exporter>(options_, clock_, entropy_);
    monitor_.add_metrics(exporter_->metrics());
  }
  if (auto started = start_node(); !started) return started;
  TRY_VOID(store_live_defaults(options_));
  TRY_VOID(trial_.start(*node_));
  TRY(secret, load_cluster_secret());
  services_.start(node_->entities(), node_->admin(), node_->delays(), secret);
  const auto market = market_id_of(std::string{secret.begin(), secret.end()});
  log_event(log_level::info, "market_opened",
            {{"market", market}, {"payments", payment_mode_of(options_).text()}});
  if (node_->admin().local_view()->is_money_paused())
    log_event(log_level::warning, "money_paused",
              {{"detail", serves_copy ? copy_advice : paused_money_advice}});
  limit_charges();
  safeguard_watch_.emplace(node_->entities(), node_->clock(), settings_, options_,
                           node_->admin().local_view()->market.first_format);
  claim_picture_bucket(market);
  TRY_VOID(connections_.open(*node_, market));
  start_gateway(secret);
  if (auto opened = open_public_listener(); !opened) return opened;
  if (auto opened = open_admin_listener(); !opened) return opened;
  if (exporter_) exporter_->start(monitor_.metrics());
  picture_mover_.emplace(*node_, *gateway_, current_);
  loops_->start();  // from here on, requests are answered
  backup_watch_.start(*node_);
  backups_.start(*node_, host_and_port(*options_.admin_address, admin_port_));
  connections_.start([this](bool awaits_mail_server) { apply_options(awaits_mail_server); });
  return done{};
}

std::optional<payment_mode> server::stop() {
  stop_disk_work();
  connections_.stop();
  invitation_.reset();
  safeguard_watch_.reset();
  backups_.stop();
  backup_watch_.stop();
  bucket_claim_ticker_.reset();
  monitor_.mark_not_ready();  // makes load balancers send requests to other nodes
  const bool ends_trial = trial_.has_begun();
  if (!ends_trial) node_->hand_over_leadership();  // other nodes take over its partitions
  close_listeners();                               // waits for running HTTP requests to finish
  auto agreed = ends_trial ? trial_.agree() : std::nullopt;
  if (exporter_) exporter_->stop();
  pushes_.target = nullptr;
  gateway_->stop();
  trouble_watch_.reset();
  services_.stop();
  settings_ticker_.reset();
  node_->stop();
  loops_->stop();
  return agreed;
}

void server::stop_disk_work() {
  if (picture_mover_) picture_mover_->stop();
  if (disk_watch_) disk_watch_->stop();
}

void server::reload() {
  if (!reopen_log(*options_.log_file))
    log_event(log_level::error, "log_not_reopened", {{"file", *options_.log_file}});
  log_event(log_level::info, "reloading");
  node_->reload_certificates();
  if (public_server_) public_server_->reload_certificate();
  admin_server_->reload_certificate();
}

// -- the parts, in the order in which they start --------------------------------------------------

/// Starts the stores, the partitions with their entities, and the connections to other nodes.
result<done> server::start_node() {
  TRY(storage_keys, file_keys::make(options_, entropy_));
  auto of_node = node_options_of(options_);
  of_node.actors.limits.filled_formats = list_filled_formats();
  TRY(started,
      node::start(
          of_node,
          {.clock = &clock_,
           .entropy = &entropy_,
           .storage_keys = storage_keys,
           .pushes = &trial_,
           .settings = &settings_,
           .index = search::plugin(),
           .kinds = find_entity_kind,
           .index_rules = find_index_rule,
           .external_ports = services_.ports(),
           .pause = [this](milliseconds time) { return signals_.pause(time); },
           .notify_operator = [](const std::string& sentence) { print("resalehub " + sentence); },
           .on_removed =
               [this](const std::string& reason) {
                 // At the end of a trial, a node that meets its successor restarts and joins it.
                 if (!trial_.has_begun()) removal_.set_reason(reason);
               },
           .api_durations = &monitor_.api_durations(),
           .set_is_copy = [](bool is_copy) { serves_copy = is_copy; },
           .on_damaged =
               [this](const std::string& damage) {
                 log_event(
                     log_level::error, "data_damaged",
                     {{"why", damage}, {"detail", describe_cure_of_damage(options_, clock_)}});
               },
           .restart = [this] { removal_.request_restart(); }}));
  node_ = std::move(started);
  settings_ticker_.emplace("settings", settings_follower::tick_interval, [this] {
    settings_follower_.tick(node_->entities(), clock_.steady_now());
  });
  monitor_.attach_node(*node_);
  return done{};
}

result<secret_key> server::load_cluster_secret() {
  // All nodes of the cluster have the same secret; the node got it when it joined.
  TRY(secret, node_->directory().load_or_create_secret("cluster", std::string(32, '\0')));
  secret_key key;
  std::copy(secret.begin(), secret.end(), key.begin());
  return key;
}

void server::limit_charges() {
  const auto& provider = *current_.get().payments_provider;
  if (provider == "none") return;
  const bool lacks_currencies = provider != "sandbox" && options_.payments_currencies->empty();
  const bool is_new = node_->admin().local_view()->market.has_safe_defaults();
  settings_.set_charge_limits({.currencies = *provider_currencies_of(options_),
                               .is_main_currency_only = lacks_currencies && is_new,
                               .minimums = services_.charge_minimums(),
                               .is_play_money = payment_mode_of(current_.get()).is_trial(),
                               .is_real_money = payment_mode_of(current_.get()).is_live()});
  if (lacks_currencies && !is_new)
    log_event(log_level::warning, "unsafe_setting",
              {{"detail",
                "payments.currencies is empty, so the market may sell in currencies "
                "that the provider cannot pay out"}});
}

void server::apply_options(bool awaits_mail_server) {
  if (!services_.apply(awaits_mail_server)) return;
  limit_charges();
  backups_.wake();
}

void server::claim_picture_bucket(const std::string& market) {
  if (*options_.pictures_store == "cluster") return;
  const bool is_refused = node_->admin().local_view()->market.has_safe_defaults();
  bucket_claim_.emplace(*services_.bucket(), market, [this, is_refused](const std::string& text) {
    if (is_refused) removal_.set_reason(text);
  });
  bucket_claim_->try_once();
  bucket_claim_ticker_.emplace("bucket claim", bucket_claim_interval,
                               [this] { bucket_claim_->try_once(); });
}

/// Creates the gateway (routes, sign-in and live channel) and its event loops, which do not run
/// yet.
void server::start_gateway(const secret_key& key) {
  loops_ = std::make_unique<loop_group>(static_cast<std::size_t>(thread_counts_of(options_).loops));
  std::vector<loop_executor> executors;
  for (std::size_t i = 0; i < loops_->size(); ++i) executors.push_back(loops_->executor(i));
  const auto pack_workbook = [this](std::string_view file) {
    return pack_workbook_in_child(file, node_->clock());
  };
  const auto read_backups = [this] {
    return read_backup_state(current_.get(), backups_.read_status(), clock_);
  };
  const auto market = market_id_of(std::string{key.begin(), key.end()});
  const auto check_backups = [this, market](const options& set, check_report& out) {
    check_backup_location(set, market, clock_, out);
  };
  const auto check_pictures = [this, market](const options& set, check_report& out) {
    check_picture_bucket(set, market, clock_, out);
  };
  disk_watch_.emplace(*node_, current_, picture_mover_);
  const gateway_ports ports{.entities = node_->entities(),
                            .clock = node_->clock(),
                            .entropy = entropy_,
                            .node = monitor_,
                            .settings = settings_,
                            .cluster = &node_->admin(),
                            .partitions = node_->map(),
                            .broadcast = &node_->broadcast(),
                            .fetch = services_.make_signup_hook_client(),
                            .start_node = [this] { return ask_up_for_node(*options_.node_up_pid); },
                            .tracer = exporter_.get(),
                            .current = &current_,
                            .read_backups = read_backups,
                            .check_backups = check_backups,
                            .check_picture_bucket = check_pictures,
                            .pack_workbook = pack_workbook,
                            .credentials = &connections_,
                            .connector = &connector_,
                            .trial = &trial_,
                            .read_delays = [this] { return node_->delays().read(); },
                            .disk = &*disk_watch_};
  auto settings = gateway_options_of(options_);
  services_.add_provider_to(settings);
  gateway_ = std::make_unique<gateway>(std::move(settings), ports, key, executors);
  pushes_.target = &gateway_->pushes();
  monitor_.add_metrics(gateway_->metrics());
  gateway_->start();
  services_.connect_gateway(*gateway_);
  trouble_watch_.emplace(
      *node_, current_,
      watched_parts{.mails = services_.sent_mails(),
                    .payment_calls = services_.calls_of(psp::port),
                    .carrier_calls = services_.calls_of(carrier_port::name),
                    .backup_attempts = backups_.attempts,
                    .rehearsals = backup_watch_.rehearsals,
                    .admissions = gateway_->admissions(),
                    .read_backups = read_backups,
                    .report_to_do_list = [this] { gateway_->report_to_do_list(); }});
}

result<done> server::open_public_listener() {
  if (*options_.node_role == "data") return done{};
  public_server_ = std::make_unique<http_server>(
      http_server_parts{.loops = *loops_,
                        .application = gateway_->public_application(),
                        .clock = clock_,
                        .entropy = entropy_,
                        .limits = public_http_limits(options_),
                        .tls = {*options_.http_certificate, *options_.http_key}});
  monitor_.add_metrics(public_server_->metrics().all);
  TRY(port, public_server_->listen(*options_.http_address, options_.http_port));
  public_port_ = port;
  return done{};
}

result<done> server::open_admin_listener() {
  admin_server_ =
      std::make_unique<http_server>(http_server_parts{.loops = *loops_,
                                                      .application = gateway_->admin_application(),
                                                      .clock = clock_,
                                                      .entropy = entropy_,
                                                      .limits = admin_http_limits(options_),
                                                      .tls = admin_tls_files(options_)});
  TRY(port, admin_server_->listen(*options_.admin_address, options_.admin_port));
  admin_port_ = port;
  return done{};
}

/// Closes both listeners at the same time, so that this takes at most `server.stop_ms`.
void server::close_listeners() {
  std::promise<void> public_stopped, admin_stopped;
  if (public_server_)
    public_server_->stop(*options_.server_stop_ms, [&] { public_stopped.set_value(); });
  admin_server_->stop(*options_.server_stop_ms, [&] { admin_stopped.set_value(); });
  if (public_server_) public_stopped.get_future().wait();
  admin_stopped.get_future().wait();
}

std::string server::public_url(const std::string& host) const {
  return (options_.http_certificate->empty() ? "http://" : "https://") +
         host_and_port(host, public_port_);
}

void server::invite_owner() {
  const auto secret = load_cluster_secret();
  if (!public_server_ || !secret) return;
  const auto& address = *options_.http_address;
  auto site = *options_.messaging_site_url;
  if (site.empty())
    site = public_url(address == "0.0.0.0" || address == "::" ? "localhost" : address);
  if (site.ends_with('/')) site.pop_back();
  invitation_.emplace(node_->entities(), node_->clock(),
                      site + make_setup_path(derive_secrets(*secret), clock_.now()));
}

std::string server::listener_urls() const {
  const auto url = public_url(*options_.http_address);
  const std::string admin_scheme = options_.admin_certificate->empty() ? "http://" : "https://";
  return (public_server_ ? url : "only other nodes") + " (admin: " + admin_scheme +
         host_and_port(*options_.admin_address, admin_port_) + ")";
}

/// A service manager starts the node again unless the status says that this cannot help.
int print_start_failure(const problem& why) {
  const bool is_refusal = why.code == code::validation_failed || why.code == code::forbidden ||
                          why.code == code::gone || why.code == code::invalid_transition ||
                          why.code == code::already_exists;
  return print_error(why.detail, is_refusal ? exit_usage_error : exit_refused);
}

void log_threads(const options& set) {
  const auto threads = thread_counts_of(set);
  log_event(log_level::info, "threads_chosen",
            {{"cores", threads.cores},
             {"cores_source", set.node_cores.source()},
             {"workers", threads.workers},
             {"http_threads", threads.loops},
             {"search_threads", threads.search_threads}});
}

int print_faults(const std::vector<std::string>& faults) {
  if (faults.size() == 1) return print_error(faults.front());
  auto text = "the configuration has " + std::to_string(faults.size()) + " faults:";
  for (const auto& fault : faults) text += "\n  " + fault;
  return print_error(text);
}

}  // namespace

int serve(const options& set, stop_signals& signals) {
  if (const auto advice = format2::advise_migration({*set.data_dir})) return print_error(*advice);
  signals.catch_hangups();
  real_clock clock;
  real_entropy entropy;
  auto report = check_start(set, clock, entropy);
  if (!open_log({.min_level = *log_level_from_text(*set.log_level), .file = *set.log_file}))
    report.faults.push_back("the log file " + *set.log_file + " cannot be opened");
  if (!report.faults.empty()) return print_faults(report.faults);
  log_event(log_level::info, "starting",
            {{"version", program_version}, {"commit", program_commit}});
  for (const auto& warning : report.warnings)
    log_event(log_level::warning, "unsafe_setting", {{"detail", warning}});
  for (const auto& warning : find_outdated_options(set))
    log_event(log_level::warning, "outdated_option", {{"detail", warning}});
  if (report.identity && report.identity->format < oldest_written_format)
    if (const auto fault = check_ports_are_free(set, clock, entropy))
      return print_start_failure(*fault);
  if (report.identity && !report.identity->market.payments.is_recorded())
    if (const auto recorded = record_payment_mode(set, entropy); !recorded)
      return print_start_failure(recorded.problem());

  log_threads(set);
  mark_damage_on_storage_failure(set, clock);
  node_removal_handler removal;
  auto running = std::make_unique<server>(set, signals, removal);
  if (const auto started = running->start(); !started) {
    running.reset();
    close_log();
    if (signals.interrupted()) return 0;
    if (removal.wants_restart()) restart_process();
    return print_start_failure(started.problem());
  }
  print("resalehub serves " + running->listener_urls());
  running->invite_owner();

  auto signal = signals.wait();
  for (; signal == SIGHUP && !removal.wants_restart(); signal = signals.wait()) running->reload();
  log_event(log_level::info, "stopping", {{"signal", signal}});
  const auto mode_after_trial = running->stop();
  running.reset();
  if (mode_after_trial)
    build_trial_successor(set, *mode_after_trial,
                          {.clock = clock, .entropy = entropy, .signals = signals});
  log_event(log_level::info, "stopped");
  close_log();
  if (const auto reason = removal.reason()) return print_error(*reason);
  if (signal != SIGHUP || signals.interrupted()) return 0;
  restart_process();
  return print_error("Start this node again, so that it rebuilds its data.", exit_refused);
}

}  // namespace resalehub
