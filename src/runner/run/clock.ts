/** The clocks of a run: its time limit, as a signal, and the processor time that it has had. */

export interface Clock {
  /** Aborted with the reason `"time"` when time is up. */
  readonly signal: AbortSignal;
  stop(): void;
}

export function startClock({ maxSeconds }: { readonly maxSeconds: number | undefined }): Clock {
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
export function startWorkClock(workers: number, others: Promise<void> | undefined): () => number {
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
export function withGrace(signal: AbortSignal): AbortSignal {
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
