/** The test of the house: what its plan promises and no compiler checks. */

import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join, normalize } from "node:path";
import { describe, expect, test } from "vitest";
import { engine, filesIn, importsOf, isTest, read, root, sources } from "./fixtures/source-files.ts";

/** The packages that are loaded with a built file: what it and the files that it imports at once import. */
function packagesWith(file: string): string[] {
  const files = new Set([file]);
  const packages = new Set<string>();
  for (const importer of files) {
    const specifiers = read(importer).matchAll(/^(?:import|export)\b(?:[^;"]*?\bfrom)?\s*"([^"]+)"/gm);
    for (const [, specifier] of specifiers) {
      if (specifier!.startsWith(".")) files.add(normalize(join(dirname(importer), specifier!)));
      else if (!specifier!.startsWith("node:")) packages.add(specifier!);
    }
    for (const [, specifier] of read(importer).matchAll(/\.resolve\("([^"]+)"\)/g)) packages.add(specifier!);
  }
  return [...packages].sort();
}

/** What models and properties may import of the engine: the files that the package exports as modules. */
const DOORS = [
  "src/index.ts",
  "src/systems/language/load.ts",
  "src/systems/compiled/compiled-system.ts",
  "src/systems/nodes/nodes.ts",
  "src/systems/clients/clients.ts",
  "src/app/testing/drive.ts",
];
/** What the package exports beside them, for test runners. */
const MATCHERS = ["src/app/embed/vitest.ts", "src/app/embed/jest.ts"];
/** The files and folders that write without `writeAtomically`, and why. */
const OWN_WRITES: { readonly [place: string]: string } = {
  "bin/load-engine.js": "renames a temporary file itself, before the engine is loaded",
  "src/base/atomic-write.ts": "is the atomic write",
  "src/base/file-lock.ts": "writes empty files, of which only the names count",
  "src/app/cli/output/reporters.ts": "appends to a summary that other steps of a job share",
  "src/systems/compiled/clang-package.ts": "is loaded without the engine, and fills a temporary folder",
  "src/systems/nodes/hosts/go/": "fills the folder of a build, which is kept only if the build succeeds",
  "src/systems/nodes/hosts/java/": "fills the folder of a build, which is kept only if the build succeeds",
  "src/systems/nodes/hosts/javascript/reveal-file.ts":
    "fills a temporary folder while a harness's input and output are guarded",
  "src/systems/nodes/hosts/rust/derive-debug.ts":
    "fills the folder of a build, which is kept only if the build succeeds",
  "src/app/runner/checkpoints/checkpoints.ts": "tries a write, and removes the file",
  "src/app/runner/child-main.ts": "writes to pipes",
  "src/app/runner/files/checkpoint-format.ts": "streams gigabytes to a temporary file, and renames it",
  "src/app/runner/files/disk-file.ts": "has a file without a name, which ends with the search",
  "src/app/runner/files/out-folder.ts": "tries a write, and removes the file",
  "src/app/runner/logs/event-log.ts": "streams a log to a temporary folder",
  "src/app/runner/process/standard-streams.ts": "writes to stdout and stderr",
  "src/app/runner/sweep/kept-results.ts": "appends lines, and its reader skips half a line",
  "src/base/toolchain/processes/": "opens pipes",
};
const LONGEST_FILE_LINES = 400;
/** The command line only reads options and shows results. */
const MAX_CLI_LINES = 4000;

describe("the house", () => {
  test("has no files that import each other in a circle", () => {
    const files = ["src", "models", "properties", "bench", "build"].flatMap((folder) =>
      filesIn(folder, ".ts"),
    );
    const imports = new Map(files.filter((file) => !isTest(file)).map((file) => [file, importsOf(file)]));
    const circles: string[][] = [];
    const done = new Set<string>();
    const visit = (file: string, path: readonly string[]): void => {
      if (path.includes(file)) circles.push(path.slice(path.indexOf(file)).sort());
      else if (!done.has(file)) for (const next of new Set(imports.get(file))) visit(next, [...path, file]);
      done.add(file);
    };
    for (const file of imports.keys()) visit(file, []);
    expect(circles).toEqual([]);
  });

  test("keeps its tests in test folders, which no source imports", () => {
    expect(engine.filter((file) => file.endsWith(".test.ts") || importsOf(file).some(isTest))).toEqual([]);
  });

  test("has one door to the old formats", () => {
    const isOld = (file: string): boolean => file.startsWith("src/app/runner/old-formats/");
    const used = engine.flatMap((file) => (isOld(file) ? [] : importsOf(file).filter(isOld)));
    expect([...new Set(used)]).toEqual(["src/app/runner/old-formats/old-formats.ts"]);
  });

  test("has a thin command line", () => {
    const lines = engine.flatMap((file) => (file.startsWith("src/app/cli/") ? read(file).split("\n") : []));
    expect(lines.length).toBeLessThan(MAX_CLI_LINES);
  });

  test("is entered by models and properties through its doors", () => {
    const outside = [...filesIn("models", ".ts"), ...filesIn("properties", ".ts")].filter(
      (file) => !isTest(file),
    );
    const wrong = outside.flatMap((file) =>
      importsOf(file)
        .filter((imported) => !DOORS.includes(imported) && !/^(models|properties)\//.test(imported))
        .map((imported) => `${file} imports ${imported}`),
    );
    expect(wrong).toEqual([]);
  });

  test("has properties that know no model", () => {
    const imported = filesIn("properties", ".ts").flatMap(importsOf);
    expect(imported.filter((file) => file.startsWith("models/"))).toEqual([]);
  });

  // Every model imports the index, in the main thread and again in every worker thread.
  test.for([
    ["src/index.js", []],
    ["models/catalog.js", []],
    ["src/app/cli/main.js", []],
    ["src/app/cli/commands/check.js", []],
    ["src/search/explore/threads/worker.js", []],
    ["src/search/simulate/worker.js", ["fast-check", "pure-rand/generator/xorshift128plus"]],
    ["src/systems/language/load.js", []],
    ["src/systems/compiled/compiled-system.js", []],
    ["src/systems/language/theorem/load-theorem.js", []],
  ] as const)("opens lightly: what is loaded with %s", ([file, packages]) => {
    expect(packagesWith(`dist/${file}`)).toEqual(packages);
  });

  test("names no particular protocol in the engine", () => {
    const protocols = readdirSync(join(root, "models/protocols"))
      .filter((file) => !isTest(file))
      .map((file) => basename(file, ".ts"));
    const wrong = engine.flatMap((file) =>
      protocols
        .filter((name) => read(file).includes(`"${name}"`) || read(file).includes(`/${name}`))
        .map((name) => `${file} names ${name}`),
    );
    // There it is the name of a field in an observation, which any library may have.
    const readers = [
      "src/systems/nodes/hosts/javascript/wire.ts",
      "src/specifications/refine/ballot-report.ts",
      "src/specifications/refine/observation.ts",
    ];
    expect(wrong.sort()).toEqual(readers.sort().map((file) => `${file} names paxos`));
  });

  test("has no file that takes long to read", () => {
    const models = [...filesIn("models", ".ts"), ...filesIn("properties", ".ts")];
    const long = [...sources, ...models].filter((file) => read(file).split("\n").length > LONGEST_FILE_LINES);
    expect(long).toEqual([]);
  });

  const maps = ["docs/design.md", "models/README.md", "properties/README.md", ...filesIn("src", ".md")];

  test.for(maps)("has every file and folder that %s names", (page) => {
    const named = [...read(page).matchAll(/`([a-z-]+\/[a-z0-9./-]+)`/g)].map(([, path]) => path!);
    const isThere = (path: string): boolean =>
      [dirname(page), "src", "."].some((folder) => existsSync(join(root, folder, path)));
    expect(named.filter((path) => !path.startsWith("muchado/") && !isThere(path))).toEqual([]);
  });

  test("has a README in each part", () => {
    const parts = new Set(engine.flatMap((file) => /^src\/[a-z]+\//.exec(file) ?? []));
    expect([...parts].filter((part) => !existsSync(join(root, part, "README.md")))).toEqual([]);
  });

  test("writes files atomically, unless there is a reason", () => {
    const writes =
      /\b(?:(?:writeFile|appendFile|copyFile|cp)(?:Sync)?|createWriteStream)\(|\bopen(?:Sync)?\([^()]*, (?:flags|"(?:[wa]|r\+))/;
    const writers = [...engine, ...filesIn("bin", ".js")].filter((file) => writes.test(read(file)));
    const places = Object.keys(OWN_WRITES);
    const found = writers.map((file) => places.find((place) => file.startsWith(place)) ?? file);
    expect([...new Set(found)].sort()).toEqual(places.sort());
  });

  test("asks one module for the machine's memory and cores", () => {
    const asks = /\b(availableMemory\(|constrainedMemory|freemem|totalmem|availableParallelism|cpus\()/;
    expect(engine.filter((file) => asks.test(read(file)))).toEqual(["src/base/machine.ts"]);
  });

  test("has no open ends", () => {
    const marks = new RegExp(["TO", "DO|FIX", "ME|X", "XX"].join(""));
    expect(sources.filter((file) => marks.test(read(file)))).toEqual([]);
  });
});

describe("the package", () => {
  test("is installed from whichever registry the reader uses", () => {
    expect(read("package-lock.json")).not.toContain('"resolved"');
  });

  test("has the scripts that its README speaks of", () => {
    const { scripts } = JSON.parse(read("package.json")) as { scripts: { [name: string]: string } };
    const named = [...read("README.md").matchAll(/npm (?:run )?([a-z][\w:]*)/g)].map(([, name]) => name!);
    const ofNpm = ["ci", "install", "pack", "run"];
    expect(Object.keys(scripts)).toEqual(
      expect.arrayContaining(named.filter((name) => !ofNpm.includes(name))),
    );
    expect(read("README.md")).toContain("npm ci && npx muchado check\n");
    expect(read("README.md")).toContain("npm ci && npm test\n");
  });

  test("ships the files that its manifest names", () => {
    const manifest = JSON.parse(read("package.json")) as { bin: { muchado: string }; exports: object };
    const named = JSON.stringify([manifest.bin, manifest.exports]).matchAll(
      /"(?:\.\/)?((?:bin|dist|lib|src)\/[^"*]+)"/g,
    );
    const written = [...named].map(([, file]) => file!);
    for (const file of written) expect(() => read(file)).not.toThrow();
    const modules = Object.values(manifest.exports).flatMap((entry) => Object(entry).default ?? []);
    expect(modules).toEqual([...DOORS, ...MATCHERS].map((door) => `./lib/${door.replace(/\.ts$/, ".js")}`));
  });
});
