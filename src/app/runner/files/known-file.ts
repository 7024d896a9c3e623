/** Reads and updates the file of known violations. Several commands may do so at once, and each may reach it by another link. */

import { existsSync, realpathSync, statSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { withFileLock } from "../../../base/file-lock.ts";
import { realPathOf } from "../../../base/real-path.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import {
  DEFAULT_KNOWN_VIOLATIONS_FILE,
  type KnownViolation,
  type KnownViolations,
} from "../../../verdicts/gate/known-violations.ts";
import { violationId } from "../../../verdicts/triage/signature.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import { readText } from "./text-file.ts";
import { checkWritable } from "./writable.ts";

export interface KnownViolationsFileOptions {
  /** The file that the user has named, if any. */
  readonly path?: string | undefined;
  /** Where the file is otherwise. */
  readonly folder?: string;
  /** Whether new violations are added, and those that are gone removed. */
  readonly accepts?: boolean;
}

/** Words the first error in a file's value, if there is one. */
type Validate = (value: unknown) => string | undefined;

const keyOf = ({ target, id }: Pick<KnownViolation, "target" | "id">): string => `${target}\n${id}`;

export class KnownViolationsFile {
  readonly path: string;
  readonly isStandard: boolean;
  readonly accepts: boolean;
  /** Where the file is, without links. The names of models are relative to that folder. */
  readonly #realPath: string;
  /** As they were when the command began. */
  #entries: readonly KnownViolation[];
  readonly #validate: Validate;
  /** The violations that some run of this command has met. Another run may be too small for them, and must not remove them. */
  readonly #met = new Set<string>();

  /** @returns `undefined` if there is no file, and none is asked for  @throws UsageError */
  static async open({
    path: given,
    folder = ".",
    accepts = false,
  }: KnownViolationsFileOptions): Promise<KnownViolationsFile | undefined> {
    if (given === "") throw new UsageError("--known needs the name of a file");
    const path = given ?? join(folder, DEFAULT_KNOWN_VIOLATIONS_FILE);
    if (!existsSync(path) && !accepts) {
      if (given === undefined) return undefined;
      throw new UsageError(`${path}: there is no such file of known violations; --accept writes it`);
    }
    if (accepts) checkWritable(`--accept: ${path}`, path);
    const { findKnownViolationsProblem } = await import("../../../verdicts/gate/validate.ts");
    return new KnownViolationsFile(path, accepts, findKnownViolationsProblem);
  }

