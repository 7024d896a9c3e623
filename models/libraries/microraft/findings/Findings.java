import io.microraft.*;
import io.microraft.exception.CannotReplicateException;
import io.microraft.model.message.*;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.logging.LogManager;

/** The defects in docs/findings.md, shown on MicroRaft alone. Each test passes as long as its defect is there. */
public class Findings {
  public static void main(String[] arguments) throws InterruptedException {
    LogManager.getLogManager().reset();
    confirm("stuck-pre-vote", new Cluster(3, 0), Findings::stuckPreVote);
    confirm("transfer-to-removed", new Cluster(3, 0), Findings::transferToRemoved);
    confirm("added-again", new Cluster(3, 0), Findings::addedAgain);
    confirm("send-to-nobody", new Cluster(3, 0), Findings::sendToNobody);
    confirm("removed-counts-itself", new Cluster(4, 0), Findings::removedCountsItself);
    confirm("removed-longest-log", new Cluster(2, 0), Findings::removedLongestLog);
    confirm("learner-keeps-leader", new Cluster(3, 1), Findings::learnerKeepsLeader);
    Disk first = new Disk(), learner = new Disk();
    confirm("stale-after-snapshot", new Cluster(3, 0, Map.of(0, first)), cluster -> staleAfterSnapshot(cluster, first));
    confirm("promoted-by-snapshot", new Cluster(2, 1, Map.of(2, learner)), cluster -> promotedBySnapshot(cluster, learner));
  }

  interface Test {
    void run(Cluster cluster) throws InterruptedException;
  }

  static void confirm(String name, Cluster cluster, Test test) throws InterruptedException {
    try (cluster) {
      test.run(cluster);
    }
    System.out.println("confirmed: " + name);
  }

  static void stuckPreVote(Cluster cluster) throws InterruptedException {
    // Node 0 wins a term, and its entry reaches nobody.
    cluster.arrives = (message, to) -> isOfCampaign(0, message, to);
    cluster.await("node 0 has led", () -> cluster.logOf(0).getLastLogOrSnapshotIndex() > 0);
    cluster.arrives = (message, to) -> false;
    cluster.await("node 0 has stepped down", () -> !cluster.knowsLeader(0));

    // Node 1 campaigns again and again. Only node 2 hears it, and its votes are lost.
    cluster.arrives = (message, to) -> isOfCampaign(1, message, to) && to != 0 && !(message instanceof VoteResponse);
    cluster.await("node 2 is two terms ahead", () -> cluster.termOf(2) >= cluster.termOf(0) + 2);

    // Node 1 is down. The others are a majority, and lose no message.
    cluster.node(1).terminate().join();
    cluster.arrives = (message, to) -> true;
    int term = cluster.termOf(0);
    cluster.sent.clear();
    cluster.await("each has refused the other 20 times", () -> refusalsBy(0, cluster) >= 20 && refusalsBy(2, cluster) >= 20);
    if (cluster.termOf(0) != term || cluster.knowsLeader(0) || cluster.knowsLeader(2))
      throw new AssertionError("the cluster has moved on");
  }

  static void sendToNobody(Cluster cluster) throws InterruptedException {
    // Nodes 0 and 1 commit an entry, and take a snapshot.
    cluster.arrives = (message, to) -> to != 2 && (isOfCampaign(0, message, to) || !isOfElection(message));
    cluster.await("node 0 has committed", () -> cluster.logOf(0).getCommitIndex() > 0);
    cluster.node(0).takeSnapshot().join();

    // Node 2 asks for the snapshot. Its request is delayed until the leader has stepped down, and it knows none.
    cluster.arrives = (message, to) -> !isOfElection(message) && !(message instanceof InstallSnapshotResponse);
    cluster.await("node 2 has asked", () -> firstOf(InstallSnapshotResponse.class, cluster).isPresent());
    cluster.arrives = (message, to) -> false;
    cluster.await("node 0 has stepped down", () -> !cluster.knowsLeader(0));
    cluster.await("node 2 knows no leader", () -> !cluster.knowsLeader(2));

    // The former leader answers as a follower.
    cluster.arrives = (message, to) -> hasChunk(message);
    cluster.node(0).handle(firstOf(InstallSnapshotResponse.class, cluster).orElseThrow());
    cluster.await("a message is sent to null", () -> cluster.sent.stream().anyMatch(sent -> sent.to() == null));
  }

  static void transferToRemoved(Cluster cluster) throws InterruptedException {
    RaftNode leader = electFirst(cluster);
    RaftEndpoint successor = cluster.node(2).getLocalEndpoint();
    cluster.node(2).terminate().join();
    var transfer = leader.transferLeadership(successor);
    leader.changeMembership(successor, MembershipChangeMode.REMOVE_MEMBER, 0).join();

    // A transfer is to time out with the heartbeat timeout, after five heartbeats.
    cluster.sent.clear();
    cluster.await("node 1 has got 20 heartbeats", () -> cluster.countOf(AppendEntriesRequest.class::isInstance) >= 20);
    Throwable refusal = leader.replicate("write").handle((done, thrown) -> thrown).join();
    if (transfer.isDone() || !(refusal instanceof CannotReplicateException))
      throw new AssertionError("the transfer has ended");
  }

