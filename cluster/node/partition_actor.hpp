#pragma once
/// One partition on this node: its replica and, while the replica leads, the entities of the
/// partition. Every node has an actor for each partition, also for those that it does not hold. It
/// passes messages on to `replica` (Raft) and `entity_host` (entities) and connects the two: what
/// the host decides, the replica replicates.
///
/// Most messages only request a flush. The flush is processed after the messages that already wait
/// in the mailbox, so that one log entry and one round of responses cover all of them. With an
/// empty mailbox, the actor flushes at once.

#include <algorithm>
#include <atomic>
#include <caf/actor.hpp>
#include <caf/event_based_actor.hpp>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/host/entity_host.hpp"
#include "cluster/node/command_waves.hpp"
#include "cluster/node/health/replica_comparison.hpp"
#include "cluster/node/idle_partitions.hpp"
#include "cluster/node/moves/slot_receiver.hpp"
#include "cluster/node/moves/slot_sender.hpp"
#include "cluster/node/node_context.hpp"
#include "cluster/node/partition_backup.hpp"
#include "cluster/raft/replica.hpp"

namespace resalehub {

// -- messages -------------------------------------------------------------------------------------
// The actor also receives request_envelope and scan, the messages of other nodes about Raft groups
// (cluster/network/node_messages.hpp), and the reports of the log writer, the applier and the state
// reader.

struct partition_tick {};
/// The actor sends itself this message to propose its batch and send its responses.
struct partition_flush {};
/// Asks the partition to compact its log, however short that is.
struct log_compaction_request {};
struct peer_lost {
  node_number node;
};
/// Asks the partition to send a `partition_report` to the actor `by`.
struct partition_report_request {
  caf::actor by;
};
struct partition_report {
  keys::partition_number partition;
  bool has_replica;
  bool is_cacheable;  ///< the report stays true until the partition sends `idleness_change`
  /// The state of the Raft group; set only if this node leads the partition.
  std::optional<group_report> leads;
};
/// Sent to the peer router, and to the controller actor, which drops its cached report.
struct idleness_change {
  keys::partition_number partition;
  std::optional<idle_state> state;  ///< not set if the partition has work again
};
struct peer_membership_query {
  membership_query query;
  node_number by;
};

/// One attempt of a stopping node to hand over all its leaderships. Each partition actor adds
/// itself to the counters.
struct handover_progress {
  node_number successor = 0;  ///< the only node that may take over; 0: any
  std::atomic<std::uint32_t> answered{0};
  /// Partitions that this node still leads although another node could.
  std::atomic<std::uint32_t> leading{0};
};
struct handover_request {
  std::shared_ptr<handover_progress> progress;
};

class partition_actor : public caf::event_based_actor, private replica_owner {
 public:
  partition_actor(caf::actor_config& config, node_context& node, keys::partition_number number,
                  const std::vector<node_number>& founders);
  caf::behavior make_behavior() override;
  const char* name() const override { return "partition"; }
  void on_exit() override;

 private:
  /// A transfer of the leadership to another member. New requests wait until it has ended; the
  /// running ones are finished first.
  struct handover {
    member_number to;
    int ticks = 0;
    bool transfer_started = false;
  };

  caf::message_handler raft_behavior();
  void take_from_queue(request_envelope request);
  void start_next_wave();
  void accept(request_envelope request);
  void accept(scan request);
  void process_queued_requests();

  template <class Request>
  void wait_for_switch(Request request, std::vector<Request>& waiting);
  void retry_switching_requests();
  void accept_move_step(request_envelope request);
  void advance_move();

  void tick();
  void request_flush();
  void flush();
  void publish_entry_for_searches();
  void propose();
  void propose_batch_if_full();
  void confirm_leadership();
  bool is_proof_due() const;
  std::optional<idle_state> current_idle_state() const;
  void report_idleness();

  void execute_replica_command(const replica_command& command);
  void begin_shutdown_handover(handover_progress& progress);
  void hand_over_if_unwell();
  bool can_others_elect() const;
  /// Only a node with less harm than `harm_limit` may take over, and unless `only` is 0, no other.
  void hand_over_to_any_voter(const group_report& group, int harm_limit, node_number only = 0);
  int handover_ticks_max() const;
  void begin_leadership_transfer(member_number to);
  void transfer_leadership_if_drained();
  void cancel_handover();
  void send_partition_report(const caf::actor& by);

