#pragma once
/// A cluster for fault-injection tests. It runs several production nodes over a simulated network,
/// simulated disks and virtual time, all in the test's thread, and lets the test inject faults with
/// one call each. docs/internals/fault-injection.md explains it with a complete example.
///
/// Equal seeds and equal calls give equal runs. When a request gets no final response, a condition
/// does not become true, or an invariant of the cluster is violated, the call throws
/// `cluster_failure`.

#include <stdexcept>

#include "base/encoding/message_pack.hpp"
#include "tests/simulation/kit/interposer.hpp"
#include "tests/simulation/workload.hpp"

namespace resalehub::simulation {

/// The text names the seed and all injected faults.
struct cluster_failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct cluster_options {
  std::uint64_t seed = 1;
  std::uint32_t machines = 3;
  std::uint32_t partitions = 2;
  machine_set absent_machines;           ///< they join later: see `add_machine`
  milliseconds request_timeout{30'000};  ///< for a request with all its retries
  /// `small` makes logs compact early and keeps few entities in memory.
  size_limits limits = size_limits::ordinary;
  /// Deliveries inside a partition share a log entry, as in production. Faults hit them either way.
  bool has_chains = false;
  flaky_providers flaky = flaky_providers::by_seed;
  /// The settings that the rules of all nodes see. They must outlive the cluster.
  const settings_source* settings = nullptr;
};

struct request_options {
  /// Without one, an entity of the market sees `unnamed_caller`, and any other the empty id.
  entity_id caller{};
  /// The machine whose node gets the request; 0: a random one each time.
  machine_number machine = 0;
  std::optional<std::uint64_t> expected_version;  ///< as the HTTP header If-Match
};

/// The response to a command that was sent with `test_cluster::send`.
class pending_response {
 public:
  bool arrived() const { return response_->has_value(); }

 private:
  friend class test_cluster;
  std::string name_;
  std::shared_ptr<std::optional<client_response>> response_ =
      std::make_shared<std::optional<client_response>>();
};

/// Names the messages that `test_cluster::hold` keeps back.
enum class held_messages : std::size_t {};

struct partition_status {
  machine_number leader = 0;  ///< 0: no node leads a majority
  std::vector<machine_number> voters;
  std::vector<machine_number> learners;
  std::uint64_t index = 0;  ///< the log index of the last membership change
};

class test_cluster {
 public:
  explicit test_cluster(const cluster_options& options = {});
  ~test_cluster();

  /// Adds an entity kind of the test. Call it before the cluster starts. All kinds of the product
  /// are registered already.
  void register_kind(const entity_kind& kind);
  /// Starts the nodes. The first request or fault does the same.
  void start_cluster();

  // -- requests -----------------------------------------------------------------------------------
  /// Sends a command and waits for the response. It is sent again with the same request id until
  /// the response is final, so it takes effect once.
  template <class Command>
  result<answer> execute(const entity_id& to, const Command& command,
                         const request_options& how = {}) {
    return wait(send(to, command, how));
  }
  /// The same in two steps, to have several commands at a time.
  template <class Command>
  pending_response send(const entity_id& to, const Command& command,
                        const request_options& how = {}) {
    return send_packed(to, request_mode::keyed, packed(command), how);
  }
  result<answer> wait(const pending_response& response);
  /// Sends a query and waits for the response. The read is linearizable.
  template <class Query>
  result<answer> query(const entity_id& to, const Query& what, const request_options& how = {}) {
    return wait(send_packed(to, request_mode::query, packed(what), how));
  }
  /// Sends a request to one node, without retries. Returns nothing if the node crashed before it
  /// answered.
  client_response send_once(machine_number to, resalehub::request_envelope request);
  /// Reads rows of an index through random nodes until one answers.
  std::vector<listed_row> list(const scan& request);

