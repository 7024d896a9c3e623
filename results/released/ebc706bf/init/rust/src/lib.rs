//! A replicated log with an elected leader. It is a small Raft, in which the leader sends its whole log with
//! each new entry. A [`Replica`] does no I/O: it queues [`Action`]s for its caller.

use std::collections::BTreeSet;

/// A command, with the term of the leader that appended it.
#[derive(Clone, Debug)]
pub struct Entry {
    pub term: u64,
    pub command: String,
}

/// What a replica must remember after a crash.
#[derive(Clone, Debug, Default)]
pub struct State {
    pub term: u64,
    pub has_voted: bool,
    pub log: Vec<Entry>,
}

/// Goes from one replica to another, with the sender's term. It may be lost, delayed or repeated.
#[derive(Clone, Debug)]
pub enum Message {
    /// A candidate asks for a vote.
    Ask { log: Vec<Entry> },
    /// A replica grants the vote.
    Vote,
    /// The leader sends its log, and how many entries are committed.
    Append { log: Vec<Entry>, committed: usize },
    /// A follower has saved the leader's log up to this length.
    Ack { length: usize },
}

/// What the caller must do. It must finish each action before it begins the next.
#[derive(Debug)]
pub enum Action {
    /// Make the state durable.
    Save(State),
    /// Send a message to another replica.
    Send { to: usize, term: u64, message: Message },
    /// Give a committed command to the state machine. Positions count from 1.
    Apply { position: usize, command: String },
}

#[derive(Debug)]
enum Role {
    Follower,
    Candidate { votes: BTreeSet<usize> },
    Leader { acked: Vec<usize> },
}

/// One member of a cluster.
#[derive(Debug)]
pub struct Replica {
    id: usize,
    size: usize,
    state: State,
    role: Role,
    committed: usize,
    actions: Vec<Action>,
}

impl Replica {
    /// Starts replica `id` of a cluster of this size, from the state that it saved last.
    pub fn new(id: usize, size: usize, saved: State) -> Self {
        Self { id, size, state: saved, role: Role::Follower, committed: 0, actions: Vec::new() }
    }

    pub fn state(&self) -> &State {
        &self.state
    }

    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    /// How many entries the replica knows to be committed.
    pub fn committed(&self) -> usize {
        self.committed
    }

    /// The actions that the calls so far have queued, in order.
    pub fn take_actions(&mut self) -> Vec<Action> {
        std::mem::take(&mut self.actions)
    }

    /// Starts an election. Call it when no leader has been heard for a while.
    pub fn campaign(&mut self) {
        if self.leads() {
            return;
        }
        self.state.term += 1;
        self.state.has_voted = true;
        self.save();
        self.broadcast(Message::Ask { log: self.state.log.clone() });
        self.role = Role::Candidate { votes: BTreeSet::new() };
        self.count_vote(self.id);
    }

    /// Appends a command, if the replica leads.
    pub fn propose(&mut self, command: String) {
        if !self.leads() {
            return;
        }
        self.state.log.push(Entry { term: self.state.term, command });
        self.save();
        self.broadcast(Message::Append { log: self.state.log.clone(), committed: self.committed });
        self.count_ack(self.id, self.state.log.len());
    }

    /// Takes a message from another replica.
    pub fn receive(&mut self, from: usize, term: u64, message: Message) {
        if term < self.state.term {
            return;
        }
        if term > self.state.term {
            self.state.term = term;
            self.state.has_voted = false;
            self.role = Role::Follower;
        }
        match message {
            Message::Ask { log } if !self.state.has_voted && rank(&log) >= rank(&self.state.log) => {
                self.state.has_voted = true;
                self.save();
                self.send(from, Message::Vote);
            }
            Message::Vote => self.count_vote(from),
            Message::Append { log, committed } if rank(&log) >= rank(&self.state.log) => {
                self.role = Role::Follower;
                self.state.log = log;
                self.save();
                self.send(from, Message::Ack { length: self.state.log.len() });
                self.commit(committed);
            }
            Message::Ack { length } => self.count_ack(from, length),
            Message::Ask { .. } | Message::Append { .. } => {}
        }
    }

    fn count_vote(&mut self, from: usize) {
        let Role::Candidate { votes } = &mut self.role else { return };
        votes.insert(from);
        if 2 * votes.len() > self.size {
            self.role = Role::Leader { acked: vec![0; self.size] };
        }
    }

    /// Commits what a majority has saved. Each log that a leader sends ends with an entry of its own term, so
    /// it commits older entries only together with such a one.
    fn count_ack(&mut self, from: usize, length: usize) {
        let Role::Leader { acked } = &mut self.role else { return };
        acked[from] = acked[from].max(length);
        let mut lengths = acked.clone();
        lengths.sort_unstable();
        self.commit(lengths[(self.size - 1) / 2]);
    }

    fn commit(&mut self, length: usize) {
        while self.committed < length {
            let command = self.state.log[self.committed].command.clone();
            self.committed += 1;
            self.actions.push(Action::Apply { position: self.committed, command });
        }
    }

    fn save(&mut self) {
        self.actions.push(Action::Save(self.state.clone()));
    }

    fn send(&mut self, to: usize, message: Message) {
        self.actions.push(Action::Send { to, term: self.state.term, message });
    }

    fn broadcast(&mut self, message: Message) {
        for to in 0..self.size {
            if to != self.id {
                self.send(to, message.clone());
            }
        }
    }
}

/// A newer log ranks higher: by the term of its last entry, and then by its length.
fn rank(log: &[Entry]) -> (u64, usize) {
    (log.last().map_or(0, |entry| entry.term), log.len())
}
