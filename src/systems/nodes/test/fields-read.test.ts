import { expect, test } from "vitest";
import { modelBuilderFunctions } from "../../../modelling/model/vocabulary.ts";
import { fieldsReadBy } from "../fields-read.ts";

test.each([
  ["always((s) => s.nodes.length > 0)", "nodes"],
  ["always(({ nodes }) => nodes.length > 0)", "nodes"],
  ["alwaysEach(2, (s, at) => s.nodes.get(at).term > 0)", "nodes"],
  ["step((was, now) => was.nodes === now.nodes)", "nodes"],
  ["always((s) => s.requests.length > 0)", "requests"],
  ["always(({ nodes, ...rest }) => rest.requests.length > 0)", "nodes *"],
  ["always((s) => [0].every((at, _, __, all = s.network) => all.get(at)))", "network"],
  ["always((s) => { for (const s of [[]]) s.length; return s.nodes.length > 0; })", "nodes"],
  ["always((s) => Boolean(s))", "*"],
  ["always(function (s) { return Boolean.apply(this, arguments); })", "*"],
  ["always((s) => Boolean({ nodes: s }))", "*"],
  ["step((was, now) => was.nodes === now.requests)", "nodes requests"],
  ["leadsTo((s) => s.requests.length > 0, (s) => s.nodes.length > 0)", "nodes requests"],
])("the property %s reads the fields %s", (code, names) => {
  const own = new Function(...Object.keys(modelBuilderFunctions), `return ${code};`)(
    ...Object.values(modelBuilderFunctions),
  );
  expect(fieldsReadBy({ own })).toEqual(new Set(names.split(" ")));
});

test("the fields that a property reads are found even if its functions are inherited", () => {
  const own = Object.create(
    modelBuilderFunctions.leadsTo(
      (s) => (s as { requests: boolean }).requests,
      (s) => (s as { network: boolean }).network,
    ),
  );
  expect(fieldsReadBy({ own })).toEqual(new Set(["requests", "network"]));
});
