#pragma once
/// A whole cluster in one thread: machines with a node on each, the network between them, faults,
/// and clients that send requests to any node. Time is virtual. A random stream of the seed decides
/// which actor runs next, so equal seeds give equal runs.
///
/// Used by the workloads (workload.hpp), by cluster_scenario.cpp, and through kit/test_cluster.hpp
/// by tests, which should prefer that.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tests/simulation/process.hpp"
#include "tests/simulation/run.hpp"
#include "tests/simulation/timeline.hpp"
#include "tests/support/scripted_port.hpp"

namespace resalehub::simulation {

struct simulated_machine {
  machine_number number = 0;
  std::unique_ptr<crash_test_env> disk;
  persisted_node persisted;
  std::unique_ptr<node_clock> clock;
  std::unique_ptr<process> running;          ///< null while no node runs here
  std::unique_ptr<simulated_links> joining;  ///< while the node asks for admission to the cluster
  std::unique_ptr<link_listener> join_listener;
  /// Counts the processes so far. Events that were planned for an earlier one do nothing.
  std::uint64_t generation = 0;
  virtual_ns busy_until = 0;     ///< its actors handle no message before
  virtual_ns stalled_until = 0;  ///< its disk finishes no read or write before
  virtual_ns log_slowdown = 1;   ///< factor for the duration of writes to the log
  virtual_ns state_slowdown = 1;
  virtual_ns sync_delay = 0;              ///< added to the duration of each write to the log
  virtual_ns read_delay = 0;              ///< added to the duration of each read of the state
  ailment noted_ailment = ailment::none;  ///< the last one in the trace
  bool paused = false;
  bool down = false;           ///< a fault keeps it from starting
  bool absent = false;         ///< not part of the cluster yet
  bool log_planned = false;    ///< an event will run the log writer
  bool state_planned = false;  ///< an event will run the applier
  bool is_round_due = true;    ///< the applier's interval has passed since its last round
  std::uint64_t rounds = 0;
  bool read_planned = false;  ///< an event will run a read
  bool has_flipped_bit = false;
  bool has_damaged_table = false;
  std::uint64_t disks = 1;  ///< counts the disks so far
};

/// The response to a client's request. Nothing if the node crashed before it answered: the request
/// may have taken effect or not.
using client_response = std::optional<result<answer>>;
using client_rows = std::optional<result<std::vector<listed_row>>>;

/// Stands for all that was committed at one moment.
struct simulated_backup {
  std::size_t write_lists = 0;  ///< see `log_checker::history`
  std::uint64_t restores = 0;   ///< of the cluster before the backup
  instant moment;
  partition_map map;
};

class simulated_cluster {
 public:
  simulated_cluster(const run_options& options, trace& log,
                    std::function<const entity_kind*(kind_prefix)> kinds, node_hooks hooks = {});
  ~simulated_cluster();

  // -- running ------------------------------------------------------------------------------------
  /// Creates the cluster and waits until all machines that are not absent have joined. Returns
  /// false if that takes longer than a minute.
  bool start_cluster();
  /// Plans the faults; their times count from now.
  void schedule_faults(const schedule& faults);
  void run_for(virtual_ns time) { run_until(time_.now() + time); }
  /// Stops early when an invariant is violated.
  void run_until(virtual_ns end);
  /// Runs until the condition is true. Returns false if it is not within `limit`.
  bool run_until_true(const std::function<bool()>& condition, virtual_ns limit);
  /// Ends all faults and starts all machines.
  void end_faults();
  /// Makes all disks fast and delays no single messages any more, for tests that measure time.
  void make_steady();

  // -- long faults: in long_faults.cpp ------------------------------------------------------------
  /// Lets time pass at once, for all machines and for the outside providers.
  void skip_time(milliseconds time);
  milliseconds skipped_time() const { return skipped_time_; }
  instant true_time() const {
    return instant{run_began_unix_ms + time_.now() / millisecond_ns} + skipped_time_;
  }
  /// Returns nothing during a split or merge.
  std::optional<simulated_backup> back_up() const;
  /// Replaces the cluster by a copy that starts from the backup, `downtime` later. It must be the
  /// first restore since the backup. Returns false if the copy does not start.
  bool restore(const simulated_backup& backup, milliseconds downtime);
  /// Confirms the copy, and waits until money may move. Returns false after five minutes.
  bool confirm_restore();
  /// Replaces the sandboxes of payments, payouts and labels in nodes that start from now on.
  outside_providers& use_outside_providers();
  /// No days pass while a workload prepares itself with requests that must succeed.
  std::uint64_t open_setup_requests = 0;

