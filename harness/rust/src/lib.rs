//! The common part of a Rust harness for Muchado. Implement [`Node`], and call [`serve`] from `main`.

mod dump;
mod node;
mod panics;
mod paxos;
mod read;
mod replay;
mod serve;
mod world;

pub use dump::Dump;
pub use node::{Input, Node, Start};
pub use paxos::{PaxosBallot, PaxosLog, PaxosReport};
pub use serde_json::{self, json, Value};
pub use serve::serve;
pub use world::World;
