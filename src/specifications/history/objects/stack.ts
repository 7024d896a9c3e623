/** The sequential specification of a stack. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { withSequentialObjectTraits } from "../operations/traits.ts";
import { canonicalText, isList, type Value } from "../operations/value.ts";

/** The top item and the stack below it; `undefined` if it is empty. Equal stacks are one object. */
type Stacked = { readonly item: Value; readonly below: Stacked; readonly key: number } | undefined;

/** A stack, last in, first out: push, and pop, which answers null where there is nothing. */
export function sequentialStackObject(initial: Value = []): SequentialObject<Stacked> {
  if (!isList(initial)) throw new RangeError("a stack begins with a list of its items, the top one last");
  const known = new Map<string, Stacked>();
  const key = (top: Stacked): number => top?.key ?? 0;
  const pushed = (below: Stacked, item: Value): Stacked =>
    getOrCreate(known, `${key(below)} ${canonicalText(item)}`, () => ({ item, below, key: known.size + 1 }));
  const object: SequentialObject<Stacked> = {
    initial: initial.reduce(pushed, undefined),
    apply(top, method, args) {
      if (method === "push" && args.length === 1) return [pushed(top, args[0]!), null];
      if (method !== "pop") throw new RangeError(`a stack has no ${method}; it has push(value) and pop()`);
      return [top?.below, top?.item ?? null];
    },
    key,
    describe(top) {
      const items: Value[] = [];
      for (let at = top; at !== undefined; at = at.below) items.push(at.item);
      return `${canonicalText(items)} from the top`;
    },
  };
  return withSequentialObjectTraits(object, { collection: { kind: "stack", initial } });
}
