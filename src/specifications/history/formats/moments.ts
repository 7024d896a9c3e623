/** Parses timestamps and sorts calls and returns by them. */

import { isList, type Value } from "../operations/value.ts";

/** A time, comparable with those of the same file. */
export type RecordedTimestamp = number | bigint;

/** The advice for a value that is not a time. */
export const TIMESTAMP_FORMAT_HINT = "write a number, or a date such as 2024-05-17T09:30:00.123Z";

/** A call or a return. */
export interface TimedCallOrReturn {
  readonly client: string;
  readonly isCall: boolean;
  readonly time: RecordedTimestamp;
}

/** The moments by time; those of each client stand in their order before. At equal times calls come before returns, so that
 *  operations overlap where the clock cannot tell, but those of one client stay in order. */
export function sortByTime<M extends TimedCallOrReturn>(moments: readonly M[]): M[] {
  const phases = phasesOf(moments);
  return Array.from(moments.keys())
    .sort((a, b) => compareTimes(moments[a]!.time, moments[b]!.time) || phases[a]! - phases[b]! || a - b)
    .map((index) => moments[index]!);
}

export function compareTimes(a: RecordedTimestamp, b: RecordedTimestamp): number {
  return a === b ? 0 : a < b ? -1 : 1;
}

/**
 * Orders moments that have the same time. The phase of a call is the number of its client's earlier returns at that time.
 * A return comes just before the client's next call at that time, or else last.
 */
function phasesOf(moments: readonly TimedCallOrReturn[]): Float64Array {
  const phases = new Float64Array(moments.length);
  const latest = new Map<
    string,
    { time: RecordedTimestamp; returns: number; lastReturn: number | undefined }
  >();
  for (const [index, { client, isCall, time }] of moments.entries()) {
    let at = latest.get(client);
    if (at?.time !== time) {
      at = { time, returns: 0, lastReturn: undefined };
      latest.set(client, at);
    }
    if (isCall) {
      if (at.lastReturn !== undefined) phases[at.lastReturn] = at.returns - 0.5;
      phases[index] = at.returns;
      at.lastReturn = undefined;
    } else {
      phases[index] = Number.MAX_VALUE;
      at.returns++;
      at.lastReturn = index;
    }
  }
  return phases;
}

/**
 * Makes timestamps comparable: numbers of any size and precision, and dates with a time of day. Other values give
 * `undefined`.
 */
export function parseTimestamps(values: readonly (Value | undefined)[]): (RecordedTimestamp | undefined)[] {
  if (values.every((value) => typeof value === "number" || typeof value === "bigint" || value === undefined))
    return values as (RecordedTimestamp | undefined)[];
  const isUnclear = mayHaveThousands(values);
  const decimals = values.map((value) => (isUnclear && hasComma(value) ? undefined : decimalOfTime(value)));
  const least = decimals.reduce((found, decimal) => Math.min(found, decimal?.exponent ?? 0), 0);
  return decimals.map((decimal) => decimal && decimal.digits * 10n ** BigInt(decimal.exponent - least));
}

const hasComma = (value: Value | undefined): value is string =>
  typeof value === "string" && value.includes(",");

/** Whether commas may as well group thousands, and the order depends on it: is 1,000 before 999 or after it? */
function mayHaveThousands(values: readonly (Value | undefined)[]): boolean {
  const areGroups = values.filter(hasComma).every((text) => /^[1-9]\d{0,2}(?:,\d{3})+$/.test(text.trim()));
  return areGroups && values.some((value) => value !== undefined && !hasComma(value));
}

interface Decimal {
  readonly digits: bigint;
  /** The power of ten. */
  readonly exponent: number;
}

/** More than that is no time, whatever its unit. */
const MAX_EXPONENT = 40;

function decimalOfTime(value: Value | undefined): Decimal | undefined {
  if (typeof value === "number" || typeof value === "bigint") return decimalIn(String(value));
  if (typeof value === "string") return decimalIn(secondsOf(value) ?? value.trim().replace(",", "."));
  if (typeof value !== "object" || value === null || isList(value)) return undefined;
  const { "#number": number, "#inst": date } = value;
  if (typeof number === "string") return decimalIn(number);
  return typeof date === "string" ? decimalIn(secondsOf(date) ?? "") : undefined;
}

function decimalIn(text: string): Decimal | undefined {
  const [, whole, fraction = "", power = "0"] = /^(-?\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/.exec(text) ?? [];
  const exponent = Number(power) - fraction.length;
  if (whole === undefined || Math.abs(exponent) > MAX_EXPONENT) return undefined;
  return { digits: BigInt(whole + fraction), exponent };
}

/** `2024-05-17T09:30:00.123456789Z`, also with a blank or a comma, in seconds since 1970; without a zone it is taken to be
 *  that of all others. */
function secondsOf(text: string): string | undefined {
  const [, date, time, fraction = "0", hours = "+00", minutes = "00"] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,20}))?\s*(?:Z|UTC|([+-]\d\d)(?::?(\d\d))?)?$/.exec(
      text,
    ) ?? [];
  const milliseconds = Date.parse(`${date}T${time}${hours}:${minutes}`);
  return Number.isNaN(milliseconds) ? undefined : `${milliseconds / 1000}.${fraction}`;
}
