/** Bodies that replace parts of the state, against the same bodies on ordinary objects. */

import { describe, expect, test } from "vitest";
import { checkOnThisThread } from "../../../../app/runner/check-on-this-thread.ts";
import {
  type Instance,
  instantiate,
  instantiateUninstrumented,
} from "../../../../modelling/model/instance.ts";
import { model, type State } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { array, list, option, range, record, set } from "../../../../modelling/schema/schema.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";
import { simulateAndReplay } from "../../../simulate/test/fixtures/simulated.ts";
import { explore } from "../../explore.ts";
import { observeStepIndependence } from "../../order.ts";
import { runReferenceSearch } from "../../plain-search.ts";
import { statesIn } from "../fixtures/searched-states.ts";

const digit = range(0, 3);
const point = record({ x: digit });
const side = record({
  point,
  last: option(point),
  log: list(digit, 2),
  seen: set(digit),
  few: set(range(0, 2000), { capacity: 2 }),
  cells: array(2, digit),
  grid: array(2, array(1, digit)),
  rows: array(2, point),
});
const fields = { out: digit, a: side, b: side };
type Draft = State<typeof fields>;
type Body = (s: Draft, row: Draft["a"]["point"], line: Draft["a"]["cells"]) => void;

const sideOf = (x: number) => ({
  point: { x },
  last: null,
  log: x > 1 ? [x, x] : [x],
  seen: [x],
  few: [x],
  cells: [x, 0],
  grid: [[x], [0]],
  rows: [{ x }, { x: 0 }],
});
const first = () => ({ out: 0, a: sideOf(1), b: sideOf(2) }) as unknown as Draft;

/** How `chosen` hands out a part of the state, and how the body gets it back. */
interface Wrapping {
  wrap(part: object): unknown;
  unwrap(value: never): never;
}

const WRAPPINGS = {
  itself: { wrap: (part) => part, unwrap: (part) => part },
  "an object": { wrap: (part) => ({ part }), unwrap: ({ part }: { part: never }) => part },
  "a closure": { wrap: (part) => () => part, unwrap: (get: () => never) => get() },
} satisfies { [name: string]: Wrapping };

/** A model that runs `body` once, as the last of many choices that all replace a record. */
function once(body: Body, { wrap, unwrap }: Wrapping): Instance {
  const build = () =>
    system(fields, ({ action, always, chosen }) => ({
      properties: { waits: always((s) => s.out === 0) },
      init: action({}, (s) => void Object.assign(s, first())),
      actions: {
        go: action(
          {
            row: chosen((s) => [wrap(s.b.rows[1]!)]),
            line: chosen((s) => [wrap(s.b.grid[1]!)]),
            turn: range(0, 69),
          },
          (s, { row, line, turn }) => {
            if (s.out !== 0) return false;
            if (turn < 69) s.a.point = { x: 1 };
            else {
              s.out = 3;
              body(s, unwrap(row as never), unwrap(line as never));
            }
          },
        ),
      },
    }));
  return instantiate(model({ name: "once", about: "one step", bounds: {}, system: build }));
}

const swap =
  <Name extends keyof Draft["a"]>(name: Name): Body =>
  ({ a, b }) => {
    [a[name], b[name]] = [b[name], a[name]];
  };

const moveRow: Body = (s) => {
  s.a.rows[1] = s.b.rows[0]!;
  s.a.rows[1].x++;
};

/** {@link moveRow} for ordinary objects. They would share the row, whereas an assignment to the state copies it. */
const copyRow: Body = (s) => {
  s.a.rows[1] = { ...s.b.rows[0]! };
  s.a.rows[1].x++;
};

/** The state that a body must lead to, computed on ordinary objects. */
function expectedAfter(body: Body): Draft {
  const state = Object.assign(first(), { out: 3 });
  const ordinary = body === moveRow ? copyRow : body;
  ordinary(state, state.b.rows[1]!, state.b.grid[1]!);
  return state;
}

