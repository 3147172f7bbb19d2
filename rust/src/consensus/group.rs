//! One member of a Raft group: raft-rs, the end of its log, and the messages that may be sent only
//! when something is durable.

mod membership;
mod ready;
mod start;

use std::collections::{BTreeMap, VecDeque};

use prost::Message as _;
use raft::prelude::{Message, MessageType, RawNode};
use raft::StateRole;

use crate::consensus::history::{Finding, History};
use crate::consensus::peers::{is_valid, keep_matched, may_campaign};
use crate::consensus::tail::Tail;
use start::{read_start, Start};

pub struct Group {
    core: RawNode<Tail>,
    history: History,
    election_ticks: usize,
    /// Ticks since the leader has last sent something that makes a heartbeat needless.
    quiet_ticks: usize,
    /// The members that have responded to this leader within an election timeout, each with the
    /// ticks since then. raft-rs clears its own flag `recent_active` at every check of the quorum.
    responders: BTreeMap<u64, usize>,
    stored_term: u64,
    stored_vote: u64,
    stored_commit: u64,
    submitted: u64,
    persisted: u64,
    /// The number of the ready with the current term and vote. Until that ready is durable, no
    /// message may mention them.
    vote_ready: u64,
    /// Messages that promise persistence, each batch with the number of the ready that must be
    /// durable before they are sent.
    unconfirmed: VecDeque<(u64, Vec<Message>)>,
    confirmed: Vec<Message>,
    /// The last result of `take_ready`.
    buffer: Vec<u8>,
    /// The last result of `members` or `progress`.
    answer: Vec<u8>,
}

impl Group {
    pub fn start(bytes: &[u8]) -> Group {
        let Start { config, mut hard, compacted_index, compacted_term, members, entries } =
            read_start(bytes);
        // Applied entries are committed, even if the stored commit index is older.
        hard.commit = hard.commit.max(config.applied);
        let (stored_term, stored_vote, stored_commit) = (hard.term, hard.vote, hard.commit);
        let mut tail = Tail::new(hard, members, compacted_index, compacted_term);
        tail.append(entries);
        tail.applied(config.applied);
        let silent = slog::Logger::root(slog::Discard, slog::o!());
        let core = RawNode::new(&config, tail, &silent).expect("the options of a group");
        let mut group = Group {
            core,
            history: History::default(),
            election_ticks: config.election_tick,
            quiet_ticks: 0,
            responders: BTreeMap::new(),
            stored_term,
            stored_vote,
            stored_commit,
            submitted: 0,
            persisted: 0,
            vote_ready: 0,
            unconfirmed: VecDeque::new(),
            confirmed: Vec::new(),
            buffer: Vec::new(),
            answer: Vec::new(),
        };
        group.restore_election_ticks();
        group
    }

    /// Sets the election timeout that the caller has chosen. raft-rs replaces it by a random one
    /// whenever it resets, and runs would not be repeatable. Called after every other call.
    pub fn restore_election_ticks(&mut self) {
        self.core.raft.set_randomized_election_timeout(self.election_ticks);
    }

    /// Advances the clock of raft-rs. The only voter of a group does not advance its election
    /// timeout while its log is not durable.
    pub fn tick(&mut self) {
        let raft = &self.core.raft;
        if self.is_leader() {
            self.tick_as_leader();
        } else if !raft.promotable() || may_campaign(raft) {
            self.core.tick();
        }
    }

    /// Replaces the heartbeats of raft-rs, which come at fixed times whatever else was sent.
    fn tick_as_leader(&mut self) {
        let raft = &mut self.core.raft;
        let earlier = raft.msgs.len();
        raft.tick();
        raft.msgs.truncate(earlier);
        self.responders.retain(|_, ticks| {
            *ticks += 1;
            *ticks < raft.election_timeout()
        });
        self.tick_heartbeats();
    }

    pub fn tick_heartbeats(&mut self) {
        if !self.is_leader() {
            return;
        }
        let raft = &mut self.core.raft;
        self.quiet_ticks += 1;
        if self.quiet_ticks >= raft.heartbeat_timeout() {
            self.quiet_ticks = 0;
            raft.ping();
        }
    }

    pub fn campaign(&mut self) {
        if may_campaign(&self.core.raft) {
            // This fails only while a membership change waits to be applied. The next timeout tries
            // again.
            let _ = self.core.campaign();
        }
    }

    pub fn announce_commit(&mut self) {
        if self.is_leader() {
            self.core.raft.bcast_append();
        }
    }

