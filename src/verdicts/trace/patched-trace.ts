/** Stores the states of a long trace as patches against their predecessors. This also runs in the browser. */

import { applyPatch, jsonPatchBetween, type Operation } from "../../modelling/schema/plain/json-patch.ts";
import type { Trace } from "./trace.ts";

/** A trace keeps whole states up to this many steps, and this many values in all states together. */
const MAX_STEPS = 1000;
const MAX_VALUES = 4_000_000;

/** A step with a patch instead of its state. */
export type PatchEncodedStep<S, P extends keyof S> = Omit<S, P> & {
  /** A JSON Patch (RFC 6902) that rebuilds the omitted parts from those of the previous step. */
  readonly patch: readonly Operation[];
};

export type PatchEncodedTrace<F, S, P extends keyof S> = Trace<F, PatchEncodedStep<S, P>>;

/** Whether a trace is too large to store with whole states. */
export function isLongTrace({ first, steps }: Trace): boolean {
  if (steps.length > MAX_STEPS) return true;
  const sizes = new WeakMap<object, number>();
  let values = 0;
  for (const { state } of [first, ...steps]) {
    values += sizeOf(state, sizes);
    if (values > MAX_VALUES) return true;
  }
  return false;
}

/** Counts the values inside a value. Memoized, because states share most of their parts. */
function sizeOf(value: unknown, sizes: WeakMap<object, number>): number {
  if (typeof value !== "object" || value === null) return 1;
  const known = sizes.get(value);
  if (known !== undefined) return known;
  let size = 1;
  for (const part of Object.values(value)) size += sizeOf(part, sizes);
  sizes.set(value, size);
  return size;
}

/** Replaces `parts` in each step with a patch. The first state must have these parts too. */
export function encodeStepsAsPatches<S extends object, P extends keyof S & string>(
  { first, steps }: Trace<Pick<S, P>, S>,
  parts: readonly P[],
): PatchEncodedStep<S, P>[] {
  let before = pick<S, P>(first, parts);
  return steps.map((step) => {
    const after = pick<S, P>(step, parts);
    const patch = jsonPatchBetween(before, after);
    before = after;
    const rest = Object.entries(step).filter(([name]) => !parts.includes(name as P));
    return { ...(Object.fromEntries(rest) as Omit<S, P>), patch };
  });
}

/** Restores `parts` in each step, sharing unchanged values. @throws RangeError if a patch does not fit */
export function decodeStepsFromPatches<S extends object, P extends keyof S & string>(
  { first, steps }: PatchEncodedTrace<Pick<S, P>, S, P>,
  parts: readonly P[],
): S[] {
  let before = pick<S, P>(first, parts);
  return steps.map(({ patch, ...rest }) => {
    before = applyPatch(before, patch) as Pick<S, P>;
    return { ...rest, ...before } as unknown as S;
  });
}

function pick<S extends object, P extends keyof S>(from: Pick<S, P>, parts: readonly P[]): Pick<S, P> {
  const there = parts.filter((part) => from[part] !== undefined);
  return Object.fromEntries(there.map((part) => [part, from[part]])) as Pick<S, P>;
}
