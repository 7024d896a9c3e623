/** `muchado mutants`: tests a check on models with one defect each, which are known or generated. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import {
  generatedMutantsDocument,
  generatedMutantsText,
} from "../../../reports/runs/generated-mutants-text.ts";
import { killMatrixDocument, killMatrixRowText } from "../../../reports/runs/kill-matrix.ts";
import { countWithNoun } from "../../../reports/text/figures.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { type MutationTestResult, mutationTestExitCode } from "../../../verdicts/gate/generated-mutants.ts";
import {
  type MutantResult,
  type MutantWithRuns,
  mutantResultOf,
  unexpectedMutantRunMessages,
} from "../../../verdicts/gate/mutants.ts";
import { outcomeExitCode } from "../../../verdicts/gate/outcome.ts";
import { EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { type MutantGenerationPlan, planMutantGeneration } from "../../runner/mutants/plan-generation.ts";
import { tryGeneratedMutants } from "../../runner/mutants/try-generated.ts";
import { chosenMutants, planMutantRuns } from "../../runner/plan/planned-mutants.ts";
import { runExitingOnInterrupt, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { executeRunPlan } from "../../runner/run/carry-out.ts";
import { type RunJob, scheduleJobs } from "../../runner/run/scheduler.ts";
import { catalogEntryToTarget } from "../../runner/targets/targets.ts";
import { checkOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readSeconds } from "../options/option-values.ts";
import { print, shouldPrintColor, terminalWidth } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

/** @returns the exit code: 3 if a mutant is not caught as its model says.  @throws UsageError */
export async function mutantsCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  if (typed.has("generate")) return generateMutants(typed, loadCatalog);
  const stray = ["bound", "faults", "property"].find((option) => typed.values(option).length > 0);
  if (stray !== undefined)
    throw new UsageError(`--${stray} needs --generate: a known mutant has its own settings`);
  if (typed.value("queue") !== undefined)
    throw new UsageError("--queue needs --generate; `muchado ci --shard` splits known mutants");
  const interrupts = watchForInterrupts();
  const options = checkOptions(typed);
  const chosen = chosenMutants(await loadCatalog(), options.targets);
  const planned = chosen.map((entry) => planMutantRuns(catalogEntryToTarget(entry), entry.mutant!, options));
  const jobs = planned
    .flatMap(({ plans }) => plans)
    .map(({ plan }): RunJob => ({ plan, carryOut: (resources) => executeRunPlan(plan, options, resources) }));
  const { workers, isSequential, limits } = options;
  const answers = scheduleJobs(jobs, {
    workers,
    isSequential,
    maxBytes: limits.maxBytes,
    signal: interrupts.signal,
    display: new TerminalProgress(process.stderr, options.isQuiet),
  });
  const tried: MutantWithRuns[] = [];
  for (const { mutant, plans } of planned) {
    const runs = [];
    for (const { at } of plans) {
      const { value: run } = await answers.next();
      if (run !== undefined) runs.push({ at, run });
    }
    if (interrupts.signal.aborted) break;
    tried.push({ mutant, runs });
    if (!options.isJson)
      print(killMatrixRowText(tried.at(-1)!, createTerminalStyler(shouldPrintColor(options.isPlain))));
  }
  if (options.isJson) print(jsonText(killMatrixDocument(tried)));
  else print(summary(tried, planned.length));
  return interrupts.signal.aborted
    ? EXIT_INTERRUPTED
    : outcomeExitCode({ runs: [], mutants: tried, failures: tried.flatMap(unexpectedMutantRunMessages) });
}

const DECIDED: readonly MutantResult[] = ["killed", "survives"];

function summary(tried: readonly MutantWithRuns[], planned: number): string {
  const killed = tried.filter(({ runs }) => mutantResultOf(runs[0]!.run) === "killed").length;
  const unexpected = tried.flatMap(unexpectedMutantRunMessages);
  const open = tried.filter(({ runs }) =>
    runs.some(({ run }) => !DECIDED.includes(mutantResultOf(run))),
  ).length;
  const rest =
    unexpected.length > 0
      ? `${unexpected.length} unexpected`
      : open > 0
        ? `${open} without an answer`
        : "all as expected";
  const end = tried.length < planned ? `interrupted, ${planned - tried.length} not tried` : rest;
  return `\n${countWithNoun(tried.length, "mutant")}: ${killed} killed, ${tried.length - killed} not; ${end}\n`;
}

/** @returns the exit code: 1 if only larger bounds catch a mutant.  @throws UsageError */
async function generateMutants(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const options = checkOptions(typed);
  if (options.targets.length === 0)
    throw new UsageError("--generate needs a target: a model file, a program, or a name from `muchado list`");
  const planned: MutantGenerationPlan[] = [];
  for (const name of new Set(options.targets))
    planned.push(await runExitingOnInterrupt(() => planMutantGeneration(name, options, loadCatalog)));
  const url = typed.value("queue");
  const queue = url === undefined ? undefined : await import("../../runner/queue/lead-mutants.ts");
  const sharers = await queue?.planDistributedMutants(planned, options, url!);
  const { signal } = watchForInterrupts();
  const display = new TerminalProgress(process.stderr, options.isQuiet);
  const text = {
    width: terminalWidth(),
    paint: createTerminalStyler(shouldPrintColor(options.isPlain)),
    hasCoverage: false,
  };
  const mutantStepSeconds = readSeconds(typed, "step-seconds");
  const all: MutationTestResult[] = [];
  for (const [i, generation] of planned.entries()) {
    const settings = { ...options, mutantStepSeconds, display, signal, shareBatches: sharers?.[i] };
    all.push(await tryGeneratedMutants(generation, settings));
    if (!options.isJson) print((all.length > 1 ? "\n" : "") + generatedMutantsText(all.at(-1)!, text));
    if (signal.aborted) break;
  }
  if (options.isJson) print(jsonText(generatedMutantsDocument(all)));
  return mutationTestExitCode(all);
}
