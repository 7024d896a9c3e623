/**
 * `text` in lines of at most `width` characters, broken at spaces where there are some. Lines after the first begin with `hang`
 * blanks, so that one sees where the next text begins.
 */
export function wrap(text: string, width: number, hang = 0): string[] {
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
