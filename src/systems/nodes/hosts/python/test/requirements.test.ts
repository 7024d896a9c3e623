import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { projectOf } from "../../../test/process/fixtures/project.ts";
import { readPipRequirements } from "../requirements.ts";

function read(text: string | Buffer) {
  const root = projectOf({ "more/base.txt": "-c pins.txt\n-r ../all.txt", "more/pins.txt": "six==1.16.0" });
  writeFileSync(join(root, "all.txt"), text);
  return readPipRequirements(join(root, "all.txt"), root);
}

beforeEach(() => {
  for (const name of Object.keys(process.env)) if (name.startsWith("PIP_")) vi.stubEnv(name, undefined);
});
afterEach(() => void vi.unstubAllEnvs());

test.for([
  "-r more/base.txt",
  "-rmore/base.txt # the rest",
  "--requirement=more/base.txt\r\n",
  '  --constraint "more/base.txt"',
  "# a comment \\\n-r \\\n  more/base.txt",
  `-r $\{FOLDER}/base.txt`,
  Buffer.from("\ufeff-r more/base.txt", "utf16le"),
  Buffer.from("\ufeff-r more/base.txt", "utf16le").swap16(),
])("Python requirements include the lines of the files that they name, in spelling %#", (text) => {
  vi.stubEnv("FOLDER", "more");
  const { files, lines, isOpen } = read(text);
  expect([files.length, lines.at(-1), isOpen]).toEqual([3, "six==1.16.0", false]);
});

test("Python requirements include the constraints that the environment names", () => {
  vi.stubEnv("PIP_CONSTRAINT", "more/pins.txt");
  expect(read("six").lines).toContain("six==1.16.0");
});

test.for([
  ["-f links.html", true],
  ["--no-index --find-links=./more", false],
  ["--extra-index-url file:///wheels", true],
  ["-r https://example.com/base.txt", true],
  ["--index-url=https://example.com/simple", false],
  ["-f https://example.com/wheels\nsix==1.16.0 --hash=sha256:1f # -f wheels", false],
] as const)("whether the requirement %j leads to files that can change unnoticed: %s", ([text, isOpen]) => {
  expect(read(text).isOpen).toBe(isOpen);
});
