import { once } from "node:events";
import { lstatSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { KnownViolation } from "../../../../verdicts/gate/known-violations.ts";
import { violationId } from "../../../../verdicts/triage/signature.ts";
import { project } from "../../../cli/test/fixtures/command.ts";
import { KnownViolationsFile } from "../../files/known-file.ts";
import { UsageError } from "../../process/usage-error.ts";

function entryOf(action: string, target = "paxos"): KnownViolation {
  const signature = { property: "safe", needs: [action] };
  return { target, id: violationId(signature), signature, why: "", bounds: {}, faults: {} };
}

const a = entryOf("a");
const b = entryOf("b");
const c = entryOf("c");
const textOf = (...violations: KnownViolation[]): string =>
  `${JSON.stringify({ format: "muchado-known", version: 1, violations }, null, 2)}\n`;
const fileWith = (text: string): string => join(project({ "known.json": text }), "known.json");
const open = async (path: string, accepts = false): Promise<KnownViolationsFile> =>
  (await KnownViolationsFile.open({ path, accepts }))!;
const entriesIn = async (path: string) => new Set((await open(path)).entriesOf("paxos"));

test("a file of known violations may be missing, unless it is named explicitly", async () => {
  const folder = project({});
  expect(await KnownViolationsFile.open({ folder })).toBeUndefined();
  await expect(open(join(folder, "known.json"))).rejects.toThrow("--accept writes it");
});

test("a known-violations file with a byte order mark and CRLF is read, and keeps its CRLF", async () => {
  const path = fileWith(`\uFEFF${textOf(a).replaceAll("\n", "\r\n")}`);
  (await open(path, true)).update([b], []);
  expect(await entriesIn(path)).toEqual(new Set([a, b]));
  expect(readFileSync(path, "utf8")).not.toMatch(/[^\r]\n/);
});

test.for(["", "||||||| base\nanything\n"])(
  "a merge conflict among known violations is reported, and resolved by keeping both sides",
  async (base) => {
    const [ours, theirs] = [textOf(a, b).split("\n"), textOf(a, c).split("\n")];
    const merged = ours.map((line, i) =>
      line === theirs[i] ? line : `<<<<<<< HEAD\n${line}\n${base}=======\n${theirs[i]}\n>>>>>>> other`,
    );
    const path = fileWith(merged.join("\n"));
    await expect(open(path)).rejects.toThrow(/known.json:\d+: it has a merge conflict/);
    (await open(path, true)).update([], []);
    expect(await entriesIn(path)).toEqual(new Set([a, b, c]));
  },
);

test("a known violation that one run has met is not removed by another run", async () => {
  const path = fileWith(textOf(a, b));
  const file = await open(path, true);
  file.update([a], []);
  file.update([], [a, b]);
  expect(await entriesIn(path)).toEqual(new Set([a]));
});

test("the known violations of a deleted model file are removed", async () => {
  const path = fileWith(textOf(a, entryOf("a", "renamed.ts:lease")));
  (await open(path, true)).update([], []);
  expect(readFileSync(path, "utf8")).toBe(textOf(a));
});

describe("a file of known violations behind a link", () => {
  function linkedProject(files: { readonly [name: string]: string } = {}): string {
    const cwd = project({ "a.js": "", "b.js": "", "deep/er/other": "", "deep/er/still/other": "", ...files });
    symlinkSync("deep/er", join(cwd, "state"));
    symlinkSync("deep/er/still", join(cwd, "below"));
    symlinkSync("deep/er/known.json", join(cwd, "link.json"));
    return cwd;
  }
  const nameIn = (file: KnownViolationsFile, cwd: string, name: string): string =>
    file.nameOf({ name, file: join(cwd, name), export: "default" });
  const PATHS = ["state/known.json", "link.json", "below/../known.json", "deep/er/known.json"];

  test.for(PATHS.flatMap((first) => PATHS.map((second) => [first, second] as const)))(
    "keeps what was accepted as %s when more is accepted as %s",
    async ([first, second]) => {
      const cwd = linkedProject();
      for (const [path, model] of [
        [first, "a.js"],
        [second, "b.js"],
      ] as const) {
        const file = await open(`${cwd}/${path}`, true);
        file.update([entryOf("a", nameIn(file, cwd, model))], []);
      }
      const expected = textOf(entryOf("a", "../../a.js"), entryOf("a", "../../b.js"));
      expect(readFileSync(join(cwd, "deep/er/known.json"), "utf8")).toBe(expected);
      expect(lstatSync(join(cwd, "link.json")).isSymbolicLink()).toBe(true);
    },
  );

  test("keeps and finds entries whose model paths an earlier release wrote relative to the link", async () => {
    const entry = entryOf("a", "a.js");
    const cwd = linkedProject({ "deep/er/known.json": textOf(entry) });
    (await open(join(cwd, "link.json"), true)).update([], []);
    const file = await open(join(cwd, "link.json"));
    expect(file.entriesOf(nameIn(file, cwd, "a.js"))).toEqual([entry]);
  });

  test("is refused if the link leads to no folder", async () => {
    const path = join(project({}), "link.json");
    symlinkSync("nowhere/known.json", path);
    await expect(open(path, true)).rejects.toThrow("its link cannot be followed");
  });
});

test("threads that accept violations at once, each by its own path, lose no entry", async () => {
  const path = fileWith("");
  symlinkSync(path, `${path}.link`);
  const source = `const { module, path, entries } = require("node:worker_threads").workerData;
    import(module).then(async ({ KnownViolationsFile }) => {
      const file = await KnownViolationsFile.open({ path, accepts: true });
      for (const entry of entries) file.update([entry], []);
    });`;
  const module = new URL("../../files/known-file.js", import.meta.url).href;
  const shares = [path, `${path}.link`, path].map((path, thread) => ({
    module,
    path,
    entries: Array.from({ length: 60 }, (_, i) => entryOf(`${thread} ${i}`)),
  }));
  await Promise.all(shares.map((workerData) => once(new Worker(source, { eval: true, workerData }), "exit")));
  expect(await entriesIn(path)).toEqual(new Set(shares.flatMap(({ entries }) => entries)));
});

test("a damaged file of known violations is read or refused, and never crashes the reader", async () => {
  const text = textOf(a, b);
  const path = fileWith("");
  const insertions = fc.constantFrom("", "null", "[]", "7", '"', "\n<<<<<<<\n", "\n=======\n", "\n>>>>>>>\n");
  const law = fc.property(fc.nat(text.length), fc.nat(20), insertions, async (at, length, inserted) => {
    writeFileSync(path, text.slice(0, at) + inserted + text.slice(at + length));
    await open(path, true).catch((error) => expect(error).toBeInstanceOf(UsageError));
  });
  await fc.assert(law, { seed: 1 });
});
