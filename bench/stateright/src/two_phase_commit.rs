//! The twin of `two-phase-commit.ts`, for up to 10 participants.

use crate::collections::{List, NodeSet};
use stateright::{Model, Property};

const MAX_PARTICIPANTS: usize = 10;

pub struct TwoPhaseCommit {
    pub participants: u8,
}

#[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
enum Participant {
    #[default]
    Working,
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
enum Manager {
    #[default]
    Init,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
pub struct State {
    participants: List<Participant, MAX_PARTICIPANTS>,
    manager: Manager,
    prepared: NodeSet,
    sent_prepared: NodeSet,
    sent_commit: bool,
    sent_abort: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    ManagerHearsPrepared(usize),
    ManagerCommits,
    ManagerAborts,
    Prepare(usize),
    ChooseToAbort(usize),
    HearCommit(usize),
    HearAbort(usize),
}

impl Model for TwoPhaseCommit {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let participants = (0..self.participants).map(|_| Participant::Working).collect();
        vec![State { participants, ..State::default() }]
    }

    fn actions(&self, s: &State, actions: &mut Vec<Action>) {
        if s.manager == Manager::Init {
            if s.prepared.len() == s.participants.len() {
                actions.push(Action::ManagerCommits);
            }
            actions.push(Action::ManagerAborts);
        }
        for at in 0..self.participants.into() {
            if s.manager == Manager::Init && s.sent_prepared.contains(&at) {
                actions.push(Action::ManagerHearsPrepared(at));
            }
            if s.participants[at] == Participant::Working {
                actions.extend([Action::Prepare(at), Action::ChooseToAbort(at)]);
            }
            if s.sent_commit {
                actions.push(Action::HearCommit(at));
            }
            if s.sent_abort {
                actions.push(Action::HearAbort(at));
            }
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut s = before.clone();
        match action {
            Action::ManagerHearsPrepared(from) => {
                s.prepared.insert(from);
            }
            Action::ManagerCommits => {
                s.manager = Manager::Committed;
                s.sent_commit = true;
            }
            Action::ManagerAborts => {
                s.manager = Manager::Aborted;
                s.sent_abort = true;
            }
            Action::Prepare(at) => {
                s.participants[at] = Participant::Prepared;
                s.sent_prepared.insert(at);
            }
            Action::ChooseToAbort(at) | Action::HearAbort(at) => {
                s.participants[at] = Participant::Aborted;
            }
            Action::HearCommit(at) => s.participants[at] = Participant::Committed,
        }
        Some(s)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("consistent", |_, s: &State| {
            !(s.participants.contains(&Participant::Committed)
                && s.participants.contains(&Participant::Aborted))
        })]
    }
}
