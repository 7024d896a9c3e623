/**
 * `planted [SEED [FAULTS]]` plants random faults in the translation of proofs, one at a time, and counts how many the check of
 * the translation stops. It goes on until so many have changed a formula.
 */

import { spawnSync } from "node:child_process";
import { type Profiler, Session } from "node:inspector/promises";
import { fileURLToPath } from "node:url";
import { Random } from "../../src/base/random.ts";
import { allFaults, type Fault, PROVER } from "./faults.ts";
import type { Finding, Job } from "./try-fault.ts";

const MAX_SAMPLES = 20;
const MAX_SECONDS = 240;

const [seed = 1, wanted = 40] = process.argv.slice(2).map(Number);
const random = new Random(seed);

const session = new Session();
session.connect();
await session.post("Profiler.enable");
await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
const { digestOf, instanceOf, SAMPLES } = await import("./samples.ts");

/** Which code has run since the last call. */
async function coverage(): Promise<(fault: Fault) => boolean> {
  const { result } = await session.post("Profiler.takePreciseCoverage");
  const files = new Map(result.map(({ url, functions }) => [url, functions.flatMap(({ ranges }) => ranges)]));
  const lengthOf = ({ startOffset, endOffset }: Profiler.CoverageRange): number => endOffset - startOffset;
  return ({ file, offset }) => {
    const [innermost] = (files.get(new URL(file, PROVER).href) ?? [])
      .filter(({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset)
      .sort((a, b) => lengthOf(a) - lengthOf(b));
    return (innermost?.count ?? 0) > 0;
  };
}

function tried(job: Job): [Finding | "did not end" | "crashed", samples: readonly string[]] {
  const script = fileURLToPath(new URL("try-fault.js", import.meta.url));
  const { stdout, status, signal } = spawnSync(process.execPath, [script, JSON.stringify(job)], {
    encoding: "utf8",
    timeout: MAX_SECONDS * 1000,
  });
  if (signal !== null) return ["did not end", []];
  return status === 0 ? JSON.parse(stdout) : ["crashed", []];
}

const runsAtStart = await coverage();
const samples = [];
for (const name of SAMPLES) {
  const digest = digestOf(await instanceOf(name));
  const runs = await coverage();
  if (digest !== undefined) samples.push({ name, digest, runs });
}
session.disconnect();

const counts = new Map<string, number>();
let changing = 0;
for (const fault of random.order(allFaults())) {
  const reaching = samples.filter(({ runs }) => runsAtStart(fault) || runs(fault));
  if (reaching.length === 0) continue;
  const some = random.order(reaching).slice(0, MAX_SAMPLES);
  const [finding, where] = tried({ fault, samples: some.map(({ name, digest }) => [name, digest]) });
  counts.set(finding, (counts.get(finding) ?? 0) + 1);
  if (finding === "same formulas") continue;
  const { file, offset, right, wrong, line } = fault;
  console.log(`${finding} (${where.join(", ")}): ${file} at ${offset}, "${wrong}" for "${right}" in ${line}`);
  if (finding !== "crashed" && ++changing === wanted) break;
}
console.log([...counts].map(([finding, count]) => `${finding}: ${count}`).join("; "));
