import { expect, test } from "vitest";
import { check } from "../../embed/check.ts";
import type { Model } from "../../model/model.ts";
import { type NodeOptions, nodeModel } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";

const counting = (
  node: Partial<PlainNode<{ ticks: number }>> = {},
  options: Partial<NodeOptions> = {},
): Model =>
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
    ...options,
  });

const wrapped = (base: Model): Model => ({
  ...base,
  system(bounds, budgets) {
    const { account: _, ...rest } = base.system(bounds, budgets);
    return rest;
  },
});

test("a wrapper keeps the assumptions of its nodes", async () => {
  const [own, outer] = [await check(counting()), await check(wrapped(counting()))];
  expect(outer.assumptions).toEqual([expect.stringContaining("a wrapper"), ...own.assumptions!]);
});

test("a wrapper keeps the test of dumps", async () => {
  const { failure } = await check(wrapped(counting({ dump: ({ ticks }) => String(ticks > 0) })));
  expect(failure?.message).toContain("the dump leaves out state");
});

test("a wrapper allows no reduction that its nodes refuse", async () => {
  await expect(check(wrapped(counting()), { reduce: "order" })).rejects.toThrow("black-box");
});

test("a field that a property reads, and that no node shows, is named", async () => {
  const properties: NodeOptions["properties"] = ({ always }) => ({
    early: always((s) => !Object(s.nodes.get(0)).isLate),
  });
  expect((await check(counting({}, { properties }))).assumptions!.join("\n")).toMatch(
    /observations lack.*isLate/,
  );
});
