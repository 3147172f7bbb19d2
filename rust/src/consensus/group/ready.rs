//! What a group returns to its caller: what to store, what to send, and what is committed. A
//! message that promises something to be durable is returned only when it is.

use prost::Message as _;
use raft::prelude::{ConfState, Entry, Message, MessageType, ReadState};
use raft::{Ready, StateRole, INVALID_ID};

use super::Group;
use crate::bytes::{Reader, Writer};
use crate::consensus::members::{change_of, write_members};
use crate::consensus::peers::promises_no_entries;

const BUFFER_BYTES_KEPT: usize = 1 << 20;

impl Group {
    pub fn has_ready(&self) -> bool {
        !self.confirmed.is_empty() || self.core.has_ready()
    }

    pub fn take_ready(&mut self) -> &[u8] {
        self.buffer.clear();
        self.buffer.shrink_to(BUFFER_BYTES_KEPT);
        let mut ready = if self.core.has_ready() { self.core.ready() } else { Ready::default() };
        let number = ready.number();
        let must_persist = ready.must_sync();
        if must_persist {
            self.submitted = number;
        }
        let with_entries = !ready.entries().is_empty();
        let mut fresh = ready.take_messages();
        let mut promises = ready.take_persisted_messages();
        self.history.annotate(&mut fresh, &self.core.raft);
        self.history.annotate(&mut promises, &self.core.raft);
        self.write_state(if must_persist { number } else { 0 }, with_entries);
        let mut messages = std::mem::take(&mut self.confirmed);
        let need_snapshot = self.take_snapshots(&mut fresh);
        self.take_snapshots(&mut promises);
        if self.vote_ready > self.persisted {
            // The current term and vote are not durable yet, so no message may mention them. This
            // matters for the only voter, which leads before its own vote is durable: after a
            // crash, it might use the same term for other entries. And a follower must not answer a
            // leader whose term it might forget.
            promises.append(&mut fresh);
        } else {
            let (heartbeat_responses, others) = promises.into_iter().partition(promises_no_entries);
            fresh.extend::<Vec<_>>(heartbeat_responses);
            promises = others;
        }
        messages.append(&mut fresh);
        if self.submitted == self.persisted {
            messages.extend(promises);
        } else if !promises.is_empty() {
            self.unconfirmed.push_back((self.submitted, promises));
        }

        let committed = ready.take_committed_entries();
        self.buffer.put_u64(committed.first().map_or(0, |entry| entry.index));
        self.buffer.put_u64(committed.len() as u64);
        let entries = ready.take_entries();
        write_entries(&mut self.buffer, &entries);
        write_messages(&mut self.buffer, &messages);
        write_reads(&mut self.buffer, ready.read_states());

        if number != 0 {
            self.core.mut_store().append(entries);
            self.core.advance_append_async(ready);
            if self.submitted == self.persisted {
                self.core.on_persist_ready(number);
            }
        }
        let changed = self.apply_membership_changes(&committed);
        self.buffer.put_u8(u8::from(changed.is_some()));
        if let Some(members) = changed {
            write_members(&mut self.buffer, members);
        }
        self.buffer.put_u32(need_snapshot.len());
        for member in need_snapshot {
            self.buffer.put_u64(member);
        }
        &self.buffer
    }

    /// Removes snapshot messages and returns their receivers, so that the C++ side sends them its
    /// state. Also marks the rejections of a replica that was just added as requests for a
    /// snapshot.
    fn take_snapshots(&self, messages: &mut Vec<Message>) -> Vec<u64> {
        let mut receivers = Vec::new();
        let needs_first = self.needs_first_snapshot();
        messages.retain_mut(|message| {
            let is_snapshot = message.get_msg_type() == MessageType::MsgSnapshot;
            if is_snapshot && !receivers.contains(&message.to) {
                receivers.push(message.to);
            }
            if needs_first
                && message.reject
                && message.get_msg_type() == MessageType::MsgAppendResponse
            {
                message.request_snapshot = 1;
            }
            !is_snapshot
        });
        receivers
    }

    /// Applies the membership changes among these entries. Returns the members after the last one.
    fn apply_membership_changes(&mut self, committed: &[Entry]) -> Option<ConfState> {
        let mut changed = None;
        for change in committed.iter().filter_map(change_of) {
            let members = self.core.apply_conf_change(&change);
            changed = Some(members.expect("a committed membership change is valid"));
            let raft = &mut self.core.raft;
            if raft.state == StateRole::Leader && !raft.promotable() {
                // This leader has removed itself. raft-rs would continue to lead and then panic,
                // because it has no progress for itself. The messages about the commit are already
                // in this ready.
                raft.become_follower(raft.term, INVALID_ID);
            }
        }
        changed
    }

    /// Writes the state of the group. A new commit index alone is not stored: after a restart, an
    /// election finds it again. But it is stored together with new entries. A member with an entry
    /// that was proposed after a membership change has to know that the change is committed;
    /// otherwise the old members could elect it, and two changes at once could be committed with
    /// their votes.
    fn write_state(&mut self, number: u64, with_entries: bool) {
        let raft = &self.core.raft;
        let (term, vote, commit) = (raft.term, raft.vote, raft.raft_log.committed);
        self.buffer.put_u64(number);
        self.buffer.put_u64(term);
        self.buffer.put_u64(commit);
        self.buffer.put_u64(raft.leader_id);
        self.buffer.put_u8(match raft.state {
            StateRole::Follower => 0,
            StateRole::Candidate => 1,
            StateRole::PreCandidate => 2,
            StateRole::Leader => 3,
        });
        let new_vote = (term, vote) != (self.stored_term, self.stored_vote);
        if new_vote {
            self.vote_ready = number;
        }
        let changed = new_vote || (with_entries && commit != self.stored_commit);
        self.buffer.put_u8(u8::from(changed));
        if changed {
            (self.stored_term, self.stored_vote, self.stored_commit) = (term, vote, commit);
            self.buffer.put_u64(term);
            self.buffer.put_u64(vote);
            self.buffer.put_u64(commit);
        }
    }

    pub fn persisted(&mut self, number: u64) {
        assert!(number <= self.submitted, "ready {number} was never handed out to be persisted");
        if number <= self.persisted {
            return;
        }
        self.persisted = number;
        // Later readies without anything to persist are complete, too.
        let all = number == self.submitted;
        self.core.on_persist_ready(if all { u64::MAX } else { number });
        while self.unconfirmed.front().is_some_and(|(needed, _)| *needed <= number) {
            let (_, promises) = self.unconfirmed.pop_front().unwrap();
            self.confirmed.extend(promises);
        }
    }
}

fn write_entries(into: &mut Vec<u8>, entries: &[Entry]) {
    into.put_u32(entries.len());
    for entry in entries {
        into.put_u64(entry.index);
        into.put_u64(entry.term);
        into.put_u8(entry.entry_type as u8);
        into.put_sized(&entry.data);
    }
}

fn write_messages(into: &mut Vec<u8>, messages: &[Message]) {
    into.put_u32(messages.len());
    for message in messages {
        into.put_u64(message.to);
        into.put_u32(message.encoded_len());
        message.encode(into).expect("a growing buffer has room");
    }
}

fn write_reads(into: &mut Vec<u8>, reads: &[ReadState]) {
    into.put_u32(reads.len());
    for read in reads {
        let mut key = Reader::new(&read.request_ctx);
        let _node = key.u64();
        into.put_u64(read.index);
        into.put_u64(key.u64());
    }
}
