/** Spells out the command that looks for a loss, after a violation that has only broken a rule. */

import { recommendedPropertyIn } from "../../specifications/refine/diagnosis.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { quoteShellWord } from "../text/shell-word.ts";
import type { ViolationReason } from "./reason-lines.ts";

/** Matches a word of a shell command, which may have parts in quotes. */
const WORD = /(?:'[^']*'|\\.|[^\s'\\])+/g;

const SELECTING_FLAGS = ["--property", "--skip"];

/**
 * Replaces the sentence of an explanation that names the property to check by a line with the whole command. If `repeat` is no
 * exhaustive check, the sentence stays and there is no such line.
 */
export function extractDataLossCheckCommand<R extends ViolationReason>(
  reason: R,
  repeat: string,
): { reason: R; lines: string[] } {
  const { explanation = [] } = reason;
  const property = recommendedPropertyIn(explanation.at(-1) ?? "");
  if (property === undefined || !repeat.startsWith("muchado check ")) return { reason, lines: [] };
  const words = repeat.match(WORD)!;
  const kept = words.filter((word, i) => ![word, words[i - 1]].some((one) => SELECTING_FLAGS.includes(one!)));
  return {
    reason: { ...reason, explanation: explanation.slice(0, -1) },
    lines: [
      escapeUnprintable(
        `  look for a loss (it may take larger bounds): ${kept.join(" ")} --property ${quoteShellWord(property)}`,
      ),
    ],
  };
}