  // -- time ---------------------------------------------------------------------------------------
  void run_for(milliseconds time);
  /// Runs until the condition is true. `description` completes "not within the limit: ...".
  void run_until(std::string_view description, const std::function<bool()>& condition,
                 milliseconds limit = milliseconds{60'000});

  // -- faults of messages and actors: see kit/actor_fault.hpp -------------------------------------
  /// Throws `cluster_failure` with the reason if the fault can hit nothing.
  void inject(const actor_fault& fault);
  /// Keeps the messages back until `release`. They then arrive, however late it is.
  held_messages hold(const message_selector& message);
  void release(held_messages which);
  /// Refuses all messages to the entities of a kind for some time, also their timers and answers.
  void take_down(kind_prefix kind, milliseconds time);
  /// Kills the actor of an entity now. The entity must be in memory.
  void kill_entity(const entity_id& who);
  /// The node that leads the partition ends when the nth commit from now is made, before any client
  /// gets a response. It restarts after a second.
  void kill_partition_leader(keys::partition_number which, int nth_commit = 1);

  // -- faults of disks ----------------------------------------------------------------------------
  /// The nth sync or write from now fails once. The node exits and restarts after a second.
  void fail_disk(machine_number of, storage_step step, int nth = 1);
  void stall_disk(machine_number of, storage_step step, disk_stall how);
  void fill_disk(machine_number of, milliseconds time);
  /// Each sync of the log takes `delay` longer.
  void slow_disk(machine_number of, milliseconds delay, milliseconds time);
  /// No read or write finishes, from now on.
  void hang_disk(machine_number of, milliseconds time);

  // -- faults of clocks ---------------------------------------------------------------------------
  void move_clock(machine_number of, milliseconds by);
  void drift_clock(machine_number of, std::int64_t per_million);
  void freeze_clock(machine_number of);
  /// Sets the right time and ends the drift.
  void correct_clock(machine_number of);

  // -- faults of machines and the network ---------------------------------------------------------
  /// The node loses all unsynced data and restarts after `time`.
  void crash_machine(machine_number which, milliseconds time = milliseconds{1000});
  /// The same, but the node stays down until `start_machine`.
  void stop_machine(machine_number which);
  void start_machine(machine_number which);
  /// The process is suspended for `time` and then continues.
  void pause_machine(machine_number which, milliseconds time);
  /// The machine loses its disk. A new node joins the cluster in its place.
  void replace_machine(machine_number which);
  /// No messages pass between the two sets of machines, in either direction.
  void disconnect(machine_set some, machine_set others, milliseconds time);
  void cut_link(machine_number one, machine_number other, milliseconds time) {
    disconnect({one}, {other}, time);
  }
  void slow_links(machine_set some, machine_set others, milliseconds round_trip, milliseconds time);
  /// The links are silent for 2 s in every 5.
  void flap_links(machine_set some, machine_set others, milliseconds time);
  /// The process is suspended for 90 ms in every 100.
  void stutter_machine(machine_number which, milliseconds time);
  /// Stops the machines in `down`, advances all clocks by `days`, and restarts those machines.
  void pass_days(int days, machine_set down = {});
  /// Takes a backup of all that is committed. It serves the next restore only.
  simulated_backup back_up();
  /// Loses all machines, and starts a copy from the backup, `downtime` later. The sandboxes are
  /// turned back with it, unless `cluster().use_outside_providers()` has replaced them.
  void restore(const simulated_backup& backup, milliseconds downtime = {});
  /// Lets the copy replace the original, and waits until it agrees with the outside providers.
  void confirm_restore();
  /// Ends all faults, releases the held messages, and starts all machines.
  void end_faults();

  // -- membership and leaders ---------------------------------------------------------------------
  /// Starts a machine of `cluster_options::absent_machines`. Its node joins the cluster.
  void add_machine(machine_number which);
  /// Orders the cluster to move all replicas away from the machine.
  void drain_machine(machine_number which);
  /// Returns the state of the machine's node, with its reason.
  node_vitals health_of(machine_number which);
  std::vector<partition_status> partitions();
  keys::partition_number partition_of(const entity_id& who) const;
  machine_number leader_of(const entity_id& who);
  /// Moves the leadership of a partition and waits until that is done. The controller balances
  /// leaderships, so it may move it again later.
  void move_leadership(keys::partition_number which, machine_number to);

  // -- results ------------------------------------------------------------------------------------
  /// False while an injected fault has hit nothing. Check it at the end of each test.
  bool all_faults_happened() const { return interposer_.pending().empty(); }
  /// The seed and all injected faults with their times, for the message of a failing test.
  std::string fault_report() const;
  /// The latest commands with their events, the faults that hit them, and then `waiting_messages`.
  std::vector<message_record> messages() const;
  /// The deliveries and calls that have not ended, and the timers that are due within `time`.
  std::vector<message_record> waiting_messages(milliseconds time = {}) const;
  simulated_cluster& cluster() { return *cluster_; }
  interposer& faults() { return interposer_; }

 protected:
  [[noreturn]] void fail(std::string_view why) const;

 private:
  pending_response send_packed(const entity_id& to, request_mode mode, std::string body,
                               const request_options& how);
  void start_fault(fault_kind kind, machine_set some, machine_set others, milliseconds time,
                   std::int64_t strength = 0);
  void check_invariants() const;
  std::size_t add_fault(const actor_fault& fault);

  const cluster_options options_;
  trace log_;
  interposer interposer_;
  std::unique_ptr<simulated_cluster> cluster_;
  random_stream random_;
  std::uint64_t requests_ = 0;
  bool started_ = false;
};

}  // namespace resalehub::simulation
