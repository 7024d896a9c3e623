/**
 * How fast Muchado is with all its properties, beside Stateright with one invariant: same states, one thread each.
 *
 * `--rows WORDS` keeps the models that have these words in their names, and `--rounds N` sets how often each runs (3). `--quick` runs
 * each once at small bounds. With `--rows` or `--quick` the figures are only printed; otherwise they are written into bench/README.md.
 */

import { spawnSync } from "node:child_process";
import { parseArgs } from "node:util";
import { root } from "../contenders.ts";
import { measure } from "../measure.ts";
import { table, whole, writeFigures } from "../report.ts";
import { median, repetitions } from "../rounds.ts";

/** A model that both tools have. Its bounds are in the order in which the program in Rust takes them. */
interface Row {
  readonly name: string;
  readonly file: string;
  readonly bounds: { readonly [name: string]: number };
  readonly quickBounds: Row["bounds"];
}

/** The CPU seconds of one round. */
interface Times {
  readonly muchado: number;
  readonly standard: number;
  readonly tuned: number;
}

/** The two builds of the ports: their features, and the order in which each searches. */
const PORTS = {
  standard: { features: "", order: "bfs" },
  tuned: { features: "tuned", order: "dfs" },
} as const;

type Port = keyof typeof PORTS;

const ROWS: readonly Row[] = [
  {
    name: "template",
    file: "templates/protocol/model.ts",
    bounds: { terms: 3, requests: 3 },
    quickBounds: { terms: 3, requests: 2 },
  },
  {
    name: "viewstamped-replication",
    file: "bench/stateright/models/viewstamped-replication.ts",
    bounds: { views: 3, requests: 3 },
    quickBounds: { views: 3, requests: 1 },
  },
  {
    name: "two-phase-commit",
    file: "bench/stateright/models/two-phase-commit.ts",
    bounds: { participants: 8 },
    quickBounds: { participants: 5 },
  },
];

const crate = `${root}bench/stateright`;

const { values: options } = parseArgs({
  options: {
    quick: { type: "boolean", default: false },
    rows: { type: "string", default: "" },
    rounds: { type: "string", default: "3" },
  },
});
const rounds = options.quick ? 1 : repetitions("--rounds", options.rounds);
const chosen = ROWS.filter(({ name }) => name.includes(options.rows));
if (chosen.length === 0)
  throw new RangeError(`--rows takes a part of one of ${ROWS.map(({ name }) => name).join(", ")}`);

buildCrate("standard");
buildCrate("tuned");
const lines: string[][] = [];
for (const row of chosen)
  lines.push(await compare(options.quick ? { ...row, bounds: row.quickBounds } : row));
const head = ["model", "states", "Muchado, CPU s", "Stateright", "ratio", "Stateright, tuned", "ratio"];
const figures = table(head, lines, 1);
if (!options.quick && chosen.length === ROWS.length) writeFigures("stateright", rounds, figures);
process.stdout.write(`${figures}\n`);

function buildCrate(port: Port): void {
  const words = ["build", "--release", "--locked", "--quiet"];
  words.push("--target-dir", `target/${port}`, "--features", PORTS[port].features);
  const { status, error } = spawnSync("cargo", words, { cwd: crate, stdio: "inherit" });
  if (error !== undefined) throw new Error(`this benchmark needs cargo: ${error.message}`);
  if (status !== 0) throw new Error("cargo could not build bench/stateright");
}

/** The cells of a row of the table.  @throws Error if the tools count different states, or a property is violated */
async function compare(row: Row): Promise<string[]> {
  const title = [row.name, ...assignments(row)].join(" ");
  const times: Times[] = [];
  let states = 0;
  for (let round = 1; round <= rounds; round++) {
    const ours = await runMuchado(row);
    states = ours.states;
    const standard = await runStateright(row, "standard", states);
    const tuned = await runStateright(row, "tuned", states);
    times.push({ muchado: ours.cpuSeconds, standard, tuned });
    process.stderr.write(`round ${round}, ${title}: ${cellsOf(times.slice(-1)).join("; ")}\n`);
  }
  return [title, whole(states), ...cellsOf(times)];
}

function cellsOf(times: readonly Times[]): string[] {
  const columns = [
    times.map(({ muchado }) => muchado),
    times.map(({ standard }) => standard),
    times.map(({ muchado, standard }) => muchado / standard),
    times.map(({ tuned }) => tuned),
    times.map(({ muchado, tuned }) => muchado / tuned),
  ];
  return columns.map((column) => median(column).toFixed(2));
}

function assignments({ bounds }: Row): string[] {
  return Object.entries(bounds).map(([name, value]) => `${name}=${value}`);
}

async function runMuchado(row: Row): Promise<{ states: number; cpuSeconds: number }> {
  const { output, cpuSeconds } = await measure([
    ...[process.execPath, `${root}bin/muchado.js`, "check", root + row.file],
    ...assignments(row).flatMap((bound) => ["--bound", bound]),
    ...["--reduce", "none", "--workers", "1", "--json", "--quiet"],
  ]);
  const { runs } = JSON.parse(output) as { runs: { states: number }[] };
  return { states: runs[0]!.states, cpuSeconds };
}

/** The CPU seconds of a search.  @throws Error unless it finds so many states */
async function runStateright({ name, bounds }: Row, port: Port, states: number): Promise<number> {
  const program = `${crate}/target/${port}/release/beside-stateright`;
  const { order } = PORTS[port];
  const { output, cpuSeconds } = await measure([program, order, name, ...Object.values(bounds).map(String)]);
  if (Number(output) !== states)
    throw new Error(`Stateright finds ${output.trim()} states of ${name}, and Muchado ${states}`);
  return cpuSeconds;
}
