import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import type { Effect } from "../nodes.ts";
import { plainHost } from "./fixtures/plain-host.ts";
import { modelOf, TICKS } from "./fixtures/two-nodes.ts";

describe("a counter that the dump leaves out is found", () => {
  type Counter = { count: number; shown: number };

  async function failureOf(tick: (self: Counter, effects: Effect[]) => unknown, ticks: number) {
    const host = plainHost<Counter>({
      start: () => ({ count: 0, shown: 0 }),
      step: (self, input, effects) => input.kind === "timer" && tick(self, effects),
      observe: () => ({}),
      dump: ({ shown }) => String(shown),
    });
    return (await check(modelOf(host, { ...TICKS, timers: { tick: ticks } }))).failure?.message;
  }

  test.for([2, 3, 4, 9])("if it acts at tick %i, with the shortest histories", async (ticks) => {
    expect(await failureOf((self) => (self.shown = Number(++self.count >= ticks)), ticks)).toMatch(
      `the same dump after [] and after [tick${ticks > 2 ? ` ×${ticks - 1}` : ""}], but then does different things with tick`,
    );
  });

  test("if it wraps around, and acts on every third tick", async () => {
    const tick = (self: Counter, effects: Effect[]) =>
      ++self.count % 3 === 0 && effects.push({ kind: "send", to: 0, message: "third" });
    expect(await failureOf(tick, 3)).toMatch(/leaves out state.*effects\[0\] is missing one time/);
  });

  test("if it acts only at the end of a long run", async () => {
    const host = plainHost<Counter>({
      start: () => ({ count: 0, shown: 0 }),
      step(self, input) {
        if (input.kind !== "timer") return;
        if (input.name === "skip" && self.shown === 0) self.count = self.shown = 1;
        if (input.name === "tick" && ++self.shown === 40 && self.count > 0) throw new Error("too early");
      },
      observe: () => ({}),
      dump: ({ shown }) => String(shown),
    });
    const { failure } = await check(modelOf(host, { nodes: 1, timers: { tick: 40, skip: 1 } }));
    expect(failure?.message).toMatch(/leaves out state/);
  });

  test("if it counts the rounds of a cycle", async () => {
    const tick = (self: Counter) => (self.shown = ++self.count === 8 ? 2 : self.count % 2);
    expect(await failureOf(tick, 8)).toMatch(/leaves out state/);
  });
});

describe("a host that may be nondeterministic", () => {
  function sometimes(period: number) {
    let calls = 0;
    const { run } = plainHost({
      start: () => ({ ticks: 0 }),
      step(self, input, effects) {
        if (input.kind === "timer" && ++self.ticks === 2)
          effects.push({ kind: "send", to: 0, message: ++calls % period === 0 ? "b" : "a" });
      },
      observe: () => ({}),
    });
    return check(modelOf({ run }, { ...TICKS, timers: { tick: 2 } }));
  }

  test("is caught if one run in fifty of one call differs", async () => {
    expect((await sometimes(50)).failure?.message).toMatch(
      /does not do the same twice with tick after \[tick\]: effects\[0\].message is "a" one time and "b"/,
    );
  });

  test("is assumed to be deterministic if no run differs", async () => {
    expect((await sometimes(Infinity)).remarks?.[0]).toMatch(/^assumed: a node does the same/);
  });
});
