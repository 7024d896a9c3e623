import { describe, expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { checked } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";

const USUAL = {
  guard: "",
  domain: "id",
  property: "(was, now) => !equal(was, now) || Object.keys(now).length === 1",
  fields: "owners: set(node(nodes))",
  after: "init: (s) => s.owners.add(0), move: (s, { to }) => { s.owners.add(to); return false; }",
};

function recorded(changes: Partial<typeof USUAL> = {}) {
  const { guard, domain, property, fields, after } = { ...USUAL, ...changes };
  const model = sourceOf({
    state: "owner: id",
    parts: `actions: { move: action({ to: ${domain} }, (s, { to }) => { if (to === s.owner) return false; ${guard} s.owner = to; }) },
      properties: { alone: step(${property}) }`,
  });
  return modelFrom(`withHistory(${model}, ({ nodes }, system) => ({
    fields: { ${fields} }, after: { ${after} }, invariant: { noted: (s) => s.owners.has(s.owner) && Object.keys(s).length === 1 },
  }))`);
}

describe("the history of a proof", () => {
  test("is updated by each step without changing the model's behaviour, so the proof succeeds", async () => {
    expect(await prove(recorded(), OPTIONS)).toMatchObject({ verdict: "proved", conjuncts: ["noted"] });
  });

  test("is included in the search, which reports a violated conjunct about the history", async () => {
    const result = await prove(recorded({ after: "init: (s) => s.owners.add(0)" }), OPTIONS);
    expect(result).toMatchObject({ verdict: "violated", violation: { name: "noted" } });
  });

  test.for([
    [{ guard: "if (s.owners.has(to)) return false;" }, "owners is not a field of the state"],
    [{ domain: "where(id, (s, to) => !s.owners.has(to))" }, "owners is not a field of the state"],
    [{ property: "(_, now) => now.owners.size > 0" }, "owners is not a field of the state"],
    [
      { after: "move: (s) => { if (nodes > 50) s.owner = 0; }" },
      "this writes to owner, a field of the model",
    ],
    [{ fields: "owner: flag()" }, "has a field owner already"],
    [{ fields: "owners: volatile(set(node(nodes)))" }, "history cannot be volatile"],
    [{ after: "...void (system.actions.move = { ...system.actions.move })" }, "outside the state"],
    [{ after: "mov() {}" }, "mov is listed under after, but is not an action"],
  ] as const)("is refused with %j", async ([changes, message]) => {
    await expect(async () => checked(instantiate(recorded(changes)))).rejects.toThrow(message);
  });

  test.for([
    "system: () => built",
    "system: (bounds) => system({ inner: full.system(bounds).state }, ({ action }) => ({ actions: { idle: action({}, () => {}) } }))",
  ])("is refused where the model has %s", async (system) => {
    const own = sourceOf({ state: "owner: id", parts: "actions: { idle: action({}, () => {}) }" });
    const model = modelFrom(`(() => {
      const full = withHistory(${own}, () => ({ fields: { tick: flag() }, after: {} }));
      const built = full.system({ nodes: 2 });
      return model({ ...full, ${system} });
    })()`);
    await expect(async () => checked(instantiate(model))).rejects.toThrow("apply withHistory last");
  });
});
