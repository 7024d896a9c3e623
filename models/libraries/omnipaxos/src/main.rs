//! The crate `omnipaxos` as a node that replicates a list. OmniPaxos numbers nodes from 1, and Muchado from 0.

mod disk;

use disk::Disk;
use muchado_node::{dump, json, Dump, Input, Node, PaxosLog, PaxosReport, Start, Value, World};
use omnipaxos::messages::sequence_paxos::{AcceptSync, PaxosMsg, Promise};
use omnipaxos::storage::{Entry, Snapshot, SnapshotType};
use omnipaxos::{ballot_leader_election::Ballot, messages::Message, util::LogEntry};
use omnipaxos::{ClusterConfig, OmniPaxos, ServerConfig};
use serde::{Deserialize, Serialize};

/// Appends a value, which no other request has. The client gets the values before it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Append(u64);

impl Entry for Append {
    type Snapshot = List;
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct List(Vec<Append>);

impl Snapshot<Append> for List {
    fn create(entries: &[Append]) -> Self {
        List(entries.to_vec())
    }
    fn merge(&mut self, delta: Self) {
        self.0.extend(delta.0)
    }
    fn use_snapshots() -> bool {
        true
    }
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Settings {
    has_heartbeats: bool,
    retransmits: bool,
    sends_deltas: bool,
}

struct Server {
    paxos: OmniPaxos<Append, Disk>,
    disk: Disk,
    settings: Settings,
    /// The requests that this node has taken and not answered.
    waiting: Vec<(u64, Append)>,
}

impl Node for Server {
    type Message = Message<Append>;

    fn start(start: Start, world: &mut World) -> Self {
        let settings = Settings::deserialize(json!(start.settings)).unwrap();
        let disk = Disk::default();
        disk.now.replace(start.stored("disk").unwrap_or_default());
        let nodes = (1..=start.nodes).collect();
        let cluster = ClusterConfig { configuration_id: 1, nodes, flexible_quorum: None };
        let mut config = ServerConfig { pid: start.node + 1, buffer_size: 1, ..Default::default() };
        if settings.retransmits {
            config.resend_message_tick_timeout = 1;
        }
        let paxos = cluster.build_for_server(config, disk.clone()).unwrap();
        let mut server = Server { paxos, disk, settings, waiting: vec![] };
        server.flush(world);
        server
    }

    fn step(&mut self, input: Input<Self::Message>, world: &mut World) {
        let paxos = &mut self.paxos;
        match input {
            Input::Message { message, .. } => paxos.handle_incoming(message),
            Input::Request { id, request } => {
                let entry = Append(request[1].as_u64().unwrap());
                paxos.append(entry).unwrap();
                self.waiting.push((id, entry));
            }
            // By default, each tick ends a round of the ballot leader election.
            Input::Timer { name } if name == "election" => paxos.tick(),
            Input::Timer { name } if name == "takeOver" => paxos.try_become_leader(),
            Input::Timer { name } if name == "snapshot" => paxos.snapshot(None, true).unwrap(),
            Input::Timer { .. } => {
                if let Some((leader, _)) = paxos.get_current_leader() {
                    paxos.reconnected(leader)
                }
            }
        }
        self.flush(world);
    }

    fn observe(&self) -> Value {
        let (paxos, disk) = (&self.paxos, self.disk.now.borrow());
        let parts = |ballot: Ballot| vec![ballot.n.into(), ballot.pid];
        let values = disk.log.iter().map(|entry| json!(entry)).collect();
        let report = PaxosReport {
            promise: parts(paxos.get_promise()),
            leads: paxos.get_current_leader() == Some((paxos.get_pid(), true)),
            accepted: PaxosLog::Whole(parts(disk.accepted.unwrap_or_default()), values),
            proposer: None,
            compacted: disk.trimmed,
            decided: paxos.get_decided_idx(),
        };
        json!({ "paxos": report, "applied": self.decided() })
    }

    // Only the crate's dashboard reads `prev_replies`.
    #[cfg(feature = "dump")]
    fn dump(&self) -> Option<Dump> {
        Some(dump![self.paxos, self.waiting].without("prev_replies"))
    }
}

impl Server {
    /// Stores what the crate has written, and only then sends and answers.
    fn flush(&mut self, world: &mut World) {
        for image in self.disk.written.take() {
            world.store("disk", image);
        }
        let mut outgoing = vec![];
        self.paxos.take_outgoing_messages(&mut outgoing);
        for message in outgoing {
            self.send(message, world);
        }
        let mut list = vec![];
        // A request that is made twice takes effect once.
        for entry in self.decided() {
            if !list.contains(&entry) {
                for (id, _) in self.waiting.iter().filter(|(_, own)| *own == entry) {
                    world.answer(*id, &list);
                }
                list.push(entry);
            }
        }
        self.waiting.retain(|(_, entry)| !list.contains(entry));
    }

    fn send(&self, mut message: Message<Append>, world: &mut World) {
        let text = match &mut message {
            Message::BLE(_) if !self.settings.has_heartbeats => return,
            Message::BLE(heartbeat) => dump![heartbeat.msg],
            Message::SequencePaxos(letter) => {
                if !self.settings.sends_deltas {
                    self.complete_snapshot(&mut letter.msg);
                }
                dump![letter.msg]
            }
        };
        world.send_as(message.get_receiver() - 1, message, shortened(text));
    }

    /// The precaution against `delta-snapshot`: a complete snapshot takes the place of a delta.
    fn complete_snapshot(&self, message: &mut PaxosMsg<Append>) {
        if let PaxosMsg::Promise(Promise { log_sync: Some(sync), .. })
        | PaxosMsg::AcceptSync(AcceptSync { log_sync: sync, .. }) = message
        {
            if let Some(delta @ SnapshotType::Delta(_)) = &mut sync.decided_snapshot {
                *delta = SnapshotType::Complete(List::create(&self.decided()[..sync.sync_idx]));
            }
        }
    }

    fn decided(&self) -> Vec<Append> {
        let entries = self.paxos.read_decided_suffix(0).unwrap_or_default();
        let values = |entry| match entry {
            LogEntry::Decided(entry) => vec![entry],
            LogEntry::<Append>::Snapshotted(entry) => entry.snapshot.0,
            other => panic!("the decided log has {other:?}"),
        };
        entries.into_iter().flat_map(values).collect()
    }
}

/// The text of a message for traces, as in `PrepareReq {n: {n: 1, pid: 3}}`.
fn shortened(message: Dump) -> String {
    let text = message.without("config_id").without("priority").without("stopsign").to_string();
    let inner = match text.split_once('(') {
        Some((_, fields)) if fields.contains('{') => &fields[..fields.len() - ")]".len()],
        _ => &text[1..text.len() - 1],
    };
    inner.replace("Ballot ", "").replace("SequenceNumber ", "").replace("LogSync ", "")
}

fn main() {
    muchado_node::serve::<Server>();
}
