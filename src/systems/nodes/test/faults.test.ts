/** The faults `pause` and `fail`, and crashes that lose unsynced writes. Each has a node that they break, and a twin that holds. */

import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { assumptionText } from "../../../base/explanations/assumptions.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { diskAfter, disksAfterCrash } from "../calls/disk.ts";
import { type Effect, type NodeOptions, nodeModel } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";

interface Counter {
  count: number;
  /** What a paused request has read, and its id. No dump shows it. */
  held?: [count: number, id: number];
}

/** One node that answers each request with the next number. */
const counter = (node: Pick<PlainNode<Counter>, "step" | "points">, options: Partial<NodeOptions>): Model =>
  nodeModel({
    name: "counter",
    about: "numbers that are given out once",
    nodes: 1,
    request: 2,
    requests: () => [["next"]],
    object: { initial: 0, apply: (count) => [Number(count) + 1, Number(count) + 1], key: String },
    without: ["refines-ado"],
    host: plainHost<Counter>({
      start: ({ stored }) => ({ count: Number(stored.count ?? 0) }),
      observe: () => ({}),
      dump: ({ count }) => String(count),
      ...node,
    }),
    ...options,
  });

const write = (count: number): Effect => ({ kind: "store", values: { count }, unsynced: true });
const SYNC: Effect = { kind: "sync" };

const linesOf = ({ properties }: Run): string[] =>
  properties
    .filter(({ verdict }) => verdict === "violated")
    .flatMap(({ trace }) => trace?.steps ?? [])
    .map(({ summary }) => `${summary?.cause}: ${summary?.effects.join("; ")}`);

async function violationInRandomRuns(model: Model) {
  const instance = instantiate(model);
  const options = { strategy: "mixed", steps: 40, seed: 1, from: 0, to: 2000 } as const;
  return (await simulate(instance, { ...options, properties: instance.defaultProperties })).violation;
}

describe("a crash", () => {
  const writing = (order: string): Model =>
    counter(
      {
        step(self, input, effects) {
          if (input.kind !== "request") return;
          const answer: Effect = { kind: "answer", id: input.id, result: ++self.count };
          const named = { write: write(self.count), sync: SYNC, answer };
          effects.push(...order.split(" ").map((name) => named[name as "write"]));
        },
      },
      { faults: { crash: 1 } },
    );

  test("loses a write that was not synced, and the trace says so", async () => {
    expect(linesOf(await check(writing("write answer")))).toEqual([
      "next() from c1: writes count without a sync; answers 1 to c1",
      "crash: loses its last unsynced write",
      "next() from c2: writes count without a sync; answers 1 to c2",
    ]);
  });

  test("can come between an answer and a sync", async () => {
    expect((await check(writing("write answer sync"))).verdict).toBe("violated");
  });

  test("keeps a write that was synced, and the verdict says in what order writes are lost", async () => {
    const { verdict, remarks } = await check(writing("write sync answer"));
    expect(verdict).toBe("holds");
    expect(remarks?.join()).toContain(assumptionText("ordered-writes"));
  });

  test("loses writes in random runs too", async () => {
    expect(await violationInRandomRuns(writing("write answer"))).toBeDefined();
  });

  test.for<[Effect[], number[]]>([
    [
      [write(1), write(2)],
      [2, 1, 0],
    ],
    [
      [write(1), SYNC, write(2)],
      [2, 1],
    ],
    [[write(1), { kind: "store", values: { other: 1 } }], [1]],
    [
      [write(1), write(0), write(1), write(1)],
      [1, 0],
    ],
  ])("leaves, after %j, one of the counts %j", ([effects, counts]) => {
    expect(disksAfterCrash(diskAfter({ stored: { count: 0 } }, effects)).map(({ count }) => count)).toEqual(
      counts,
    );
  });
});

describe("the fault `fail`", () => {
  const storing = (heedsErrors: boolean, options: Partial<NodeOptions> = {}): Model =>
    counter(
      {
        points: () => ({ fail: ["count"] }),
        step(self, input, effects) {
          if (input.kind !== "request" || (input.fault && heedsErrors)) return;
          self.count++;
          if (!input.fault) effects.push({ kind: "store", values: { count: self.count } });
          effects.push({ kind: "answer", id: input.id, result: self.count });
        },
      },
      { faults: { crash: 1, fail: 1 }, ...options },
    );

  test("catches a node that ignores the error of a write", async () => {
    expect(linesOf(await check(storing(false)))[0]).toBe(
      "next() from c1: gets an error from count; answers 1 to c1",
    );
    expect(await violationInRandomRuns(storing(false))).toBeDefined();
  });

  test("passes a node that handles the error, and a careless one only if no write fails", async () => {
    expect((await check(storing(true))).verdict).toBe("holds");
    expect((await check(storing(false), { faults: { fail: 0 } })).verdict).toBe("holds");
  });

  test("leaves its name free for a timer in a harness that does not use the fault", async () => {
    const model = storing(true, { timers: { fail: 1 }, faults: {} });
    expect((await check(model)).properties.filter(({ verdict }) => verdict === "violated")).toEqual([]);
    await expect(check(model, { faults: { fail: 1 } })).rejects.toThrow("the fault fail has an action fail");
  });

  test("makes a check vacuous if the harness has no point that can fail", async () => {
    const run = await check(counter({ step: () => {} }, { faults: { fail: 1 } }));
    expect(run.vacuous?.join()).toContain("no call has a point for the fault fail");
  });
});

describe("the fault `pause`", () => {
  const racing = (readsAgain: boolean): Model =>
    counter(
      {
        points: (_, { kind }) => (kind === "request" ? { pause: ["increment"] } : {}),
        step(self, input, effects) {
          const [count, id] = input.kind === "request" ? [self.count, input.id] : self.held!;
          if (input.fault) return void Object.assign(self, { held: [count, id] });
          self.count = (readsAgain ? self.count : count) + 1;
          effects.push({ kind: "answer", id, result: self.count });
        },
      },
      { faults: { pause: 1 } },
    );

  test.for([0, 1])(
    "finds a lost update with %i deviations, although no dump shows the paused thread",
    async (deviations) => {
      expect(linesOf(await check(racing(false), { bounds: { deviations } }))).toEqual([
        "next() from c1: pauses at increment",
        "next() from c2: answers 1 to c2",
        "resume at increment: answers 1 to c1",
      ]);
    },
  );

  test("finds a lost update in random runs", async () => {
    expect(await violationInRandomRuns(racing(false))).toBeDefined();
  });

  test("passes a node that reads again; one that does not passes only if nothing pauses", async () => {
    expect((await check(racing(true))).verdict).toBe("holds");
    expect((await check(racing(false), { faults: { pause: 0 } })).verdict).toBe("holds");
  });
});
