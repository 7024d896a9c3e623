/** The solver has the facts of a symbol in all states, also where its code fails or does not run. A false one would prove anything there. */

import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { TranslationCheck } from "../check/translation-check.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { checked, settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

function instanceWith(state: string, body: string) {
  const parts = `actions: { run: action({}, (s) => { ${body} }) }`;
  return instantiate(modelFrom(sourceOf({ state: `owner: id, ${state}`, parts })));
}

const BRANCHING = "base: range(0, 1), isOn: flag()";

const matching = (parent: string, replay = "all.length"): string => `
  const method = { key: 0 };
  const rounds = [{ round: 1, parent: ${parent}, methods: [method] }];
  s.base = matchesBranch(rounds, { where: "", at: { round: 1, index: 1 }, content: 1 }, (all) => ${replay}) === true ? 1 : 2;`;

test.for([
  [
    "a parent is no whole number",
    BRANCHING,
    matching("{ round: s.isOn ? -Infinity : s.base, index: s.base }"),
  ],
  [
    "a set has got a name outside its type",
    `seen: set(oneOf("read", "write"), { capacity: 2 }), last: oneOf("read", "write")`,
    `let last = "read";
    for (const kind of s.seen.add("write").add(s.owner > 0 ? "wrote" : "write")) if (kind !== "read" || last === "read") last = kind;
    s.last = last;`,
  ],
] as const)("the facts of a translation stay true even if %s", ([, state, body]) =>
  withQueries(async (queries) => {
    const instance = instanceWith(state, body);
    const all = new ParameterizedModelTranslation(instance.model, settingOf(instance, queries));
    await all.stateObligations();
    expect(() => new TranslationCheck(all, instance, 4).sampleAt(instance.bounds)).not.toThrow();
  }),
);

test.for([
  ["a parent with a fraction", BRANCHING, matching("{ round: 2, index: s.base / 2 }"), "a whole number"],
  [
    "a change to a method of a branch",
    BRANCHING,
    matching("{ round: 0, index: 0 }", "method.key++"),
    "cannot change",
  ],
  [
    "a boolean as a field's name",
    "votes: record({ true: id, false: id })",
    "s.votes[s.owner > 0] = 0;",
    "a boolean",
  ],
  [
    "a subset of a type that a loop changes",
    "",
    "for (const at of id.values()) majority(node(at + 1));",
    "changes in a loop",
  ],
] as const)("%s is refused", async ([, state, body, message]) => {
  await expect(checked(instanceWith(state, body))).rejects.toThrow(message);
});

test("a oneOf with a name that is no string is refused even if declared outside system()", async () => {
  const source = sourceOf({ state: "kind", parts: "actions: {}" });
  const model = modelFrom(`((kind) => ${source})(oneOf("read", undefined))`);
  await expect(checked(instantiate(model))).rejects.toThrow("needs strings");
});
