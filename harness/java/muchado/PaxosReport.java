package muchado;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** What a node of a Paxos library has. Set either {@link #log} or {@link #slots}. */
public final class PaxosReport {
  /** The parts of a ballot, the most significant first. It has none if there is no ballot. */
  public record Ballot(List<Long> parts) {
    /** A ballot such as {@code Ballot.of(round, id)}. */
    public static Ballot of(long... parts) {
      return new Ballot(Arrays.stream(parts).boxed().toList());
    }
  }

  /** A value with the ballot in which it was accepted. The value of a no-op is null. */
  public record Slot(Ballot ballot, Object value) {}

  final Map<String, Object> fields;

  /**
   * Begins a report.
   *
   * @param promise the highest ballot that the node has promised
   * @param leads whether it leads that ballot
   * @param decided how many entries are decided, the compacted ones included
   */
  public PaxosReport(Ballot promise, boolean leads, long decided) {
    fields = Json.object("promise", partsOf(promise), "leads", leads, "decided", decided);
  }

  /** The values after the compacted ones, with one ballot for all, as in Sequence Paxos. */
  public PaxosReport log(Ballot accepted, List<?> values) {
    fields.put("accepted", partsOf(accepted));
    fields.put("log", values);
    return this;
  }

  /** The slots after the compacted ones, as in Multi-Paxos. An empty slot is null. */
  public PaxosReport slots(List<Slot> slots) {
    List<Object> shown = new ArrayList<>();
    for (Slot slot : slots) {
      shown.add(
          slot == null ? null : Json.object("ballot", partsOf(slot.ballot), "value", slot.value));
    }
    fields.put("slots", shown);
    return this;
  }

  /** A proposer that goes on apart from the acceptor, with its value for each slot. */
  public PaxosReport proposer(Ballot ballot, List<?> values) {
    fields.put("proposer", Json.object("ballot", partsOf(ballot), "log", values));
    return this;
  }

  /** How many entries a snapshot has replaced. */
  public PaxosReport compacted(long count) {
    fields.put("compacted", count);
    return this;
  }

  private static List<Long> partsOf(Ballot ballot) {
    return ballot == null ? List.of() : ballot.parts;
  }
}
