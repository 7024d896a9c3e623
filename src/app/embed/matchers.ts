/** The matchers `toHold`, `toViolate` and `toBeProved`, for `expect.extend` of vitest and jest. */

import type { Run } from "../../verdicts/judge/run.ts";
import { holdsNonVacuously } from "../../verdicts/judge/run.ts";
import type { CheckResult, ProofResult } from "./check-result.ts";

interface Outcome {
  readonly pass: boolean;
  message(): string;
}

/** What a test runner gives a matcher as `this`. */
interface Situation {
  readonly isNot?: boolean;
}

/**
 * Passes if every checked property holds and the run is not vacuous. With `.not` it passes only for a violation. A run
 * that was stopped, failed or is vacuous passes neither form.
 */
export function toHold(this: Situation, result: CheckResult): Outcome {
  requireResult("toHold", result);
  const isPassed = this.isNot === true ? !isViolated(result) : holdsNonVacuously(result);
  return {
    pass: isPassed,
    message: () => (this.isNot === true ? `expected a violation\n\n${result}` : `${result}`),
  };
}

/** Passes if a property, or the one of that name, is violated. */
export function toViolate(this: Situation, result: CheckResult | ProofResult, property?: string): Outcome {
  if (isProof(result)) return toViolateInProof(this, result, property);
  requireResult("toViolate", result);
  const found = result.properties.find(({ name }) => name === property);
  requireChecked(
    property,
    result.properties.map(({ name }) => name),
  );
  const verdict = property === undefined ? result.verdict : found!.verdict;
  // An undecided property passes neither form, and "holds" means nothing in a vacuous run.
  const pass =
    this.isNot === true
      ? result.failure !== null || result.vacuous.length > 0 || verdict !== "holds"
      : isViolated(result) && verdict === "violated";
  return { pass, message: () => `${expectation(this, property)}\n\n${result}` };
}

/** A broken conjunct counts only if it is named. With `.not` it passes only for a proof that covers the property. */
function toViolateInProof(situation: Situation, result: ProofResult, property?: string): Outcome {
  const { violation, properties, conjuncts, uncovered, failure, isProved } = result;
  requireChecked(property, [...properties, ...conjuncts, ...uncovered]);
  const name = failure === null ? violation?.name : undefined;
  const isFound =
    name !== undefined && (property === undefined ? !conjuncts.includes(name) : name === property);
  const isExcluded = isProved && !uncovered.some((one) => one === property);
  return {
    pass: situation.isNot === true ? !isExcluded : isFound,
    message: () => `${expectation(situation, property)}\n\n${result}`,
  };
}

const expectation = ({ isNot }: Situation, property = "some property"): string =>
  `expected ${property} ${isNot === true ? "to hold" : "to be violated"}`;

/** @throws TypeError if a property is named that is not among those of the result */
function requireChecked(property: string | undefined, known: readonly string[]): void {
  if (property === undefined || known.includes(property)) return;
  throw new TypeError(
    `toViolate: the property ${JSON.stringify(property)} was not checked; checked were ${known.join(", ") || "none"}`,
  );
}

/** Passes if the model is proved. With `.not` it passes only for a violation or a counterexample to induction. */
export function toBeProved(this: Situation, result: ProofResult): Outcome {
  if (typeof result?.isProved !== "boolean")
    throw new TypeError("toBeProved: write expect(await prove(…)).toBeProved()");
  const isRefuted = result.verdict === "violated" || result.verdict === "not inductive";
  return {
    pass: this.isNot === true ? !isRefuted : result.isProved,
    message: () => (this.isNot === true ? `expected a counterexample\n\n${result}` : `${result}`),
  };
}

const isProof = (value: unknown): value is ProofResult => "isProved" in Object(value);

function isViolated({ verdict, failure }: Run): boolean {
  return verdict === "violated" && failure === null;
}

/** @throws TypeError unless `value` is a result; the usual mistake is a promise that was not awaited */
function requireResult(matcher: string, value: unknown): void {
  if (value instanceof Promise) throw new TypeError(`${matcher}: write expect(await check(…)).${matcher}()`);
  if (isProof(value)) throw new TypeError(`${matcher} takes what check(…) gives: write toBeProved()`);
  if (!Array.isArray((value as Partial<Run> | null | undefined)?.properties))
    throw new TypeError(`${matcher} takes what check(…) gives`);
}
