/**
 * The violations that earlier sweeps of a target have found. A sweep may have met one by luck, so the next ones look for it first, until it
 * is ruled out, known or forgotten.
 */

import { existsSync, rmSync } from "node:fs";
import { writeAtomically } from "../../../base/atomic-write.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { KnownViolation } from "../../../verdicts/gate/known-violations.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { assignmentsOfSweepPoint } from "../../../verdicts/sweep/axes.ts";
import { nameWithHash } from "../../../verdicts/triage/signature.ts";
import { readText } from "../files/text-file.ts";
import { tryToWriteFile } from "../files/try-to-keep.ts";
import type { SweepPlan } from "../plan/plan.ts";
import type { AskedReduction } from "../plan/reductions.ts";
import type { SeededRun } from "./scout-worker.ts";

/** How a violation was shown. */
export interface ViolationRecipe {
  /** Those that its check was asked for; by default the user's. */
  readonly reductions?: readonly AskedReduction[];
  readonly random?: SeededRun;
  /** The smaller bounds at which a random run was reported. */
  readonly reportedAt?: Pick<Run, "bounds" | "faults">;
}

export interface SavedSweepViolation extends ViolationRecipe {
  /** Two targets may share a file. */
  readonly target: string;
  readonly property: string;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  /** Set if its sweep has told violations apart. */
  readonly id?: string;
  /** The command that has shown it. */
  readonly repeat: string;
}

/** The name by which the user can have it forgotten. */
const nameOf = ({ id, property, bounds, faults }: SavedSweepViolation): string =>
  id ?? nameWithHash(property, JSON.stringify([bounds, faults]));

export const unresolvedViolationWarning = (kept: SavedSweepViolation): string =>
  `an earlier sweep's violation has neither recurred nor been ruled out; if it is fixed, add --forget ${nameOf(kept)}; it was found by: ${kept.repeat}`;

/** Whether two runs have the same values. A run leaves out what is off. */
const areAlike = (one: Assignments, other: Assignments): boolean =>
  Object.keys({ ...one, ...other }).every((name) => (one[name] ?? 0) === (other[name] ?? 0));

export class SweepViolationStore {
  readonly #file: string;
  readonly #target: string;
  readonly #sweep: SweepPlan;
  #all: readonly SavedSweepViolation[];

  /** @throws Error if the file has anything else */
  constructor(file: string, target: string, sweep: SweepPlan) {
    this.#file = file;
    this.#target = target;
    this.#sweep = sweep;
    this.#all = read(file);
  }

  get all(): readonly SavedSweepViolation[] {
    return this.#all.filter(({ target }) => target === this.#target);
  }

  /** Drops those that have been accepted since. One without an id is recognized by where it was found or reported. */
  dropKnown(entries: readonly KnownViolation[]): void {
    const isAccepted = (
      { id, property, bounds, faults, reportedAt }: SavedSweepViolation,
      entry: KnownViolation,
    ): boolean =>
      id === undefined
        ? entry.signature.property === property &&
          [{ bounds, faults }, reportedAt].some(
            (place) => place && areAlike(entry.bounds, place.bounds) && areAlike(entry.faults, place.faults),
          )
        : entry.id === id;
    for (const kept of this.all) if (entries.some((entry) => isAccepted(kept, entry))) this.drop(kept);
  }

  forget(names: readonly string[]): void {
    for (const kept of this.all) if (names.includes(nameOf(kept))) this.drop(kept);
  }

  /** Keeps each new violation of a run, or else one for each violated property. */
  add({ properties, violations, bounds, faults, repeat }: Run, way: ViolationRecipe): void {
    const { axes, reductions } = this.#sweep;
    // A run leaves out what is off.
    const off = assignmentsOfSweepPoint(
      axes,
      axes.map(() => 0),
    );
    const values = { bounds: { ...off.bounds, ...bounds }, faults: { ...off.faults, ...faults } };
    const found =
      violations?.flatMap(({ id, signature, isKnown }) =>
        isKnown ? [] : { id, property: signature.property },
      ) ?? properties.flatMap(({ name, verdict }) => (verdict === "violated" ? { property: name } : []));
    for (const one of found) {
      const violation = { target: this.#target, ...one, ...values, repeat, reductions, ...way };
      this.#replace(violation, [violation]);
    }
  }

  drop(violation: SavedSweepViolation): void {
    this.#replace(violation, []);
  }

  #replace(old: SavedSweepViolation, added: readonly SavedSweepViolation[]): void {
    const changed = (all: readonly SavedSweepViolation[]): SavedSweepViolation[] => [
      ...all.filter((other) => other.target !== old.target || nameOf(other) !== nameOf(old)),
      ...added,
    ];
    this.#all = changed(this.#all);
    tryToWriteFile(this.#file, () => {
      // Another sweep may have written it meanwhile.
      const all = changed(read(this.#file));
      if (all.length === 0) rmSync(this.#file, { force: true });
      else writeAtomically(this.#file, `${JSON.stringify(all, null, 2)}\n`);
    });
  }
}

function read(file: string): SavedSweepViolation[] {
  const text = existsSync(file) ? readText(file) : "";
  if (text.trim() === "") return [];
  try {
    const all: unknown = JSON.parse(text);
    if (Array.isArray(all) && all.every(isViolation)) return all;
  } catch {
    // The message below serves for this too.
  }
  throw new Error(`${file} was not written by a sweep: move it away`);
}

function isViolation(value: Partial<SavedSweepViolation> | null): boolean {
  const { target, property, repeat, bounds, faults, random = { seed: 0, number: 0 } } = value ?? {};
  const numbers = [random.seed, random.number, ...Object.values({ ...bounds, ...faults })];
  const isNamed = [target, property, repeat].every((text) => typeof text === "string");
  return (
    isNamed &&
    Boolean(bounds && faults) &&
    Array.isArray(value?.reductions ?? []) &&
    numbers.every(Number.isInteger)
  );
}
