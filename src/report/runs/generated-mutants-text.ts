/** Formats the result of `muchado mutants --generate`: the mutants that a check has passed, each as a line of source. */

import {
  beyondText,
  type GeneratedMutant,
  type GeneratedMutants,
  generatedCode,
  type MutantFate,
} from "../../gate/generated-mutants.ts";
import { runToJson } from "../../verdict/document.ts";
import { endAt, holdsFully } from "../../verdict/run.ts";
import { count, duration, plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { wrap } from "../text/wrap.ts";
import { runText } from "./run-text.ts";

/** The mutants that are listed, from the least to the most telling, and what each group means. */
const GROUPS: readonly (readonly [MutantFate, string])[] = [
  [
    "undecided",
    "Undecided: these have far more states than the original. --max-states searches more of them.",
  ],
  [
    "not called",
    "Not called: no call or fault of the check leads to this code. Add a call, or allow the fault.",
  ],
  [
    "survives",
    "Survivors: each change is harmless, or no property notices it. Add the property where one is missing.",
  ],
  ["caught beyond", "Caught only at larger bounds: the check would pass such a mistake. Raise its bounds."],
];

export function generatedText(generated: GeneratedMutants, options: TextOptions): string {
  const { runs, mutants } = generated;
  const { paint, width = Infinity } = options;
  const checks = runs.map((run) => runText(run, { ...options, isQuiet: true }));
  const groups = GROUPS.flatMap(([fate, heading]) => {
    const own = mutants.filter((mutant) => mutant.fate === fate);
    const title = wrap(heading, width).map(fate === "caught beyond" ? paint.bad : paint.strong);
    return own.length === 0
      ? []
      : ["", ...title, ...own.flatMap((mutant) => mutantLines(mutant, runs.length > 1))];
  });
  return checks.join("") + [...groups, "", ...wrap(printable(summary(generated)), width, 2), ""].join("\n");
}

function mutantLines(mutant: GeneratedMutant, namesTarget: boolean): string[] {
  const { file, line, column, kind, before, after, caught } = mutant;
  const where = namesTarget ? ` of ${caught?.target}` : "";
  return [
    `  ${file}:${line}:${column}: ${kind}`,
    `    - ${before}`,
    ...(after === "" ? [] : [`    + ${after}`]),
    ...(caught?.raised ? [`    ${beyondText(caught.raised)} by ${caught.by}${where}`] : []),
  ].map(printable);
}

/** How the summary counts each fate, for one mutant and for several. */
const COUNTED: { readonly [Fate in MutantFate]: readonly [one: string, several?: string] } = {
  caught: ["caught"],
  "caught beyond": ["caught only at larger bounds"],
  survives: ["survives", "survive"],
  "not called": ["not called"],
  undecided: ["undecided"],
  "not tried": ["not tried"],
};

function summary({ target, runs, mutants, limit, seconds }: GeneratedMutants): string {
  if (mutants.length === 0 && limit !== null) return `${target}: ${endAt(limit)} before any mutant was tried`;
  if (!runs.every(holdsFully)) return `${target}: no mutant was tried, since the target itself does not pass`;
  const parts = Object.entries(COUNTED).flatMap(([fate, [one, several = one]]) => {
    const { length } = mutants.filter((mutant) => mutant.fate === fate);
    return length === 0 ? [] : `${count(length)} ${length === 1 ? one : several}`;
  });
  const end = limit === null ? "" : `; ${endAt(limit)}, so larger bounds may catch a survivor`;
  return `${plural(mutants.length, "mutant")} of ${target} in ${duration(seconds)}: ${parts.join(", ")}${end}`;
}

/** One JSON document. */
export const generatedDocument = (all: readonly GeneratedMutants[]) => ({
  exitCode: generatedCode(all),
  targets: all.map(generatedJson),
});

export const generatedJson = (generated: GeneratedMutants) => ({
  ...generated,
  runs: generated.runs.map(runToJson),
});
