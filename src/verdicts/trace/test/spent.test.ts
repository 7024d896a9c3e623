import { expect, test } from "vitest";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { enabledSteps, plainDraftOf, ReusableDraft } from "../../../modelling/model/plain.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { equal } from "../../../modelling/schema/equal.ts";
import { range, record } from "../../../modelling/schema/schema.ts";
import { explore } from "../../../search/explore/explore.ts";
import { PackedStateView } from "../../../search/explore/steps/packed-view.ts";
import { readTrackingDraft } from "../watched-draft.ts";

const idle = { initial: () => undefined, explain: () => ({ why: "it moved" }), events: [], print: () => [] };
const harmless = model({
  name: "harmless",
  about: "a fault that changes nothing but its count",
  bounds: {},
  system: () =>
    system({ purse: record({ spent: range(0, 1) }) }, ({ fault, step, refines }) => ({
      actions: {},
      faults: { crash: fault({}, () => {}), lose: fault({}, () => {}, { budget: 0 }) },
      properties: { same: step((was, now) => equal(was, now)), idle: refines(idle, (s) => s) },
    })),
});
const instance = instantiate(harmless);
const state = instance.root.initial;

type Counting = { readonly spent: { [fault: string]: number } };

const DRAFTS: [string, (of: Instance) => unknown][] = [
  ["packed", (of) => new PackedStateView(of).draft],
  ["plain", (of) => plainDraftOf(of, { state: of.root.initial })],
  ["strict", (of) => new ReusableDraft(of, {}).show(of.root.initial)],
  ["watched", (of) => readTrackingDraft(of, { state: of.root.initial }, {})],
];

test.each(DRAFTS)("In a %s draft, a fault with a budget of 0 counts 0, and takes no room", (_, make) => {
  const without = instantiate(harmless, {}, { crash: 0 });
  expect(without.root.initial).toEqual({ purse: { spent: 0 } });
  for (const one of [instance, without]) {
    const s = make(one) as Counting;
    expect([s.spent.crash, s.spent.lose, Object.keys(s)]).toEqual([0, 0, ["purse"]]);
    expect(() => Object.assign(s.spent, { lose: 1 })).toThrow("lose");
  }
  expect(() => (make(without) as Counting).spent.loose).toThrow("loose is not a field of spent");
});

test.each(DRAFTS)("A %s draft has the counts of faults, but not among its keys", (_, make) => {
  const s = make(instance) as Counting;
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
  expect([...enabledSteps(instance, state)].map(({ after }) => after)).toEqual([
    { purse: { spent: 0 }, spent: { crash: 1 } },
  ]);
});
