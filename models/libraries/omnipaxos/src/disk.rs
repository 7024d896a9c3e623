//! The trait `Storage`. It cannot hold the `World`, so each write leaves an image of the disk for the node to store.

use std::{cell::RefCell, rc::Rc};

use omnipaxos::ballot_leader_election::Ballot;
use omnipaxos::storage::{StopSign, Storage, StorageOp, StorageOp::*, StorageResult};
use serde::{Deserialize, Serialize};

use crate::{Append, List};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Image {
    promise: Option<Ballot>,
    pub accepted: Option<Ballot>,
    pub log: Vec<Append>,
    /// How many entries come before `log[0]`.
    pub trimmed: usize,
    compacted: usize,
    decided: usize,
    snapshot: Option<List>,
}

#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub now: Rc<RefCell<Image>>,
    pub written: Rc<RefCell<Vec<Image>>>,
}

impl Storage<Append> for Disk {
    fn write_atomically(&mut self, operations: Vec<StorageOp<Append>>) -> StorageResult<()> {
        let mut image = self.now.borrow().clone();
        for operation in operations {
            match operation {
                AppendEntry(entry) => image.log.push(entry),
                AppendEntries(entries) => image.log.extend(entries),
                AppendOnPrefix(index, entries) => {
                    image.log.truncate(index - image.trimmed);
                    image.log.extend(entries);
                }
                Trim(index) => {
                    image.log.drain(..image.log.len().min(index - image.trimmed));
                    image.trimmed = index;
                }
                SetPromise(ballot) => image.promise = Some(ballot),
                SetAcceptedRound(ballot) => image.accepted = Some(ballot),
                SetDecidedIndex(index) => image.decided = index,
                SetCompactedIdx(index) => image.compacted = index,
                SetSnapshot(snapshot) => image.snapshot = snapshot,
                SetStopsign(_) => unreachable!("this harness never reconfigures"),
            }
        }
        if self.now.replace(image.clone()) != image {
            self.written.borrow_mut().push(image);
        }
        Ok(())
    }

    // The trait asks for an empty list unless the whole interval exists.
    fn get_entries(&self, from: usize, to: usize) -> StorageResult<Vec<Append>> {
        let Image { log, trimmed, .. } = &*self.now.borrow();
        let entries: Option<_> = (from..to).map(|i| log.get(i.checked_sub(*trimmed)?).copied()).collect();
        Ok(entries.unwrap_or_default())
    }
    fn get_suffix(&self, from: usize) -> StorageResult<Vec<Append>> {
        self.get_entries(from, self.now.borrow().trimmed + self.get_log_len()?)
    }
    fn get_log_len(&self) -> StorageResult<usize> {
        Ok(self.now.borrow().log.len())
    }
    fn get_promise(&self) -> StorageResult<Option<Ballot>> {
        Ok(self.now.borrow().promise)
    }
    fn get_accepted_round(&self) -> StorageResult<Option<Ballot>> {
        Ok(self.now.borrow().accepted)
    }
    fn get_decided_idx(&self) -> StorageResult<usize> {
        Ok(self.now.borrow().decided)
    }
    fn get_compacted_idx(&self) -> StorageResult<usize> {
        Ok(self.now.borrow().compacted)
    }
    fn get_snapshot(&self) -> StorageResult<Option<List>> {
        Ok(self.now.borrow().snapshot.clone())
    }
    fn get_stopsign(&self) -> StorageResult<Option<StopSign>> {
        Ok(None)
    }

    fn append_entry(&mut self, entry: Append) -> StorageResult<()> {
        self.write_atomically(vec![AppendEntry(entry)])
    }
    fn append_entries(&mut self, entries: Vec<Append>) -> StorageResult<()> {
        self.write_atomically(vec![AppendEntries(entries)])
    }
    fn append_on_prefix(&mut self, index: usize, entries: Vec<Append>) -> StorageResult<()> {
        self.write_atomically(vec![AppendOnPrefix(index, entries)])
    }
    fn trim(&mut self, index: usize) -> StorageResult<()> {
        self.write_atomically(vec![Trim(index)])
    }
    fn set_promise(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.write_atomically(vec![SetPromise(ballot)])
    }
    fn set_accepted_round(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.write_atomically(vec![SetAcceptedRound(ballot)])
    }
    fn set_decided_idx(&mut self, index: usize) -> StorageResult<()> {
        self.write_atomically(vec![SetDecidedIndex(index)])
    }
    fn set_compacted_idx(&mut self, index: usize) -> StorageResult<()> {
        self.write_atomically(vec![SetCompactedIdx(index)])
    }
    fn set_snapshot(&mut self, snapshot: Option<List>) -> StorageResult<()> {
        self.write_atomically(vec![SetSnapshot(snapshot)])
    }
    fn set_stopsign(&mut self, sign: Option<StopSign>) -> StorageResult<()> {
        self.write_atomically(vec![SetStopsign(sign)])
    }
}
