/**
 * The clock and the random numbers of one client.
 *
 * A history counts the time of an input only if the client reads the clock, and an SDK reads it to sign each request. So what an SDK
 * does with time and chance is kept apart: it signs with a stale time, its backoff is 0, and its ids are a sequence of their own.
 */

import { createRequire } from "node:module";
import { CLOCK_START_MILLISECONDS } from "../../../nodes/hosts/epoch.ts";
import { type Timer, VirtualClock } from "../../../nodes/hosts/javascript/world/clock.ts";
import {
  currentClockAndRandomness,
  NodeClockAndRandomness,
  replaceProperties,
} from "../../../nodes/hosts/javascript/world/world.ts";
import { callingFile, isCalledBySdk } from "./callers.ts";

/** Time does not pass here: the model knows how long each timer still waits, and tells the time with each input. */
class ClientClock extends VirtualClock {
  /** The timers that have been set since the last input began, or set again. */
  readonly started = new Set<Timer>();
  now = 0;
  /** How often the client's own code has read the clock. */
  reads = 0;
  onStart: ((timer: Timer) => void) | undefined;

  override read(): number {
    if (!isCalledBySdk()) this.reads++;
    return this.now;
  }

  override schedule<T extends Timer>(timer: T): T {
    if (timer.delay === 0) return super.schedule(timer);
    // The timers of the SDK's transport only warn, or time a request out. The failure `timeout` stands for the latter.
    if (callingFile().includes("node-http-handler")) return timer;
    this.started.add(timer);
    this.onStart?.(timer);
    return super.schedule(timer);
  }

  override pass(): void {}
}

export class ClientWorld extends NodeClockAndRandomness {
  override readonly clock = new ClientClock();
  override readonly origin = CLOCK_START_MILLISECONDS;
  /** The source of the SDK's ids. */
  readonly ofSdk: NodeClockAndRandomness;
  /** The last digits of each UUID that the SDK has drawn. Most are in headers that no service sees. */
  readonly idsOfSdk: string[] = [];

  constructor(client: number) {
    // The world in which shared packages load is that of node −1, and its numbers must not recur.
    super(client, 1);
    this.ofSdk = new NodeClockAndRandomness(client, 2);
  }
}

const timeoutsOfSignals = new WeakMap<AbortSignal, Timer>();

/** The timer of a signal that `AbortSignal.timeout` has made. */
export const timerOfSignal = (signal: AbortSignal): Timer | undefined => timeoutsOfSignals.get(signal);

/** Call it after `installVirtualTime` and `replaceRandomness`, and before an SDK loads. */
export function adaptGlobalsToClients(): void {
  const { random } = Math;
  // With any other backoff, the time of a retry would differ from history to history. A retry can be served at any later step anyway.
  replaceProperties(Math, { random: () => (isCalledBySdk() ? 0 : random()) });
  for (const owner of [crypto, createRequire(import.meta.url)("node:crypto")])
    replaceProperties(owner, { randomUUID: withSequenceOfSdk(owner.randomUUID) });
  replaceProperties(crypto, { getRandomValues: withSequenceOfSdk(crypto.getRandomValues) });
  const { timeout } = AbortSignal;
  const rememberingTimer = (delay: number): AbortSignal => {
    const signal = timeout(delay);
    const { clock } = currentClockAndRandomness.world;
    const timer = clock instanceof ClientClock && delay > 0 ? [...clock.started].at(-1) : undefined;
    if (timer !== undefined) timeoutsOfSignals.set(signal, timer.unref());
    return signal;
  };
  replaceProperties(AbortSignal, { timeout: rememberingTimer });
}

/** The last group of a UUID is all random. */
const LAST_DIGITS = 12;

function withSequenceOfSdk(draw: (...given: never[]) => unknown): (...given: never[]) => unknown {
  return (...given) => {
    const { world } = currentClockAndRandomness;
    if (!(world instanceof ClientWorld && isCalledBySdk())) return draw(...given);
    currentClockAndRandomness.world = world.ofSdk;
    try {
      const drawn = draw(...given);
      const digits = typeof drawn === "string" ? drawn : Buffer.from(drawn as Uint8Array).toString("hex");
      world.idsOfSdk.push(digits.slice(-LAST_DIGITS));
      return drawn;
    } finally {
      currentClockAndRandomness.world = world;
    }
  };
}
