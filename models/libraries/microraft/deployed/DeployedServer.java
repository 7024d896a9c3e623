import io.microraft.RaftEndpoint;
import io.microraft.impl.state.FollowerState;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RestoredRaftState;
import java.util.List;
import java.util.logging.Level;
import java.util.stream.IntStream;
import muchado.*;

/** The small harness with the features of a deployment, each of which a bound switches on. */
class DeployedServer extends Server {
  /** As `microraft-deployed.ts` sends them. */
  record Features(int voters, boolean showsMembers, boolean campaignsAtStart) {}

  private final Features features;
  private final Operator operator = new Operator(this);
  /** A leader's followers that have not answered since time last passed. The dump has this in place of their times. */
  private int[] silent = {};

  public static void main(String[] arguments) {
    Failures.failOnLogged(Level.SEVERE);
    Harness.serve(host -> new DeployedServer(host, host.setting("features", Features.class)),
        RaftMessage.class, String[].class, OMISSIONS);
  }

  DeployedServer(Host host, Features features) {
    super(host, features.voters(), features.campaignsAtStart());
    this.features = features;
  }

  @Override
  public void receive(int from, RaftMessage message) {
    precautions().beforeReceiving(this, message);
    super.receive(from, message);
    noteSilent();
  }

  @Override
  RestoredRaftState beforeRestoring(RestoredRaftState stored) {
    return precautions().beforeRestoring(stored);
  }

  @Override
  public void send(RaftEndpoint to, RaftMessage message) {
    if (precautions().letsSend(to)) super.send(to, message);
  }

  /** No field keeps them, since the node sends before its constructor could set one. */
  Precautions precautions() {
    return host.setting("precautions", Precautions.class);
  }

  @Override
  public void request(int id, String[] call) {
    if (call[0].equals("read")) Reads.begin(this, id);
    else super.request(id, call);
  }

  @Override
  public void timer(String name) {
    switch (name) {
      case "election" -> timeOut();
      case "heartbeat" -> beat();
      case "slowHeartbeat" -> beatAndWait();
      case "snapshot" -> raft.takeSnapshot();
      case "checkQuorum" -> missQuorum();
      default -> operator.act(name);
    }
    noteSilent();
  }

  private void timeOut() {
    super.timer("election");
    precautions().afterTimeout(this);
  }

  private void beat() {
    super.timer("heartbeat");
    precautions().afterHeartbeat(this);
    if (leads()) scheduler.fire("TransferLeadershipTask.scheduleRetry");
  }

  /** At its next heartbeat, MicroRaft decides by the answers since this one whether the leader steps down. */
  private void beatAndWait() {
    beat();
    scheduler.drain();
    if (leads()) idle();
  }

  private void noteSilent() {
    scheduler.drain();
    silent = IntStream.range(0, host.nodes()).filter(this::isSilent).toArray();
  }

  boolean isSilent(int node) {
    FollowerState follower = leads() ? state().leaderState().getFollowerStates().get(new Endpoint(node)) : null;
    return follower != null && follower.responseTimestamp() < host.clock().millis();
  }

  /** A leader that has heard nobody for a timeout steps down, unless it is a quorum by itself. */
  private void missQuorum() {
    if (!leads() || state().logReplicationQuorumSize() == 1) return;
    idle();
    scheduler.fire("HeartbeatTask");
  }

  @Override
  public Observation observe() {
    Observation seen = super.observe();
    return features.showsMembers() ? seen.members(operator.voters(), List.of(), operator.learners()) : seen;
  }

  @Override
  Object valueOf(Object operation) {
    if (operation instanceof UpdateRaftGroupMembersOp change)
      return change.getMode() + " n" + ((int) change.getEndpoint().getId() + 1);
    return super.valueOf(operation);
  }
}
