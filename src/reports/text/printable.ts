/** Escapes text from models and files, so that it is safe to print in a terminal or a CI log. */

/**
 * Matches what a CI system executes in a log: GitHub's `::error::…` at the start of a line, and `##[group]` anywhere;
 * Azure's `##vso[…]`; TeamCity's `##teamcity[…]`. The start of any text may end up at the start of a line.
 */
const LOG_COMMAND = /(?<=^\s*):(?=:[a-z][\w-]*(?:[ ]|::|$))|(?<=#)#(?=(?:vso|teamcity)?\[)/gi;

/**
 * `text` on one line. It escapes control and formatting characters, so that a model cannot move the cursor; lone surrogates
 * and noncharacters, which no document can hold; and CI log commands.
 */
export function escapeUnprintable(text: string): string {
  const plain = text.replaceAll(
    /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]/gu,
    (character) => {
      if (character === "\n") return "\\n";
      if (character === "\t") return "\\t";
      return unicodeEscape(character);
    },
  );
  return plain.includes("::") || plain.includes("##") ? plain.replaceAll(LOG_COMMAND, unicodeEscape) : plain;
}

function unicodeEscape(character: string): string {
  return `\\u{${character.codePointAt(0)!.toString(16)}}`;
}

/** The lines of `text`, each printable. */
export function printableLines(text: string): string[] {
  return text.split("\n").map(escapeUnprintable);
}
