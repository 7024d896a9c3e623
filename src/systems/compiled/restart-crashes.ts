/**
 * Crashes during a restart. They form one step with the crash before them, so that no state has a half-restarted node. Each of
 * them counts against the budget.
 */

import { acknowledgeOutOfRange } from "../../modelling/schema/drafts/errors.ts";
import type { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { HandlerCallCache } from "./call-memo.ts";
import type { CrashPoint, CrashPrefixSelector, InterruptedRestarts } from "./crash-point.ts";
import { packedBitsOf } from "./node-place.ts";
import type { CallEffect, CompiledNodeRunner } from "./node-runner.ts";

/** The most consecutive crashes in restarts. One more is listed, so that `charge` can refuse a budget that reaches it. */
const MAX_IN_A_ROW = 4;

export class CrashesDuringRestart {
  readonly #runner: CompiledNodeRunner;
  readonly #durable: MutableRecordType<object, unknown>;
  /** Whether the network keeps duplicates of a message. */
  readonly #isCounted: boolean;
  readonly #prefixesOf: CrashPrefixSelector;
  readonly #memo = new HandlerCallCache<readonly InterruptedRestarts[]>();

  constructor(
    runner: CompiledNodeRunner,
    durable: MutableRecordType<object, unknown>,
    isCounted: boolean,
    prefixesOf: CrashPrefixSelector,
  ) {
    this.#runner = runner;
    this.#durable = durable;
    this.#isCounted = isCounted;
    this.#prefixesOf = prefixesOf;
  }

  /** The given crash points, followed by each of them with every sequence of further crashes in the function `restart`. */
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

  #recall(point: CrashPoint, handler: string, disk: object): readonly InterruptedRestarts[] {
    const bits = packedBitsOf(disk);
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

  /** Searches breadth first. Among sequences that store and send the same, it keeps the one with the fewest crashes. */
  #find({ at, during }: CrashPoint, handler: string, disk: object): readonly InterruptedRestarts[] {
    const call = { handler, at, values: [] };
    const first = this.#stored(disk, during?.effects ?? []);
    const found = [{ disk: first, restarts: [] as InterruptedRestarts }];
    const seen = new Set([JSON.stringify([first, []])]);
    for (const before of found) {
      if (before.disk === undefined || before.restarts.length > MAX_IN_A_ROW) continue;
      for (const cut of this.#prefixesOf(this.#runner.previewRestartEffects(before.disk, call), call)) {
        const next = { disk: this.#stored(before.disk, cut), restarts: [...before.restarts, cut] };
        const sent = next.restarts.flat().flatMap((one) => (one.kind === "send" ? JSON.stringify(one) : []));
        const key = JSON.stringify([next.disk, (this.#isCounted ? sent : [...new Set(sent)]).sort()]);
        if (!seen.has(key)) found.push(next);
        seen.add(key);
      }
    }
    return found.slice(1).map(({ restarts }) => restarts);
  }

  /** A draft of a copy of `disk` after the effects; `undefined` if a value is out of range, which the step itself reports. */
  #stored(disk: unknown, effects: readonly CallEffect[]): unknown {
    let value = this.#durable.from(disk, "disk");
    const set = (next: object): void => {
      value = next;
    };
    const copy = this.#durable.plain({ get: () => value, set }, "disk");
    try {
      this.#runner.store(copy, effects);
      return copy;
    } catch (error) {
      if (acknowledgeOutOfRange(error)) return undefined;
      throw error;
    }
  }
}

/**
 * Charges the crashes in restarts to a fault. Returns whether its budget covers them and the step itself.
 * @throws TypeError if the state does not count the fault; RangeError if the budget allows more crashes than are listed
 */
export function chargeRestartCrashes(
  state: object,
  fault: string | undefined,
  { restarts }: CrashPoint,
): boolean {
  if (restarts === undefined) return true;
  const { spent } = state as { spent?: { [fault: string]: number } };
  if (fault === undefined || spent?.[fault] === undefined)
    throw new TypeError(
      "a crash in a restart cannot be counted: put crash(…) under the `faults` of the whole system",
    );
  try {
    // A body cannot read its budget, but the counter's range ends there, so an overflow shows that it is used up.
    spent[fault] += restarts.length + 1;
  } catch (error) {
    if (acknowledgeOutOfRange(error)) return false;
    throw error;
  }
  spent[fault]--;
  if (restarts.length > MAX_IN_A_ROW)
    throw new RangeError(
      `a restart still stores or sends something new after ${MAX_IN_A_ROW} crashes in it, and more are not tried: give ${fault} a budget of ${MAX_IN_A_ROW + 1} at most`,
    );
  return true;
}
