/**
 * Measures how soon a sweep finds defects, in CPU seconds until its verdict. `bench/README.md` has the options. Each result is printed
 * as it comes, and a table follows.
 */

import { execFileSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { root } from "../contenders.ts";
import { median, repetitions } from "../rounds.ts";
import { buildOf } from "../two-builds.ts";
import { allDefects, type Defect, isHeldOut } from "./defects.ts";
import { measureTree } from "./process-tree.ts";

interface Contender {
  readonly name: string;
  readonly build: string;
  readonly command: "sweep" | "simulate";
  /** The sweep of an early commit takes none. */
  readonly takesSeed: boolean;
}

interface Result {
  readonly defect: Defect;
  readonly contender: string;
  /** `Infinity` if the defect was not found. */
  readonly seconds: number;
}

const EXIT_CODES = [0, 1, 2, 3, 70];

const say = (line: string): void => void process.stdout.write(`${line}\n`);

const { values } = parseArgs({
  options: {
    "held-out": { type: "boolean", default: false },
    each: { type: "string", default: "6" },
    only: { type: "string", default: "" },
    rounds: { type: "string", default: "1" },
    seconds: { type: "string", default: "30" },
    jobs: { type: "string", default: "1" },
    against: { type: "string" },
    simulate: { type: "boolean", default: false },
  },
});

const contenders = [contenderOf("sweep", root, "sweep")];
if (values.against) contenders.push(contenderOf(values.against, buildOf(values.against, say), "sweep"));
if (values.simulate) contenders.push(contenderOf("simulate", root, "simulate"));

const workspace = mkdtempSync(join(tmpdir(), "muchado-sweeps-"));
try {
  const libraries = contenders.map(({ build }, i) => copyLibraries(build, join(workspace, String(i))));
  const waiting = sample(await allDefects());
  const results: Result[] = [];
  const work = async (): Promise<void> => {
    for (let defect = waiting.shift(); defect; defect = waiting.shift())
      results.push(...(await measureDefect(defect, libraries)));
  };
  await Promise.all(Array.from({ length: repetitions("--jobs", values.jobs) }, work));
  printTable(results);
} finally {
  rmSync(workspace, { recursive: true, force: true });
}

function contenderOf(name: string, build: string, command: Contender["command"]): Contender {
  const help = execFileSync(process.execPath, [`${build}bin/muchado.js`, command, "--help"]);
  return { name, build, command, takesSeed: help.includes("--seed") };
}

function sample(all: readonly Defect[]): Defect[] {
  const chosen = all.filter((one) => isHeldOut(one) === values["held-out"]);
  const each = repetitions("--each", values.each);
  const isAmongFirst = (defect: Defect): boolean =>
    chosen.filter(({ group }) => group === defect.group).indexOf(defect) < each;
  return chosen.filter(
    (one) => isAmongFirst(one) && new RegExp(values.only).test(`${one.group} ${one.name}`),
  );
}

/** Makes a project that has a build as its package, and that build's harnesses as its own files.  @returns their folder */
function copyLibraries(build: string, project: string): string {
  const libraries = join(project, "models/libraries");
  cpSync(`${build}models/libraries`, libraries, {
    recursive: true,
    filter: (path) => !path.endsWith("/target"),
  });
  mkdirSync(join(project, "node_modules"));
  symlinkSync(build, join(project, "node_modules/muchado"));
  symlinkSync(`${build}harness`, join(project, "harness"));
  for (const name of readdirSync(libraries, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith(".ts")) continue;
    const text = readFileSync(join(libraries, name), "utf8")
      .replaceAll(/"[./]+src\/(systems\/)?nodes\/nodes.ts"/g, '"muchado/nodes"')
      .replaceAll(/"[./]+src\/index.ts"/g, '"muchado"')
      // The options that shorten the search of a finding give it away, and with other bounds they cause violations of their own.
      .replaceAll("...narrowed,", "");
    writeFileSync(join(libraries, name), text);
  }
  return libraries;
}

/** A defect that no contender finds in the first round may be harmless. It gets no more rounds, and has no results. */
async function measureDefect(defect: Defect, libraries: readonly string[]): Promise<Result[]> {
  const results: Result[] = [];
  for (let round = 1; round <= repetitions("--rounds", values.rounds); round++) {
    for (const [i, contender] of contenders.entries()) {
      const seconds = await secondsUntilFound(defect, contender, libraries[i]!, round);
      say([secondsText(seconds), contender.name, defect.group, defect.name].join("\t"));
      results.push({ defect, contender: contender.name, seconds });
    }
    if (results.every(({ seconds }) => seconds === Infinity)) return [];
  }
  return results;
}

async function secondsUntilFound(
  defect: Defect,
  { build, command, takesSeed }: Contender,
  libraries: string,
  round: number,
): Promise<number> {
  const common = [defect.target(libraries), "--workers", "1", "--no-types", "--json", "--quiet"];
  const run = (...words: string[]) =>
    measureTree([process.execPath, `${build}bin/muchado.js`, ...words, ...common], EXIT_CODES);
  // The build of a harness is not measured.
  if (round === 1 && defect.group !== "model") await run("check", "--max-states", "1");
  const seed = takesSeed ? ["--seed", String(round)] : [];
  const { cpuSeconds, output } = await run(command, "--max-seconds", values.seconds, ...seed);
  const [{ verdict }] = (JSON.parse(output) as { runs: [{ verdict: string }] }).runs;
  return verdict === "violated" ? cpuSeconds : Infinity;
}

function secondsText(seconds: number): string {
  return seconds === Infinity ? "missed" : seconds.toFixed(1);
}

function printTable(results: readonly Result[]): void {
  say(`\n| defects | ${contenders.map(({ name }) => `${name}: found, median CPU s`).join(" | ")} |`);
  say(`|---|${"---|".repeat(contenders.length)}`);
  const groups: string[] = [...new Set(results.map(({ defect }) => defect.group))].sort();
  for (const group of [...groups, "all"]) {
    const cells = contenders.map(({ name }) => {
      const own = results.filter(
        (one) => one.contender === name && [one.defect.group, "all"].includes(group),
      );
      const all = own.map(({ seconds }) => seconds);
      return `${all.filter(Number.isFinite).length} of ${all.length}, ${secondsText(median(all))}`;
    });
    say(`| ${group} | ${cells.join(" | ")} |`);
  }
}
