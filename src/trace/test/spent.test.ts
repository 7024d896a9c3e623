import { expect, test } from "vitest";
import { explore } from "../../explore/explore.ts";
import { View } from "../../explore/steps/view.ts";
import { instantiate } from "../../model/instance.ts";
import { model, system } from "../../model/model.ts";
import { draftOf, Stage, steps } from "../../model/plain.ts";
import { equal } from "../../schema/equal.ts";
import { range, record } from "../../schema/schema.ts";
import { watchedDraft } from "../watched-draft.ts";

const idle = { initial: () => undefined, explain: () => ({ why: "it moved" }), events: [], print: () => [] };
const instance = instantiate(
  model({
    name: "harmless",
    about: "a fault that changes nothing but its count",
    bounds: {},
    system: () =>
      system({ purse: record({ spent: range(0, 1) }) }, ({ fault, step, refines }) => ({
        actions: {},
        faults: { crash: fault({}, () => {}) },
        properties: { same: step((was, now) => equal(was, now)), idle: refines(idle, (s) => s) },
      })),
  }),
);
const state = instance.root.initial;

test.each<[string, () => unknown]>([
  ["packed", () => new View(instance).draft],
  ["plain", () => draftOf(instance, { state })],
  ["strict", () => new Stage(instance, {}).show(state)],
  ["watched", () => watchedDraft(instance, { state }, {})],
])("A %s draft has the counts of faults, but not among its keys", (_, make) => {
  const s = make() as { readonly spent: { readonly crash: number } };
  const looped: string[] = [];
  for (const name in s) looped.push(name);
  for (const keys of [looped, Object.keys(s), Object.keys({ ...s }), Object.entries(s).map(([name]) => name)])
    expect(keys).toEqual(["purse"]);
  expect(JSON.stringify(s)).toBe('{"purse":{"spent":0}}');
  expect(equal(s, { purse: { spent: 0 } })).toBe(true);
  expect(s.spent.crash).toBe(0);
});

test("A fault that changes no field leaves the state equal for properties, and is still counted", () => {
  expect(explore(instance, { maxBytes: 2 ** 22 })).toMatchObject({ states: 2, violations: [] });
  expect([...steps(instance, state)].map(({ after }) => after)).toEqual([
    { purse: { spent: 0 }, spent: { crash: 1 } },
  ]);
});
