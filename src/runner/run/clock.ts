/** The time limit of a run, as a signal. */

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
