package replog;

import java.util.List;

/** What a replica must remember after a crash. */
public record State(long term, boolean hasVoted, List<Entry> log) {
  /** The state of a replica that has never run. */
  public static State initial() {
    return new State(0, false, List.of());
  }
}
