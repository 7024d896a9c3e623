//! The effects of a node.

use std::fmt::Display;

use serde::Serialize;
use serde_json::{json, Value};

/// Records what a node sends, stores and answers. A crash can come between any two of these effects.
pub struct World {
    /// `None` while earlier inputs are replayed, whose effects nobody reads.
    effects: Option<Vec<Value>>,
}

impl World {
    /// Sends a message to the node `to`.
    pub fn send(&mut self, to: u64, message: impl Serialize) {
        self.record(|| json!({ "kind": "send", "to": to, "message": message }));
    }

    /// Sends a message that traces show as `text`.
    pub fn send_as(&mut self, to: u64, message: impl Serialize, text: impl Display) {
        self.record(|| json!({ "kind": "send", "to": to, "message": message, "text": text.to_string() }));
    }

    /// Writes one key durably. A value that serializes to `null` deletes it.
    pub fn store(&mut self, key: &str, value: impl Serialize) {
        self.record(|| json!({ "kind": "store", "values": { key: value } }));
    }

    /// Writes all keys of a map or struct at once, so that no crash comes between them.
    pub fn store_all(&mut self, values: impl Serialize) {
        self.record(|| json!({ "kind": "store", "values": values }));
    }

    /// Answers the client of request `id`.
    pub fn answer(&mut self, id: u64, result: impl Serialize) {
        self.record(|| json!({ "kind": "answer", "id": id, "result": result }));
    }

    pub(crate) fn new(is_recorded: bool) -> Self {
        Self { effects: is_recorded.then(Vec::new) }
    }

    pub(crate) fn into_effects(self) -> Vec<Value> {
        self.effects.unwrap_or_default()
    }

    fn record(&mut self, effect: impl FnOnce() -> Value) {
        if let Some(effects) = &mut self.effects {
            effects.push(effect());
        }
    }
}
