/** Names the fields of a dump that is made of brackets: JSON, Rust's `Debug`, or Python's `repr`. */

const TOKEN = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|::|[^"'()[\]{},:=]+|./gs;
const OPENS = "([{";
const CLOSES = ")]}";

/** Lines of `path = value`; `undefined` if the dump has no parts, as a digest has none. */
export function dumpAsPathValueLines(dump: string): string | undefined {
  if (!/[([{]/.test(dump)) return undefined;
  const tokens = (dump.match(TOKEN) ?? []).reverse();
  const lines: string[] = [];
  // A text that is written by hand can close more brackets than it opens.
  while (tokens.length > 0) readItems(tokens, undefined, lines);
  return lines.join("\n");
}

/** Reads up to the bracket that closes the group at `path`, or else to the end. */
function readItems(tokens: string[], path: string | undefined, lines: string[]): void {
  let index = 0;
  let text = "";
  let isWhole = true;
  let key: string | undefined;
  const here = (): string => {
    const named = key === undefined ? `${path}[${index}]` : `${path}.${key}`;
    return path === undefined ? "dump" : named;
  };
  for (;;) {
    const token = tokens.pop();
    const isEnd = token === undefined || CLOSES.includes(token);
    if (isEnd || token === ",") {
      if (text.trim() !== "") lines.push(`${here()} = ${text.trim().replaceAll(/\s*\n\s*/g, " ")}`);
      else if (isWhole && index === 0 && path !== undefined) lines.push(`${path} = (empty)`);
      if (isEnd) return;
      [index, text, isWhole, key] = [index + 1, "", true, undefined];
    } else if (OPENS.includes(token)) {
      if (text.trim() !== "") lines.push(`${here()} (type) = ${text.trim()}`);
      readItems(tokens, here(), lines);
      [text, isWhole] = ["", false];
    } else if ((token === ":" || token === "=") && key === undefined && path !== undefined) {
      [key, text] = [text.trim().replace(/^["'](\w+)["']$/, "$1") || String(index), ""];
    } else text += token;
  }
}
