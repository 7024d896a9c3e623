package muchado;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Failures of a node and mistakes of its harness. The first in a call counts, even if the library catches it. */
public final class Failures {
  /** A mistake of the harness, which stops the run. */
  static final class Misuse extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Misuse(String message) {
      super(message);
    }
  }

  private static final AtomicReference<Throwable> first = new AtomicReference<>();
  private static final List<Class<?>> allowedInFutures = new ArrayList<>();
  static Thread ownThread;

  private Failures() {}

  /** Makes the current call a failure of the node, which violates {@code no-trap}. */
  public static void fail(Throwable thrown) {
    first.compareAndSet(null, thrown);
  }

  /**
   * Makes a failure of each exception that is logged to {@code java.util.logging} at this level or above, and discards
   * all other records. SLF4J and Log4j have bridges to it.
   */
  public static void failOnLogged(Level level) {
    LogManager.getLogManager().reset();
    Logger root = Logger.getLogger("");
    root.setLevel(level);
    root.addHandler(
        new Handler() {
          @Override
          public void publish(LogRecord record) {
            boolean isGrave = record.getLevel().intValue() >= level.intValue();
            if (isGrave && record.getThrown() != null) fail(record.getThrown());
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        });
  }

  /**
   * Lets tasks and stages end their futures with exceptions of this class or its subclasses, as the library does on
   * purpose. Any other that they throw is a failure, even if the library reads it. Call this in {@code main}.
   */
  public static void allowInFutures(Class<? extends Throwable> expected) {
    allowedInFutures.add(expected);
  }

  static void failInFuture(Throwable thrown) {
    if (allowedInFutures.stream().noneMatch(allowed -> allowed.isInstance(thrown))) fail(thrown);
  }

  static Misuse misuse(String message) {
    Misuse mistake = new Misuse(message);
    fail(mistake);
    return mistake;
  }

  static void requireOwnThread() {
    if (Thread.currentThread() != ownThread)
      throw misuse("the node acts on another thread: give the library host.scheduler() as its executor");
  }

  static boolean hasFailed() {
    return first.get() != null;
  }

  /** The reply for what has gone wrong since the last time, or null. */
  static Map<String, Object> takeReply() {
    Throwable thrown = first.getAndSet(null);
    if (thrown == null) return null;
    if (thrown instanceof Misuse) return Json.object("error", thrown.getMessage() + placeOf(thrown));
    // These leave a class or the heap broken for later calls.
    boolean exits = thrown instanceof LinkageError || thrown instanceof OutOfMemoryError;
    if (thrown instanceof NoClassDefFoundError && thrown.getCause() instanceof ClassNotFoundException missing)
      return Json.object("error", "the class path lacks " + missing.getMessage() + placeOf(thrown));
    Throwable root = rootOf(thrown);
    String what = root == thrown ? wordsOf(thrown) : wordsOf(thrown) + ", caused by " + wordsOf(root);
    return Json.object("failure", what + placeOf(root) + Futures.adviceOnWaiting(root.getStackTrace()), "exits", exits);
  }

  /** Whether a frame is of the library or the harness, and not of the JDK or this kit. */
  static boolean isOfNode(StackTraceElement frame) {
    return frame.getModuleName() == null && frame.getFileName() != null && !frame.getClassName().startsWith("muchado.");
  }

  private static Throwable rootOf(Throwable thrown) {
    // Causes can form a circle.
    for (int left = 20; left > 0 && thrown.getCause() != null; left--) thrown = thrown.getCause();
    return thrown;
  }

  private static String wordsOf(Throwable thrown) {
    String name = ClassNames.brief(thrown.getClass().getName());
    if (thrown.getMessage() == null) return name;
    return name + ": " + thrown.getMessage().replaceAll("\\s+", " ").replaceAll("\\$\\$Lambda[$/\\w]*", "\\$\\$Lambda");
  }

  private static String placeOf(Throwable thrown) {
    List<StackTraceElement> frames = Arrays.stream(thrown.getStackTrace()).filter(Failures::isOfNode).toList();
    if (frames.isEmpty()) return "";
    StackTraceElement frame = thrown instanceof StackOverflowError ? inRecursion(frames) : frames.get(0);
    return " at " + frame.getFileName() + ":" + frame.getLineNumber();
  }

  /** The frame in which the stack runs out differs from run to run. Those that repeat do not. */
  private static StackTraceElement inRecursion(List<StackTraceElement> frames) {
    return frames.stream().skip(frames.size() / 2).min(Comparator.comparing(Object::toString)).orElseThrow();
  }
}
