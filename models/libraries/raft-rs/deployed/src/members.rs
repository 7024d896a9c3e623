//! What an operator asks of a leader. Nodes are chosen by their distance from the leader, as in `raft-js/operator.ts`.

use raft::prelude::{ConfChangeTransition::*, ConfChangeType::*, *};

use crate::{entries::change_of, Server};

impl Server {
    /// Does nothing if there is no node that the change could apply to. Raft is left to refuse one that comes too early.
    pub fn change_members(&mut self, timer: &str) {
        if let Some(change) = self.change_for(timer).filter(|_| self.leads()) {
            _ = self.raw.propose_conf_change(vec![], change);
        }
    }

    pub fn transfer(&mut self) {
        let voters = self.members().voters;
        if let Some(to) = self.others().find(|id| self.leads() && voters.contains(id)) {
            self.raw.transfer_leader(to);
        }
    }

    pub fn apply_change(&mut self, change: &ConfChangeV2) {
        self.raw.apply_conf_change(change).unwrap();
        self.raw.mut_store().machine.members = self.members();
        self.step_down_if_removed();
    }

    /// The configuration on which Raft acts, with each list in order.
    pub fn members(&self) -> ConfState {
        let mut all = self.raw.raft.prs().conf().to_conf_state();
        for ids in [&mut all.voters, &mut all.voters_outgoing, &mut all.learners, &mut all.learners_next] {
            ids.sort();
        }
        all
    }

    fn change_for(&self, timer: &str) -> Option<ConfChangeV2> {
        let (id, members) = (self.raw.raft.id, self.members());
        let (other_voters, non_voters): (Vec<_>, _) =
            self.others().partition(|id| members.voters.contains(id));
        let can_leave = members.voters.contains(&id) && !other_voters.is_empty();
        let single = |kind, id: &u64| change_of(Auto, &[(kind, *id)]);
        match timer {
            "addLearner" => {
                let outsider = non_voters.iter().find(|&&id| self.raw.raft.prs().get(id).is_none())?;
                Some(single(AddLearnerNode, outsider))
            }
            "addVoter" => Some(single(AddNode, non_voters.first()?)),
            "removeVoter" if members.voters.len() > 1 => Some(single(RemoveNode, other_voters.first()?)),
            "removeLeader" if can_leave => Some(single(RemoveNode, &id)),
            "demoteLeader" if can_leave => Some(single(AddLearnerNode, &id)),
            "replaceVoters" if self.settings.nodes > 1 => {
                Some(self.replacement(if non_voters.is_empty() { vec![id] } else { non_voters }))
            }
            "leaveJoint" if !members.voters_outgoing.is_empty() => Some(ConfChangeV2::new()),
            _ => None,
        }
    }

    /// The joint change after which just these nodes vote.
    fn replacement(&self, next: Vec<u64>) -> ConfChangeV2 {
        let voters = self.members().voters;
        let added = next.iter().filter(|id| !voters.contains(id)).map(|&id| (AddNode, id));
        let removed = voters.iter().filter(|id| !next.contains(id)).map(|&id| (RemoveNode, id));
        let transition = if self.settings.leaves_joint_by_hand { Explicit } else { Implicit };
        change_of(transition, &Vec::from_iter(added.chain(removed)))
    }

    /// The other nodes, from the next one on.
    fn others(&self) -> impl Iterator<Item = u64> {
        let (id, nodes) = (self.raw.raft.id, self.settings.nodes);
        (id + 1..=nodes).chain(1..id)
    }
}
