//! A node that follows "Processing the `Ready` State" with asynchronous writes, on the crate's own `MemStorage`.

use protobuf::Message as _;
use raft::{prelude::*, storage::MemStorage, StateRole};

pub struct Node {
    pub raw: RawNode<MemStorage>,
    /// The messages that it has sent, and that have not arrived yet.
    pub sent: Vec<Message>,
    pub applied: Vec<Entry>,
    pub reads: Vec<ReadState>,
    /// While this is set, no write becomes durable.
    pub is_disk_stalled: bool,
    /// The number of each `Ready` that is not durable yet, and the messages that wait for it.
    writes: Vec<(u64, Vec<Message>)>,
}

impl Node {
    /// A node that has stored nothing but its first members.
    pub fn new(id: u64, voters: &[u64], learners: &[u64]) -> Self {
        let store = MemStorage::new_with_conf_state((voters.to_vec(), learners.to_vec()));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let raw = RawNode::new(&Config::new(id), store, &logger).unwrap();
        Node { raw, sent: vec![], applied: vec![], reads: vec![], is_disk_stalled: false, writes: vec![] }
    }

    pub fn leads(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    /// Ticks until a follower's election timeout has passed.
    pub fn time_out(&mut self) {
        for _ in self.raw.raft.election_elapsed..self.raw.raft.randomized_election_timeout() {
            self.raw.tick();
        }
        self.drain();
    }

    pub fn write(&mut self, value: &str) {
        self.raw.propose(vec![], value.into()).unwrap();
        self.drain();
    }

    pub fn remove_itself(&mut self) {
        self.change(ConfChangeType::RemoveNode, self.raw.raft.id);
    }

    pub fn change(&mut self, change_type: ConfChangeType, node_id: u64) {
        self.raw
            .propose_conf_change(vec![], ConfChange { change_type, node_id, ..Default::default() })
            .unwrap();
        self.drain();
    }

    /// Gives another node what this one has sent to it. Messages to further nodes are lost.
    pub fn deliver_to(&mut self, other: &mut Node) {
        let to = other.raw.raft.id;
        for message in self.sent.drain(..).filter(|message| message.to == to) {
            _ = other.raw.step(message);
            other.drain();
        }
    }

    pub fn drain(&mut self) {
        self.finish_writes();
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            let store = self.raw.store().clone();
            self.sent.extend(ready.take_messages());
            self.reads.extend(ready.take_read_states());
            if !ready.snapshot().is_empty() {
                store.wl().apply_snapshot(ready.snapshot().clone()).unwrap();
            }
            ready.take_committed_entries().into_iter().for_each(|entry| self.apply(entry));
            store.wl().append(ready.entries()).unwrap();
            if let Some(state) = ready.hs() {
                store.wl().set_hardstate(state.clone());
            }
            self.writes.push((ready.number(), ready.take_persisted_messages()));
            self.raw.advance_append_async(ready);
            self.finish_writes();
            self.raw.advance_apply_to(self.applied.last().map_or(0, |entry| entry.index));
        }
    }

    fn finish_writes(&mut self) {
        if self.is_disk_stalled {
            return;
        }
        for (number, messages) in std::mem::take(&mut self.writes) {
            self.raw.on_persist_ready(number);
            self.sent.extend(messages);
        }
    }

    fn apply(&mut self, entry: Entry) {
        if entry.entry_type == EntryType::EntryConfChange {
            let members = self.raw.apply_conf_change(&ConfChange::parse_from_bytes(&entry.data).unwrap());
            self.raw.store().wl().set_conf_state(members.unwrap());
        }
        self.applied.push(entry);
    }
}

/// Delivers messages until there are none.
pub fn settle(one: &mut Node, other: &mut Node) {
    while !one.sent.is_empty() || !other.sent.is_empty() {
        one.deliver_to(other);
        other.deliver_to(one);
    }
}

/// Lets many election timeouts pass, in which all messages between these two arrive.
pub fn run_for_long(one: &mut Node, other: &mut Node) {
    for _ in 0..1000 {
        settle(one, other);
        for node in [&mut *one, &mut *other] {
            node.raw.tick();
            node.drain();
        }
    }
}

/// Two voters, of which the first leads and has committed in its term.
pub fn leader_and_follower() -> (Node, Node) {
    let (mut leader, mut follower) = (Node::new(1, &[1, 2], &[]), Node::new(2, &[1, 2], &[]));
    leader.time_out();
    settle(&mut leader, &mut follower);
    (leader, follower)
}

/// The leader has proposed its own removal, and the follower's answer is under way.
pub fn before_removal_commits() -> (Node, Node) {
    let (mut leader, mut follower) = leader_and_follower();
    leader.remove_itself();
    leader.deliver_to(&mut follower);
    (leader, follower)
}
