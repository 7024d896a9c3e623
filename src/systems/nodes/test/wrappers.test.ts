import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { nodeModel } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";

const counting = (node: Partial<PlainNode<{ ticks: number }>> = {}): Model =>
  nodeModel({
    name: "counting",
    about: "",
    nodes: 2,
    timers: { tick: 3 },
    without: ["refines-ado"],
    host: plainHost({
      start: () => ({ ticks: 0 }),
      step: (self) => void self.ticks++,
      observe: ({ ticks }) => ({ term: Math.floor(ticks / 3) }),
      ...node,
    }),
  });

const wrapped = (base: Model): Model => ({
  ...base,
  system(bounds, budgets) {
    const { account: _, ...rest } = base.system(bounds, budgets);
    return rest;
  },
});

test("a model that wraps a node model keeps the assumptions of its nodes", async () => {
  const own = await check(counting());
  const outer = await check(wrapped(counting()));
  expect(outer.assumptions).toEqual(
    expect.arrayContaining([expect.stringContaining("a wrapper"), ...own.assumptions!]),
  );
});

test("wrapping a node model still detects a dump that leaves out state", async () => {
  const { failure } = await check(wrapped(counting({ dump: ({ ticks }) => String(ticks > 0) })));
  expect(failure?.message).toContain("the dump leaves out state");
});

test("wrapping a node model does not allow the `order` reduction, which black-box nodes refuse", async () => {
  await expect(check(wrapped(counting()), { reduce: "order" })).rejects.toThrow("black-box");
});

test("a wrapper that mutates the actions of a node model in place gets an error", async () => {
  const base = counting();
  const system: Model["system"] = (bounds, budgets) => {
    const made = base.system(bounds, budgets);
    Object.assign(made.actions, { tick: { parameters: {}, body: () => false } });
    return made;
  };
  expect((await check({ ...base, system })).failure?.message).toContain("in place");
});
