import { describe, expect, test } from "vitest";
import { explore, instantiate, judge, type Model } from "../../src/index.ts";
import alternatingBitDefault, { alternatingBit } from "./alternating-bit.ts";
import duellingProposers from "./duelling-proposers.ts";
import { mutants } from "./mutants.ts";
import peterson from "./peterson.ts";
import unopposedProposer from "./unopposed-proposer.ts";

/** Names of the properties that are violated, each with whether its run goes round. */
function violated(model: Model): { readonly [property: string]: boolean } {
  const instance = instantiate(model);
  const exploration = explore(instance, { pastViolations: true, maxBytes: 2 ** 26 });
  const properties = instance.defaultProperties;
  const run = judge(instance, exploration, { target: "", workers: 1, seconds: 0, repeat: "", properties });
  expect(run).toMatchObject({ failure: null, vacuous: [] });
  return Object.fromEntries(
    run.properties.flatMap(({ name, verdict, trace }) =>
      verdict === "violated" ? [[name, (trace!.loop?.from ?? Infinity) < trace!.steps.length]] : [],
    ),
  );
}

describe("known results", () => {
  test("the alternating bit protocol delivers if receipts are strongly fair, and not if they are weakly", () => {
    expect(violated(alternatingBitDefault)).toEqual({});
    expect(violated(alternatingBit("weak", "", { receipts: "weak" }))).toEqual({
      delivers: true,
      goesOn: true,
    });
  });

  test("Peterson's lock gives each process its turn", () => {
    expect(violated(peterson)).toEqual({});
  });

  test("two proposers of Paxos can overtake each other for ever, and one that is unopposed decides", () => {
    expect(violated(duellingProposers)).toEqual({ decides: true });
    expect(violated(unopposedProposer)).toEqual({});
  });
});

test.each([
  ["alternating-bit/sends-once", "delivers"],
  ["alternating-bit/acknowledges-once", "goesOn"],
  ["peterson/never-waits", "exclusive"],
  ["peterson/favours-first", "p2 gets its turn"],
  ["peterson/favours-second", "p1 gets its turn"],
  ["unopposed-proposer/promises-once", "decides"],
])("%s breaks only: %s", (name, property) => {
  const { model } = mutants.find((mutant) => mutant.model.name === name)!;
  expect(Object.keys(violated(model))).toEqual([property]);
});
