//! The defects of the crate raft 0.7.0 in `docs/findings.md`, without Muchado. A test passes while its defect is there.

mod node;

use node::{before_removal_commits, leader_and_follower, run_for_long, settle, Node};
use raft::{prelude::*, Error};

#[test]
fn read_removed_leader() {
    let (mut old, mut new) = leader_and_follower();
    old.remove_itself();
    settle(&mut old, &mut new);
    new.time_out();
    new.write("new");
    let written = new.applied.last().unwrap();
    assert_eq!(&written.data[..], b"new");

    old.raw.read_index(b"read".to_vec());
    old.drain();
    assert!(old.reads[0].index < written.index);
}

#[test]
fn read_duplicate() {
    let [mut old, mut asking, mut new] = [1, 2, 3].map(|id| Node::new(id, &[1, 2, 3], &[]));
    old.time_out();
    settle(&mut old, &mut new);
    run_for_long(&mut old, &mut asking);
    settle(&mut old, &mut asking);

    // A follower forwards a read, and the network keeps a copy. Both followers answer its heartbeat, but one answer is late.
    asking.raw.read_index(b"first".to_vec());
    asking.drain();
    let copy = asking.sent.clone();
    asking.deliver_to(&mut old);
    let heartbeats = old.sent.clone();
    old.deliver_to(&mut new);
    let late = std::mem::take(&mut new.sent);
    old.sent = heartbeats;
    settle(&mut old, &mut asking);

    new.time_out();
    settle(&mut new, &mut asking);
    new.write("new");
    settle(&mut new, &mut asking);
    let written = new.applied.last().unwrap();
    assert_eq!(&written.data[..], b"new");

    // The deposed leader gets another read, then the copy, and then the late answer.
    old.raw.read_index(b"second".to_vec());
    asking.sent = [copy, late].concat();
    asking.deliver_to(&mut old);
    assert!(old.reads[0].request_ctx == b"second" && old.reads[0].index < written.index);
}

#[test]
fn term_led_twice() {
    let mut learner = Node::new(2, &[1], &[2]);
    let mut voter = Node::new(1, &[1], &[2]);
    voter.is_disk_stalled = true;
    voter.time_out();
    voter.write("lost");
    settle(&mut voter, &mut learner);

    // It crashes before any write is durable.
    let mut voter = Node::new(1, &[1], &[2]);
    voter.time_out();
    voter.write("kept");
    settle(&mut voter, &mut learner);
    assert_eq!(&voter.applied[1].data[..], b"kept");
    assert_eq!(&learner.applied[1].data[..], b"lost");
}

#[test]
fn removed_leader() {
    let (mut removed, mut voter) = leader_and_follower();
    removed.remove_itself();
    run_for_long(&mut removed, &mut voter);
    assert!(removed.leads() && !voter.leads());
    assert_eq!(removed.raw.propose(vec![], b"write".to_vec()), Err(Error::ProposalDropped));
}

#[test]
fn ignored_leader() {
    let (mut leader, mut candidate) = leader_and_follower();
    let mut newcomer = Node::new(3, &[1, 2], &[]);
    leader.change(ConfChangeType::AddNode, 3);
    settle(&mut leader, &mut candidate);
    candidate.time_out();
    candidate.deliver_to(&mut newcomer);

    // The candidate is down for good, which leaves two of three voters.
    let committed = leader.raw.raft.raft_log.committed;
    leader.write("stuck");
    run_for_long(&mut leader, &mut newcomer);
    assert!(leader.leads() && newcomer.raw.raft.term > leader.raw.raft.term);
    assert_eq!(leader.raw.raft.raft_log.committed, committed);
}

#[test]
fn ignored_new_leader() {
    let (mut old, mut lagging) = leader_and_follower();
    let mut newcomer = Node::new(3, &[1, 2], &[]);
    // Only the newcomer hears that its addition is committed.
    old.change(ConfChangeType::AddNode, 3);
    old.deliver_to(&mut lagging);
    lagging.deliver_to(&mut old);
    run_for_long(&mut old, &mut newcomer);

    // The old leader is down for good. The newcomer is elected, and its voter campaigns before it hears of that.
    newcomer.time_out();
    newcomer.deliver_to(&mut lagging);
    lagging.deliver_to(&mut newcomer);
    lagging.time_out();
    let committed = newcomer.raw.raft.raft_log.committed;
    newcomer.write("stuck");
    run_for_long(&mut newcomer, &mut lagging);
    assert!(newcomer.leads() && lagging.raw.raft.term > newcomer.raw.raft.term);
    assert_eq!(newcomer.raw.raft.raft_log.committed, committed);
}

#[test]
fn lagging_leader() {
    let (mut old, mut lagging) = leader_and_follower();
    let mut newcomer = Node::new(3, &[1, 2], &[]);
    old.change(ConfChangeType::AddLearnerNode, 3);
    settle(&mut old, &mut lagging);

    // Only the newcomer hears that its promotion is committed.
    old.change(ConfChangeType::AddNode, 3);
    old.deliver_to(&mut lagging);
    lagging.deliver_to(&mut old);
    run_for_long(&mut old, &mut newcomer);
    assert!(newcomer.raw.raft.promotable());

    // The old leader gives its vote and is down for good, which leaves two of three voters.
    lagging.time_out();
    lagging.deliver_to(&mut old);
    old.deliver_to(&mut lagging);
    lagging.write("stuck");
    run_for_long(&mut lagging, &mut newcomer);
    let (log, other_log) = (&lagging.raw.raft.raft_log, &newcomer.raw.raft.raft_log);
    assert!(lagging.leads() && log.last_index() == other_log.last_index());
    assert!(log.committed < other_log.committed);
}

#[test]
#[should_panic(expected = "on a `None` value")]
fn commit_after_removal() {
    let (mut leader, mut follower) = leader_and_follower();
    leader.remove_itself();
    leader.write("later");
    settle(&mut leader, &mut follower);
}

#[test]
#[should_panic(expected = "on a `None` value")]
fn write_after_removal() {
    let (mut leader, mut follower) = before_removal_commits();
    leader.is_disk_stalled = true;
    leader.write("later");
    follower.deliver_to(&mut leader);
    leader.is_disk_stalled = false;
    leader.drain();
}

#[test]
#[should_panic(expected = "unexpected error getting unapplied entries")]
fn campaign_during_snapshot() {
    let mut follower = Node::new(2, &[1, 2, 3], &[]);
    let mut message =
        Message { msg_type: MessageType::MsgSnapshot, from: 1, to: 2, term: 1, ..Message::new() };
    let metadata = message.mut_snapshot().mut_metadata();
    (metadata.index, metadata.term) = (5, 1);
    metadata.mut_conf_state().voters = vec![1, 2, 3];
    follower.is_disk_stalled = true;
    follower.raw.step(message).unwrap();
    follower.drain();
    follower.time_out();
}

#[test]
#[should_panic(expected = "left: 3\n right: 2")]
fn campaign_during_write() {
    let (mut leader, mut follower) = before_removal_commits();
    leader.write("later");
    follower.deliver_to(&mut leader);
    follower.is_disk_stalled = true;
    leader.deliver_to(&mut follower);
    follower.time_out();
}