    pub fn step(&mut self, bytes: &[u8]) -> Finding {
        let Ok(mut message) = Message::decode(bytes) else { return Finding::Nothing };
        let raft = &self.core.raft;
        if !is_valid(&message, raft) || !keep_matched(&mut message, raft) {
            return Finding::Nothing;
        }
        let finding = self.history.inspect(&mut message, raft);
        if matches!(finding, Finding::Conflict) || self.history.must_drop(&message, raft) {
            return finding;
        }
        if self.needs_first_snapshot() && message.msg_type == MessageType::MsgAppend as i32 {
            refuse_entries(&mut message);
        }
        self.note_response(&message);
        // An error means that the sender is not a member. It gets no response.
        let _ = self.core.step(message);
        finding
    }

    fn note_response(&mut self, message: &Message) {
        let is_response = matches!(
            message.get_msg_type(),
            MessageType::MsgAppendResponse | MessageType::MsgHeartbeatResponse
        );
        if !self.is_leader() {
            self.responders.clear();
        } else if is_response && message.term == self.term() {
            self.responders.insert(message.from, 0);
        }
    }

    /// Returns true for a replica that was just added. It does not know the members, and the log
    /// does not contain the first ones, so it must get a snapshot before it accepts entries.
    fn needs_first_snapshot(&self) -> bool {
        self.core.raft.prs().iter().len() == 0
    }

    /// Returns the index of the new entry, or 0 on a follower. raft-rs would forward the proposal
    /// to the leader, but only the leader itself decides what it proposes.
    pub fn propose(&mut self, bytes: &[u8]) -> u64 {
        if !self.is_leader() || self.core.propose(Vec::new(), bytes.to_vec()).is_err() {
            return 0;
        }
        // A member that is behind needs heartbeats, because their responses resume its appends.
        let index = self.last_index();
        if self.core.raft.prs().iter().all(|(_, member)| member.matched + 1 == index) {
            self.quiet_ticks = 0;
        }
        index
    }

    /// Asks for a confirmation that the leader still leads. Returns false if raft-rs would drop the
    /// request silently.
    pub fn read_index(&mut self, context: u64) -> bool {
        let raft = &self.core.raft;
        let possible = match raft.state {
            StateRole::Leader => raft.commit_to_current_term(),
            StateRole::Follower => raft.leader_id != raft::INVALID_ID,
            StateRole::Candidate | StateRole::PreCandidate => false,
        };
        if possible {
            // The leader keeps the reads of all members in one table, so the key contains our id.
            let mut key = raft.id.to_le_bytes().to_vec();
            key.extend_from_slice(&context.to_le_bytes());
            let earlier = raft.msgs.len();
            self.core.read_index(key);
            // The only voter sends nothing for a read, but its learners need heartbeats.
            if self.core.raft.msgs.len() > earlier {
                self.quiet_ticks = 0;
            }
        }
        possible
    }

    pub fn set_election_ticks(&mut self, ticks: u64) {
        self.election_ticks = ticks as usize;
    }

    pub fn set_silent_ticks(&mut self, ticks: u64) {
        if self.core.raft.state == StateRole::Follower {
            self.core.raft.election_elapsed = ticks as usize;
        }
    }

    pub fn applied(&mut self, index: u64) {
        if index <= self.core.raft.raft_log.applied {
            return;
        }
        let last = self.last_index();
        self.core.advance_apply_to(index);
        self.core.mut_store().applied(index);
        if self.last_index() > last {
            // raft-rs has appended the entry that leaves a joint configuration, and would send it
            // only with the next heartbeat.
            self.core.raft.bcast_append();
        }
    }

    pub fn compact(&mut self, index: u64) -> bool {
        let possible = index <= self.core.raft.raft_log.applied;
        if possible {
            self.core.mut_store().compact(index);
        }
        possible
    }

    pub fn is_leader(&self) -> bool {
        self.core.raft.state == StateRole::Leader
    }

    pub fn term(&self) -> u64 {
        self.core.raft.term
    }

    pub fn term_of(&self, index: u64) -> u64 {
        self.core.raft.raft_log.term(index).unwrap_or(0)
    }

    pub fn last_index(&self) -> u64 {
        self.core.raft.raft_log.last_index()
    }

    pub fn log_bytes(&self) -> u64 {
        self.core.store().bytes()
    }
}

/// Changes an append so that this member rejects it, whatever its log contains.
fn refuse_entries(append: &mut Message) {
    append.entries.clear();
    append.commit = 0;
    append.index = append.index.max(1);
    append.log_term = append.term;
}
