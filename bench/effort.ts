/** Writes `docs/background/effort.md`: what each protocol takes to write down, beside what its proof took, and to check. */

import { readFileSync, writeFileSync } from "node:fs";
import { catalog } from "../models/catalog.ts";
import { implementations } from "../models/implementations.ts";
import { withInvariant } from "../models/proofs/with-invariant.ts";
import { type CatalogEntry, exploreParallel, instantiate, prove } from "../src/index.ts";
import { theoremsOf } from "../src/systems/language/load.ts";
import { startCpuClock } from "./measure.ts";

const root = new URL("../../", import.meta.url);

/** Lines of Coq as the authors give them for an instance (talk and paper, OOPSLA 2021). */
const proofs: { readonly [model: string]: string } = {
  "single-paxos": "77",
  "multi-paxos": "87",
  "vertical-paxos": "97",
  "cas-paxos": "78",
  "chain-replication": "about 2,000",
  raft: "–",
};

const linesOf = (file: string): number =>
  readFileSync(new URL(file, root), "utf8").trimEnd().split("\n").length;
const thousands = (value: number): string => value.toLocaleString("en");

/** Bounds and faults, states, steps, and the time to the verdict. */
async function run({ model, reference }: CatalogEntry): Promise<string[]> {
  const instance = instantiate(model);
  const secondsSoFar = startCpuClock();
  const found = await exploreParallel(instance, { workers: 1, reference });
  const seconds = secondsSoFar();
  if (found.ending !== "complete") throw new Error(`${model.name} does not hold: ${found.ending}`);
  const bounds = Object.entries({ ...instance.bounds, ...instance.budgets }).map(
    ([name, value]) => `${name} ${value}`,
  );
  return [
    bounds.join(", "),
    thousands(found.states),
    thousands(found.transitions),
    `${seconds.toFixed(1)} s`,
  ];
}

/** How many mutants a model has, and the lines of the file that makes them. */
function mutantsOf(entries: readonly CatalogEntry[], name: string, file: string): string {
  const mutants = entries.filter(({ mutant }) => mutant?.of === name).length;
  return `${mutants} in ${linesOf(file)} lines`;
}

async function row(entry: CatalogEntry): Promise<string> {
  const { name } = entry.model;
  const cells = [
    name,
    linesOf(`models/protocols/${name}.ts`),
    proofs[name],
    mutantsOf(catalog, name, `models/mutants/${name}.ts`),
    ...(await run(entry)),
  ];
  return `| ${cells.join(" | ")} |`;
}

/** The same for code that runs: its lines, and those that tie it to the ADO. */
async function codeRow(entry: CatalogEntry): Promise<string> {
  const { name } = entry.model;
  const folder = "models/implementations/";
  const sum = (...files: string[]): number =>
    files.reduce((lines, file) => lines + linesOf(folder + file), 0);
  const cells = [
    name,
    sum("multi-paxos.c", "multi-paxos.h"),
    sum("multi-paxos-c.ts", "multi-paxos-system.ts"),
    mutantsOf(implementations, name, `${folder}mutants.ts`),
    ...(await run(entry)),
  ];
  return `| ${cells.join(" | ")} |`;
}

/** The file with each invariant, the lines of Coq that prove the same, and any further files. */
const invariants = [
  ["two-phase-commit", "two-phase-commit", "–"],
  ["paxos", "paxos", "–"],
  ["single-paxos", "paxos-family", "5K, shared"],
  ["multi-paxos", "paxos-family", "5K, shared"],
  ["cas-paxos", "paxos-family", "5K, shared"],
  ["vertical-paxos", "vertical-paxos", "5K, shared"],
  ["raft", "raft", "–", "raft-history"],
  [
    "chain-replication",
    "chain-order",
    "2K",
    "chain-flow",
    "chain-replication",
    "chain-words",
    "chain-history",
  ],
] as const;

async function proofRow([name, file, coq, ...more]: (typeof invariants)[number]): Promise<string> {
  const secondsSoFar = startCpuClock();
  const result = await prove(withInvariant(name), { fresh: true });
  if (!result.isProved) throw new Error(`${result}`);
  const { free, conjuncts, obligations } = result;
  const paths = [file, ...more].map((one) => `models/proofs/${one}.ts`);
  const lines = paths.map((path) => `[${linesOf(path)}](../../${path})`).join(" + ");
  return `| ${[name, free.join(", "), lines, coq, conjuncts.length, obligations, `${secondsSoFar().toFixed(0)} s`].join(" | ")} |`;
}

