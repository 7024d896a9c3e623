/** Traces as documents have them: each state whole, or in a long trace as what differs from the one before. Pages have it too. */

import { type Operation, patched, patchOf } from "../schema/plain/json-patch.ts";
import type { Trace } from "./trace.ts";

/** The most steps, and the most values in all states together, of a trace whose states are told whole. */
const MOST_STEPS = 1000;
const MOST_VALUES = 4_000_000;

/** A step whose state is told by its difference. */
export type Patched<S, P extends keyof S> = Omit<S, P> & {
  /** What makes the parts that are missing here of those before. */
  readonly patch: readonly Operation[];
};

export type PatchedTrace<F, S, P extends keyof S> = Trace<F, Patched<S, P>>;

/** Whether the states of a trace would take too much room if each were told whole. */
export function isLong({ first, steps }: Trace): boolean {
  if (steps.length > MOST_STEPS) return true;
  const sizes = new WeakMap<object, number>();
  let values = 0;
  for (const { state } of [first, ...steps]) {
    values += sizeOf(state, sizes);
    if (values > MOST_VALUES) return true;
  }
  return false;
}

/** How many values there are in one; states share most of theirs. */
function sizeOf(value: unknown, sizes: WeakMap<object, number>): number {
  if (typeof value !== "object" || value === null) return 1;
  const known = sizes.get(value);
  if (known !== undefined) return known;
  let size = 1;
  for (const part of Object.values(value)) size += sizeOf(part, sizes);
  sizes.set(value, size);
  return size;
}

/** The steps of a trace with a patch in the place of `parts`, which the first state has too. */
export function toPatches<S extends object, P extends keyof S & string>(
  { first, steps }: Trace<Pick<S, P>, S>,
  parts: readonly P[],
): Patched<S, P>[] {
  let before = pick<S, P>(first, parts);
  return steps.map((step) => {
    const after = pick<S, P>(step, parts);
    const patch = patchOf(before, after);
    before = after;
    const rest = Object.entries(step).filter(([name]) => !parts.includes(name as P));
    return { ...(Object.fromEntries(rest) as Omit<S, P>), patch };
  });
}

/** The steps with their parts again, which share what did not change.  @throws RangeError if a patch does not fit */
export function fromPatches<S extends object, P extends keyof S & string>(
  { first, steps }: PatchedTrace<Pick<S, P>, S, P>,
  parts: readonly P[],
): S[] {
  let before = pick<S, P>(first, parts);
  return steps.map(({ patch, ...rest }) => {
    before = patched(before, patch) as Pick<S, P>;
    return { ...rest, ...before } as unknown as S;
  });
}

function pick<S extends object, P extends keyof S>(from: Pick<S, P>, parts: readonly P[]): Pick<S, P> {
  const there = parts.filter((part) => from[part] !== undefined);
  return Object.fromEntries(there.map((part) => [part, from[part]])) as Pick<S, P>;
}
