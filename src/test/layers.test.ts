/** The order of the source tree: a folder imports only from the folders before it. */

import { expect, test } from "vitest";
import { engine, importsOf } from "./fixtures/source-files.ts";

/** Stands for the files that lie in a folder itself. If an order does not name them, they come last. */
const FILES = ".";

/** For each folder, the order of its folders. Those in one list of their own do not know each other. */
const ORDERS: { readonly [folder: string]: readonly (string | readonly string[])[] } = {
  src: ["base", "modelling", "search", "specifications", "systems", "verdicts", "proofs", "reports", "app"],
  "src/base": [FILES, "javascript", ["explanations", "toolchain"]],
  "src/modelling": ["schema", "model"],
  "src/modelling/schema": ["plain", "drafts", "types"],
  "src/search": ["explore", ["simulate", "liveness", "distribute"]],
  "src/search/explore": [
    "calls",
    "steps",
    "reduce",
    "dead",
    "kernel",
    "properties",
    "paths",
    "breadth-first",
    "threads",
    "checkpoints",
  ],
  "src/specifications": ["ado", ["refine", "history"]],
  "src/specifications/history": [
    "operations",
    "formats",
    "objects",
    "isolation",
    "monitors",
    "linearizability",
  ],
  "src/systems": ["compiled", ["language", "nodes"], "clients"],
  "src/systems/language": [
    "syntax",
    "parser",
    "types",
    "compile",
    "steps",
    "abstraction",
    "theorem",
    "editor",
  ],
  "src/systems/nodes": ["hosts", "calls", "steps", "novelty", "random", "verify", "recovery"],
  "src/systems/clients": ["services", "hosts", "steps"],
  "src/verdicts": [["estimate", "sweep", "mutate"], ["trace", "triage"], "judge", "validate", "gate"],
  "src/proofs": ["prove", "infer"],
  "src/proofs/prove": [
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
  "src/proofs/infer": ["language", "solver", "separate"],
  "src/reports": [
    "text",
    "traces",
    "caveats",
    "runs",
    "suites",
    "exports",
    "histories",
    "pipeline",
    "explanations",
    "page",
  ],
  "src/app": ["testing", "runner", "embed", "cli"],
  "src/app/runner": [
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
  "src/app/cli": ["options", "output", "servers", "commands"],
};

/** The folder of `folder` in which a file lies. */
function childOf(folder: string, file: string): string {
  const [child, below] = file.slice(folder.length + 1).split("/");
  return below === undefined ? FILES : child!;
}

test.for(Object.entries(ORDERS))(
  "the folders of %s import only from those before them",
  ([folder, order]) => {
    const places = [...order, FILES].map((place) => [place].flat());
    const placeOf = (file: string): number =>
      places.findIndex((place) => place.includes(childOf(folder, file)));
    const isInside = (file: string): boolean => file.startsWith(`${folder}/`);
    const files = engine.filter(isInside);
    expect(files.filter((file) => placeOf(file) < 0)).toEqual([]);
    const wrong = files.flatMap((file) =>
      importsOf(file)
        .filter((imported) => isInside(imported) && childOf(folder, imported) !== childOf(folder, file))
        .filter((imported) => placeOf(imported) >= placeOf(file))
        .map((imported) => `${file} imports ${imported}`),
    );
    expect(wrong).toEqual([]);
  },
);

test("the engine imports no model, property or script of the build", () => {
  expect(engine.filter((file) => importsOf(file).some((imported) => !imported.startsWith("src/")))).toEqual(
    [],
  );
});

test("no folder has the name of its parent", () => {
  expect(engine.filter((file) => /\/([^/]+)\/\1\//.test(file))).toEqual([]);
});
