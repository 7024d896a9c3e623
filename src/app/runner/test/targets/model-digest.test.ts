import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { attachForeignCodeDigest } from "../../../../modelling/model/foreign-code.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { loadModel } from "../../../../modelling/model/load.ts";
import { theoremsOf } from "../../../../systems/language/load.ts";
import { folder } from "../../../cli/test/fixtures/command.ts";
import { modelDigest, moduleDigest } from "../../targets/model-digest.ts";

const program = `
ADO R { shared v : int := 0; method set(n) { this.v := n; } }
theorem few: never R v == 2 given clients = 1, each set(1), times = 2;
`;

async function digestOf(text: string, imported = ""): Promise<string> {
  const read = theoremsOf("a.ado", text, undefined, undefined, () => imported);
  if ("errors" in read) throw new Error("the program has errors");
  return moduleDigest(read.entries[0]!.origin);
}

test.each([
  ["has a comment more", `// A remark.\n${program}`, true],
  ["has the line endings of Windows", program.replaceAll("\n", "\r\n"), true],
  ["is laid out in another way", program.replace("{ this", "{\n\n  this"), true],
  [
    "has another theorem as well",
    `${program}theorem more: never R v == 3 given clients = 1, each set(1), times = 2;`,
    true,
  ],
  ["does something else", program.replace(":= n", ":= n + 1"), false],
  ["promises something else", program.replace("v == 2", "v == 3"), false],
])("the digest of a theorem whose program %s changes only if the meaning does", async (_, text, isSame) => {
  expect((await digestOf(text)) === (await digestOf(program))).toBe(isSame);
});

test("a program's digest covers imported code as if it stood in the program, whatever its file", async () => {
  const [, object, theorem] = program.split("\n");
  const digests = [
    digestOf(program),
    digestOf(`import "r.ado"; ${theorem}`, object),
    digestOf(`import "b/s.ado"; ${theorem}`, `// Moved.\n${object}`),
    digestOf(`import "r.ado"; ${theorem}`, object!.replace(":= 0", ":= 1")),
  ];
  const [whole, ...others] = await Promise.all(digests);
  expect(others.map((digest) => digest === whole)).toEqual([true, true, false]);
});

test("a digest covers compiled code, and a model without any has the digest of its module", async () => {
  const read = theoremsOf("a.ado", program);
  if ("errors" in read) throw new Error("the program has errors");
  const { origin } = read.entries[0]!;
  const instance = instantiate(await loadModel(origin));
  const digests = [await modelDigest(origin, instance)];
  for (const code of ["one", "another"]) {
    attachForeignCodeDigest(instance.root, code);
    digests.push(await modelDigest(origin, instance));
  }
  expect(digests[0]).toBe(await moduleDigest(origin));
  expect(new Set(digests).size).toBe(3);
});

test("a digest covers the user's own code even if it is imported by a name and not by a path", async () => {
  const digests = [1, 1, 2].map((top) => {
    const cwd = folder({
      "package.json": JSON.stringify({ type: "module", imports: { "#limits": "./limits.js" } }),
      "limits.js": `export const top = ${top};`,
      "model.js": 'export { top } from "#limits";',
    });
    return moduleDigest({ module: pathToFileURL(join(cwd, "model.js")).href, export: "top" });
  });
  const [first, ...others] = await Promise.all(digests);
  expect(others.map((digest) => digest === first)).toEqual([true, false]);
});

const MODULE = `import { range } from "muchado";
import { top } from "./limits.ts";
export default (s: { n: number }) => {
  return s.n < top ? [range(0, 2), "a", /a/g, null] : false;
};`;

function digestOfModule(text: string, limits = "export const top = 2;"): Promise<string> {
  const cwd = folder({ "model.ts": text, "limits.ts": limits, "other.ts": limits });
  return moduleDigest({ module: pathToFileURL(join(cwd, "model.ts")).href, export: "default" });
}

test("the digest of a sample module equals a fixed value, so that stored files stay valid", async () => {
  expect(await digestOfModule(MODULE)).toBe(
    "89d8363ba8513d577dbe7a5c9f809904bdc3d32c9c52c372cd557df2104a585b",
  );
});

test.each([
  ["a comment", "  return", "  // A remark.\r\n  return /* another */"],
  ["quotes, brackets and commas", '"a", /a/g, null]', "('a'),\n /a/g, null,\n]"],
  ["semicolons", '"muchado";', '"muchado"'],
  ["a type", "(s: { n: number })", "<T,>(s: T & { n: 1 | 2 }): unknown"],
  ["an assertion", "s.n <", "(s!.n as number) <"],
  [
    "a declared type",
    "export default",
    'import type { X } from "./x.ts";\nexport interface Y {}\nexport default',
  ],
  ["the name of an imported file", "./limits.ts", "./other.ts"],
])("a module keeps its digest after a change of %s", async (_, before, after) => {
  expect(MODULE).toContain(before);
  expect(await digestOfModule(MODULE.replace(before, after))).toBe(await digestOfModule(MODULE));
});

test.each([
  ["a template", "export const top = `a\nb`.length;\n"],
  ["syntax that only the bundler knows", "export const top = <number>2;\n"],
])("a module with %s keeps its digest in a checkout on Windows", async (_, limits) => {
  const onWindows = (text: string): string => text.replaceAll("\n", "\r\n");
  expect(await digestOfModule(onWindows(MODULE), onWindows(limits))).toBe(
    await digestOfModule(MODULE, limits),
  );
});

test("every change of what runs changes the digest of a module", async () => {
  const changes = [
    ["<", "<="],
    ["s.n <", "s?.n <"],
    ["return ", "return\n"],
    ["0, 2", '"0", 2'],
    ["0, 2", "0n, 2"],
    ['"a"', '""'],
    ["/a/g", "/a/"],
    ["/a/g", '"/a/g"'],
    ["null", '"null"'],
    ["null", "null, ,"],
    [": false", ": true"],
    ['"muchado"', '"muchado/nodes"'],
    ["default (", "default async ("],
  ] as const;
  const digests = await Promise.all([
    digestOfModule(MODULE),
    digestOfModule(MODULE, "export const top = 3;"),
    ...changes.map(([before, after]) => digestOfModule(MODULE.replace(before, after))),
  ]);
  expect(new Set(digests).size).toBe(changes.length + 2);
});

test("a built-in model is known by its name and revision, and not by its code", async () => {
  const digests = [
    { module: "file:///nowhere.js", identity: "lock@1" },
    { module: "file:///elsewhere.js", identity: "lock@1" },
    { module: "file:///nowhere.js", identity: "lock@2" },
  ].map((reference) => moduleDigest({ ...reference, export: "default" }));
  const [first, ...others] = await Promise.all(digests);
  expect(others.map((digest) => digest === first)).toEqual([true, false]);
});

test.for([
  [undefined, "{}"],
  ['\uFEFF{ "version": "1.0.0" }', '{ "version": "1.0.0" }'],
])("a package whose manifest is %j has the same digest as with %s", async (manifests) => {
  const digests = manifests.map((manifest) => {
    const cwd = folder({ "m.js": 'export { default } from "limits";' });
    const installed = join(cwd, "node_modules/limits");
    mkdirSync(installed, { recursive: true });
    writeFileSync(join(installed, "index.js"), "module.exports = 2;");
    if (manifest !== undefined) writeFileSync(join(installed, "package.json"), manifest);
    return moduleDigest({ module: pathToFileURL(join(cwd, "m.js")).href, export: "default" });
  });
  expect(await digests[0]).toBe(await digests[1]);
});
