/**
 * Wraps `text` into lines of at most `width` characters, at spaces where possible. Continuation lines are indented by `hang`
 * spaces, so that the start of the next text stands out.
 */
export function wrapText(text: string, width: number, hang = 0): string[] {
  const lines: string[] = [];
  const margin = " ".repeat(hang);
  let rest = text;
  while (rest.length > width) {
    const space = rest.lastIndexOf(" ", width);
    const end = space > width / 2 ? space : width;
    lines.push(rest.slice(0, end));
    rest = margin + rest.slice(end).trimStart();
  }
  return [...lines, rest];
}

/** `text` in at most `length` characters, with an ellipsis if it is cut. */
export function truncate(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, Math.max(0, length - 1))}…`;
}
