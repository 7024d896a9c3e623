/**
 * Crashes in the middle of a restart. They are one step with the crash before them, so that no state has a node which is half
 * begun, and each is charged to the budget.
 */

import { handlesOutOfRange } from "../schema/drafts/errors.ts";
import type { RecordPlace } from "../schema/types/record.ts";
import { CallMemo } from "./call-memo.ts";
import { type CrashPoint, cutsOf, type Restarts } from "./crash-point.ts";
import { bitsBehind } from "./node-place.ts";
import type { Effect, NodeRunner } from "./node-runner.ts";

/** Restarts in a row that are cut short. One more is listed, so that a budget which reaches it is refused. */
const MOST_IN_A_ROW = 4;

export class RestartCrashes {
  readonly #runner: NodeRunner;
  readonly #durable: RecordPlace<object, unknown>;
  /** Whether a message that is sent twice is there twice. */
  readonly #isCounted: boolean;
  readonly #memo = new CallMemo<readonly Restarts[]>();

  constructor(runner: NodeRunner, durable: RecordPlace<object, unknown>, isCounted: boolean) {
    this.#runner = runner;
    this.#durable = durable;
    this.#isCounted = isCounted;
  }

  /** The points, and behind them each with the crashes that can follow it in the function `restart`. */
  after(
    points: readonly CrashPoint[],
    restart: string,
    disks: readonly object[] | undefined,
  ): readonly CrashPoint[] {
    if (disks === undefined) return points;
    const all = [...points];
    for (const point of points)
      for (const restarts of this.#recall(point, restart, disks[point.at]!)) all.push({ ...point, restarts });
    return all;
  }

  #recall(point: CrashPoint, handler: string, disk: object): readonly Restarts[] {
    const bits = bitsBehind(disk);
    if (bits === undefined) return this.#find(point, handler, disk);
    const key = [point.at];
    bits.load(key, 1);
    const calls = this.#memo.callsFor(key);
    const input = point.during?.effects
      .map((one) => (one.kind === "persist" ? `${one.offset}:${one.bytes};` : ""))
      .join("");
    const known = calls.get(handler)?.get(input);
    if (known !== undefined) return known;
    const found = this.#find(point, handler, disk);
    this.#memo.keep(calls, { handler, input }, found);
    return found;
  }

  /** Breadth first: of those that store and send the same, the one with the fewest crashes. */
  #find({ at, during }: CrashPoint, handler: string, disk: object): readonly Restarts[] {
    const first = this.#stored(disk, during?.effects ?? []);
    const found = [{ disk: first, restarts: [] as Restarts }];
    const seen = new Set([JSON.stringify([first, []])]);
    for (const before of found) {
      if (before.disk === undefined || before.restarts.length > MOST_IN_A_ROW) continue;
      for (const cut of cutsOf(this.#runner.probeRestart(before.disk, { handler, at, values: [] }))) {
        const next = { disk: this.#stored(before.disk, cut), restarts: [...before.restarts, cut] };
        const sent = next.restarts.flat().flatMap((one) => (one.kind === "send" ? JSON.stringify(one) : []));
        const key = JSON.stringify([next.disk, (this.#isCounted ? sent : [...new Set(sent)]).sort()]);
        if (!seen.has(key)) found.push(next);
        seen.add(key);
      }
    }
    return found.slice(1).map(({ restarts }) => restarts);
  }

  /** A draft of a copy of `disk` after the effects; none if that is out of range, which the step reports. */
  #stored(disk: unknown, effects: readonly Effect[]): unknown {
    let value = this.#durable.from(disk, "disk");
    const set = (next: object): void => {
      value = next;
    };
    const copy = this.#durable.plain({ get: () => value, set }, "disk");
    try {
      this.#runner.store(copy, effects);
      return copy;
    } catch (error) {
      if (handlesOutOfRange(error)) return undefined;
      throw error;
    }
  }
}

/**
 * Charges the crashes in restarts to a fault; whether its budget has room for them and for the step itself.
 * @throws TypeError where the state does not count the fault; RangeError where the budget reaches beyond what is listed
 */
export function charge(state: object, fault: string | undefined, { restarts }: CrashPoint): boolean {
  if (restarts === undefined) return true;
  const { spent } = state as { spent?: { [fault: string]: number } };
  if (fault === undefined || spent?.[fault] === undefined)
    throw new TypeError(
      "a crash in a restart cannot be counted: put crash(…) under the `faults` of the whole system",
    );
  try {
    // A body is not told its budget, but the count has that as its range.
    spent[fault] += restarts.length + 1;
  } catch (error) {
    if (handlesOutOfRange(error)) return false;
    throw error;
  }
  spent[fault]--;
  if (restarts.length > MOST_IN_A_ROW)
    throw new RangeError(
      `a restart still stores or sends something new after ${MOST_IN_A_ROW} crashes in it, and more are not tried: give ${fault} a budget of ${MOST_IN_A_ROW + 1} at most`,
    );
  return true;
}
