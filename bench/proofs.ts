/**
 * Measures the proofs of the bundled protocols: `proofs [repeat | drop | mutants | infer] [protocol…]`.
 *
 * - `repeat` proves each ten times without cached answers, and prints the CPU times and whether the obligations were the same.
 * - `drop` leaves out each conjunct in turn, and prints the verdict and the time to it.
 * - `mutants` prints the verdict of each mutant that a search kills.
 * - `infer` proves each with inferred conjuncts, for each seed in `SEEDS`. By default it takes the models in `inference`.
 */

import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { loadCatalog } from "../models/all.ts";
import { withInvariant } from "../models/proofs/with-invariant.ts";
import { instantiate, type ProofResult } from "../src/index.ts";
import { type Measurement, measure } from "./measure.ts";

const root = new URL("../../", import.meta.url);
const [mode = "repeat", ...named] = process.argv.slice(2);
const catalog = await loadCatalog(undefined, "pinned");
const withoutInvariant = readdirSync(new URL("bench/inference", root), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".ts"))
  .map((file) => join("bench/inference", file));
const usual =
  mode === "infer"
    ? ["two-phase-commit", "paxos", "single-paxos", "cas-paxos", ...withoutInvariant.sort()]
    : catalog.flatMap(({ model, proof, mutant }) => (proof && !mutant ? [model.name] : []));
const protocols = named.length > 0 ? named : usual;
const folder = mkdtempSync(join(tmpdir(), "muchado-proofs-"));

/** A proof that fails is measured too: violated, not inductive, vacuous or refused. */
const EXIT_CODES = [0, 1, 2, 3, 64];

async function run(...words: readonly string[]): Promise<ProofResult & Measurement> {
  const launcher = fileURLToPath(new URL("bin/muchado.js", root));
  const command = [process.execPath, launcher, "prove", "--json", "--fresh", "--quiet", ...words];
  const measurement = await measure(command, EXIT_CODES);
  return { ...JSON.parse(measurement.output).proofs[0], ...measurement };
}

async function repeat(protocol: string): Promise<void> {
  const runs: { cpuSeconds: number; outcome: string }[] = [];
  while (runs.length < 10) {
    const { verdict, cpuSeconds } = await run(protocol, "--out", folder);
    const scripts = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
      (file) => file.startsWith(protocol) && file.endsWith(".smt2"),
    );
    const hash = scripts
      .sort()
      .reduce((all, file) => all.update(readFileSync(join(folder, file))), createHash("sha256"));
    runs.push({ cpuSeconds, outcome: `${verdict}, obligations ${hash.digest("hex").slice(0, 8)}` });
  }
  console.log(
    `${protocol}: ${[...new Set(runs.map(({ outcome }) => outcome))].join(" or ")}; CPU s ${runs.map(({ cpuSeconds }) => cpuSeconds.toFixed(0)).join(" ")}`,
  );
}

async function drop(protocol: string): Promise<void> {
  const file = join(folder, "without.js");
  for (const conjunct of instantiate(withInvariant(protocol)).conjuncts) {
    const module = JSON.stringify(fileURLToPath(new URL("lib/models/proofs/with-invariant.js", root)));
    writeFileSync(
      file,
      `import { withInvariant } from ${module};\nexport default withInvariant("${protocol}", "${conjunct}");\n`,
    );
    const { verdict, counterexample, wallSeconds } = await run(file);
    console.log(
      `${protocol} without ${conjunct}: ${verdict} ${counterexample?.obligation ?? ""}, ${wallSeconds.toFixed(1)} s`,
    );
  }
}

async function mutants(protocol: string): Promise<void> {
  for (const { model, mutant } of catalog)
    if (mutant?.of === protocol && mutant.survives === undefined)
      console.log(`${model.name}: ${(await run(model.name)).verdict}`);
}

async function infer(protocol: string): Promise<void> {
  for (const seed of (process.env.SEEDS ?? "1").split(",")) {
    const words = ["--infer", "--seed", seed, "--workers", "1", "--no-types", "--max-seconds", "600"];
    const { verdict, conjuncts, cpuSeconds } = await run(protocol, ...words);
    console.log(
      `${protocol}, seed ${seed}: ${verdict}, ${conjuncts.length} conjuncts, ${cpuSeconds.toFixed(0)} CPU s`,
    );
  }
}

try {
  const benchmark = { repeat, drop, mutants, infer }[mode];
  if (benchmark === undefined) throw new Error(`${mode} is none of repeat, drop, mutants and infer`);
  for (const protocol of protocols) await benchmark(protocol);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
