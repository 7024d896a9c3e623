/** Parses the reporters of `muchado ci`, and writes their reports. */

import { appendFileSync, existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { didYouMean } from "../../../base/suggestion.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import { githubAnnotationsText } from "../../../reports/pipeline/annotations.ts";
import { suiteOutcomeDocument } from "../../../reports/pipeline/ci-json.ts";
import { junitXml } from "../../../reports/pipeline/junit.ts";
import { markdownSummary } from "../../../reports/pipeline/markdown.ts";
import type { CiReport } from "../../../reports/pipeline/pipeline-report.ts";
import { sarifLog } from "../../../reports/pipeline/sarif.ts";
import { checkFolderWritable, checkWritable } from "../../runner/files/writable.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { ReporterRequest } from "../options/ci-options.ts";
import { writeReportPages } from "./report-pages.ts";
import { print } from "./streams.ts";

/** Reports that are documents of their own. */
const DOCUMENTS: { readonly [kind: string]: (report: CiReport) => string } = {
  json: ({ outcome }) => jsonText(suiteOutcomeDocument(outcome)),
  junit: junitXml,
  sarif: sarifLog,
  markdown: (report) => markdownSummary(report),
};

/** Reports that share stdout line by line. */
const SHARING = ["text", "github"];
/** The report that is a folder of files. */
const PAGES = "html";
const KINDS = [...SHARING, ...Object.keys(DOCUMENTS), PAGES];

/** GitHub's size limit for the summary of a step. */
const SUMMARY_BYTES = 1024 * 1024;

export class CiReporters {
  /** Whether text is printed as the runs go. */
  readonly isText: boolean;
  readonly #isGithub: boolean;
  /** The documents to write. One without a file goes to stdout. */
  readonly #documents: readonly { readonly kind: string; readonly file: string | undefined }[];
  readonly #folders: readonly string[];
  readonly #summary: string | undefined;

  /** Validates all reporters before anything is written.  @throws UsageError */
  constructor(asked: readonly ReporterRequest[], summary: string | undefined) {
    const read = asked.map(readReporter);
    const printed = read.filter(({ kind, file }) => file === undefined && !SHARING.includes(kind));
    const sharing = read.filter(({ kind }) => SHARING.includes(kind));
    if (printed.length > 1 || (printed.length === 1 && sharing.length > 0)) {
      const [one, other] = [...printed, ...sharing];
      throw new UsageError(
        `${other!.by}: ${other!.kind} and ${one!.kind} would both be printed; write one to a file: ${one!.kind}=FILE`,
      );
    }
    const files = read.flatMap(({ kind, file, by }) => (file === undefined ? [] : [{ kind, file, by }]));
    for (const [i, { kind, file, by }] of files.entries()) {
      if (files.findIndex((other) => resolve(other.file) === resolve(file)) < i) {
        throw new UsageError(`${by}: two reports would be written to ${file}`);
      }
      if (kind === PAGES) checkFolderWritable(file);
      else checkWritable(`${by}: ${file}`, file);
    }
    this.isText = printed.length === 0;
    this.#isGithub = read.some(({ kind }) => kind === "github");
    this.#documents = read.filter(({ kind }) => Object.hasOwn(DOCUMENTS, kind));
    this.#folders = files.filter(({ kind }) => kind === PAGES).map(({ file }) => file);
    this.#summary = summary === "" ? undefined : summary;
    if (this.#isGithub && this.#summary !== undefined) checkWritable("GITHUB_STEP_SUMMARY", this.#summary);
  }

  async write(report: CiReport): Promise<void> {
    if (this.#isGithub) {
      print(githubAnnotationsText(report));
      if (this.#summary !== undefined) appendSummary(this.#summary, report);
    }
    for (const folder of this.#folders) await writeReportPages(folder, report);
    // Print last: writing a file may still fail, and a printed document is the final answer.
    const filesFirst = this.#documents.toSorted(
      (a, b) => Number(a.file === undefined) - Number(b.file === undefined),
    );
    for (const { kind, file } of filesFirst) {
      const text = DOCUMENTS[kind]!(report);
      if (file === undefined) {
        print(text);
        continue;
      }
      writeAtomically(file, text);
    }
  }
}

function readReporter({ text, folder, by }: ReporterRequest): {
  kind: string;
  file: string | undefined;
  by: string;
} {
  const [, kind = "", named] = /^([^=]*)(?:=([\s\S]*))?$/.exec(text) ?? [];
  if (!KINDS.includes(kind)) {
    const suggestion = didYouMean(kind, KINDS) ?? `known are ${KINDS.join(", ")}`;
    throw new UsageError(`${by}: there is no reporter ${JSON.stringify(kind)}; ${suggestion}`);
  }
  if (named !== undefined && SHARING.includes(kind))
    throw new UsageError(`${by}: ${kind} is printed, it takes no file`);
  const noun = kind === PAGES ? "folder" : "file";
  if (named === "" || (kind === PAGES && named === undefined))
    throw new UsageError(`${by}: ${kind}= needs a ${noun}`);
  const file = named === undefined ? undefined : folder === "." ? named : displayPath(resolve(folder, named));
  return { kind, file, by };
}

/** The size limit also covers what other steps of the job have written to the file. */
function appendSummary(file: string, report: CiReport): void {
  const taken = existsSync(file) ? statSync(file).size : 0;
  appendFileSync(file, markdownSummary(report, { maxBytes: SUMMARY_BYTES - taken }));
}
