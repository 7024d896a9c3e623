/** Formats the result of `muchado mutants --generate`: the mutants that a check has passed, each as a line of source. */

import { getOrCreate } from "../../base/get-or-create.ts";
import {
  type Catch,
  type CutOffSearch,
  caughtBeyondText,
  type GeneratedMutant,
  type GeneratedMutants,
  generatedMutantsExitCode,
  type MutantFate,
  type UnchangedCode,
} from "../../verdicts/gate/generated-mutants.ts";
import { runToJson } from "../../verdicts/judge/document.ts";
import { earlyEndText, holdsFully } from "../../verdicts/judge/run.ts";
import { count, durationText, plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { wrap } from "../text/wrap.ts";
import { runText } from "./run-text.ts";

/** The mutants that are listed, from the least to the most telling, and what each group means. */
const GROUPS: readonly (readonly [MutantFate, string])[] = [
  [
    "not called",
    "Not called: no call, action or fault of the check leads to this code. Add a call, raise a bound, or allow the fault.",
  ],
  [
    "undecided",
    "Undecided: nothing has caught these, but a search was cut off. Read them like survivors, or search further with --max-states.",
  ],
  [
    "survives",
    "Survivors: each change is harmless, or no property notices it. Add the property where one is missing.",
  ],
  ["caught beyond", "Caught only at larger bounds: the check would pass such a mistake. Raise its bounds."],
];

const UNCHANGED: readonly (readonly [UnchangedCode["why"], string])[] = [
  ["not parsed", "Not changed: these files have syntax that Muchado can run but not edit."],
  ["not run", "Not changed: no step of the check was seen to run the functions at these lines."],
];

const FOREIGN =
  "Not changed: the compiled code or the library that the steps call. Plant mistakes there by hand.";

const FAILING_BEYOND = "The target itself fails at these larger bounds, so no mutant was tried there.";

export function generatedMutantsText(generated: GeneratedMutants, options: TextOptions): string {
  const { runs, mutants, unchanged = [], failingBeyond = [] } = generated;
  const { paint, width = Infinity } = options;
  const checks = runs.map((run) => runText(run, { ...options, isQuiet: true }));
  const groups = GROUPS.flatMap(([fate, heading]) => {
    const own = mutants.filter((mutant) => mutant.fate === fate);
    const title = wrap(heading, width).map(fate === "caught beyond" ? paint.bad : paint.strong);
    return own.length === 0
      ? []
      : ["", ...title, ...own.flatMap((mutant) => mutantLines(mutant, runs.length > 1))];
  });
  const omitted = UNCHANGED.flatMap(([why, heading]) => {
    const own = unchanged.filter((code) => code.why === why);
    return own.length === 0 ? [] : ["", ...wrap(heading, width).map(paint.strong), ...placeLines(own, width)];
  });
  if (generated.hasForeignCode) omitted.push("", ...wrap(FOREIGN, width).map(paint.strong));
  if (failingBeyond.length > 0)
    omitted.push("", ...wrap(FAILING_BEYOND, width).map(paint.strong), ...failingBeyond.map(failureLine));
  const end = wrap(printable(summary(generated)), width, 2);
  return checks.join("") + [...omitted, ...groups, "", ...end, ""].join("\n");
}

/** `votes.ts at nodes=4: agreed` */
const failureLine = ({ target, raised, by }: Catch): string =>
  printable(`  ${target} at ${raised!.name}=${raised!.to}: ${by}`);

/** The lines of each file: `zab.ts:12, 40`. */
function placeLines(places: readonly UnchangedCode[], width: number): string[] {
  const lines = new Map<string, Set<number>>();
  for (const { file, line } of places) getOrCreate(lines, file, () => new Set()).add(line);
  return [...lines].flatMap(([file, own]) =>
    wrap(printable(`${file}:${[...own].join(", ")}`), width - 2, 2).map((line) => `  ${line}`),
  );
}

function mutantLines(mutant: GeneratedMutant, namesTarget: boolean): string[] {
  const { file, line, column, kind, before, after, caught, cutOff } = mutant;
  const where = namesTarget ? ` of ${caught?.target}` : "";
  return [
    `  ${file}:${line}:${column}: ${kind}`,
    `    - ${before}`,
    ...(after === "" ? [] : [`    + ${after}`]),
    ...(caught?.raised ? [`    ${caughtBeyondText(caught.raised)} by ${caught.by}${where}`] : []),
    ...(cutOff ? [`    ${cutOffText(cutOff)}`] : []),
  ].map(printable);
}

/** `passes at the target's bounds; cut off at nodes=4, views=3 after 20,000 states` */
function cutOffText(searches: readonly CutOffSearch[]): string {
  const raised = new Set(searches.flatMap(({ raised }) => (raised ? `${raised.name}=${raised.to}` : [])));
  const where =
    raised.size === 0
      ? "cut off at the target's bounds"
      : `passes at the target's bounds; cut off at ${[...raised].join(", ")}`;
  const states = Math.max(...searches.map(({ states = 0 }) => states));
  return states === 0 ? where : `${where} after ${plural(states, "state")}`;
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
  if (mutants.length === 0 && limit !== null)
    return `${target}: ${earlyEndText(limit)} before any mutant was tried`;
  if (!runs.every(holdsFully)) return `${target}: no mutant was tried, since the target itself does not pass`;
  if (mutants.length === 0) return `${target}: no mutant could be made`;
  const parts = Object.entries(COUNTED).flatMap(([fate, [one, several = one]]) => {
    const { length } = mutants.filter((mutant) => mutant.fate === fate);
    return length === 0 ? [] : `${count(length)} ${length === 1 ? one : several}`;
  });
  const untried = mutants.find(({ fate }) => fate === "not tried");
  const end =
    limit === null ? "" : `; ${earlyEndText(limit)}${untried ? ` at ${untried.file}:${untried.line}` : ""}`;
  return `${plural(mutants.length, "mutant")} of ${target} in ${durationText(seconds)}: ${parts.join(", ")}${end}`;
}

/** One JSON document. */
export const generatedMutantsDocument = (all: readonly GeneratedMutants[]) => ({
  exitCode: generatedMutantsExitCode(all),
  targets: all.map(generatedMutantsJson),
});

export const generatedMutantsJson = (generated: GeneratedMutants) => ({
  ...generated,
  runs: generated.runs.map(runToJson),
});
