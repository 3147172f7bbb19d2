#pragma once
/// Makes the faults of a `test_cluster` happen that hit messages, actors and single steps of a
/// disk. It stands between the nodes of a simulated cluster and their links, stores, entity kinds
/// and clients, counts the messages that pass, and changes those that an injected fault selects. No
/// production code knows of it. One thread.

#include <caf/actor_addr.hpp>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <caf/fwd.hpp>
#include "tests/simulation/kit/actor_fault.hpp"
#include "tests/simulation/kit/sequence_diagram.hpp"
#include "tests/simulation/kit/watched_kinds.hpp"
#include "tests/simulation/simulated_cluster.hpp"

namespace resalehub::simulation {

class interposed_node;
class interposed_links;

/// The steps in which a node uses its disk: it syncs new entries of the log, and it writes
/// committed entries to the state.
enum class storage_step : std::uint8_t { sync, write };
struct disk_stall {
  int nth = 1;  ///< the stall begins with this step, counted from now
  milliseconds time{1000};
};

/// The exception that an injected fault throws in a handler.
struct injected_failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class interposer : public request_gate, private decision_listener {
 public:
  interposer() : kinds_(*this) {}

  // -- setup --------------------------------------------------------------------------------------
  void add_kind(const entity_kind& kind) { kinds_.add(kind); }
  const entity_kind* kind(kind_prefix prefix) const { return kinds_.find(prefix); }
  /// To be given to the cluster, whose nodes then pass through this object.
  node_hooks hooks(bool has_chains = false, const settings_source* settings = nullptr);
  void set_cluster(simulated_cluster& cluster) { cluster_ = &cluster; }
  /// Returns 0 if no machine has this node.
  machine_number machine_of(node_number node) const;

  // -- faults -------------------------------------------------------------------------------------
  /// Returns why the fault can hit nothing, or an empty text.
  std::string find_obstacle(const actor_fault& fault) const;
  /// Returns the number of the fault.
  std::size_t inject(const actor_fault& fault);
  /// The fault hits nothing more, and the messages that it holds go on.
  void end_fault(std::size_t number);
  /// Returns false if no copy of a message was waiting for its release.
  bool release_copies(bool have_days_passed = false);
  bool has_copy_waiting_for_days() const;
  /// The leader's node ends when the partition makes its nth commit from now, before any response.
  void kill_partition_leader(keys::partition_number partition, int nth_commit);
  void stall_disk(machine_number machine, storage_step step, disk_stall how);
  /// Returns false if the entity is in memory nowhere.
  bool kill_entity(const entity_id& who);
  /// Ends the node at once and starts it again after a second.
  void end_node(machine_number machine, const std::string& why);
  /// Calls the function after the nth message from now that any actor handles.
  void after_messages(std::uint64_t nth, std::function<void()> what);
  /// Replaces each message between nodes by those that the function returns. Used to simulate nodes
  /// of other versions.
  using translation =
      std::function<std::vector<std::string>(machine_number from, machine_number to, std::string)>;
  void translate_messages(translation how) { translation_ = std::move(how); }
  void remove_pending();

  // -- results ------------------------------------------------------------------------------------
  /// Adds a line to the list of faults that happened.
  void record(const std::string& what);
  const std::vector<std::string>& happened() const { return happened_; }
  /// The faults that were injected and have hit nothing yet.
  std::vector<std::string> pending() const;
  /// The latest commands and faults, at most `recorded_messages_max`.
  const std::deque<message_record>& messages() const { return messages_; }
  static constexpr std::size_t recorded_messages_max = 4096;
  message_record make_record(const entity_id& from, const entity_id& to,
                             std::string_view type) const;
  void add_record(message_record record);
  bool has_hit(std::size_t fault) const { return faults_.at(fault).hits > 0; }
  /// Returns true while a fault keeps messages back for a time that the test chooses.
  bool is_blocking() const;
  /// The time of the latest decision, or at which a delayed or dropped message goes on.
  virtual_ns busy_until() const { return busy_until_; }
  /// How many messages the actors have handled.
  std::uint64_t messages_handled() const { return messages_handled_; }

  // -- called by the interposed nodes -------------------------------------------------------------
  /// A client's request reaches a node. Returns true if the interposer takes care of it or drops
  /// it.
  bool on_request(interposed_node& at, resalehub::request_envelope& request);
  bool may_chain(const resalehub::request_envelope& request) override;
  gate_verdict judge(const resalehub::request_envelope& request) override;

