import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { proofScopeOfModel } from "../../prove/stages/scope.ts";
import { sourceOf } from "../../prove/test/fixtures/false-models.ts";
import { modelFrom } from "../../prove/test/fixtures/random-program.ts";
import { adoRefinementOf } from "../language/refinement.ts";

test.for([
  ["a bound", "", "(all) => all.length + nodes", 7],
  [
    "a number that depends on a bound",
    "const most = Math.max(3, 2 * nodes);",
    "all => ({ most })",
    { most: 10 },
  ],
  [
    "a method",
    "const rules = { first: 1, add(a, b = 0) { return a + b; } };",
    "(all) => all.reduce(rules.add, rules.first)",
    8,
  ],
  [
    "a table",
    "const table = [{ key: 3, of: () => nodes }];",
    "([one]) => table.find(({ key }) => key === one).of()",
    5,
  ],
  [
    "a name that an inner function hides",
    "const factor = 2;",
    "(all) => all.map((factor) => factor + 1)[0] * factor",
    8,
  ],
  [
    "a number whose name an earlier block has too",
    "{ const most = 1; } let read; { const most = 2 * nodes; read = () => most; }",
    "() => read()",
    10,
  ],
  ["a recursion", "function view(n) { return n && n + view(n - 1); }", "(all) => view(all[1])", 10],
] as const)("a replay with %s is copied correctly to other bounds", ([, before, result, expected]) => {
  const model = modelFrom(
    sourceOf({
      before,
      state: "owner: id",
      parts: `actions: { stay: action({}, () => {}) },
        properties: { ado: refines(adoSpecification({ result: ${result} }), () => ({ rounds: [], answers: [] })) }`,
    }),
  );
  const instance = instantiate(model);
  const refinement = adoRefinementOf(instance, proofScopeOfModel(instance, ["ado"], {}))!;
  expect(refinement.at(instantiate(model, { nodes: 5 })).replay([3, 4])).toEqual(expected);
});
