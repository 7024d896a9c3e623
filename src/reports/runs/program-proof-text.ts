/** The lines that describe the proof of a program in `.ado`, where they differ from those of other models. */
import {
  labeledNameListLine,
  type ProgramProof,
  type ProgramProofCounterexample,
} from "../../verdicts/judge/proof.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable, printableLines } from "../text/printable.ts";

type Wrapper = (lines: readonly string[]) => string[];

/** What a finished proof covers, and the guesses that it needs. */
export function proofCoverageLines(
  { calls, uncalled = [], needed }: ProgramProof,
  faults: readonly string[],
): string[] {
  const isFresh = calls.some((call) => /[( ]fresh \S/.test(call));
  const listed =
    needed?.length === 0
      ? ["it needs no guessed invariant"]
      : ["it needs these guessed invariants:", ...(needed ?? []).map((one) => `- ${one}`)];
  return [
    `each client may call ${calls.join(", ")} in any order, any number of times, with any arguments`,
    ...(isFresh ? ["but no two calls pass the same value as fresh"] : []),
    ...labeledNameListLine("not called, and so not covered", uncalled),
    ...(faults.includes("late") ? ["any number of requests may arrive late, each at any later moment"] : []),
    "no call has a run-time error",
    ...(needed === undefined ? [] : listed),
  ];
}

export function failedStepsLines(
  { obligation, why, steps, state, advice, given }: ProgramProofCounterexample,
  paint: TerminalStyler,
  wrapped: Wrapper,
): string[] {
  const indented = (lines: readonly string[]): string[] => wrapped(lines.map((line) => `  ${line}`));
  const head = [...wrapped([`cannot show that ${obligation}`]).map(paint.bad), ...printableLines(why)];
  if (given === undefined)
    return [
      ...head,
      ...(steps.length === 0
        ? ["in the first state:"]
        : wrapped([
            "from this state, which the invariants allow (only some clients and entries are shown):",
          ])),
      ...indented(state),
      ...(steps.length === 0 ? [] : ["by this step:", ...indented(steps)]),
      ...wrapped(advice === "" ? [] : [advice]),
    ];
  return [
    ...head,
    ...(steps.length === 0 ? ["in the first state:"] : ["after this run from the start:"]),
    ...indented(steps.map((step, i) => `${String(i + 1).padStart(String(steps.length).length)}  ${step}`)),
    ...(steps.length === 0 ? [] : ["which ends in:"]),
    ...indented(state),
    ...wrapped([`${advice} To search for the run on the ADO, check the theorem with:`]),
    `  ${escapeUnprintable(given)}`,
  ];
}
