package muchado;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An executor without a thread. Tasks without a delay run in order before the node's next input. A task with a delay
 * is a timer, and runs only when the harness fires it.
 *
 * <p>A timer is named after its class, as {@code HeartbeatTask}. A lambda is named after the method in which it
 * stands, and a method reference after its method, as {@code Server.onTimeout}.
 *
 * <p>An exception that ends a task is a failure of the node, but see {@link Failures#allowInFutures}.
 */
public final class Scheduler extends AbstractExecutorService implements ScheduledExecutorService {
  private final Queue<Runnable> ready = new ArrayDeque<>();
  /** By name, so that it makes no difference to the dump in which order different timers were set. */
  private final Map<String, List<Task<?>>> timers = new TreeMap<>();

  /** The tasks that have begun and not ended. */
  private int running;

  private boolean isShutdown;
  private boolean ignoresDelays;

  Scheduler(String... names) {
    for (String name : names) timers.put(name, new ArrayList<>());
  }

  /**
   * Runs the timers with these names that are set now, each with all that it submits. The shortest delay comes first,
   * then the order of the names, and then that in which they were set.
   */
  public void fire(String... names) {
    List<Task<?>> due = new ArrayList<>();
    for (String name : new LinkedHashSet<>(List.of(names))) due.addAll(timersNamed(name));
    if (!ignoresDelays) due.sort(Comparator.comparingLong(task -> task.delayNanos));
    for (Task<?> task : due) {
      // An earlier one may have cancelled it, or shut the executor down.
      if (timersNamed(task.name).remove(task)) ready.add(task);
      drain();
    }
  }

  /** Has {@link #fire} go by the names alone. Call it as the node starts if delays are random: no dump shows them. */
  public void ignoreDelays() {
    ignoresDelays = true;
  }

  /** Runs tasks until none is ready. That happens by itself at the end of each input. */
  public void drain() {
    while (!ready.isEmpty()) runNext();
  }

  /** A task begins uninterrupted, as on a pool's thread, and its interrupt does not reach the code that waits for it. */
  private void runNext() {
    boolean wasInterrupted = Thread.interrupted();
    running++;
    try {
      Futures.run(ready.remove());
    } catch (Throwable thrown) {
      // Code that waits for another task might catch it.
      Failures.fail(thrown);
      throw thrown;
    } finally {
      running--;
      Thread.interrupted();
      if (wasInterrupted) Thread.currentThread().interrupt();
    }
  }

  @Override
  public void execute(Runnable task) {
    requireOpen();
    ready.add(task);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return set(new Task<>(callableOf(task, null), nameOf(task), 0), unit.toNanos(delay));
  }

  @Override
  public <Result> ScheduledFuture<Result> schedule(Callable<Result> task, long delay, TimeUnit unit) {
    return set(new Task<>(task, nameOf(task), 0), unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
    if (period <= 0) throw new IllegalArgumentException("the period is " + period);
    return set(new Task<>(callableOf(task, null), nameOf(task), unit.toNanos(period)), unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
    return scheduleAtFixedRate(task, delay, period, unit);
  }

  @Override
  protected <Result> RunnableFuture<Result> newTaskFor(Runnable task, Result result) {
    return newTaskFor(callableOf(task, result));
  }

  @Override
  protected <Result> RunnableFuture<Result> newTaskFor(Callable<Result> task) {
    return new Task<>(task, null, 0);
  }

  @Override
  public void shutdown() {
    isShutdown = true;
    for (List<Task<?>> tasks : timers.values())
      for (Task<?> task : List.copyOf(tasks)) if (task.isPeriodic) task.cancel(false);
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    if (running > 0) Thread.currentThread().interrupt();
    List<Runnable> open = new ArrayList<>(ready);
    ready.clear();
    timers.values().forEach(open::addAll);
    timers.values().forEach(List::clear);
    return open;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && running == 0 && ready.isEmpty() && timers.values().stream().allMatch(List::isEmpty);
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    drain();
    return isTerminated();
  }

  private void requireOpen() {
    Failures.requireOwnThread();
    if (isShutdown) throw new RejectedExecutionException("the executor has been shut down");
  }

  private <Result> ScheduledFuture<Result> set(Task<Result> task, long delayNanos) {
    requireOpen();
    if (delayNanos > 0) task.arm(delayNanos);
    else ready.add(task);
    return new Handle<>(task, delayNanos);
  }

  private List<Task<?>> timersNamed(String name) {
    List<Task<?>> tasks = timers.get(name);
    if (tasks == null)
      throw Failures.misuse("the timer " + name + " is none of those given to host.scheduler: " + timers.keySet());
    return tasks;
  }

  private static String nameOf(Object task) {
    return ClassNames.readable(task.getClass());
  }

  private static <Result> Callable<Result> callableOf(Runnable task, Result result) {
    return Executors.callable(() -> Futures.run(task), result);
  }

  private final class Task<Result> extends FutureTask<Result> {
    final String name;
    final boolean isPeriodic;
    /** Both are often random, so dumps omit them. */
    final long periodNanos;
    long delayNanos;

    /** @param periodNanos 0 if it runs once */
    Task(Callable<Result> work, String name, long periodNanos) {
      super(work);
      this.name = name;
      this.periodNanos = periodNanos;
      isPeriodic = periodNanos > 0;
    }

    void arm(long delayNanos) {
      this.delayNanos = delayNanos;
      timersNamed(name).add(this);
    }

    @Override
    public void run() {
      if (!isPeriodic) super.run();
      else if (runAndReset() && !isShutdown) arm(periodNanos);
    }

    /** An ExecutorCompletionService runs the task within another, which does not show the exception. */
    @Override
    protected void setException(Throwable thrown) {
      Failures.failInFuture(thrown);
      super.setException(thrown);
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      if (name != null && timers.containsKey(name)) timers.get(name).remove(this);
      return super.cancel(mayInterrupt);
    }

    @Override
    public Result get() throws InterruptedException, ExecutionException {
      runUntilDone();
      return super.get();
    }

    @Override
    public Result get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
      runUntilDone();
      return super.get(0, unit);
    }

    /** No other thread could do the work that the caller waits for. */
    private void runUntilDone() {
      while (!isDone() && !ready.isEmpty()) runNext();
    }
  }

  /** Its delay is in the dump, if the library keeps the future. */
  private record Handle<Result>(Task<Result> task, long delayNanos) implements ScheduledFuture<Result> {
    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(delayNanos, other.getDelay(TimeUnit.NANOSECONDS));
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      return task.cancel(mayInterrupt);
    }

    @Override
    public boolean isCancelled() {
      return task.isCancelled();
    }

    @Override
    public boolean isDone() {
      return task.isDone();
    }

    @Override
    public Result get() throws InterruptedException, ExecutionException {
      return task.get();
    }

    @Override
    public Result get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
      return task.get(timeout, unit);
    }
  }
}
