//! The timers `election` and `checkQuorum`. Each sets Raft's clock forward, so that Raft itself decides what follows.

use raft::INVALID_ID;

use crate::{settings::ELECTION_TICKS, Server};

impl Server {
    /// A node that does not lead has heard no leader for too long.
    pub fn time_out(&mut self) {
        if !self.leads() && self.may_campaign() {
            self.tick_at_timeout();
        }
    }

    /// An election timeout passes without an election. A leader checks its quorum and gives up a transfer, and a
    /// follower no longer refuses to vote for its leader's sake.
    pub fn check_quorum(&mut self) {
        if self.leads() {
            self.tick_at_timeout();
        } else {
            self.raw.raft.election_elapsed = ELECTION_TICKS;
        }
    }

    /// All that the clock decides between two timers.
    pub fn is_in_lease(&self) -> bool {
        let raft = &self.raw.raft;
        raft.check_quorum && raft.leader_id != INVALID_ID && raft.election_elapsed < ELECTION_TICKS
    }

    fn tick_at_timeout(&mut self) {
        self.raw.raft.election_elapsed = ELECTION_TICKS - 1;
        self.raw.tick();
    }
}
