/** Builds the names of a run's files. */

import { assignmentsText } from "../../../modelling/model/assignments.ts";
import type { Run } from "../../../verdicts/judge/run.ts";

/** The file system's limit for a name, less room for suffixes. */
const LONGEST_STEM_BYTES = 160;

/** Hands out unique file names for one folder. A repeated name gets a number. */
export class UniqueFileNames {
  /** In lower case, since some file systems ignore case. */
  readonly #taken: Set<string>;

  constructor(taken: readonly string[] = []) {
    this.#taken = new Set(taken.map((name) => name.toLowerCase()));
  }

  next(stem: string, ending: string): string {
    let name = stem + ending;
    for (let copy = 2; this.#taken.has(name.toLowerCase()); copy++) name = `${stem}-${copy}${ending}`;
    this.#taken.add(name.toLowerCase());
    return name;
  }
}

/** `models-counter.ts-top=3` */
export function runFileStem({ target, bounds, faults }: Pick<Run, "target" | "bounds" | "faults">): string {
  const values = assignmentsText({ ...bounds, ...faults }, "-");
  return safeFileName(values === "" ? target : `${target}-${values}`, LONGEST_STEM_BYTES);
}

/** Replaces characters that are unsafe in file names, and cuts the result to `longestBytes`. */
export function safeFileName(text: string, longestBytes: number): string {
  let name = text.replaceAll(/[^\p{L}\d_.=-]+/gu, "-").replace(/^[.-]+/, "");
  while (Buffer.byteLength(name) > longestBytes) name = [...name].slice(0, -1).join("");
  return name;
}
