//! The findings in `omnipaxos`, without Muchado: with default options, and with the crate's own storage and election.

use std::collections::BTreeSet;

use omnipaxos::storage::{Entry, Snapshot};
use omnipaxos::{ClusterConfig, OmniPaxos, ServerConfig, util::LogEntry};
use omnipaxos_storage::memory_storage::MemoryStorage;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug)]
struct Add(u64);

impl Entry for Add {
    type Snapshot = Set;
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Set(BTreeSet<u64>);

impl Snapshot<Add> for Set {
    fn create(entries: &[Add]) -> Self {
        Set(entries.iter().map(|add| add.0).collect())
    }
    fn merge(&mut self, delta: Self) {
        self.0.extend(delta.0)
    }
    fn use_snapshots() -> bool {
        true
    }
}

type Server = OmniPaxos<Add, MemoryStorage<Add>>;

/// Delivers messages until there are none. Those for the server `cut_off` are lost.
fn deliver(servers: &mut [Server], cut_off: Option<u64>) {
    loop {
        let mut messages = vec![];
        servers.iter_mut().for_each(|server| server.take_outgoing_messages(&mut messages));
        if messages.is_empty() {
            return;
        }
        for message in messages.into_iter().filter(|message| Some(message.get_receiver()) != cut_off) {
            servers[message.get_receiver() as usize - 1].handle_incoming(message);
        }
    }
}

fn decided(server: &Server) -> Vec<u64> {
    let values = |entry| match entry {
        LogEntry::Decided(Add(value)) => vec![value],
        LogEntry::Snapshotted(entry) => Vec::from_iter(entry.snapshot.0),
        other => panic!("the decided log has {other:?}"),
    };
    server.read_decided_suffix(0).unwrap_or_default().into_iter().flat_map(values).collect()
}

#[test]
fn delta_snapshot() {
    let cluster = ClusterConfig { configuration_id: 1, nodes: vec![1, 2, 3], flexible_quorum: None };
    let mut servers = [1, 2, 3].map(|pid| {
        let config = ServerConfig { pid, ..Default::default() };
        cluster.clone().build_for_server(config, MemoryStorage::default()).unwrap()
    });
    deliver(&mut servers, None);
    servers.iter_mut().for_each(Server::tick);
    deliver(&mut servers, None);
    assert_eq!(servers[0].get_current_leader(), Some((3, true)));

    servers[2].append(Add(10)).unwrap();
    deliver(&mut servers, None);
    assert_eq!(decided(&servers[0]), [10]);

    servers[2].append(Add(20)).unwrap();
    deliver(&mut servers, Some(1));
    servers[0].reconnected(3);
    deliver(&mut servers, None);

    assert_eq!(decided(&servers[2]), [10, 20]);
    assert_eq!(servers[0].get_decided_idx(), 2);
    assert_eq!(decided(&servers[0]), [20], "the follower has lost 10");
}
