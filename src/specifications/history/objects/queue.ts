/** The sequential specification of a FIFO queue. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import { withSequentialObjectTraits } from "../operations/traits.ts";
import { canonicalText, isList, type Value } from "../operations/value.ts";
import { type InternedMap, InternedMaps, ValueNumbering } from "./interned-maps.ts";

/** The items by position, from the first that is left to the last. */
interface Queued {
  readonly items: InternedMap;
  readonly first: number;
  readonly end: number;
}

/** A queue, first in, first out: enqueue, and dequeue, which answers null where there is nothing. */
export function sequentialQueueObject(initial: Value = []): SequentialObject<Queued> {
  if (!isList(initial)) throw new RangeError("a queue begins with a list of its items, the first one first");
  const maps = new InternedMaps();
  const numbers = new ValueNumbering();
  const enqueued = ({ items, first, end }: Queued, item: Value): Queued => ({
    items: maps.with(items, end, numbers.numberOf(item)),
    first,
    end: end + 1,
  });
  const empty: Queued = { items: InternedMaps.empty, first: 0, end: 0 };
  const object: SequentialObject<Queued> = {
    initial: initial.reduce(enqueued, empty),
    apply(queued, method, args) {
      if (method === "enqueue" && args.length === 1) return [enqueued(queued, args[0]!), null];
      if (method !== "dequeue")
        throw new RangeError(`a queue has no ${method}; it has enqueue(value) and dequeue()`);
      const { items, first, end } = queued;
      if (first === end) return [queued, null];
      const item = numbers.valueOf(maps.get(items, first));
      return [first + 1 === end ? empty : { items: maps.with(items, first, 0), first: first + 1, end }, item];
    },
    key: ({ items, first, end }) => `${items} ${first} ${end}`,
    describe: ({ items }) => canonicalText(maps.entries(items).map(([, number]) => numbers.valueOf(number))),
  };
  return withSequentialObjectTraits(object, { collection: { kind: "queue", initial } });
}
