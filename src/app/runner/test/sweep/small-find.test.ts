import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { model, range, system } from "../../../../index.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import type { Model } from "../../../../modelling/model/model.ts";
import { runToCompletion } from "../../../../search/explore/paths/interruptible.ts";
import { simulate } from "../../../../search/simulate/simulate.ts";
import { defaultStrategy } from "../../../../search/simulate/strategy.ts";
import { smallRaft } from "../../../../systems/nodes/test/fixtures/small-raft.ts";
import { traceDocumentOfFinding } from "../../../../verdicts/judge/document-finding.ts";
import { judgeSimulation } from "../../../../verdicts/judge/judge-simulation.ts";
import { tracesOf } from "../../../../verdicts/judge/run.ts";
import { assignmentsOfSweepPoint, sweepPointOfAssignments } from "../../../../verdicts/sweep/axes.ts";
import { replay } from "../../../../verdicts/trace/replay.ts";
import type { SweepPlan } from "../../plan/plan.ts";
import { sweepAxesOf } from "../../plan/sweep-plan.ts";
import { SweepViolationStore } from "../../sweep/kept-violations.ts";
import { withSmallBounds } from "../../sweep/small-find.ts";

type Values = { readonly [name: string]: number };

/** The first violating random run at generous bounds, as it was found and as a sweep reports it. */
async function findOf(target: Model, bounds: Values, faults: Values) {
  const instance = instantiate(target, bounds, faults);
  const properties = instance.defaultProperties;
  const simulation = { seed: 1, strategy: defaultStrategy(instance), maxSteps: 100 };
  const result = await simulate(instance, { ...simulation, properties, steps: 100, from: 0, to: 2000 });
  const circumstances = { target: "", repeat: "as found", workers: 1, seconds: 0, properties, simulation };
  const found = runToCompletion(judgeSimulation(instance, result, circumstances));
  const axes = sweepAxesOf(instantiate(target), { bounds: {}, faults: {} });
  const shown = withSmallBounds(found, {
    axes,
    choice: sweepPointOfAssignments(axes, bounds, faults)!,
    instanceAt(choice) {
      const values = assignmentsOfSweepPoint(axes, choice);
      return instantiate(target, values.bounds, values.faults);
    },
  });
  return { found, shown, axes };
}

const counter = model({
  name: "counter",
  about: "fails at 3 after a reset",
  bounds: { top: { default: 1, min: 1, max: 9, about: "the highest count" } },
  system: ({ top }) =>
    system({ count: range(0, top), resets: range(0, 9) }, ({ action, always, fault, sometimes }) => ({
      actions: { count: action({}, (s) => s.count < top && void s.count++) },
      faults: { reset: fault({}, (s) => void s.resets++, { budget: 0 }) },
      properties: {
        fine: always((s) => s.count < 3 || s.resets === 0),
        counts: sometimes((s) => s.count === 1),
        impossible: sometimes((s) => s.count < 0),
      },
    })),
});

test("a random run of a model is reported at the bounds that its trace needs, with its command and without witnesses", async () => {
  const { found, shown } = await findOf(counter, { top: 8 }, { reset: 4 });
  expect(found.simulation!.unseen).not.toEqual([]);
  expect([shown.bounds, shown.faults, shown.repeat]).toEqual([{ top: 3 }, { reset: 1 }, "as found"]);
  expect([shown.properties.map(({ name }) => name), shown.simulation!.unseen]).toEqual([["fine"], []]);
});

test("a kept random run is dropped once it is accepted at the bounds at which it was reported", async () => {
  const { found, shown, axes } = await findOf(counter, { top: 8 }, { reset: 4 });
  const file = join(mkdtempSync(join(tmpdir(), "kept-")), "violations.json");
  const kept = new SweepViolationStore(file, "counter", { axes, reductions: [] } as unknown as SweepPlan);
  const reportedAt = { bounds: shown.bounds, faults: shown.faults };
  kept.add(found, { reportedAt });
  const entry = { target: "counter", id: "fine-0", signature: { property: "fine" }, why: "", ...reportedAt };
  kept.dropKnown([{ ...entry, bounds: { top: 1 } }]);
  expect(kept.all).toHaveLength(1);
  kept.dropKnown([entry]);
  expect(kept.all).toEqual([]);
});

test("a random run of a library is reported with the inputs that it uses, and its trace replays there", async () => {
  const library = smallRaft("commits-alone");
  const { shown } = await findOf(library, { election: 6, request: 5 }, { crash: 4, duplicate: 4 });
  expect({ ...shown.bounds, ...shown.faults }).toMatchObject({
    election: 1,
    request: 1,
    crash: 0,
    duplicate: 0,
  });
  const instance = instantiate(library, shown.bounds, shown.faults);
  const origin = { tool: { name: "muchado", version: "" }, target: "", repeat: "" } as const;
  const document = runToCompletion(
    traceDocumentOfFinding(instance, shown, tracesOf(shown).findings[0]!, origin),
  );
  expect(replay(instance, document)).toMatchObject({ outcome: "fails", difference: null });
});
