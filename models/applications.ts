/** The applications: programs in `.ado`, each theorem a model of its own, and their mutants. */

import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import type { CatalogEntry, PinnedRun } from "../src/index.ts";
import { type FindProtocol, type TheoremEntry, theoremsOf } from "../src/systems/language/load.ts";

/** The programs stand beside the sources, not in the build. */
const folder = new URL("../../models/applications/", import.meta.url);

/** The theorems of the pinned suite: stores, a lock, transactions, and two counterexamples. The slow tests check all others. */
const suite = new Map<string, PinnedRun>([
  ["KV_correct", {}],
  ["KV_free_correct", {}],
  ["mutex", {}],
  ["TM_linearizable", { isOnlyChecked: true }],
  ["TM_repaired_commits_only_what_all_want", { isOnlyChecked: true }],
  ["TM_repaired_settles", { isOnlyChecked: true }],
  ["TM_repaired_transaction", {}],
  ["TM_settles", {}],
  ["KV_preempted", {}],
]);

interface Program {
  /** Of its file, without ending. */
  readonly name: string;
  readonly source: string;
}

/**
 * All theorems by name, file by file, and then all mutants by the name of their file. Where one is `sought`, only programs
 * in which it can be are parsed, which is what takes time.
 */
export function applications(findProtocol: FindProtocol, sought = ""): CatalogEntry[] {
  const theorems = programsIn(folder)
    .filter(({ source }) => source.includes(sought))
    .flatMap((program) => entriesOf(program, findProtocol));
  const changed = programsIn(new URL("mutants/", folder)).filter(
    ({ name }) => sought === "" || name === sought.split(":")[0],
  );
  const mutants = changed.flatMap((program) =>
    theoremsIn(program, findProtocol).map(({ name: of, model, origin: reference }, i): CatalogEntry => {
      const { name } = program;
      const mutant = { ...model, name: i === 0 ? name : `${name}:${of}` };
      return { kind: "mutant", model: mutant, reference, mutant: { of, model: mutant, at: {} } };
    }),
  );
  return [...theorems, ...mutants];
}

/** The theorems of those programs that have one in the pinned suite. */
export function pinnedApplications(findProtocol: FindProtocol): CatalogEntry[] {
  return programsIn(folder)
    .filter(({ source }) => [...suite.keys()].some((name) => source.includes(name)))
    .flatMap((program) => entriesOf(program, findProtocol));
}

function entriesOf(program: Program, findProtocol: FindProtocol): CatalogEntry[] {
  const source = new URL(`${program.name}.ado`, folder).href;
  return theoremsIn(program, findProtocol).map(({ kind, name, model, origin: reference }) => ({
    kind,
    model,
    reference,
    source,
    pinned: suite.has(name) ? [suite.get(name)!] : [],
  }));
}

function programsIn(place: URL): Program[] {
  const files = readdirSync(place).filter((name) => name.endsWith(".ado"));
  return files
    .sort()
    .map((file) => ({ name: basename(file, ".ado"), source: readFileSync(new URL(file, place), "utf8") }));
}

/** @throws Error if the program has errors */
function theoremsIn({ name, source }: Program, findProtocol: FindProtocol): readonly TheoremEntry[] {
  const read = theoremsOf(`${name}.ado`, source, findProtocol);
  if ("errors" in read) throw new Error(`${name}.ado has errors`);
  return read.entries;
}
