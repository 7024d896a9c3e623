/** Writes the folder of `--out`: a JSON file for each run and a file for each trace, all atomically. */

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { jsonText } from "../../schema/plain/json-text.ts";
import { encodeTrace, type TraceEncoding } from "../../trace/trace-bytes.ts";
import type { TraceDocument } from "../../trace/trace-document.ts";
import { type Document, documentToJson } from "../../verdict/document.ts";
import { UsageError } from "../process/usage-error.ts";
import { writeAtomically } from "./atomic-write.ts";
import { makeFolder } from "./make-folder.ts";
import { safeName, stemOf, UniqueNames } from "./run-name.ts";

const LONGEST_PROPERTY_BYTES = 60;

export class OutFolder {
  readonly #path: string;
  readonly #names = new UniqueNames();

  /** Creates the folder and tries a write.  @throws UsageError, which begins with the option `by` */
  constructor(path: string, by = "--out") {
    this.#path = path;
    try {
      makeFolder(path);
      const probe = join(path, `.muchado-${process.pid}`);
      writeFileSync(probe, "");
      rmSync(probe);
    } catch (error) {
      throw new UsageError(`${by} ${path}: it cannot be written to (${(error as Error).message})`);
    }
  }

  /** Writes the document of one run. */
  writeRun(document: Document): void {
    this.#write(stemOf(document.runs[0]!), ".json", jsonText(documentToJson(document)));
  }

  /** Writes a trace.  @returns the path of the file. */
  writeTrace(trace: TraceDocument, encoding: TraceEncoding): string {
    const stem = `${stemOf(trace)}-${safeName(trace.property.name, LONGEST_PROPERTY_BYTES)}`;
    return this.#write(stem, encoding === "json" ? ".trace.json" : ".trace", encodeTrace(trace, encoding));
  }

  #write(stem: string, ending: string, content: string | Uint8Array): string {
    const path = join(this.#path, this.#names.next(stem, ending));
    writeAtomically(path, content);
    return path;
  }
}
