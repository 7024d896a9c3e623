//! What a node of a Paxos library reports.

use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// The parts of a ballot, the most significant first, as in `vec![round, id]`. It is empty for no ballot.
pub type PaxosBallot = Vec<u64>;

/// The field `paxos` of an observation: `json!({ "paxos": PaxosReport { … } })`. A no-op is `Value::Null`.
#[derive(Debug)]
pub struct PaxosReport {
    /// The highest ballot that the node has promised.
    pub promise: PaxosBallot,
    /// Whether it leads that ballot, or that of `proposer`.
    pub leads: bool,
    /// What it has accepted, without the compacted entries.
    pub accepted: PaxosLog,
    /// Beside slots, the ballot and the values of a proposer that goes on apart from the acceptor.
    pub proposer: Option<(PaxosBallot, Vec<Value>)>,
    /// How many entries a snapshot has replaced.
    pub compacted: usize,
    /// How many entries are decided, the compacted ones included.
    pub decided: usize,
}

/// The values that a node has accepted, with their ballots.
#[derive(Debug)]
pub enum PaxosLog {
    /// One ballot for the whole log, as in Sequence Paxos.
    Whole(PaxosBallot, Vec<Value>),
    /// A ballot for each slot, as in Multi-Paxos. `None` is an empty slot.
    Slots(Vec<Option<(PaxosBallot, Value)>>),
}

impl Serialize for PaxosReport {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let PaxosReport { promise, leads, accepted, proposer, compacted, decided } = self;
        let mut report =
            json!({ "promise": promise, "leads": leads, "compacted": compacted, "decided": decided });
        match accepted {
            PaxosLog::Whole(ballot, values) => {
                report["accepted"] = json!(ballot);
                report["log"] = json!(values);
            }
            PaxosLog::Slots(slots) => {
                let shown =
                    |(ballot, value): &(PaxosBallot, Value)| json!({ "ballot": ballot, "value": value });
                report["slots"] = slots.iter().map(|slot| slot.as_ref().map(shown)).collect();
            }
        }
        if let Some((ballot, values)) = proposer {
            report["proposer"] = json!({ "ballot": ballot, "log": values });
        }
        report.serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_has_empty_slots_and_a_proposer() {
        let accepted = PaxosLog::Slots(vec![None, Some((vec![1, 3], json!("a")))]);
        let proposer = Some((vec![1, 3], vec![json!("b")]));
        let report =
            PaxosReport { promise: vec![2, 1], leads: true, accepted, proposer, compacted: 0, decided: 0 };
        assert_eq!(json!(report)["slots"], json!([null, { "ballot": [1, 3], "value": "a" }]));
        assert_eq!(json!(report)["proposer"], json!({ "ballot": [1, 3], "log": ["b"] }));
    }
}
