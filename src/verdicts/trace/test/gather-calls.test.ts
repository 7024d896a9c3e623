import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import { enabledSteps, initialStates, isSameState, type PlainStep } from "../../../modelling/model/plain.ts";
import { runToCompletion } from "../../../search/explore/paths/interruptible.ts";
import { theoremIn } from "../../../systems/language/test/fixtures/client-symmetry.ts";
import { formedProgram, program, withLateRequest } from "../../../systems/language/test/fixtures/programs.ts";
import { groupStepsIntoRows, type SummarizedStep } from "../call-rows.ts";
import { describePath } from "../describe-path.ts";
import { makeCallStepsContiguous } from "../gather-calls.ts";

/** The path that takes the step which each of `choices` picks, as long as it picks one. */
function pathOf<Choice>(
  instance: Instance,
  choices: readonly Choice[],
  pick: (enabled: PlainStep[], choice: Choice) => PlainStep | undefined,
) {
  const first = initialStates(instance)[0]!;
  const taken: PlainStep[] = [];
  for (const choice of choices) {
    const step = pick([...enabledSteps(instance, taken.at(-1)?.after ?? first)], choice);
    if (step === undefined) break;
    taken.push(step);
  }
  return { first, steps: taken };
}

function rowsAfterGathering(objectOfSecond: string, labels: readonly string[]): string[] {
  const instance = instantiate(
    theoremIn(`
      ADO Register { shared v : int := 0; method set(n) { this.v := n; } }
      DApp A(x: Register, y: Register) { var hasFailed : bool := false; proc p() { this.hasFailed := x.set(1)? == FAIL; } proc q() { ${objectOfSecond}.set(2)?; } }
      theorem t: always A true given clients = 2, client 1 p(), client 2 q(), fails = 0;`),
  );
  const path = pathOf(instance, labels, (enabled, text) =>
    enabled.find(({ label }) => label.text.includes(text)),
  );
  expect(path.steps).toHaveLength(labels.length);
  const trace = describePath(
    instance,
    runToCompletion(makeCallStepsContiguous(instance, path, instance.properties[0]![1])),
  );
  return groupStepsIntoRows(trace.steps as readonly SummarizedStep[], { endsRow: () => false }).map(
    ({ first, last, cause }) => `${first}–${last} ${cause}`,
  );
}

test("the steps of calls on different objects come together", () => {
  const labels = [
    "c1: p",
    "c2: q",
    "c1: x.pull",
    "c2: y.pull",
    "c1: x.set",
    "c2: y.set",
    "c2: y.push",
    "c1: x.push",
  ];
  expect(rowsAfterGathering("y", labels)).toEqual(["1–4 p(): x.set(1)", "5–8 q(): y.set(2)"]);
});

test("a call stays in two parts if another pre-empts it in between", () => {
  const labels = [
    "c1: p",
    "c2: q",
    "c1: x.pull",
    "c1: x.set",
    "c2: x.pull",
    "c1: x.push",
    "c2: x.set",
    "c2: x.push",
  ];
  const rows = rowsAfterGathering("x", labels);
  expect(rows).toEqual(["1–3 p(): x.set(1)", "4–7 q(): x.set(2)", "8–8 x.push()"]);
});

test("regrouping a random run's steps by call gives a valid run with the same length and last state", async () => {
  let reordered = 0;
  const source = fc
    .oneof(formedProgram, program)
    .map((text) => withLateRequest(text).replace("A returns", "always A true"));
  const property = fc.property(
    source,
    fc.array(fc.nat(), { minLength: 16, maxLength: 16 }),
    (text, numbers) => {
      const instance = instantiate(theoremIn(text));
      const path = pathOf(instance, numbers, (enabled, number) => enabled[number % enabled.length]);
      const gathered = runToCompletion(makeCallStepsContiguous(instance, path, instance.properties[0]![1]));
      expect(gathered.steps).toHaveLength(path.steps.length);
      expect(gathered.steps.at(-1)?.after).toEqual(path.steps.at(-1)?.after);
      for (const [i, { label, after }] of gathered.steps.entries()) {
        const enabled = [...enabledSteps(instance, gathered.steps[i - 1]?.after ?? path.first)];
        expect(enabled.some((step) => step.label.text === label.text && isSameState(step.after, after))).toBe(
          true,
        );
      }
      if (gathered.steps.some(({ label }, i) => label.text !== path.steps[i]!.label.text)) reordered++;
    },
  );
  await fc.assert(property, { numRuns: 30, seed: 3 });
  expect(reordered).toBeGreaterThan(3);
});

test("the trace line of a late request says so if the request also commits an earlier call", () => {
  const instance = instantiate(
    theoremIn(`
      ADO Counter { shared n : int := 0; method add(k) { this.n := this.n + k; } }
      theorem t: always Counter n < 3 given clients = 2, client 1 add(1), client 2 add(2), late = 1;`),
  );
  const labels = [/c2: add/, /on its way/, /c1: add/, /c1: .*pull\(\) = OK/, /c1: .*\.add/];
  const { first, steps: taken } = pathOf(instance, labels, (enabled, text) =>
    enabled.find(({ label }) => text.test(label.text)),
  );
  const arrivals = [...enabledSteps(instance, taken.at(-1)!.after)].filter(
    ({ label }) => label.action === "arrive",
  );
  const effects = arrivals.map(
    (arrival) => describePath(instance, { first, steps: [...taken, arrival] }).steps.at(-1)!.summary!.effects,
  );
  expect(effects).toEqual([["n: 0 → 2"], ["also commits an earlier call", "n: 0 → 3"]]);
});
