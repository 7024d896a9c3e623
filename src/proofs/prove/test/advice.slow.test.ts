import { describe, expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { proofReportLines } from "../../../reports/runs/proof-text.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { isLong } from "../../../test/fixtures/tiers.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { PLAIN_STRATEGY } from "../solver/strategies.ts";
import { unprovedObligationAdvice } from "../stages/advice.ts";
import { translateModelForProof } from "../stages/all-sizes.ts";
import { SmallInstanceInduction } from "../stages/small-size.ts";
import type { Obligation } from "../system/obligations.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS, withQueries } from "./fixtures/solver.ts";

/** The last obligation of the action `act`. */
function lastOf(state: string, parts: string) {
  const instance = instantiate(modelFrom(sourceOf({ state, parts })));
  const obligation = translateModelForProof(instance.model, settingOf(instance))
    .obligations.ofStep("act", [])
    .at(-1)!;
  return { instance, obligation };
}

const POINTERS = "next: array(id, id), other: array(id, id), isUp: array(id, flag()), isBad: flag()";
const LOOK = `properties: { down: always((s) => !s.isBad) },
  actions: { act: action({ at: id }, (s, { at }) => void (s.isBad = s.isUp.get(at))) }`;

describe("an open obligation", () => {
  test("gets advice that names the conjunct which the solver instantiates most", async () => {
    const { obligation } = lastOf(
      POINTERS,
      `${LOOK}, invariant: {
        small: (s) => s.other.get(0) >= 0,
        grows: (s) => id.values().every((n) => !s.isUp.get(n) || id.values().some((m) => m > n && s.isUp.get(m)) && id.values().some((m) => m < n && s.isUp.get(m))),
      }`,
    );
    const advice = await withQueries((queries) => unprovedObligationAdvice(obligation, [], queries));
    expect(advice).toEqual([
      expect.stringMatching(/^the solver instantiates grows most, \d+ times: .*restsOn/),
    ]);
  });

  test("gets no advice about conjuncts if it has no hypotheses", async () => {
    const { obligation } = lastOf(POINTERS, LOOK);
    const adviceWith = (hypotheses: typeof obligation.hypotheses) =>
      withQueries((queries) => unprovedObligationAdvice({ ...obligation, hypotheses }, [], queries));
    expect(await adviceWith(obligation.hypotheses)).toEqual([
      expect.stringMatching(/^the solver stops early/),
    ]);
    expect(await adviceWith([])).toEqual([]);
  });

  test.runIf(isLong)("is printed in the verdict together with its advice", async () => {
    const parts = `${LOOK}, restsOn: { down: ["grows'"] }, invariant: {
      grows: (s) => id.values().every((n) => !s.isUp.get(n) || (s.isUp.get(s.next.get(n)) && s.next.get(n) > n)),
    }`;
    const result = await prove(modelFrom(sourceOf({ state: POINTERS, parts })), OPTIONS);
    expect(result.open).toMatchObject([
      {
        name: "act keeps down",
        advice: [expect.stringMatching(/^cannot show that down follows/), expect.any(String)],
      },
    ]);
    expect(String(result)).toContain(`- act keeps down\n      ${result.open[0]!.advice[0]}`);
    expect(result.soughtUpTo).toEqual({ nodes: 8 });
  });

  test("gets advice that names the conjunct which restsOn hides from it", async () => {
    const { instance, obligation } = lastOf(
      "a: id, b: id, c: id, d: id",
      `actions: { act: action({}, (s) => void (s.c = s.b)) }, restsOn: { c: ["a"] },
        invariant: { a: (s) => s.a === 0, b: (s) => s.b === 0, d: (s) => s.d === 1, c: (s) => s.c === 0 }`,
    );
    const lacking = await withQueries((queries) => {
      const setting = { ...settingOf(instance, queries), unlimited: [], maxSteps: Infinity };
      return new SmallInstanceInduction(instance, setting).missingHypotheses(
        obligation,
        PLAIN_STRATEGY.steps,
      );
    });
    expect(lacking).toEqual(["b"]);
  });
});

test("a failed proof suggests a real defect, and bounds to check, if quorums break from 9 nodes on", async () => {
  const source = sourceOf({
    before: `const quorum = Math.floor(nodes / 2) + 1 - Math.floor(nodes / 9);
      const isBacked = (s, at) => s.vote.values().filter((to) => to === at).length >= quorum;`,
    state: "vote: array(id, option(id)), leads: set(id)",
    parts: `actions: {
        vote: action({ by: id, to: id }, (s, { by, to }) => s.vote.get(by) === null && void s.vote.set(by, to)),
        win: action({ at: id }, (s, { at }) => isBacked(s, at) && void s.leads.add(at)),
      },
      properties: { single: always((s) => s.leads.every((a) => s.leads.every((b) => a === b))) },
      invariant: { backed: (s) => s.leads.every((at) => isBacked(s, at)) }`,
  });
  const proof = await prove(modelFrom(source), OPTIONS);
  const lines = proofReportLines({ bounds: { nodes: 2 } } as unknown as Run, proof, {
    width: undefined,
    paint: createTerminalStyler(false),
  });
  expect(proof.verdict).toBe("not inductive");
  expect(lines).toContainEqual(expect.stringMatching(/it may be a real defect.*--bound nodes=(9|11) /));
});

test("an init that fails only at a larger size is named with that size", async () => {
  const parts = `init: action({ at: id }, (s, { at }) => void (s.count = at)), actions: { idle: action({}, () => {}) },
    properties: { low: always((s) => s.count < 3) }`;
  const { failure } = await prove(modelFrom(sourceOf({ state: "count: range(0, 2)", parts })), OPTIONS);
  expect(failure?.message).toMatch(/at nodes=4, init\(at: n4\) threw OutOfRange/);
});

test("the search for a bad first state ends where init has billions of choices", async () => {
  const instance = instantiate(
    modelFrom(
      sourceOf({
        state: "owner: id",
        parts: `init: action({ a: range(0, 999), b: range(0, 999), c: range(0, 999) }, () => false),
          actions: { idle: action({}, () => {}) }, properties: { fine: always(() => true) }`,
      }),
    ),
  );
  const size = new SmallInstanceInduction(instance, {
    ...settingOf(instance),
    unlimited: [],
    maxSteps: Infinity,
  });
  expect(await size.refuteObligations([{ name: "init" } as Obligation], 0)).toBeUndefined();
});
