//! The twin of `templates/protocol/model.ts`, with one crash, for up to 4 terms and 4 requests.

use crate::collections::{Log, Set, agree};
use stateright::{Model, Property};

const NODES: u8 = 3;

pub struct Template {
    pub terms: u8,
    pub requests: u8,
}

#[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
struct Node {
    term: u8,
    role: Role,
    log_term: u8,
    log: Log,
    committed: u8,
}

#[derive(Clone, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
#[cfg_attr(feature = "tuned", derive(Copy))]
struct Vote {
    term: u8,
    from: u8,
    log_term: u8,
    log: Log,
}

#[derive(Clone, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
#[cfg_attr(feature = "tuned", derive(Copy))]
pub struct Append {
    term: u8,
    log: Log,
}

#[derive(Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd)]
struct Ack {
    term: u8,
    from: u8,
    length: u8,
}

/// What Muchado's observer remembers of an elected term. Nothing is checked against it: it only
/// tells apart the states that the observer tells apart.
#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
struct Round {
    /// The round and the index at which the adopted log ends.
    parent: (u8, u8),
    inherited: u8,
    log: Log,
    /// The length of the log that this round was the first to commit, or 0.
    committed: u8,
}

#[derive(Clone, Debug, Default, Hash, PartialEq)]
#[cfg_attr(feature = "tuned", derive(Copy))]
pub struct State {
    nodes: [Node; NODES as usize],
    requested: u8,
    votes: Set<Vote, 12>,
    appends: Set<Append, 4>,
    acks: Set<Ack, 12>,
    has_crashed: bool,
    /// By term, from 1.
    rounds: [Option<Round>; 4],
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Vote { term: u8 },
    Lead { log: Log },
    Append,
    Accept(Append),
    Commit,
    Crash,
}

impl Model for Template {
    type State = State;
    /// A node, and what it does.
    type Action = (u8, Action);

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, s: &State, actions: &mut Vec<Self::Action>) {
        for (at, node) in (0..).zip(&s.nodes) {
            actions.extend((node.term + 1..=self.terms).map(|term| (at, Action::Vote { term })));
            if node.role == Role::Candidate {
                for other in s.votes.iter().filter(|v| v.term == node.term && v.from != at) {
                    // A candidate's own vote has its present log.
                    let is_later = (other.log_term, other.log.len()) > (node.log_term, node.log.len());
                    let log = if is_later { &other.log } else { &node.log };
                    actions.push((at, Action::Lead { log: log.clone() }));
                }
            }
            if node.role == Role::Leader {
                if s.requested < self.requests {
                    actions.push((at, Action::Append));
                }
                let length = node.log.len() as u8;
                if length != node.committed && s.is_on_quorum(node.term, length) {
                    actions.push((at, Action::Commit));
                }
            }
            for message in s.appends.iter().filter(|m| m.term >= node.term) {
                if message.term != node.log_term || message.log.len() > node.log.len() {
                    actions.push((at, Action::Accept(message.clone())));
                }
            }
            if node.role != Role::Follower && !s.has_crashed {
                actions.push((at, Action::Crash));
            }
        }
    }

    fn next_state(&self, before: &State, (at, action): Self::Action) -> Option<State> {
        let mut s = before.clone();
        let node = &mut s.nodes[at as usize];
        let Node { term, log_term, ref log, .. } = before.nodes[at as usize];
        match action {
            Action::Vote { term } => {
                node.term = term;
                node.role = if (term - 1) % NODES == at { Role::Candidate } else { Role::Follower };
                s.votes.insert(Vote { term, from: at, log_term, log: log.clone() });
            }
            Action::Lead { log } => {
                *node = Node { role: Role::Leader, log_term: term, log: log.clone(), ..*node };
                let parent = before.latest_prefix(term, &log);
                let inherited = before.length_at(parent);
                s.rounds[term as usize - 1] = Some(Round { parent, inherited, log, committed: 0 });
            }
            Action::Append => {
                let mut log = log.clone();
                log.push(s.requested);
                s.requested += 1;
                s.store(at, Append { term, log: log.clone() });
                s.appends.insert(Append { term, log: log.clone() });
                s.round(term).log = log;
            }
            Action::Accept(message) => {
                if message.term > term {
                    node.term = message.term;
                    node.role = Role::Follower;
                }
                s.store(at, message);
            }
            Action::Commit => {
                let length = log.len() as u8;
                node.committed = length;
                if before.nodes.iter().all(|other| other.committed < length) {
                    s.round(term).committed = length;
                }
            }
            Action::Crash => {
                node.role = Role::Follower;
                s.has_crashed = true;
            }
        }
        Some(s)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("agreement", |_, s: &State| {
            let [a, b, c] = s.nodes.each_ref().map(|n| &n.log[..n.committed as usize]);
            agree(a, b) && agree(a, c) && agree(b, c)
        })]
    }
}

impl State {
    fn store(&mut self, at: u8, Append { term, log }: Append) {
        let node = &mut self.nodes[at as usize];
        node.log_term = term;
        node.log = log;
        self.acks.insert(Ack { term, from: at, length: node.log.len() as u8 });
    }

    fn is_on_quorum(&self, term: u8, length: u8) -> bool {
        let acks = self.acks.iter().filter(|ack| ack.term == term && ack.length >= length);
        let senders = acks.fold(0u8, |senders, ack| senders | (1 << ack.from));
        senders.count_ones() > u32::from(NODES / 2)
    }

    fn round(&mut self, term: u8) -> &mut Round {
        self.rounds[term as usize - 1].as_mut().expect("a leader has a round")
    }

    /// The latest position of a round before `term` whose entries begin `log`, as the observer picks it.
    fn latest_prefix(&self, term: u8, log: &Log) -> (u8, u8) {
        let position_in = |earlier: u8| {
            let round = self.rounds[earlier as usize - 1].as_ref()?;
            let shared = round.log.iter().zip(log).take_while(|(a, b)| a == b).count() as u8;
            Some((earlier, shared.checked_sub(round.inherited)?))
        };
        (1..term).rev().find_map(position_in).unwrap_or((0, 0))
    }

    /// How many entries lead to a position.
    fn length_at(&self, (term, index): (u8, u8)) -> u8 {
        let round = term.checked_sub(1).and_then(|i| self.rounds[i as usize].as_ref());
        round.map_or(0, |round| round.inherited) + index
    }
}
