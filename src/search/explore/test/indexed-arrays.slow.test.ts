import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, node, range, record, volatile } from "../../../modelling/schema/schema.ts";
import type { Cells } from "../../../modelling/schema/types/array.ts";
import { forget } from "../../../modelling/schema/types/record.ts";
import { explore } from "../explore.ts";

const nodes = node(3);
const fields = {
  known: array(nodes, array(nodes, range(0, 2))),
  own: array(nodes, record({ seen: volatile(array(range(1, 2), range(0, 2))) })),
  last: array(nodes, range(0, 2)),
};

/** How a model reads and writes elements. */
interface Style {
  get<V>(cells: Cells<V>, index: number): V;
  set<V>(cells: Cells<V>, index: number, value: V): void;
}

const byMethods: Style = {
  get: (cells, index) => cells.get(index),
  set: (cells, index, value) => cells.set(index, value),
};
const byIndex: Style = {
  get: (cells, index) => cells[index]!,
  set(cells, index, value) {
    cells[index] = value;
  },
};

function gossip({ get, set }: Style) {
  return model({
    name: "gossip",
    about: "nodes tell each other what they know",
    bounds: {},
    system: () =>
      system(fields, ({ action }) => ({
        actions: {
          count: action({ by: nodes }, ({ known, last }, { by }) => {
            const own = known[by]!;
            if (get(own, by) === 2) return false;
            set(own, by, get(own, by) + 1);
            set(last, by, get(own, by));
          }),
          tell: action({ from: nodes, to: nodes }, (s, { from, to }) => {
            const news = get(s.known[from]!, from);
            if (get(s.known[to]!, from) >= news) return false;
            set(s.known[to]!, from, news);
            set(s.own[to]!.seen, 1, news);
          }),
          copy: action({ by: nodes }, (s, { by }) => {
            if (get(s.own[by]!.seen, 1) === get(s.own[by]!.seen, 2)) return false;
            Object.assign(s.own[by]!, { seen: [get(s.own[by]!.seen, 1), get(s.own[by]!.seen, 1)] });
          }),
          crash: action({ by: nodes }, (s, { by }) => {
            const { seen } = s.own[by]!;
            if (get(seen, 1) === 0 && get(seen, 2) === 0) return false;
            set(seen, 2, 1);
            forget(s.own[by]!);
            if (get(seen, 2) !== 0) throw new Error("what was forgotten is still there");
          }),
        },
      })),
  });
}

test("A search finds the same states whether arrays are read by index or by methods", () => {
  const found = [byMethods, byIndex].map((style) => {
    const instance = instantiate(gossip(style));
    const { ending, states, transitions, depth } = explore(instance, { maxStates: 300_000 });
    return { indexes: instance.accessPatterns.indexesArrays, found: { ending, states, transitions, depth } };
  });
  expect(found.map(({ indexes }) => indexes)).toEqual([false, true]);
  expect(found[0]!.found.states).toBeGreaterThan(10_000);
  expect(found[1]!.found).toEqual(found[0]!.found);
});

/** A counter to 9,999 whose last steps do something odd to an array that is read by index. */
function odd(change: (votes: Cells<number>) => boolean | undefined) {
  return model({
    name: "odd",
    about: "counts, then changes an array",
    bounds: {},
    system: () =>
      system({ x: range(0, 9999), votes: array(range(0, 1), range(0, 3)) }, ({ action }) => ({
        actions: {
          count: action({}, (s) => {
            if (s.x === 9999 || s.votes[0] !== 0) return false;
            s.x++;
          }),
          change: action({}, (s) => (s.x < 9990 ? false : change(s.votes))),
        },
      })),
  });
}

test.each<[string, (votes: Cells<number>) => boolean | undefined, string]>([
  [
    "a value that does not fit",
    (votes) => {
      votes[1] = 4;
      return undefined;
    },
    "votes[1]: 4 is not in 0..3",
  ],
  [
    "a write by a step that is refused",
    (votes) => {
      votes[1] = 1;
      return false;
    },
    "returned false",
  ],
  ["an element too many", (votes) => void (votes as unknown as number[]).push(1), "2 is not in 0..1"],
  ["a name", (votes) => void Object.assign(votes, { count: 1 }), "count"],
])("An array that is read by index does not hide %s", (_, change, message) => {
  const { fault } = explore(instantiate(odd(change)));
  expect(fault?.message).toContain(message);
});

/** A counter to 9,999 that notes its last numbers, and a property of them. */
function noting(look: (s: { readonly x: number; readonly last: Cells<number> }) => boolean) {
  return model({
    name: "noting",
    about: "counts, and notes its last numbers",
    bounds: {},
    system: () =>
      system({ x: range(0, 9999), last: array(range(0, 2), range(0, 9)) }, ({ action, always }) => ({
        actions: {
          count: action({}, (s) => {
            if (s.x === 9999) return false;
            s.x++;
            s.last[s.x % 3] = s.x % 10;
          }),
        },
        properties: { fine: always(look) },
      })),
  });
}

test("A property is shown the same elements whether it reads them by index or by methods", () => {
  const found = [byMethods, byIndex].map(({ get }) => {
    const isFine = ({ x, last }: { readonly x: number; readonly last: Cells<number> }): boolean =>
      x < 9000 || get(last, 0) !== 7 || get(last, 1) !== 8;
    const instance = instantiate(noting(isFine));
    const { violations } = explore(instance);
    return { reads: instance.accessPatterns.readsElements, violations };
  });
  expect(found.map(({ reads }) => reads)).toEqual([false, true]);
  expect(found[0]!.violations).toMatchObject([{ property: "fine", depth: 9028 }]);
  expect(found[1]!.violations).toEqual(found[0]!.violations);
});

test("A property cannot write to an array that it reads by index", () => {
  const writes = noting(({ x, last }) => {
    if (x > 9000) last[0] = 1;
    return last[1]! < 10;
  });
  expect(explore(instantiate(writes)).fault?.message).toContain("only look");
});