  // -- clients ------------------------------------------------------------------------------------
  /// Sends a request to the node on a machine. `on_response` is called exactly once, never from
  /// within this function.
  void send(machine_number to, resalehub::request_envelope request,
            std::function<void(client_response)> on_response);
  void list(machine_number at, scan request, std::function<void(client_rows)> on_rows);
  bool is_up(machine_number at) const;
  instant now_at(machine_number at) const { return machines_.at(at - 1)->clock->now(); }
  steady_instant steady_at(machine_number at) const {
    return machines_.at(at - 1)->clock->steady_now();
  }

  // -- for workloads and checks -------------------------------------------------------------------
  timeline& time() { return time_; }
  const run_options& options() const { return options_; }
  /// Changes take effect when a node starts.
  node_actors_options& options_of_nodes() { return environment_.options; }
  process_environment& environment() { return environment_; }
  trace& log() { return log_; }
  std::uint32_t machines() const { return options_.machines; }
  simulated_machine& at(machine_number number) { return *machines_.at(number - 1); }
  /// Returns the newest partition map that any node knows.
  partition_map newest_map() const;
  /// Includes partitions without slots.
  std::uint32_t partition_count() const { return newest_map().group_count(); }
  keys::partition_number partition_of(slot_number slot) const;
  /// Ends the run. Only the first violation is kept.
  void report_violation(std::string invariant, std::string sentence);
  const std::optional<violation>& first_violation() const { return first_violation_; }
  /// Named counts that the runs of all seeds add up.
  std::map<std::string, std::uint64_t>& counts() { return counts_; }
  /// The entity will be adopted with this `first_version`, so its versions exceed its events.
  void expect_first_version(const entity_id& entity, std::uint64_t version) {
    skipped_versions_[entity] = version - 1;
  }
  log_checker& logs() { return log_checker_; }
  /// The port "webhook" of all nodes.
  testing::scripted_port& webhook_receiver() { return webhook_receiver_; }

  /// Reads the state store of a node. Returns false if no node runs there or its disk failed.
  bool read_state(simulated_machine& of, const std::function<void(const state_store&)>& read);
  std::optional<stored_membership> members_of(keys::partition_number partition);
  void crash(simulated_machine& of);
  void start(simulated_machine& of);
  /// Replaces the disk by an empty one, even if that loses the last copy of some data. The node
  /// that starts afterwards is a new member of the cluster.
  void replace(simulated_machine& of);

 private:
  struct pending_request;
  class client_sink;

  void start_node(simulated_machine& of);
  void join(simulated_machine& of);
  void forget_clients(machine_number of);
  void restart_if_failed(simulated_machine& of);
  void restart_later(simulated_machine& of, virtual_ns delay);

  void tick(simulated_machine& of, std::uint64_t generation);
  void run_when_resumed(simulated_machine& of, virtual_ns at, std::function<void()> work);
  void handle_one_message(simulated_machine& of);
  void plan_disk_work(simulated_machine& of);
  void start_round_interval(simulated_machine& of);
  simulated_machine* choose_next();

  void apply(const fault& one);
  bool apply_to_disk(const fault& one, simulated_machine& of);
  bool apply_to_actors(const fault& one, simulated_machine& of);
  void apply_to_process(const fault& one, simulated_machine& of);
  void pause(simulated_machine& of, virtual_ns duration);
  void pass_days(const fault& one);
  void repeat(const fault& one);
  bool can_lose(const simulated_machine& of);
  // In disk_faults.cpp.
  void schedule_rollback(simulated_machine& of, virtual_ns delay);
  void start_when_overtaken(simulated_machine& of,
                            std::shared_ptr<const std::vector<stored_log>> lost);
  void damage_table(simulated_machine& of, std::uint64_t choice);

  void note(machine_number machine, std::string_view what, std::uint64_t first = 0,
            std::string text = {});

  run_options options_;
  trace& log_;
  timeline time_;
  network network_;
  log_checker log_checker_;
  testing::scripted_port webhook_receiver_;
  std::shared_ptr<outside_providers> providers_;
  process_environment environment_;
  random_stream turn_random_;
  random_stream cost_random_;
  random_stream disk_random_;
  random_stream fault_random_;
  std::vector<std::unique_ptr<simulated_machine>> machines_;
  std::map<std::uint64_t, pending_request> clients_;
  std::uint64_t next_client_ = 1;
  std::optional<violation> first_violation_;
  std::map<std::string, std::uint64_t> counts_;
  std::map<entity_id, std::uint64_t> skipped_versions_;
  milliseconds skipped_time_{};
  std::uint64_t restores_ = 0;
  std::uint64_t healings_ = 0;  ///< counts the calls of `end_faults`
};

}  // namespace resalehub::simulation
