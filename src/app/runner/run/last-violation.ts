/**
 * Keeps the last violation of a project in the cache, so that `show` and `replay` need no file and no second search. A project is
 * the current folder, since the targets in a trace are relative to it.
 */

import { createHash } from "node:crypto";
import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder, readCached, writeCached } from "../../../base/toolchain/cache.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { resultUnlessAborted } from "../../../search/explore/paths/interruptible.ts";
import { traceDocumentOfFinding } from "../../../verdicts/judge/document-finding.ts";
import { type Run, tracesOf } from "../../../verdicts/judge/run.ts";
import { decodeTrace, encodeTrace, UnreadableTrace } from "../../../verdicts/trace/trace-bytes.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { UsageError } from "../process/usage-error.ts";
import { delayAbort } from "./clock.ts";

const PREFIX = "last-violation-";
/** Nobody has asked for this file, so a trace that takes longer to document is not kept. Most take a few milliseconds. */
const MAX_MILLISECONDS = 2000;
/** Scripts that check models in temporary folders must not fill the cache. */
const MAX_PROJECTS = 100;

const fileName = (): string => PREFIX + createHash("sha256").update(process.cwd()).digest("hex").slice(0, 32);

/**
 * Keeps the first counterexample of a run. It never throws, since the run has its answer.
 * @returns whether there is one, and it is kept
 */
export async function saveLastViolation(
  instance: Instance,
  run: Run,
  interrupt: AbortSignal,
): Promise<boolean> {
  const finding = tracesOf(run).findings.find(({ verdict }) => verdict === "violated");
  if (finding === undefined) return false;
  const { target, repeat, simulation } = run;
  const origin = { tool: readToolVersion(), target, repeat, ...(simulation && { seed: simulation.seed }) };
  try {
    const signal = AbortSignal.any([delayAbort(interrupt), AbortSignal.timeout(MAX_MILLISECONDS)]);
    const work = traceDocumentOfFinding(instance, run, finding, origin);
    const trace = await resultUnlessAborted(work, signal);
    forgetOldProjects();
    if (trace !== undefined && writeCached(fileName(), encodeTrace(trace, "json"))) return true;
    // An earlier violation must not pass for this one.
    rmSync(join(cacheFolder(), fileName()), { force: true });
    return false;
  } catch {
    return false;
  }
}

function forgetOldProjects(): void {
  const folder = cacheFolder();
  const files = readdirSync(folder)
    .filter((name) => name.startsWith(PREFIX))
    .map((name) => join(folder, name))
    .map((path) => ({ path, time: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }));
  for (const { path } of files.sort((a, b) => b.time - a.time).slice(MAX_PROJECTS))
    rmSync(path, { force: true });
}

/** The violation that was kept last for the current folder, and its age.  @throws UsageError if there is none */
export function lastViolation(): { readonly document: TraceDocument; readonly ageSeconds: number } {
  const bytes = readCached(fileName());
  const remedy = "run `muchado check` here first, or name a trace file";
  if (bytes === undefined) throw new UsageError(`no violation is kept for this folder: ${remedy}`);
  const written = statSync(join(cacheFolder(), fileName()), { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
  try {
    return { document: decodeTrace(bytes), ageSeconds: (Date.now() - written) / 1000 };
  } catch (error) {
    if (!(error instanceof UnreadableTrace)) throw error;
    throw new UsageError(`the last violation of this folder cannot be read: ${remedy}`);
  }
}
