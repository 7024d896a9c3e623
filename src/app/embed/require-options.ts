/**
 * Validates the options of `check`, `prove` and `sweep` at run time. Not every caller has types, and an ignored option would change the
 * answer.
 */

import { inspect } from "node:util";
import { didYouMean } from "../../base/suggestion.ts";
import type { CheckFileOptions, ProveOptions, SweepOptions } from "../runner/plan/request.ts";

type Rule = readonly [wanted: string, accepts: (value: unknown) => boolean];

const whole = (least: number): Rule => [
  `a whole number from ${least}`,
  (value) => Number.isSafeInteger(value) && (value as number) >= least,
];
const byName: Rule = [
  "numbers by name",
  (value) => typeof value === "object" && value !== null && !(Symbol.iterator in value),
];

const text: Rule = ["a text", (value) => typeof value === "string"];
const flag: Rule = ["true or false", (value) => typeof value === "boolean"];

const isRange = (value: unknown): boolean =>
  typeof value === "object" && value !== null
    ? Object.entries(value).every(([end, number]) => ["min", "max"].includes(end) && whole(0)[1](number))
    : whole(0)[1](value);
const ranges: Rule = [
  "a whole number or { min, max } for each name",
  (value) => byName[1](value) && Object.values(value as object).every(isRange),
];

const COMMON = {
  bounds: byName,
  faults: byName,
  properties: ["a list of names", Array.isArray],
  maxSeconds: ["a number above 0", (value) => typeof value === "number" && value > 0],
  workers: whole(1),
  signal: ["an AbortSignal", (value) => "aborted" in Object(value)],
} satisfies { readonly [name: string]: Rule };

const skip: Rule = ["a list of names", Array.isArray];

type Rules<Options> = { readonly [name in keyof Required<Options>]: Rule };

const RULES: {
  readonly check: Rules<CheckFileOptions>;
  readonly prove: Rules<ProveOptions>;
  readonly sweep: Rules<SweepOptions>;
} = {
  check: {
    ...COMMON,
    maxStates: whole(1),
    reduce: text,
    all: flag,
    skip,
    known: text,
    maxDepth: whole(0),
    maxBytes: whole(1),
  },
  prove: {
    ...COMMON,
    maxStates: whole(1),
    solver: text,
    fresh: flag,
    infer: flag,
    seed: whole(0),
    assumeInRange: flag,
  },
  sweep: {
    ...COMMON,
    bounds: ranges,
    faults: ranges,
    reduce: text,
    maxBytes: whole(1),
    results: text,
    seed: whole(0),
    all: flag,
    skip,
    known: text,
  },
};

/** Whether another process searches the model. */
export const isModelPathOrUrl = (model: unknown): model is URL | string =>
  typeof model === "string" || model instanceof URL;

/** @throws TypeError */
export function validateApiOptions(call: keyof typeof RULES, options: object, model: unknown): void {
  const rules: { readonly [name: string]: Rule } = RULES[call];
  const known = Object.keys(rules);
  for (const [name, value] of Object.entries(options)) {
    if (!known.includes(name)) {
      const suggestion = didYouMean(name, known) ?? `known are ${known.join(", ")}`;
      throw new TypeError(`${call} has no option ${JSON.stringify(name)}; ${suggestion}`);
    }
    if (value === undefined) continue;
    const [wanted, accepts] = rules[name]!;
    if (!accepts(value)) throw new TypeError(`${call}: ${name} takes ${wanted}, not ${inspect(value)}`);
    if (
      !isModelPathOrUrl(model) &&
      (name === "signal" || name === "known" || (name === "workers" && call === "check"))
    )
      throw new TypeError(
        `${call}: ${name} needs the URL of a model file; the calling thread searches a model in hand`,
      );
  }
  if (!isModelPathOrUrl(model) && typeof Object(model).system !== "function")
    throw new TypeError(`${call} takes a model, as model({ … }) makes it, or the URL of a model file`);
}
