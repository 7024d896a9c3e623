/** `muchado ci --shard`: one part of a suite, for a machine of its own. */

import { createHash } from "node:crypto";
import { runText } from "../../report/runs/run-text.ts";
import { painter } from "../../report/text/paint.ts";
import { INTERRUPTED } from "../../verdict/exit-codes.ts";
import { exitCodeOf, type Run } from "../../verdict/run.ts";
import { inPart, type Part, writePart } from "../files/suite-parts.ts";
import type { CiOptions } from "../plan/ci-options.ts";
import { modelDigest } from "../plan/model-digest.ts";
import { runsIn, type Suite } from "../plan/suite.ts";
import { hasColor, print, remark, terminalWidth } from "../process/streams.ts";
import { readTool } from "../process/tool.ts";
import { pipeline } from "../run/pipeline.ts";

/**
 * Runs a part and writes what it came to. Gates are judged where all parts are put together.
 * @returns the exit code of its own runs, mutants left aside  @throws UsageError if the part cannot be written
 */
export async function carryOutPart(
  suite: Suite,
  { file, reporters, workers, isQuiet, isPlain, parts }: CiOptions,
  part: Part,
  signal: AbortSignal,
): Promise<number> {
  const all = runsIn(suite);
  const digests = await digestsOf(suite);
  const budget = file.config.budget ?? {};
  const runs: Run[] = [];
  for await (const run of pipeline(inPart(all, part), { workers, isQuiet, signal, budget })) {
    runs.push(run);
    if (reporters.isText)
      print(runText(run, { width: terminalWidth(), paint: painter(hasColor(isPlain)), hasCoverage: false }));
  }
  if (signal.aborted) return INTERRUPTED;
  remark(
    `wrote ${writePart(parts, part, digests, runs)}; \`muchado ci --merge ${parts}\` judges all parts together`,
  );
  const isMutant = inPart(
    all.map((_, i) => i >= suite.runs.length),
    part,
  );
  return exitCodeOf(runs.filter((_, i) => !isMutant[i]));
}

/** A digest of each run of a suite: of its model's code, what is expected of it, and how and by which version it is searched. */
export function digestsOf(suite: Suite): Promise<string[]> {
  const { version } = readTool();
  return Promise.all(
    runsIn(suite).map(async ({ plan: { origin, instance, properties, reductions }, budget }) => {
      const { bounds, budgets, model } = instance;
      const search = [version, bounds, budgets, properties, reductions, budget];
      const how = JSON.stringify([await modelDigest(origin, instance), model.expected ?? "holds", search]);
      return createHash("sha256").update(how).digest("hex");
    }),
  );
}
