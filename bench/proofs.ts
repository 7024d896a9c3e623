/**
 * Measures the proofs of the bundled protocols: `npm run proofs -- [repeat | drop | mutants] [protocol…]`.
 *
 * - `repeat` proves each ten times without a memory, and prints the CPU times and whether the obligations were the same.
 * - `drop` leaves out each conjunct in turn, and prints the verdict and the time to it.
 * - `mutants` prints the verdict of each mutant that a search kills.
 */

import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { loadCatalog } from "../models/all.ts";
import { withInvariant } from "../properties/proofs.ts";
import { instantiate, type ProofResult } from "../src/index.ts";

const root = new URL("../../", import.meta.url);
const [mode = "repeat", ...named] = process.argv.slice(2);
const catalog = await loadCatalog(undefined, "pinned");
const protocols =
  named.length > 0
    ? named
    : catalog.flatMap(({ model, proof, mutant }) => (proof && !mutant ? [model.name] : []));
const folder = mkdtempSync(join(tmpdir(), "muchado-proofs-"));

/** Makes the process report its CPU time, with that of all its threads. */
const REPORT_CPU = `data:text/javascript,import { isMainThread } from "node:worker_threads";
  if (isMainThread) process.on("exit", () => console.error("cpu", (process.cpuUsage().user + process.cpuUsage().system) / 1e6));`;

function run(...words: readonly string[]): ProofResult & { readonly cpu: number; readonly wall: number } {
  const command = [
    fileURLToPath(new URL("bin/muchado.js", root)),
    "prove",
    "--json",
    "--fresh",
    "--quiet",
    ...words,
  ];
  const start = performance.now();
  const { stdout, stderr } = spawnSync(process.execPath, ["--import", REPORT_CPU, ...command], {
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  return {
    ...JSON.parse(stdout).proofs[0],
    cpu: Number(/cpu (\S+)/.exec(stderr)?.[1]),
    wall: (performance.now() - start) / 1000,
  };
}

function repeat(protocol: string): void {
  const runs = Array.from({ length: 10 }, () => {
    const { verdict, cpu } = run(protocol, "--out", folder);
    const scripts = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
      (file) => file.startsWith(protocol) && file.endsWith(".smt2"),
    );
    const hash = scripts
      .sort()
      .reduce((all, file) => all.update(readFileSync(join(folder, file))), createHash("sha256"));
    return { cpu, outcome: `${verdict}, obligations ${hash.digest("hex").slice(0, 8)}` };
  });
  console.log(
    `${protocol}: ${[...new Set(runs.map(({ outcome }) => outcome))].join(" or ")}; CPU s ${runs.map(({ cpu }) => cpu.toFixed(0)).join(" ")}`,
  );
}

function drop(protocol: string): void {
  const file = join(folder, "without.js");
  for (const conjunct of instantiate(withInvariant(protocol)).conjuncts) {
    const module = JSON.stringify(fileURLToPath(new URL("lib/properties/proofs.js", root)));
    writeFileSync(
      file,
      `import { withInvariant } from ${module};\nexport default withInvariant("${protocol}", "${conjunct}");\n`,
    );
    const { verdict, counterexample, wall } = run(file);
    console.log(
      `${protocol} without ${conjunct}: ${verdict} ${counterexample?.obligation ?? ""}, ${wall.toFixed(1)} s`,
    );
  }
}

function mutants(protocol: string): void {
  for (const { model, mutant } of catalog)
    if (mutant?.of === protocol && mutant.survives === undefined)
      console.log(`${model.name}: ${run(model.name).verdict}`);
}

try {
  const measure = { repeat, drop, mutants }[mode];
  if (measure === undefined) throw new Error(`${mode} is none of repeat, drop and mutants`);
  for (const protocol of protocols) measure(protocol);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
