import { join, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { builtPathOf, replaceExactlyOnce, sourcePathOf } from "../sources.ts";

const root = folder({
  "check/main.go": "",
  "check/model.ts": "",
  "dist/check/model.js": "",
  "dist/check/model.d.ts": "",
  "dist/check/parts/limits.js.map": "",
  "lib/check/main.go": "",
});
const urlOf = (path: string): URL => pathToFileURL(join(root, path));

test.each([
  ["dist/check/", "check"],
  ["dist/", "."],
  ["dist/check/main.go", "check/main.go"],
  ["dist/check/model.js", "dist/check/model.js"],
  ["lib/check/", "lib/check"],
  ["dist/none", "dist/none"],
])("the sources of %s are at %s", (given, found) => {
  expect(resolve(sourcePathOf(urlOf(given)))).toBe(resolve(root, found));
});

test("a path into dist is not mapped to src if it is to be run, or is relative", () => {
  const built = join(root, "dist", "check");
  expect([builtPathOf(urlOf("dist/check")), sourcePathOf(relative(".", built))]).toEqual([built, built]);
});

test("a replacement of several lines finds its text in a checkout on Windows, and only once", () => {
  const replacement = { text: "a\nb", by: "c" };
  const texts = new Map([["one", "a\r\nb\r\n"]]);
  replaceExactlyOnce(texts, replacement);
  expect(texts.get("one")).toBe("c\r\n");
  expect(() =>
    replaceExactlyOnce(new Map(Object.entries({ one: "a\r\nb", two: "a\nb" })), replacement),
  ).toThrow("2 places");
});
