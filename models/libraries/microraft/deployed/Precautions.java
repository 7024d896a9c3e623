import io.microraft.RaftEndpoint;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;

/** How the harness avoids the defects in docs/findings.md. A target that shows one goes without its precaution. */
record Precautions(boolean learnsTermFromPreVote, boolean dropsSendsToNobody) {
  /** MicroRaft ignores the term of a refused pre-vote. One above the term that the node has asked for is the voter's own. */
  void beforeReceiving(Server server, RaftMessage message) {
    boolean isBehind = message instanceof PreVoteResponse && message.getTerm() > server.state().term() + 1;
    if (learnsTermFromPreVote && isBehind) ((RaftNodeImpl) server.raft).toFollower(message.getTerm());
  }

  /** A node reports an installed snapshot to its leader even if it knows none. */
  boolean letsSend(RaftEndpoint to) {
    return to != null || !dropsSendsToNobody;
  }
}
