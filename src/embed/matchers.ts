/** The matchers `toHold`, `toViolate` and `toBeProved`, for `expect.extend` of vitest and jest. */

import type { Run } from "../verdict/run.ts";
import { holdsFully } from "../verdict/run.ts";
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
  const isPassed = this.isNot === true ? !isViolated(result) : holdsFully(result);
  return {
    pass: isPassed,
    message: () => (this.isNot === true ? `expected a violation\n\n${result}` : `${result}`),
  };
}

/** Passes if a property, or the one of that name, is violated. */
export function toViolate(this: Situation, result: CheckResult, property?: string): Outcome {
  requireResult("toViolate", result);
  const found = result.properties.find(({ name }) => name === property);
  if (property !== undefined && found === undefined) {
    const known = result.properties.map(({ name }) => name).join(", ") || "none";
    throw new TypeError(
      `toViolate: the property ${JSON.stringify(property)} was not checked; checked were ${known}`,
    );
  }
  const verdict = property === undefined ? result.verdict : found!.verdict;
  // An undecided property passes neither form, and "holds" means nothing in a vacuous run.
  const pass =
    this.isNot === true
      ? result.failure !== null || result.vacuous.length > 0 || verdict !== "holds"
      : isViolated(result) && verdict === "violated";
  const what = property ?? "some property";
  const expected = `expected ${what} ${this.isNot === true ? "to hold" : "to be violated"}`;
  return { pass, message: () => `${expected}\n\n${result}` };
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

function isViolated({ verdict, failure }: Run): boolean {
  return verdict === "violated" && failure === null;
}

/** @throws TypeError unless `value` is a result; the usual mistake is a promise that was not awaited */
function requireResult(matcher: string, value: unknown): void {
  if (value instanceof Promise) throw new TypeError(`${matcher}: write expect(await check(…)).${matcher}()`);
  if ("isProved" in Object(value))
    throw new TypeError(`${matcher} takes what check(…) gives: write toBeProved()`);
  if (!Array.isArray((value as Partial<Run> | null | undefined)?.properties))
    throw new TypeError(`${matcher} takes what check(…) gives`);
}
