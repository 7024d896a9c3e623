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

/// `serde_json` can miss the last digit of a float. Its feature against that would also change the code under test.
pub(crate) fn exactly(json: &RawValue) -> Result<Value> {
    let text = json.get();
    let mut value = from_str(text)?;
    if !has_float(&value) {
        return Ok(value);
    }
    match &mut value {
        Value::Array(items) => {
            *items = from_str::<Vec<_>>(text)?.into_iter().map(exactly).collect::<Result<_>>()?;
        }
        Value::Object(fields) => {
            for (name, field) in from_str::<HashMap<String, _>>(text)? {
                fields.insert(name, exactly(field)?);
            }
        }
        float => *float = text.parse::<f64>().map_err(Error::custom)?.into(),
    }
    Ok(value)
}

fn has_float(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(has_float),
        Value::Object(fields) => fields.values().any(has_float),
        other => other.is_f64(),
    }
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

/// The point at which a write of this input fails, if any.
pub(crate) fn failing_point(input: &Value) -> Option<String> {
    let fault = &input["fault"];
    fault["point"].as_str().filter(|_| fault["kind"] == "fail").map(str::to_owned)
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
