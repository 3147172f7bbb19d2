//! Notices members whose disk was put back to an earlier state. Raft assumes that a member keeps
//! what it has acknowledged, so raft-rs neither sends such entries again nor compares committed
//! ones. Heartbeats carry the evidence in fields that raft-rs and older nodes ignore.

use raft::prelude::{Message, MessageType, Raft};

use crate::consensus::tail::Tail;

/// Whether a message shows lost or conflicting log entries. `resalehub_raft_step` returns it.
pub enum Finding {
    Nothing = 0,
    OwnEntriesLost = 1,
    SenderEntriesLost = 2,
    Conflict = 3,
}

/// The term and the index of an entry. Positions compare as logs do in an election.
type Position = (u64, u64);

#[derive(Default)]
pub struct History {
    /// On a leader: the first committed entry of its term that it has seen.
    first_commit: Position,
    /// A committed entry that this member has acknowledged, and has found missing since.
    lost: Position,
    /// The next response to a heartbeat asks the leader to probe this member's log again.
    reports_loss: bool,
}

fn term_at(raft: &Raft<Tail>, index: u64) -> u64 {
    raft.raft_log.term(index).unwrap_or(0)
}

/// Returns true if no log can hold both this entry and those that this member has committed.
fn contradicts_commits((term, index): Position, raft: &Raft<Tail>) -> bool {
    let committed = raft.raft_log.committed;
    if index > committed {
        return term < term_at(raft, committed);
    }
    match term_at(raft, index) {
        0 => term > term_at(raft, committed),
        known => term != known,
    }
}

/// Checks the entries up to the index `until` that a leader's message names or carries.
fn contradicts(message: &Message, until: u64, raft: &Raft<Tail>) -> bool {
    let sent = message.entries.iter().map(|entry| (entry.term, entry.index));
    std::iter::once((message.log_term, message.index))
        .chain(sent)
        .any(|at| (1..=until).contains(&at.1) && contradicts_commits(at, raft))
}

impl History {
    /// Adds log positions to outgoing messages. Call it for each `Ready` batch of raft-rs.
    pub fn annotate(&mut self, messages: &mut [Message], raft: &Raft<Tail>) {
        if self.first_commit.0 != raft.term && raft.commit_to_current_term() {
            self.first_commit = (raft.term, raft.raft_log.committed);
        }
        for message in messages {
            match message.get_msg_type() {
                MessageType::MsgHeartbeat => {
                    (message.log_term, message.index) = self.first_commit;
                    message.commit_term = term_at(raft, message.commit);
                    if message.commit_term == 0 {
                        message.commit = 0; // it is compacted, so the member needs a snapshot
                    }
                }
                MessageType::MsgHeartbeatResponse => {
                    message.reject = std::mem::take(&mut self.reports_loss);
                }
                _ => {}
            }
        }
    }

    /// Checks a valid message, and keeps a heartbeat from committing entries that are lost. After a
    /// conflict the message must be dropped.
    pub fn inspect(&mut self, message: &mut Message, raft: &Raft<Tail>) -> Finding {
        // Committed entries also count if their sender no longer leads.
        match message.get_msg_type() {
            MessageType::MsgHeartbeat if contradicts(message, message.index, raft) => {
                Finding::Conflict
            }
            MessageType::MsgAppend if contradicts(message, message.commit, raft) => {
                Finding::Conflict
            }
            MessageType::MsgHeartbeat if lacks_commit(message, raft) => {
                self.lost = self.lost.max((message.commit_term, message.commit));
                self.reports_loss = true;
                message.commit = 0;
                Finding::OwnEntriesLost
            }
            MessageType::MsgHeartbeatResponse if message.reject && message.term == raft.term => {
                Finding::SenderEntriesLost
            }
            _ => Finding::Nothing,
        }
    }

    /// Returns true if the message could elect a member that lacks the entry which this one lost,
    /// or if raft-rs would acknowledge entries in place of which it has committed others.
    pub fn must_drop(&self, message: &Message, raft: &Raft<Tail>) -> bool {
        use MessageType::*;
        match message.get_msg_type() {
            MsgAppend => message.term >= raft.term && contradicts(message, u64::MAX, raft),
            MsgRequestVote | MsgRequestPreVote => (message.log_term, message.index) < self.lost,
            MsgRequestVoteResponse | MsgRequestPreVoteResponse | MsgTimeoutNow => {
                (raft.raft_log.last_term(), raft.raft_log.last_index()) < self.lost
            }
            _ => false,
        }
    }
}

/// A heartbeat commits only entries that its receiver has acknowledged.
fn lacks_commit(heartbeat: &Message, raft: &Raft<Tail>) -> bool {
    heartbeat.commit_term != 0
        && heartbeat.commit > raft.raft_log.committed
        && term_at(raft, heartbeat.commit) != heartbeat.commit_term
}
