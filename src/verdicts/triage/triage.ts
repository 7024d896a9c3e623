/**
 * `triage` tells the violations of a model apart, so that known ones can pass while any other fails. `search-violations.ts` visits the
 * runs, and hands each violating step to the {@link DistinctViolationCollector} of this file, which gives it a signature (`signature.ts`). A signature names
 * the actions that a violation needs: `omission.ts` finds them by following the trail without one action after another. That of a
 * program names procedures and methods, which `fewest-calls.ts` finds.
 *
 * Two violations get one signature only if a real run shows that they are alike. So an omission that is missed reports a violation
 * twice, and hides none. Behind a violation, the system is broken already, and most of what goes wrong there follows from that. So only a
 * further property or a further exception counts there.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { blackBoxOf, runsClientCode } from "../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed } from "../../modelling/model/instance.ts";
import { isCostlyInvariant, isLivenessProperty } from "../../modelling/model/property.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { theoremOfInstance } from "../../systems/language/theorem/theorem-of.ts";
import { ViolationCallMinimizer } from "./fewest-calls.ts";
import { type ActionOmissionAttempt, TrailActionOmitter } from "./omission.ts";
import { TrailPropertyChecker } from "./referee.ts";
import {
  isLegacyActionSignature,
  isPropertyOnlySignature,
  matchesAnySignature,
  matchesSignature,
  NO_TRAP,
  normalizeExceptionText,
  normalizeViolationReason,
  propertyOfViolationId,
  type ViolationSignature,
  violationId,
  violationSignatureKey,
} from "./signature.ts";
import { trailSuccessorsOf } from "./successors.ts";
import { type Trail, trailPrefixesOf } from "./trail.ts";

/** A violation that is unlike all before it, with a run that shows it. */
export interface DistinctViolation {
  readonly signature: ViolationSignature;
  readonly trail: Trail;
}

/** The widths of the attempts to omit actions. Most succeed by skipping steps, which is far cheaper than replacing them. */
const WIDTHS = [1, 24];

export class DistinctViolationCollector {
  readonly #instance: Instance;
  readonly #known: readonly ViolationSignature[];
  readonly #ids: readonly string[];
  readonly #referee: TrailPropertyChecker;
  readonly #omission: TrailActionOmitter;
  /** Set if the model is a program, or has clients of services. */
  readonly #calls: ViolationCallMinimizer | undefined;
  /** The properties that a state or a step can violate, and those of them that are quick to ask. */
  readonly #properties: readonly string[];
  readonly #cheap: readonly string[];
  /** For each transition, its name; `undefined` if its steps are no part of a signature. */
  readonly #kinds: readonly (string | undefined)[];
  /** For each transition, whether its steps add to the cost of a signature. */
  readonly #isCosted: readonly boolean[];
  /** The cheapest of each pattern. */
  readonly #found = new Map<string, DistinctViolation>();
  /** For each exception, the lines that have thrown it. */
  readonly #lines = new Map<string, string[]>();
  #behind: readonly string[];

