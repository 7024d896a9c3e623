/** Reads amounts of memory, as the command line and configurations write them. */

import { UsageError } from "../process/usage-error.ts";

const UNITS = ["", "k", "m", "g", "t"];

/** Parses an amount of memory such as `500M`, `1.5G` or `512MiB`. Units are powers of 1024. Errors begin with `what`. */
export function parseByteCount(
  what: string,
  text: string,
  { min, max }: { readonly min: number; readonly max: number },
): number {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)([kmgt]?)(?:i?b)?$/i.exec(text) ?? [];
  const bytes = Math.floor(Number(amount) * 1024 ** UNITS.indexOf(unit.toLowerCase()));
  if (amount === undefined || bytes < min || bytes > max) {
    const [least, most] = [min, max].map((limit) => `${Math.floor(limit / 2 ** 20)}M`);
    throw new UsageError(
      `${what}: ${JSON.stringify(text)} is not an amount of memory from ${least} to ${most}, for instance 500M`,
    );
  }
  return bytes;
}