const bodies: { readonly [what: string]: Body } = {
  "swaps lists": swap("log"),
  "swaps sets": swap("seen"),
  "swaps sets with a capacity": swap("few"),
  "swaps arrays of values": swap("cells"),
  "swaps arrays of arrays": swap("grid"),
  "swaps arrays of records": swap("rows"),
  "reads parts of a replaced record": (s) => {
    const { log, cells } = s.a;
    s.a = s.b;
    s.out = cells[0]! + log.length;
  },
  "reads a record that it replaced twice": (s) => {
    const old = s.a.point;
    s.a.point = { x: 2 };
    s.a.point = { x: 0 };
    s.out = old.x + 1;
  },
  "moves a part within the record that it replaces": (s) => {
    s.a = { ...s.a, point: { x: 0 }, last: s.a.point };
  },
  "changes an element that it assigned": (s) => {
    s.a.rows[1] = { x: 2 };
    s.a.rows[1].x--;
  },
  "spreads a row into its own place, and reads the old one": (s) => {
    const old = s.b.rows[0]!;
    s.b.rows[0] = { ...old, x: 0 };
    s.out = old.x;
  },
  "swaps rows": (s) => {
    [s.a.rows[0], s.a.rows[1]] = [s.a.rows[1]!, s.a.rows[0]!];
  },
  "maps rows, and keeps one": (s) => {
    s.a.rows = s.a.rows.map((row, at) => (at === 1 ? { ...row, x: 3 } : row));
  },
  "reverses rows": (s) => {
    s.a.rows = s.a.rows.toReversed();
  },
  "moves a row to another array, and changes it there": moveRow,
  "changes a chosen record, and swaps others": (s, row) => {
    row.x = 3;
    [s.a.point, s.b.point] = [s.b.point, s.a.point];
  },
  "changes a chosen array": (_, __, line) => {
    line[0] = 3;
  },
};

const maxBytes = 2 ** 22;

const settings = [false, true].flatMap((isOpen) =>
  Object.entries(WRAPPINGS).map((wrapping) => [isOpen, ...wrapping] as const),
);

describe.each(settings)(
  "Where arrays are open (%s) and a part is chosen as %s, a body",
  (indexesArrays, _, wrapping) => {
    const search = (body: Body) => {
      const instance = once(body, wrapping);
      instance.accessPatterns.indexesArrays = indexesArrays;
      return { instance, ...explore(instance, { maxBytes, properties: [] }) };
    };

    test.each(Object.entries(bodies))("%s", (_, body) => {
      const after = expectedAfter(body);
      const { instance, fault, memory } = search(body);
      expect(fault?.message).toBeUndefined();
      expect(statesIn(instance, memory).map((state) => JSON.parse(state))).toEqual([first(), after]);
      expect(runReferenceSearch(instance).states.map(({ state }) => state)).toEqual([first(), after]);
    });

    test("cannot write to a part that it replaced", () => {
      const { fault } = search((s) => {
        const { cells } = s.a;
        s.a = { ...s.a };
        cells[1] = 3;
      });
      expect(fault?.message).toContain(
        "a was replaced, so a write through an earlier variable would be lost",
      );
    });

    test("can use a record that it has just assigned without making the search restart", () => {
      const { instance, ending } = search((s) => {
        s.a = { ...s.a, point: { x: s.a.point.x + 1 } };
        s.a.cells[1] = s.a.point.x;
      });
      expect([ending, instance.accessPatterns.keepsReplaced]).toEqual(["complete", false]);
    });
  },
);

const catching: Body = (s) => {
  try {
    swap("log")(s, s.a.point, s.a.cells);
  } catch {}
};

describe.each(sampleOf(Object.entries(WRAPPINGS), 1))(
  "Where a part is chosen as %s, a simulated body",
  (_, wrapping) => {
    test.each(Object.entries({ ...bodies, "swaps lists and catches errors": catching }))(
      "%s",
      async (_, body) => {
        const state = expectedAfter(body);
        expect(await simulateAndReplay(() => once(body, wrapping))).toEqual({ state, replayed: "fails" });
      },
    );
  },
);

