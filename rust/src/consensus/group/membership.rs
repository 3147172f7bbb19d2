//! Membership changes, leadership transfers, snapshots, and the progress of each member.

use raft::{ProgressState, SnapshotStatus, StateRole};

use super::Group;
use crate::bytes::{Reader, Writer};
use crate::consensus::members::{change_between, read_members, write_members};

impl Group {
    /// Proposes new members. Returns false until the previous change is applied here and the leader
    /// has committed an entry of its own term.
    pub fn change_members(&mut self, bytes: &[u8]) -> bool {
        let raft = &self.core.raft;
        let busy = raft.has_pending_conf() || raft.lead_transferee.is_some();
        if !self.is_leader() || busy || !raft.commit_to_current_term() {
            return false;
        }
        let wanted = read_members(&mut Reader::new(bytes));
        match change_between(&wanted, &raft.prs().conf().to_conf_state()) {
            Some(change) => self.core.propose_conf_change(Vec::new(), change).is_ok(),
            None => false,
        }
    }

    pub fn transfer_leadership(&mut self, to: u64) {
        // Only a leader starts a transfer: on a follower, raft-rs would forward it to the leader.
        if self.is_leader() && self.core.raft.prs().conf().to_conf_state().voters.contains(&to) {
            self.core.transfer_leader(to);
        }
    }

    /// Does what raft-rs does with a leader that has lost its majority.
    pub fn step_down(&mut self) {
        if self.is_leader() {
            let term = self.term();
            self.core.raft.become_follower(term, raft::INVALID_ID);
        }
    }

    pub fn is_transferring_leadership(&self) -> bool {
        self.is_leader() && self.core.raft.lead_transferee.is_some()
    }

    pub fn report_snapshot(&mut self, to: u64, arrived: bool) {
        let waits = |progress: &raft::Progress| progress.state == ProgressState::Snapshot;
        if !self.is_leader() || !self.core.raft.prs().get(to).is_some_and(waits) {
            return;
        }
        let status = if arrived { SnapshotStatus::Finish } else { SnapshotStatus::Failure };
        self.core.report_snapshot(to, status);
        if arrived {
            // The snapshot may be newer than the one that was asked for, and the log may have been
            // compacted since. Continue with the first entry that exists; the member rejects it if
            // it lacks more.
            let first = self.core.store().compacted_index() + 1;
            let progress = self.core.raft.mut_prs().get_mut(to).unwrap();
            progress.next_idx = progress.next_idx.max(first);
        }
    }

    pub fn report_unreachable(&mut self, member: u64) {
        self.core.report_unreachable(member);
    }

    /// Treats the member as a new leader does, which knows nothing of its log.
    pub fn forget_progress(&mut self, member: u64) {
        let (leads, last) = (self.is_leader(), self.last_index());
        let Some(progress) = self.core.raft.mut_prs().get_mut(member) else { return };
        if leads && progress.state != ProgressState::Snapshot {
            progress.matched = 0;
            progress.become_probe();
            progress.next_idx = last + 1;
        }
    }

    pub fn members(&mut self) -> &[u8] {
        self.answer.clear();
        write_members(&mut self.answer, self.core.raft.prs().conf().to_conf_state());
        &self.answer
    }

    pub fn progress(&mut self) -> &[u8] {
        let raft = &self.core.raft;
        let leads = raft.state == StateRole::Leader;
        let others = raft.prs().iter().filter(|(member, _)| leads && **member != raft.id);
        let mut others: Vec<_> = others.collect();
        others.sort_unstable_by_key(|(member, _)| **member);
        self.answer.clear();
        self.answer.put_u32(others.len());
        for (member, progress) in others {
            self.answer.put_u64(*member);
            self.answer.put_u64(progress.matched);
            // raft-rs also sets its flag for a member that was just added.
            let is_active = progress.recent_active || self.responders.contains_key(member);
            self.answer.put_u8(u8::from(is_active));
            self.answer.put_u8(u8::from(progress.state == ProgressState::Snapshot));
        }
        &self.answer
    }
}
