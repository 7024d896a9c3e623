//! Raft's messages on Muchado's network, and how traces show them.

use muchado_node::World;
use protobuf::Message as _;
use raft::prelude::{MessageType::*, *};

use crate::{entries::value_of, Server};

impl Server {
    pub fn receive(&mut self, bytes: &[u8]) {
        let message = Message::parse_from_bytes(bytes).unwrap();
        let (kind, from, term) = (message.msg_type, message.from, message.term);
        if kind == MsgTimeoutNow && !self.may_campaign() || self.is_repeated_read(&message) {
            return;
        }
        self.tell_stale_leader(&message);
        self.learn_commit(&message);
        // Raft refuses answers from strangers, and proposals that it cannot serve.
        _ = self.raw.step(message);
        if kind == MsgAppendResponse && term == self.raw.raft.term {
            self.report_arrival(from);
        }
    }

    pub fn send(&self, mut messages: Vec<Message>, world: &mut World) {
        // Raft lists its peers in the order of a hash map.
        messages.sort_by_key(|message| message.to);
        for message in messages {
            let (to, bytes) = (message.to - 1, message.write_to_bytes().unwrap());
            if self.is_tracked(&message) {
                world.try_send_as(to, bytes, Text(&message));
            } else {
                world.send_as(to, bytes, Text(&message));
            }
        }
    }
}

/// The type of a message, and its fields that are set.
struct Text<'a>(&'a Message);

impl std::fmt::Display for Text<'_> {
    fn fmt(&self, text: &mut std::fmt::Formatter) -> std::fmt::Result {
        let message = self.0;
        write!(text, "{:?}", message.msg_type)?;
        let numbers = [
            ("term", message.term),
            ("index", message.index),
            ("log_term", message.log_term),
            ("commit", message.commit),
            ("snapshot", message.get_snapshot().get_metadata().index),
        ];
        for (name, number) in numbers.iter().filter(|(_, number)| *number > 0) {
            write!(text, " {name}={number}")?;
        }
        for entry in &message.entries {
            match (message.msg_type, value_of(entry)) {
                (MsgReadIndex | MsgReadIndexResp, _) => {
                    write!(text, " read={}", String::from_utf8_lossy(&entry.data))?
                }
                (_, value) if value.is_null() => write!(text, " no-op")?,
                (_, value) => write!(text, " {value}")?,
            }
        }
        if !message.context.is_empty() {
            write!(text, " context={}", String::from_utf8_lossy(&message.context))?;
        }
        text.write_str(if message.reject { " reject" } else { "" })
    }
}
