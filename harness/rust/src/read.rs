//! Reads the JSON of calls and inputs.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use serde::de::{DeserializeOwned, Error as _};
use serde_json::{from_str, value::RawValue, Error, Result, Value};

use crate::{Input, Start};

/// The inputs of a call, still as text.
pub(crate) fn call(line: &str) -> Result<Vec<&RawValue>> {
    let fields: HashMap<&str, &RawValue> = from_str(line)?;
    from_str(fields.get("inputs").ok_or(Error::missing_field("inputs"))?.get())
}

pub(crate) fn start(input: &Value) -> Result<Start> {
    Ok(Start {
        node: field(input, "node")?,
        nodes: field(input, "nodes")?,
        settings: field(input, "settings")?,
        stored: Arc::new(Mutex::new(field(input, "stored")?)),
    })
}

/// Any input but the start. Each variant goes to another method of the node.
pub(crate) enum Event<Message> {
    Input(Input<Message>),
    Job { queue: String, job: Value },
    SendFailed { peer: u64, message: Message },
}

pub(crate) fn event<Message: DeserializeOwned>(input: &Value) -> Result<Event<Message>> {
    match input["kind"].as_str().unwrap_or_default() {
        "job" => Ok(Event::Job { queue: field(input, "queue")?, job: field(input, "job")? }),
        "sendFailed" => {
            Ok(Event::SendFailed { peer: field(input, "peer")?, message: field(input, "message")? })
        }
        kind => step(kind, input).map(Event::Input),
    }
}

fn step<Message: DeserializeOwned>(kind: &str, input: &Value) -> Result<Input<Message>> {
    match kind {
        "message" => Ok(Input::Message { from: field(input, "from")?, message: field(input, "message")? }),
        "timer" => Ok(Input::Timer { name: field(input, "name")? }),
        "request" => Ok(Input::Request { id: field(input, "id")?, request: field(input, "request")? }),
        other => Err(Error::unknown_variant(other, &["message", "timer", "request", "job", "sendFailed"])),
    }
}

fn field<T: DeserializeOwned>(input: &Value, name: &str) -> Result<T> {
    T::deserialize(&input[name])
}
