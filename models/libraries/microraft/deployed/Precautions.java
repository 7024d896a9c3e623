import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftRole;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.CandidateState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteResponse;
import io.microraft.persistence.RestoredRaftState;
import java.lang.reflect.Field;
import java.util.Set;

/** How the harness avoids the defects in docs/findings.md. A target that shows one goes without its precaution. */
record Precautions(
    boolean learnsTermFromPreVote, boolean dropsSendsToNobody, boolean addsOnlyNewNodes, boolean awaitsTransfer,
    boolean countsOnlyVoters, boolean campaignsWhileLeaving, boolean needsVotersToLead, boolean restoresRoleOfSnapshot) {
  /** A node cannot be built if its stored role differs from that in its snapshot. Later entries change the role as it starts. */
  RestoredRaftState beforeRestoring(RestoredRaftState stored) {
    SnapshotEntry snapshot = stored.getSnapshotEntry();
    if (!restoresRoleOfSnapshot || snapshot == null) return stored;
    RaftEndpoint local = stored.getLocalEndpointPersistentState().getLocalEndpoint();
    var endpoint = new DefaultRaftModelFactory().createRaftEndpointPersistentStateBuilder().setLocalEndpoint(local)
        .setVoting(snapshot.getGroupMembersView().getVotingMembers().contains(local)).build();
    return new RestoredRaftState(
        endpoint, stored.getInitialGroupMembers(), stored.getTermPersistentState(), snapshot, stored.getLogEntries());
  }

  void beforeReceiving(Server server, RaftMessage message) {
    if (learnsTermFromPreVote) learnTerm(server, message);
    if (countsOnlyVoters && message instanceof VoteResponse) discountOwnVote(server.state());
  }

  /** MicroRaft ignores the term of a refused pre-vote. One above the term that the node has asked for is the voter's own. */
  private static void learnTerm(Server server, RaftMessage message) {
    boolean isBehind = message instanceof PreVoteResponse && message.getTerm() > server.state().term() + 1;
    if (isBehind) ((RaftNodeImpl) server.raft).toFollower(message.getTerm());
  }

  /** A candidate counts its own vote even if it has appended its removal. It must still campaign, since its log may be the longest. */
  private static void discountOwnVote(RaftState state) {
    if (state.candidateState() == null || state.isVotingMember(state.localEndpoint())) return;
    try {
      Field voters = CandidateState.class.getDeclaredField("voters");
      voters.setAccessible(true);
      ((Set<?>) voters.get(state.candidateState())).remove(state.localEndpoint());
    } catch (ReflectiveOperationException cause) {
      throw new IllegalStateException(cause);
    }
  }

  /** A node that has appended its removal does not campaign if one voter is left, though its log may be the longest. */
  void afterTimeout(Server server) {
    RaftState state = server.state();
    boolean isLeaving = state.role() == RaftRole.FOLLOWER && !state.isVotingMember(state.localEndpoint());
    if (campaignsWhileLeaving && isLeaving && state.leaderElectionQuorumSize() == 1 && state.preCandidateState() == null)
      ((RaftNodeImpl) server.raft).runPreVote();
  }

  /** MicroRaft counts the answers of learners, too, when it checks that a leader has a quorum. */
  void afterHeartbeat(DeployedServer server) {
    if (!needsVotersToLead || !server.leads()) return;
    RaftState state = server.state();
    long heard = state.remoteVotingMembers().stream().filter(voter -> !server.isSilent((int) voter.getId())).count();
    if (1 + heard < state.logReplicationQuorumSize()) ((RaftNodeImpl) server.raft).toFollower(state.term());
  }

  /** A node reports an installed snapshot to its leader even if it knows none. */
  boolean letsSend(RaftEndpoint to) {
    return to != null || !dropsSendsToNobody;
  }

  /** A transfer to a node that is removed meanwhile never ends, and the leader takes no writes during a transfer. */
  boolean letsChangeMembers(Server server) {
    return server.state().leadershipTransferState() == null || !awaitsTransfer;
  }

  /** A node that comes back applies its own removal as it catches up, and terminates. */
  boolean letsAdd(Server server, RaftEndpoint node) {
    if (!addsOnlyNewNodes) return true;
    RaftLog log = server.state().log();
    for (long index = log.lastLogOrSnapshotIndex(); log.containsLogEntry(index); index--)
      if (log.getLogEntry(index).getOperation() instanceof UpdateRaftGroupMembersOp change
          && change.getMode() == MembershipChangeMode.REMOVE_MEMBER && change.getEndpoint().equals(node)) return false;
    return !server.raft.getInitialMembers().getMembers().contains(node);
  }
}
