#pragma once
/// One member of a Raft group: the interface to the consensus library raft-rs (rust/raft.h).
/// `replica` owns one and calls it on its partition's actor. It has no thread, clock, random
/// numbers or disk of its own, so the same calls always give the same results.
///
/// One round: call inputs (`tick`, `step`, `propose`, `read_index`), then `take_ready` once; store,
/// send and apply what it returns; report back with `confirm_persisted` and `confirm_applied`.
/// Messages that promise something to be durable are returned only after `confirm_persisted` has
/// confirmed it. If the library finds a broken invariant, only this group stops, and `failure`
/// tells why.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "cluster/network/membership.hpp"
#include "storage/log_store.hpp"

namespace resalehub {

/// Raft's timeouts in ticks, which must be equal on all nodes. `cluster.tick_ms` is the length of a
/// tick.
struct raft_timing {
  int election_ticks;   ///< the shortest election timeout; the longest is 2 * election_ticks - 1
  int heartbeat_ticks;  ///< ticks between two heartbeats of a leader
};

/// The shortest election timeout that suits the measured round trips, in ticks. With 0,
/// `raft_timing::election_ticks` holds.
struct election_pace {
  int usual_ticks = 0;    ///< for the peers that are well
  int longest_ticks = 0;  ///< for all peers
};

struct raft_group_options {
  /// The group's number; used only in error texts and to vary election timeouts.
  group_number group = 0;
  member_number member;
  /// The members after the applied entry. Empty for a replica that a leader has just added: it
  /// accepts no log entries and asks for a snapshot, which contains the members.
  membership members;
  /// Term of the entry at the applied index; 0 if the log contains that entry.
  std::uint64_t applied_term = 0;
  raft_timing timing;
  /// `propose` refuses entries while this many bytes are not committed.
  std::uint64_t uncommitted_bytes_max = 32u << 20;
};

enum class snapshot_outcome : std::uint8_t { arrived, failed };

enum class raft_role : std::uint8_t { follower, candidate, pre_candidate, leader };

/// The signs that the disk of a member was put back to an earlier state.
enum class raft_finding : std::uint8_t {
  nothing,
  own_entries_lost,     ///< this member lacks entries that it has acknowledged
  sender_entries_lost,  ///< the same for the sender: call `forget_progress`
  conflict,             ///< a leader has other entries than those that this member has committed
};

struct raft_message {
  member_number to;
  std::string bytes;  ///< the message, as raft-rs has encoded it
};

/// Confirms that this member led when `read_index(context)` was called. The read may be answered
/// from any state that has applied `index`.
struct read_confirmation {
  std::uint64_t index;
  std::uint64_t context;
};

/// A leader's information about another member.
struct member_progress {
  member_number member = 0;
  std::uint64_t matched = 0;  ///< the member's log equals the leader's up to this index
  bool active = false;        ///< the member sent a message within the last election timeout
  bool awaits_snapshot = false;
};

struct raft_ready {
  /// Pass this number to `confirm_persisted` when the entries and the hard state are stored; 0 if
  /// there is nothing to store.
  std::uint64_t number = 0;
  bool must_persist = false;  ///< there are `entries` or a `hard` state to store
  std::vector<log_entry> entries;
  /// The term, vote and commit index. Store them in one batch with `entries`: a later election
  /// relies on the commit index that was stored with the entries. Not set if only the commit index
  /// has changed.
  std::optional<hard_state> hard;
  std::vector<raft_message> messages;  ///< messages to send without waiting for the disk
  /// The newly committed entries in log order, including those without data.
  std::vector<log_entry> committed;
  std::optional<membership> members;  ///< the new members, if a committed entry changed them
  /// Send each of these members a snapshot, then call `report_snapshot`. They lack entries that
  /// this log no longer contains.
  std::vector<member_number> need_snapshot;
  std::vector<read_confirmation> reads;
  raft_role role = raft_role::follower;
  member_number leader = 0;  ///< the current leader; 0 if it is unknown
  std::uint64_t term = 0;
  std::uint64_t commit = 0;
};

/// Returns false for entries that raft-rs wrote for itself: after elections and for changes of the
/// members.
inline bool carries_writes(const log_entry& entry) {
  return entry.type == 0 && entry.data && !entry.data->empty();
}

/// Returns true if a snapshot has replaced the state and the log does not contain the snapshot's
/// last entry. The caller then has to reset the log store to `applied` before it stores anything
/// else. If the log does contain that entry, it stays: this member may have acknowledged the
/// entries after it to a leader.
bool log_needs_reset(const raft_group_options& options, const stored_log& stored,
                     std::uint64_t applied);

/// Returns the term, vote and commit index of a log that was reset to continue after a snapshot. In
/// a term that the log did not know before, this member has not voted.
hard_state hard_state_after_snapshot(const hard_state& before, const applied_position& at);

class raft_group {
 public:
  /// Continues from what the log store (`stored`) and the state store (up to entry `applied`) have.
  /// Fails if the two contradict each other.
  static result<std::unique_ptr<raft_group>> start(const raft_group_options& options,
                                                   const stored_log& stored, std::uint64_t applied);
  virtual ~raft_group() = default;

