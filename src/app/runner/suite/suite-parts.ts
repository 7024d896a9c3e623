/** Splits a suite into parts for different machines, and writes and merges their results, one JSON file each. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { throwIfDiskFull, writeFailureOf } from "../../../base/write-error.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { makeFolder } from "../files/make-folder.ts";
import { UsageError } from "../process/usage-error.ts";
import { toolBuildDigest } from "./certified-runs.ts";

/** Which of how many parts: `2/5`. */
export interface Shard {
  readonly number: number;
  readonly of: number;
}

/** The contents of a part's file. */
interface PartFile extends Shard {
  readonly kind: "muchado suite part";
  readonly version: 1;
  /** The digests of all runs of the suite, so that only parts of the same suite are merged. */
  readonly suite: readonly string[];
  /** The digest of the build of Muchado that ran it; absent in those of earlier releases. */
  readonly build?: string;
  /** The runs of this part, in the order of the suite. */
  readonly runs: readonly Run[];
}

/** @throws UsageError */
export function parseShard(text: string): Shard {
  const [, number, of] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? [];
  if (number === undefined || of === undefined || number < 1 || number > of)
    throw new UsageError(`--shard ${text}: write which part of how many, as in 2/5`);
  return { number, of };
}

/** The runs of a part: every `of`-th, which spreads out neighbours, since those often take equally long. */
export function selectShard<T>(all: readonly T[], { number, of }: Shard): T[] {
  return all.filter((_, i) => i % of === number - 1);
}

/** @returns the path of the file.  @throws UsageError */
export function writeShardFile(
  folder: string,
  part: Shard,
  suite: readonly string[],
  runs: readonly Run[],
): string {
  const path = join(folder, `${part.number}-of-${part.of}.json`);
  const file: PartFile = {
    kind: "muchado suite part",
    version: 1,
    ...part,
    suite,
    build: toolBuildDigest(),
    runs,
  };
  try {
    makeFolder(folder);
    writeAtomically(path, jsonText(file));
  } catch (error) {
    throwIfDiskFull(error);
    throw new UsageError(`${path}: it cannot be written: ${writeFailureOf(error).reason}`);
  }
  return path;
}

/**
 * Merges the results of all parts, in the suite's order. A proof by another build of Muchado is `null`, since it does not count.
 * @param suite the digests of the suite's runs
 * @param oldSuite computes for each run those that earlier versions may have given it
 * @throws UsageError if a part is missing or of another suite
 */
export async function readShardFiles(
  folder: string,
  suite: readonly string[],
  oldSuite: () => Promise<readonly (readonly string[])[]>,
): Promise<(Run | null)[]> {
  const parts = filesIn(folder).map((path) => ({ path, ...read(path) }));
  const [first] = parts;
  if (first === undefined) throw new UsageError(`${folder}: there are no parts of a suite in it`);
  const { of } = first;
  const runs: (Run | null)[] = [];
  const seen = new Map<number, string>();
  for (const { path, number, of: others, suite: theirs, build, runs: own } of parts) {
    if (others !== of)
      throw new UsageError(`${path}: it is one of ${others} parts, and ${first.path} one of ${of}`);
    const duplicate = seen.get(number);
    if (duplicate !== undefined)
      throw new UsageError(`${path}: part ${number} is there twice, in ${duplicate} too`);
    seen.set(number, path);
    if (theirs.join() !== suite.join() && !isAmong(theirs, await oldSuite()))
      throw new UsageError(
        `${path}: it is of another suite, or a model has changed since; run all parts again`,
      );
    for (const [i, run] of own.entries())
      runs[i * of + number - 1] = run?.proof && build !== toolBuildDigest() ? null : run;
  }
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter((number) => !seen.has(number));
  if (missing.length > 0)
    throw new UsageError(
      `${folder}: of ${of} parts, ${missing.map((number) => `${number}/${of}`).join(", ")} ${missing.length === 1 ? "is" : "are"} missing`,
    );
  const absent = suite.findIndex((_, i) => runs[i] === undefined);
  if (absent >= 0)
    throw new UsageError(`${folder}: part ${(absent % of) + 1}/${of} lacks the results of some of its runs`);
  return runs;
}

const isAmong = (digests: readonly string[], choices: readonly (readonly string[])[]): boolean =>
  digests.length === choices.length && digests.every((digest, i) => choices[i]!.includes(digest));

function filesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
      .filter((name) => /^\d+-of-\d+\.json$/.test(name))
      .sort()
      .map((name) => join(folder, name));
  } catch (error) {
    throw new UsageError(`--merge ${folder}: it cannot be read (${(error as Error).message})`);
  }
}

function read(path: string): PartFile {
  let file: Partial<PartFile>;
  try {
    file = JSON.parse(readFileSync(path, "utf8")) as Partial<PartFile>;
  } catch (error) {
    throw new UsageError(`${path}: it is no part of a suite (${(error as Error).message})`);
  }
  if (
    file?.kind !== "muchado suite part" ||
    file.version !== 1 ||
    !Array.isArray(file.runs) ||
    !Array.isArray(file.suite)
  )
    throw new UsageError(`${path}: it is no part of a suite that this version knows`);
  return file as PartFile;
}
