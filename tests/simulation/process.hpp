#pragma once
/// A node's process on a simulated machine, from its start to its crash. It runs the production
/// actors over a simulated network, disk, clock and random source, one message at a time.
/// `simulated_cluster` decides when each process runs. One thread.

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <memory>
#include <string>

#include "actors/market/settings_copy.hpp"
#include "cluster/node/health/file_check.hpp"
#include "cluster/node/node_actors.hpp"
#include "tests/simulation/log_checker.hpp"
#include "tests/simulation/node_clock.hpp"
#include "tests/simulation/simulated_links.hpp"
#include "tests/support/crash_test_env.hpp"
#include "tests/support/manual_reader.hpp"

namespace resalehub::simulation {

/// A node's data outside of its two databases: its identity and the known nodes. Writes are
/// synced at once, as those of the production files are.
struct persisted_node {
  node_number node = 0;  ///< 0: it has not joined a cluster yet
  bool founder = false;
  std::string name;
  std::string key;
  std::string region;
  std::uint32_t partitions = 0;
  std::uint64_t incarnation = 0;
  roster known;
  std::uint32_t program_format = data_format;  ///< the newest that the installed version reads
  std::uint32_t directory_format = data_format;
  controller::node_profile profile = {};
  std::optional<clock_record> clock = {};
  bool is_damaged = false;
  bool is_rebuild = false;         ///< it joins in place of a damaged node
  std::string barred = {};         ///< why it must not run any more
  write_lists restored_rows = {};  ///< the next start imports them
};

class outside_providers;
class process;

/// Lets a test intercept what a node does. Empty functions change nothing.
struct node_hooks {
  std::function<std::unique_ptr<node_actors>(process&, const node_actors_options&,
                                             const node_actors_ports&)>
      make_actors;
  /// Called before and after an actor handles one message.
  std::function<void(process&, caf::resumable&)> before_turn;
  std::function<void(process&)> after_turn;
};

/// A flaky provider loses and delays calls and answers. By the seed, each is so in half of the
/// runs.
enum class flaky_providers : std::uint8_t { by_seed, none, all };

/// The objects that all processes of a run share.
struct process_environment {
  timeline& time;
  network& simulated_network;
  log_checker& logs;
  external_port& webhook_receiver;
  std::uint64_t seed = 0;
  node_actors_options options;  ///< without the identity of the node
  std::function<const entity_kind*(kind_prefix)> kinds;
  store_options stores;  ///< without directory and disk
  node_hooks hooks;
  bool has_settings = false;  ///< otherwise the rules see no settings of the market
  std::optional<market::safeguard_settings> safeguards = {};  ///< needs `has_settings`
  bool has_extras = false;                                    ///< needs `has_settings`
  std::optional<market::auction_settings> auctions = {};      ///< needs `has_settings`
  flaky_providers flaky = flaky_providers::by_seed;
  bool has_watchers = false;  ///< otherwise nodes report no channels, and are sent every push
  outside_providers* providers = nullptr;  ///< null: the sandboxes

  bool is_flaky(const std::string& port) const;
};

/// The parts of a machine that outlive its processes.
struct process_machine {
  machine_number number = 0;
  persisted_node& persisted;
  node_clock& clock;
  crash_test_env& disk;
};

/// Stands for the clients of a node.
struct push_watchers final : push_sink {
  void publish(std::vector<push> batch) override { std::ranges::for_each(batch, on_push); }
  void on_pushes_lost() override { on_loss(); }

  std::function<void(const push&)> on_push = [](const push&) {};
  std::function<void()> on_loss = [] {};
};

class process {
 public:
  /// Opens the stores and starts the actors. If the disk fails, `failure` says why.
  process(const process_environment& environment, const process_machine& on);
  /// Ends the process without any cleanup on its disk or messages to its peers.
  ~process();

  bool has_work() const { return !scheduler().jobs.empty(); }
  /// Lets an actor, chosen at random, handle one message.
  void step(random_stream& random);
  void tick();
  /// Production has threads for the log writer, the applier and the reader. Here the caller runs
  /// their work.
  bool log_pending() const { return !writer_->idle(); }
  bool state_pending() const { return !applier_->idle(); }
  bool is_state_urgent() const { return applier_->has_urgent_work(); }
  bool read_pending() const { return !reader_->idle(); }
  void run_log_writer();
  void run_applier();
  void run_one_read();

  node_actors& actors() { return *actors_; }
  state_store& state() { return *state_; }
  log_store& log() { return *log_; }
  /// Needs `has_settings`. Nothing follows the `market` entity: a workload installs the revisions.
  market::settings_copy& settings() { return *settings_; }
  /// Calls a function that uses the stores. Returns false if the disk failed; then the process must
  /// end.
  bool use_stores(const std::function<void()>& what);
  /// Describes the stored log and state of a partition, for the report of a failure.
  std::string describe(keys::partition_number partition) const;
  machine_number machine() const { return machine_; }
  /// Why the process must end now. Empty while it works.
  const std::string& failure() const { return failure_; }
  void fail_with(const std::string& sentence) { failure_ = sentence; }

  std::map<std::string, external_port*> external_ports;
  push_watchers watchers;

 private:
  caf::scheduler::test_coordinator& scheduler() const;
  void open_stores(const process_environment& environment);
  void open_payment(const process_environment& environment);
  node_actors_ports ports_for(const process_environment& environment);

  const machine_number machine_;
  persisted_node& persisted_;
  node_clock& clock_;
  crash_test_env& disk_;
  log_checker& log_checker_;
  const node_hooks& hooks_;
  std::string failure_;
  seeded_entropy entropy_;
  std::unique_ptr<market::settings_copy> settings_;
  std::unique_ptr<simulated_links> links_;
  std::unique_ptr<log_store> log_;
  std::unique_ptr<state_store> state_;
  caf::actor_system_config config_;
  std::unique_ptr<caf::actor_system> system_;
  inline_log_writer* writer_ = nullptr;       ///< owned by the actors
  inline_applier* applier_ = nullptr;         ///< owned by the actors
  testing::manual_reader* reader_ = nullptr;  ///< owned by the actors
  std::unique_ptr<entity_router> own_router_;
  std::unique_ptr<external_port> messaging_;
  std::unique_ptr<external_port> payment_;
  std::unique_ptr<external_port> payout_;
  std::unique_ptr<external_port> carrier_;
  std::unique_ptr<external_port> pictures_;
  std::unique_ptr<node_actors> actors_;
  std::optional<file_check> file_check_;
};

}  // namespace resalehub::simulation
