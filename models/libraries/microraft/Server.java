import io.microraft.*;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.transport.Transport;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.stream.IntStream;
import muchado.*;

/** A register on MicroRaft. */
class Server implements Node<RaftMessage, String[]>, Transport, RaftNodeExecutor {
  record Endpoint(int id) implements RaftEndpoint {
    public Object getId() { return id; }
  }

  static final String[] OMISSIONS = {
    // Random numbers only lengthen timeouts. A leader's times are fresh here, and those of others stale: see idle.
    "java.util.Random", "muchado.ManualClock", "io.microraft.impl.RaftNodeImpl.lastLeaderHeartbeatTimestamp",
    "io.microraft.impl.state.FollowerState.responseTimestamp",
    // These only go into reports.
    "io.microraft.impl.RaftNodeImpl.terminalReport", "io.microraft.impl.RaftNodeImpl.takeSnapshotCount",
    "io.microraft.impl.RaftNodeImpl.installSnapshotCount"
  };

  // The log is an array with room for both counts. Below 20, it keeps just one entry that a snapshot covers.
  static final RaftConfig CONFIG = RaftConfig.newBuilder().setCommitCountToTakeSnapshot(19)
      .setMaxPendingLogEntryCount(40).setTransferSnapshotsFromFollowersEnabled(false).build();

  final Host host;
  final Scheduler scheduler;
  final RaftNode raft;
  /** A node asks for pre-votes as it starts. Those messages are lost, so that the bound counts all elections. */
  boolean isConnected;

  public static void main(String[] arguments) {
    Failures.failOnLogged(Level.SEVERE); // MicroRaft's tasks catch every exception.
    Harness.serve(host -> new Server(host, host.nodes(), false), RaftMessage.class, String[].class, OMISSIONS);
  }

  Server(Host host, int voters, boolean startsConnected) {
    this.host = host;
    scheduler = host.scheduler("HeartbeatTask", "PreVoteTimeoutTask", "LeaderElectionTimeoutTask",
        "LeaderBackoffResetTask", "RaftStateSummaryPublishTask", "TransferLeadershipTask.scheduleRetry");
    scheduler.ignoreDelays(); // Those of elections are random.
    Storage storage = new Storage(host);
    var builder = RaftNode.newBuilder().setGroupId("register").setConfig(CONFIG).setStateMachine(new Register())
        .setStore(storage).setTransport(this).setExecutor(this).setClock(host.clock()).setRandom(host.random());
    var members = IntStream.range(0, voters).<RaftEndpoint>mapToObj(Endpoint::new).toList();
    storage.restore().map(this::beforeRestoring).ifPresentOrElse(builder::setRestoredState,
        () -> builder.setLocalEndpoint(new Endpoint(host.id())).setInitialGroupMembers(members));
    raft = builder.build();
    isConnected = startsConnected;
    raft.start();
    scheduler.drain();
    isConnected = true;
  }

  RestoredRaftState beforeRestoring(RestoredRaftState stored) {
    return stored;
  }

  public void receive(int from, RaftMessage message) {
    if (!leads()) idle();
    raft.handle(message);
  }

  public void request(int id, String[] call) {
    raft.replicate(new Register.Swap(id, call[1])).thenAccept(done -> host.answer(id, done.getResult()));
  }

  /** One task serves as a leader's heartbeat and as a follower's timeout. */
  public void timer(String name) {
    if (name.equals("election") && !leads()) {
      idle();
      scheduler.fire("PreVoteTimeoutTask", "LeaderElectionTimeoutTask", "HeartbeatTask");
    } else if (name.equals("heartbeat") && leads()) {
      // A leader sends a follower nothing while it waits for an answer, which it does for up to eight rounds.
      for (int round = 0; round < 8; round++) scheduler.fire("LeaderBackoffResetTask");
      scheduler.fire("HeartbeatTask");
    }
  }

  /** Lets a timeout pass. A follower would otherwise refuse its vote for as long as it has heard a leader. */
  void idle() {
    host.clock().pass(Duration.ofSeconds(CONFIG.getLeaderHeartbeatTimeoutSecs()));
  }

  public Observation observe() {
    RaftLog log = state().log();
    List<Observation.Entry> entries = new ArrayList<>();
    for (long index = log.snapshotIndex() + 1; index <= log.lastLogOrSnapshotIndex(); index++) {
      LogEntry entry = log.getLogEntry(index);
      entries.add(new Observation.Entry(entry.getTerm(), valueOf(entry.getOperation())));
    }
    return new Observation().term(state().term()).leads(leads()).log(entries).compacted(log.snapshotIndex())
        .committed(state().commitIndex()).applied(state().lastApplied());
  }

  Object valueOf(Object operation) {
    return operation instanceof Register.Swap swap ? "c" + swap.client() + " swap " + swap.value() : null;
  }

  public String describe(RaftMessage message) {
    return message.toString().replaceAll("groupId=\\w+, sender=\\S+ |, \\w+SequenceNumber=0", "");
  }

  RaftState state() { return ((RaftNodeImpl) raft).state(); }

  boolean leads() { return state().role() == RaftRole.LEADER; }

  public void send(RaftEndpoint to, RaftMessage message) {
    if (isConnected) host.send((int) to.getId(), message);
  }

  public boolean isReachable(RaftEndpoint endpoint) { return true; }

  public void execute(Runnable task) { scheduler.execute(task); }

  public void submit(Runnable task) { scheduler.execute(task); }

  public void schedule(Runnable task, long delay, TimeUnit unit) { scheduler.schedule(task, delay, unit); }
}
