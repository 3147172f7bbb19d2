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
#include "app/console.hpp"
#include "app/external_services.hpp"
#include "app/system_ports.hpp"
#include "app/up_command.hpp"
#include "base/log.hpp"
#include "cluster/node/node.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/stage.hpp"
#include "gateway/api/gateway.hpp"
#include "gateway/api/node_monitor.hpp"
#include "gateway/providers/otlp_exporter.hpp"
#include "gateway/routing/gateway_settings.hpp"
#include "gateway/server/http_server.hpp"
#include "gateway/server/http_server_settings.hpp"

namespace resalehub {
namespace {

/// Stops the program when the node was removed from its cluster, and keeps the reason for main's
/// thread. Other threads call `set_reason`, perhaps several times; the first reason counts.
class node_removal_handler {
 public:
  void set_reason(const std::string& reason) {
    if (is_set_.exchange(true)) return;
    promise_.set_value(reason);
    ::kill(::getpid(), SIGTERM);
  }
  std::optional<std::string> reason() {
    if (!is_set_) return std::nullopt;
    return future_.get();
  }

 private:
  std::atomic<bool> is_set_{false};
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
    if (exporter_) exporter_->stop();  // it reads the metrics of the other components
    services_.stop();
    if (node_) node_->stop();
  }

  /// Starts all components. The detail of an error is a sentence for the operator.
  result<done> start();
  void stop();
  std::string listener_urls() const;

 private:
  result<done> check_options() const;
  result<done> start_node();
  result<secret_key> load_cluster_secret();
  void start_gateway(const secret_key& key);
  result<done> open_public_listener();
  result<done> open_admin_listener();
  void close_listeners();

  const options& options_;
  stop_signals& signals_;
  node_removal_handler& removal_;

