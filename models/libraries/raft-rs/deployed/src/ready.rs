//! The steps of "Processing the `Ready` State" in the crate's documentation.

use muchado_node::World;
use raft::prelude::*;

use crate::{disk, Server};

impl Server {
    /// Does all the work that Raft has for the node.
    pub fn drain(&mut self, world: &mut World) {
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            self.reads.confirm(ready.take_read_states());
            // These are applied after the write, since the commit index must be stored with or before them.
            let mut committed = ready.take_committed_entries();
            let is_term_due = self.must_store_term_first(&ready);
            if !is_term_due {
                self.send(ready.take_messages(), world);
            }
            if self.settings.has_slow_disk && !is_term_due {
                self.write_later(ready, world);
            } else {
                committed.extend(self.write_now(ready, world));
            }
            self.hand_to_applier(committed, world);
        }
        self.answer_reads(world);
    }

    /// Returns the entries that the write has committed.
    fn write_now(&mut self, mut ready: Ready, world: &mut World) -> Vec<Entry> {
        if let Some(values) = self.raw.mut_store().take_in(&ready) {
            disk::store(values, self.syncs(ready.must_sync()), world);
        }
        self.send(ready.take_messages(), world);
        self.send(ready.take_persisted_messages(), world);
        let mut light = self.raw.advance_append(ready);
        if let Some(commit) = light.commit_index() {
            disk::store(self.raw.mut_store().set_commit(commit), self.syncs(false), world);
        }
        self.send(light.take_messages(), world);
        light.take_committed_entries()
    }
}
