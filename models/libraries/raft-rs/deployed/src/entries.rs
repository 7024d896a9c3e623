//! What an entry holds, and its form in observations and on the disk.

use muchado_node::serde_json::{from_slice, from_value};
use muchado_node::{json, Value};
use protobuf::Message as _;
use raft::prelude::{ConfChangeTransition::*, ConfChangeType::*, *};

pub enum Content {
    NoOp,
    Write { id: u64, value: Value },
    Change(ConfChangeV2),
}

impl Content {
    /// The type comes first: the change that leaves a joint configuration has no data, like a no-op.
    pub fn of(entry: &Entry) -> Self {
        if entry.entry_type == EntryType::EntryConfChangeV2 {
            return Content::Change(ConfChangeV2::parse_from_bytes(&entry.data).unwrap());
        }
        from_slice(&entry.data).map_or(Content::NoOp, |(id, value)| Content::Write { id, value })
    }
}

pub fn write_data(id: u64, value: &Value) -> Vec<u8> {
    json!([id, value]).to_string().into()
}

pub fn change_of(transition: ConfChangeTransition, steps: &[(ConfChangeType, u64)]) -> ConfChangeV2 {
    let single = |&(change_type, node_id)| ConfChangeSingle { change_type, node_id, ..Default::default() };
    ConfChangeV2 { transition, changes: steps.iter().map(single).collect(), ..Default::default() }
}

/// `null` for a no-op, `[id, value]` for a write, and words for a change: "joint: voter n3, remove n1".
pub fn value_of(entry: &Entry) -> Value {
    match Content::of(entry) {
        Content::NoOp => Value::Null,
        Content::Write { id, value } => json!([id, value]),
        Content::Change(change) => change_text(&change).into(),
    }
}

pub fn to_json(entries: &[Entry]) -> Value {
    entries.iter().map(|entry| json!([entry.index, entry.term, value_of(entry)])).collect()
}

pub fn from_json(entries: &Value) -> Vec<Entry> {
    let entry = |(index, term, value)| {
        let (entry_type, data) = match value {
            Value::Null => (EntryType::EntryNormal, vec![]),
            Value::String(text) => (EntryType::EntryConfChangeV2, change_in(&text).write_to_bytes().unwrap()),
            write => (EntryType::EntryNormal, write.to_string().into()),
        };
        Entry { index, term, entry_type, data: data.into(), ..Entry::new() }
    };
    from_value::<Vec<_>>(entries.clone()).unwrap().into_iter().map(entry).collect()
}

const LEAVE: &str = "leave joint";
const TRANSITIONS: [(ConfChangeTransition, &str); 3] =
    [(Implicit, "joint: "), (Explicit, "joint until left: "), (Auto, "")];
const STEPS: [(ConfChangeType, &str); 3] =
    [(AddNode, "voter n"), (AddLearnerNode, "learner n"), (RemoveNode, "remove n")];

fn change_text(change: &ConfChangeV2) -> String {
    if change.leave_joint() {
        return LEAVE.into();
    }
    let step = |one: &ConfChangeSingle| format!("{}{}", words_for(&STEPS, one.change_type), one.node_id);
    let steps = Vec::from_iter(change.changes.iter().map(step)).join(", ");
    format!("{}{steps}", words_for(&TRANSITIONS, change.transition))
}

fn change_in(text: &str) -> ConfChangeV2 {
    if text == LEAVE {
        return ConfChangeV2::new();
    }
    let (transition, steps) = split(&TRANSITIONS, text);
    let steps =
        steps.split(", ").map(|step| split(&STEPS, step)).map(|(kind, id)| (kind, id.parse().unwrap()));
    change_of(transition, &Vec::from_iter(steps))
}

fn words_for<T: PartialEq>(table: &[(T, &'static str)], wanted: T) -> &'static str {
    table.iter().find(|(one, _)| *one == wanted).unwrap().1
}

/// What the first words of a text stand for, and the rest.
fn split<'a, T: Copy>(table: &[(T, &str)], text: &'a str) -> (T, &'a str) {
    table.iter().find_map(|&(one, words)| Some((one, text.strip_prefix(words)?))).unwrap()
}
