//! What the node does beyond the crate's documentation, to avoid the defects of 0.7.0 in `docs/findings.md`.

use raft::prelude::{MessageType::*, *};
use raft::INVALID_ID;

use crate::Server;

impl Server {
    /// Raft lets a leader go on after it has lost its vote. It then takes no writes, serves stale reads, or panics.
    pub fn step_down_if_removed(&mut self) {
        if self.settings.takes("step-down") && self.leads() && !self.raw.raft.promotable() {
            let term = self.raw.raft.term;
            self.raw.raft.become_follower(term, INVALID_ID);
        }
    }

    /// Raft panics if it campaigns while a snapshot is being written, or wins while entries are. A single voter wins at once.
    pub fn may_campaign(&self) -> bool {
        let raft = &self.raw.raft;
        let awaits_snapshot = raft.raft_log.applied + 1 < raft.raft_log.first_index();
        let would_win_early = raft.promotable() && raft.prs().is_singleton() && !self.disk.is_idle();
        !(awaits_snapshot && self.settings.takes("await-snapshot")
            || would_win_early && self.settings.takes("await-writes"))
    }

    /// Raft lets a single voter send entries before its term is durable. After a crash it would lead that term again.
    pub fn must_store_term_first(&self, ready: &Ready) -> bool {
        let is_new = ready.hs().is_some_and(|state| state.term > self.raw.store().current_term());
        self.settings.takes("store-term-first") && is_new && self.leads() && self.disk.is_idle()
    }

    /// A new leader that has missed the commit of a change needs a quorum of the former voters, which may be gone.
    pub fn learn_commit(&mut self, message: &Message) {
        let is_of_follower = message.msg_type == MsgHeartbeatResponse && message.term == self.raw.raft.term;
        if self.settings.takes("learn-commit")
            && self.settings.shows_members
            && self.leads()
            && is_of_follower
        {
            self.raw.raft.raft_log.commit_to(message.commit);
        }
    }

    /// Raft matches the answers to its heartbeats with reads by the read's context. If that comes again, an old answer confirms later reads.
    pub fn is_repeated_read(&mut self, message: &Message) -> bool {
        self.settings.takes("read-once")
            && message.msg_type == MsgReadIndex
            && self.leads()
            && !self.taken_reads.insert((self.raw.raft.term, message.entries[0].data.to_vec()))
    }

    /// Raft ignores a leader of an earlier term, and counts on a campaign to depose it. Only voters campaign, and only among voters.
    pub fn tell_stale_leader(&mut self, message: &Message) {
        let raft = &mut self.raw.raft;
        let is_stale = message.msg_type == MsgHeartbeat && message.term < raft.term;
        let tells_by_itself = raft.pre_vote || raft.check_quorum;
        let campaign_tells = raft.promotable() && raft.prs().conf().voters().contains(message.from);
        if self.settings.takes("tell-stale-leader") && is_stale && !campaign_tells && !tells_by_itself {
            let (from, to, term) = (raft.id, message.from, raft.term);
            raft.msgs.push(Message { msg_type: MsgAppendResponse, from, to, term, ..Message::new() });
        }
    }
}
