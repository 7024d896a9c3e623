//! Raft's `Storage`, in memory. A method that changes it returns the values to make durable, in one atomic write.
//! `MemStorage` will not do, since its snapshots are made at the commit index, which a slow applier has not reached.

use muchado_node::{dump, json, serde_json::Map, Dump, Start, Value};
use raft::{prelude::*, util::limit_size, GetEntriesContext, Result, StorageError};

use crate::{entries, machine::Machine, settings::Settings};

pub struct Store {
    pub machine: Machine,
    state: HardState,
    /// The index and term of the last entry that is compacted.
    compacted: (u64, u64),
    log: Vec<Entry>,
}

impl Store {
    /// The machine begins at the stored snapshot, and Raft has it apply the later entries again.
    pub fn load(start: &Start, settings: &Settings) -> Self {
        let members = &settings.first_members;
        let is_member = members.voters.iter().chain(&members.learners).any(|&id| id == start.node + 1);
        let machine = match start.stored("snapshot") {
            Some(stored) => Machine::from_json(&stored),
            None if is_member => Machine::first(settings.first_index, members.clone()),
            None => Machine::default(),
        };
        let stored: Value = start.stored("state").unwrap_or_default();
        let state = HardState {
            term: stored["term"].as_u64().unwrap_or(machine.term),
            vote: stored["vote"].as_u64().unwrap_or_default(),
            commit: stored["commit"].as_u64().unwrap_or(machine.index),
            ..HardState::new()
        };
        let log = start.stored("log").map(|log| entries::from_json(&log)).unwrap_or_default();
        Store { compacted: (machine.index, machine.term), machine, state, log }
    }

    /// Takes the snapshot, entries and hard state of a `Ready`, if it has any.
    pub fn take_in(&mut self, ready: &Ready) -> Option<Value> {
        let mut values = Map::new();
        if !ready.snapshot().is_empty() {
            self.machine = Machine::from_snapshot(ready.snapshot());
            self.compacted = (self.machine.index, self.machine.term);
            self.log.clear();
            values.insert("snapshot".into(), self.machine.to_json());
        }
        if let Some(first) = ready.entries().first() {
            self.log.truncate(self.position_of(first.index));
            self.log.extend_from_slice(ready.entries());
        }
        if !ready.snapshot().is_empty() || !ready.entries().is_empty() {
            values.insert("log".into(), entries::to_json(&self.log));
        }
        if let Some(state) = ready.hs() {
            self.state = state.clone();
            values.insert("state".into(), self.state_json());
        }
        (!values.is_empty()).then(|| values.into())
    }

    pub fn set_commit(&mut self, commit: u64) -> Value {
        self.state.commit = commit;
        json!({ "state": self.state_json() })
    }

    /// Drops the entries that the machine has applied, if there are any.
    pub fn compact(&mut self) -> Option<Value> {
        let applied = self.position_of(self.machine.index + 1);
        if applied == 0 {
            return None;
        }
        self.log.drain(..applied);
        self.compacted = (self.machine.index, self.machine.term);
        Some(json!({ "snapshot": self.machine.to_json(), "log": entries::to_json(&self.log) }))
    }

    pub fn current_term(&self) -> u64 {
        self.state.term
    }

    pub fn dump(&self) -> Dump {
        dump![self.machine.to_json(), self.state, self.compacted, self.log]
    }

    fn state_json(&self) -> Value {
        json!({ "term": self.state.term, "vote": self.state.vote, "commit": self.state.commit })
    }

    fn position_of(&self, index: u64) -> usize {
        (index - self.compacted.0 - 1) as usize
    }
}

impl Storage for Store {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(RaftState::new(self.state.clone(), self.machine.members.clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        if low <= self.compacted.0 {
            return Err(StorageError::Compacted.into());
        }
        let mut entries = self.log[self.position_of(low)..self.position_of(high)].to_vec();
        limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        match self.compacted {
            (last, _) if index < last => Err(StorageError::Compacted.into()),
            (last, term) if index == last => Ok(term),
            _ => Ok(self.log.get(self.position_of(index)).ok_or(StorageError::Unavailable)?.term),
        }
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.compacted.0 + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.compacted.0 + self.log.len() as u64)
    }

    /// A fresh one, since a node refuses a snapshot in which it is no member yet.
    fn snapshot(&self, _request_index: u64, _to: u64) -> Result<Snapshot> {
        Ok(self.machine.to_snapshot())
    }
}
