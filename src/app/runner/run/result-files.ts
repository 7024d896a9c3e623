/** Writes the files of `--out` and `--html` as the runs finish. A file that cannot be written does not stop the runs. */

import { WriteError, writeFailureOf } from "../../../base/write-error.ts";
import { INFERRED_CONJUNCTS_FILE_KEY } from "../../../reports/runs/inference-text.ts";
import { resultUnlessAborted } from "../../../search/explore/paths/interruptible.ts";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { traceDocumentOfFinding } from "../../../verdicts/judge/document-finding.ts";
import { tracesOf } from "../../../verdicts/judge/run.ts";
import type { TraceEncoding } from "../../../verdicts/trace/trace-bytes.ts";
import { OutFolder } from "../files/out-folder.ts";
import { HtmlTraceFile } from "../files/page-file.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { printRemark } from "../process/notices.ts";
import { delayAbort } from "./clock.ts";

/** The trace files of a run, as pairs of a path and the name of its property, or the id of its violation. */
export type TraceFiles = readonly (readonly [property: string, path: string])[];

export class ResultFiles {
  readonly #page: HtmlTraceFile | undefined;
  readonly #folder: OutFolder | undefined;
  readonly #encoding: TraceEncoding;
  #firstError: string | undefined;

  /** @throws UsageError if the files cannot be written */
  constructor({ out, html, traceEncoding }: Pick<CheckSettings, "out" | "html" | "traceEncoding">) {
    this.#page = html === undefined ? undefined : new HtmlTraceFile(html);
    // This makes a folder, so it comes after everything else that can be refused.
    this.#folder = out === undefined ? undefined : new OutFolder(out);
    this.#encoding = traceEncoding;
  }

  /** Writes the document of one run, and its traces. */
  async add(
    { instance, origin: written }: RunPlan,
    document: ResultsDocument,
    interrupt: AbortSignal,
  ): Promise<TraceFiles> {
    if (this.#page === undefined && this.#folder === undefined) return [];
    const run = document.runs[0]!;
    this.#page?.addRun(run);
    await this.#attempt(() => this.#folder?.writeRun(document));
    const queries = run.proof && (await import("./induction.ts")).solverScriptsByProof.get(run.proof);
    if (queries?.length) await this.#attempt(() => this.#folder?.writeScripts(run, queries));
    const { target, repeat, simulation } = run;
    const origin = { tool: document.tool, target, repeat, ...(simulation && { seed: simulation.seed }) };
    const grace = delayAbort(interrupt);
    const files: [string, string][] = [];
    const module =
      run.proof?.inferred && (await import("./inference.ts")).inferredInvariantsByProof.get(run.proof);
    // A mutant is made by a call, and cannot be imported.
    if (module && written && written.argument === undefined) {
      const file = await this.#attempt(() =>
        this.#folder?.writeModel(run, written, module.extension, module.codeWith),
      );
      if (file !== undefined) files.push([INFERRED_CONJUNCTS_FILE_KEY, file]);
    }
    for (const finding of tracesOf(run).findings) {
      const trace = await resultUnlessAborted(traceDocumentOfFinding(instance, run, finding, origin), grace);
      if (trace === undefined) {
        printRemark(`interrupted before the trace of ${finding.name} was written`);
        continue;
      }
      this.#page?.add(trace);
      const file = await this.#attempt(() => this.#folder?.writeTrace(trace, this.#encoding));
      if (file !== undefined) files.push([finding.id ?? finding.name, file]);
    }
    return files;
  }

  /** Writes the page.  @returns why some file could not be written, if so */
  async close(): Promise<string | undefined> {
    await this.#attempt(() => this.#page?.write());
    return this.#firstError;
  }

  async #attempt<T>(write: () => T | Promise<T>): Promise<T | undefined> {
    try {
      return await write();
    } catch (error) {
      this.#firstError ??= new WriteError(writeFailureOf(error)).message;
      return undefined;
    }
  }
}
