/** JSON whose integers keep all their digits. Other languages have ids, hashes and times of 64 bits, which a double would round. */

import type { Json } from "./host.ts";

const MAY_ROUND = /[:,[\s]-?\d{16}|^-?\d{16}/;
const TEXT_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** Within a text, its quotes would be escaped. */
const WRAPPED = /\{"\$integer":"(-?\d+)"\}/g;

const isRounded = (token: string): boolean => /^-?\d{16,}$/.test(token) && String(Number(token)) !== token;

/** An integer that would change becomes `{ $integer: "its digits" }`.  @throws SyntaxError */
export function parseJsonExactly(text: string): Json {
  const wrap = (token: string): string => (isRounded(token) ? `{"$integer":"${token}"}` : token);
  return JSON.parse(MAY_ROUND.test(text) ? text.replace(TEXT_OR_NUMBER, wrap) : text);
}

const MAY_CHANGE = /"\$integer"|"\d+"\s*:|\d\.0+\b|\.\d+(?<=[\d.]{17})|(^|[:,[\s])(-0\b|-?[\d.]+[eE])|\ufffd/;
const TEXT_AND_COLON = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?/g;

const keysIn = (text: string): string =>
  [...text.matchAll(TEXT_AND_COLON)].flatMap(([, key, colon]) => (colon ? JSON.parse(key!) : [])).join();

const isWholeFloat = (token: string): boolean => /^-?\d+[.eE]/.test(token) && /^-?\d+$/.test(String(+token));

const digitsOf = (number: string): string => number.replace(/[eE].*|\D/g, "").replace(/^0+|0+$/g, "");

/** A double is written with as few digits as will do, or with seventeen. Other digits come from a decimal. */
const isLongFraction = (token: string): boolean =>
  /^-?\d+[.eE]/.test(token) &&
  ![String(+token), (+token).toPrecision(17)].map(digitsOf).includes(digitsOf(token));

/** What other languages can tell in a valid JSON text, and {@link parseJsonExactly} does not keep. */
export function jsonParsingLosses(text: string): string[] {
  if (!MAY_CHANGE.test(text)) return [];
  const isReordered = keysIn(text) !== keysIn(JSON.stringify(JSON.parse(text)));
  const tokens = text.match(TEXT_OR_NUMBER)!;
  return [
    ...(text.includes('"$integer"') ? ["the key $integer, whose digits become a number"] : []),
    ...(isReordered ? ["the order of keys that are numbers"] : []),
    ...(tokens.some(isWholeFloat) ? ["that a whole number is a float"] : []),
    ...(tokens.some(isLongFraction) ? ["the last digits of long fractions"] : []),
    ...(tokens.some((token) => Object.is(+token, -0)) ? ["the sign of zero"] : []),
    ...(text.includes("\ufffd") ? ["bytes that are not UTF-8, which all become U+FFFD"] : []),
  ];
}

/** The integers in a value that JSON writes with other digits than theirs, as it does 2 ** 62. */
export const integersMisprintedInJson = (value: unknown): string[] =>
  (JSON.stringify(value).match(TEXT_OR_NUMBER) ?? []).filter(
    (token) => /^-?\d+$/.test(token) && BigInt(token) !== BigInt(Number(token)),
  );

/** What JSON leaves out of a value without an error. */
export function jsonPrintingLosses(value: unknown): string[] {
  const lost = new Set<string>();
  JSON.stringify(value, (name, part) => {
    if (part === undefined) lost.add(`the undefined field ${name}`);
    if (Object.is(part, -0)) lost.add("the sign of zero");
    return part;
  });
  return [...lost];
}

/** The inverse of {@link parseJsonExactly}. */
export const printJsonExactly = (value: unknown): string => JSON.stringify(value).replace(WRAPPED, "$1");
