//! The state machine: a register and the members. A snapshot is a copy of it.

use muchado_node::serde_json::{from_slice, from_value};
use muchado_node::{json, Value, World};
use raft::prelude::*;

#[derive(Default)]
pub struct Machine {
    /// The index and term of the last entry that it has applied.
    pub index: u64,
    pub term: u64,
    pub members: ConfState,
    /// The id and value of the last swap.
    register: (u64, Value),
}

impl Machine {
    /// The machine of a first member.
    pub fn first(index: u64, members: ConfState) -> Self {
        // Raft takes the term 0 for that of an entry which is not there.
        Machine { index, term: index, members, ..Machine::default() }
    }

    pub fn value(&self) -> &Value {
        &self.register.1
    }

    /// Skips requests that are repeated or overtaken.
    pub fn swap(&mut self, id: u64, value: Value, world: &mut World) {
        if id > self.register.0 {
            world.answer(id, std::mem::replace(&mut self.register, (id, value)).1);
        }
    }

    pub fn to_snapshot(&self) -> Snapshot {
        let mut snapshot = Snapshot { data: json!(self.register).to_string().into(), ..Snapshot::new() };
        let metadata = snapshot.mut_metadata();
        (metadata.index, metadata.term) = (self.index, self.term);
        metadata.set_conf_state(self.members.clone());
        snapshot
    }

    pub fn from_snapshot(snapshot: &Snapshot) -> Self {
        let metadata = snapshot.get_metadata();
        Machine {
            index: metadata.index,
            term: metadata.term,
            members: metadata.get_conf_state().clone(),
            register: from_slice(&snapshot.data).unwrap(),
        }
    }

    pub fn to_json(&self) -> Value {
        let members = &self.members;
        json!({
            "index": self.index,
            "term": self.term,
            "register": self.register,
            "voters": members.voters,
            "outgoing": members.voters_outgoing,
            "learners": members.learners,
            "nextLearners": members.learners_next,
            "autoLeave": members.auto_leave,
        })
    }

    pub fn from_json(stored: &Value) -> Self {
        let ids = |key: &str| from_value(stored[key].clone()).unwrap();
        Machine {
            index: stored["index"].as_u64().unwrap(),
            term: stored["term"].as_u64().unwrap(),
            register: from_value(stored["register"].clone()).unwrap(),
            members: ConfState {
                voters: ids("voters"),
                voters_outgoing: ids("outgoing"),
                learners: ids("learners"),
                learners_next: ids("nextLearners"),
                auto_leave: stored["autoLeave"] == true,
                ..ConfState::new()
            },
        }
    }
}
