/** Writes the folder of `--out`: a JSON file for each run and a file for each trace, all atomically. */

import { existsSync, readdirSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { bundledModelSpecifier } from "../../../modelling/model/bundling/bundled-models.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import type { SolverScript } from "../../../proofs/prove/prove.ts";
import { proofDocument } from "../../../reports/runs/proof-document.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { type ResultsDocument, resultsDocumentToJson } from "../../../verdicts/judge/document.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { encodeTrace, type TraceEncoding } from "../../../verdicts/trace/trace-bytes.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { UsageError } from "../process/usage-error.ts";
import { makeFolder } from "./make-folder.ts";
import { runFileStem, safeFileName, UniqueFileNames } from "./run-name.ts";

const LONGEST_PROPERTY_BYTES = 60;

const stemOfRun = (run: Run): string =>
  run.proof ? `${runFileStem({ ...run, bounds: run.proof.fixed, faults: {} })}-proof` : runFileStem(run);

export class OutFolder {
  readonly #path: string;
  readonly #names = new UniqueFileNames();

  /** Creates the folder and tries a write.  @throws UsageError, which begins with the option `by` */
  constructor(path: string, by = "--out") {
    this.#path = path;
    try {
      makeFolder(path);
      const trialFile = join(path, `.muchado-${process.pid}`);
      writeFileSync(trialFile, "");
      rmSync(trialFile);
    } catch (error) {
      throw new UsageError(`${by} ${path}: it cannot be written to (${(error as Error).message})`);
    }
  }

  /** Writes the document of one run. */
  writeRun(document: ResultsDocument): void {
    const run = document.runs[0]!;
    this.#write(
      stemOfRun(run),
      ".json",
      jsonText((run.proof ? proofDocument : resultsDocumentToJson)(document)),
    );
  }

  /** Writes the queries of a proof to a folder of their own, in place of those of an earlier run. */
  writeScripts(run: Run, scripts: readonly SolverScript[]): void {
    const folder = join(this.#path, this.#names.next(stemOfRun(run), ""));
    makeFolder(folder);
    for (const old of readdirSync(folder)) if (/^\d+-.*\.smt2$/.test(old)) rmSync(join(folder, old));
    for (const [i, { name, text }] of scripts.entries()) {
      const file = `${String(i + 1).padStart(3, "0")}-${safeFileName(name, 2 * LONGEST_PROPERTY_BYTES)}.smt2`;
      writeAtomically(join(folder, file), `; ${escapeUnprintable(name)}: it holds if this is unsat\n${text}`);
    }
  }

  /**
   * Writes a model with its inferred conjuncts.
   * @param codeWith gets what follows `import`, for the author's model.  @returns the path of the file
   */
  writeModel(
    run: Run,
    origin: ModelReference,
    extension: string,
    codeWith: (imported: string) => string,
  ): string {
    const from = JSON.stringify(bundledModelSpecifier(origin) ?? this.#pathTo(origin));
    const name = origin.export === "default" ? "model" : `{ ${origin.export} as model }`;
    const target = basename(run.target).replace(/\.m?[jt]s(?=$|:)/, "");
    const stem = runFileStem({ ...run, target, bounds: run.proof!.fixed, faults: {} });
    return this.#write(`${stem}-inferred`, extension, codeWith(`${name} from ${from}`));
  }

  /** Writes a trace.  @returns the path of the file. */
  writeTrace(trace: TraceDocument, encoding: TraceEncoding): string {
    const stem = `${runFileStem(trace)}-${safeFileName(trace.property.name, LONGEST_PROPERTY_BYTES)}`;
    return this.#write(stem, encoding === "json" ? ".trace.json" : ".trace", encodeTrace(trace, encoding));
  }

  /** The relative import of a user's model. */
  #pathTo({ module }: ModelReference): string {
    const path = relative(realpathSync(this.#path), importedAs(fileURLToPath(module))).replaceAll(sep, "/");
    return path.startsWith("../") ? path : `./${path}`;
  }

  #write(stem: string, ending: string, content: string | Uint8Array): string {
    const path = join(this.#path, this.#names.next(stem, ending));
    writeAtomically(path, content);
    return path;
  }
}

/** TypeScript takes `.ts` in an import only with an option, and `.js` for it always, unless there is such a file. */
function importedAs(file: string): string {
  const compiled = file.replace(/(?<=\.[cm]?)ts$/, "js");
  return existsSync(compiled) ? file : compiled;
}
