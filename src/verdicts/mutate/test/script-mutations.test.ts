import { expect, test } from "vitest";
import { parseJavaScriptFile } from "../../../base/javascript/parse.ts";
import { describeMutation } from "../mutation.ts";
import { scriptMutations } from "../script-mutations.ts";

function shownOf(files: { readonly [file: string]: string }, steps = ["go"]) {
  const scripts = Object.entries(files).map(([file, text]) => ({
    source: { file, text },
    tree: parseJavaScriptFile(file, text)!,
  }));
  return scriptMutations(scripts, { names: steps, functions: new Set() }).map(describeMutation);
}

test.each([
  ["s.x++;", [""]],
  ["if (s.a) s.x++;", ["if (true) s.x++;", "if (s.a) {}"]],
  ["if (s.a || s.b) return false;", ["if (false || s.b) return false;", "if (s.a || false) return false;"]],
  ["return s.x < 0;", ["return s.x <= 0;", "return s.x >= 0;", "return s.x < 1;"]],
  ["return s.votes >= q;", ["return s.votes > q;", "return s.votes < q;", "return s.votes >= q - 1;"]],
  ['if (s.x > 3) throw new Error("too large");', []],
  ["return s.x as 1 | 2;", []],
])("the script line `%s` gets the expected mutations", (line, mistakes) => {
  const shown = shownOf({ "m.ts": `const actions = { go: action({}, (s) => {\r\n${line}\r\n}) };` });
  expect(shown.map(({ after }) => after)).toEqual(mistakes);
  for (const one of shown) expect(one).toMatchObject({ line: 2, before: line });
});

test("only code that steps depend on is mutated", () => {
  const rules = `
    export const majorityOf = (n: number) => (n >> 1) + n; // changed
    export const rules = {
      grants(s) { s.x++; }, // changed
      shows(s) { s.x++; },
    };`;
  const model = `
    import { majorityOf as half, rules } from "./rules.ts";
    const view = (s) => s.x + 1;
    export default model({
      bounds: { nodes: { default: 3, min: 1, max: 5 } },
      system({ nodes }) {
        const term = range(0, 3);
        const quorum = half(nodes) + 1; // changed
        const quorums = subset(node(nodes), { atLeast: quorum }); // changed
        const step = (s) => { s.x++; }; // changed
        return system({ x: range(0, 9) }, (words) => ({
          actions: {
            go: words.action({ term, quorums }, (s) => (rules.grants(s), step(s))),
            ...(nodes > 7 && { absent: action({}, (s) => { s.x++; }) }),
          },
          faults: { crash: fault({}, (s) => { s.x--; }, // changed
            { budget: 2 }) },
          properties: { small: always((s) => s.x < 5 && rules.shows(s)), view: refines(spec, view) },
        }));
      },
    });`;
  const files = { "rules.ts": rules, "model.ts": model };
  const changed = new Set(shownOf(files, ["go", "crash"]).map(({ before }) => before));
  const marked = `${rules}${model}`.split("\n").filter((line) => line.endsWith("// changed"));
  expect([...changed]).toEqual(marked.map((line) => line.trim()));
});

test("the fields of a class are mutated if steps read them", () => {
  const model = `
    class Replica {
      static window = 2; // changed
      #step = 1; // changed
      width = 80;
      constructor(nodes: number) {
        this.quorum = Math.floor(nodes / 2) + 1; // changed
        this.height = nodes + 1;
      }
      next(votes) { return votes + this.#step; }
    }
    const replica = new Replica(nodes);
    const actions = { go: action({}, (s) => [replica.next(s.votes), replica.quorum, Replica.window]) };`;
  const changed = new Set(shownOf({ "m.ts": model }).map(({ before }) => before));
  const marked = model.split("\n").filter((line) => line.endsWith("// changed"));
  expect([...changed]).toEqual(marked.map((line) => line.trim()));
});

test.each([
  ['import * as rules from "./rules.ts"', "rules.grant(s)", "export function grant(s) { s.x++; }"],
  ['import grant from "./rules.ts"', "grant(s)", "export default function (s) { s.x++; }"],
  ['import grant from "./rules.ts"', "grant(s)", "const own = (s) => { s.x++; }; export default own;"],
])("mutations follow `%s` to the code of another file", (declaration, call, rule) => {
  const shown = shownOf({
    "rules.ts": `${rule}\nexport function other(s) { s.x--; }`,
    "model.ts": `${declaration}; const actions = { go: action({}, (s) => ${call}) };`,
  });
  expect(shown.map(({ before }) => before)).toEqual([rule]);
});

test.each([
  ["a catch parameter hides a function", "try {} catch (grant) { return grant; }", []],
  ["a field of a class is no variable", "return class { grant; };", []],
  ["a hoisted variable hides a function", "{ var grant; } return grant;", []],
  ["a default does not see the body's variables", "return (rule = grant) => { var grant; };", ["s.x++;"]],
])("mutations follow the rules of scope: %s", (_, body, changed) => {
  const code = `function grant(s) {\ns.x++;\n} const actions = { go: action({}, (s) => { ${body} }) };`;
  expect(shownOf({ "m.ts": code }).map(({ before }) => before)).toEqual(changed);
});