  // The destructor destroys these members in reverse order: each uses only members above it.
  real_clock clock_;
  real_entropy entropy_;
  push_forwarder pushes_;
  external_services services_{options_, clock_, entropy_};
  node_monitor monitor_;
  std::unique_ptr<otlp_exporter> exporter_;  ///< null: otlp.url is not set
  /// Must outlive the node: destroying a waiting request posts its coroutine to its event loop. So
  /// the destructors of coroutines and handlers must not use the node or the gateway.
  std::unique_ptr<loop_group> loops_;
  std::unique_ptr<node> node_;
  std::unique_ptr<gateway> gateway_;
  std::unique_ptr<http_server> public_server_;
  std::unique_ptr<http_server> admin_server_;
  std::uint16_t public_port_ = 0;
  std::uint16_t admin_port_ = 0;
};

result<done> server::start() {
  if (auto valid = check_options(); !valid) return valid;
  if (auto valid = services_.configure(); !valid) return valid;
  if (!options_.otlp_url->empty()) {
    exporter_ = std::make_unique<otlp_exporter>(options_, clock_, entropy_);
    monitor_.add_metrics(exporter_->metrics());
  }
  if (auto started = start_node(); !started) return started;
  const auto secret = load_cluster_secret();
  if (!secret) return secret.problem();
  services_.start(node_->entities(), *secret);
  start_gateway(*secret);
  if (auto opened = open_public_listener(); !opened) return opened;
  if (auto opened = open_admin_listener(); !opened) return opened;
  if (exporter_) exporter_->start(monitor_.metrics());
  loops_->start();  // from here on, requests are answered
  return done{};
}

void server::stop() {
  monitor_.mark_not_ready();      // makes load balancers send requests to other nodes
  node_->hand_over_leadership();  // other nodes take over the partitions that this one leads
  close_listeners();              // waits for running HTTP requests to finish
  if (exporter_) exporter_->stop();
  pushes_.target = nullptr;
  gateway_->stop();
  services_.stop();
  node_->stop();
  loops_->stop();
}

// -- the parts, in the order in which they start --------------------------------------------------

result<done> check_stage(const options& set) {
  std::string refused;
  for (const auto& setting : find_unsafe_settings(set)) {
    if (*set.stage == "production") refused += "\n  " + setting;
    else log_event(log_level::warning, "unsafe_setting", {{"detail", setting}});
  }
  if (refused.empty()) return done{};
  return problem{code::validation_failed,
                 "production refuses these settings unless allow_unsafe names them:" + refused};
}

result<done> server::check_options() const {
  if (auto safe = check_stage(options_); !safe) return safe;
  if (auto error = check_admin_options(options_)) return *std::move(error);
  if (auto error = check_origins(options_)) return *std::move(error);
  if (auto error = check_trusted_proxies(options_)) return *std::move(error);
  if (auto valid = check_otlp_options(options_); !valid) return valid;
  if (auto valid = check_catalog_options(options_); !valid) return valid;
  return done{};
}

/// Starts the stores, the partitions with their entities, and the connections to other nodes.
result<done> server::start_node() {
  const auto storage_keys = file_keys::make(options_, entropy_);
  if (!storage_keys) return storage_keys.problem();
  auto started = node::start(
      node_options_of(options_),
      {.clock = &clock_,
       .entropy = &entropy_,
       .storage_keys = *storage_keys,
       .pushes = &pushes_,
       .kinds = find_entity_kind,
       .external_ports = services_.ports(),
       .pause = [this](milliseconds time) { return signals_.pause(time); },
       .notify_operator = [](const std::string& sentence) { print("resalehub " + sentence); },
       .on_removed = [this](const std::string& reason) { removal_.set_reason(reason); },
       .api_durations = &monitor_.api_durations()});
  if (!started) return std::move(started).problem();
  node_ = *std::move(started);
  monitor_.attach_node(*node_);
  return done{};
}

result<secret_key> server::load_cluster_secret() {
  // All nodes of the cluster have the same secret; the node got it when it joined.
  const auto secret = node_->directory().load_or_create_secret("cluster", std::string(32, '\0'));
  if (!secret) return secret.problem();
  secret_key key;
  std::copy(secret->begin(), secret->end(), key.begin());
  return key;
}

/// Creates the gateway (routes, sign-in and live channel) and its event loops, which do not run
/// yet.
void server::start_gateway(const secret_key& key) {
  loops_ = std::make_unique<loop_group>(static_cast<std::size_t>(*options_.http_threads));
  std::vector<loop_executor> executors;
  for (std::size_t i = 0; i < loops_->size(); ++i) executors.push_back(loops_->executor(i));
  const gateway_ports ports{.entities = node_->entities(),
                            .clock = clock_,
                            .entropy = entropy_,
                            .node = monitor_,
                            .bucket = services_.bucket(),
                            .cluster = &node_->admin(),
                            .partitions = node_->map(),
                            .broadcast = &node_->broadcast(),
                            .fetch = services_.make_sign_in_client(),
                            .start_node = [this] { return ask_up_for_node(*options_.node_up_pid); },
                            .tracer = exporter_.get()};
  auto settings = gateway_options_of(options_);
  if (auto reader = services_.provider_webhooks()) settings.psp_webhooks = *std::move(reader);
  gateway_ = std::make_unique<gateway>(std::move(settings), ports, key, executors);
  pushes_.target = &gateway_->pushes();
  gateway_->start();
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
  const auto port = public_server_->listen(*options_.http_address, options_.http_port);
  if (!port) return port.problem();
  public_port_ = *port;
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
  const auto port = admin_server_->listen(*options_.admin_address, options_.admin_port);
  if (!port) return port.problem();
  admin_port_ = *port;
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

std::string server::listener_urls() const {
  const std::string scheme = options_.http_certificate->empty() ? "http://" : "https://";
  const auto url = scheme + host_and_port(*options_.http_address, public_port_);
  const std::string admin_scheme = options_.admin_certificate->empty() ? "http://" : "https://";
  return (public_server_ ? url : "only other nodes") + " (admin: " + admin_scheme +
         host_and_port(*options_.admin_address, admin_port_) + ")";
}

}  // namespace

int serve(const options& set, stop_signals& signals) {
  if (!open_log({.min_level = *log_level_from_text(*set.log_level), .file = *set.log_file}))
    return print_error("the log file " + *set.log_file + " cannot be opened");

  node_removal_handler removal;
  auto running = std::make_unique<server>(set, signals, removal);
  if (const auto started = running->start(); !started)
    return signals.interrupted() ? 0 : print_error(started.problem().detail);
  print("resalehub serves " + running->listener_urls());

  log_event(log_level::info, "stopping", {{"signal", signals.wait()}});
  running->stop();
  running.reset();
  log_event(log_level::info, "stopped");
  close_log();
  if (const auto reason = removal.reason()) return print_error(*reason);
  return 0;
}

}  // namespace resalehub
