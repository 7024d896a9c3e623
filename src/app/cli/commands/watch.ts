/** `--watch` of `muchado check` and `muchado prove`: checks a model again whenever its files are saved, at the smallest bounds first. */

import { resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { foreignCodeFiles } from "../../../modelling/model/foreign-code.ts";
import { BoundsError } from "../../../modelling/model/model.ts";
import { runReportText, runStatusOf } from "../../../reports/runs/run-text.ts";
import { printableLines } from "../../../reports/text/printable.ts";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { type PlannedRun, planRun } from "../../runner/plan/plan.ts";
import { deliverSignals, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { printRemark } from "../../runner/process/notices.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { executeRunPlan } from "../../runner/run/carry-out.ts";
import { wholeMachineResources } from "../../runner/run/run-context.ts";
import { recordedSourceFilesOf } from "../../runner/targets/model-file.ts";
import { SourceWatcher } from "../../runner/targets/source-watcher.ts";
import { type CheckTarget, findTargets, modelFileOf } from "../../runner/targets/targets.ts";
import type { CheckCommandOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { terminalReportStyle } from "../output/print-runs.ts";
import { print } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

/** Editors save a file in several writes. */
const SAVING_MILLISECONDS = 5;
const CLEAR = "\x1b[2J\x1b[3J\x1b[H";

/** Checks until it is interrupted.  @returns the exit code.  @throws UsageError if there is nothing to watch */
export async function watchAndCheck(
  options: CheckCommandOptions,
  typed: RawArguments,
  loadCatalog: LoadCatalog,
): Promise<number> {
  const files = watchedFiles(options, typed);
  const { signal } = watchForInterrupts();
  const sources = new SourceWatcher([...files.keys()], (name) => {
    const file = files.get(name)!;
    return [resolve(file), ...recordedSourceFilesOf(file), ...foreignCodeFiles];
  });
  const display = new TerminalProgress(process.stderr, options.isQuiet);
  /** The output of each target, to print again after the screen is cleared. */
  const said = new Map<string, (() => void)[]>();
  while (!signal.aborted) {
    const ending = AbortSignal.any([signal, sources.next()]);
    for (const name of sources.due) said.set(name, []);
    if (process.stdout.isTTY) {
      print(CLEAR);
      for (const say of [...said.values()].flat()) say();
    }
    const search: Search = async (plan) => {
      sources.update();
      const line = display.begin(plan.target);
      return executeRunPlan(plan, options, wholeMachineResources(ending, line)).finally(() => line.end());
    };
    for (const name of sources.due) {
      for await (const say of answersTo(name, options, loadCatalog, search)) {
        sources.update();
        if (ending.aborted) break;
        said.get(name)!.push(say);
        say();
      }
      await deliverSignals();
      if (ending.aborted) break;
      sources.due.delete(name);
    }
    await waitForAbort(ending);
    await wait(SAVING_MILLISECONDS);
  }
  sources.close();
  return EXIT_INTERRUPTED;
}

/** The file of each target.  @throws UsageError */
function watchedFiles(
  options: CheckCommandOptions,
  typed: RawArguments,
): ReadonlyMap<string, string | undefined> {
  const other = ["json", "out", "html", "checkpoint", "resume", "queue"].find(
    (option) => typed.has(option) || typed.value(option) !== undefined,
  );
  if (other !== undefined)
    throw new UsageError(`--watch prints one answer after another: leave out --${other}`);
  const files = new Map(options.targets.map((target) => [target, modelFileOf(target)]));
  const [named] = [...files].find(([, file]) => file === undefined) ?? [];
  if (named !== undefined || files.size === 0)
    throw new UsageError(`--watch needs model files${named === undefined ? "" : `, and ${named} is none`}`);
  return files;
}

type Search = (plan: PlannedRun) => Promise<Run>;

/** Checks all models of a target. Yields functions that print a run or an error. */
async function* answersTo(
  name: string,
  options: CheckCommandOptions,
  loadCatalog: LoadCatalog,
  search: Search,
): AsyncGenerator<() => void> {
  const style = terminalReportStyle(options);
  try {
    const targets = await findTargets(name, loadCatalog, options);
    // Planning discards pending signals, so deliver them first, and plan everything before the searches.
    await deliverSignals();
    const plans = targets.map((target) => [leastPlan(target, options), planRun(target, options)] as const);
    for (const [small, asked] of plans) {
      const first = small && (await search(small));
      const least = first && runStatusOf(first) === "violated" ? first : undefined;
      if (least !== undefined) yield () => print(runReportText(least, style));
      // A property that is violated at the smallest bounds may hold at the requested ones.
      const run = await search(asked);
      if (least === undefined || violatedNames(least) !== violatedNames(run))
        yield () => print(runReportText(run, { ...style, isQuiet: options.isQuiet || targets.length > 1 }));
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    yield () => printRemark(printableLines(error.message).join("\n"));
  }
}

const violatedNames = ({ properties }: Run): string =>
  properties.flatMap(({ name, verdict }) => (verdict === "violated" ? [name] : [])).join();

/** Plans the run at the smallest bounds, where a violation is found soonest and is easiest to read. */
function leastPlan(target: CheckTarget, options: CheckCommandOptions): PlannedRun | undefined {
  const { bounds } = target.model;
  const least = Object.fromEntries(Object.entries(bounds).map(([name, { min }]) => [name, min]));
  if (
    options.proving ||
    Object.keys(options.bounds).length > 0 ||
    Object.values(bounds).every((one) => one.min === one.default)
  )
    return undefined;
  try {
    return planRun(target, { ...options, bounds: least });
  } catch (error) {
    // Some bounds make no sense together.
    if (error instanceof UsageError || error instanceof BoundsError) return undefined;
    throw error;
  }
}
