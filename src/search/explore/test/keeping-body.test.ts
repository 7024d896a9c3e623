import { expect, test } from "vitest";
import { findUnsoundCaching } from "../../../modelling/model/audit/audit.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, range, record } from "../../../modelling/schema/schema.ts";
import { auditBeforeSearch } from "../explore-briefly.ts";
import { counters, type Draft } from "./fixtures/counters.ts";

type Guard = (s: Draft) => boolean;

/** A counter that goes back to 0 where `guard` lets it. */
const returning = (guard: Guard) =>
  instantiate(
    counters(({ action }) => ({
      actions: {
        back: action({}, (s) => {
          if (!guard(s)) return false;
          s.x = 0;
        }),
      },
    })),
  );

/** A guard that keeps its answers by what `key` makes of the state. */
function keeping(key: (s: Draft) => string): Guard {
  const known = new Map<string, boolean>();
  return (s) => {
    if (!known.has(key(s))) known.set(key(s), s.y > 1);
    return known.get(key(s))!;
  };
}

test("A body that caches answers under too small a key is found before a search misses steps", () => {
  const fault = auditBeforeSearch(returning(keeping(({ x }) => `${x}`)))?.exploration.fault;
  expect(fault?.message).toMatch(/^action back looked at other parts of the state when it was run again/);
});

test("A parameter that is drawn from a cached list is found to be a mistake", () => {
  let first: number[] | undefined;
  const chooser = model({
    name: "chooser",
    about: "counts votes",
    bounds: {},
    system: () =>
      system({ votes: array(2, range(0, 3)) }, ({ action, chosen }) => ({
        actions: {
          vote: action(
            { at: chosen(({ votes }) => (first ??= [0, 1].filter((i) => votes[i]! < 3))) },
            (s, { at }) => {
              if (s.votes[at] === 3) return false;
              s.votes[at]!++;
            },
          ),
        },
      })),
  });
  expect(findUnsoundCaching(instantiate(chooser))?.message).toMatch(/^action vote looked/);
});

test("A body passes the audit if it caches answers under a complete key, or caches nothing", () => {
  expect(findUnsoundCaching(returning(keeping(({ x, y }) => `${x} ${y}`)))).toBeUndefined();
  expect(findUnsoundCaching(returning(({ y }) => y > 1))).toBeUndefined();
});

test("Assigning a record to an array element does not trigger the audit's caching error", () => {
  const fields = { turn: range(0, 1), votes: array(2, record({ n: range(0, 3) })) };
  const instance = instantiate(
    model({
      name: "assigning",
      about: "assigns records",
      bounds: {},
      system: () =>
        system(fields, ({ action }) => ({
          actions: {
            take: action({ at: range(0, 1) }, (s, { at }) => {
              if (s.votes[at]!.n === 3) return false;
              s.votes[at] = { n: s.votes[at]!.n + 1 };
            }),
            swap: action({}, (s) => {
              [s.votes[0], s.votes[1]] = [s.votes[1]!, s.votes[0]!];
            }),
          },
        })),
    }),
  );
  expect(findUnsoundCaching(instance)).toBeUndefined();
});
