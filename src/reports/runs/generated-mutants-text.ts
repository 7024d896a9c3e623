/** Formats the result of `muchado mutants --generate`: the mutants that a check has passed, each as a line of source. */

import { getOrCreate } from "../../base/get-or-create.ts";
import {
  caughtAtLargerBoundText,
  type GeneratedMutant,
  type MutantFate,
  type MutantKillingCheck,
  type MutationTestResult,
  mutationTestExitCode,
  type UndecidedMutantSearch,
  type UnmutatedCode,
} from "../../verdicts/gate/generated-mutants.ts";
import { runToJson } from "../../verdicts/judge/document.ts";
import { holdsNonVacuously, searchStopReasonText } from "../../verdicts/judge/run.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { wrapText } from "../text/wrap.ts";
import { runReportText } from "./run-text.ts";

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

const UNCHANGED: readonly (readonly [UnmutatedCode["why"], string])[] = [
  ["not parsed", "Not changed: these files have syntax that Muchado can run but not edit."],
  ["not run", "Not changed: no step of the check was seen to run the functions at these lines."],
];

const FOREIGN =
  "Not changed: the compiled code or the library that the steps call. Plant mistakes there by hand.";

const FAILING_BEYOND = "The target itself fails at these larger bounds, so no mutant was tried there.";

export function generatedMutantsText(generated: MutationTestResult, options: TextReportOptions): string {
  const { runs, mutants, unchanged = [], failingBeyond = [] } = generated;
  const { paint, width = Infinity } = options;
  const checks = runs.map((run) => runReportText(run, { ...options, isQuiet: true }));
  const groups = GROUPS.flatMap(([fate, heading]) => {
    const own = mutants.filter((mutant) => mutant.fate === fate);
    const title = wrapText(heading, width).map(fate === "caught beyond" ? paint.bad : paint.strong);
    return own.length === 0
      ? []
      : ["", ...title, ...own.flatMap((mutant) => mutantLines(mutant, runs.length > 1))];
  });
  const omitted = UNCHANGED.flatMap(([why, heading]) => {
    const own = unchanged.filter((code) => code.why === why);
    return own.length === 0
      ? []
      : ["", ...wrapText(heading, width).map(paint.strong), ...placeLines(own, width)];
  });
  if (generated.hasForeignCode) omitted.push("", ...wrapText(FOREIGN, width).map(paint.strong));
  if (failingBeyond.length > 0)
    omitted.push("", ...wrapText(FAILING_BEYOND, width).map(paint.strong), ...failingBeyond.map(failureLine));
  const end = wrapText(escapeUnprintable(summary(generated)), width, 2);
  return checks.join("") + [...omitted, ...groups, "", ...end, ""].join("\n");
}

/** `votes.ts at nodes=4: agreed` */
const failureLine = ({ target, raised, by }: MutantKillingCheck): string =>
  escapeUnprintable(`  ${target} at ${raised!.name}=${raised!.to}: ${by}`);

/** The lines of each file: `zab.ts:12, 40`. */
function placeLines(places: readonly UnmutatedCode[], width: number): string[] {
  const lines = new Map<string, Set<number>>();
  for (const { file, line } of places) getOrCreate(lines, file, () => new Set()).add(line);
  return [...lines].flatMap(([file, own]) =>
    wrapText(escapeUnprintable(`${file}:${[...own].join(", ")}`), width - 2, 2).map((line) => `  ${line}`),
  );
}

function mutantLines(mutant: GeneratedMutant, namesTarget: boolean): string[] {
  const { file, line, column, kind, before, after, caught, cutOff } = mutant;
  const where = namesTarget ? ` of ${caught?.target}` : "";
  return [
    `  ${file}:${line}:${column}: ${kind}`,
    `    - ${before}`,
    ...(after === "" ? [] : [`    + ${after}`]),
    ...(caught?.raised ? [`    ${caughtAtLargerBoundText(caught.raised)} by ${caught.by}${where}`] : []),
    ...(cutOff ? [`    ${cutOffText(cutOff)}`] : []),
  ].map(escapeUnprintable);
}

/** `passes at the target's bounds; cut off at nodes=4, views=3 after 20,000 states` */
function cutOffText(searches: readonly UndecidedMutantSearch[]): string {
  const raised = new Set(searches.flatMap(({ raised }) => (raised ? `${raised.name}=${raised.to}` : [])));
  const where =
    raised.size === 0
      ? "cut off at the target's bounds"
      : `passes at the target's bounds; cut off at ${[...raised].join(", ")}`;
  const states = Math.max(...searches.map(({ states = 0 }) => states));
  return states === 0 ? where : `${where} after ${countWithNoun(states, "state")}`;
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

function summary({ target, runs, mutants, limit, seconds }: MutationTestResult): string {
  if (mutants.length === 0 && limit !== null)
    return `${target}: ${searchStopReasonText(limit)} before any mutant was tried`;
  if (!runs.every(holdsNonVacuously))
    return `${target}: no mutant was tried, since the target itself does not pass`;
  if (mutants.length === 0) return `${target}: no mutant could be made`;
  const parts = Object.entries(COUNTED).flatMap(([fate, [one, several = one]]) => {
    const { length } = mutants.filter((mutant) => mutant.fate === fate);
    return length === 0 ? [] : `${formatCount(length)} ${length === 1 ? one : several}`;
  });
  const untried = mutants.find(({ fate }) => fate === "not tried");
  const end =
    limit === null
      ? ""
      : `; ${searchStopReasonText(limit)}${untried ? ` at ${untried.file}:${untried.line}` : ""}`;
  return `${countWithNoun(mutants.length, "mutant")} of ${target} in ${durationText(seconds)}: ${parts.join(", ")}${end}`;
}

/** One JSON document. */
export const generatedMutantsDocument = (all: readonly MutationTestResult[]) => ({
  exitCode: mutationTestExitCode(all),
  targets: all.map(generatedMutantsJson),
});

export const generatedMutantsJson = (generated: MutationTestResult) => ({
  ...generated,
  runs: generated.runs.map(runToJson),
});
