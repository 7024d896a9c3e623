import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { isEditorOrOsJunkFile, portableFilesDigest } from "../source-digest.ts";

function digestOf(files: { readonly [name: string]: string }, embedded: readonly string[] = []): string {
  const root = folder(files);
  const pathsOf = (names: readonly string[]): string[] => names.map((name) => join(root, name));
  return portableFilesDigest(root, pathsOf(Object.keys(files)), null, {
    embedded: new Set(pathsOf(embedded)),
  });
}

test("a digest covers the names and texts of files, and neither their order nor their folder", () => {
  const digests = [
    { "a/b.go": "1", "a0.go": "2" },
    { "a0.go": "2", "a/b.go": "1" },
    { "a/b.go": "2", "a0.go": "1" },
    { "a/c.go": "1", "a0.go": "2" },
  ].map((files) => digestOf(files));
  expect(digests.map((one) => digests.indexOf(one))).toEqual([0, 0, 2, 3]);
});

test("an accent in a file name gives the same digest, however it is encoded", () => {
  expect(digestOf({ "e\u0301.go": "" })).toBe(digestOf({ "\u00e9.go": "" }));
});

test.each([
  ["a.go", [], true],
  ["Cargo.lock", [], true],
  ["a.json", [], true],
  ["a.json", ["a.json"], false],
  ["a.sh", [], false],
  ["a.bin", [], false],
])("CRLF and LF in %s give the same digest, with the files %j embedded: %s", (name, embedded, isSame) => {
  expect(digestOf({ [name]: "a\r\n" }, embedded) === digestOf({ [name]: "a\n" }, embedded)).toBe(isSame);
});

test("files of editors and file managers count as stray, and files that may be data do not", () => {
  const stray = ["src/.DS_Store", "._a.go", "Thumbs.db", "a.rs~", "#a.rs#", ".#a.rs", ".a.rs.swp"];
  expect([...stray, "a.rs", ".env", "state.bak"].filter(isEditorOrOsJunkFile)).toEqual(stray);
});
