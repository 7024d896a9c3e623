//! What the model's bounds turn on, and the `Config` that follows from it.

use muchado_node::{serde_json::from_value, Start};
use raft::{prelude::*, NO_LIMIT};

/// So long that only `clock.rs` lets a timeout pass.
pub const ELECTION_TICKS: usize = 1 << 20;

pub struct Settings {
    pub nodes: u64,
    pub first_members: ConfState,
    /// The index of the snapshot with which the first members begin; 0 for none.
    pub first_index: u64,
    pub shows_members: bool,
    pub leaves_joint_by_hand: bool,
    pub forwards: bool,
    pub has_slow_disk: bool,
    pub has_slow_applier: bool,
    pub skips_syncs: bool,
    /// 0 for no limit.
    pub window: usize,
    has_pre_vote: bool,
    checks_quorum: bool,
    /// The one precaution that the node does not take, if any.
    omits: Option<String>,
}

impl Settings {
    pub fn of(start: &Start) -> Self {
        let is_on = |name: &str| start.settings[name] == true;
        let ids = |name: &str| -> Vec<u64> {
            let nodes: Vec<u64> = from_value(start.settings[name].clone()).unwrap();
            nodes.iter().map(|node| node + 1).collect()
        };
        let (voters, learners) = (ids("voters"), ids("learners"));
        Settings {
            nodes: start.nodes,
            // No entry names the first members, so a newcomer must learn them from a snapshot.
            first_index: u64::from(voters.len() + learners.len() < start.nodes as usize),
            first_members: (voters, learners).into(),
            shows_members: is_on("showsMembers"),
            leaves_joint_by_hand: is_on("leavesJointByHand"),
            forwards: is_on("forwards"),
            has_slow_disk: is_on("hasSlowDisk"),
            has_slow_applier: is_on("hasSlowApplier"),
            skips_syncs: is_on("skipsSyncs"),
            window: from_value(start.settings["window"].clone()).unwrap(),
            has_pre_vote: is_on("hasPreVote"),
            checks_quorum: is_on("checksQuorum"),
            omits: start.settings["omits"].as_str().map(String::from),
        }
    }

    /// Whether the node takes this precaution. `raft-rs-deployed.ts` lists them.
    pub fn takes(&self, precaution: &str) -> bool {
        self.omits.as_deref() != Some(precaution)
    }

    pub fn config(&self, id: u64, applied: u64) -> Config {
        let config = Config {
            applied,
            pre_vote: self.has_pre_vote,
            check_quorum: self.checks_quorum,
            heartbeat_tick: ELECTION_TICKS - 1,
            election_tick: ELECTION_TICKS,
            // This leaves the random timeout one value.
            max_election_tick: ELECTION_TICKS + 1,
            ..Config::new(id)
        };
        match self.window {
            0 => Config { max_size_per_msg: NO_LIMIT, ..config },
            // One entry in each message, so that few entries fill the window.
            window => Config { max_size_per_msg: 0, max_inflight_msgs: window, ..config },
        }
    }
}
