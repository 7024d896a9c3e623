package muchado;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Gives up an endless call somewhat before Muchado would, which cannot tell the place. */
final class Watchdog {
  private static final int TICKS_OF_MUCHADO = 50;
  private static final int TICKS_OF_A_CALL = 35;
  /** The first samples of a call could show inputs that are still being replayed. */
  private static final int TICKS_UNSAMPLED = 10;
  /** The first call also loads the classes, and Muchado waits at least this long for it. */
  private static final double START_SECONDS = 15;

  private final Thread watched = Thread.currentThread();
  /** It grows when a call begins and when it ends, so it is odd within a call. */
  private final AtomicLong phase = new AtomicLong();

  /** Calls {@code giveUp} with the failure, from another thread, if a call of this thread does not return. */
  Watchdog(Consumer<String> giveUp) {
    String limit = System.getenv("MUCHADO_CALL_SECONDS");
    if (limit == null) return;
    Thread thread = new Thread(() -> giveUp.accept(awaitEndlessCall(Double.parseDouble(limit))), "watchdog");
    thread.setDaemon(true);
    thread.start();
  }

  void beginCall() {
    phase.incrementAndGet();
  }

  void endCall() {
    boolean hasGivenUp = phase.incrementAndGet() % 2 == 1;
    // The watchdog's reply must be the only one.
    while (hasGivenUp) LockSupport.park();
  }

  private String awaitEndlessCall(double callSeconds) {
    List<String> neverLeft = List.of();
    long seen = 0;
    for (int ticks = 0; ; ticks++) {
      double seconds = phase.get() <= 1 ? Math.max(START_SECONDS, callSeconds) : callSeconds;
      LockSupport.parkNanos((long) (seconds * 1e9 / TICKS_OF_MUCHADO));
      long now = phase.get();
      if (now != seen || now % 2 == 0) {
        seen = now;
        ticks = 0;
      } else if (ticks == TICKS_UNSAMPLED) neverLeft = runningMethods();
      else if (ticks > TICKS_UNSAMPLED) neverLeft = commonPrefix(neverLeft, runningMethods());
      if (ticks == TICKS_OF_A_CALL && phase.compareAndSet(seen, seen + 1)) {
        String method = neverLeft.isEmpty() ? "the call" : neverLeft.get(neverLeft.size() - 1);
        return method + " did not return" + Futures.adviceOnWaiting(watched.getStackTrace());
      }
    }
  }

  /** Outermost first, and without lines: that within a loop would differ from run to run. */
  private List<String> runningMethods() {
    List<String> methods = new ArrayList<>();
    for (StackTraceElement frame : watched.getStackTrace())
      if (Failures.isOfNode(frame)) methods.add(0, ClassNames.brief(frame.getClassName()) + "." + frame.getMethodName());
    return methods;
  }

  private static List<String> commonPrefix(List<String> some, List<String> others) {
    int length = 0;
    while (length < Math.min(some.size(), others.size()) && some.get(length).equals(others.get(length))) length++;
    return some.subList(0, length);
  }
}
