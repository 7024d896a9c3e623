/** The clocks of a run: its time limit, as a signal, and the processor time that it has had. */

export interface RunDeadlineTimer {
  /** Aborted with the reason `"time"` when time is up. */
  readonly signal: AbortSignal;
  stop(): void;
}

export function startDeadlineTimer({
  maxSeconds,
}: {
  readonly maxSeconds: number | undefined;
}): RunDeadlineTimer {
  const controller = new AbortController();
  const ring = (): void => controller.abort("time");
  const timer = maxSeconds === undefined ? undefined : setTimeout(ring, Math.ceil(maxSeconds * 1000));
  return { signal: controller.signal, stop: () => clearTimeout(timer) };
}

/**
 * Returns a function that gives the processor seconds of a run since this call. The system counts only those of the process,
 * which other runs may share, so the result is at most what the run's own workers can have used.
 * @param others resolves when the workers after the first may start
 */
export function startCpuStopwatch(workers: number, others: Promise<void> | undefined): () => number {
  const usage = process.cpuUsage();
  const start = performance.now();
  let othersStart = others === undefined ? start : Infinity;
  void others?.then(() => {
    othersStart = performance.now();
  });
  return () => {
    const { user, system } = process.cpuUsage(usage);
    const now = performance.now();
    const mostMilliseconds = now - start + (workers - 1) * Math.max(0, now - othersStart);
    return Math.min((user + system) / 1e6, mostMilliseconds / 1000);
  };
}

/** How long a stopped run may go on to build its traces. Most need less. */
const GRACE_MILLISECONDS = 500;

/** Caches the delayed signal of each signal, so that runs share it. */
const waiting = new WeakMap<AbortSignal, AbortSignal>();

/** A signal that is aborted a moment after `signal`, for the same reason; a moment from now if that is aborted already. */
export function delayAbort(signal: AbortSignal): AbortSignal {
  const known = waiting.get(signal);
  if (known !== undefined && !signal.aborted) return known;
  const controller = new AbortController();
  const begin = (): void => {
    setTimeout(() => controller.abort(signal.reason), GRACE_MILLISECONDS).unref();
  };
  if (signal.aborted) begin();
  else signal.addEventListener("abort", begin, { once: true });
  waiting.set(signal, controller.signal);
  return controller.signal;
}

/** The least time that the trace of a violation gets after the time limit. */
const MIN_TRACE_SECONDS = 10;

/**
 * Starts the clock that ends the building of a violation's trace. That costs about as much as the search, so after the time limit it gets
 * as long again. After an interrupt it gets a moment.
 * @param signals each is aborted by the time limit or an interrupt
 */
export function startTraceBuildingTimer(
  signals: readonly AbortSignal[],
  { maxSeconds = 0 }: { readonly maxSeconds: number | undefined },
): RunDeadlineTimer {
  const controller = new AbortController();
  const timers: NodeJS.Timeout[] = [];
  const begin = ({ reason }: AbortSignal): void => {
    const delay = reason === "time" ? 1000 * Math.max(MIN_TRACE_SECONDS, maxSeconds) : GRACE_MILLISECONDS;
    timers.push(setTimeout(() => controller.abort(reason), delay));
  };
  // Many runs share a signal, and Node warns if one has many listeners.
  const copies = signals.map((signal) => AbortSignal.any([signal]));
  for (const copy of copies) {
    if (copy.aborted) begin(copy);
    else copy.onabort = () => begin(copy);
  }
  const stop = (): void => {
    for (const copy of copies) copy.onabort = null;
    for (const timer of timers) clearTimeout(timer);
  };
  return { signal: controller.signal, stop };
}
