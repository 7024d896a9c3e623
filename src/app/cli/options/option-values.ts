/** Parses the values of options strictly: a malformed value is an error, never a guess. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import type { SweepRanges } from "../../../verdicts/sweep/summary.ts";
import { parseByteCount } from "../../runner/plan/amounts.ts";
import { MAX_TIMER_SECONDS } from "../../runner/plan/defaults.ts";
import { MIN_MEMORY_LIMIT_BYTES } from "../../runner/plan/settings.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "./command-line.ts";

interface Range {
  readonly min: number;
  readonly max?: number;
}

/** `undefined` if the option is not given.  @throws UsageError unless it is decimal digits for a number in the range. */
export function readWholeNumber(
  typed: RawArguments,
  option: string,
  { min, max = Number.MAX_SAFE_INTEGER }: Range,
): number | undefined {
  const text = typed.value(option);
  if (text === undefined) return undefined;
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`--${option}: ${JSON.stringify(text)} is not a whole number from ${min} to ${max}`);
  }
  return value;
}

/** A time such as `90` or `0.5`, in seconds. */
export function readSeconds(typed: RawArguments, option: string): number | undefined {
  const text = typed.value(option);
  if (text === undefined) return undefined;
  const value = Number(text);
  if (!/^\d+(\.\d+)?$/.test(text) || value <= 0 || value > MAX_TIMER_SECONDS) {
    throw new UsageError(
      `--${option}: ${JSON.stringify(text)} is not a number of seconds above 0 and up to ${MAX_TIMER_SECONDS}`,
    );
  }
  return value;
}

/** An amount of memory such as `500M`, in bytes. */
export function readByteCount(typed: RawArguments, option: string, max: number): number | undefined {
  const text = typed.value(option);
  return text === undefined
    ? undefined
    : parseByteCount(`--${option}`, text, { min: MIN_MEMORY_LIMIT_BYTES, max });
}

/** One of two words; the first if the option is not given. */
export function readTwoChoiceOption<Word extends string>(
  typed: RawArguments,
  option: string,
  words: readonly [Word, Word],
): Word {
  const text = typed.value(option) ?? words[0];
  const word = words.find((known) => known === text);
  if (word !== undefined) return word;
  throw new UsageError(`--${option}: ${JSON.stringify(text)} is neither ${words.join(" nor ")}`);
}

/** Those of `options` that are given, as words for the command that repeats a run. */
export function givenOptionsAsArguments(typed: RawArguments, options: readonly string[]): string[] {
  return options.flatMap((option) =>
    typed.values(option).map((value) => `--${option} ${quoteShellWord(value)}`),
  );
}

/** Parses the values of `--bound a=1 --bound b=2` or `--faults a=1,b=2`. */
export function readNamedNumbersOption(typed: RawArguments, option: string): Assignments {
  return namedValues(typed, option, "name=number", naturalIn);
}

/** Like {@link readNamedNumbersOption}, but a value may also be a range: `1..3`, `..3` or `2..`. */
export function readSweepRangesOption(typed: RawArguments, option: string): SweepRanges {
  return namedValues(typed, option, "name=number or name=from..to", (text) => {
    const [, from, to] = /^(\d{1,15})?\.\.(\d{1,15})?$/.exec(text) ?? [];
    if ((from ?? to) === undefined) return naturalIn(text);
    return { ...(from && { min: Number(from) }), ...(to && { max: Number(to) }) };
  });
}

const naturalIn = (text: string): number | undefined =>
  /^\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : undefined;

function namedValues<V>(
  typed: RawArguments,
  option: string,
  form: string,
  parse: (text: string) => V | undefined,
): { [name: string]: V } {
  const values = new Map<string, V>();
  for (const text of typed.values(option).flatMap((list) => list.split(","))) {
    const [, name, given = ""] = /^([\p{L}_][\p{L}\d_-]*)=(.*)$/u.exec(text) ?? [];
    const value = parse(given);
    if (name === undefined || value === undefined) {
      throw new UsageError(
        `--${option}: ${JSON.stringify(text)} is not ${form}, for instance --${option} ${example(option)}`,
      );
    }
    if (values.has(name)) throw new UsageError(`--${option}: ${name} is given twice`);
    values.set(name, value);
  }
  return Object.fromEntries(values);
}

function example(option: string): string {
  return option === "faults" ? "crash=1" : "nodes=3";
}
