//! What a harness implements, and the inputs that it gets.

use std::sync::Arc;

use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use crate::world::Disk;
use crate::{Dump, World};

/// One node of the system. The same inputs must always cause the same effects in the same order, so a node uses
/// no clock, no random numbers, no threads and no global state. A panic is a violation.
pub trait Node: Sized {
    /// What [`World::send`] is given at one node, and what arrives at another.
    type Message: DeserializeOwned;

    /// Makes a node, at first and after each crash.
    fn start(start: Start, world: &mut World) -> Self;

    /// Takes one input, and does all the work that follows from it.
    fn step(&mut self, input: Input<Self::Message>, world: &mut World);

    /// Does a job that the node has given to [`World::later`].
    fn work(&mut self, _queue: &str, _job: Value, world: &mut World) {
        world.lack("the node calls `world.later`, so it needs the method `work`");
    }

    /// Learns that a message that the node has given to [`World::try_send`] may not have reached `peer`.
    fn send_failed(&mut self, _peer: u64, _message: Self::Message, world: &mut World) {
        world.lack("the node calls `world.try_send`, so it needs the method `send_failed`");
    }

    /// An object with any of `term`, `leads`, `log`, `compacted`, `committed`, `applied` and `members`.
    /// A node of Paxos gives a [`PaxosReport`](crate::PaxosReport) as `paxos`, and perhaps `applied`.
    fn observe(&self) -> Value;

    /// The whole state: nodes with equal dumps must behave alike from then on. Without a dump, a node is known by
    /// its inputs so far, which is exact but makes many more states.
    fn dump(&self) -> Option<Dump> {
        None
    }
}

/// What a node knows when it starts.
#[derive(Debug)]
pub struct Start {
    /// Its number, from 0.
    pub node: u64,
    /// How many nodes there are.
    pub nodes: u64,
    /// The model's `settings`.
    pub settings: Map<String, Value>,
    pub(crate) stored: Arc<Disk>,
}

impl Start {
    /// What the node has last stored under `key`, if anything: before a crash, or since this start.
    ///
    /// # Panics
    /// If the value is not a `T`.
    #[track_caller]
    pub fn stored<T: DeserializeOwned>(&self, key: &str) -> Option<T> {
        let stored = self.stored.lock().unwrap().get(key)?.clone();
        match T::deserialize(&stored) {
            Ok(value) => Some(value),
            Err(error) => panic!("the stored {key} has another type: {error}"),
        }
    }
}

/// What happens to a node that runs.
#[derive(Debug)]
pub enum Input<Message> {
    Message {
        from: u64,
        message: Message,
    },
    /// One of the model's `timers` fires.
    Timer {
        name: String,
    },
    /// A client waits for [`World::answer`] with this `id`.
    Request {
        id: u64,
        request: Value,
    },
}
