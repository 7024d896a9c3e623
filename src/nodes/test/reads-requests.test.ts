import { expect, test } from "vitest";
import { vocabulary } from "../../model/model.ts";
import { mayReadRequests } from "../reads-requests.ts";

test.each([
  ["always((s) => s.nodes.length > 0)", false],
  ["always(({ nodes }) => nodes.length > 0)", false],
  ["alwaysEach(2, (s, at) => s.nodes.get(at).term > 0)", false],
  ["step((was, now) => was.nodes === now.nodes)", false],
  ["always((s) => s.requests.length > 0)", true],
  ["always(({ nodes, ...rest }) => rest.requests.length > 0)", true],
  ["always((s) => Boolean(s))", true],
  ["step((was, now) => was.nodes === now.requests)", true],
  ["leadsTo((s) => s.requests.length > 0, (s) => s.nodes.length > 0)", true],
])("whether %s may read the requests: %s", (code, mayRead) => {
  const own = new Function(...Object.keys(vocabulary), `return ${code};`)(...Object.values(vocabulary));
  expect(mayReadRequests({ own })).toBe(mayRead);
});
