/** The lines that describe a proof. */

import { assignmentsText } from "../../modelling/model/assignments.ts";
import { DEFAULT_VIOLATION_MESSAGE } from "../../modelling/model/violation.ts";
import {
  type InductionCounterexample,
  labeledNameListLine,
  type Proof,
  type TranslationTest,
} from "../../verdicts/judge/proof.ts";
import { type Run, type SearchLimitKind, searchStopReasonText } from "../../verdicts/judge/run.ts";
import { NO_COUNTEREXAMPLE_MESSAGE } from "../../verdicts/judge/vacuity.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { escapeUnprintable, printableLines } from "../text/printable.ts";
import { wrapText } from "../text/wrap.ts";
import { type TraceTextOptions, traceLines } from "../traces/trace-text.ts";
import { inductionAdviceLines } from "./inference-text.ts";
import { failedStepsLines, proofCoverageLines } from "./program-proof-text.ts";

/** `nodes=any, inherited=0; faults: crash=any` */
export function proofScopeText({ free, fixed, faults }: Proof, budgets: Run["faults"]): string {
  const any = (names: readonly string[]): string[] => names.map((name) => `${name}=any`);
  const struck = Object.keys(budgets)
    .map((name) => `${name}=${faults.includes(name) ? "any" : 0}`)
    .join(", ");
  const bounds = [...any(free), assignmentsText(fixed)].filter(Boolean).join(", ");
  return [bounds, struck && `faults: ${struck}`].filter(Boolean).join("; ");
}

export function proofStatisticsText(
  { conjuncts, obligations, recalled, solver, program }: Proof,
  seconds: number,
): string {
  const unchanged = recalled === 0 ? "" : ` (${formatCount(recalled)} unchanged)`;
  return [
    program
      ? `${countWithNoun(conjuncts.length, "invariant")} written, ${formatCount(program.guessed)} guessed`
      : countWithNoun(conjuncts.length, "conjunct"),
    ...(obligations === 0 ? [] : [countWithNoun(obligations, "obligation") + unchanged]),
    durationText(seconds) + (solver === null ? "" : ` with ${solver}`),
  ].join(", ");
}

/** The lines below the head of a run, without their indent. */
export function proofReportLines(
  run: Run,
  proof: Proof,
  options: TraceTextOptions & { readonly isVerbose?: boolean },
): string[] {
  const { theorem, limit, vacuous } = run;
  const {
    verdict,
    free,
    properties,
    conjuncts,
    uncovered,
    unlimited,
    counterexample,
    open,
    refusal,
    program,
  } = proof;
  const wrapped = (lines: readonly string[]): string[] =>
    lines.flatMap((line) => wrapText(escapeUnprintable(line), (options.width ?? Infinity) - 2, 2));
  if (counterexample !== null)
    return [
      ...counterexampleLines(counterexample, options, wrapped),
      ...wrapped(proof.inferred === undefined ? aboutSize(run, counterexample) : []),
      ...inductionAdviceLines(proof, wrapped),
    ];
  if (program?.failure) return failedStepsLines(program.failure, options.paint, wrapped);
  // The refusal of a program points into its line, so it is not wrapped.
  if (refusal !== null) return program ? printableLines(refusal) : wrapped(printableLines(refusal));
  if (verdict === "proved")
    return wrapped([
      `${free.length === 0 ? "at these bounds" : "at all these sizes"}: ${theorem ?? (properties.length > 0 ? properties : conjuncts).join(", ")}`,
      ...(program ? proofCoverageLines(program, proof.faults) : []),
      ...stayedFixedLines(proof),
      ...items("but not where system throws:", proof.leftOut),
      ...items("but not where the model is invalid, as at:", proof.invalidFrom ?? []),
      ...labeledNameListLine("not covered, so check these", uncovered),
      ...labeledNameListLine("taken to have no capacity", unlimited),
      ...vacuous.map((what) =>
        what === NO_COUNTEREXAMPLE_MESSAGE || program
          ? `vacuous: ${what}`
          : `vacuous: ${what}, in any state that the solver found`,
      ),
      ...(proof.translation === null ? [] : translationLines(proof.translation, options.isVerbose)),
    ]);
  const cause =
    limit === null
      ? "the solver could neither prove these obligations nor find a counterexample at a small size:"
      : `${searchStopReasonText(limit)}, so nothing is proved${open.length === 0 ? "" : "; still open:"}`;
  return wrapped([
    cause,
    ...open
      .slice(0, MAX_OPEN)
      .flatMap(({ name, errors, advice }) => [
        `- ${name}`,
        ...[...errors, ...advice].map((line) => `    ${line}`),
      ]),
    ...(open.length > MAX_OPEN ? [`- and ${formatCount(open.length - MAX_OPEN)} more`] : []),
    ...(open.some(({ errors }) => errors.length > 0)
      ? labeledNameListLine("taken to have no capacity", unlimited)
      : []),
    ...(limit === null ? aboutLargerSizes(proof) : [afterLimit(limit, proof)]),
  ]);
}