  enum class send_decision : std::uint8_t { send, taken, refused };
  struct outgoing_message {
    node_number to = 0;
    lane way = lane::urgent;
    std::string message;
  };
  send_decision on_send(interposed_links& by, const outgoing_message& what);
  std::vector<std::string> translated(const process& from, node_number to, std::string message);
  /// A message from another node arrives. Returns true if it must not be handled.
  bool on_arrival(process& at, node_number from, std::string_view message);

  void on_storage_step(process& at, storage_step step);
  void on_commit(process& at, const committed_entries& entries);

 private:
  struct injected_fault {
    actor_fault fault;
    int seen = 0;
    int hits = 0;
    bool has_ended = false;
    std::vector<std::function<void()>> parked =
        {};  ///< each sends a message that waits for its release

    bool wants(std::string_view type) const {
      return !has_ended && hits < fault.message.filter.times &&
             (fault.message.type.empty() || fault.message.type == type);
    }
  };
  struct partition_kill {
    keys::partition_number partition = 0;
    int commits_left = 0;
  };
  struct planned_stall {
    machine_number machine = 0;
    storage_step step = storage_step::sync;
    disk_stall how;
  };
  struct entity_actor_place {
    machine_number machine = 0;
    caf::actor_addr actor;
  };
  /// An exception to be thrown in one of a node's own actors.
  struct planned_exception {
    std::string actor_name;
    caf::actor_addr partition;  ///< the address, if the actor is that of a partition
    std::string why;
  };
  /// A reordered message, which waits for the next one on the same path.
  struct held_message {
    std::string path;
    std::function<void()> send;
  };

  void on_decision(const entity_id& who, std::string_view type, stage at) override;
  void on_decided(const context& ctx, std::string_view type,
                  const result<packed_decision>& made) override;
  void record_hit(const actor_fault& fault, const entity_id& from, const entity_id& to,
                  std::string_view type);
  bool selects(const message_selector& message, const entity_id& receiver) const;
  const actor_fault* find_fault_of(const resalehub::request_envelope& request, machine_number at);
  /// Calls `send` after the fault's delay, or at its release.
  void send_later(const actor_fault& fault, std::function<void()> send);
  void kill_before_decision(const entity_id& who);
  [[noreturn]] void throw_in_entity(const std::string& why);
  /// Counts a message for all faults that suit it, and returns the first one that hits it, or null.
  const actor_fault* find_fault(std::string_view type,
                                const std::function<bool(const actor_fault&)>& suits);
  bool suits_request(const actor_fault& fault, machine_number at,
                     const resalehub::request_envelope& request) const;
  void drop_request(interposed_node& at, const resalehub::request_envelope& request);
  void hold(std::string path, std::function<void()> send);
  void release(const std::string& path);
  planned_exception exception_for(process& at, std::string_view message, std::string why) const;
  void throw_planned_exception(process& at);
  bool is_loaded(const entity_actor_place& where) const;
  void kill(const entity_actor_place& who);

  watched_kinds kinds_;
  simulated_cluster* cluster_ = nullptr;
  translation translation_;
  std::vector<std::string> happened_;
  std::deque<message_record> messages_;
  virtual_ns busy_until_ = 0;
  int late_copies_ = 0;  ///< that have not arrived yet

  // Injected faults.
  std::deque<injected_fault> faults_;
  std::vector<partition_kill> partition_kills_;
  std::vector<planned_stall> stalls_;
  std::set<entity_id> kill_after_commit_;
  std::set<entity_id> kill_when_loaded_;
  std::set<machine_number> end_after_commit_;
  std::map<machine_number, planned_exception> exceptions_;
  std::map<std::uint64_t, held_message> held_;
  std::uint64_t next_held_ = 1;

  // What the cluster does.
  std::uint64_t messages_handled_ = 0;
  std::multimap<std::uint64_t, std::function<void()>> after_messages_;
  process* acting_ = nullptr;  ///< the process whose actor handles a message now; else null
  caf::actor_addr acting_actor_;
  std::string_view acting_name_;
  std::map<entity_id, entity_actor_place> loaded_;  ///< where each entity decided last
  std::map<keys::partition_number, machine_number> leaders_;
};

}  // namespace resalehub::simulation
