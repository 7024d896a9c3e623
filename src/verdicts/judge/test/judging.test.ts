import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { Interrupted, runUntilAborted } from "../../../search/explore/paths/interruptible.ts";
import { longWay } from "../../../search/explore/test/fixtures/long-way.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import { judge, judgeInterruptibly } from "../judge.ts";
import { judgeSimulation } from "../judge-simulation.ts";

const circumstances = {
  target: "",
  workers: 1,
  seconds: 0,
  repeat: "",
  properties: ["short", "still", "far"],
};

describe("a trace of thousands of steps", () => {
  test("is shown whole, and its states share what did not change", () => {
    const instance = instantiate(longWay, { steps: 2000 });
    const run = judge(instance, explore(instance), circumstances);
    expect(run.properties.map(({ name, trace }) => [name, trace?.steps.length])).toEqual([
      ["short", 2000],
      ["still", 2000],
      ["far", 1999],
    ]);
    const [before, after] = run.properties[0]!.trace!.steps.slice(-2);
    expect(after!.changes).toEqual(["count: 1999 → 2000", "sent.app: + app{i: 2000}"]);
    type Sent = { readonly sent: { readonly app: readonly object[] } };
    expect((after!.state as Sent).sent.app[0]).toBe((before!.state as Sent).sent.app[0]);
  });

  test("can be interrupted while it is built, and the result keeps the verdicts and each trace's length", () => {
    const instance = instantiate(longWay, { steps: 40 });
    const explored = explore(instance);
    for (const [begun, reason, limit] of [
      [0, "time", "time"],
      [55, "interrupted", "interrupted"],
    ] as const) {
      const work = judgeInterruptibly(instance, explored, circumstances);
      let next = work.next();
      for (let i = 0; i < begun; i++) next = work.next();
      while (!next.done) next = work.throw(new Interrupted(reason));
      expect(next.value).toMatchObject({ verdict: "violated", limit, failure: null });
      expect(next.value.properties).toMatchObject([
        { verdict: "violated", why: "it came to its end", trace: null, missingSteps: 40 },
        { verdict: "violated", why: "the property does not hold", trace: null, missingSteps: 40 },
        { verdict: "holds", why: null, trace: null, missingSteps: 39 },
      ]);
    }
  });

  test("from a simulation keeps its reason when it is interrupted", async () => {
    const instance = instantiate(longWay, { steps: 40 });
    const properties = ["short"];
    const simulation = { seed: 1, strategy: "mixed", maxSteps: 100 } as const;
    const result = await simulate(instance, { ...simulation, properties, steps: 100, from: 0, to: 1 });
    const work = judgeSimulation(instance, result, { ...circumstances, properties, simulation });
    let next = work.next();
    while (!next.done) next = work.throw(new Interrupted("time"));
    expect(next.value.properties).toMatchObject([
      { why: "it came to its end", trace: null, missingSteps: 40 },
    ]);
  });

  test("is built without blocking the event loop, until a signal is aborted", async () => {
    const controller = new AbortController();
    const endless = function* (): Generator<void, void, void> {
      for (;;) yield;
    };
    setTimeout(() => controller.abort("time"), 1);
    await expect(runUntilAborted(endless(), controller.signal)).rejects.toMatchObject({ limit: "time" });
  });
});
