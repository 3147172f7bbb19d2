//! Checks of messages before raft-rs gets them. raft-rs trusts other members and panics if a
//! message contradicts its log. Such a message is dropped, as if it had been lost.

use raft::prelude::{Message, MessageType, Raft};
use raft::{ProgressState, StateRole, INVALID_ID, INVALID_INDEX};

use crate::consensus::members::is_decodable;
use crate::consensus::tail::Tail;

/// Larger terms and indexes are refused, so that no sum overflows.
const NUMBER_MAX: u64 = 1 << 62;

/// The size of a read's key, which consists of the member's id and the read context.
pub const READ_KEY_BYTES: usize = 16;

pub fn is_valid(message: &Message, raft: &Raft<Tail>) -> bool {
    use MessageType::*;
    let Some(kind) = MessageType::from_i32(message.msg_type) else { return false };
    if message.to != raft.id || [raft.id, INVALID_ID].contains(&message.from) {
        return false;
    }
    let numbers = [message.term, message.log_term, message.index, message.commit];
    let hints = [message.commit_term, message.reject_hint, message.request_snapshot];
    if numbers.iter().chain(&hints).any(|number| *number > NUMBER_MAX) {
        return false;
    }
    // raft-rs takes a message without a term for a local one.
    if (message.term == 0) != (kind == MsgReadIndex) {
        return false;
    }
    match kind {
        MsgAppend => has_valid_entries(message),
        // With a `commit_term`, history.rs checks the commit index.
        MsgHeartbeat => message.commit_term != 0 || message.commit <= raft.raft_log.last_index(),
        MsgAppendResponse => is_valid_response(message, raft),
        MsgHeartbeatResponse | MsgRequestVote | MsgRequestPreVote => true,
        MsgRequestVoteResponse | MsgRequestPreVoteResponse => is_durable(raft),
        MsgTimeoutNow => may_campaign(raft),
        MsgReadIndex => {
            let known = raft.prs().get(message.from).is_some();
            raft.state == StateRole::Leader && known && read_key(message).is_some()
        }
        MsgReadIndexResp => read_key(message).is_some_and(|key| key[..8] == raft.id.to_le_bytes()),
        MsgHup | MsgBeat | MsgPropose | MsgSnapshot | MsgUnreachable => false,
        MsgSnapStatus | MsgCheckQuorum | MsgTransferLeader => false,
    }
}

fn has_valid_entries(message: &Message) -> bool {
    let mut last = (message.index, message.log_term);
    (message.index == 0) == (message.log_term == 0)
        && message.entries.iter().all(|entry| {
            let (index, term) = std::mem::replace(&mut last, (entry.index, entry.term));
            let in_order = entry.index == index + 1 && entry.term >= term;
            in_order && (1..=message.term).contains(&entry.term) && is_decodable(entry)
        })
}

fn is_valid_response(message: &Message, raft: &Raft<Tail>) -> bool {
    if message.index > raft.raft_log.last_index() || message.reject_hint > message.index {
        return false;
    }
    if message.request_snapshot == INVALID_INDEX || raft.state != StateRole::Leader {
        return true;
    }
    // This is how an added replica asks for its first snapshot: it rejects the leader's last probe.
    // A late rejection is dropped.
    raft.prs().get(message.from).is_some_and(|progress| {
        let probed = message.index + 1 == progress.next_idx.max(2);
        message.reject && progress.state == ProgressState::Probe && probed
    })
}

fn read_key(message: &Message) -> Option<&[u8]> {
    match message.entries.as_slice() {
        [entry] if entry.data.len() == READ_KEY_BYTES => Some(&entry.data),
        _ => None,
    }
}

/// Returns true for messages that a follower may send while entries are still being synced. A
/// heartbeat response only needs the stored term; if it had to wait, a slow disk would cost the
/// leader its majority and delay the confirmation of reads.
pub fn promises_no_entries(message: &Message) -> bool {
    message.msg_type == MessageType::MsgHeartbeatResponse as i32
}

/// Returns true if the whole log is durable. A candidate has waited for that, so a vote for a
/// member whose log is not durable is outdated.
pub fn is_durable(raft: &Raft<Tail>) -> bool {
    raft.raft_log.persisted == raft.raft_log.last_index()
}

/// Returns true if this member may start an election. The only voter of a group wins its election
/// at once, so its log must be durable before.
pub fn may_campaign(raft: &Raft<Tail>) -> bool {
    raft.promotable() && (!raft.prs().is_singleton() || is_durable(raft))
}

/// Limits how far back a late rejection sends the leader: not below the index up to which it knows
/// that the logs match. Otherwise it might probe for entries that are compacted, and send a
/// needless snapshot. Returns false if the rejection is outdated.
pub fn keep_matched(message: &mut Message, raft: &Raft<Tail>) -> bool {
    let rejects = message.msg_type == MessageType::MsgAppendResponse as i32 && message.reject;
    if !rejects || message.term != raft.term || message.request_snapshot != INVALID_INDEX {
        return true;
    }
    let Some(progress) = raft.prs().get(message.from) else { return true };
    if message.index <= progress.matched {
        return false;
    }
    let probe = match message.log_term {
        0 => message.reject_hint,
        term => raft.raft_log.find_conflict_by_term(message.reject_hint, term).0,
    };
    if probe < progress.matched {
        (message.reject_hint, message.log_term) = (progress.matched, 0);
    }
    true
}
