/** The faults that can be planted in the built translation. */

import { readdirSync, readFileSync } from "node:fs";
import { editModule } from "../../src/proofs/prove/test/fixtures/edited-module.ts";

/** One text in place of another. */
export interface Fault {
  /** Relative to the prover's folder. */
  readonly file: string;
  readonly offset: number;
  readonly right: string;
  readonly wrong: string;
  /** The line of code around it. */
  readonly line: string;
}

export const PROVER = new URL("../../src/proofs/prove/", import.meta.url);

/** Those that build formulas. The others evaluate them, or talk to the solver. */
const FOLDERS = ["ado", "code", "logic", "loops", "state", "system", "values"];

const PAIRS = [
  ["and(", "or("],
  ["atMost(", "below("],
  ["plus(", "minus("],
  ["exists(", "forall("],
  ["ZERO", "ONE"],
  ["TRUE", "FALSE"],
  [" && ", " || "],
  [" === ", " !== "],
  [".some(", ".every("],
] as const;

const SWAPS = new Map<string, string>([...PAIRS, ...PAIRS.map(([a, b]) => [b, a] as const), ["not(", "("]]);

const MODULES: { readonly [name: string]: string } = {
  and: "formulas",
  or: "formulas",
  atMost: "formulas",
  below: "formulas",
  plus: "sums",
  minus: "sums",
  exists: "quantifiers",
  forall: "quantifiers",
  ZERO: "term",
  ONE: "term",
  TRUE: "term",
  FALSE: "term",
};

const TOKEN = /(?<![\w.]|function |const )(?:[a-zA-Z]+\(|[A-Z]+\b)|\.[a-z]+\(| [&|=!]{2,3} /g;
const NO_CODE = /^(?:import |\/\*|\*|\/\/)/;

export const allFaults = (): Fault[] =>
  FOLDERS.flatMap((folder) =>
    readdirSync(new URL(folder, PROVER), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".js"))
      .sort()
      .flatMap((file) => faultsIn(`${folder}/${file}`)),
  );

function faultsIn(file: string): Fault[] {
  const text = readFileSync(new URL(file, PROVER), "utf8");
  return [...text.matchAll(TOKEN)].flatMap(({ 0: right, index: offset }) => {
    const line = text.slice(text.lastIndexOf("\n", offset) + 1, text.indexOf("\n", offset)).trim();
    const wrong = SWAPS.get(right);
    return wrong === undefined || NO_CODE.test(line) ? [] : [{ file, offset, right, wrong, line }];
  });
}

/** Call this before the prover is first imported. */
export function plant({ file, offset, right, wrong }: Fault): void {
  const module = MODULES[wrong.replace("(", "")];
  const faulty = module ? `planted.${wrong}` : wrong;
  const imports = module ? `import * as planted from "${new URL(`logic/${module}.js`, PROVER)}";` : "";
  editModule(
    new URL(file, PROVER),
    (text) => `${text.slice(0, offset)}${faulty}${text.slice(offset + right.length)}\n${imports}`,
  );
}