  static void addedAgain(Cluster cluster) throws InterruptedException {
    RaftNode leader = electFirst(cluster);
    RaftEndpoint member = cluster.node(2).getLocalEndpoint();
    long removal = leader.changeMembership(member, MembershipChangeMode.REMOVE_MEMBER, 0).join().getCommitIndex();
    if (cluster.node(2).getStatus() == RaftNodeStatus.TERMINATED) throw new AssertionError("node 2 has left already");

    leader.changeMembership(member, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER, removal).join();
    cluster.await("node 2 has terminated", () -> cluster.node(2).getStatus() == RaftNodeStatus.TERMINATED);
    if (!leader.getCommittedMembers().getVotingMembers().contains(member)) throw new AssertionError("node 2 is no voter");
  }

  static void removedCountsItself(Cluster cluster) throws InterruptedException {
    // The leader's removal reaches all nodes, and their answers are lost.
    RaftNode leader = electFirst(cluster);
    cluster.arrives = (message, to) -> message instanceof AppendEntriesRequest;
    long removal = cluster.logOf(0).getLastLogOrSnapshotIndex() + 1;
    leader.changeMembership(leader.getLocalEndpoint(), MembershipChangeMode.REMOVE_MEMBER, 0);
    cluster.await("all have the removal", () -> cluster.all(id -> cluster.logOf(id).getLastLogOrSnapshotIndex() == removal));
    cluster.arrives = (message, to) -> false;
    cluster.await("nobody knows a leader", () -> cluster.all(id -> !cluster.knowsLeader(id)));

    // The cluster splits into halves. Node 0 reaches only one of the three voters.
    cluster.arrives = (message, to) -> Cluster.senderOf(message) / 2 == to / 2
        && (!isOfElection(message) || isOfCampaign(0, message, to) || isOfCampaign(2, message, to));
    cluster.await("nodes 0 and 2 lead one term", () -> cluster.leads(0) && cluster.leads(2) && cluster.termOf(0) == cluster.termOf(2));
  }

  static void removedLongestLog(Cluster cluster) throws InterruptedException {
    // Node 0 grants a pre-vote. That answer is delayed, and node 0 is elected.
    cluster.arrives = (message, to) -> message instanceof PreVoteRequest && to == 0;
    cluster.await("node 0 has answered", () -> firstOf(PreVoteResponse.class, cluster).isPresent());
    RaftMessage grant = firstOf(PreVoteResponse.class, cluster).orElseThrow();
    RaftNode leader = electFirst(cluster);

    // The leader's removal does not arrive. Node 1 times out, and takes the old answer for a new one.
    cluster.arrives = (message, to) -> false;
    leader.changeMembership(leader.getLocalEndpoint(), MembershipChangeMode.REMOVE_MEMBER, 0);
    cluster.await("node 1 knows no leader", () -> !cluster.knowsLeader(1));
    cluster.node(1).handle(grant);
    cluster.await("node 1 has a later term", () -> cluster.termOf(1) > cluster.termOf(0));

    // Both are up, and lose no message.
    cluster.arrives = (message, to) -> true;
    cluster.await("node 0 has stepped down", () -> !cluster.leads(0));
    cluster.sent.clear();
    cluster.await("node 0 has answered 20 campaigns", () -> cluster.countOf(VoteResponse.class::isInstance) >= 20);
    if (cluster.countOf(message -> Cluster.senderOf(message) == 0 && isAsking(message)) > 0 || cluster.leads(1))
      throw new AssertionError("the cluster has moved on");
  }

  static void learnerKeepsLeader(Cluster cluster) throws InterruptedException {
    // The leader reaches only the learner, node 3, as it removes node 1. The other voters elect node 2.
    RaftNode leader = electFirst(cluster);
    cluster.await("all have committed", () -> cluster.all(id -> cluster.logOf(id).getCommitIndex() > 0));
    IntPredicate isWithLeader = id -> id == 0 || id == 3;
    cluster.arrives = (message, to) -> isWithLeader.test(Cluster.senderOf(message)) == isWithLeader.test(to)
        && (!isOfElection(message) || isOfCampaign(2, message, to));
    leader.changeMembership(cluster.node(1).getLocalEndpoint(), MembershipChangeMode.REMOVE_MEMBER, 0);
    cluster.await("node 1 has an entry of node 2", () -> cluster.logOf(1).getLastLogOrSnapshotTerm() > cluster.termOf(0));

    // Node 2 is down. A leader that hears no voter is to step down after five heartbeats.
    cluster.node(2).terminate().join();
    cluster.arrives = (message, to) -> true;
    cluster.sent.clear();
    cluster.await("the learner has answered 20 heartbeats", () -> cluster.countOf(message -> Cluster.senderOf(message) == 3) >= 20);
    if (!cluster.leads(0) || cluster.leads(1) || refusalsBy(0, cluster) == 0) throw new AssertionError("the cluster has moved on");

    cluster.node(3).terminate().join();
    cluster.await("node 1 leads once the learner is gone", () -> cluster.leads(1));
  }

