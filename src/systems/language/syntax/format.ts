/**
 * The layout of a program: indents that follow its braces, one blank where signs want one, no more than one empty line. Lines end
 * where the author ended them, and comments and columns that line up stay.
 */

import { tokenize } from "./lexer.ts";
import type { Token } from "./tokens.ts";

const INDENT = "  ";
/** Signs that stand by themselves wherever they stand. */
const APART: ReadonlySet<string> = new Set([":=", "==", "!=", "<=", ">=", "&&", "||", "==>", "|", "{", "}"]);
const OPENING: ReadonlySet<string> = new Set(["{", "(", "["]);
const CLOSING: ReadonlySet<string> = new Set(["}", ")", "]"]);

/** The program in this layout; `undefined` where it has characters that mean nothing. Its tokens are the same,
 *  and its lines end as its first does. */
export function formatProgram(source: string): string | undefined {
  let isWhole = true;
  const { tokens } = tokenize(source, () => {
    isWhole = false;
  });
  if (!isWhole) return undefined;
  const open: string[] = [];
  let text = "";
  let previous: Token | undefined;
  for (const token of tokens) {
    const gap = source.slice(previous?.span.end ?? 0, token.span.start);
    const isClosing = CLOSING.has(token.kind);
    if (isClosing) open.pop();
    text += formatGap(previous, token, gap, open);
    if (token.kind !== "stop") text += source.slice(token.span.start, token.span.end);
    if (OPENING.has(token.kind)) open.push(token.kind);
    previous = token;
  }
  const lineEnd = /^[^\n]*\r\n/.test(source) ? "\r\n" : "\n";
  return `${text.trimEnd()}\n`.replace(/\r?\n/g, lineEnd);
}

/** Formats `gap`, the text between two tokens. */
function formatGap(before: Token | undefined, after: Token, gap: string, open: readonly string[]): string {
  const parts = gap.match(/\/\/[^\r\n]*|\/\*[\s\S]*?\*\/|\r\n|\r|\n|[^\S\r\n]+/g) ?? [];
  const isComment = (part: string): boolean => part.startsWith("/");
  if (!parts.some((part) => isComment(part) || /[\r\n]/.test(part))) return blankBetween(before, after, gap);
  // A comment before a closing brace is indented like the block.
  const within = CLOSING.has(after.kind) ? [...open, "{"] : open;
  const isAtBeginning = before === undefined || before.kind === "{";
  let text = "";
  let breaks = before === undefined ? 1 : 0;
  for (const [i, part] of parts.entries()) {
    if (/^[\r\n]/.test(part)) {
      breaks++;
      // No empty line begins a file or a block.
      if (breaks <= (isAtBeginning && text.trim() === "" ? 1 : 2)) text += "\n";
    } else if (isComment(part)) {
      if (breaks > 0) text += indentOf(before, within, parts[i - 1]);
      else if (before !== undefined) text += parts[i - 1]?.trim() === "" ? parts[i - 1] : " ";
      text += part.trimEnd();
      breaks = 0;
    }
  }
  if (after.kind === "stop") return text;
  if (breaks > 0) return text + indentOf(before, open, parts.at(-1), after);
  return `${text} `;
}

/**
 * How far a line is indented: by the braces around it, and once more at least where it goes on with what a line before began,
 * which is `own` where that is further.
 */
function indentOf(before: Token | undefined, open: readonly string[], own = "", after?: Token): string {
  const braces = open.filter((kind) => kind === "{").length;
  const isInList = before?.kind === "," && open.at(-1) === "{";
  const isNew = before === undefined || [";", "{", "}"].includes(before.kind) || isInList;
  const goesOn = !isNew && !(after !== undefined && CLOSING.has(after.kind));
  const least = INDENT.repeat(braces + (goesOn ? 1 : 0));
  return goesOn && /^ +$/.test(own) && own.length > least.length ? own : least;
}

/** The blanks between two tokens of a line. Where there are several, something lines up. */
function blankBetween(before: Token | undefined, after: Token, gap: string): string {
  if (before === undefined || after.kind === "stop") return "";
  if (gap.length > 1 && !gap.includes("\t")) return gap;
  const isEmptyPair = before.kind === "{" && after.kind === "}";
  if (isEmptyPair) return "";
  if ([";", ",", ")", "]"].includes(after.kind) || ["(", "["].includes(before.kind)) return "";
  if (APART.has(before.kind) || APART.has(after.kind) || [",", ";"].includes(before.kind)) return " ";
  return gap === "" ? "" : " ";
}
