/** Makes Node's clocks and timers use the clock of the node that runs. */

import timers from "node:timers";
import timerPromises from "node:timers/promises";
import { promisify } from "node:util";
import { Timer } from "./clock.ts";
import { currentClockAndRandomness, proxyBuiltInClass, replaceProperties } from "./world.ts";

type Run = (...given: unknown[]) => void;

export function installVirtualTime(): void {
  replaceClocks();
  const functions = {
    setTimeout: Object.assign((run: Run, delay?: number, ...given: unknown[]) => start(run, delay, given), {
      [promisify.custom]: sleep,
    }),
    setInterval: (run: Run, delay?: number, ...given: unknown[]) => start(run, delay || 1, given, true),
    setImmediate: Object.assign((run: Run, ...given: unknown[]) => start(run, 0, given), {
      [promisify.custom]: pause,
    }),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
  replaceProperties(globalThis, functions);
  replaceProperties(timers, functions);
  replaceProperties(timerPromises, { setTimeout: sleep, setImmediate: pause, setInterval: ticks });
  replaceProperties(timerPromises.scheduler, {
    wait: (delay: number, options?: Options) => sleep(delay, undefined, options),
    yield: () => pause(),
  });
  replaceProperties(AbortSignal, { timeout: abortLater });
}

const elapsed = (): number => currentClockAndRandomness.world.clock.read();

function replaceClocks(): void {
  const now = (): number => currentClockAndRandomness.world.origin + Math.floor(elapsed());
  proxyBuiltInClass(Date, {
    construct: (target, given, newTarget) =>
      Reflect.construct(target, given.length === 0 ? [now()] : given, newTarget),
    apply: (target) => new target(now()).toString(),
  });
  replaceProperties(Date, { now });
  // Some builds of Node lack it.
  if ("Temporal" in globalThis) replaceTemporalNow(now);
  replaceProperties(performance, { now: elapsed });
  Object.defineProperty(performance, "timeOrigin", { get: () => now() - Math.floor(elapsed()) });
  const bigint = (): bigint => BigInt(Math.round(elapsed() * 1e6));
  const hrtime = ([seconds, nanoseconds] = [0, 0]): number[] => {
    const passed = Number(bigint()) - seconds! * 1e9 - nanoseconds!;
    return [Math.floor(passed / 1e9), passed % 1e9];
  };
  replaceProperties(process, { hrtime: Object.assign(hrtime, { bigint }), uptime: () => elapsed() / 1000 });
}

function replaceTemporalNow(now: () => number): void {
  type Zone = Temporal.TimeZoneLike;
  const instant = (): Temporal.Instant => Temporal.Instant.fromEpochMilliseconds(now());
  const zoned = (zone: Zone = Temporal.Now.timeZoneId()) => instant().toZonedDateTimeISO(zone);
  replaceProperties(Temporal.Now, {
    instant,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: Zone) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: Zone) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: Zone) => zoned(zone).toPlainTime(),
  });
}

/** Node fires a timer with a longer delay after one millisecond. */
const MAX_DELAY = 2 ** 31 - 1;

function start(run: Run, delay: number | undefined, given: unknown[], repeats = false): Timer {
  if (typeof run !== "function") throw new TypeError("the callback of a timer must be a function");
  if (typeof delay === "bigint") throw new TypeError("the delay of a timer must not be a bigint");
  const { clock } = currentClockAndRandomness.world;
  const asked = Number(delay) || 0;
  const least = repeats || asked > 0 ? 1 : 0;
  const milliseconds = asked > MAX_DELAY ? 1 : Math.max(least, asked);
  return clock.schedule(new Timer(clock, { run, given, delay: milliseconds, repeats }));
}

function clear(timer: unknown): void {
  currentClockAndRandomness.world.clock.cancel(timer);
}

interface Options {
  readonly signal?: AbortSignal;
}

function sleep(delay?: number, value?: unknown, { signal }: Options = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      clear(timer);
      const error = new Error("The operation was aborted", { cause: signal!.reason });
      reject(Object.assign(error, { name: "AbortError", code: "ABORT_ERR" }));
    };
    const wake = (): void => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    };
    const timer = start(wake, delay, []);
    if (signal?.aborted) abort();
    else signal?.addEventListener("abort", abort, { once: true });
  });
}

const pause = (value?: unknown, options?: Options): Promise<unknown> => sleep(0, value, options);

async function* ticks(delay?: number, value?: unknown, options?: Options): AsyncGenerator<unknown> {
  for (;;) yield await sleep(delay || 1, value, options);
}

function abortLater(delay: number): AbortSignal {
  if (delay !== delay >>> 0)
    throw new RangeError(`the delay of AbortSignal.timeout is ${delay}, and must be a whole number`);
  const controller = new AbortController();
  const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
  start(controller.abort.bind(controller), delay, [reason]);
  return controller.signal;
}
