import io.microraft.*;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RaftStore;
import io.microraft.report.RaftLogStats;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Nodes of MicroRaft with its own threads and the real clock, on a network whose losses a test decides. */
class Cluster implements AutoCloseable {
  record Endpoint(int id) implements RaftEndpoint {
    public Object getId() { return id; }
  }

  /** A call of {@link Transport#send}. */
  record Sent(RaftEndpoint to, RaftMessage message) {}

  private static final RaftConfig CONFIG = RaftConfig.newBuilder().setLeaderElectionTimeoutMillis(200)
      .setLeaderHeartbeatPeriodSecs(1).setLeaderHeartbeatTimeoutSecs(5).setCommitCountToTakeSnapshot(10).build();
  private static final long PATIENCE_MILLIS = 60_000;

  final List<Sent> sent = new CopyOnWriteArrayList<>();
  private final List<RaftNode> nodes;
  /** Whether a message reaches the node with a number. */
  volatile BiPredicate<RaftMessage, Integer> arrives = (message, to) -> false;

  Cluster(int voters, int learners) { this(voters, learners, Map.of()); }

  Cluster(int voters, int learners, Map<Integer, RaftStore> stores) {
    List<RaftEndpoint> members = IntStream.range(0, voters + learners).<RaftEndpoint>mapToObj(Endpoint::new).toList();
    nodes = members.stream().map(member -> builder().setLocalEndpoint(member)
        .setInitialGroupMembers(members, members.subList(0, voters))
        .setStore(stores.getOrDefault(member.getId(), new NopRaftStore())).build()).toList();
    nodes.forEach(node -> node.start().join());
  }

  RaftNode.RaftNodeBuilder builder() {
    return RaftNode.newBuilder().setGroupId("test").setConfig(CONFIG).setTransport(new Network()).setStateMachine(new Nothing());
  }

  static int senderOf(RaftMessage message) { return (int) message.getSender().getId(); }

  RaftNode node(int id) { return nodes.get(id); }

  int termOf(int id) { return node(id).getTerm().getTerm(); }

  boolean knowsLeader(int id) { return node(id).getTerm().getLeaderEndpoint() != null; }

  boolean leads(int id) { return new Endpoint(id).equals(node(id).getTerm().getLeaderEndpoint()); }

  RaftLogStats logOf(int id) { return node(id).getReport().join().getResult().getLog(); }

  boolean all(IntPredicate isSo) { return IntStream.range(0, nodes.size()).allMatch(isSo); }

  long countOf(Predicate<RaftMessage> isCounted) { return sent.stream().map(Sent::message).filter(isCounted).count(); }

  void await(String what, BooleanSupplier isSo) throws InterruptedException {
    for (long end = System.currentTimeMillis() + PATIENCE_MILLIS; !isSo.getAsBoolean(); Thread.sleep(10))
      if (System.currentTimeMillis() > end) throw new AssertionError("it never happened that " + what);
  }

  public void close() { nodes.forEach(node -> node.terminate().join()); }

  private class Network implements Transport {
    public void send(RaftEndpoint to, RaftMessage message) {
      sent.add(new Sent(to, message));
      if (to instanceof Endpoint target && arrives.test(message, target.id())) node(target.id()).handle(message);
    }

    public boolean isReachable(RaftEndpoint endpoint) { return true; }
  }

  private static class Nothing implements StateMachine {
    public Object runOperation(long index, Object operation) { return null; }

    public Object getNewTermOperation() { return "no-op"; }

    public void takeSnapshot(long index, Consumer<Object> chunks) { chunks.accept("nothing"); }

    public void installSnapshot(long index, List<Object> chunks) {}
  }
}
