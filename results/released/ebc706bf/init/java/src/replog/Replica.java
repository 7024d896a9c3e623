package replog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * One member of a replicated log with an elected leader. It is a small Raft, in which the leader
 * sends its whole log with each new entry. It is not thread-safe.
 */
public final class Replica {
  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  private final int id;
  private final int size;
  private final Environment environment;
  private long term;
  private boolean hasVoted;
  private List<Entry> log;
  private Role role = Role.FOLLOWER;
  private int committed;

  /** The replicas that have voted for this candidate. */
  private final BitSet votes = new BitSet();

  /** How much of this leader's log each replica has saved. */
  private final int[] acked;

  /** Starts replica {@code id} of a cluster of this size, from the state that it saved last. */
  public Replica(int id, int size, State saved, Environment environment) {
    this.id = id;
    this.size = size;
    this.environment = environment;
    term = saved.term();
    hasVoted = saved.hasVoted();
    log = new ArrayList<>(saved.log());
    acked = new int[size];
  }

  public long term() {
    return term;
  }

  public boolean leads() {
    return role == Role.LEADER;
  }

  /** A copy of the entries. */
  public List<Entry> log() {
    return new ArrayList<>(log);
  }

  /** How many entries the replica knows to be committed. */
  public int committed() {
    return committed;
  }

  /** Starts an election. Call it when no leader has been heard for a while. */
  public void campaign() {
    if (leads()) {
      return;
    }
    term++;
    hasVoted = true;
    save();
    broadcast(new Message.Ask(term, log()));
    become(Role.CANDIDATE);
    countVote(id);
  }

  /** Appends a command, if the replica leads. */
  public void propose(String command) {
    if (!leads()) {
      return;
    }
    log.add(new Entry(term, command));
    save();
    broadcast(new Message.Append(term, log(), committed));
    countAck(id, log.size());
  }

  /** Takes a message from another replica. */
  public void receive(int from, Message message) {
    if (message.term() < term) {
      return;
    }
    if (message.term() > term) {
      term = message.term();
      hasVoted = false;
      become(Role.FOLLOWER);
    }
    if (message instanceof Message.Ask ask && !hasVoted && !isNewer(log, ask.log())) {
      hasVoted = true;
      save();
      environment.send(from, new Message.Vote(term));
    } else if (message instanceof Message.Vote && role == Role.CANDIDATE) {
      countVote(from);
    } else if (message instanceof Message.Append append && !isNewer(log, append.log())) {
      become(Role.FOLLOWER);
      log = new ArrayList<>(append.log());
      save();
      environment.send(from, new Message.Ack(term, log.size()));
      commit(append.committed());
    } else if (message instanceof Message.Ack ack && leads()) {
      countAck(from, ack.length());
    }
  }

  private void become(Role next) {
    role = next;
    votes.clear();
    Arrays.fill(acked, 0);
  }

  private void countVote(int from) {
    votes.set(from);
    if (2 * votes.cardinality() > size) {
      become(Role.LEADER);
    }
  }

  /**
   * Commits what a majority has saved. Each log that a leader sends ends with an entry of its own
   * term, so it commits older entries only together with such a one.
   */
  private void countAck(int from, int length) {
    acked[from] = Math.max(acked[from], length);
    int[] lengths = acked.clone();
    Arrays.sort(lengths);
    commit(lengths[(size - 1) / 2]);
  }

  private void commit(int length) {
    while (committed < length) {
      committed++;
      environment.apply(committed, log.get(committed - 1).command());
    }
  }

  private void save() {
    environment.save(new State(term, hasVoted, log()));
  }

  private void broadcast(Message message) {
    for (int to = 0; to < size; to++) {
      if (to != id) {
        environment.send(to, message);
      }
    }
  }

  /** Compares two logs by the terms of their last entries, and then by their lengths. */
  private static boolean isNewer(List<Entry> a, List<Entry> b) {
    return lastTerm(a) != lastTerm(b) ? lastTerm(a) > lastTerm(b) : a.size() > b.size();
  }

  private static long lastTerm(List<Entry> log) {
    return log.isEmpty() ? 0 : log.get(log.size() - 1).term();
  }
}
