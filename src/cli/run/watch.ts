/** `muchado check FILE --watch`: the process stays, warm, and checks what is saved, the smallest bounds first. */

import { existsSync, type FSWatcher, watch as watchFolder } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { aborted } from "../../explore/paths/breakable.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { foreignFiles } from "../../model/foreign-code.ts";
import { BoundsError } from "../../model/model.ts";
import { runLine } from "../../report/runs/run-line.ts";
import { runText, statusOf } from "../../report/runs/run-text.ts";
import { painter } from "../../report/text/paint.ts";
import { printableLines } from "../../report/text/printable.ts";
import { INTERRUPTED } from "../../verdict/exit-codes.ts";
import { withPlace } from "../../verdict/failure-place.ts";
import type { Run } from "../../verdict/run.ts";
import type { CheckOptions } from "../options/check-options.ts";
import { sourcesOf } from "../plan/model-file.ts";
import { type PlannedRun, planRun } from "../plan/plan.ts";
import { findTargets, modelFileOf, type Target } from "../plan/targets.ts";
import { hearSignals, watchForInterrupts } from "../process/interrupts.ts";
import { hasColor, print, remark, terminalWidth } from "../process/streams.ts";
import { UsageError } from "../process/usage-error.ts";
import { carryOut } from "./one-run.ts";
import { ProgressDisplay } from "./progress-display.ts";

/** Editors write a file in several goes. */
const SETTLING_MILLISECONDS = 5;
const CLEAR = "\x1b[2J\x1b[3J\x1b[H";

/** Checks until it is interrupted.  @returns the exit code.  @throws UsageError if there is nothing to watch */
export async function watch(options: CheckOptions, loadCatalog: LoadCatalog): Promise<number> {
  const files = new Map(options.targets.map((target) => [target, modelFileOf(target)]));
  const [named] = [...files].find(([, file]) => file === undefined) ?? [];
  if (named !== undefined || files.size === 0)
    throw new UsageError(`--watch needs model files${named === undefined ? "" : `, and ${named} is none`}`);
  const { signal } = watchForInterrupts();
  const sources = new Sources([...files.keys()], (name) => {
    const file = files.get(name)!;
    return [resolve(file), ...sourcesOf(file), ...foreignFiles];
  });
  const display = new ProgressDisplay(process.stderr, options.isQuiet);
  /** What was said of each target, to be said again on a cleared screen. */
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
      const turn = { signal: ending, others: undefined, maxBytes: Infinity, line };
      return withPlace(await carryOut(plan, options, turn).finally(() => line.end()), plan);
    };
    for (const name of sources.due) {
      for await (const say of answersTo(name, options, loadCatalog, search)) {
        sources.update();
        if (ending.aborted) break;
        said.get(name)!.push(say);
        say();
      }
      await hearSignals();
      if (ending.aborted) break;
      sources.due.delete(name);
    }
    await aborted(ending);
    await wait(SETTLING_MILLISECONDS);
  }
  sources.close();
  return INTERRUPTED;
}

type Search = (plan: PlannedRun) => Promise<Run>;

/** Checks all models of a target. Each answer prints a run, or what is wrong with the target. */
async function* answersTo(
  name: string,
  options: CheckOptions,
  loadCatalog: LoadCatalog,
  search: Search,
): AsyncGenerator<() => void> {
  const { hasCoverage, isVerbose } = options;
  const text = { width: terminalWidth(), paint: painter(hasColor(options.isPlain)), hasCoverage };
  try {
    const targets = await findTargets(name, loadCatalog, options);
    const isBrief = targets.length > 1 && !isVerbose && !hasCoverage;
    // Planning drops a signal that waits for its handler, so all of it comes before the searches.
    await hearSignals();
    const plans = targets.map((target) => [leastPlan(target, options), planRun(target, options)] as const);
    for (const [small, asked] of plans) {
      const first = small && (await search(small));
      const least = first && statusOf(first) === "violated" ? first : undefined;
      if (least !== undefined) yield () => print(runText(least, text));
      // What is violated within the smallest bounds may hold within those that are asked for.
      const run = await search(asked);
      if (least === undefined || violatedIn(least) !== violatedIn(run))
        yield () => print((isBrief ? runLine(run, text) : undefined) ?? runText(run, text));
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    yield () => remark(printableLines(error.message).join("\n"));
  }
}

const violatedIn = ({ properties }: Run): string =>
  properties.flatMap(({ name, verdict }) => (verdict === "violated" ? [name] : [])).join();

/** The run within the smallest bounds, where a violation is found first and is the easiest to read. */
function leastPlan(target: Target, options: CheckOptions): PlannedRun | undefined {
  const { bounds } = target.model;
  const least = Object.fromEntries(Object.entries(bounds).map(([name, { min }]) => [name, min]));
  if (Object.keys(options.bounds).length > 0 || Object.values(bounds).every((one) => one.min === one.default))
    return undefined;
  try {
    return planRun(target, { ...options, bounds: least });
  } catch (error) {
    // Some bounds make no sense together.
    if (error instanceof UsageError || error instanceof BoundsError) return undefined;
    throw error;
  }
}

/** Watches the files that targets are made of. */
class Sources {
  /** The targets that have no answer for their files as they are now. */
  readonly due: Set<string>;
  readonly #targets: readonly string[];
  readonly #filesOf: (target: string) => readonly string[];
  readonly #folders = new Map<string, FSWatcher>();
  #saved = new AbortController();

  constructor(targets: readonly string[], filesOf: (target: string) => readonly string[]) {
    this.due = new Set(targets);
    this.#targets = targets;
    this.#filesOf = filesOf;
    this.update();
  }

  /** Aborted when a file is saved from now on. */
  next(): AbortSignal {
    this.#saved = new AbortController();
    return this.#saved.signal;
  }

  /** Watches what has become known since: only reading a target tells what it imports. */
  update(): void {
    for (const folder of this.#targets.flatMap(this.#filesOf).map(dirname)) {
      if (this.#folders.has(folder) || !existsSync(folder)) continue;
      this.#folders.set(
        folder,
        watchFolder(folder, (_, name) => this.#hear(join(folder, name ?? ""))),
      );
    }
  }

  #hear(path: string): void {
    for (const target of this.#targets.filter((one) => this.#filesOf(one).includes(path))) {
      this.due.add(target);
      this.#saved.abort();
    }
  }

  close(): void {
    for (const watcher of this.#folders.values()) watcher.close();
  }
}
