//! Applies committed entries: at once, or with `slowApplier` in jobs of the queue `applier`.

use muchado_node::{Value, World};
use raft::prelude::*;

use crate::entries::{self, Content};
use crate::Server;

impl Server {
    pub fn hand_to_applier(&mut self, committed: Vec<Entry>, world: &mut World) {
        match committed.last() {
            Some(last) if self.settings.has_slow_applier => {
                world.later_as(
                    "applier",
                    entries::to_json(&committed),
                    format!("apply up to {}", last.index),
                );
                self.report_applied();
            }
            _ => self.apply(committed, world),
        }
    }

    pub fn finish_applying(&mut self, job: &Value, world: &mut World) {
        self.apply(entries::from_json(job), world);
    }

    /// Raft must not hear of a snapshot as applied before it is durable.
    pub fn report_applied(&mut self) {
        let applied = self.raw.store().machine.index;
        if applied <= self.raw.raft.raft_log.persisted {
            self.raw.advance_apply_to(applied);
        }
    }

    fn apply(&mut self, committed: Vec<Entry>, world: &mut World) {
        for entry in committed {
            // A snapshot has overtaken the job.
            if entry.index <= self.raw.store().machine.index {
                continue;
            }
            match Content::of(&entry) {
                Content::NoOp => {}
                Content::Write { id, value } => self.raw.mut_store().machine.swap(id, value, world),
                Content::Change(change) => self.apply_change(&change),
            }
            let machine = &mut self.raw.mut_store().machine;
            (machine.index, machine.term) = (entry.index, entry.term);
        }
        self.report_applied();
    }
}
