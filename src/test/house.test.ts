/** The test of the house: what its plan promises and no compiler checks. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const read = (file: string): string => readFileSync(join(root, file), "utf8");

/** Files below a folder, as paths from the root. */
function filesIn(folder: string, ending: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((file) => join(folder, file))
    .filter((file) => file.endsWith(ending));
}

const isTest = (file: string): boolean => file.split("/").includes("test");
const sources = filesIn("src", ".ts");
const engine = sources.filter((file) => !isTest(file));

/** The files that a file imports, types included. */
function importsOf(file: string): string[] {
  const specifiers = read(file).matchAll(/(?:from|import)\s*\(?\s*"(\.[^"]+)"/g);
  return [...specifiers].map(([, specifier]) => normalize(join(dirname(file), specifier!)));
}

/** The packages that are loaded with a built file: what it and the files that it imports at once import. */
function packagesWith(file: string): string[] {
  const [files, packages] = [new Set([file]), new Set<string>()];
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

/** Rooms from left to right; those of one place do not know each other. */
const ROOMS = [
  ["base"],
  ["javascript"],
  ["schema", "explain"],
  ["model", "toolchain"],
  ["explore", "compiled"],
  ["simulate", "liveness", "distribute"],
  ["ado"],
  ["refine", "history"],
  ["language", "nodes"],
  ["estimate", "sweep", "mutate"],
  ["trace", "triage"],
  ["verdict"],
  ["validate", "prove"],
  ["gate", "infer"],
  ["report"],
  ["page", "testing"],
  ["runner"],
  ["embed"],
  ["cli"],
];
/** Folders of the large rooms, likewise; what stands in the room itself comes last. */
const FOLDERS: { readonly [room: string]: readonly string[] } = {
  schema: ["plain", "drafts", "types"],
  history: ["operations", "formats", "objects", "isolation", "monitors", "linearizability"],
  nodes: ["hosts", "calls", "steps", "novelty", "random", "verify", "recovery"],
  report: ["text", "traces", "caveats", "runs", "suites", "exports", "histories", "pipeline", "explanations"],
  explore: [
    "calls",
    "steps",
    "reduce",
    "dead",
    "kernel",
    "properties",
    "paths",
    "search",
    "threads",
    "checkpoints",
  ],
  language: ["syntax", "parser", "types", "compile", "steps", "abstraction", "theorem", "editor"],
  runner: [
    "process",
    "files",
    "targets",
    "plan",
    "old-formats",
    "checkpoints",
    "run",
    "sweep",
    "mutants",
    "queue",
    "logs",
    "histories",
    "suite",
  ],
  prove: [
    "logic",
    "evaluate",
    "values",
    "loops",
    "code",
    "state",
    "ado",
    "system",
    "solver",
    "check",
    "stages",
    "programs",
  ],
  infer: ["language", "solver", "separate"],
  cli: ["options", "output", "servers", "commands"],
};
/** What models and properties may import of the engine: the files that the package exports as modules. */
const DOORS = [
  "src/index.ts",
  "src/language/load.ts",
  "src/compiled/compiled-system.ts",
  "src/nodes/nodes.ts",
  "src/testing/drive.ts",
];
/** What the package exports beside them, for test runners. */
const MATCHERS = ["src/embed/vitest.ts", "src/embed/jest.ts"];
/** The files and folders that write without `writeAtomically`, and why. */
const OWN_WRITES: { readonly [place: string]: string } = {
  "bin/load-engine.js": "renames a temporary file itself, before the engine is loaded",
  "src/base/atomic-write.ts": "is the atomic write",
  "src/base/file-lock.ts": "writes empty files, of which only the names count",
  "src/cli/output/reporters.ts": "appends to a summary that other steps of a job share",
  "src/compiled/clang-package.ts": "is loaded without the engine, and fills a temporary folder",
  "src/nodes/hosts/go/": "fills the folder of a build, which is kept only if the build succeeds",
  "src/nodes/hosts/java/": "fills the folder of a build, which is kept only if the build succeeds",
  "src/nodes/hosts/javascript/reveal-file.ts":
    "fills a temporary folder while a harness's input and output are guarded",
  "src/nodes/hosts/rust/derive-debug.ts":
    "fills the folder of a build, which is kept only if the build succeeds",
  "src/runner/checkpoints/checkpoints.ts": "tries a write, and removes the file",
  "src/runner/child-main.ts": "writes to pipes",
  "src/runner/files/checkpoint-format.ts": "streams gigabytes to a temporary file, and renames it",
  "src/runner/files/disk-file.ts": "has a file without a name, which ends with the search",
  "src/runner/files/out-folder.ts": "tries a write, and removes the file",
  "src/runner/logs/event-log.ts": "streams a log to a temporary folder",
  "src/runner/process/standard-streams.ts": "writes to stdout and stderr",
  "src/runner/sweep/kept-results.ts": "appends lines, and its reader skips half a line",
  "src/toolchain/processes/": "opens pipes",
};
const LONGEST_FILE_LINES = 400;
/** The command line only reads options and shows results. */
const MAX_CLI_LINES = 4000;

describe("the house", () => {
  test("has only the rooms of its plan", () => {
    const rooms = readdirSync(join(root, "src"), { withFileTypes: true }).filter((entry) =>
      entry.isDirectory(),
    );
    expect([...ROOMS.flat(), "test"]).toEqual(expect.arrayContaining(rooms.map(({ name }) => name)));
  });

  test("has rooms that know only the rooms to their left", () => {
    const placeOf = (room: string): number => ROOMS.findIndex((rooms) => rooms.includes(room));
    const roomOf = (file: string): string => file.split("/")[1]!;
    const wrong = engine.flatMap((file) => {
      if (file === "src/index.ts") return [];
      const [room, place] = [roomOf(file), placeOf(roomOf(file))];
      return importsOf(file)
        .filter(
          (imported) =>
            !imported.startsWith("src/") ||
            !(roomOf(imported) === room || placeOf(roomOf(imported)) < place) ||
            imported === "src/index.ts",
        )
        .map((imported) => `${file} imports ${imported}`);
    });
    expect(wrong).toEqual([]);
  });

  test("has folders in its large rooms that know only those before them", () => {
    const wrong = Object.entries(FOLDERS).flatMap(([room, folders]) => {
      const placeOf = (file: string): number => {
        const [, , folder, inner] = file.split("/");
        return inner === undefined ? folders.length : folders.indexOf(folder!);
      };
      return engine
        .filter((file) => file.startsWith(`src/${room}/`))
        .flatMap((file) =>
          importsOf(file)
            .filter((imported) => imported.startsWith(`src/${room}/`) && placeOf(imported) > placeOf(file))
            .map((imported) => `${file} imports ${imported}`),
        );
    });
    expect(wrong).toEqual([]);
  });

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
    const isOld = (file: string): boolean => file.startsWith("src/runner/old-formats/");
    const used = engine.flatMap((file) => (isOld(file) ? [] : importsOf(file).filter(isOld)));
    expect([...new Set(used)]).toEqual(["src/runner/old-formats/old-formats.ts"]);
  });

  test("has a thin command line", () => {
    const lines = engine.flatMap((file) => (file.startsWith("src/cli/") ? read(file).split("\n") : []));
    expect(lines.length).toBeLessThan(MAX_CLI_LINES);
  });

  test("is entered by models and properties through its doors", () => {
    const outside = [...filesIn("models", ".ts"), ...filesIn("properties", ".ts")].filter(
      (file) => !isTest(file),
    );
    const wrong = outside.flatMap((file) =>
      importsOf(file)
        .filter((imported) => !DOORS.includes(imported) && !/^(models|properties)\//.test(imported))
        .filter((imported) => !(file.startsWith("properties/") && imported.startsWith("models/")))
        .map((imported) => `${file} imports ${imported}`),
    );
    expect(wrong).toEqual([]);
  });

  // Every model imports the index, in the main thread and again in every worker thread.
  test.for([
    ["src/index.js", []],
    ["models/catalog.js", []],
    ["src/cli/main.js", []],
    ["src/cli/commands/check.js", []],
    ["src/explore/threads/worker.js", []],
    ["src/simulate/worker.js", ["fast-check"]],
    ["src/language/load.js", []],
    ["src/compiled/compiled-system.js", []],
    ["src/language/theorem/load-theorem.js", []],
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
      "src/nodes/hosts/javascript/wire.ts",
      "src/refine/ballot-report.ts",
      "src/refine/observation.ts",
    ];
    expect(wrong.sort()).toEqual(readers.map((file) => `${file} names paxos`));
  });

  test("has no file that takes long to read", () => {
    const models = [...filesIn("models", ".ts"), ...filesIn("properties", ".ts")];
    const long = [...sources, ...models].filter((file) => read(file).split("\n").length > LONGEST_FILE_LINES);
    expect(long).toEqual([]);
  });

  test("has every file and folder that its design names", () => {
    const named = [...read("docs/design.md").matchAll(/`([a-z-]+\/[a-z0-9./-]+)`/g)].map(([, path]) => path!);
    const isThere = (path: string): boolean =>
      existsSync(join(root, "src", path)) || existsSync(join(root, path));
    expect(named.filter((path) => !/^(muchado|test\/fixtures)/.test(path) && !isThere(path))).toEqual([]);
  });

  test("writes files atomically, unless there is a reason", () => {
    const writes =
      /\b(?:(?:writeFile|appendFile|copyFile|cp)(?:Sync)?|createWriteStream)\(|\bopen(?:Sync)?\([^()]*, (?:flags|"(?:[wa]|r\+))/;
    const writers = [...engine, ...filesIn("bin", ".js")].filter((file) => writes.test(read(file)));
    const places = Object.keys(OWN_WRITES);
    const found = writers.map((file) => places.find((place) => file.startsWith(place)) ?? file);
    expect([...new Set(found)].sort()).toEqual(places);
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