test("Order reduction knows what a body writes by assigning an element", () => {
  const build = () =>
    system({ rows: array(1, point), done: set(range(0, 1)) }, ({ action, always }) => ({
      actions: {
        raise: action({}, (s) => {
          s.rows[0] = { x: 1 };
        }),
        look: action({}, (s) => {
          if (s.rows[0]!.x === 0) return false;
          s.done.add(0);
        }),
      },
      properties: { unseen: always((s) => s.done.size === 0) },
    }));
  const instance = instantiate(model({ name: "raising", about: "one row", bounds: {}, system: build }));
  expect(observeStepIndependence(instance).footprints.wrote[0]! & 1).toBe(1);
});

test("an action that swaps records gets only the chosen records that pass its `where` filter", () => {
  const build = () =>
    system({ a: point, b: point, c: point }, ({ action, chosen, where }) => {
      const row = where(
        chosen((s) => [s.a, s.b, s.c]),
        (_, one) => one.x < 2,
      );
      const go = action({ row }, (s, { row }) => {
        row.x++;
        [s.a, s.c] = [s.c, s.a];
      });
      return { actions: { go } };
    });
  const instance = instantiate(model({ name: "filtered", about: "three rows", bounds: {}, system: build }));
  expect(explore(instance, { maxBytes })).toMatchObject({ ending: "complete", states: 3 ** 3 });
});

test("a body can replace the array that its values are chosen from", () => {
  const build = () =>
    system({ cells: array(2, digit) }, ({ action, chosen }) => ({
      actions: {
        go: action(
          { one: chosen((s) => s.cells as unknown as number[]) },
          (s, { one }) => void Object.assign(s, { cells: [one, 1] }),
        ),
      },
    }));
  const instance = instantiate(model({ name: "cells", about: "two cells", bounds: {}, system: build }));
  expect(explore(instance, { maxBytes })).toMatchObject({ ending: "complete", states: 3 });
});

test("each choice reads the old value of a chosen record that it replaces", () => {
  const build = () =>
    system({ a: point, out: digit }, ({ action, chosen }) => ({
      actions: {
        go: action({ old: chosen((s) => [s.a]), x: range(0, 1) }, (s, { old, x }) => {
          s.a = { x };
          s.out = old.x;
        }),
      },
    }));
  const instance = instantiate(model({ name: "old", about: "one record", bounds: {}, system: build }));
  expect(explore(instance, { maxBytes, auditWork: 0 })).toMatchObject({ ending: "complete", states: 4 });
});

test("a write to a row does not change the constant that was assigned to it", () => {
  const fresh = { x: 1 };
  const build = () =>
    system({ rows: array(2, point) }, ({ action }) => ({
      actions: {
        reset: action({ at: range(0, 1) }, (s, { at }) => {
          s.rows[at] = fresh;
          if (at === 0) s.rows[at].x = 2;
        }),
      },
    }));
  const instance = instantiateUninstrumented(
    model({ name: "reset", about: "two rows", bounds: {}, system: build }),
  );
  expect([explore(instance, { maxBytes }).ending, fresh]).toEqual(["complete", { x: 1 }]);
});

test.each([
  [0, 0],
  [199, 1],
  [200, 0],
])("a model object that first assigns a row at the count %i gets %i warnings", async (first, count) => {
  const build = () =>
    system({ counts: array(2, range(0, 199)), rows: array(1, point) }, ({ action }) => ({
      actions: {
        count: action({ at: range(0, 1) }, (s, { at }) => {
          if (s.counts.values().every((one) => one === first)) s.rows[0] = { x: 0 };
          s.counts.set(at, Math.min(199, s.counts.get(at) + 1));
        }),
      },
    }));
  const { states, warnings = [] } = await checkOnThisThread(
    model({ name: "late", about: "", bounds: {}, system: build }),
    { maxBytes },
  );
  expect([states, warnings.length]).toEqual([40_000, count]);
});
