/** Two ways to write integers in SMT-LIB: as they are, and as bit vectors. */

import { subterms, type Term } from "./term.ts";

export interface NumberEncoding {
  readonly sort: string;
  readonly plus: string;
  readonly times: string;
  "<="(a: string, b: string): string;
  div(a: string, b: string): string;
  mod(a: string, b: string): string;
  numeral(value: number): string;
  /** The value of a numeral that the solver has printed. */
  read(text: string): number;
}

export const INTEGER_ENCODING: NumberEncoding = {
  sort: "Int",
  plus: "+",
  times: "*",
  "<=": (a, b) => `(<= ${a} ${b})`,
  div: (a, b) => `(div ${a} ${b})`,
  mod: (a, b) => `(mod ${a} ${b})`,
  numeral: (value) => (value < 0 ? `(- ${-value})` : `${value}`),
  read: (text) => Number(text.replaceAll(/[() ]/g, "")),
};

const MAX_BITS = 24;

/** Bit vectors with room for twice the largest number in some terms; integers if those have quantifiers or large numbers. */
export function bitVectorEncoding(roots: readonly Term[]): NumberEncoding {
  const all = subterms(roots);
  const strings = all.filter((term) => typeof term.literal === "string").length;
  const largest = all.reduce(
    (most, { details: { value } }) => (typeof value === "number" ? Math.max(most, Math.abs(value)) : most),
    Math.max(strings / 2, 4),
  );
  const bits = Math.floor(Math.log2(2 * largest)) + 2;
  if (bits > MAX_BITS || all.some(({ operator }) => operator === "forall")) return INTEGER_ENCODING;
  return {
    sort: `(_ BitVec ${bits})`,
    plus: "bvadd",
    times: "bvmul",
    "<=": (a, b) => `(bvsle ${a} ${b})`,
    div: (a, b) => `(bvsdiv (bvsub ${a} (bvsmod ${a} ${b})) ${b})`,
    mod: (a, b) => `(bvsmod ${a} ${b})`,
    numeral: (value) => `#b${BigInt.asUintN(bits, BigInt(value)).toString(2).padStart(bits, "0")}`,
    read: (text) => Number(BigInt.asIntN(bits, BigInt(text.replace("#", "0")))),
  };
}
