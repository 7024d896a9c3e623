/** What a node does in one call, as values. */

import { isSame } from "../../schema/plain/same.ts";
import type { Effect, Input, Stored, TimerUses } from "../hosts/host.ts";
import { type Result, sha256Of } from "./checked-run.ts";
import { openAfter } from "./open-inputs.ts";
import type { Delivery, Local } from "./values.ts";

/** The next local state and the effects of a call. A send has the form of the input that its receiver will get. */
export interface NumberedOutcome {
  readonly next: Local;
  readonly effects: readonly (Extract<Delivery, { kind: "message" }> | Exclude<Effect, { kind: "send" }>)[];
}

/** All that a real call reports. The timers are no part of the outcome, since they may differ between nodes with equal dumps. */
export interface CallReport {
  readonly outcome: NumberedOutcome;
  readonly timers: TimerUses | undefined;
  /** What JSON has left out. */
  readonly lost: readonly string[] | undefined;
}

/** Whether two outcomes count as equal. Any two failures do: their texts may hold times or addresses, and the node does nothing more. */
export const areAlike = (one: NumberedOutcome, other: NumberedOutcome): boolean =>
  [one, other].every(({ next }) => next._host.failure !== undefined) || isSame(one, other);

export const reportOf = (before: Local, input: Input, result: Result): CallReport => ({
  outcome: outcomeOf(before, input, result),
  timers: "failure" in result ? undefined : result.timers,
  lost: "failure" in result ? undefined : result.lost,
});

function outcomeOf({ _host: before }: Local, input: Input, result: Result): NumberedOutcome {
  const { node } = before;
  if ("failure" in result)
    return { next: { _host: { node, stored: {}, failure: result.failure } }, effects: [] };
  let { stored } = before;
  const effects = result.effects.flatMap((effect): NumberedOutcome["effects"] => {
    if (effect.kind === "send") {
      const { kind: _kind, canFail: _canFail, ...sent } = effect;
      return [{ kind: "message", from: node, ...sent }];
    }
    const was = stored;
    stored = storedAfter(was, [effect]);
    // Storing what is stored already is no effect, so the input may still count as ignored.
    return effect.kind === "store" && isSame(was, stored) ? [] : [effect];
  });
  const identity = result.digest ?? sha256Of((before.identity ?? "") + JSON.stringify(input));
  const open = openAfter(before.open ?? [], input, result.effects);
  const _host = { node, stored, identity, ...(open.length > 0 && { open }) };
  return { next: { ...result.observed, _host }, effects };
}

/** What is stored after some effects. */
export function storedAfter(stored: Stored, effects: readonly (Effect | number)[]): Stored {
  const writes = effects.flatMap((effect) =>
    typeof effect !== "number" && effect.kind === "store" ? [effect.values] : [],
  );
  if (writes.length === 0) return stored;
  const latest = new Map([stored, ...writes].flatMap((values) => Object.entries(values)));
  const all = [...latest].filter(([, value]) => value !== null);
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)));
}
