/**
 * The violations that earlier sweeps of a target have found. A sweep repeats them first, also after a change to the model: it may
 * have met one by luck, and must not pass until that is mended.
 */

import { existsSync, readFileSync, rmSync } from "node:fs";
import type { Assignments } from "../../model/assignments.ts";
import { isSame } from "../../schema/plain/same.ts";
import { writeAtomically } from "../files/atomic-write.ts";
import type { RandomRun } from "./searches.ts";

/** How a violation was shown, unless by a check with the user's reductions. */
export interface Way {
  /** By a check with symmetry. */
  readonly isReduced?: true;
  readonly random?: RandomRun;
}

export interface KeptViolation extends Way {
  readonly property: string;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  /** Those that its check has visited. */
  readonly states: number;
  /** The command that has shown it. */
  readonly repeat: string;
}

export class KeptViolations {
  readonly #file: string;
  #all: readonly KeptViolation[];

  /** @throws Error if the file has anything else */
  constructor(file: string) {
    this.#file = file;
    this.#all = existsSync(file) ? read(file) : [];
  }

  get all(): readonly KeptViolation[] {
    return this.#all;
  }

  /** It replaces one of the same property at the same bounds. */
  add(violation: KeptViolation): void {
    const keyOf = ({ property, bounds, faults }: KeptViolation) => [property, bounds, faults];
    this.#write([...this.#all.filter((other) => !isSame(keyOf(other), keyOf(violation))), violation]);
  }

  drop(violation: KeptViolation): void {
    this.#write(this.#all.filter((other) => other !== violation));
  }

  #write(all: readonly KeptViolation[]): void {
    this.#all = all;
    if (all.length === 0) rmSync(this.#file, { force: true });
    else writeAtomically(this.#file, `${JSON.stringify(all, null, 2)}\n`);
  }
}

function read(file: string): KeptViolation[] {
  try {
    const all: unknown = JSON.parse(readFileSync(file, "utf8").trim());
    if (Array.isArray(all) && all.every(isViolation)) return all;
  } catch {
    // The message below serves for this too.
  }
  throw new Error(`${file} was not written by a sweep: move it away`);
}

function isViolation(value: Partial<KeptViolation> | null): boolean {
  const { property, repeat, bounds, faults, states, random = { seed: 0, number: 0 } } = value ?? {};
  const numbers = [states, random.seed, random.number, ...Object.values({ ...bounds, ...faults })];
  const isNamed = typeof property === "string" && typeof repeat === "string";
  return isNamed && Boolean(bounds && faults) && numbers.every(Number.isInteger);
}
