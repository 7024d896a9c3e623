import { describe, expect, test } from "vitest";
import { explore, exploreParallel, instantiate } from "../../../src/index.ts";
import { isLong, sampleOfEach } from "../../../src/test/fixtures/tiers.ts";
import { mutants, theoremOf, theorems } from "../../over/compositions.ts";
import { paxosRules } from "../../protocols/paxos-rules.ts";
import { account, expectViolatedOver, find, run, small } from "../fixtures/compositions.ts";

const all = [...theorems, ...mutants];

const runs = all.flatMap((one) => one.over.map((over) => [one.name, over, one] as const));
/** It has many times the states of any other. */
const LARGEST = "KV_correct";

const affordable = runs.filter(([name]) => isLong || name !== LARGEST);

test.each(sampleOfEach(affordable, ([, over]) => over.split("(")[0], 1))(
  "%s over %s has the same verdict as on the ADO",
  (_, over, one) => {
    for (const world of [undefined, over]) {
      const { ending, fault, violations } = explore(instantiate(theoremOf(one, world).model));
      expect(fault?.message).toBeUndefined();
      expect(ending).toBe(one.expected === "holds" ? "complete" : "violation");
      expect(violations).toHaveLength(one.expected === "holds" ? 0 : 1);
    }
  },
);

describe("a program over a protocol", () => {
  test("holds, with many more states than on the ADO", () => {
    const mutex = find("mutex");
    const [onAdo, onNetwork] = [undefined, "multi-paxos(nodes = 3, ballots = 2, entries = 1)"].map((over) =>
      run(mutex, over),
    );
    expect(onAdo).toMatchObject({ ending: "complete", violations: [], states: 113 });
    expect(onNetwork).toMatchObject({ ending: "complete", violations: [], states: 11_764 });
  });

  test("can be loaded and searched by worker threads", async () => {
    const { model, reference } = theoremOf(find("mutex"), small);
    const found = await exploreParallel(instantiate(model), { workers: 2, reference });
    expect(found).toMatchObject({
      ending: "complete",
      fault: undefined,
      states: explore(instantiate(model), { auditWork: 0 }).states,
    });
  });

  test("times out as often as `fails` and `lost` allow, and without limit if neither is given", () => {
    const bounded = (more: string) => {
      const mutex = find("mutex");
      const { model } = theoremOf({ ...mutex, given: `${mutex.given}${more}` }, small);
      const instance = instantiate(model);
      return { fails: instance.budgets.fails, states: explore(instance, { auditWork: 0 }).states };
    };
    const [never, once, twice, always] = [
      ", fails = 0",
      ", fails = 0, lost = 1",
      ", fails = 1, lost = 1",
      "",
    ].map(bounded);
    expect([never, once, twice, always].map((one) => one!.fails)).toEqual([0, 1, 2, undefined]);
    expect(never!.states).toBeLessThan(once!.states);
    expect(once!.states).toBeLessThan(twice!.states);
  });

  test("has the same violation as on the ADO, also with several objects", () => {
    const mutant = find("tm-decide-not-pushed");
    for (const over of [undefined, mutant.over[0]]) expect(run(mutant, over).violations).toHaveLength(1);
  });
});

test("a pull over a protocol that fails out of turn is not reported as lacking a ballot", () => {
  const over = "vertical-paxos(ballots = 2, entries = 1)";
  const { remarks } = account("return o.inc()?;", over, "clients = 2, each inc(), fails = 0");
  expect(remarks).toEqual([
    expect.stringMatching(/^steps that end a call: inc [1-9].* and [1-9]/),
    expect.stringMatching(/^no request arrives late/),
  ]);
});

test.each<[string, Parameters<typeof expectViolatedOver>[0]]>([
  ["one acceptor is enough to commit", (_, bounds) => paxosRules(bounds, { commit: 1 })],
  ["one promise is enough to lead", (_, bounds) => paxosRules(bounds, { election: 1 })],
  ["a leader adopts nothing", (rules) => ({ ...rules, adopt: ([nothing]) => nothing! })],
])("a defect in a protocol shows in the program that runs over it: %s", (_, vary) => {
  expectViolatedOver(vary);
});
