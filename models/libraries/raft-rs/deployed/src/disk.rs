//! `slowDisk`: Raft reads its writes from the store at once, and they become durable later, in order.
//! `unsynced`: a write is synced only if its `Ready` says `must_sync`.

use std::collections::VecDeque;

use muchado_node::{dump, Dump, Value, World};
use raft::prelude::*;

use crate::Server;

/// The writes that are not durable yet, the oldest first. Their values are in the jobs of the queue `disk`.
#[derive(Default)]
pub struct Disk(VecDeque<Write>);

/// A write that has begun, and what waits for it.
#[derive(Default)]
struct Write {
    is_synced: bool,
    /// The number of the last `Ready` that is durable with it.
    ready: Option<u64>,
    messages: Vec<Message>,
}

impl Disk {
    pub fn is_idle(&self) -> bool {
        self.0.is_empty()
    }

    /// The numbers only tell one `Ready` from another.
    pub fn dump(&self) -> Dump {
        dump![Vec::from_iter(self.0.iter().map(|write| (write.is_synced, &write.messages)))]
    }
}

pub fn store(values: Value, is_synced: bool, world: &mut World) {
    if is_synced {
        world.store_all(values);
    } else {
        world.store_all_unsynced(values);
    }
}

impl Server {
    /// Whether the node syncs a write, given whether Raft asks for that.
    pub fn syncs(&self, must_sync: bool) -> bool {
        must_sync || !self.settings.skips_syncs
    }

    pub fn write_later(&mut self, mut ready: Ready, world: &mut World) {
        if let Some(values) = self.raw.mut_store().take_in(&ready) {
            self.begin_write(values, self.syncs(ready.must_sync()), world);
        }
        let messages = ready.take_persisted_messages();
        let write = Write { ready: Some(ready.number()), messages, ..Write::default() };
        self.raw.advance_append_async(ready);
        // A `Ready` with nothing to write still waits for the writes before it.
        match self.disk.0.back_mut() {
            Some(last) => {
                last.ready = write.ready;
                last.messages.extend(write.messages);
            }
            None => self.release(write, world),
        }
    }

    pub fn begin_write(&mut self, values: Value, is_synced: bool, world: &mut World) {
        let keys = Vec::from_iter(values.as_object().unwrap().keys().map(String::as_str)).join(", ");
        world.later_as("disk", &values, format!("write {keys}"));
        self.disk.0.push_back(Write { is_synced, ..Write::default() });
    }

    pub fn finish_write(&mut self, values: Value, world: &mut World) {
        let write = self.disk.0.pop_front().unwrap();
        store(values, write.is_synced, world);
        self.release(write, world);
    }

    fn release(&mut self, write: Write, world: &mut World) {
        if let Some(number) = write.ready {
            self.raw.on_persist_ready(number);
        }
        self.send(write.messages, world);
        self.report_applied();
    }
}
