import { describe, expect, test } from "vitest";
import { explore, instantiate, judge, type Model, model, range, system } from "../../../src/index.ts";
import alternatingBitDefault, { alternatingBit } from "../../liveness/alternating-bit.ts";
import duellingProposers from "../../liveness/duelling-proposers.ts";
import { mutants } from "../../liveness/mutants.ts";
import peterson from "../../liveness/peterson.ts";
import unopposedProposer from "../../liveness/unopposed-proposer.ts";
import twoPhaseCommit from "../../protocols/two-phase-commit.ts";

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

describe("known results about liveness", () => {
  test("the alternating bit protocol delivers with strongly fair receipts, but not weakly fair ones", () => {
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
])("%s violates only these liveness properties: %s", (name, property) => {
  const { model } = mutants.find((mutant) => mutant.model.name === name)!;
  expect(Object.keys(violated(model))).toEqual([property]);
});

test("two-phase commit whose participants never hear of an abort violates only the property settles", () => {
  const without = (lacking: string): Model => ({
    ...twoPhaseCommit,
    system(bounds) {
      const whole = twoPhaseCommit.system(bounds as { participants: number });
      const actions = Object.fromEntries(Object.entries(whole.actions).filter(([name]) => name !== lacking));
      return {
        ...whole,
        actions,
        properties: { ...whole.properties, ...whole.extraProperties },
        extraProperties: {},
      };
    },
  });
  expect([violated(without("")), violated(without("hearAbort"))]).toEqual([{}, { settles: false }]);
});

test.each([
  [[1, 2, 3, 4, 3], []],
  [[2, 2, 3, 4, 3], ["starts"]],
  [[1, 3, 3, 4, 3], ["goesOn"]],
  [[1, 2, 3, 3, 3], ["recurs"]],
  [[1, 2, 3, 4, 2], ["stays"]],
])("each kind of liveness property can be violated alone: the jumps %j violate %j", (jumps, broken) => {
  const jumping = model({
    name: "jumping",
    about: "goes from each number to the one that stands there",
    bounds: {},
    system: () =>
      system({ at: range(0, 4) }, ({ action, eventually, leadsTo, infinitelyOften, stable }) => ({
        actions: {
          jump: action(
            {},
            (s) => {
              s.at = jumps[s.at]!;
            },
            { fair: "weak" },
          ),
        },
        properties: {
          starts: eventually((s) => s.at === 1),
          goesOn: leadsTo(
            (s) => s.at === 0,
            (s) => s.at === 2,
          ),
          recurs: infinitelyOften((s) => s.at === 4),
          stays: stable((s) => s.at >= 3),
        },
      })),
  });
  expect(Object.keys(violated(jumping))).toEqual(broken);
});
