import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import { project } from "../../../cli/test/fixtures/command.ts";
import type { KnownViolation } from "../../../gate/known-violations.ts";
import { idOf } from "../../../triage/signature.ts";
import { KnownFile } from "../../files/known-file.ts";
import { UsageError } from "../../process/usage-error.ts";

function entryOf(action: string, target = "paxos"): KnownViolation {
  const signature = { property: "safe", needs: [action] };
  return { target, id: idOf(signature), signature, why: "", bounds: {}, faults: {} };
}

const [a, b, c] = [entryOf("a"), entryOf("b"), entryOf("c")];
const textOf = (...violations: KnownViolation[]): string =>
  `${JSON.stringify({ format: "muchado-known", version: 1, violations }, null, 2)}\n`;
const fileWith = (text: string): string => join(project({ "known.json": text }), "known.json");
const open = async (path: string, accepts = false): Promise<KnownFile> =>
  (await KnownFile.open({ path, accepts }))!;
const entriesIn = async (path: string) => new Set((await open(path)).entriesOf("paxos"));

test("no file is needed, unless one is named", async () => {
  const folder = project({});
  expect(await KnownFile.open({ folder })).toBeUndefined();
  await expect(open(join(folder, "known.json"))).rejects.toThrow("--accept writes it");
});

test("a file with a byte order mark and CRLF is read, and keeps its line endings", async () => {
  const path = fileWith(`\uFEFF${textOf(a).replaceAll("\n", "\r\n")}`);
  (await open(path, true)).update([b], []);
  expect(await entriesIn(path)).toEqual(new Set([a, b]));
  expect(readFileSync(path, "utf8")).not.toMatch(/[^\r]\n/);
});

test.for(["", "||||||| base\nanything\n"])(
  "a merge conflict is named, and resolved to both sides",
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

test("a violation that one run has met is not removed by another", async () => {
  const path = fileWith(textOf(a, b));
  const file = await open(path, true);
  file.update([a], []);
  file.update([], [a, b]);
  expect(await entriesIn(path)).toEqual(new Set([a]));
});

test("the violations of a model file that is gone are removed", async () => {
  const path = fileWith(textOf(a, entryOf("a", "renamed.ts:lease")));
  (await open(path, true)).update([], []);
  expect(readFileSync(path, "utf8")).toBe(textOf(a));
});

test("a damaged file is read or refused, and never crashes the reader", async () => {
  const [text, path] = [textOf(a, b), fileWith("")];
  const insertions = fc.constantFrom("", "null", "[]", "7", '"', "\n<<<<<<<\n", "\n=======\n", "\n>>>>>>>\n");
  const law = fc.asyncProperty(fc.nat(text.length), fc.nat(20), insertions, async (at, length, inserted) => {
    writeFileSync(path, text.slice(0, at) + inserted + text.slice(at + length));
    await open(path, true).catch((error) => expect(error).toBeInstanceOf(UsageError));
  });
  await fc.assert(law, { seed: 1 });
});