  // -- replica_owner ------------------------------------------------------------------------------
  void on_committed(std::uint64_t index) override {
    host_.on_committed(index);
    ticks_without_work_ = 0;
  }
  void on_applied(std::uint64_t index) override {
    host_.on_applied(index);
    backup_.on_applied(index);
  }
  void on_read_confirmed(const read_confirmation& read) override;
  void on_rows_invalidated() override {
    age_.invalidate();
    node_.searchable[number_] = false;
    comparison_.cancel();
  }
  std::function<void()> on_comparison_mark(std::uint64_t index) override {
    return comparison_.on_mark(index);
  }
  void on_started_leading() override;
  void on_stopped_leading(const problem& why) override;
  void on_leader_changed(const leader_hint& now) override;
  void on_conflict() override;

  /// Returns false for a follower whose disk is nearly full, because a leader's messages add
  /// entries to its log. A leader accepts messages: those of its followers add nothing. If the
  /// voters with space are no majority, all accept them: reads and the move to a new node need one.
  bool accepts_raft_messages() const {
    if (replica_.is_leader() || has_disk_space(node_.host, disk_space_level::critical)) return true;
    const auto health = node_.health();
    const auto& voters = replica_.members().voters;
    const auto full = std::ranges::count_if(voters, [&](member_number voter) {
      return health->ailment_of(node_of(voter)) == ailment::little_space;
    });
    return !voters.empty() && 2 * full >= std::ssize(voters);
  }
  bool accepts_requests() const {
    return host_.is_leading() && !handover_ && knows_the_time(node_.clock.state());
  }
  /// Returns true if a request that this leader cannot accept now may wait for it.
  bool may_hold(std::size_t held) const {
    return held < node_.limits.pending_requests_max && node_.clock.state() != clock_state::disputed;
  }
  problem why_not_held() const;

  node_context& node_;
  const keys::partition_number number_;
  /// The stored Raft log. The constructor reads it, before any actor can append to the log store.
  stored_log stored_;
  replica replica_;
  entity_host host_;
  command_waves waves_;
  steady_instant wave_started_at_;
  partition_backup backup_;
  replica_comparison comparison_;
  slot_receiver receiver_;
  std::optional<slot_sender> sender_;  ///< set while this node leads the source of a move
  std::uint64_t map_version_ = 0;      ///< the latest map on which this leader has acted
  /// Requests that wait because their slots are switching to another partition.
  std::vector<request_envelope> switching_requests_;
  std::vector<scan> switching_scans_;
  replica_age_prover age_{number_, node_.ages};
  bool flush_requested_ = false;
  std::string unproposed_;  ///< a batch that the group did not accept yet
  /// The id of the next Raft ReadIndex request. It starts at a random number, so that ids do not
  /// repeat after a restart.
  std::uint64_t next_read_context_;
  /// The requests that wait for a proof of leadership, by the id of their ReadIndex request.
  std::map<std::uint64_t, std::vector<std::uint64_t>> unconfirmed_reads_;
  bool is_proof_running_ = false;
  bool had_active_requests_ = false;  ///< at the previous tick
  bool is_stalled_ = false;           ///< the metric `stalled_leaders` counts this partition
  std::optional<handover> handover_;
  /// Requests that wait until this or another node leads.
  std::deque<request_envelope> held_requests_;
  std::deque<scan> held_scans_;
  std::uint64_t requests_since_report_ = 0;
  std::size_t memory_shares_ = 0;  ///< `led_with_slots`, when the host last got its budget
  int leaderless_ticks_ = 0;
  int badly_linked_ticks_ = 0;
  int ticks_without_work_ = 0;      ///< counted up to the election timeout
  std::optional<idle_state> idle_;  ///< as it was last reported
  /// Orders the constructor before `make_behavior`, which runs on another thread. CAF does so, too,
  /// but the thread sanitizer cannot see that.
  std::atomic<bool> constructed_{false};
};

}  // namespace resalehub

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::request_envelope)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::scan)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::partition_tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::partition_flush)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::idleness_change)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::leader_silence)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::durable_append_notice)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::applied_notice)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::finished_read)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::log_compaction_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::peer_lost)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::partition_report_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::partition_report)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::peer_membership_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::handover_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::raft_message_batch)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::membership_ended)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::snapshot_part)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::snapshot_acknowledgement)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::replica_command)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::replica_checksum)
