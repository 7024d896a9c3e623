import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const read = (file: string): string => readFileSync(root + file, "utf8");

/** The patterns of the manifest, and the files that npm always adds. `npm pack` cannot be asked: it would build again. */
const patterns: string[] = [
  ...JSON.parse(read("package.json")).files,
  "README.md",
  "LICENSE",
  "package.json",
];

/** Whether a pattern of `files` matches a path or a folder above it. */
function matches(pattern: string, path: string): boolean {
  const source = pattern
    .replaceAll(".", "\\.")
    .replaceAll(/\*\*\/|\*\*|\*/g, (stars) => ({ "**/": "(.*/)?", "**": ".*" })[stars] ?? "[^/]*");
  return new RegExp(`^${source}(/|$)`).test(path);
}

function isPackaged(path: string): boolean {
  const last = patterns.findLast((pattern) => matches(pattern.replace(/^!/, ""), path));
  return last !== undefined && !last.startsWith("!") && existsSync(root + path);
}

const withoutCode = (page: string): string => read(page).replaceAll(/^```[\s\S]*?^```$/gm, "");

/** The anchors that GitHub gives to the headings of a page. */
function anchorsOf(page: string): string[] {
  return [...withoutCode(page).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

const filesBelow = (folder: string): string[] =>
  readdirSync(root + folder, { recursive: true, encoding: "utf8" }).map(
    (file) => `${folder}/${file.replaceAll("\\", "/")}`,
  );

const pages = ["docs", "harness", "models", "properties", "src"]
  .flatMap(filesBelow)
  .concat(patterns)
  .filter((file) => file.endsWith(".md") && isPackaged(file));

const links = pages.flatMap((page) => {
  const text = withoutCode(page).replaceAll(/`[^`\n]*`/g, "");
  return [...text.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)].map(([, path, anchor]) => ({
    page,
    file: path === "" ? page : posix.join(posix.dirname(page), path!),
    anchor,
  }));
});

test("the pages of the package link only to files that are in it", () => {
  expect(links).toContainEqual({ page: "README.md", file: "docs/start/installation.md", anchor: undefined });
  expect(links.filter(({ file }) => !isPackaged(file))).toEqual([]);
});

test("their links name only headings that exist", () => {
  expect(links.filter(({ file, anchor }) => anchor && !anchorsOf(file).includes(anchor))).toEqual([]);
});

test("the messages and comments of the source name only pages and headings that exist", () => {
  const sources = ["src", "models", "harness", "templates", "bin"]
    .flatMap(filesBelow)
    .filter((file) => /\.(ts|js|ado|go|rs|java|c|h)$/.test(file) && !/\/(test|target)\//.test(file));
  const named = sources.flatMap((source) =>
    [...read(source).matchAll(/(?<![\w/])(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)].map(([, file, anchor]) => ({
      source,
      file: file!,
      anchor,
    })),
  );
  expect(named).toContainEqual({
    source: "src/app/runner/init.ts",
    file: "docs/how-to/go.md",
    anchor: undefined,
  });
  expect(
    named.filter(({ file, anchor }) => !isPackaged(file) || (anchor && !anchorsOf(file).includes(anchor))),
  ).toEqual([]);
});

test("the index or one of its pages links to each page of the manual", () => {
  const linkedFrom = (from: readonly string[]): string[] =>
    links.filter(({ page }) => from.includes(page)).map(({ file }) => file);
  const listed = linkedFrom(["docs/README.md"]);
  const reached = ["docs/README.md", ...listed, ...linkedFrom(listed)];
  expect(pages.filter((page) => page.startsWith("docs/") && !reached.includes(page))).toEqual([]);
});

test("sources, benchmarks and tests count as left out", () => {
  const files = [
    "src/index.ts",
    "bench/limit/README.md",
    "models/test/libraries/liferaft.slow.test.ts",
    "docs/none.md",
  ];
  expect(files.filter(isPackaged)).toEqual([]);
});
