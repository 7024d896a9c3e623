//! The crate `raft` as a node that replicates a register. Raft numbers nodes from 1, and Muchado from 0.

use muchado_node::{dump, json, serde_json::from_slice, Dump, Input, Node, Start, Value, World};
use protobuf::Message as _;
use raft::{prelude::*, storage::MemStorage, StateRole::Leader};

struct Server {
    raw: RawNode<MemStorage>,
    last: (u64, Value), // The register: the id and value of the last swap.
}

impl Node for Server {
    type Message = Vec<u8>;

    fn start(start: Start, world: &mut World) -> Self {
        let disk = MemStorage::new_with_conf_state((1..=start.nodes, []));
        let (applied, term, last) = start.stored("snapshot").unwrap_or_default();
        let mut snapshot = disk.snapshot(applied, 0).unwrap();
        snapshot.mut_metadata().term = term;
        _ = disk.wl().apply_snapshot(snapshot); // It refuses an empty one.
        for (index, term, data) in start.stored::<Vec<(_, _, String)>>("log").unwrap_or_default() {
            disk.wl().append(&[Entry { index, term, data: data.into(), ..Entry::new() }]).unwrap();
        }
        let (term, vote, commit) = start.stored("state").unwrap_or_default();
        // The stored commit index can be older than the snapshot.
        disk.wl().set_hardstate(HardState { term, vote, commit: applied.max(commit), ..HardState::new() });
        let config = Config { applied, max_size_per_msg: 1 << 20, ..Config::new(start.node + 1) };
        let raw = RawNode::new(&config, disk, &slog::Logger::root(slog::Discard, slog::o!())).unwrap();
        let mut server = Server { raw, last };
        server.drain(world);
        server
    }

    // Nothing calls `tick`, so the random election timeout has no effect.
    fn step(&mut self, input: Input<Vec<u8>>, world: &mut World) {
        let raw = &mut self.raw;
        match input {
            Input::Message { message, .. } => _ = raw.step(Message::parse_from_bytes(&message).unwrap()),
            Input::Request { id, request: r } => _ = raw.propose(vec![], format!("[{id},{}]", r[1]).into()),
            Input::Timer { name } if name == "election" => raw.campaign().unwrap(),
            Input::Timer { name } if name == "heartbeat" => raw.ping(),
            Input::Timer { .. } => self.compact(self.raw.store().snapshot(0, 0).unwrap(), world),
        }
        self.drain(world);
    }

    fn observe(&self) -> Value {
        let (raft, log) = (&self.raw.raft, &self.raw.raft.raft_log);
        let entry = |e: Entry| json!({ "term": e.term, "value": from_slice::<Value>(&e.data).ok() });
        json!({ "term": raft.term, "leads": raft.state == Leader, "compacted": log.first_index() - 1,
            "log": Value::from_iter(log.all_entries().into_iter().map(entry)), "committed": log.committed })
    }

    // After `drain`, Raft's other fields are constant, follow from these, or decide nothing.
    fn dump(&self) -> Option<Dump> {
        let (raft, log) = (&self.raw.raft, &self.raw.raft.raft_log);
        let role = dump![raft.id, raft.hard_state(), raft.soft_state(), dump![raft.prs().votes()].sorted()];
        let progress = (raft.state == Leader).then(|| Vec::from_iter(raft.prs().iter()));
        let peers = dump![raft.prs().conf(), progress].without("committed_index");
        let disk = dump![log.store.initial_state(), log.first_index(), log.term(log.first_index() - 1)];
        Some(dump![role, peers, disk, log.all_entries(), log.persisted, log.applied, self.last])
    }
}

impl Server {
    /// The steps of "Processing the `Ready` State" in the crate's documentation.
    fn drain(&mut self, world: &mut World) {
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            self.send(ready.take_messages(), world);
            if !ready.snapshot().is_empty() {
                self.last = from_slice(&ready.snapshot().data).unwrap();
                self.compact(ready.snapshot().clone(), world);
            }
            self.apply(ready.take_committed_entries(), world);
            if !ready.entries().is_empty() {
                self.raw.store().wl().append(ready.entries()).unwrap();
                world.store("log", self.log());
            }
            self.store_state(ready.hs().cloned(), world);
            self.send(ready.take_persisted_messages(), world);
            let mut light = self.raw.advance(ready);
            self.store_state(light.commit_index().map(|_| self.raw.raft.hard_state()), world);
            self.send(light.take_messages(), world);
            self.apply(light.take_committed_entries(), world);
            self.raw.advance_apply();
        }
    }

    fn send(&self, messages: Vec<Message>, world: &mut World) {
        for mut message in messages {
            if let Some(snapshot) = message.snapshot.as_mut() {
                snapshot.data = json!(self.last).to_string().into(); // `MemStorage` leaves that to us.
            }
            let text = format!("{:?}", Message { from: 0, to: 0, ..message.clone() });
            world.send_as(message.to - 1, message.write_to_bytes().unwrap(), &text["msg_type: ".len()..]);
        }
    }

    /// Skips no-ops, and requests that are repeated or overtaken.
    fn apply(&mut self, entries: Vec<Entry>, world: &mut World) {
        for (id, value) in entries.iter().filter_map(|entry| from_slice(&entry.data).ok()) {
            if id > self.last.0 {
                world.answer(id, std::mem::replace(&mut self.last, (id, value)).1);
            }
        }
    }

    fn compact(&self, snapshot: Snapshot, world: &mut World) {
        let SnapshotMetadata { index, term, .. } = *snapshot.get_metadata();
        let entries = self.raw.raft.raft_log.all_entries();
        if self.raw.store().wl().apply_snapshot(snapshot).is_ok() {
            self.raw.store().wl().append(&entries[entries.partition_point(|e| e.index <= index)..]).unwrap();
            world.store_all(json!({ "snapshot": (index, term, &self.last), "log": self.log() }));
        }
    }

    fn store_state(&self, changed: Option<HardState>, world: &mut World) {
        let Some(state) = changed else { return };
        world.store("state", (state.term, state.vote, state.commit));
        self.raw.store().wl().set_hardstate(state);
    }

    fn log(&self) -> Value {
        let entry = |e: &Entry| json!([e.index, e.term, String::from_utf8_lossy(&e.data)]);
        self.raw.raft.raft_log.all_entries().iter().map(entry).collect()
    }
}

fn main() {
    muchado_node::serve::<Server>();
}
