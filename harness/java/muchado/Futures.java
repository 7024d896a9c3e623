package muchado;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Finds the exceptions that the JDK catches and keeps in a future, where seldom anyone reads them. */
final class Futures {
  private static final List<String> WAITING_METHODS = List.of("timedGet", "waitingGet", "doInvokeAny");

  private Futures() {}

  static void watchStages() {
    Internals.onWrapping(
        wrapper -> {
          if (isFromStage(wrapper)) Failures.failInFuture(wrapper.getCause());
        });
  }

  /** Runs a task, which may be a future of the library's own. */
  static void run(Runnable task) {
    task.run();
    if (!(task instanceof FutureTask<?> future) || !future.isDone() || future.isCancelled()) return;
    try {
      future.get();
    } catch (ExecutionException wrapper) {
      Failures.failInFuture(wrapper.getCause());
    } catch (InterruptedException impossible) {
      throw new IllegalStateException("a future that is done has waited", impossible);
    }
  }

  /** Advice if this stack waits where the kit cannot run tasks, and else nothing. */
  static String adviceOnWaiting(StackTraceElement[] stack) {
    boolean waits = Arrays.stream(stack).anyMatch(frame -> WAITING_METHODS.contains(frame.getMethodName()));
    return waits ? " (no task runs while it waits for this future: if one completes it, call drain() first)" : "";
  }

  /**
   * A future also wraps what it was completed with on purpose, to pass it on. If a stage has thrown the cause, the two
   * stacks part within the method of the future that has called the stage. They also do in {@code cancel}, which makes
   * the cause itself.
   */
  private static boolean isFromStage(CompletionException wrapper) {
    // Its trace is cut off before that method.
    if (wrapper.getCause() instanceof StackOverflowError) return true;
    StackTraceElement[] catching = wrapper.getStackTrace();
    if (isRelay(catching)) return false;
    StackTraceElement[] throwing = wrapper.getCause().getStackTrace();
    for (int depth = 1; depth <= Math.min(catching.length, throwing.length); depth++) {
      StackTraceElement one = catching[catching.length - depth];
      StackTraceElement other = throwing[throwing.length - depth];
      if (one.equals(other)) continue;
      return isOfFuture(one)
          && !one.getMethodName().equals("cancel")
          && one.getClassName().equals(other.getClassName())
          && one.getMethodName().equals(other.getMethodName());
    }
    return false;
  }

  /** The method that has called a stage of {@code thenCompose} also passes on the failed future which that returns. */
  private static boolean isRelay(StackTraceElement[] catching) {
    return Arrays.stream(catching)
        .takeWhile(Futures::isOfFuture)
        .anyMatch(frame -> frame.getMethodName().equals("encodeRelay"));
  }

  private static boolean isOfFuture(StackTraceElement frame) {
    return frame.getClassName().startsWith(CompletableFuture.class.getName());
  }
}
