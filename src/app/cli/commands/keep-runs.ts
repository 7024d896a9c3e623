/** `muchado simulate --keep`: writes random runs to files, for test drivers in any language. */

import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { writeAtomically } from "../../../base/atomic-write.ts";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { itfText } from "../../../reports/exports/export-itf.ts";
import { countWithNoun, formatCount } from "../../../reports/text/figures.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { generateRandomRuns, RUN_FILTER_MODES } from "../../../search/simulate/kept-runs.ts";
import { EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { traceDocumentOfRun } from "../../../verdicts/trace/run-document.ts";
import { encodeTrace } from "../../../verdicts/trace/trace-bytes.ts";
import { makeFolder } from "../../runner/files/make-folder.ts";
import { runFileStem } from "../../runner/files/run-name.ts";
import { planRuns } from "../../runner/plan/plan.ts";
import { watchForInterrupts } from "../../runner/process/interrupts.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { SimulateOptions } from "../options/simulate-options.ts";
import { print } from "../output/streams.ts";

/** The default number of random runs. */
const STANDARD_RUNS = 1000;

/** Writes each kept run in two formats: as a JSON trace and as ITF.  @returns the exit code.  @throws UsageError */
export async function saveSimulatedRuns(
  options: SimulateOptions,
  { keep, hasRuns }: { readonly keep: string; readonly hasRuns: boolean },
  loadCatalog: LoadCatalog,
): Promise<number> {
  const how = RUN_FILTER_MODES.find((known) => known === keep);
  if (how === undefined)
    throw new UsageError(`--keep: it is ${RUN_FILTER_MODES.join(" or ")}, not ${JSON.stringify(keep)}`);
  if (options.out === undefined)
    throw new UsageError("--keep writes runs as files: say where with --out FOLDER");
  const { signal } = watchForInterrupts();
  const { seed, steps } = options;
  const runs = hasRuns ? options.to : STANDARD_RUNS;
  makeFolder(options.out);
  for (const { instance, target, repeat } of await planRuns(options, loadCatalog, "simulate")) {
    const origin = {
      tool: readToolVersion(),
      target,
      repeat: `${repeat} --keep ${keep} --runs ${runs}`,
      seed,
    };
    let drawn = 0;
    let kept = 0;
    for (const run of generateRandomRuns(instance, { seed, runs, steps, keep: how })) {
      drawn++;
      await setImmediate();
      if (signal.aborted) return EXIT_INTERRUPTED;
      const document = run && traceDocumentOfRun(instance, run, origin);
      if (document === undefined) continue;
      const path = join(options.out, `${runFileStem(document)}-run${++kept}`);
      writeAtomically(`${path}.trace.json`, encodeTrace(document, "json"));
      writeAtomically(`${path}.itf.json`, itfText(document));
    }
    const what = `${formatCount(kept)} of ${countWithNoun(drawn, "run")}`;
    print(
      `kept ${what} of ${escapeUnprintable(target)} in ${escapeUnprintable(options.out)}, with seed ${seed}\n`,
    );
  }
  return 0;
}