  private constructor(path: string, accepts: boolean, validate: Validate) {
    this.path = path;
    this.isStandard = resolve(path) === resolve(DEFAULT_KNOWN_VIOLATIONS_FILE);
    this.accepts = accepts;
    this.#realPath = realPathOrRefusal(path);
    this.#validate = validate;
    this.#entries = this.#read().entries;
    for (const target of new Set(this.#entries.map(({ target }) => target).filter(this.#isMissing))) {
      const end = accepts ? "they are removed" : "if it was renamed, --accept replaces them";
      printRemark(escapeUnprintable(`${path} has violations of ${target}, which does not exist: ${end}`));
    }
  }

  /** A model's name in the file. It depends neither on the working directory nor on the other models of its file. */
  nameOf(target: { readonly name: string; readonly file?: string; readonly export?: string }): string {
    if (target.file === undefined) return target.name;
    const path = this.#nameOfFile(realpathSync.native(target.file));
    return target.export === "default" ? path : `${path}:${target.export}`;
  }

  entriesOf(target: string): readonly KnownViolation[] {
    return this.#entries.filter((one) => this.#presentName(one.target) === target);
  }

  /** Removes the violations with these ids.  @returns the ids that the file does not have */
  forget(ids: readonly string[]): string[] {
    const forgotten = this.#entries.filter(({ id }) => ids.includes(id));
    if (forgotten.length > 0) this.#write((all) => all.filter(({ id }) => !ids.includes(id)));
    this.#entries = this.#entries.filter((one) => !forgotten.includes(one));
    for (const { id, target } of forgotten)
      printRemark(escapeUnprintable(`removed ${id} of ${target} from ${this.path}`));
    return ids.filter((id) => forgotten.every((one) => one.id !== id));
  }

  /** Adds those that a run has met, unless the file has them. Removes those that are gone, and those of files that are. */
  update(met: readonly KnownViolation[], gone: readonly KnownViolation[]): void {
    for (const one of met) this.#met.add(keyOf(one));
    const removed = gone.map(keyOf).filter((key) => !this.#met.has(key));
    this.#write((all) => [
      ...all.filter((one) => !removed.includes(keyOf(one)) && !this.#isMissing(one.target)),
      ...met,
    ]);
  }

  #nameOfFile(file: string): string {
    return relative(dirname(this.#realPath), file).replaceAll(sep, "/");
  }

  /**
   * The name that {@link nameOf} gives the target of an entry; `undefined` if its file does not exist. If this file is a link, release
   * ebc706bf has named models relative to the link.
   */
  #presentName(target: string): string | undefined {
    const [, file, exported = ""] = MODEL_IN_FILE.exec(target) ?? [];
    if (file === undefined || mayExist(resolve(dirname(this.#realPath), file))) return target;
    const fromLink = resolve(realpathSync.native(dirname(this.path)), file);
    return mayExist(fromLink) ? this.#nameOfFile(fromLink) + exported : undefined;
  }

  readonly #isMissing = (target: string): boolean => this.#presentName(target) === undefined;

  #write(change: (entries: readonly KnownViolation[]) => readonly KnownViolation[]): void {
    withFileLock(this.#realPath, () => {
      // Another command may have written it meanwhile.
      const { entries, text, hasConflict } = this.#read();
      const violations = sortedOnce(change(entries));
      if (!hasConflict && JSON.stringify(violations) === JSON.stringify(entries)) return;
      const content: KnownViolations = { format: "muchado-known", version: 1, violations };
      const written = `${JSON.stringify(content, null, 2)}\n`;
      writeAtomically(this.#realPath, text.includes("\r\n") ? written.replaceAll("\n", "\r\n") : written);
    });
  }

  #read(): { entries: KnownViolation[]; text: string; hasConflict: boolean } {
    const text = existsSync(this.path) ? readText(this.path) : "";
    const marker = text.split("\n").findIndex((line) => line.startsWith("<<<<<<<"));
    if (marker >= 0 && !this.accepts)
      throw new UsageError(
        `${this.path}:${marker + 1}: it has a merge conflict; run again with --accept, which keeps the violations of both sides`,
      );
    const sides = marker < 0 ? [text] : [text.replaceAll(CONFLICT, "$1"), text.replaceAll(CONFLICT, "$2")];
    return {
      entries: sortedOnce(sides.flatMap((side) => this.#parse(side))),
      text,
      hasConflict: marker >= 0,
    };
  }

  #parse(text: string): KnownViolation[] {
    if (text.trim() === "") return [];
    const refuse = (problem: string): never => {
      throw new UsageError(
        `${this.path}: it is no file of known violations (${problem}); restore it, or move it away and run with --accept`,
      );
    };
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch (error) {
      refuse((error as Error).message);
    }
    const problem = this.#validate(value);
    if (problem !== undefined) refuse(problem);
    return (value as KnownViolations).violations.map((one) => ({ ...one, id: violationId(one.signature) }));
  }
}

/** The name of a model in a file, as its file and its export. */
const MODEL_IN_FILE = /^(.*\.(?:m?[jt]s|ado))(:[^:/]*)?$/i;

/** @throws UsageError if the path is a link that leads nowhere */
function realPathOrRefusal(path: string): string {
  try {
    return realPathOf(path);
  } catch (error) {
    throw new UsageError(`${path}: its link cannot be followed (${(error as Error).message})`);
  }
}

/** A file in a folder that this user cannot read may well be there. */
function mayExist(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ENOTDIR";
  }
}

/** A conflict as Git marks it, with its two sides. The common ancestor may stand between them. */
const CONFLICT = /^<{7}[^\n]*\n(.*?)(?:^\|{7}.*?)?^={7}\r?\n(.*?)^>{7}[^\n]*\n?/gms;

/** Keeps the first of equal entries. The order does not depend on the locale, so that two users write the same file. */
function sortedOnce(entries: readonly KnownViolation[]): KnownViolation[] {
  const byKey = new Map(entries.toReversed().map((one) => [keyOf(one), one]));
  return [...byKey.keys()].sort().map((key) => byKey.get(key)!);
}
