/**
 * The violations that earlier sweeps of a target have found. A sweep repeats them first, also after a change to the model: it may
 * have met one by luck, and must not pass until that is mended.
 */

import { existsSync, rmSync } from "node:fs";
import { normalize } from "node:path";
import type { Assignments } from "../../model/assignments.ts";
import { isSame } from "../../schema/plain/same.ts";
import { assignmentsOf } from "../../sweep/axes.ts";
import type { Run } from "../../verdict/run.ts";
import { writeAtomically } from "../files/atomic-write.ts";
import { readText } from "../files/text-file.ts";
import { tryToKeep } from "../files/try-to-keep.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { RandomRun } from "./searches.ts";

/** How a violation was shown, unless by a check with the user's reductions. */
export interface Way {
  /** By a check with symmetry. */
  readonly isReduced?: true;
  readonly random?: RandomRun;
}

export interface KeptViolation extends Way {
  /** Two targets may share a file. */
  readonly target: string;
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
  readonly #plan: PlannedRun;
  #all: readonly KeptViolation[];

  /** @throws Error if the file has anything else */
  constructor(file: string, plan: PlannedRun) {
    this.#file = file;
    this.#plan = plan;
    this.#all = existsSync(file) ? read(file) : [];
  }

  get all(): readonly KeptViolation[] {
    return this.#all.filter(({ target }) => target === normalize(this.#plan.target));
  }

  /** It replaces one of the same property at the same bounds. */
  add(run: Run, way: Way): void {
    const property = run.properties.find(({ verdict }) => verdict === "violated")?.name;
    if (property === undefined) return;
    const { axes } = this.#plan.sweep!;
    // A run leaves out what is off.
    const off = assignmentsOf(
      axes,
      axes.map(() => 0),
    );
    const place = {
      target: normalize(this.#plan.target),
      property,
      bounds: { ...off.bounds, ...run.bounds },
      faults: { ...off.faults, ...run.faults },
    };
    const others = this.#all.filter(
      ({ target, property, bounds, faults }) => !isSame({ target, property, bounds, faults }, place),
    );
    this.#write([...others, { ...place, states: run.states, repeat: run.repeat, ...way }]);
  }

  drop(violation: KeptViolation): void {
    this.#write(this.#all.filter((other) => other !== violation));
  }

  #write(all: readonly KeptViolation[]): void {
    this.#all = all;
    tryToKeep(this.#file, () => {
      if (all.length === 0) rmSync(this.#file, { force: true });
      else writeAtomically(this.#file, `${JSON.stringify(all, null, 2)}\n`);
    });
  }
}

function read(file: string): KeptViolation[] {
  const text = readText(file);
  try {
    const all: unknown = JSON.parse(text);
    if (Array.isArray(all) && all.every(isViolation)) return all;
  } catch {
    // The message below serves for this too.
  }
  throw new Error(`${file} was not written by a sweep: move it away`);
}

function isViolation(value: Partial<KeptViolation> | null): boolean {
  const { target, property, repeat, bounds, faults, states, random = { seed: 0, number: 0 } } = value ?? {};
  const numbers = [states, random.seed, random.number, ...Object.values({ ...bounds, ...faults })];
  const isNamed = [target, property, repeat].every((text) => typeof text === "string");
  return isNamed && Boolean(bounds && faults) && numbers.every(Number.isInteger);
}
