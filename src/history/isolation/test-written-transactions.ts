/** For tests: transactions in short. */

import type { Value } from "../operations/value.ts";
import type { Step, Transaction } from "./transaction.ts";

const kinds = { "=": "write", "+": "append", "?": "read" } as const;

/** One transaction for each text, one after another: `x=1` writes 1 to x, `k+1` appends it to k, and `x?1` reads it. A text
 *  that begins with `fail` or `info` did not return. */
export function written(...texts: readonly string[]): Transaction[] {
  return texts.map((text, index) => {
    const words = text.split(" ");
    const outcome = words[0] === "fail" ? "failed" : words[0] === "info" ? "pending" : "committed";
    const steps = (outcome === "committed" ? words : words.slice(1)).map((word): Step => {
      const [, key, sign, value] = /^(\w+)([=+?])(.*)$/.exec(word)!;
      return { kind: kinds[sign as keyof typeof kinds], key: key!, value: JSON.parse(value!) as Value };
    });
    const returned = outcome === "committed" ? 2 * index + 1 : Number.POSITIVE_INFINITY;
    return { client: String(index), steps, outcome, invoked: 2 * index, returned };
  });
}
