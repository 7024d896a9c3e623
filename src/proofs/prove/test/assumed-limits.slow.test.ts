/** A claim may have other limits of the translation after a step than before one. No hypothesis may take them for granted. */

import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { TranslationCheck } from "../check/translation-check.ts";
import { QUICK_STRATEGIES } from "../solver/strategies.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

const openIn = (parts: Parameters<typeof sourceOf>[0]): Promise<string[]> =>
  withQueries(async (queries) => {
    const instance = instantiate(modelFrom(sourceOf(parts)));
    const all = new ParameterizedModelTranslation(instance.model, settingOf(instance, queries));
    await all.stateObligations();
    const check = new TranslationCheck(all, instance, 0.1);
    check.sampleAt(instance.bounds);
    expect(check.uncompared).toEqual([]);
    await all.tryOpen(QUICK_STRATEGIES);
    return all.open.map(({ name }) => name);
  });

test.for([
  ["small", "properties: { small: always((s) => half(s) % 3 < 2) }"],
  ["any/view", "properties: { any: refines(any, half) }"],
])("a fraction in %s is not assumed away", async ([name, claims]) => {
  const open = await openIn({
    before: `const half = (s) => (s.at > 0 ? s.at / 2 : 0);
      const any = { initial() {}, explain: () => ({ events: [] }), events: [], print: () => [] };`,
    state: "owner: id, at: range(0, 2)",
    parts: `actions: { jump: action({}, (s) => void (s.at = 2)), back: action({}, (s) => void (s.at = 0)) },
      ${claims}`,
  });
  expect(open).toEqual([`jump keeps ${name} without an error`]);
});

test.for([
  "[7, 8].slice(0, end).length > 0",
  "[7, 8].indexOf(8, end) > 0",
  "new Set(end === undefined ? end : [end]).size < 2",
  "subset(range(0, 1), { atMost: end }).values().length > 1",
])("a state in which end is undefined is not assumed away by %s", async (test) => {
  const open = await openIn({
    before: `const passes = (end) => ${test};`,
    state: "owner: id, end: option(range(1, 1)), isLost: flag()",
    parts: `actions: { use: action({}, (s) => void (s.isLost = s.end === null)) },
      invariant: { passes: (s) => passes(s.end === null ? undefined : 1) }, properties: { kept: always((s) => !s.isLost) }`,
  });
  expect(open).toEqual(["use keeps kept"]);
});

test("a corollary that the translation cannot read after a step does not hide a broken property", async () => {
  const open = await openIn({
    before:
      "const top = (length) => Array.from({ length }, (_, i) => i).toSorted((a, b) => [1, 0, -1][a - b + 1])[0] ?? -1;",
    state: "count: range(0, 2)",
    parts: `actions: { set: action({ to: id }, (s, { to }) => to <= 2 && void (s.count = to)) },
      invariant: { natural: (s) => s.count >= 0, last: (s) => top(s.count) === s.count - 1 },
      restsOn: { last: ["natural'"] }, properties: { few: always((s) => s.count < 2) }`,
  });
  expect(open).toEqual(["set keeps few"]);
});

test("conjuncts that walk up a tree and sort a set are proved", async () => {
  const open = await openIn({
    before: "const rootOf = (s) => { let at = s.leaf; while (at > 0) at = s.parents.get(at); return at; };",
    state: "leaf: id, parents: array(id, id), linked: set(id)",
    parts: `actions: { link: action({ at: id, to: id }, (s, { at, to }) => {
        if (to >= at) return false;
        s.parents.set(at, to); s.linked.add(at); s.leaf = at;
      }) },
      invariant: {
        falls: (s) => s.parents.every((parent, at) => at === 0 || parent < at),
        rooted: (s) => rootOf(s) <= 0,
        inner: (s) => s.linked.values().toSorted((a, b) => b - a).every((at) => at > 0),
      },
      properties: { fine: always(() => true) }`,
  });
  expect(open).toEqual([]);
});
