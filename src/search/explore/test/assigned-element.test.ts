import { expect, test } from "vitest";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, range, record } from "../../../modelling/schema/schema.ts";
import { run } from "./fixtures/counters.ts";

test.each([0, 290])(
  "A body may assign a whole record to an element, even if it first does so after %i steps",
  (from) => {
    const fields = { x: range(0, 299), rows: array(range(0, 1), record({ y: range(0, 1), z: range(0, 1) })) };
    const assigning = model({
      name: "assigning",
      about: "copies one row over the other",
      bounds: {},
      system: () =>
        system(fields, ({ action }) => ({
          actions: {
            up: action({}, (s) => {
              if (s.x === 299) return false;
              s.x++;
            }),
            mark: action({}, (s) => {
              if (s.x < from) return false;
              (s.rows[1] as { y: number }).y = 1;
            }),
            copy: action({}, (s) => {
              const [, second] = s.rows;
              if (s.x < from || second === undefined) return false;
              s.rows[0] = second;
            }),
          },
        })),
    });
    const { ending, states } = run(assigning);
    expect(ending).toBe("complete");
    // Nothing is marked; the second row is; both are.
    expect(states).toBe(300 + 2 * (300 - from));
  },
);

test.each([0, 290])(
  "A body may keep a record that it replaces, even if it first does so after %i steps",
  (from) => {
    const pair = record({ y: range(0, 9), z: range(0, 1) });
    const keeping = model({
      name: "keeping",
      about: "counts on from a record that it replaced",
      bounds: {},
      system: () =>
        system({ x: range(0, 299), pair, seen: range(0, 9) }, ({ action, always }) => ({
          actions: {
            up: action({}, (s) => {
              if (s.x === 299) return false;
              s.x++;
            }),
            replace: action({}, (s) => {
              if (s.x < from || s.pair.y === 9) return false;
              const before = s.pair;
              s.pair = { y: before.y + 1, z: 1 };
              s.seen = before.y;
            }),
          },
          properties: { behind: always(({ pair, seen }) => pair.y === 0 || seen === pair.y - 1) },
        })),
    });
    const { ending, states, violations } = run(keeping);
    expect(ending).toBe("complete");
    expect(states).toBe(300 + 9 * (300 - from));
    expect(violations).toEqual([]);
  },
);
