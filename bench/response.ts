/**
 * How soon Muchado answers: `npm run response`. The least checks there are, of a model that comes with it and of one in a file, from
 * their start to their end, beside Node with nothing to do; and a watched model, from the moment it is saved to the line with the
 * verdict. Medians of `--rounds`, and the load of the machine.
 */

import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values } = parseArgs({ options: { rounds: { type: "string", default: "15" } } });
const rounds = Number(values.rounds);
const launcher = fileURLToPath(new URL("../../bin/muchado.js", import.meta.url));
const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;

function startMilliseconds(words: readonly string[]): number {
  const start = performance.now();
  spawnSync(process.execPath, words, { stdio: "ignore" });
  return performance.now() - start;
}

const folder = mkdtempSync(join(tmpdir(), "muchado-response-"));
const file = join(folder, "lease.ts");
const text = /^```ts\n([\s\S]*?)^```$/m.exec(readme)![1]!;
writeFileSync(file, text);

/** Saves the model of the README again and again, with another promise each time. */
async function savedMilliseconds(): Promise<number> {
  const child = spawn(process.execPath, [launcher, "check", file, "--watch", "--quiet"]);
  const times: number[] = [];
  let saved: number | undefined;
  for await (const output of child.stdout.setEncoding("utf8")) {
    if (!/^(holds|violated) /m.test(output)) continue;
    if (saved !== undefined) times.push(performance.now() - saved);
    if (times.length === rounds) break;
    await new Promise((resolve) => setTimeout(resolve, 200));
    saved = performance.now();
    writeFileSync(file, text.replace("holding <= 1", `holding <= ${1 + (times.length % 2)}`));
  }
  child.kill();
  return median(times);
}

const starts = { node: [] as number[], check: [] as number[], file: [] as number[] };
for (let round = 0; round < rounds; round++) {
  starts.node.push(startMilliseconds(["--eval", "0"]));
  starts.check.push(startMilliseconds([launcher, "check", "two-phase-commit", "--quiet"]));
  starts.file.push(startMilliseconds([launcher, "check", file, "--faults", "expire=0", "--quiet"]));
}
const [node, check, ofFile] = [median(starts.node), median(starts.check), median(starts.file)];
const saved = await savedMilliseconds();
rmSync(folder, { recursive: true });
const load = loadavg()[0]!.toFixed(1);
process.stdout.write(`Node alone: ${node.toFixed(0)} ms
the least check: ${check.toFixed(0)} ms, ${(check / node).toFixed(1)} times that
the same of a file: ${ofFile.toFixed(0)} ms, ${(ofFile / node).toFixed(1)} times that
from save to verdict: ${saved.toFixed(0)} ms, ${(saved / node).toFixed(2)} times that
load of the machine: ${load}
`);
