package muchado;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that stands still until the harness lets time pass. It begins anew after a crash. */
public final class ManualClock extends Clock {
  /** Long after 0, which libraries take for "never". */
  private static final Instant START = Instant.ofEpochSecond(1_000_000_000);

  private long elapsedNanos;

  ManualClock() {}

  /** Moves the clock on. No timer fires because of that. */
  public void pass(Duration time) {
    elapsedNanos += time.toNanos();
  }

  /** Stands for {@link System#nanoTime}. */
  public long nanoTime() {
    return elapsedNanos;
  }

  @Override
  public Instant instant() {
    return START.plusNanos(elapsedNanos);
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    throw Failures.misuse("the clock of a node has no other zone than UTC");
  }
}
