/** Text of models and files made safe for a terminal, and for the log of a pipeline. */

/**
 * What a pipeline takes for a command where it reads a log: GitHub `::error::…` at the start of a line, and `##[group]`
 * anywhere; Azure `##vso[…]`, TeamCity `##teamcity[…]`. Text that begins with the first may come to begin a line.
 */
const LOG_COMMAND = /(?<=^\s*):(?=:[a-z][\w-]*(?:[ ]|::|$))|(?<=#)#(?=(?:vso|teamcity)?\[)/gi;

/**
 * `text` on one line, with control and formatting characters written out, so that a model cannot move the cursor, and
 * those that no document can hold: halves of characters and what Unicode calls no character. What would be a command in the
 * log of a pipeline is none either.
 */
export function printable(text: string): string {
  const plain = text.replaceAll(
    /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]/gu,
    (character) => {
      if (character === "\n") return "\\n";
      if (character === "\t") return "\\t";
      return written(character);
    },
  );
  return plain.includes("::") || plain.includes("##") ? plain.replaceAll(LOG_COMMAND, written) : plain;
}

function written(character: string): string {
  return `\\u{${character.codePointAt(0)!.toString(16)}}`;
}

/** The lines of `text`, each printable. */
export function printableLines(text: string): string[] {
  return text.split("\n").map(printable);
}