  /**
   * @param known signatures that a violation gets if its trail can be reduced to one of them
   * @param expected the ids and the properties of the violations that a configuration expects
   */
  constructor(
    instance: Instance,
    properties: readonly string[],
    known: readonly ViolationSignature[],
    expected: readonly string[] = [],
  ) {
    const asked = propertiesNamed(instance, properties).filter(
      ([, property]) => property.kind !== "sometimes" && !isLivenessProperty(property),
    );
    const scheduling = blackBoxOf(instance)?.schedulingActions ?? [];
    this.#instance = instance;
    // A violation is the costliest one that it matches, so that a cheaper one is gone once it is fixed.
    this.#known = known.toSorted((a, b) => (b.cost ?? 0) - (a.cost ?? 0));
    this.#ids = expected.filter((name) => propertyOfViolationId(name) !== name);
    this.#referee = new TrailPropertyChecker(instance);
    this.#omission = new TrailActionOmitter(instance);
    const hasCalls = theoremOfInstance(instance) !== undefined || runsClientCode(instance);
    this.#calls = hasCalls ? new ViolationCallMinimizer(trailSuccessorsOf(instance)) : undefined;
    this.#properties = asked.map(([name]) => name);
    this.#cheap = asked.flatMap(([name, property]) => (isCostlyInvariant(property) ? [] : name));
    this.#kinds = instance.transitions.map(({ name }) => (scheduling.includes(name) ? undefined : name));
    const inputs = blackBoxOf(instance) ? Object.keys(instance.bounds) : [];
    this.#isCosted = instance.transitions.map(
      ({ name, budget }) => budget !== undefined || inputs.includes(name),
    );
    this.#behind = this.#properties;
  }

  /** The distinct violations so far, in the order in which they were met. One that is known has its known signature. */
  get found(): DistinctViolation[] {
    const all = Array.from(this.#found.values(), ({ signature, trail }) => ({
      trail,
      signature: this.#known.find((known) => matchesSignature(signature, known)) ?? signature,
    }));
    const told = all.flatMap(({ signature }) =>
      isPropertyOnlySignature(signature) ? [] : signature.property,
    );
    return all.filter(
      ({ signature }) => !isPropertyOnlySignature(signature) || !told.includes(signature.property),
    );
  }

  /** Whether anything behind a violation can still be a distinct one. */
  get looksBehind(): boolean {
    return this.#behind.length > 0;
  }

  /** The properties that the last step of a trail violates. Behind a violation, only those are asked that can still add one. */
  violatedBy(trail: Trail, isBehind: boolean): string[] {
    return (isBehind ? this.#behind : this.#properties).filter((name) =>
      this.#referee.isViolated(name, trail),
    );
  }

  /** Like {@link add}, for a trail of which nothing is known but that its last step violates the property. */
  *addRun(trail: Trail, property: string): Interruptible<DistinctViolation | undefined> {
    const earlier = trailPrefixesOf(trail).slice(0, -1);
    const isBehind = earlier.some((at) => this.#cheap.some((name) => this.#referee.isViolated(name, at)));
    return yield* this.add(trail, property, isBehind);
  }

  /**
   * Takes a trail whose last step violates a property.
   * @param isBehind whether an earlier step has violated any property
   * @returns the violation, if it is unlike all before it
   */
  *add(trail: Trail, property: string, isBehind: boolean): Interruptible<DistinctViolation | undefined> {
    let distinct: DistinctViolation | undefined;
    if (property === NO_TRAP) distinct = { signature: this.#signatureOfException(trail), trail };
    else if (isBehind) distinct = { signature: { property }, trail };
    else if (this.#calls === undefined) distinct = yield* this.#reduce(trail, property);
    else
      distinct =
        (yield* this.#knownByActions(trail, property)) ??
        (yield* this.#reduceCalls(this.#calls, trail, property));
    if (distinct === undefined || this.#isFound(distinct)) return undefined;
    this.#found.set(violationSignatureKey(distinct.signature), distinct);
    this.#behind = this.#behind.filter((name) => name !== property || name === NO_TRAP);
    return distinct;
  }

  #isFound({ signature }: DistinctViolation): boolean {
    const found = this.#found.get(violationSignatureKey(signature));
    return found !== undefined && (signature.cost ?? 0) >= (found.signature.cost ?? 0);
  }

  #signatureOfException(trail: Trail): ViolationSignature {
    const { exception, lines } = normalizeExceptionText(this.#referee.why(NO_TRAP, trail));
    const all = getOrCreate(this.#lines, exception, () => []);
    if (!all.includes(lines)) all.push(lines);
    const nth = all.indexOf(lines) + 1;
    return { property: NO_TRAP, exception, ...(nth > 1 && { nth }) };
  }

  /** A program's violation with the signature that release ebc706bf gave it, if a file or a configuration still has that. */
  *#knownByActions(trail: Trail, property: string): Interruptible<DistinctViolation | undefined> {
    const former = this.#known.filter(isLegacyActionSignature);
    if (former.length + this.#ids.length === 0) return undefined;
    const distinct = yield* this.#reduce(trail, property);
    const { signature } = distinct;
    return matchesAnySignature(signature, former) || this.#ids.includes(violationId(signature))
      ? distinct
      : undefined;
  }

  /** Leaves out the steps that a program's violation does not need.  @returns `undefined` if an earlier violation is left */
  *#reduceCalls(
    calls: ViolationCallMinimizer,
    trail: Trail,
    property: string,
  ): Interruptible<DistinctViolation | undefined> {
    const symptom = this.#symptomOf(trail, property);
    const signed = (trail: Trail): DistinctViolation => ({
      signature: { ...symptom, ...calls.partsOf(trail) },
      trail,
    });
    if (this.#isFound(signed(trail))) return undefined;
    const least = yield* calls.reduce(trail, violationSignatureKey(symptom), (other) =>
      this.#judge(other, symptom),
    );
    return least && signed(least);
  }

  #symptomOf(trail: Trail, property: string): ViolationSignature {
    return { property, ...normalizeViolationReason(this.#referee.why(property, trail)) };
  }

  /** Whether the last step of a trail violates this property for this reason, or else anything. */
  #judge(trail: Trail, { property, reason }: ViolationSignature): ReturnType<ActionOmissionAttempt["judge"]> {
    if (!this.#referee.isViolated(property, trail))
      return this.#cheap.some((name) => this.#referee.isViolated(name, trail)) ? "other" : "none";
    return this.#symptomOf(trail, property).reason === reason ? "same" : "other";
  }

  /** Omits actions until the trail has a signature that was found before, or needs all that are left. */
  *#reduce(trail: Trail, property: string): Interruptible<DistinctViolation> {
    const symptom = this.#symptomOf(trail, property);
    const found = Array.from(this.#found.values(), ({ signature }) => signature);
    let least = this.#signed(trail, symptom);
    while (!this.#isFound(least)) {
      const { needs = [] } = least.signature;
      const withoutOne = needs.map((omitted) => needs.filter((kind) => kind !== omitted));
      // Known signatures come last. Otherwise a search could sort its violations differently once they are known.
      const smaller =
        (yield* this.#within(least, lesserNeeds(least.signature, found))) ??
        (yield* this.#within(least, withoutOne)) ??
        (matchesAnySignature(least.signature, this.#known)
          ? undefined
          : yield* this.#within(least, lesserNeeds(least.signature, this.#known)));
      if (smaller === undefined) break;
      least = this.#signed(smaller, symptom);
    }
    return least;
  }

  /**
   * A trail to the same violation that has only the actions of one of these lists. It ends with the same kind of step. Otherwise an
   * old bug could take the place of a new one wherever both are enabled.
   */
  *#within(
    { signature, trail }: DistinctViolation,
    lists: readonly (readonly string[])[],
  ): Interruptible<Trail | undefined> {
    const judge: ActionOmissionAttempt["judge"] = (other) => {
      const outcome = this.#judge(other, signature);
      return outcome === "same" && this.#kindOfLastStep(other) !== signature.at ? "other" : outcome;
    };
    for (const width of WIDTHS)
      for (const kinds of lists) {
        yield;
        const isAllowed = (action: number): boolean => {
          const kind = this.#kinds[action];
          return kind === undefined || kinds.includes(kind);
        };
        const smaller = this.#omission.follow(trail, { isAllowed, judge, width });
        if (smaller !== undefined) return smaller;
      }
    return undefined;
  }

  #signed(trail: Trail, symptom: ViolationSignature): DistinctViolation {
    const actions = trailPrefixesOf(trail).map(({ action }) => action);
    const needs = [...new Set(actions.flatMap((action) => this.#kinds[action] ?? []))].sort();
    const cost = actions.filter((action) => this.#isCosted[action]).length;
    const at = this.#kindOfLastStep(trail);
    return { signature: { ...symptom, ...(at && { at }), needs, ...(cost > 0 && { cost }) }, trail };
  }

  #kindOfLastStep(trail: Trail): string | undefined {
    const action = this.#kinds[trail.action];
    const input = action && blackBoxOf(this.#instance)?.inputKindOf(this.#omission.nameOf(trail).choice);
    return input ? `${action} ${input}` : action;
  }
}

/** What those of the signatures need that have the same property, reason and last step, and need less. */
function lesserNeeds(
  { property, reason, at, needs = [] }: ViolationSignature,
  others: readonly ViolationSignature[],
): string[][] {
  const lists = others.flatMap((other) =>
    other.property === property && other.reason === reason && other.at === at && other.needs
      ? [[...other.needs]]
      : [],
  );
  const lesser = lists.filter(
    (list) => list.length < needs.length && list.every((kind) => needs.includes(kind)),
  );
  return [...new Map(lesser.map((list) => [list.join(), list])).values()];
}
