//! The end of a group's log, in memory: the entries that are not compacted. raft-rs reads its log
//! from here. It contains only entries that were returned to be stored; the C++ side writes them to
//! disk.

use std::collections::VecDeque;

use raft::prelude::{ConfState, Entry, EntryType, HardState, RaftState, Snapshot, Storage};
use raft::{Error, GetEntriesContext, StorageError};

pub struct Tail {
    hard: HardState,
    members: ConfState,
    compacted_index: u64,
    compacted_term: u64,
    applied: u64,
    entries: VecDeque<Entry>,
    bytes: u64,
}

fn bytes_of(entry: &Entry) -> u64 {
    (std::mem::size_of::<Entry>() + entry.data.len()) as u64
}

/// Copies an entry without its data. Membership changes keep theirs, because raft-rs needs it.
fn without_data(entry: &Entry) -> Entry {
    let (entry_type, term, index) = (entry.entry_type, entry.term, entry.index);
    let is_change = entry_type != EntryType::EntryNormal as i32;
    let data = if is_change { entry.data.clone() } else { Vec::new() };
    Entry { entry_type, term, index, data, ..Default::default() }
}

impl Tail {
    /// Returns an empty log that continues after `compacted_index`.
    pub fn new(
        hard: HardState,
        members: ConfState,
        compacted_index: u64,
        compacted_term: u64,
    ) -> Tail {
        let (entries, applied) = (VecDeque::new(), compacted_index);
        Tail { hard, members, compacted_index, compacted_term, applied, entries, bytes: 0 }
    }

    pub fn applied(&mut self, index: u64) {
        self.applied = self.applied.max(index);
    }

    pub fn compacted_index(&self) -> u64 {
        self.compacted_index
    }

    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    pub fn last(&self) -> u64 {
        self.compacted_index + self.entries.len() as u64
    }

    /// Adds entries to the log. Existing entries from the index of the first new one on are
    /// replaced.
    pub fn append(&mut self, entries: Vec<Entry>) {
        let Some(first) = entries.first().map(|entry| entry.index) else { return };
        assert!(
            self.compacted_index < first && first <= self.last() + 1,
            "entry {first} does not follow the log from {} to {}",
            self.compacted_index,
            self.last()
        );
        while self.last() >= first {
            let replaced = self.entries.pop_back().unwrap();
            self.bytes -= bytes_of(&replaced);
        }
        self.bytes += entries.iter().map(bytes_of).sum::<u64>();
        self.entries.extend(entries);
    }

    /// Drops the entries up to and including `index`.
    pub fn compact(&mut self, index: u64) {
        while self.compacted_index < index {
            let Some(entry) = self.entries.pop_front() else { return };
            self.bytes -= bytes_of(&entry);
            self.compacted_index = entry.index;
            self.compacted_term = entry.term;
        }
        if self.entries.len() * 4 < self.entries.capacity() {
            self.entries.shrink_to_fit();
        }
    }
}

impl Storage for Tail {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.hard.clone(), self.members.clone()))
    }

    /// Returns the data only of entries that are sent to another member. Other callers need just
    /// index, term and type: committed entries are returned to the C++ side as a range, because it
    /// has the data.
    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low <= self.compacted_index {
            return Err(Error::Store(StorageError::Compacted));
        }
        assert!(high <= self.last() + 1, "entry {} is beyond the log's end", high - 1);
        let from = (low - self.compacted_index - 1) as usize;
        let to = (high - self.compacted_index - 1) as usize;
        if !context.can_async() {
            return Ok(self.entries.range(from..to).map(without_data).collect());
        }
        let limit = max_size.into().unwrap_or(u64::MAX);
        let mut taken = 0;
        let mut wanted = Vec::new();
        for entry in self.entries.range(from..to) {
            taken += bytes_of(entry);
            if taken > limit && !wanted.is_empty() {
                break;
            }
            wanted.push(entry.clone());
        }
        Ok(wanted)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        if index == self.compacted_index {
            return Ok(self.compacted_term);
        }
        if index < self.compacted_index {
            return Err(Error::Store(StorageError::Compacted));
        }
        match self.entries.get((index - self.compacted_index - 1) as usize) {
            Some(entry) => Ok(entry.term),
            None => Err(Error::Store(StorageError::Unavailable)),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.compacted_index + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.last())
    }

    /// Returns a snapshot without contents: it only tells raft-rs from which entry a member will
    /// continue. Its message is never sent (`take_snapshots`); the C++ side transfers the state.
    fn snapshot(&self, _request_index: u64, _to: u64) -> raft::Result<Snapshot> {
        if self.applied == 0 {
            return Err(Error::Store(StorageError::SnapshotTemporarilyUnavailable));
        }
        let mut snapshot = Snapshot::default();
        snapshot.mut_metadata().index = self.applied;
        snapshot.mut_metadata().term = self.term(self.applied)?;
        Ok(snapshot)
    }
}
