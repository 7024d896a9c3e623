//! The twin of `viewstamped-replication.ts`, for up to 4 views and 4 requests.

use crate::collections::{Log, Set, agree};
use stateright::{Model, Property};

const REPLICAS: u8 = 3;

pub struct ViewstampedReplication {
    pub views: u8,
    pub requests: u8,
}

#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
struct Replica {
    view: u8,
    is_changing_view: bool,
    last_normal: u8,
    log: Log,
    commit: u8,
}

#[derive(Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Prepare {
    view: u8,
    op: u8,
    entry: u8,
    commit: u8,
}

#[derive(Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
struct PrepareOk {
    view: u8,
    from: u8,
    op: u8,
}

#[derive(Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
struct StartViewChange {
    view: u8,
    from: u8,
}

#[derive(Clone, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
#[cfg_attr(feature = "tuned", derive(Copy))]
pub struct DoViewChange {
    view: u8,
    from: u8,
    last_normal: u8,
    log: Log,
    commit: u8,
}

#[derive(Clone, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
#[cfg_attr(feature = "tuned", derive(Copy))]
pub struct StartView {
    view: u8,
    log: Log,
    commit: u8,
}

#[derive(Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
struct Reply {
    view: u8,
    op: u8,
    entry: u8,
}

/// What the primary of a view did. Only Muchado's view reads it, but it tells states apart.
#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
struct History {
    is_started: bool,
    parent_view: u8,
    inherited: u8,
    log: Log,
}

#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
pub struct State {
    replicas: [Replica; REPLICAS as usize],
    requested: u8,
    prepares: Set<Prepare, 4>,
    prepare_oks: Set<PrepareOk, 14>,
    start_view_changes: Set<StartViewChange, 9>,
    do_view_changes: Set<DoViewChange, 9>,
    start_views: Set<StartView, 3>,
    replies: Set<Reply, 16>,
    history: [History; 4],
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Request,
    OnPrepare(Prepare),
    Execute,
    /// After a timeout, or another replica's message.
    StartViewChange {
        view: u8,
    },
    DoViewChange,
    /// With its own vote and this one.
    StartView(DoViewChange),
    OnStartView(StartView),
}

impl Model for ViewstampedReplication {
    type State = State;
    /// A replica, and what it does.
    type Action = (u8, Action);

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, s: &State, actions: &mut Vec<Self::Action>) {
        for (at, replica) in (0..).zip(&s.replicas) {
            let mut offer = |action| actions.push((at, action));
            let view = replica.view;
            let is_primary = view % REPLICAS == at;
            if replica.is_changing_view {
                let votes = || s.do_view_changes.iter().filter(|m| m.view == view);
                if votes().all(|m| m.from != at) {
                    if s.start_view_changes.iter().any(|m| m.view == view && m.from != at) {
                        offer(Action::DoViewChange);
                    }
                } else if is_primary {
                    for other in votes().filter(|m| m.from != at) {
                        offer(Action::StartView(other.clone()));
                    }
                }
            } else if is_primary {
                if s.requested < self.requests {
                    offer(Action::Request);
                }
                if s.prepare_oks.iter().any(|m| m.view == view && m.op > replica.commit) {
                    offer(Action::Execute);
                }
            } else {
                let next = replica.log.len() as u8 + 1;
                for message in s.prepares.iter().filter(|m| m.view == view && m.op == next) {
                    offer(Action::OnPrepare(*message));
                }
            }
            if view + 1 < self.views {
                offer(Action::StartViewChange { view: view + 1 });
            }
            for message in s.start_view_changes.iter().filter(|m| m.view > view) {
                offer(Action::StartViewChange { view: message.view });
            }
            for message in s.start_views.iter() {
                if message.view > view || (message.view == view && replica.is_changing_view) {
                    offer(Action::OnStartView(message.clone()));
                }
            }
        }
    }

    fn next_state(&self, before: &State, (at, action): Self::Action) -> Option<State> {
        let mut s = before.clone();
        let replica = &mut s.replicas[at as usize];
        let Replica { view, last_normal, ref log, commit, .. } = before.replicas[at as usize];
        match action {
            Action::Request => {
                let entry = s.requested;
                s.requested += 1;
                replica.log.push(entry);
                s.prepares.insert(Prepare { view, op: replica.log.len() as u8, entry, commit });
                s.history[view as usize].is_started = true;
                s.history[view as usize].log = replica.log.clone();
            }
            Action::OnPrepare(message) => {
                replica.log.push(message.entry);
                replica.commit = commit.max(message.commit);
                s.prepare_oks.insert(PrepareOk { view, from: at, op: message.op });
            }
            Action::Execute => {
                replica.commit += 1;
                s.replies.insert(Reply { view, op: commit + 1, entry: log[commit as usize] });
            }
            Action::StartViewChange { view } => {
                replica.view = view;
                replica.is_changing_view = true;
                s.start_view_changes.insert(StartViewChange { view, from: at });
            }
            Action::DoViewChange => {
                let log = log.clone();
                s.do_view_changes.insert(DoViewChange { view, from: at, last_normal, log, commit });
            }
            Action::StartView(other) => {
                // A replica's own vote has its present log.
                let is_later = (other.last_normal, other.log.len()) > (last_normal, log.len());
                let (parent_view, log) =
                    if is_later { (other.last_normal, other.log) } else { (last_normal, log.clone()) };
                let start = StartView { view, log: log.clone(), commit: commit.max(other.commit) };
                replica.become_normal(start.clone());
                s.start_views.insert(start);
                s.history[view as usize] =
                    History { is_started: true, parent_view, inherited: log.len() as u8, log };
            }
            Action::OnStartView(start) => {
                let op = start.log.len() as u8;
                if start.commit < op {
                    s.prepare_oks.insert(PrepareOk { view: start.view, from: at, op });
                }
                replica.become_normal(start);
            }
        }
        Some(s)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("agreement", |_, s: &State| {
            let [a, b, c] = s.replicas.each_ref().map(|r| &r.log[..r.commit as usize]);
            agree(a, b) && agree(a, c) && agree(b, c)
        })]
    }
}

impl Replica {
    fn become_normal(&mut self, StartView { view, log, commit }: StartView) {
        *self = Replica {
            view,
            is_changing_view: false,
            last_normal: view,
            log,
            commit: commit.max(self.commit),
        };
    }
}
