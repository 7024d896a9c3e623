import { describe, expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { sourceOf } from "../../prove/test/fixtures/false-models.ts";
import { modelFrom } from "../../prove/test/fixtures/random-program.ts";
import { OPTIONS } from "../../prove/test/fixtures/solver.ts";
import { evenSteps, LATE_DEFECT, LENGTHS, NOTES, RING } from "./fixtures/models.ts";

const inferred = (source: string, options = {}) =>
  prove(modelFrom(source), { ...OPTIONS, infer: true, ...options });

describe("inference", () => {
  test.runIf(isLong)(
    "proves a ring with a token, and a seed gives the same conjuncts, even if a bound is named like the state",
    async () => {
      const renamed = RING.replace("{ nodes: {", "{ s: {").replace(
        "{ nodes } = bounds",
        "{ s: nodes } = bounds",
      );
      const [first, second] = [await inferred(RING, { seed: 3 }), await inferred(renamed, { seed: 3 })];
      expect(first).toMatchObject({ verdict: "proved", inferred: { areProved: true } });
      expect(first.conjuncts).toEqual(first.inferred!.conjuncts.map(({ name }) => name));
      expect(JSON.stringify(second.inferred).replaceAll("_s", "nodes")).toBe(JSON.stringify(first.inferred));
    },
  );

  test("reports a counterexample and the proved conjuncts when stuck, and succeeds with a hint", async () => {
    const stuck = await inferred(evenSteps());
    expect(stuck).toMatchObject({
      verdict: "not inductive",
      counterexample: { obligation: "look keeps even" },
      inferred: { areProved: true },
    });
    expect(String(stuck)).toMatch(
      /Inference found nothing[\s\S]*proved by themselves:[\s\S]*s.steps >= s.copy/,
    );
    const hinted = await inferred(
      evenSteps("isEven: { of: [range(0, 4 * nodes)], value: (_, n) => n % 2 === 0 }"),
    );
    expect(hinted.verdict).toBe("proved");
    expect(String(hinted)).toContain("isEven(s, s.steps)");
  });

  test("does not check a step property on a first state paired with itself", async () => {
    const parts = `actions: { tick: action({}, (s) => s.a < nodes && void (s.b = ++s.a)) },
      properties: { grows: step((was, now) => now.b > was.b) }`;
    const source = sourceOf({ state: "a: range(0, nodes), b: range(0, nodes)", parts });
    expect((await inferred(source)).verdict).toBe("proved");
  });

  test("infers a limit on the length of a list, which no small size shows", async () => {
    const result = await inferred(LENGTHS);
    expect(result.verdict).toBe("proved");
    expect(String(result)).toContain("s.log.length <= nodes");
  });

  test("infers that a guard keeps a field below the end of its type", async () => {
    const parts = `properties: { fine: always((s) => s.until <= s.now + 2) }, actions: {
      tick: action({}, (s) => { if (s.now >= nodes) return false; s.now++; }),
      grant: action({}, (s) => { s.until = s.now + 2; }) }`;
    const result = await inferred(
      sourceOf({ state: "now: range(0, nodes + 2), until: range(0, nodes + 2)", parts }),
    );
    expect(result.verdict).toBe("proved");
    expect(result.inferred!.conjuncts).toMatchObject([{ code: expect.stringContaining("s.now <= nodes") }]);
  });

  test("proves a refinement of the ADO by inferring that stored values match the ADO's branches", async () => {
    const result = await inferred(NOTES);
    expect(result.verdict).toBe("proved");
    expect(String(result)).toContain("content: note.color");
  });

  test("gives a trace for a model that is violated", async () => {
    const { verdict, violation } = await inferred(LATE_DEFECT);
    expect([verdict, violation!.name, violation!.bounds, violation!.trace!.steps.length]).toEqual([
      "violated",
      "open",
      { nodes: 3 },
      16,
    ]);
  });

  test("looks for a violation at larger sizes before it gives up", async () => {
    const { violation } = await inferred(evenSteps().replace("+= 2", "+= nodes === 6 ? 1 : 2"));
    expect(violation).toMatchObject({ name: "even", bounds: { nodes: 6 } });
  });

  test.for([
    ["isEven: (s) => true", "hint isEven needs types and a function"],
    ["isEven: { value: (s, n) => n > 0 }", "a value for each type in of"],
    ["half: { value: (s) => s.steps }", "hint half answers"],
  ] as const)("names the mistake in the hint %s", async ([hint, message]) => {
    expect(await inferred(evenSteps(hint)).then(String, String)).toContain(message);
  });
});

test("a proof that is not inductive suggests a conjunct that excludes its counterexample", async () => {
  const { guess, counterexample } = await prove(modelFrom(RING), OPTIONS);
  const source = RING.replace("properties:", `invariant: { ${guess!.name}: ${guess!.code} }, properties:`);
  const next = await prove(modelFrom(source), OPTIONS);
  expect(next.verdict).toBe("not inductive");
  expect(next.counterexample!.trace.first).not.toEqual(counterexample!.trace.first);
});
