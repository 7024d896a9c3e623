//! The effects of a node.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Mutex, Weak};

use serde::Serialize;
use serde_json::{json, Map, Value};

/// The durable values of a node, by key.
pub(crate) type Disk = Mutex<Map<String, Value>>;

/// Records what a node sends, stores and answers. A crash can come between any two of these effects.
pub struct World {
    /// `None` while earlier inputs are replayed, whose effects nobody reads.
    effects: Option<Vec<Value>>,
    /// What the harness lacks. A panic would blame the library for it.
    lack: Option<String>,
    /// Gone once the node has dropped its [`Start`](crate::Start), through which alone it can read.
    disk: Weak<Disk>,
    /// The points of the fault `fail` that this input has passed, and the one at which its write fails.
    passed: Vec<String>,
    failing: Option<String>,
}

impl World {
    /// Sends a message to the node `to`.
    pub fn send(&mut self, to: u64, message: impl Serialize) {
        self.record("message", message, || json!({ "kind": "send", "to": to }));
    }

    /// Sends a message that traces show as `text`.
    pub fn send_as(&mut self, to: u64, message: impl Serialize, text: impl Display) {
        self.record("message", message, || json!({ "kind": "send", "to": to, "text": text.to_string() }));
    }

    /// Sends a message whose failure may be reported to [`Node::send_failed`](crate::Node::send_failed), even if it
    /// arrives. That holds only for the latest such message to each node.
    pub fn try_send(&mut self, to: u64, message: impl Serialize) {
        self.record("message", message, || json!({ "kind": "send", "to": to, "canFail": true }));
    }

    /// Like [`try_send`](Self::try_send), for a message that traces show as `text`.
    pub fn try_send_as(&mut self, to: u64, message: impl Serialize, text: impl Display) {
        self.record(
            "message",
            message,
            || json!({ "kind": "send", "to": to, "text": text.to_string(), "canFail": true }),
        );
    }

    /// Hands a job to one of the model's `queues`. [`Node::work`](crate::Node::work) gets it in a later step, after
    /// the earlier jobs of that queue, unless a crash comes first.
    pub fn later(&mut self, queue: &str, job: impl Serialize) {
        self.record("job", job, || json!({ "kind": "job", "queue": queue }));
    }

    /// Like [`later`](Self::later), for a job that traces show as `text`.
    pub fn later_as(&mut self, queue: &str, job: impl Serialize, text: impl Display) {
        self.record("job", job, || json!({ "kind": "job", "queue": queue, "text": text.to_string() }));
    }

    /// Writes one key durably. A value that serializes to `null` deletes it.
    pub fn store(&mut self, key: &str, value: impl Serialize) {
        self.store_all(BTreeMap::from([(key, value)]));
    }

    /// Writes all keys of a map or struct at once, so that no crash comes between them.
    pub fn store_all(&mut self, values: impl Serialize) {
        self.write(values, || json!({ "kind": "store" }));
    }

    /// Writes like [`store`](Self::store), without a sync. A crash loses any number of the latest such writes, until
    /// [`sync`](Self::sync) or `store` is called.
    pub fn store_unsynced(&mut self, key: &str, value: impl Serialize) {
        self.store_all_unsynced(BTreeMap::from([(key, value)]));
    }

    /// Like [`store_unsynced`](Self::store_unsynced), for all keys of a map or struct at once.
    pub fn store_all_unsynced(&mut self, values: impl Serialize) {
        self.write(values, || json!({ "kind": "store", "unsynced": true }));
    }

    /// Makes all writes so far durable.
    pub fn sync(&mut self) {
        if let Some(effects) = &mut self.effects {
            effects.push(json!({ "kind": "sync" }));
        }
    }

    /// Whether the write of this name must return an error. Only the fault `fail` makes it true.
    pub fn fails(&mut self, name: &str) -> bool {
        let mut point = name.to_owned();
        for visit in 2.. {
            if !self.passed.contains(&point) {
                break;
            }
            point = format!("{name} #{visit}");
        }
        self.passed.push(point);
        self.failing.as_ref() == self.passed.last()
    }

    /// Answers the client of request `id`.
    pub fn answer(&mut self, id: u64, result: impl Serialize) {
        self.record("result", result, || json!({ "kind": "answer", "id": id }));
    }

    pub(crate) fn new(is_recorded: bool, disk: Weak<Disk>) -> Self {
        Self { effects: is_recorded.then(Vec::new), lack: None, disk, passed: Vec::new(), failing: None }
    }

    pub(crate) fn fail_at(&mut self, point: Option<String>) {
        self.failing = point;
    }

    pub(crate) fn take_points(&mut self) -> Vec<String> {
        std::mem::take(&mut self.passed)
    }

    pub(crate) fn lack(&mut self, what: &str) {
        self.lack = Some(what.into());
    }

    pub(crate) fn into_effects(self) -> Result<Vec<Value>, String> {
        self.lack.map_or(Ok(self.effects.unwrap_or_default()), Err)
    }

    fn write(&mut self, values: impl Serialize, rest: impl FnOnce() -> Value) {
        self.record("values", &values, rest);
        let Some(disk) = self.disk.upgrade() else { return };
        if let Ok(Value::Object(values)) = serde_json::to_value(values) {
            let mut disk = disk.lock().unwrap();
            disk.extend(values);
            disk.retain(|_, value| !value.is_null());
        }
    }

    /// Adds an effect with `value` under `key`.
    fn record(&mut self, key: &str, value: impl Serialize, rest: impl FnOnce() -> Value) {
        let Some(effects) = &mut self.effects else { return };
        match serde_json::to_value(value) {
            Ok(value) => {
                let mut effect = rest();
                effect[key] = value;
                effects.push(effect);
            }
            Err(error) => self.lack(&format!(
                "JSON cannot hold the {key} ({error}): convert that part to a text or a list"
            )),
        }
    }
}
