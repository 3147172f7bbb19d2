#pragma once
/// This node's replica of one partition: its member of the Raft group, and everything that the
/// member stores, applies and sends. Every partition actor owns one, also for a partition that this
/// node does not hold; then `has_raft_group()` is false. All calls come from that actor, and none
/// of them waits for a disk or the network.
///
/// A replica is created when a Raft message arrives for a member id that is newer than all earlier
/// ones of this node (`receive(raft_message_batch)`). The leader then sends it the state in a
/// snapshot.
///
/// Invariants: a member that a committed change has removed never votes or acknowledges again; if
/// its node gets the partition back, that is a new member. A replica whose rows are a mixture of
/// two states, because a snapshot has not arrived completely, never leads.

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "cluster/raft/raft_group.hpp"
#include "cluster/raft/snapshot_receiver.hpp"
#include "cluster/raft/snapshot_sender.hpp"
#include "storage/log_writer.hpp"

namespace resalehub {

/// Callbacks for the owner of a `replica`. They are called from within calls of `replica`.
class replica_owner {
 public:
  virtual ~replica_owner() = default;
  virtual void on_committed(std::uint64_t index) = 0;
  virtual void on_applied(std::uint64_t index) = 0;
  virtual void on_read_confirmed(const read_confirmation& read) = 0;  ///< answers `read_index`
  /// Called before a snapshot overwrites rows, and before the replica is deleted.
  virtual void on_rows_invalidated() = 0;
  /// Called when this replica leads and has applied everything that earlier leaders committed.
  virtual void on_started_leading() = 0;
  virtual void on_stopped_leading(const problem& why) = 0;
  virtual void on_leader_changed(const leader_hint& now) = 0;
  /// Called when the leader contradicts entries that this replica has committed. The replica has
  /// closed, and leaves its files as they are.
  virtual void on_conflict() {}
  /// Called when a comparison mark is committed. The applier calls the returned function, if it is
  /// set, while the rows are those after that entry.
  virtual std::function<void()> on_comparison_mark(std::uint64_t /*index*/) { return {}; }
};

struct replica_options {
  keys::partition_number partition;
  node_number node;  ///< the number of this node
  /// The nodes of the group's first voters, sorted. Other nodes need not know them.
  std::vector<node_number> founders;
  raft_timing timing;
  /// The log is compacted when the entries that raft-rs keeps in memory exceed this.
  std::uint64_t log_tail_bytes_max;
  std::size_t snapshot_chunk_bytes;
};

struct replica_ports {
  log_writer* writer;
  resalehub::applier* applier;
  const state_store* store;
  read_ports reader;
  const message_sender* sender;
  entropy_port* entropy;
  runtime_metrics* counters;
};

class replica {
 public:
  replica(const replica_options& options, const replica_ports& ports, replica_owner& owner);
  /// Continues from the stored log and the state store. Called once, before everything else.
  void open(stored_log stored);

  // -- inputs: call `process_ready` after one or several of them ----------------------------------
  void tick(election_pace pace = {});
  /// Sets for how many ticks the leader of `term` has been silent. Call it for a follower that
  /// stops or starts to get ticks.
  void set_leader_silence(std::uint64_t term, int ticks);
  /// Call when the log writer has synced the append with the number `ready`.
  void on_append_durable(std::uint64_t ready);
  /// Call when the applier has written entries or snapshot chunks, or has synced the state.
  void on_applied(const applied_notice& notice);
  void receive(const raft_message_batch& batch);
  void receive(snapshot_part part);
  void receive(const snapshot_acknowledgement& acknowledgement);
  /// Handles another node's report that a member was removed from the group. If it is the member of
  /// this replica, the replica is retired.
  void receive(const membership_ended& ended);
  void on_peer_disconnected(node_number peer);
  /// Proposes a log entry. Returns its index, or nothing if the group accepts none now (see
  /// raft_group).
  std::optional<std::uint64_t> propose(std::string_view bytes);
  /// Call this when the entry that was just proposed changes the results of searches.
  void mark_for_searches(std::uint64_t index) { search_mark_.index = index; }
  /// The mark is an entry without data that is not the first of its term.
  void propose_comparison_mark() { (void)propose({}); }
  /// Asks the group to confirm the leadership for a read. Returns false if it cannot do so now.
  bool read_index(std::uint64_t context);
  /// Carries out a command of the controller, unless the members have changed since it was sent.
  void change_members(const replica_command& command);
  /// The partitions of a node share one limit, and splits add partitions.
  void set_log_tail_bytes_max(std::uint64_t bytes) { options_.log_tail_bytes_max = bytes; }
  void transfer_leadership(member_number to);
  /// Starts a transfer if this leader waits for its own disk, while a majority of the voters has
  /// stored all its entries. Running requests get the error of a lost leader.
  void yield_to_faster_voter();
  /// Stops leading without a successor. Running requests get the same error.
  void step_down();
  /// Deletes log entries that the synced state contains. Keeps entries that an active member still
  /// lacks, unless the log has grown to four times its limit: then that member gets a snapshot.
  void compact_log();
  /// Asks the applier to write the committed entries now, instead of with its next regular round.
  void hurry_applier();

  /// Stores, sends and applies whatever the inputs have made ready.
  void process_ready();

