//! The harness connects one replica to Muchado's network, disk, timers and clients.

mod wire;

use std::collections::BTreeMap;

use muchado_node::{Dump, Input, Node, Start, Value, World, dump, json};
use replog::{Action, Replica};

#[derive(Debug)]
struct Server {
    replica: Replica,
    applied: Vec<String>,
    /// The id of the request for each command that a client has sent here.
    waiting: BTreeMap<String, u64>,
}

impl Node for Server {
    type Message = wire::Packet;

    /// Makes a node, at first and after each crash.
    fn start(start: Start, _: &mut World) -> Self {
        let saved = start.stored("state").map(wire::decode_state).unwrap_or_default();
        let replica = Replica::new(start.node as usize, start.nodes as usize, saved);
        Server { replica, applied: Vec::new(), waiting: BTreeMap::new() }
    }

    /// Takes one input. Muchado tries the inputs in every order.
    fn step(&mut self, input: Input<wire::Packet>, world: &mut World) {
        match input {
            Input::Message { from, message } => {
                let (term, message) = wire::decode_message(message);
                self.replica.receive(from as usize, term, message);
            }
            Input::Timer { .. } => self.replica.campaign(),
            Input::Request { id, request } if self.replica.leads() => {
                let command = request[1].as_str().expect("a request is [method, command]");
                self.waiting.insert(command.into(), id);
                self.replica.propose(command.into());
            }
            Input::Request { .. } => {}
        }
        for action in self.replica.take_actions() {
            self.perform(action, world);
        }
    }

    /// Reports what the properties are about. What it leaves out is not checked.
    fn observe(&self) -> Value {
        let state = self.replica.state();
        let log = state.log.iter().map(|entry| json!({ "term": entry.term, "value": entry.command }));
        json!({
            "term": state.term,
            "leads": self.replica.leads(),
            "log": log.collect::<Value>(),
            "committed": self.replica.committed(),
            "applied": self.applied,
        })
    }

    /// Muchado compares nodes by this `Debug` text, so it must show all their state.
    fn dump(&self) -> Option<Dump> {
        Some(dump![self])
    }
}

impl Server {
    /// Turns an action into an effect. A crash can come between any two effects.
    fn perform(&mut self, action: Action, world: &mut World) {
        match action {
            Action::Save(state) => world.store("state", wire::encode_state(state)),
            Action::Send { to, term, message } => {
                let packet = wire::encode_message(term, message);
                world.send_as(to as u64, &packet, format!("{}(term {term})", packet.0));
            }
            Action::Apply { position, command } => {
                if let Some(id) = self.waiting.remove(&command) {
                    world.answer(id, position);
                }
                self.applied.push(command);
            }
        }
    }
}

fn main() {
    muchado_node::serve::<Server>();
}
