/** `muchado check FILE --watch`: the process stays, warm, and checks what is saved, the smallest bounds first. */

import { once } from "node:events";
import { existsSync, type FSWatcher, watch as watchFolder } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { LoadCatalog } from "../../model/catalog.ts";
import { BoundsError } from "../../model/model.ts";
import { runText } from "../../report/runs/run-text.ts";
import { painter } from "../../report/text/paint.ts";
import { printableLines } from "../../report/text/printable.ts";
import { INTERRUPTED } from "../../verdict/exit-codes.ts";
import type { Run } from "../../verdict/run.ts";
import type { CheckOptions } from "../options/check-options.ts";
import { sourcesOf } from "../plan/model-file.ts";
import { planRun } from "../plan/plan.ts";
import { findTargets, modelFileOf, type Target } from "../plan/targets.ts";
import { watchForInterrupts } from "../process/interrupts.ts";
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
  const sources = new Sources();
  const display = new ProgressDisplay(process.stderr, options.isQuiet);
  let due = [...files.keys()];
  while (!signal.aborted) {
    const saved = sources.next([...files.values()].flatMap((file) => [file!, ...sourcesOf(file!)]));
    if (process.stdout.isTTY) print(CLEAR);
    const ending = AbortSignal.any([signal, saved]);
    for (const name of due) {
      const line = display.begin(name);
      await checkTarget(name, options, loadCatalog, {
        signal: ending,
        others: undefined,
        maxBytes: Infinity,
        line,
      });
      line.end();
      if (ending.aborted) break;
    }
    // What was imported is known only now.
    sources.add([...files.values()].flatMap((file) => sourcesOf(file!)));
    if (!ending.aborted) await once(ending, "abort");
    await wait(SETTLING_MILLISECONDS);
    const changed = String(saved.reason);
    due = [...files].flatMap(([name, file]) =>
      resolve(file!) === changed || sourcesOf(file!).includes(changed) ? [name] : [],
    );
  }
  sources.close();
  return INTERRUPTED;
}

/** Checks all models of a target, and says what is wrong with it. */
async function checkTarget(
  name: string,
  options: CheckOptions,
  loadCatalog: LoadCatalog,
  turn: Parameters<typeof carryOut>[2],
): Promise<void> {
  const text = {
    width: terminalWidth(),
    paint: painter(hasColor(options.isPlain)),
    hasCoverage: options.hasCoverage,
  };
  try {
    for (const target of await findTargets(name, loadCatalog, options)) {
      const run =
        (await violationAtLeast(target, options, turn)) ??
        (await carryOut(planRun(target, options), options, turn));
      if (turn.signal.aborted) return;
      print(runText(run, text));
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    remark(printableLines(error.message).join("\n"));
  }
}

/** A violation within the smallest bounds, which is found first, and is the easiest to read. */
async function violationAtLeast(
  target: Target,
  options: CheckOptions,
  turn: Parameters<typeof carryOut>[2],
): Promise<Run | undefined> {
  const { bounds } = target.model;
  const least = Object.fromEntries(Object.entries(bounds).map(([name, { min }]) => [name, min]));
  if (Object.keys(options.bounds).length > 0 || Object.values(bounds).every((one) => one.min === one.default))
    return undefined;
  try {
    const run = await carryOut(planRun(target, { ...options, bounds: least }), options, turn);
    return run.verdict === "violated" && run.expected === "holds" && run.failure === null ? run : undefined;
  } catch (error) {
    // Some bounds make no sense together.
    if (error instanceof UsageError || error instanceof BoundsError) return undefined;
    throw error;
  }
}

/** The folders of files that may be saved. */
class Sources {
  readonly #folders = new Map<string, FSWatcher>();
  #files: ReadonlySet<string> = new Set();
  #saved = new AbortController();

  /** Aborted, with the path as its reason, when one of some files is saved from now on. */
  next(files: readonly string[]): AbortSignal {
    this.#saved = new AbortController();
    this.#files = new Set();
    this.add(files);
    return this.#saved.signal;
  }

  add(files: readonly string[]): void {
    this.#files = new Set([...this.#files, ...files.map((file) => resolve(file))]);
    for (const folder of new Set([...this.#files].map(dirname))) {
      if (this.#folders.has(folder) || !existsSync(folder)) continue;
      const watcher = watchFolder(folder, (_, name) => {
        const path = join(folder, name ?? "");
        if (this.#files.has(path)) this.#saved.abort(path);
      });
      this.#folders.set(folder, watcher);
    }
  }

  close(): void {
    for (const watcher of this.#folders.values()) watcher.close();
  }
}
