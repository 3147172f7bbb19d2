#pragma once
/// The C interface of the Rust crate in this folder, which wraps the consensus library raft-rs.
/// Only cluster/raft/raft_group.cpp calls it; raft_group.hpp explains what the calls are for.
/// Everything is passed as integers and bytes, and there are no callbacks.
///
/// A group may be used by one thread at a time. No call waits, reads a clock, or depends on random
/// numbers. If the Rust side panics, the group has failed: `resalehub_raft_failure` returns the
/// reason, and all other calls do nothing and return 0.
///
/// Byte layouts, little-endian and without padding:
///
///   start := member u64, election-ticks u64, heartbeat-ticks u64, message-bytes-max u64,
///            inflight-messages-max u64, applied u64, hard, compacted-index u64,
///            compacted-term u64, members, count u32, stored-entry ...
///   hard  := term u64, vote u64, commit u64
///   members := count u32, voter u64 ..., count u32, learner u64 ..., count u32, outgoing u64 ...
///   stored-entry := term u64, type u8, size u32, data      (of compacted-index + 1, + 2, ...)
///
///   ready := number u64 (0: nothing to persist), term u64, commit u64, leader u64 (0: unknown),
///            role u8 (0 follower, 1 candidate, 2 pre-candidate, 3 leader),
///            has-hard u8, hard (only if has-hard),
///            committed-first u64, committed-count u64    (a range of entries returned before),
///            count u32, entry ..., count u32, message ..., count u32, read ...,
///            has-members u8, members (only if has-members),
///            count u32, member-that-needs-a-snapshot u64 ...
///   entry := index u64, term u64, type u8, size u32, data
///   message := to u64, size u32, bytes
///   read  := index u64, context u64
///   progress := count u32, (member u64, matched u64, active u8, awaits-snapshot u8) ...

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef struct resalehub_raft_group resalehub_raft_group;

/// Starts a group. Never returns null: if the group cannot start, it has failed.
resalehub_raft_group* resalehub_raft_start(const uint8_t* start, size_t size);
void resalehub_raft_free(resalehub_raft_group* group);

void resalehub_raft_tick(resalehub_raft_group* group);
/// Lets a tick pass for the heartbeats of a leader, but for no election timeout.
void resalehub_raft_tick_heartbeats(resalehub_raft_group* group);
void resalehub_raft_campaign(resalehub_raft_group* group);
void resalehub_raft_announce_commit(resalehub_raft_group* group);
/// Handles a message from another member. Invalid messages and messages for others are dropped.
/// Returns a `raft_finding` of raft_group.hpp.
uint8_t resalehub_raft_step(resalehub_raft_group* group, const uint8_t* bytes, size_t size);
void resalehub_raft_forget_progress(resalehub_raft_group* group, uint64_t member);
/// Returns the new entry's index, or 0 if this member does not lead or is transferring its
/// leadership.
uint64_t resalehub_raft_propose(resalehub_raft_group* group, const uint8_t* bytes, size_t size);
/// Returns 1 if a later ready will contain this context, unless messages are lost or the leader
/// changes.
uint8_t resalehub_raft_read_index(resalehub_raft_group* group, uint64_t context);
/// `ticks` must be in [election-ticks, 2 * election-ticks).
void resalehub_raft_set_election_ticks(resalehub_raft_group* group, uint64_t ticks);
/// Sets for how many ticks a follower has received nothing from its leader. Other roles ignore it.
void resalehub_raft_set_silent_ticks(resalehub_raft_group* group, uint64_t ticks);

/// Proposes new members; the list of outgoing ones must be empty. Returns 1 if the change is
/// proposed.
uint8_t resalehub_raft_change_members(resalehub_raft_group* group, const uint8_t* members,
                                      size_t size);
/// Makes a leader a follower without a successor.
void resalehub_raft_step_down(resalehub_raft_group* group);
void resalehub_raft_transfer_leadership(resalehub_raft_group* group, uint64_t to);
uint8_t resalehub_raft_is_transferring_leadership(resalehub_raft_group* group);
/// Reports whether a snapshot has reached a member that needed one. `arrived`: 1 or 0.
void resalehub_raft_report_snapshot(resalehub_raft_group* group, uint64_t to, uint8_t arrived);
void resalehub_raft_report_unreachable(resalehub_raft_group* group, uint64_t member);

uint8_t resalehub_raft_has_ready(resalehub_raft_group* group);
/// Returns a `ready` in the layout above. The bytes are valid until the next call of this function.
const uint8_t* resalehub_raft_take_ready(resalehub_raft_group* group, size_t* size);
/// Reports that everything in the `ready` with this number, and in all earlier ones, is durable.
void resalehub_raft_persisted(resalehub_raft_group* group, uint64_t number);
void resalehub_raft_applied(resalehub_raft_group* group, uint64_t index);
/// Drops the entries up to `index`. Returns 0 if they are not applied yet.
uint8_t resalehub_raft_compact(resalehub_raft_group* group, uint64_t index);

uint8_t resalehub_raft_is_leader(resalehub_raft_group* group);
uint64_t resalehub_raft_term(resalehub_raft_group* group);
uint64_t resalehub_raft_term_of(resalehub_raft_group* group, uint64_t index);
uint64_t resalehub_raft_last_index(resalehub_raft_group* group);
uint64_t resalehub_raft_log_bytes(resalehub_raft_group* group);
/// The bytes of `members` and `progress` are valid until the next call of either.
const uint8_t* resalehub_raft_members(resalehub_raft_group* group, size_t* size);
const uint8_t* resalehub_raft_progress(resalehub_raft_group* group, size_t* size);
/// Returns the reason of the failure, without a final zero; empty if the group has not failed.
/// Valid as long as the group.
const uint8_t* resalehub_raft_failure(const resalehub_raft_group* group, size_t* size);

#ifdef __cplusplus
}
#endif
