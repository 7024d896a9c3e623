import static io.microraft.MembershipChangeMode.*;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What an operator asks of a leader. Nodes are chosen by their distance from it, which keeps the model symmetric. */
record Operator(DeployedServer server) {
  /** Does nothing if there is no node that the operation could apply to. */
  void act(String operation) {
    if (!server.leads()) return;
    switch (operation) {
      case "addLearner" -> change(ADD_LEARNER, next(node -> mayVoteLater(node) && !learners().contains(node)));
      case "addVoter" -> change(ADD_OR_PROMOTE_TO_FOLLOWER, next(this::mayVoteLater));
      case "removeVoter" -> change(REMOVE_MEMBER, next(voters()::contains));
      case "removeLeader" -> change(REMOVE_MEMBER, Optional.of(server.raft.getLocalEndpoint()));
      case "transfer" -> next(voters()::contains).ifPresent(server.raft::transferLeadership);
      default -> throw new IllegalArgumentException(operation);
    }
  }

  List<Integer> voters() {
    return numbersOf(server.state().votingMembers());
  }

  List<Integer> learners() {
    return numbersOf(server.state().members()).stream().filter(node -> !voters().contains(node)).toList();
  }

  private boolean mayVoteLater(int node) {
    return !voters().contains(node) && server.precautions().letsAdd(server, new Server.Endpoint(node));
  }

  private void change(MembershipChangeMode mode, Optional<RaftEndpoint> member) {
    if (!server.precautions().letsChangeMembers(server)) return;
    long latestChange = server.raft.getCommittedMembers().getLogIndex();
    member.ifPresent(endpoint -> server.raft.changeMembership(endpoint, mode, latestChange));
  }

  /** The first node after the leader that is wanted. */
  private Optional<RaftEndpoint> next(Predicate<Integer> isWanted) {
    int nodes = server.host.nodes();
    return IntStream.range(1, nodes).mapToObj(distance -> (server.host.id() + distance) % nodes)
        .filter(isWanted).findFirst().map(Server.Endpoint::new);
  }

  private static List<Integer> numbersOf(Collection<RaftEndpoint> endpoints) {
    return endpoints.stream().map(endpoint -> (Integer) endpoint.getId()).sorted().toList();
  }
}
