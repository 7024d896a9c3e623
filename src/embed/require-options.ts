/**
 * Validates the options of `check` at run time. Not every caller has types, and an ignored option would change the
 * answer.
 */

import { inspect } from "node:util";
import type { CheckFileOptions } from "../runner/plan/request.ts";
import { didYouMean } from "../schema/plain/suggestion.ts";

type Rule = readonly [wanted: string, accepts: (value: unknown) => boolean];

const whole = (least: number): Rule => [
  `a whole number from ${least}`,
  (value) => Number.isSafeInteger(value) && (value as number) >= least,
];
const byName: Rule = [
  "numbers by name",
  (value) => typeof value === "object" && value !== null && !(Symbol.iterator in value),
];

const RULES: { readonly [name in keyof Required<CheckFileOptions>]: Rule } = {
  bounds: byName,
  faults: byName,
  properties: ["a list of names", Array.isArray],
  reduce: ["a text", (value) => typeof value === "string"],
  all: ["true or false", (value) => typeof value === "boolean"],
  maxStates: whole(1),
  maxDepth: whole(0),
  maxSeconds: ["a number above 0", (value) => typeof value === "number" && value > 0],
  maxBytes: whole(1),
  workers: whole(1),
  signal: ["an AbortSignal", (value) => "aborted" in Object(value)],
};

/** @param isNamed whether another process searches the model.  @throws TypeError */
export function requireOptions(options: CheckFileOptions, isNamed: boolean): void {
  const known = Object.keys(RULES);
  for (const [name, value] of Object.entries(options)) {
    if (!known.includes(name)) {
      const suggestion = didYouMean(name, known) ?? `known are ${known.join(", ")}`;
      throw new TypeError(`check has no option ${JSON.stringify(name)}; ${suggestion}`);
    }
    if (value === undefined) continue;
    const [wanted, accepts] = RULES[name as keyof CheckFileOptions];
    if (!accepts(value)) throw new TypeError(`check: ${name} takes ${wanted}, not ${inspect(value)}`);
    if (!isNamed && (name === "workers" || name === "signal"))
      throw new TypeError(
        `check: ${name} needs the URL of a model file; the calling thread searches a model in hand`,
      );
  }
}
