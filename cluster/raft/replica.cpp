#include "cluster/raft/replica.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "base/bug.hpp"
#include "base/check.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/log.hpp"
#include "cluster/raft/election.hpp"

namespace resalehub {
namespace {

/// A member that lacks at most this many entries, besides those in transit, counts as caught up.
constexpr std::uint64_t caught_up_entries = 64;

/// Raft messages to one member travel together up to this size. A larger one travels alone.
constexpr std::size_t raft_batch_bytes_max = 1u << 20;

/// Every group begins as if its log had one entry that named the first members. That entry is not
/// stored, so the log never reaches back to the beginning. Every later member therefore starts from
/// a snapshot, which contains the list of members.
constexpr applied_position first_position{.index = 1, .term = 1};

/// The number under which the log writer reports that a member's retirement is durable.
constexpr std::uint64_t retirement_ready = 1;

}  // namespace

replica::replica(const replica_options& options, const replica_ports& ports, replica_owner& owner)
    : options_(options),
      ports_(ports),
      owner_(owner),
      snapshots_out_(options.partition, *ports.store, ports.reader, *ports.sender, *ports.entropy,
                     [this](member_number to, snapshot_outcome outcome) {
                       if (group_) group_->report_snapshot(to, outcome);
                     }),
      snapshot_in_(*ports.sender, *ports.applier) {
  known_leader_.partition = options_.partition;
}

// -- start ----------------------------------------------------------------------------------------

void replica::open(stored_log stored) {
  auto at = ports_.store->applied(options_.partition);
  if (const auto bytes = ports_.store->members(options_.partition); !bytes.empty())
    check(unpack(bytes, members_), "stored members can be read");
  member_ = stored.member;
  retired_up_to_ = stored.retired_up_to;
  const auto first = make_member_number(options_.node, 1);
  const bool only_member_so_far = retired_up_to_ == 0 && (member_ == 0 || member_ == first);
  const bool is_founder = std::ranges::binary_search(options_.founders, options_.node);
  if (is_founder && only_member_so_far &&
      std::max(at.index, stored.compacted_index) <= first_position.index)
    create_initial_group(stored, at);
  if (member_ == 0) {
    // The node ended after a member was retired and before its rows were deleted.
    if (at.index > 0 || at.inconsistent_until > 0) drop_partition_rows();
    return;
  }
  if (log_needs_reset(group_options(at), stored, at.index)) restart_log_after(at, stored);
  if (has_bug(bug::hard_state_dropped)) stored.hard.term = stored.hard.vote = 0;
  if (has_bug(bug::entry_skipped) && at.index < stored.hard.commit) ++at.index;
  hard_ = stored.hard;
  inconsistent_until_ = at.inconsistent_until;
  start_group(stored, at);
}

/// Creates the group with its founders as voters; each of them writes the same first state. A crash
/// may have lost the log or the state, so each is written only if it is missing.
void replica::create_initial_group(stored_log& stored, applied_position& at) {
  if (stored.compacted_index == 0) {
    member_ = make_member_number(options_.node, 1);
    restart_log_after(first_position, stored);
  }
  if (at.index > 0) return;
  at = first_position;
  members_ = {.members = {}, .index = first_position.index};
  for (const auto node : options_.founders)
    members_.members.voters.push_back(make_member_number(node, 1));
  ports_.applier->submit(committed_entries{.partition = options_.partition,
                                           .index = first_position.index,
                                           .term = first_position.term,
                                           .lists = {},
                                           .members = packed(members_)});
}

raft_group_options replica::group_options(const applied_position& at) const {
  return {.group = options_.partition,
          .member = member_,
          .members = members_.members,
          .applied_term = at.term,
          .timing = options_.timing};
}

/// Replaces the log by an empty one that continues after entry `at`, in `stored` and on disk.
void replica::restart_log_after(const applied_position& at, stored_log& stored) {
  stored = {.member = member_,
            .retired_up_to = retired_up_to_,
            .hard = hard_state_after_snapshot(stored.hard, at),
            .compacted_index = at.index,
            .compacted_term = at.term,
            .entries = {}};
  write_log_reset(0, {.member = member_,
                      .retired_up_to = retired_up_to_,
                      .compacted_index = at.index,
                      .compacted_term = at.term,
                      .hard = stored.hard});
}

/// Replaces the log on disk by an empty one. The log writer reports the number `ready` when that is
/// durable; with 0 it reports nothing.
void replica::write_log_reset(std::uint64_t ready, const log_reset& reset) {
  ports_.writer->submit({.group = options_.partition,
                         .ready = ready,
                         .entries = {},
                         .hard = {},
                         .compact_until = {},
                         .reset = reset});
}

void replica::start_group(const stored_log& stored, const applied_position& at) {
  auto started = raft_group::start(group_options(at), stored, at.index);
  role_ = raft_role::follower;
  committed_ = hurried_ = applied_ = state_synced_ = at.index;
  silent_ticks_ = 0;
  if (!started) {
    // The state is older than the log allows, so the disk has lost writes that it had synced. The
    // exception ends the node; the other nodes have the lost entries.
    log_event(log_level::error, "raft_group_start_failed",
              {{"partition", options_.partition}, {"why", started.problem().detail}});
    throw std::runtime_error(started.problem().detail);
  }
  group_ = std::move(*started);
  recent_log_ends_ = {group_->last_index()};
  choose_election_timeout(0);
  const auto& voters = members_.members.voters;
  if (!members_.members.is_joint_consensus() && voters.size() == 1 && voters.front() == member_)
    group_->campaign();
}

// -- members of this node come and go -------------------------------------------------------------

/// Starts an empty replica for a member that a leader has added on this node. Its state and the
/// list of members come with a snapshot (started by `send` on the leader's side,
/// `receive(snapshot_part)` here).
void replica::create_empty_replica(member_number as) {
  member_ = as;
  members_ = {};
  hard_ = {};
  inconsistent_until_ = 0;
  const log_reset empty{.member = member_,
                        .retired_up_to = retired_up_to_,
                        .compacted_index = 0,
                        .compacted_term = 0,
                        .hard = {}};
  write_log_reset(0, empty);
  start_group({.member = member_,
               .retired_up_to = retired_up_to_,
               .hard = {},
               .compacted_index = 0,
               .compacted_term = 0,
               .entries = {}},
              {});
}

/// Retires this member for good. Only its number is kept, so that the member never acts again. Its
/// rows are deleted after the log writer has synced the retirement: a log without its state could
/// not be opened again.
void replica::retire() {
  log_event(log_level::info, "replica_retired", {{"partition", options_.partition}});
  close_group();
  retired_up_to_ = std::max(retired_up_to_, std::exchange(member_, 0));
  members_ = {};
  retiring_ = true;
  write_log_reset(retirement_ready, {.member = 0,
                                     .retired_up_to = retired_up_to_,
                                     .compacted_index = 0,
                                     .compacted_term = 0,
                                     .hard = {}});
}

void replica::drop_partition_rows() {
  retiring_ = false;
  members_ = {};
  if (has_bug(bug::retired_keeps_rows)) return;
  ports_.applier->drop_partition(options_.partition);
  ++pending_drops_;
}

/// Called when raft-rs has found a broken invariant. Closes the replica until the node restarts.
void replica::close_failed_group() {
  log_event(log_level::error, "raft_group_failed",
            {{"partition", options_.partition}, {"why", group_->failure()}});
  close_group();
}

void replica::close_group() {
  owner_.on_rows_invalidated();
  snapshot_in_.abort();
  group_.reset();
  stale_appends_ += std::exchange(pending_appends_, 0);
  role_ = raft_role::follower;
  stop_leading();
  if (std::exchange(known_leader_.node, 0) != 0) owner_.on_leader_changed(known_leader_);
}

// -- inputs ---------------------------------------------------------------------------------------

void replica::tick(election_pace pace) {
  if (!group_) return;
  snapshots_out_.tick();
  silent_ticks_ = is_leader() ? 0 : silent_ticks_ + 1;
  unapplied_mark_ticks_ = applied_ < search_mark_.index ? unapplied_mark_ticks_ + 1 : 0;
  stalled_ticks_ = is_leader() && committed_ < group_->last_index() ? stalled_ticks_ + 1 : 0;
  const auto shortest = options_.timing.election_ticks;
  const bool needs_all =
      (is_leader() && !leading_) || silent_ticks_ > leaderless_timeouts * shortest;
  election_ticks_ = std::max(shortest, needs_all ? pace.longest_ticks : pace.usual_ticks);
  tick_remainder_ += shortest;
  if (tick_remainder_ < election_ticks_) return group_->tick_heartbeats();
  tick_remainder_ %= election_ticks_;
  group_->tick();
  // Voters that do not miss the leader yet ignore an early election, so repeat it once.
  if (role_ == raft_role::pre_candidate && early_ticks_ > 0 && --early_ticks_ == 0)
    group_->campaign();
  recent_log_ends_.push_back(group_->last_index());
  if (std::ssize(recent_log_ends_) > options_.timing.election_ticks / 2 + 1)
    recent_log_ends_.pop_front();
}

void replica::set_leader_silence(std::uint64_t term, int ticks) {
  if (!group_ || role_ != raft_role::follower || term != group_->term()) return;
  group_->set_silent_ticks(ticks * options_.timing.election_ticks / election_ticks_);
  silent_ticks_ = ticks;
  early_ticks_ = 0;
}

void replica::on_append_durable(std::uint64_t ready) {
  if (stale_appends_ > 0 && !has_bug(bug::stale_append_counted)) {
    --stale_appends_;
    return;
  }
  if (retiring_) return drop_partition_rows();
  check(pending_appends_ > 0, "an append becomes durable once");
  --pending_appends_;
  if (group_ && !snapshot_in_.is_complete()) process_one_ready(group_->confirm_persisted(ready));
}

void replica::receive(const raft_message_batch& batch) {
  if (node_of(batch.to) != options_.node) return;
  if (batch.to <= retired_up_to_ && !has_bug(bug::retired_member_returns)) return;
  if (batch.to != member_) {
    if (batch.to < member_) return;
    if (member_ != 0) retire();
    if (retiring_) return;  // the leader will repeat the message
    create_empty_replica(batch.to);
  }
  // While the last chunk of a snapshot is being written, the old log must not acknowledge anything:
  // it is about to be replaced.
  if (!group_ || snapshot_in_.is_complete()) return;
  // Only messages of the leader reset `silent_ticks_`: other members that were removed keep
  // sending, too.
  if (node_of(batch.from) == known_leader_.node) silent_ticks_ = early_ticks_ = 0;
  if (batch.mark) search_mark_ = std::max(search_mark_, *batch.mark);
  for (const auto& step : batch.steps)
    if (group_) react_to(group_->step(step), batch.from);
}

void replica::react_to(raft_finding finding, member_number sender) {
  if (finding == raft_finding::own_entries_lost) {
    count(ports_.counters, &runtime_metrics::entry_losses);
    log_event(log_level::warning, "entries_lost",
              {{"partition", options_.partition},
               {"detail",
                "This node lacks entries that it has acknowledged, as after a rollback of its "
                "disk. The leader sends them again."}});
  } else if (finding == raft_finding::sender_entries_lost && !has_bug(bug::lost_entries_ignored)) {
    log_event(log_level::warning, "follower_lost_entries",
              {{"partition", options_.partition}, {"node", node_of(sender)}});
    group_->forget_progress(sender);
  } else if (finding == raft_finding::conflict) {
    log_event(log_level::error, "entries_conflict",
              {{"partition", options_.partition},
               {"committed", committed_},
               {"leader", node_of(sender)}});
    close_group();
    owner_.on_conflict();
  }
}

/// Passes a chunk of a snapshot to the applier. When the last one is written, `on_applied` calls
/// `install_snapshot`.
void replica::receive(snapshot_part part) {
  // Entries that earlier messages have committed must not reach the applier after the last chunk.
  process_ready();
  if (!group_ || part.to != member_)
    return snapshot_receiver::send_outcome(*ports_.sender, part, snapshot_outcome::failed);
  if (snapshot_in_.is_complete()) return;  // the received snapshot is about to be installed
  const auto& as_of = part.chunk.as_of;
  const bool log_has_it = group_->term_of(as_of.index) == as_of.term;
  if (log_has_it && !has_bug(bug::snapshot_over_newer)) {
    snapshot_in_.abort();
    return snapshot_receiver::send_outcome(*ports_.sender, part, snapshot_outcome::arrived);
  }
  owner_.on_rows_invalidated();
  newest_snapshot_ = std::max(newest_snapshot_, as_of.index);
  snapshot_in_.receive(std::move(part), committed_);
}

void replica::receive(const snapshot_acknowledgement& acknowledgement) {
  snapshots_out_.receive(acknowledgement);
}

void replica::receive(const membership_ended& ended) {
  if (member_ != 0 && ended.member == member_) retire();
}

/// The queried member was removed if this replica has applied the entry that added the member, and
/// does not list the member any more. There is no answer while this replica knows no leader: the
/// other members may still need the removed member's vote to elect one.
std::optional<membership_ended> replica::answer_membership_query(
    const membership_query& query) const {
  if (!group_ || known_leader_.node == 0 || committed_ < added_index_of(query.member))
    return std::nullopt;
  if (members_.members.has_member(query.member)) return std::nullopt;
  return membership_ended{.partition = options_.partition, .member = query.member};
}

/// A connection that closes right after a message of the leader suggests that its process has
/// ended. So a follower skips most of its election timeout; all skip the same part and keep their
/// order. If only this connection broke, the other voters still reach the leader and ignore the
/// pre-vote.
void replica::on_peer_disconnected(node_number peer) {
  if (!group_) return;
  if (peer == known_leader_.node && silent_ticks_ <= options_.timing.heartbeat_ticks)
    for (; early_ticks_ < options_.timing.election_ticks - 1; ++early_ticks_) group_->tick();
  if (!is_leader()) return;
  snapshots_out_.on_peer_disconnected(peer);
  for (const auto* list : {&members_.members.voters, &members_.members.learners})
    for (const auto member : *list)
      if (node_of(member) == peer) group_->report_unreachable(member);
}

void replica::on_applied(const applied_notice& notice) {
  if (pending_drops_ > 0 || !group_) snapshot_in_.ignore_written_chunks(notice.chunks);
  if (pending_drops_ > 0) {
    // While this node's previous replica is being deleted, the applier's notices describe its rows.
    if (notice.state_synced && notice.index == 0) --pending_drops_;
    return;
  }
  if (!group_) return;
  inconsistent_until_ = notice.inconsistent_until;
  if (notice.chunks > 0 && snapshot_in_.on_chunks_written(notice.chunks))
    return install_snapshot(snapshot_in_.newest_chunk());
  if (notice.index > applied_) {
    applied_ = notice.index;
    unapplied_mark_ticks_ = 0;
    group_->confirm_applied(applied_);
    owner_.on_applied(applied_);
    start_leading_if_caught_up();
  }
  const bool state_synced = notice.state_synced || has_bug(bug::log_compacted_too_early);
  if (!state_synced || notice.index <= state_synced_) return;
  state_synced_ = notice.index;
  if (group_->log_bytes() > options_.log_tail_bytes_max) compact_log();
}

/// Called when all chunks of a snapshot are written. Restarts the Raft group from the snapshot,
/// with an empty log that continues after it.
void replica::install_snapshot(const snapshot_chunk& last) {
  if (!has_bug(bug::snapshot_without_members))
    check(unpack(last.members, members_), "the members in a snapshot can be read");
  stale_appends_ += std::exchange(pending_appends_, 0);
  stored_log stored{};
  stored.hard = hard_;
  restart_log_after(last.as_of, stored);
  hard_ = stored.hard;
  inconsistent_until_ = 0;
  count(ports_.counters, &runtime_metrics::snapshots_received);
  snapshot_in_.finish();
  start_group(stored, last.as_of);
}

void replica::compact_log() {
  if (!group_) return;
  auto until = state_synced_;
  // A member that receives a snapshot needs the entries after it, or it needs another snapshot.
  if (is_leader() && group_->log_bytes() <= 4 * options_.log_tail_bytes_max)
    for (const auto& other : group_->progress())
      if (other.active) until = std::min(until, other.awaits_snapshot ? 0 : other.matched);
  const auto term = group_->term_of(until);
  if (term != 0 && group_->compact(until))
    ports_.writer->submit(
        {.group = options_.partition,
         .ready = 0,
         .entries = {},
         .hard = {},
         .compact_until = log_entry{.index = until, .term = term, .type = 0, .data = {}},
         .reset = {}});
}

std::optional<std::uint64_t> replica::propose(std::string_view bytes) {
  return group_ ? group_->propose(bytes) : std::nullopt;
}

bool replica::read_index(std::uint64_t context) { return group_ && group_->read_index(context); }

void replica::transfer_leadership(member_number to) {
  if (group_ && is_leader()) group_->transfer_leadership(to);
}

void replica::yield_to_faster_voter() {
  if (!is_leader() || !has_pending_appends() || group_->is_transferring_leadership()) return;
  std::vector<member_number> faster;
  for (const auto& other : group_->progress())
    if (other.active && other.matched == group_->last_index() && members().is_voter(other.member))
      faster.push_back(other.member);
  // The successor must win without this member, which cannot store a vote.
  if (2 * faster.size() > members().voters.size())
    group_->transfer_leadership(faster[options_.partition % faster.size()]);
}

void replica::step_down() {
  if (is_leader()) group_->step_down();
}

/// Proposes new members to the group. New learners get a member id here. When the change is
/// committed, the group sends them Raft messages, and the first message creates the replica on
/// their node (`receive(raft_message_batch)`).
void replica::change_members(const replica_command& command) {
  if (!group_ || !is_leader() || command.index != members_.index) return;
  membership wanted{.voters = command.voters, .learners = command.learners, .outgoing = {}};
  const auto added_index = group_->last_index() + 1;
  if (!command.added.empty() && added_index > added_index_max) return;
  for (const auto node : command.added)
    wanted.learners.push_back(make_member_number(node, added_index));
  std::sort(wanted.voters.begin(), wanted.voters.end());
  std::sort(wanted.learners.begin(), wanted.learners.end());
  // A leader does not remove itself: the controller moves the leadership first.
  if (wanted.is_voter(member_)) (void)group_->change_members(wanted);
}

// -- what the group has made ready ----------------------------------------------------------------

void replica::process_ready() {
  while (group_ && group_->has_ready()) process_one_ready(group_->take_ready());
  if (group_ && !group_->failure().empty()) close_failed_group();  // the loop skips a failed group
}

void replica::process_one_ready(raft_ready ready) {
  if (!group_->failure().empty()) return close_failed_group();
  send_raft_messages(ready);
  persist_log_changes(ready);
  update_role_and_leader(ready);
  apply_committed(ready);
  for (const auto& read : ready.reads) owner_.on_read_confirmed(read);
  if (has_bug(bug::acknowledged_unsynced) && ready.must_persist && group_)
    process_one_ready(group_->confirm_persisted(ready.number));
}

void replica::send_raft_messages(raft_ready& ready) {
  std::size_t first = 0;
  while (first < ready.messages.size()) {
    raft_message_batch batch{.partition = options_.partition,
                             .from = member_,
                             .to = ready.messages[first].to,
                             .steps = {}};
    if (leading_) batch.mark = search_mark_;
    std::size_t next = first;
    std::size_t bytes = 0;
    for (; next < ready.messages.size() && ready.messages[next].to == batch.to; ++next) {
      bytes += ready.messages[next].bytes.size();
      if (next > first && bytes > raft_batch_bytes_max) break;
      batch.steps.push_back(std::move(ready.messages[next].bytes));
    }
    if (!ports_.sender->send(node_of(batch.to), lane::urgent, batch))
      group_->report_unreachable(batch.to);
    first = next;
  }
  for (const auto to : ready.need_snapshot) {
    // A replica that has received only a part of a snapshot has no consistent state to send. The
    // group asks again after a heartbeat.
    if (applied_ < inconsistent_until_) group_->report_snapshot(to, snapshot_outcome::failed);
    else if (!snapshots_out_.is_sending_to(to))
      snapshots_out_.begin(member_, to, options_.snapshot_chunk_bytes);
  }
}

/// Submits the entries to the log writer. When they are synced, `on_append_durable` is called.
void replica::persist_log_changes(raft_ready& ready) {
  if (!ready.must_persist) return;
  if (ready.hard) hard_ = *ready.hard;
  ++pending_appends_;
  ports_.writer->submit({.group = options_.partition,
                         .ready = ready.number,
                         .entries = std::move(ready.entries),
                         .hard = ready.hard,
                         .compact_until = {},
                         .reset = {}});
}

/// Submits committed entries to the applier; `on_applied` is called when they are written. Notifies
/// the owner at once, because requests can be answered before their entries are applied.
void replica::apply_committed(raft_ready& ready) {
  if (ready.committed.empty()) return;
  snapshot_in_.abort();
  committed_entries entries{.partition = options_.partition,
                            .index = ready.committed.back().index,
                            .term = ready.committed.back().term,
                            .lists = {},
                            .members = {}};
  for (auto& entry : ready.committed) {
    if (carries_writes(entry)) {
      entries.lists.push_back(std::move(entry.data));
      continue;
    }
    // New members must be written together with their entry, so such a batch is not divided.
    if (entry.type != 0 || ready.members || group_->term_of(entry.index - 1) != entry.term)
      continue;
    auto on_written = owner_.on_comparison_mark(entry.index);
    if (entry.index == entries.index) entries.on_written = std::move(on_written);
    else
      ports_.applier->submit(committed_entries{.partition = options_.partition,
                                               .index = entry.index,
                                               .term = entry.term,
                                               .lists = std::exchange(entries.lists, {}),
                                               .members = {},
                                               .on_written = std::move(on_written)});
  }
  if (leading_ && committed_ < search_mark_.index && search_mark_.index <= entries.index)
    group_->announce_commit();
  committed_ = entries.index;
  stalled_ticks_ = 0;
  if (ready.members) {
    members_ = {.members = *ready.members, .index = committed_};
    entries.members = packed(members_);
    choose_election_timeout(ready.leader);  // election timeouts depend on the members
  }
  ports_.applier->submit(std::move(entries));
  if (is_leader() && !leading_) hurry_applier();
  owner_.on_committed(committed_);
}

void replica::hurry_applier() {
  if (applied_ < committed_ && std::exchange(hurried_, committed_) != committed_)
    ports_.applier->hurry({});
}

// -- leadership -----------------------------------------------------------------------------------

void replica::update_role_and_leader(const raft_ready& ready) {
  const bool led = is_leader();
  const leader_hint now{.partition = options_.partition,
                        .node = node_of(ready.leader),
                        .term = ready.term};
  const bool new_leader = now.node != known_leader_.node || now.term != known_leader_.term;
  if (ready.role != role_ || new_leader) choose_election_timeout(ready.leader);
  // A voter that was asleep notices the leader's silence later, so any election may be early for
  // it.
  if (role_ == raft_role::follower && ready.role == raft_role::pre_candidate)
    early_ticks_ = std::max(early_ticks_, idle_announcement::extra_ticks);
  role_ = ready.role;
  if (role_ != raft_role::follower && !leading_) hurry_applier();  // while the election runs
  if (led && !is_leader()) stop_leading();
  if (!led && is_leader()) count(ports_.counters, &runtime_metrics::elections);
  if (has_bug(bug::leads_before_applying)) start_leading_if_caught_up();
  if (!new_leader) return;
  known_leader_ = now;
  owner_.on_leader_changed(known_leader_);
}

/// Starts to lead once this replica has applied everything that earlier leaders committed: a
/// leader's entities are loaded from the applied state.
void replica::start_leading_if_caught_up() {
  if (!is_leader() || leading_ || !group_ || applied_ < inconsistent_until_) return;
  const bool behind = applied_ < committed_ || group_->term_of(applied_) != group_->term();
  if (behind && !has_bug(bug::leads_before_applying)) return;
  leading_ = true;
  search_mark_ = {.term = group_->term(), .index = committed_};
  owner_.on_started_leading();
}

void replica::stop_leading() {
  snapshots_out_.abort_all();
  if (!std::exchange(leading_, false)) return;
  owner_.on_stopped_leading({code::shard_unavailable, "the leadership of this partition moved"});
}

void replica::choose_election_timeout(member_number leader) {
  const auto ticks = election_timeout_ticks({.group = options_.partition,
                                             .self = member_,
                                             .leader = leader,
                                             .election_ticks = options_.timing.election_ticks},
                                            members_.members, ports_.entropy->next());
  group_->set_election_ticks(ticks);
}

std::optional<std::vector<node_number>> replica::peers_if_idle() const {
  std::vector<node_number> peers;
  if (!group_) return peers;
  if (has_pending_appends() || committed_ != group_->last_index()) return std::nullopt;
  if (search_mark_.term == known_leader_.term && applied_ < search_mark_.index) return std::nullopt;
  if (role_ == raft_role::follower && known_leader_.node != 0)
    return std::vector{known_leader_.node};
  if (!leading_ || group_->is_transferring_leadership() || snapshots_out_.is_sending())
    return std::nullopt;
  for (const auto& other : group_->progress()) {
    if (other.matched != committed_ || !other.active || other.awaits_snapshot) return std::nullopt;
    peers.push_back(node_of(other.member));
  }
  return peers;
}

std::optional<std::uint64_t> replica::entry_for_searches() const {
  if (leading_) return std::min(search_mark_.index, committed_);
  if (!group_ || role_ != raft_role::follower || known_leader_.node == 0 ||
      search_mark_.term != known_leader_.term)
    return std::nullopt;
  const bool is_consistent =
      applied_ > 0 && applied_ >= std::max(inconsistent_until_, newest_snapshot_);
  const bool keeps_up =
      search_mark_.index <= group_->last_index() &&
      std::max(silent_ticks_, unapplied_mark_ticks_) < options_.timing.election_ticks;
  return is_consistent && keeps_up ? std::optional{search_mark_.index} : std::nullopt;
}

std::optional<group_report> replica::make_group_report() const {
  if (!group_ || !is_leader()) return std::nullopt;
  group_report report{.partition = options_.partition,
                      .members = members_.members,
                      .leader = member_,
                      .index = members_.index,
                      .active = {member_},
                      .caught_up = {member_},
                      .load = 0};
  for (const auto& other : group_->progress()) {
    if (!other.active) continue;
    report.active.push_back(other.member);
    if (!other.awaits_snapshot && other.matched + caught_up_entries >= recent_log_ends_.front())
      report.caught_up.push_back(other.member);
  }
  return report;
}

group_progress replica::make_group_progress() const {
  group_progress progress{.leader = options_.node,
                          .committed = committed_,
                          .logs = {{.node = options_.node, .index = group_->last_index()}}};
  for (const auto& other : group_->progress())
    progress.logs.push_back({.node = node_of(other.member),
                             .index = other.matched,
                             .snapshot_bytes = snapshots_out_.acknowledged_bytes(other.member)});
  return progress;
}

}  // namespace resalehub