/** The theorem of each application, its file, and the lines of Coq that prove the same. */
const programs = [
  ["mutex", "lock", "–"],
  ["KV_correct", "kv-lock", "646"],
  ["KV_free_correct", "kv-lock-free", "359"],
  ["TM_repaired_settles", "two-phase-commit", "559"],
] as const;

/** The lines of a program that have an invariant, an `effect;` or a `fresh`. */
function linesOfHints(file: string): number {
  const text = readFileSync(new URL(file, root), "utf8");
  return (text.match(/^ *(invariant [^;]*|effect);|\(fresh /gm) ?? []).flatMap((hint) => hint.split("\n"))
    .length;
}

async function programRow([name, file, coq]: (typeof programs)[number]): Promise<string> {
  const path = `models/applications/${file}.ado`;
  const read = theoremsOf(path, readFileSync(new URL(path, root), "utf8"));
  const { model } = ("entries" in read ? read.entries : []).find((one) => one.name === name)!;
  const secondsSoFar = startCpuClock();
  const result = await prove(model, { fresh: true });
  if (!result.isProved) throw new Error(`${result}`);
  const cells = [
    `[${name}](../../${path})`,
    result.free.join(", "),
    linesOfHints(path),
    coq,
    result.program!.guessed,
  ];
  return `| ${cells.join(" | ")} | ${secondsSoFar().toFixed(0)} s |`;
}

const rows: string[] = [];
for (const entry of catalog) if (entry.model.name in proofs) rows.push(await row(entry));
const proofRows: string[] = [];
for (const invariant of invariants) proofRows.push(await proofRow(invariant));

const programRows: string[] = [];
for (const program of programs) programRows.push(await programRow(program));
const page = new URL("docs/background/effort.md", root);
const [inferred] = /^## Inferred invariants$.*/ms.exec(readFileSync(page, "utf8"))!;

writeFileSync(
  page,
  `# Modelling effort

\`npm run bench -- effort\` writes this page, up to its last section. It compares models with the Coq proofs of Honoré et al. (OOPSLA 2021), which cover all bounds.
Lines include comments. The proofs share about 5,000 more lines, the Paxos models ${linesOf("models/protocols/paxos-core.ts") + linesOf("models/protocols/paxos-rules.ts")}, and the Raft models ${linesOf("models/protocols/raft-core.ts")}.
Times are CPU times of one worker, including startup.

| protocol | lines | lines of Coq | mutants | bounds and faults | states | steps | time to verdict |
|---|---|---|---|---|---|---|---|
${rows.join("\n")}

The authors verify 2,600 lines of C with 43,900 lines of proof. Muchado checks a smaller Multi-Paxos, at small bounds:

| code | lines of C | lines of the model | mutants | bounds and faults | states | steps | time to verdict |
|---|---|---|---|---|---|---|---|
${await codeRow(implementations[0]!)}

## Proofs for all sizes

[\`muchado prove\`](../reference/proofs.md) needs only an invariant beside the model. Single-, Multi- and CASPaxos share one. The Coq proofs take
about 5,000 lines (5K) for the Paxos family, and about 2,000 (2K) for Chain Replication. Coq's kernel is a much smaller thing to trust.
Times are CPU times of all threads, with the package \`z3-solver\` and \`--fresh\`.

| protocol | free bounds | lines of the invariant | lines of Coq | conjuncts | obligations | time to proof |
|---|---|---|---|---|---|---|
${proofRows.join("\n")}

Raft and Chain Replication also have history, in their last files.
\`npm run bench -- proofs\` repeats each proof ten times; \`proofs drop\` leaves out each conjunct, and
\`proofs mutants\` tries the mutants.

## Proofs of programs

[A proof of a program](../reference/program-proofs.md) needs only hints in it. Those of two-phase commit serve all safety theorems of
\`TMRepaired\`. The lines of Coq are the authors' for their own version of each application.

| theorem | free sizes | lines of hints | lines of Coq | guessed invariants | time to proof |
|---|---|---|---|---|---|
${programRows.join("\n")}

${inferred}`,
);