/** The bounds that a reader may take to be free, and how to cover their other values. */
function stayedFixedLines({ fixed, stayedFixed = [] }: Proof): string[] {
  if (stayedFixed.length === 0) return [];
  const values = assignmentsText(Object.fromEntries(stayedFixed.map((name) => [name, fixed[name]!])));
  return [
    `but only for ${values}, which stayed fixed: try other values with --bound, or cover all with isFree: true`,
  ];
}

/** A missing conjunct mostly shows at once. */
function aboutSize(searched: Run, { bounds }: InductionCounterexample): string[] {
  const raised = Object.entries(bounds).filter(([name, value]) => value > searched.bounds[name]! + 1);
  if (raised.length === 0) return [];
  const flags = raised.map(([name, value]) => `--bound ${name}=${value}`).join(" ");
  return [
    `It was found only above the default size, so it may be a real defect. To look for a run, try --infer, or muchado simulate with ${flags} once the model's max allows that.`,
  ];
}

function afterLimit(limit: SearchLimitKind, { open, inferred }: Proof): string {
  if (inferred !== undefined)
    return "Inference begins anew in each run. Give it several times as long, or help it: put the conjuncts that you believe under invariant, and run prove without --infer to see what they lack.";
  const again = `Run it again${limit === "time" ? " with more time" : ""}: unless you give --fresh, the solver's answers are kept`;
  return open.length === 0
    ? `${again}.`
    : `${again}, and each open obligation then gets advice. restsOn makes obligations smaller, and --bound tries a size that you suspect.`;
}

function aboutLargerSizes({ free, soughtUpTo = {}, program }: Proof): string[] {
  if (free.length === 0 || program) return [];
  const sought = assignmentsText(soughtUpTo);
  return [
    `It may also be false at a larger size${sought && `: the solver went no further than ${sought}`}. Try one with --bound ${free[0]}=N or another bound, or search many with muchado sweep. Both stop at the max of a bound, so raise that first.`,
  ];
}

const MAX_OPEN = 12;
const MAX_ITEMS = 6;

/** A heading and the first of some lines, unless there are none. */
function items(heading: string, lines: readonly string[]): string[] {
  const more = lines.length - MAX_ITEMS;
  const shown =
    more > 1 ? [...lines.slice(0, MAX_ITEMS), `and ${formatCount(more)} more, which --json lists`] : lines;
  return lines.length === 0 ? [] : [heading, ...shown.map((line) => `- ${line}`)];
}

function translationLines({ sizes, steps, branches, untaken }: TranslationTest, isVerbose = false): string[] {
  const tested = `the formulas agree with the code on ${countWithNoun(steps, "step")} at ${countWithNoun(sizes, "size")}`;
  if (untaken.length > 0 && !isVerbose)
    return [
      `${tested}; no state took ${untaken.length === 1 ? "one branch" : `${formatCount(untaken.length)} branches`} (--verbose)`,
    ];
  if (untaken.length > 0) return items(`${tested}; no state took these branches:`, untaken);
  return [branches === 0 ? tested : `${tested}, which take every branch`];
}

function counterexampleLines(
  {
    obligation,
    bounds,
    name,
    kind,
    why,
    explanation = [],
    reads,
    isOverflow,
    trace,
  }: InductionCounterexample,
  options: TraceTextOptions,
  wrapped: (lines: readonly string[]) => string[],
): string[] {
  const [reason = "", ...more] = printableLines(why ?? "");
  const size = assignmentsText(bounds);
  return [
    ...wrapped([
      `cannot show that ${obligation}${size && ` (${size})`}${reason === DEFAULT_VIOLATION_MESSAGE ? "" : `: ${reason}`}`,
      ...more,
      ...explanation.map(escapeUnprintable),
    ]).map(options.paint.bad),
    ...traceLines(trace, options, kind === "refines" ? reason : undefined),
    ...wrapped([
      ...(reads.length === 0 ? [] : [`${name} reads ${reads.join(", ")}`]),
      "State 0 satisfies every conjunct, and its other fields are as at the start.",
      ...(isOverflow
        ? ["--assume-in-range would assume that no step gives a field a value outside its type."]
        : []),
    ]),
  ];
}