  static void staleAfterSnapshot(Cluster cluster, Disk diskOfFirst) throws InterruptedException {
    // Node 0 wins a term, and its two entries reach nobody.
    cluster.arrives = (message, to) -> isOfCampaign(0, message, to);
    cluster.await("node 0 leads", () -> cluster.leads(0));
    cluster.node(0).replicate("write");
    cluster.await("node 0 has two entries", () -> cluster.logOf(0).getLastLogOrSnapshotIndex() == 2);

    // The others commit another first entry, and take a snapshot. Node 0 gets it, and crashes once it is flushed.
    cluster.arrives = (message, to) -> to != 0 && Cluster.senderOf(message) != 0 && (isOfCampaign(1, message, to) || !isOfElection(message));
    cluster.await("node 1 has committed", () -> cluster.logOf(1).getCommitIndex() > 0);
    cluster.node(1).takeSnapshot().join();
    cluster.arrives = (message, to) -> !isOfElection(message);
    cluster.await("node 0 has flushed the snapshot", () -> diskOfFirst.withFirstSnapshot != null);
    cluster.arrives = (message, to) -> false;

    RaftNode restarted = cluster.builder().setRestoredState(diskOfFirst.withFirstSnapshot).build();
    restarted.start().join();
    var log = restarted.getReport().join().getResult().getLog();
    restarted.terminate().join();
    if (log.getLastLogOrSnapshotIndex() != 2 || log.getLastLogOrSnapshotTerm() >= log.getLastSnapshotTerm())
      throw new AssertionError("no entry of an earlier term follows the snapshot");
  }

  static void promotedBySnapshot(Cluster cluster, Disk diskOfLearner) throws InterruptedException {
    // The voters promote the learner, node 2, while it hears nothing. Then the leader takes a snapshot.
    cluster.arrives = (message, to) -> to != 2 && (isOfCampaign(0, message, to) || !isOfElection(message));
    cluster.await("node 0 has committed", () -> cluster.logOf(0).getCommitIndex() > 0);
    cluster.node(0).changeMembership(cluster.node(2).getLocalEndpoint(), MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER, 0).join();
    cluster.node(0).takeSnapshot().join();

    // Node 2 gets the snapshot, and crashes once it is flushed.
    cluster.arrives = (message, to) -> !isOfElection(message);
    cluster.await("node 2 has flushed the snapshot", () -> diskOfLearner.withFirstSnapshot != null);
    try {
      cluster.builder().setRestoredState(diskOfLearner.withFirstSnapshot).build();
    } catch (RuntimeException thrown) {
      if (thrown.getCause() instanceof NullPointerException) return;
      throw thrown;
    }
    throw new AssertionError("node 2 can be built again");
  }

  /** From then on, only the campaigns of other nodes are lost. */
  static RaftNode electFirst(Cluster cluster) throws InterruptedException {
    cluster.arrives = (message, to) -> isOfCampaign(0, message, to) || !isOfElection(message);
    cluster.await("node 0 has committed", () -> cluster.logOf(0).getCommitIndex() > 0);
    return cluster.node(0);
  }

  static boolean isOfElection(RaftMessage message) {
    return isAsking(message) || message instanceof PreVoteResponse || message instanceof VoteResponse;
  }

  /** Whether a message asks for a vote for the candidate, or answers it. */
  static boolean isOfCampaign(int candidate, RaftMessage message, int to) {
    return isOfElection(message) && candidate == (isAsking(message) ? Cluster.senderOf(message) : to);
  }

  static boolean isAsking(RaftMessage message) {
    return message instanceof PreVoteRequest || message instanceof VoteRequest;
  }

  static boolean hasChunk(RaftMessage message) {
    return message instanceof InstallSnapshotRequest request && request.getSnapshotChunk() != null;
  }

  static Optional<RaftMessage> firstOf(Class<? extends RaftMessage> type, Cluster cluster) {
    return cluster.sent.stream().map(Cluster.Sent::message).filter(type::isInstance).findFirst();
  }

  static long refusalsBy(int node, Cluster cluster) {
    return cluster.countOf(message ->
        Cluster.senderOf(message) == node && message instanceof PreVoteResponse response && !response.isGranted());
  }
}
