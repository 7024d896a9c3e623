/** JSON whose integers keep all their digits. Other languages have ids, hashes and times of 64 bits, which a double would round. */

import type { Json } from "./host.ts";

const MAY_ROUND = /[:,[\s]-?\d{16}|^-?\d{16}/;
const TEXT_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** Within a text, its quotes would be escaped. */
const WRAPPED = /\{"\$integer":"(-?\d+)"\}/g;

const isRounded = (token: string): boolean => /^-?\d{16,}$/.test(token) && String(Number(token)) !== token;

/** An integer that would change becomes `{ $integer: "its digits" }`.  @throws SyntaxError */
export function parseExactly(text: string): Json {
  const wrap = (token: string): string => (isRounded(token) ? `{"$integer":"${token}"}` : token);
  return JSON.parse(MAY_ROUND.test(text) ? text.replace(TEXT_OR_NUMBER, wrap) : text);
}

/** The inverse of {@link parseExactly}. */
export const printExactly = (value: unknown): string => JSON.stringify(value).replace(WRAPPED, "$1");
