//! Reads by index: Raft names an index, and the node answers once it has applied that far.

use std::collections::BTreeMap;

use muchado_node::{serde_json::from_slice, World};
use raft::{ReadState, INVALID_ID};

use crate::Server;

/// The reads that wait, by their ids, with the index that Raft has named.
#[derive(Debug, Default)]
pub struct Reads(BTreeMap<u64, Option<u64>>);

impl Reads {
    pub fn confirm(&mut self, states: Vec<ReadState>) {
        for state in states {
            if let Some(index) = self.0.get_mut(&from_slice(&state.request_ctx).unwrap()) {
                index.get_or_insert(state.index);
            }
        }
    }
}

impl Server {
    pub fn read(&mut self, id: u64) {
        if self.raw.raft.leader_id != INVALID_ID {
            self.reads.0.entry(id).or_default();
            self.raw.read_index(id.to_string().into());
        }
    }

    pub fn answer_reads(&mut self, world: &mut World) {
        let machine = &self.raw.store().machine;
        self.reads.0.retain(|&id, index| {
            let is_due = index.is_some_and(|index| index <= machine.index);
            if is_due {
                world.answer(id, machine.value());
            }
            !is_due
        });
    }
}