  // -- questions ----------------------------------------------------------------------------------
  bool has_raft_group() const { return group_ != nullptr; }
  bool is_leader() const { return role_ == raft_role::leader; }
  /// Returns true while an append is not synced. `propose` then only adds to the queue.
  bool has_pending_appends() const { return pending_appends_ > 0; }
  /// Returns the shortest election timeout, as the last `tick` has stretched it.
  int election_ticks() const { return election_ticks_; }
  /// Returns true if lists may be read from this node's rows. Only a leader knows that its rows are
  /// complete.
  bool can_serve_scans() const { return leading_; }
  /// Returns the entry that must be applied before this replica answers a search. Returns nothing
  /// if it should answer none: it has no leader, or is behind.
  std::optional<std::uint64_t> entry_for_searches() const;
  std::uint64_t applied_index() const { return applied_; }
  std::uint64_t term() const { return known_leader_.term; }
  member_number member() const { return member_; }
  /// Returns nothing unless the group is idle: all entries are committed, and a leader has nothing
  /// to send but heartbeats. Otherwise returns the nodes that this member exchanges heartbeats
  /// with.
  std::optional<std::vector<node_number>> peers_if_idle() const;
  /// Returns true if this member has received nothing from a leader for long. It may have been
  /// removed without noticing, so its owner asks other nodes with a `membership_query`.
  bool has_lost_leader() const { return has_raft_group() && silent_ticks_ >= leader_lost_ticks; }
  /// Returns `membership_ended` if the member that another node asks about was removed. Returns
  /// nothing if the member still belongs to the group or this replica cannot tell.
  std::optional<membership_ended> answer_membership_query(const membership_query& query) const;
  /// Returns the group's members and their progress, for the controller; nothing if this replica
  /// does not lead.
  std::optional<group_report> make_group_report() const;
  /// Returns how far the log of each member is. Call it only on a leader.
  group_progress make_group_progress() const;
  /// Returns true if this replica leads, and has had entries for long without committing any.
  bool is_stalled() const {
    return is_leader() && stalled_ticks_ >= stalled_timeouts * options_.timing.election_ticks;
  }
  const membership& members() const { return members_.members; }
  std::uint64_t membership_log_index() const { return members_.index; }

 private:
  static constexpr int leader_lost_ticks = 100;
  static constexpr int stalled_timeouts = 10;  ///< in election timeouts
  /// After so many election timeouts without a leader, an election may need a slow peer.
  static constexpr int leaderless_timeouts = 4;

  void create_initial_group(stored_log& stored, applied_position& at);
  raft_group_options group_options(const applied_position& at) const;
  void restart_log_after(const applied_position& at, stored_log& stored);
  void write_log_reset(std::uint64_t ready, const log_reset& reset);
  void start_group(const stored_log& stored, const applied_position& at);
  void create_empty_replica(member_number as);
  void retire();
  void react_to(raft_finding finding, member_number sender);
  void drop_partition_rows();
  void install_snapshot(const snapshot_chunk& last);
  void process_one_ready(raft_ready ready);
  void send_raft_messages(raft_ready& ready);
  void persist_log_changes(raft_ready& ready);
  void apply_committed(raft_ready& ready);
  void update_role_and_leader(const raft_ready& ready);
  void start_leading_if_caught_up();
  void stop_leading();
  void choose_election_timeout(member_number leader);
  void close_failed_group();
  void close_group();

  replica_options options_;
  replica_ports ports_;
  replica_owner& owner_;
  std::unique_ptr<raft_group> group_;
  snapshot_sender snapshots_out_;
  snapshot_receiver snapshot_in_;
  member_number member_ = 0;  ///< this replica's member number; 0 without a replica
  /// This node's members with numbers up to this one were removed and never vote again.
  member_number retired_up_to_ = 0;
  stored_membership members_;
  hard_state hard_;
  raft_role role_ = raft_role::follower;
  leader_hint known_leader_;
  bool leading_ = false;   ///< the owner was notified that this replica leads
  int silent_ticks_ = 0;   ///< ticks since the last message from the leader
  int early_ticks_ = 0;    ///< by which this member's election may be too early for other voters
  int stalled_ticks_ = 0;  ///< ticks for which a leader has waited for its next commit
  search_mark search_mark_;
  int unapplied_mark_ticks_ = 0;  ///< ticks without progress of the applier towards `search_mark_`
  int pending_appends_ = 0;
  int election_ticks_ = options_.timing.election_ticks;
  int tick_remainder_ = 0;  ///< the group gets its next tick when this reaches `election_ticks_`
  /// Number of log appends that were pending when the Raft group was closed or restarted. Their
  /// completion is ignored.
  int stale_appends_ = 0;
  /// The end of the log at the last few ticks, the oldest first. Later entries, or their
  /// acknowledgements, may still be travelling between regions.
  std::deque<std::uint64_t> recent_log_ends_;
  std::uint64_t committed_ = 0;
  std::uint64_t hurried_ = 0;  ///< the applier was asked to hurry with the entries up to this one
  std::uint64_t applied_ = 0;
  std::uint64_t state_synced_ = 0;  ///< the state on disk contains all entries up to this one
  /// After an incomplete snapshot, the rows are inconsistent until this log index is applied.
  std::uint64_t inconsistent_until_ = 0;
  std::uint64_t newest_snapshot_ =
      0;                   ///< the same, but known before the applier has written a chunk
  bool retiring_ = false;  ///< a member's retirement is being synced; its rows still exist
  std::uint64_t pending_drops_ = 0;
};

}  // namespace resalehub
