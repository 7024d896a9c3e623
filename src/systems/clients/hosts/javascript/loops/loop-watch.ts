/**
 * Notices that a loop has brought a client back to an earlier state. Without that, each turn of a polling loop would be a new history.
 *
 * The state of a suspended function cannot be read. But a turn can change only what the loop's variables lead to. So a client is the
 * same after two inputs if a turn of one loop begins in both, and between these beginnings
 *
 * 1. each input has answered a request or timer that the running turn had started, so that no other task has run,
 * 2. the client has drawn no random number, has not read the clock, and has not ended its call, and
 * 3. all that the variables lead to is as it was, and the client waits for the same things.
 */

import { readOrUninitialized } from "../../../../nodes/hosts/javascript/graph/introspection.ts";
import type { ClientOutcome } from "../../client-host.ts";
import type { ClientWorld } from "../client-world.ts";
import { StateSnapshots } from "./reachable-state.ts";

interface WatchedClient {
  /** Its open requests and pending timers. */
  waits(): readonly object[];
  /** What any of its code can reach without a variable. */
  roots(): readonly unknown[];
}

/** The turns of one execution of a loop, since something has last broken the first two conditions. */
interface Stretch {
  /** What the client waited for as the stretch began. */
  readonly otherWaits: readonly object[];
  /** The state of its random numbers and clock at that time. */
  readonly chance: string;
  readonly snapshots: StateSnapshots;
  /** By a snapshot and the outcome of the input in which it was taken, the number of inputs so far. */
  readonly seen: Map<string, number>;
  /** The values of the variables as the latest turn began. */
  values: readonly unknown[];
  /** Of the turn that has begun last in the current input. */
  snapshot: string | undefined;
}

export class LoopWatch {
  readonly #world: ClientWorld;
  readonly #client: WatchedClient;
  readonly #stretches = new Map<object, Stretch>();

  constructor(world: ClientWorld, client: WatchedClient) {
    this.#world = world;
    this.#client = client;
  }

  /** @param answered the request or timer of the input; `undefined` for a call */
  beginInput(answered: object | undefined): void {
    for (const [loop, stretch] of this.#stretches) {
      stretch.snapshot = undefined;
      if (answered === undefined || stretch.otherWaits.includes(answered)) this.#stretches.delete(loop);
    }
  }

  beginTurn(loop: object, variables: readonly (() => unknown)[]): void {
    const values = variables.map(readOrUninitialized);
    const waits = this.#client.waits();
    const chance = `${this.#world.seed} ${this.#world.clock.reads}`;
    const stretch = this.#stretches.get(loop);
    if (stretch?.chance !== chance || !haveSameItems(waits, stretch.otherWaits)) {
      const begun = { otherWaits: waits, chance, snapshots: new StateSnapshots(), seen: new Map() };
      this.#stretches.set(loop, { ...begun, values, snapshot: undefined });
      return;
    }
    // A snapshot takes milliseconds, so a loop that counts gets none.
    const counts = values.some((value, i) => typeof value === "number" && value !== stretch.values[i]);
    stretch.values = values;
    stretch.snapshot = counts ? undefined : stretch.snapshots.take([...values, ...this.#client.roots()]);
  }

  /**
   * @param count the number of inputs so far
   * @returns the number of inputs after which the client was in its present state, if that is known
   */
  endInput(
    count: number,
    { closed = [], requests = [], timers = [], ended, failure }: ClientOutcome,
  ): number | undefined {
    const opened = JSON.stringify([requests, timers]);
    const { clock, idsOfSdk } = this.#world;
    const hasDrawn = idsOfSdk.some((digits) => opened.includes(digits));
    for (const [loop, { otherWaits }] of this.#stretches) {
      const hasRestarted = closed.length > 0 && otherWaits.some((one) => clock.started.has(one as never));
      if (ended || failure || hasDrawn || hasRestarted) this.#stretches.delete(loop);
    }
    for (const { snapshot, seen } of this.#stretches.values()) {
      if (snapshot === undefined) continue;
      const earlier = seen.get(snapshot + opened);
      if (earlier !== undefined) return earlier;
      seen.set(snapshot + opened, count);
    }
    return undefined;
  }
}

const haveSameItems = (one: readonly object[], other: readonly object[]): boolean =>
  one.length === other.length && one.every((item, i) => item === other[i]);
