/** Breaks a long expression into indented lines. */

const WIDTH = 100;
const INDENT = "  ";

/** The loosest first. */
const BREAKS = [" => ", " || ", " && ", ", "];

export function wrapCodeToLines(code: string, indent = ""): string[] {
  if (indent.length + code.length <= WIDTH) return [indent + code];
  const outer = outermost(code);
  const separator = BREAKS.find((one) => outer.includes(one));
  if (separator !== undefined) {
    const isArrow = separator === " => ";
    const ends = [...outer.matchAll(new RegExp(separator.replaceAll("|", "\\|"), "g"))].map(
      ({ index }) => index,
    );
    const starts = [0, ...ends.map((end) => end + separator.length)];
    return starts.flatMap((start, i) => {
      const lines = wrapCodeToLines(code.slice(start, ends[i]), isArrow && i > 0 ? indent + INDENT : indent);
      return i < ends.length ? lines.with(-1, lines.at(-1) + separator.trimEnd()) : lines;
    });
  }
  const [longest] = [...outer.matchAll(/\(#+\)|\{#+\}/g)].sort((a, b) => b[0].length - a[0].length);
  if (longest === undefined) return [indent + code];
  const [start, end] = [longest.index + 1, longest.index + longest[0].length - 1];
  const [parameters = ""] = /^\([\w, ]*\) =>/.exec(code.slice(start)) ?? [];
  const inner = code.slice(start + parameters.length, end).trim();
  return [
    indent + code.slice(0, start) + parameters,
    ...wrapCodeToLines(inner, indent + INDENT),
    indent + code.slice(end),
  ];
}

/** The same text with `#` for each character within a string or within brackets. */
function outermost(code: string): string {
  let depth = 0;
  const withoutStrings = code.replaceAll(/"(?:\\.|[^"\\])*"/g, (text) => "#".repeat(text.length));
  return withoutStrings.replaceAll(/./gs, (character) => {
    if (")]}".includes(character)) depth--;
    const shown = depth > 0 ? "#" : character;
    if ("([{".includes(character)) depth++;
    return shown;
  });
}
