/**
 * `npm run cluster`: servers on the loopback address that run `multi-paxos.c`, clients that run a program in `.ado` on them, and `muchado
 * linearize` to say whether what the clients were answered makes sense. The servers are disturbed at random, or do what a counterexample
 * of the model says.
 */

import { mkdirSync, mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { formatErrors, theoremsOf } from "../../../src/systems/language/load.ts";
import { type Disturbance, runDisturbed } from "./disturbed-run.ts";
import type { Subject } from "./history.ts";
import { runScheduled } from "./scheduled-run.ts";

/** Models are built into `dist/models`, and programs stay where they are. */
const models = new URL("../../../../models/", import.meta.url);
const KEY_VALUE_STORE = fileURLToPath(new URL("implementations/cluster/key-value-store.ado", models));
/** One object, for schedules of one group of servers. */
const PLAIN_STORE = fileURLToPath(new URL("applications/kv.ado:KV_direct", models));

/** @throws Error for what makes no sense */
function optionsOf(words: readonly string[]): Disturbance & { readonly trace: string | undefined } {
  const { values, positionals } = wordsOf(words);
  const number = (
    name: "requests" | "kills" | "seconds" | "seed",
    usual: number,
    [least, most]: readonly [number, number],
  ): number => {
    const value = Number(values[name] ?? usual);
    if (!Number.isInteger(value) || value < least || value > most)
      throw new Error(`--${name} is a whole number from ${least} to ${most}, not ${values[name]}`);
    return value;
  };
  const options = {
    trace: values.trace,
    requests: number("requests", 40, [1, 10_000]),
    kills: number("kills", 10, [0, 100]),
    seconds: number("seconds", 120, [1, 3600]),
    seed: number("seed", Math.floor(Math.random() * 1e9), [0, 1e9]),
    ...programOf(positionals[0] ?? KEY_VALUE_STORE),
  };
  if (values.out !== undefined) mkdirSync(values.out, { recursive: true });
  return { ...options, out: values.out ?? mkdtempSync(join(tmpdir(), "muchado-cluster-")) };
}

/** The program of `FILE.ado` or `FILE.ado:theorem`.  @throws Error if it has none that a history can be compared with */
function programOf(target: string): Subject {
  const [, file, name] = /^(.*?\.ado)(?::(\w+))?$/s.exec(target) ?? [];
  if (file === undefined) throw new Error(`${target} is no program: write FILE.ado or FILE.ado:theorem`);
  const read = theoremsOf(file, readFileSync(file, "utf8"));
  if ("errors" in read)
    throw new Error(`there is something wrong with the program\n${formatErrors(read.errors)}`);
  const theorems = read.entries.filter(({ program }) => program.specification !== undefined);
  const chosen = theorems.find((theorem) => name === undefined || theorem.name === name);
  if (chosen === undefined) {
    const known = theorems.map((theorem) => theorem.name).join(", ");
    const there = known === "" ? "there is none" : `there are ${known}`;
    throw new Error(`${target}: it takes a theorem \`App implements Spec\`, and ${there}`);
  }
  return { program: chosen.program, source: file };
}

function wordsOf(words: readonly string[]) {
  const text = { type: "string" } as const;
  const options = { requests: text, kills: text, seconds: text, seed: text, out: text, trace: text };
  try {
    return parseArgs({ args: [...words], options, allowPositionals: true });
  } catch (error) {
    const [what] = (error as Error).message.split(". ");
    const known = Object.keys(options).map((name) => `--${name}`);
    throw new Error(
      `${what}; there are ${known.join(", ")}, as docs/reference/implementations.md describes them`,
    );
  }
}

try {
  const options = optionsOf(process.argv.slice(2));
  const { trace, out } = options;
  process.exitCode = await (trace === undefined
    ? runDisturbed(options)
    : runScheduled({ file: trace, out, ...programOf(PLAIN_STORE) }));
} catch (error) {
  process.stderr.write(`cluster: ${(error as Error).message}\n`);
  process.exitCode = 64;
}
