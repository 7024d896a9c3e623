/** The shortcuts of a search of clients lose no state that a property can see, and add none. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { scaled, TEST_SEED } from "../../../test/fixtures/tiers.ts";
import type { ClientsView } from "../clients.ts";
import { modelOfCode, type store } from "./fixtures/client-checks.ts";
import { anyLoopingOperation, anyOperation, HIDDEN_COUNTERS } from "./fixtures/random-clients.ts";
import { type Budgets, ReferenceClients, sightOf } from "./fixtures/reference-clients.ts";

const MAX_REFERENCE_STATES = 4000;

/** Searches clients that each call one of some operations. All searches share one process. */
function searcherOf(bodies: readonly string[], closesLoops: boolean) {
  let chosen: readonly number[] = [];
  let sights = { all: new Set<string>(), ends: new Set<string>() };
  const collect =
    (part: keyof typeof sights) =>
    ({ services, clients }: ClientsView<{ store: typeof store }>) => {
      const seen = clients.map(({ notes, calls: [call] }) => ({
        notes,
        result: call?.error ? "error" : call?.value,
      }));
      sights[part].add(sightOf(services.store, seen));
      return true;
    };
  const code = bodies.map((body, i) => `export async function run${i}() { ${body} }`).join("\n");
  const model = modelOfCode(code, {
    workload: ({ client }) => [[`run${chosen[client - 1]}`]],
    invariants: { all: collect("all") },
    atEnd: { over: collect("ends") },
    requests: 100,
    closesLoops,
  });
  return (operations: readonly number[], budgets: Partial<Budgets>) => {
    chosen = operations;
    sights = { all: new Set(), ends: new Set() };
    const instance = instantiate(model, { clients: operations.length }, budgets);
    const { ending, states } = explore(instance, {
      maxBytes: 2 ** 28,
      properties: ["all", "over", "no-trap", "calls-end"],
    });
    expect(ending).toBe("complete");
    return { sights, states };
  };
}

const anyBudgets = fc.subarray(["fails", "lost", "late", "crash", "slow"], { maxLength: 2 }).map(
  (names): Budgets => ({
    fails: 0,
    lost: 0,
    late: 0,
    crash: 0,
    slow: 0,
    ...Object.fromEntries(names.map((name) => [name, 1])),
  }),
);

test("a search sees what a plain one sees that replays everything, on random clients", async () => {
  const cases = await fc.sample(fc.tuple(anyOperation, anyOperation, anyBudgets), {
    numRuns: scaled(25),
    seed: TEST_SEED,
  });
  const search = searcherOf(
    cases.flatMap((one) => [one[0], one[1]]),
    true,
  );
  let compared = 0;
  for (const [i, [one, other, budgets]] of cases.entries()) {
    const expected = await new ReferenceClients([one, other]).search(budgets, MAX_REFERENCE_STATES);
    if (expected === undefined) continue;
    expect(search([2 * i, 2 * i + 1], budgets).sights, JSON.stringify(cases[i])).toEqual(expected);
    compared++;
  }
  expect(compared).toBeGreaterThan(cases.length / 2);
});

test("closing loops changes nothing that a property sees, on random clients with bounded loops", async () => {
  const bodies = await fc.sample(anyLoopingOperation, { numRuns: scaled(25), seed: TEST_SEED });
  const withOther = [...bodies, "await store.add(); await store.countDown();"];
  const [closing, plain] = [searcherOf(withOther, true), searcherOf(withOther, false)];
  let smaller = 0;
  for (const [i, body] of bodies.entries()) {
    const [closed, whole] = [closing, plain].map((search) => search([i, bodies.length], { lost: i % 2 }));
    expect(closed!.sights, body).toEqual(whole!.sights);
    smaller += Number(closed!.states < whole!.states);
  }
  expect(smaller).toBeGreaterThan(0);
});

test("a loop that counts its turns in a hidden place is followed to its end", () => {
  const bodies = HIDDEN_COUNTERS.map(
    (counter) => `${counter} do await store.get(); while ((await next()) < 6); return "ended";`,
  );
  const search = searcherOf(bodies, true);
  for (const [i, body] of bodies.entries())
    expect([...search([i], {}).sights.ends].join(), body).toContain("ended");
});
