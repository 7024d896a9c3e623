/** The lines about conjuncts that Muchado has guessed or inferred. Code is never wrapped, so that it can be pasted. */

import type { InferredConjunct, Proof } from "../../verdicts/judge/proof.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable, printableLines } from "../text/printable.ts";
import { wrapText } from "../text/wrap.ts";

/** Names the file with the inferred conjuncts among the files of a run. */
export const INFERRED_CONJUNCTS_FILE_KEY = "inferred conjuncts";

const codeLines = ({ name, code }: InferredConjunct): string[] =>
  printableLines(`${name}: ${code},`).map((line) => `  ${line}`);

/** What to do about a counterexample to induction. */
export function inductionAdviceLines(
  { guess, inferred }: Proof,
  wrapped: (lines: readonly string[]) => string[],
): string[] {
  if (inferred !== undefined)
    return wrapped([
      "Inference found nothing that excludes it. If no run reaches it, add a conjunct or a hint that says why.",
    ]);
  const advice = "If no run reaches it, add a conjunct that excludes it";
  if (guess === undefined) return wrapped([`${advice}, or try --infer.`]);
  return [...wrapped([`${advice}, or try --infer. A guess, from sampled states:`]), ...codeLines(guess)];
}

export function inferredConjunctLines(
  { verdict, inferred }: Proof,
  options: {
    readonly width: number | undefined;
    readonly paint: TerminalStyler;
    readonly traceFiles?: ReadonlyMap<string, string>;
  },
): string[] {
  if (inferred === undefined || inferred.conjuncts.length === 0) return [];
  const standing = inferred.areProved
    ? "inferred, and proved by themselves:"
    : "inferred from sampled states, and not proved:";
  const file = options.traceFiles?.get(INFERRED_CONJUNCTS_FILE_KEY);
  return [
    ...wrapText(verdict === "proved" ? "inferred:" : standing, (options.width ?? Infinity) - 2, 2),
    ...inferred.conjuncts.flatMap(codeLines),
    ...(file === undefined ? [] : [options.paint.faint(`written to: ${escapeUnprintable(file)}`)]),
  ];
}
