/** Two builds of Muchado by turns on the same searches: how much slower or faster this one is than that of another commit. */

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { root } from "./contenders.ts";
import { measure } from "./measure.ts";
import { median } from "./rounds.ts";

/** Searches that both builds make, each with one worker: large ones for the hot path, small ones for the start. */
export const ROWS: readonly string[] = [
  "two-phase-commit --bound participants=9",
  "paxos --bound ballots=4",
  "multi-paxos --bound ballots=3",
  "chain-replication --bound epochs=4",
  "KV_correct_for_three --bound times=3 --reduce none",
  "KV_consistent --bound times=3",
  "two-phase-commit --bound participants=7",
  "paxos --bound ballots=3",
  "ado-r",
];
/** Two copies of one build that differ by more thousandths than this say that the row means nothing. */
const NOISE_THOUSANDTHS = 20;

/** What a search took: CPU seconds of the whole process, and how many states it found. */
export interface Run {
  readonly cpuSeconds: number;
  readonly states: number;
}

/** One turn: this build, the other one, and the other one once more. */
export type Turn = readonly [ours: Run, theirs: Run, theirsAgain: Run];

/** Runs each row `pairs` times with the build in the folder `ours` and with that in `theirs`, and says a line for each row.
 *  @throws Error where one of them fails */
export async function compare(
  { ours, theirs, rows, pairs }: Readonly<Record<"ours" | "theirs", string>> & Choice,
  say: (line: string) => void,
): Promise<void> {
  const width = Math.max(...rows.map((row) => row.length));
  say(`${"".padEnd(width)}  ratio  same build twice`);
  for (const row of rows) {
    const turns: Turn[] = [];
    for (let pair = 0; pair < pairs; pair++) turns.push(await takeTurn([ours, theirs, theirs], row, pair));
    say(`${row.padEnd(width)}  ${sentence(turns)}`);
  }
}

interface Choice {
  readonly rows: readonly string[];
  readonly pairs: number;
}

/** The three runs of a turn. Another one begins each time, since what runs first may find a colder machine. */
async function takeTurn(
  folders: readonly [string, string, string],
  row: string,
  turn: number,
): Promise<Turn> {
  const runs: Run[] = [];
  for (let i = 0; i < folders.length; i++) {
    const at = (turn + i) % folders.length;
    runs[at] = await search(folders[at]!, row);
  }
  return runs as unknown as Turn;
}

async function search(folder: string, row: string): Promise<Run> {
  const command = [process.execPath, `${folder}bin/muchado.js`, "check", ...row.split(" ")];
  const { cpuSeconds, output } = await measure([...command, "--workers", "1", "--json", "--quiet"]);
  const { runs } = JSON.parse(output) as { runs: { states: number }[] };
  return { cpuSeconds, states: runs[0]!.states };
}

/** The median ratio of a row, that of two copies of one build, and what speaks against believing the first. */
export function sentence(turns: readonly Turn[]): string {
  const ratio = median(
    turns.map(([ours, one, other]) => (2 * ours.cpuSeconds) / (one.cpuSeconds + other.cpuSeconds)),
  );
  const same = median(turns.map(([, one, other]) => one.cpuSeconds / other.cpuSeconds));
  const [ours, theirs] = turns[0]!;
  const notes = [
    // Rounded as it is printed, so that the reader sees the reason.
    ...(Math.abs(Math.round(same * 1000) - 1000) > NOISE_THOUSANDTHS ? ["too noisy: says nothing"] : []),
    ...(ours.states === theirs.states
      ? []
      : [
          `other searches: ${ours.states.toLocaleString("en")} states, ${theirs.states.toLocaleString("en")} before`,
        ]),
  ];
  return [ratio.toFixed(3), same.toFixed(3).padStart(16), ...notes].join("  ");
}

/** The rows whose text has one of the words, which commas separate.  @throws RangeError if a word is in none */
export function rowsWith(words: string): readonly string[] {
  const wanted = words.split(",").map((word) => word.trim());
  const unknown = wanted.find((word) => word === "" || !ROWS.some((row) => row.includes(word)));
  if (unknown !== undefined)
    throw new RangeError(`--rows: no row has "${unknown}" in it; there are\n  ${ROWS.join("\n  ")}`);
  return ROWS.filter((row) => wanted.some((word) => row.includes(word)));
}

/** The folder with a commit, installed and built by itself. It is made once and kept where caches of the user are.
 *  @throws Error if there is no such commit, or it cannot be built */
export function buildOf(commit: string, say: (line: string) => void): string {
  const hash = run(
    "git",
    ["rev-parse", "--verify", "--quiet", "--end-of-options", `${commit}^{commit}`],
    root,
  );
  if (hash === undefined) throw new Error(`this repository has no commit "${commit}"`);
  // Not below this folder: in `node_modules` the compiler would leave parts out.
  const folder = `${process.env.XDG_CACHE_HOME || `${homedir()}/.cache`}/muchado/builds/${hash}/`;
  if (existsSync(folder)) return folder;
  say(`building ${commit} in ${folder}`);
  const unfinished = `${folder.slice(0, -1)}.${process.pid}/`;
  mkdirSync(unfinished, { recursive: true });
  try {
    const steps: readonly (readonly [string, ...string[]])[] = [
      ["git", "-C", root, "archive", `--output=${unfinished}source.tar`, hash],
      ["tar", "-xf", "source.tar"],
      ["npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts"],
      ["npm", "run", "build"],
    ];
    for (const [program, ...words] of steps) {
      if (run(program, words, unfinished) === undefined)
        throw new Error(`${commit} cannot be built: \`${program} ${words.join(" ")}\` fails in it`);
    }
    // Another benchmark may have built it meanwhile.
    if (!existsSync(folder)) renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  return folder;
}

/** What a program prints, without the last line end; undefined if it fails, for the reasons that it gives on stderr. */
function run(program: string, words: readonly string[], cwd: string): string | undefined {
  const { status, stdout } = spawnSync(program, words, {
    cwd,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  return status === 0 ? stdout.trimEnd() : undefined;
}
