package replog;

import java.util.List;

/** Goes from one replica to another. It may be lost, delayed or repeated. */
public sealed interface Message {
  /** The term of the sender. */
  long term();

  /** A candidate asks for a vote. */
  record Ask(long term, List<Entry> log) implements Message {}

  /** A replica grants the vote. */
  record Vote(long term) implements Message {}

  /** The leader sends its log, and how many entries are committed. */
  record Append(long term, List<Entry> log, int committed) implements Message {}

  /** A follower has saved the leader's log up to this length. */
  record Ack(long term, int length) implements Message {}
}
