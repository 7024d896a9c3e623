/** The violations that a sweep has met, and those that its searches go past: the known ones, and with `--all` those found so far. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { isCostlyInvariant } from "../../../modelling/model/property.ts";
import type { KnownViolation } from "../../../verdicts/gate/known-violations.ts";
import type { PropertyResult, Run } from "../../../verdicts/judge/run.ts";
import type { ToleratedViolations, Violation } from "../../../verdicts/judge/violations.ts";
import type { SweepAxis } from "../../../verdicts/sweep/axes.ts";
import type { ActionsNeededByViolation } from "../../../verdicts/sweep/turn.ts";
import {
  isPropertyOnlySignature,
  matchesAnySignature,
  NO_TRAP,
  type ViolationSignature,
} from "../../../verdicts/triage/signature.ts";
import type { KnownViolationsPlan } from "../plan/known-plan.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { reconcileKnownViolations, wouldHaveFoundViolation } from "../run/settle-known.ts";
import { boundsUsedByViolation } from "./narrowing.ts";

const isNew = (result?: PropertyResult): boolean => result?.verdict === "violated" && !result.isKnown;

export class SweepFindings {
  readonly isAll: boolean;
  /** Those that the file has for this target. */
  readonly entries: readonly KnownViolation[];
  readonly #known: KnownViolationsPlan | undefined;
  /** The runs that have shown something new. */
  readonly #runs: Run[] = [];
  /** By id, each as it was first met. */
  readonly #met = new Map<string, Violation>();
  readonly #decided = new Set<KnownViolation>();
  /** What scouts have taken for new, although a check finds nothing new there. */
  readonly #dismissed: ViolationSignature[] = [];

  constructor(known: KnownViolationsPlan | undefined, isAll: boolean) {
    this.#known = known;
    this.isAll = isAll;
    this.entries = known?.source?.entries ?? [];
  }

  /** What a check lets pass; `undefined` if this sweep does not tell violations apart. */
  get passing(): ToleratedViolations | undefined {
    if (this.#known === undefined && !this.isAll) return undefined;
    const found = [...this.#met.values()].flatMap(({ signature, isKnown }) => (isKnown ? [] : signature));
    return { signatures: [...(this.#known?.signatures ?? []), ...found] };
  }

  /** What a scout does not report. The list only grows. */
  get unsuspected(): readonly ViolationSignature[] {
    return [...(this.passing?.signatures ?? []), ...this.#dismissed];
  }

  /**
   * The properties that random runs leave to the searches. A long run has too many needless steps for a stable signature, unless that
   * is an exception.
   */
  get unfitForRandomRuns(): string[] {
    return [...new Set(this.unsuspected.map(({ property }) => property))].filter((name) => name !== NO_TRAP);
  }

  /** What the violations need whose properties are costly, or are optional and so lacking in this instance. */
  costlyIn({ properties }: Instance): ActionsNeededByViolation[] {
    const cheap = properties.flatMap(([name, property]) => (isCostlyInvariant(property) ? [] : name));
    return this.unsuspected.flatMap(({ property, needs }) =>
      needs && !cheap.includes(property) ? [needs] : [],
    );
  }

  get hasNew(): boolean {
    return this.#runs.length > 0;
  }

  hasNewOf(property: string): boolean {
    return this.#runs.some(({ properties }) => properties.some((one) => one.name === property && isNew(one)));
  }

  get isAccepting(): boolean {
    return this.#known?.source?.file.accepts === true;
  }

  /** Notes the violations of a run.  @returns whether one is new, and is to be reported */
  add(run: Run): boolean {
    if (run.verdict !== "violated" || run.failure !== null) return false;
    if (this.hasNew && !this.isAll) return false;
    // Another worker may have found the same meanwhile.
    const unmet = run.violations?.filter(({ id }) => !this.#met.has(id));
    const passing = this.passing?.signatures ?? [];
    const addsOne = unmet?.some(({ signature }) => !matchesAnySignature(signature, passing)) ?? true;
    for (const one of unmet ?? [])
      this.#met.set(one.id, { ...one, isKnown: matchesAnySignature(one.signature, passing) });
    if (addsOne) this.#runs.push(run);
    return addsOne;
  }

  /** Notes which known violations a check would have met. */
  noteCheck({ instance }: PlannedRun, run: Run): void {
    for (const entry of this.entries)
      if (wouldHaveFoundViolation(instance, run, entry)) this.#decided.add(entry);
  }

  dismiss(signature: ViolationSignature): void {
    this.#dismissed.push(signature);
  }

  /** Whether a known violation was met or ruled out. */
  isSettled(entry: KnownViolation): boolean {
    return this.#decided.has(entry) || this.#met.has(entry.id);
  }

  /** The first run with a new violation, and in it each property that a later run has violated. */
  get violatedRun(): Run | undefined {
    const [first] = this.#runs;
    if (first === undefined || this.isAccepting) return undefined;
    const results = new Map<string, PropertyResult>(first.properties.map((one) => [one.name, one]));
    for (const result of this.#runs.flatMap(({ properties }) => properties))
      if (isNew(result) && !isNew(results.get(result.name))) results.set(result.name, result);
    return { ...first, properties: [...results.values()] };
  }

  /** The result of the sweep with all violations that it has met, and with what follows for the known ones. */
  settle(result: Run, axes: readonly SweepAxis[]): Run {
    if (this.passing === undefined) return result;
    const all = [...this.#met.values()];
    const told = all.flatMap(({ signature }) => (isPropertyOnlySignature(signature) ? [] : signature));
    const violations = all.filter(
      ({ signature }) => !isPropertyOnlySignature(signature) || !matchesAnySignature(signature, told),
    );
    const run = { ...result, violations };
    if (this.#known === undefined) return run;
    const isDecided = (entry: KnownViolation): boolean => this.#decided.has(entry);
    return reconcileKnownViolations(this.#known, run, isDecided, (violation) =>
      boundsUsedByViolation(axes, violation),
    );
  }
}
