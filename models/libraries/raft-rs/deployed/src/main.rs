//! The crate `raft` as it is deployed: the register of the small harness, with each further feature in a file of its own.
//! Raft numbers nodes from 1, and Muchado from 0.

mod applier;
mod clock;
mod disk;
mod entries;
mod machine;
mod members;
mod network;
mod reads;
mod ready;
mod settings;
mod snapshots;
mod store;
mod views;
mod workarounds;

use std::collections::BTreeSet;

use muchado_node::{Dump, Input, Node, Start, Value, World};
use raft::{prelude::*, StateRole};

use crate::{disk::Disk, reads::Reads, settings::Settings, store::Store};

struct Server {
    raw: RawNode<Store>,
    settings: Settings,
    disk: Disk,
    reads: Reads,
    /// The terms and contexts of the forwarded reads that it has taken as a leader.
    taken_reads: BTreeSet<(u64, Vec<u8>)>,
}

impl Node for Server {
    type Message = Vec<u8>;

    fn start(start: Start, world: &mut World) -> Self {
        let settings = Settings::of(&start);
        let store = Store::load(&start, &settings);
        let config = settings.config(start.node + 1, store.machine.index);
        let raw = RawNode::new(&config, store, &slog::Logger::root(slog::Discard, slog::o!())).unwrap();
        let mut server = Server {
            raw,
            settings,
            disk: Disk::default(),
            reads: Reads::default(),
            taken_reads: BTreeSet::new(),
        };
        server.drain(world);
        server
    }

    fn step(&mut self, input: Input<Vec<u8>>, world: &mut World) {
        match input {
            Input::Message { message, .. } => self.receive(&message),
            Input::Request { id, request } => self.take_request(id, &request),
            Input::Timer { name } => match name.as_str() {
                "election" => self.time_out(),
                "heartbeat" => self.raw.ping(),
                "checkQuorum" => self.check_quorum(),
                "snapshot" => self.compact(world),
                "transfer" => self.transfer(),
                change => self.change_members(change),
            },
        }
        self.drain(world);
    }

    fn work(&mut self, queue: &str, job: Value, world: &mut World) {
        match queue {
            "disk" => self.finish_write(job, world),
            _ => self.finish_applying(&job, world),
        }
        self.drain(world);
    }

    fn send_failed(&mut self, peer: u64, _snapshot: Vec<u8>, world: &mut World) {
        self.raw.report_snapshot(peer + 1, SnapshotStatus::Failure);
        self.drain(world);
    }

    fn observe(&self) -> Value {
        self.observation()
    }

    fn dump(&self) -> Option<Dump> {
        Some(self.whole_state())
    }
}

impl Server {
    fn leads(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    /// A follower's Raft forwards every request that it is given. It drops those that it cannot serve.
    fn take_request(&mut self, id: u64, request: &Value) {
        if !self.leads() && !self.settings.forwards {
            return;
        }
        match request[0].as_str() {
            Some("read") => self.read(id),
            _ => _ = self.raw.propose(vec![], entries::write_data(id, &request[1])),
        }
    }
}

fn main() {
    muchado_node::serve::<Server>();
}
