import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { folder } from "./fixtures/command.ts";
import { CONTEXTS } from "./fixtures/example-contexts.ts";
import { type Block, blocksOf, filesAfter, linkSdkIfImported, MANUAL_PAGES } from "./fixtures/guide.ts";

const root = fileURLToPath(new URL("../../../../../", import.meta.url));
const blocksIn = (page: string): Block[] => blocksOf(readFileSync(join(root, page), "utf8"));

/** The manual's first model, which other pages import. */
const lease = blocksIn("docs/start/first-bug.md").find(({ note }) => note === "lease.ts")!.text;

const isTypeScript = ({ language, note }: Block): boolean =>
  ["ts", "typescript"].includes(language) || (language === "diff" && note.endsWith(".ts"));

/** The files of a page after each of its blocks of TypeScript, by paths that name the page and the number of the block. */
function examplesOf(page: string): [path: string, text: string][] {
  const blocks = blocksIn(page);
  return filesAfter(blocks).flatMap((named, i) => {
    if (!isTypeScript(blocks[i]!)) return [];
    const { note, text } = blocks[i]!;
    const context = CONTEXTS.find((one) => text.includes(one.mark));
    const unnamed = note.endsWith(".ts") ? {} : { "example.ts": context?.complete(text, named) ?? text };
    const files = Object.entries({ "lease.ts": lease, ...named, ...unnamed });
    return files.map(([name, content]): [string, string] => [`${page}/${i + 1}/${name}`, content]);
  });
}

/** What the compiler says of some files in a strict project that has Muchado installed. */
function typeErrorsIn(files: readonly (readonly [path: string, text: string])[]): string {
  const compilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    module: "nodenext",
    target: "es2026",
    types: ["node"],
  };
  const cwd = folder({
    "package.json": JSON.stringify({ type: "module" }),
    "tsconfig.json": JSON.stringify({ compilerOptions }),
  });
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/muchado"));
  for (const name of ["@types", "vitest"])
    symlinkSync(join(root, "node_modules", name), join(cwd, "node_modules", name));
  const texts = files.map(([, text]) => text);
  linkSdkIfImported(cwd, texts);
  for (const [path, text] of files) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { stdout, stderr, status } = spawnSync(process.execPath, [compiler], { cwd, encoding: "utf8" });
  return status === 0 ? "" : `exit code ${status}\n${stdout}${stderr}`;
}

test("every example of TypeScript in the manual has correct types, after each of its changes too", () => {
  expect(typeErrorsIn(MANUAL_PAGES.flatMap(examplesOf))).toBe("");
});

test("the type check of the manual finds an example with wrong types", () => {
  const wrong = lease.replace("s.clients.get(by)", "s.clients.find(by)");
  expect(typeErrorsIn([["lease.ts", wrong]])).toContain("Property 'find' does not exist");
});

test("each piece of setup code for type-checking the manual matches exactly one example", () => {
  const fragmentsOf = ({ mark }: (typeof CONTEXTS)[number]): Block[] =>
    MANUAL_PAGES.flatMap(blocksIn).filter((block) => isTypeScript(block) && block.text.includes(mark));
  expect(CONTEXTS.filter((context) => fragmentsOf(context).length !== 1)).toEqual([]);
});
