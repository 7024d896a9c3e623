//! Brings a node into the state after a list of inputs.

use std::sync::{Arc, Weak};

use serde_json::{json, value::RawValue, Value};

use crate::read::{self, Event};
use crate::world::Disk;
use crate::{panics, Node, World};

/// Keeps the node of the previous call, because the next call often only adds inputs.
pub(crate) struct Replay<N> {
    node: Option<N>,
    /// The inputs that `node` has had, as JSON.
    history: Vec<Box<RawValue>>,
    /// That of the latest start, which `node` may have kept.
    disk: Weak<Disk>,
}

impl<N: Node> Replay<N> {
    pub fn new() -> Self {
        Self { node: None, history: Vec::new(), disk: Weak::new() }
    }

    /// The outcome of the last input, or what is wrong with the inputs.
    pub fn run(&mut self, inputs: &[&RawValue]) -> Result<Value, String> {
        if !self.is_extended_by(inputs) {
            // No run drops this node, so a panic in its `Drop` is no failure of the next one.
            let discarded = self.node.take();
            panics::catch(|| drop(discarded)).ok();
            self.history.clear();
        }
        // Until the call has succeeded, no node is kept: a panic may leave it half changed.
        let mut node = self.node.take();
        let (mut effects, mut points) = (Vec::new(), Vec::new());
        for (index, &input) in inputs.iter().enumerate().skip(self.history.len()) {
            let is_last = index + 1 == inputs.len();
            let mut world = World::new(is_last, self.disk.clone());
            match &mut node {
                None => {
                    let start = parse(input, read::start)?;
                    self.disk = Arc::downgrade(&start.stored);
                    world = World::new(is_last, self.disk.clone());
                    node = Some(N::start(start, &mut world));
                }
                Some(node) => {
                    let (event, failing) =
                        parse(input, |json| Ok((read::event(json)?, read::failing_point(json))))?;
                    world.fail_at(failing);
                    match event {
                        Event::Input(input) => node.step(input, &mut world),
                        Event::Job { queue, job } => node.work(&queue, job, &mut world),
                        Event::SendFailed { peer, message } => node.send_failed(peer, message, &mut world),
                    }
                }
            }
            points = world.take_points();
            effects = world.into_effects()?;
            self.history.push(input.to_owned());
        }
        let node = node.ok_or("a call needs at least the input `start`")?;
        let mut outcome = json!({ "effects": effects, "observed": node.observe() });
        if !points.is_empty() {
            outcome["points"] = json!({ "fail": points });
        }
        if let Some(dump) = node.dump() {
            outcome["dump"] = dump.to_string().into();
        }
        self.node = Some(node);
        Ok(outcome)
    }

    fn is_extended_by(&self, inputs: &[&RawValue]) -> bool {
        self.node.is_some()
            && self.history.len() < inputs.len()
            && self.history.iter().zip(inputs).all(|(had, input)| had.get() == input.get())
    }
}

fn parse<T>(input: &RawValue, read: fn(&Value) -> serde_json::Result<T>) -> Result<T, String> {
    let parsed = read::exactly(input).and_then(|value| read(&value));
    parsed.map_err(|error| format!("the node cannot read the input {input}: {error}"))
}
