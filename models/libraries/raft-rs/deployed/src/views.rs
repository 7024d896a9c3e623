//! What Muchado sees of a node: its observation and its dump.

use muchado_node::{dump, json, Dump, Value};
use raft::{prelude::*, Inflights};

use crate::{entries::value_of, Server};

impl Server {
    pub fn observation(&self) -> Value {
        let (raft, log) = (&self.raw.raft, &self.raw.raft.raft_log);
        let count = |index: u64| index.saturating_sub(self.settings.first_index);
        let entry = |entry: &Entry| json!({ "term": entry.term, "value": value_of(entry) });
        let mut seen = json!({
            "term": raft.term,
            "leads": self.leads(),
            "log": Value::from_iter(log.all_entries().iter().map(entry)),
            "compacted": count(log.first_index() - 1),
            "committed": count(log.committed),
            "applied": count(log.store.machine.index),
        });
        if self.settings.shows_members {
            let members = self.members();
            let nodes = |ids: &[u64]| Vec::from_iter(ids.iter().map(|id| id - 1));
            seen["members"] = json!({
                "voters": nodes(&members.voters),
                "outgoing": nodes(&members.voters_outgoing),
                "learners": nodes(&members.learners),
            });
        }
        seen
    }

    /// After `drain`, Raft's other fields are constant, follow from these and the open jobs, or decide nothing.
    pub fn whole_state(&self) -> Dump {
        let (raft, log) = (&self.raw.raft, &self.raw.raft.raft_log);
        let votes = dump![raft.prs().votes()].sorted();
        let role = dump![raft.id, raft.hard_state(), raft.soft_state(), votes, self.is_in_lease()];
        let members = dump![self.members(), raft.promotable()];
        let leader = self.leads().then(|| self.leader_state());
        dump![
            role,
            members,
            leader,
            log.store.dump(),
            log.persisted,
            log.applied,
            self.disk.dump(),
            self.reads
        ]
    }

    /// Raft resets all this when a node begins to lead.
    fn leader_state(&self) -> Dump {
        let raft = &self.raw.raft;
        let peer = |peer: &Progress| {
            let window = (self.settings.window > 0).then(|| self.unanswered(&peer.ins));
            dump![
                peer.matched,
                peer.next_idx,
                peer.state,
                peer.paused,
                peer.pending_snapshot,
                peer.recent_active,
                window
            ]
        };
        let peers = Vec::from_iter((1..=self.settings.nodes).map(|id| raft.prs().get(id).map(peer)));
        let taken_reads = Vec::from_iter(self.taken_reads.iter().filter(|(term, _)| *term == raft.term));
        dump![
            peers,
            raft.lead_transferee,
            raft.pending_conf_index,
            dump![raft.read_only].sorted(),
            taken_reads
        ]
    }

    /// For each index, how many appends in a window end after it. `Debug` would also show the ring's stale slots.
    fn unanswered(&self, window: &Inflights) -> Vec<usize> {
        let mut window = window.clone();
        let after = |index| {
            window.free_to(index);
            window.count()
        };
        (0..=self.raw.raft.raft_log.last_index()).map(after).collect()
    }
}