  // -- inputs -------------------------------------------------------------------------------------
  virtual void tick() = 0;
  /// Call this in place of some ticks to stretch the election timeout, which raft-rs cannot change.
  virtual void tick_heartbeats() = 0;
  /// Starts an election at once. Used for a group with one member, which need not wait for the
  /// election timeout.
  virtual void campaign() = 0;
  /// Lets a leader send its commit index now, instead of with the next entries or heartbeat.
  virtual void announce_commit() = 0;
  /// Handles a message from another member. Invalid messages are dropped.
  virtual raft_finding step(std::string_view message) = 0;
  /// Returns the new entry's index, or nothing if this member does not lead, is transferring its
  /// leadership, or has too many uncommitted bytes.
  virtual std::optional<std::uint64_t> propose(std::string_view data) = 0;
  /// Asks for a `read_confirmation`. Returns false if no leader could give one now: try again at
  /// the next tick. A context must never repeat, not even after a restart of the node.
  virtual bool read_index(std::uint64_t context) = 0;
  /// Sets how long this member waits for a silent leader before it starts an election. The value is
  /// clamped to the range that `raft_timing` allows and holds until the next call.
  virtual void set_election_ticks(int ticks) = 0;
  /// Sets for how many ticks a follower has received nothing from its leader.
  virtual void set_silent_ticks(int ticks) = 0;

  // -- membership and leadership ------------------------------------------------------------------
  /// Proposes a new set of voters and learners (`outgoing` must be empty). If more than one voter
  /// changes, the group passes through a joint configuration by itself. Returns false if this
  /// member does not lead, another change is in progress, nothing was committed in its term yet, or
  /// nothing would change.
  ///
  /// A leader that removes itself becomes a follower. Its replica must keep answering until another
  /// member leads: the others may not know yet that the change was committed.
  virtual bool change_members(const membership& wanted) = 0;
  /// Asks a voter to start an election at once. This may fail, see `is_transferring_leadership`.
  virtual void transfer_leadership(member_number to) = 0;
  /// Makes a leader a follower. The other voters elect a new one after their timeout.
  virtual void step_down() = 0;
  /// Returns true until the other member leads or an election timeout has passed.
  virtual bool is_transferring_leadership() const = 0;
  /// Reports whether a snapshot has reached a member that was in `need_snapshot`. The group then
  /// continues with log entries, or asks for another snapshot.
  virtual void report_snapshot(member_number to, snapshot_outcome outcome) = 0;
  /// Reports that messages to this member may have been lost, so that the group finds out which
  /// entries the member has.
  virtual void report_unreachable(member_number member) = 0;
  /// Forgets which entries the member has acknowledged, so that it gets the missing ones again.
  virtual void forget_progress(member_number member) = 0;

  // -- outputs ------------------------------------------------------------------------------------
  virtual bool has_ready() = 0;
  virtual raft_ready take_ready() = 0;
  /// Reports that everything is durable that was returned by `take_ready` up to this
  /// `raft_ready::number`. Returns the next `raft_ready`, with the messages that had to wait for
  /// that.
  virtual raft_ready confirm_persisted(std::uint64_t number) = 0;
  virtual void confirm_applied(std::uint64_t index) = 0;
  /// Drops the entries up to `index` from memory. Returns false if they are not applied yet.
  virtual bool compact(std::uint64_t index) = 0;

  // -- state --------------------------------------------------------------------------------------
  virtual bool is_leader() const = 0;
  virtual std::uint64_t term() const = 0;
  /// Returns the term of the entry at `index`, or 0 if the log lacks that entry.
  virtual std::uint64_t term_of(std::uint64_t index) const = 0;
  virtual std::uint64_t last_index() const = 0;
  /// The members after the last entry that was returned as committed.
  virtual membership members() const = 0;
  /// Returns the progress of the other members; empty if this member does not lead.
  virtual std::vector<member_progress> progress() const = 0;
  virtual std::uint64_t log_bytes() const = 0;  ///< memory used by entries that are not compacted
  /// Returns the broken invariant, or an empty string. After a failure all other calls do nothing.
  virtual const std::string& failure() const = 0;
};

}  // namespace resalehub
