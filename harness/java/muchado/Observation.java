package muchado;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a node shows of itself. Set what it has. */
public final class Observation {
  /** An entry of a log. The value of a no-op is null. */
  public record Entry(long term, Object value) {}

  final Map<String, Object> fields = new LinkedHashMap<>();

  public Observation term(long term) {
    return with("term", term);
  }

  public Observation leads(boolean leads) {
    return with("leads", leads);
  }

  /** The entries after the compacted ones, with those that are not stored yet. */
  public Observation log(List<Entry> entries) {
    List<Object> log = new ArrayList<>();
    for (Entry entry : entries) log.add(Json.object("term", entry.term(), "value", entry.value()));
    return with("log", log);
  }

  /** How many entries come before the first of the log. */
  public Observation compacted(long count) {
    return with("compacted", count);
  }

  /** How many entries are committed, the compacted ones included. */
  public Observation committed(long count) {
    return with("committed", count);
  }

  public Observation applied(long count) {
    return with("applied", count);
  }

  /** The values that the state machine has got, without no-ops. */
  public Observation applied(List<?> values) {
    return with("applied", values);
  }

  /**
   * The configuration on which the node acts now, if members can change or some have no vote.
   *
   * @param outgoing the earlier voters of a joint configuration
   */
  public Observation members(
      Collection<Integer> voters, Collection<Integer> outgoing, Collection<Integer> learners) {
    Map<String, Object> members = Json.object("voters", voters);
    if (!outgoing.isEmpty()) members.put("outgoing", outgoing);
    if (!learners.isEmpty()) members.put("learners", learners);
    return with("members", members);
  }

  /** What a node of Paxos has. It takes the place of all of the above but {@code applied}. */
  public Observation paxos(PaxosReport report) {
    return with("paxos", report.fields);
  }

  /** A further field for traces and properties. */
  public Observation with(String name, Object value) {
    fields.put(name, value);
    return this;
  }
}
