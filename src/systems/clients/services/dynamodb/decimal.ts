/** The numbers of DynamoDB, which are exact decimals. They are kept as text without an exponent or needless zeros, so equal numbers have equal texts. */

import { rejectAsInvalid } from "./refusal.ts";

const MAX_DIGITS = 38;
/** The powers of ten that the first digit of a number may stand for. */
const MAGNITUDES = { least: -130, most: 125 };

/** The number `coefficient * 10 ** exponent`. */
interface Decimal {
  readonly coefficient: bigint;
  readonly exponent: number;
}

/** @throws Refusal if the text is no number, or one that DynamoDB cannot store */
export function normalizeNumber(text: string): string {
  return formatDecimal(parseDecimal(text));
}

/** @throws Refusal if DynamoDB cannot store the result exactly; it never rounds */
export function calculate(left: string, operator: "+" | "-", right: string): string {
  const { a, b, exponent } = alignExponents(left, right);
  return formatDecimal({ coefficient: operator === "+" ? a + b : a - b, exponent });
}

export function compareNumbers(left: string, right: string): number {
  const { a, b } = alignExponents(left, right);
  return a < b ? -1 : Number(a > b);
}

function alignExponents(left: string, right: string): { a: bigint; b: bigint; exponent: number } {
  const [a, b] = [parseDecimal(left), parseDecimal(right)];
  const exponent = Math.min(a.exponent, b.exponent);
  const scale = (number: Decimal): bigint => number.coefficient * 10n ** BigInt(number.exponent - exponent);
  return { a: scale(a), b: scale(b), exponent };
}

function parseDecimal(text: string): Decimal {
  const match = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d+))?$/i.exec(text);
  if (match === null) rejectAsInvalid(`${JSON.stringify(text)} is not a number`);
  const [, sign, whole, fraction = "", exponent = "0"] = match;
  return { coefficient: BigInt(`${sign}${whole}${fraction}`), exponent: Number(exponent) - fraction.length };
}

function formatDecimal({ coefficient, exponent }: Decimal): string {
  if (coefficient === 0n) return "0";
  const sign = coefficient < 0n ? "-" : "";
  const allDigits = String(coefficient).slice(sign.length);
  const digits = allDigits.replace(/0+$/, "");
  const wholeDigits = allDigits.length + exponent;
  if (digits.length > MAX_DIGITS) rejectAsInvalid(`A number has more than ${MAX_DIGITS} significant digits`);
  if (wholeDigits - 1 > MAGNITUDES.most) rejectAsInvalid("A number is too large to be stored");
  if (wholeDigits - 1 < MAGNITUDES.least) rejectAsInvalid("A number is too close to zero to be stored");
  if (wholeDigits <= 0) return `${sign}0.${"0".repeat(-wholeDigits)}${digits}`;
  if (wholeDigits >= digits.length) return sign + digits.padEnd(wholeDigits, "0");
  return `${sign}${digits.slice(0, wholeDigits)}.${digits.slice(wholeDigits)}`;
}
