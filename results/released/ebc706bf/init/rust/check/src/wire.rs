//! The library's types as tuples, which serde can write. Types that derive `Serialize` and `Deserialize` need
//! none of this.

use replog::{Entry, Message, State};

type Log = Vec<(u64, String)>;

/// A message as its kind, the sender's term, a log and a count.
pub type Packet = (String, u64, Log, usize);

/// A state as its term, whether the replica has voted, and its log.
pub type Record = (u64, bool, Log);

pub fn encode_message(term: u64, message: Message) -> Packet {
    match message {
        Message::Ask { log } => ("ask".into(), term, encode_log(log), 0),
        Message::Vote => ("vote".into(), term, Log::new(), 0),
        Message::Append { log, committed } => ("append".into(), term, encode_log(log), committed),
        Message::Ack { length } => ("ack".into(), term, Log::new(), length),
    }
}

pub fn decode_message((kind, term, log, count): Packet) -> (u64, Message) {
    let message = match kind.as_str() {
        "ask" => Message::Ask { log: decode_log(log) },
        "vote" => Message::Vote,
        "append" => Message::Append { log: decode_log(log), committed: count },
        "ack" => Message::Ack { length: count },
        _ => panic!("no message has the kind {kind}"),
    };
    (term, message)
}

pub fn encode_state(state: State) -> Record {
    (state.term, state.has_voted, encode_log(state.log))
}

pub fn decode_state((term, has_voted, log): Record) -> State {
    State { term, has_voted, log: decode_log(log) }
}

fn encode_log(log: Vec<Entry>) -> Log {
    log.into_iter().map(|entry| (entry.term, entry.command)).collect()
}

fn decode_log(log: Log) -> Vec<Entry> {
    log.into_iter().map(|(term, command)| Entry { term, command }).collect()
}
