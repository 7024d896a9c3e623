/** Reads what a program wrote to stderr before it died. */

const SHOWN_LINES = 20;
const LONGEST_CAUSE = 200;

const ALARM = /(panic|panicked|fatal|exception|error|assert|assertion)([: ]|$)/i;
const PLACE = /([\w-]+\.[a-z]\w*)(?::|", line )(\d+)/i;
/** Frames of Go's, Rust's and Node's own code. */
const RUNTIME = /\/src\/runtime\/|\/rustc\/|\bnode:/;

/** The last lines, indented, to end a message with. */
export function stderrTail(stderr: string): string {
  const lines = linesOf(stderr).slice(-SHOWN_LINES);
  return lines.length === 0 ? "" : `\n${lines.map((line) => `  ${line}`).join("\n")}`;
}

/** The likely cause and its place, as in ": KeyError: 'x' at node.py:12", without folders and addresses; or nothing. */
export function failureCauseInStderr(stderr: string): string {
  const all = linesOf(stderr);
  // Python prints the innermost call last, and the error below it. Others begin with the error.
  const isPython = all.some((line) => line.startsWith("Traceback (most recent call last)"));
  const alarm = all.findLastIndex((line) => /^\S/.test(line) && ALARM.test(line));
  const lines = isPython ? all.toReversed() : all.slice(alarm);
  if (lines.length === 0) return "";
  // Rust puts the message below its place.
  const cause = (/panicked at .*:$/.test(lines[0]!) ? (lines[1] ?? "") : lines[0]!)
    .replaceAll(/(?<![\w.])(?:[A-Z]:)?(?:[\\/][^\s\\/:"']+)+[\\/]/g, "")
    .replaceAll(/\b0x[\da-f]{6,}/gi, "0x…")
    .trim()
    .slice(0, LONGEST_CAUSE);
  const found = lines.map((line) => (RUNTIME.test(line) ? null : PLACE.exec(line))).find(Boolean);
  const place = found ? `${found[1]}:${found[2]}` : "";
  return cause.includes(place) ? `: ${cause}` : `: ${cause} at ${place}`;
}

const linesOf = (text: string): string[] => text.split(/\r?\n/).filter((line) => line.trim() !== "");
