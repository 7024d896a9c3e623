/**
 * Compares the speed of this build with that of a commit: `against COMMIT`. `--pairs N` sets how often each search runs (10),
 * and `--rows` selects the searches that have one of its words.
 */

import { parseArgs } from "node:util";
import { root } from "./contenders.ts";
import { repetitions } from "./rounds.ts";
import { buildOf, compare, ROWS, rowsWith } from "./two-builds.ts";

const say = (line: string): void => void process.stderr.write(`${line}\n`);

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { pairs: { type: "string", default: "10" }, rows: { type: "string" } },
  });
  const [commit] = positionals;
  if (commit === undefined)
    throw new Error("say which commit to compare with: npm run bench -- against main");
  const rows = values.rows === undefined ? ROWS : rowsWith(values.rows);
  const pairs = repetitions("--pairs", values.pairs);
  const theirs = buildOf(commit, say);
  await compare({ ours: root, theirs, rows, pairs }, (line) => void process.stdout.write(`${line}\n`));
} catch (error) {
  say((error as Error).message);
  process.exitCode = 1;
}
