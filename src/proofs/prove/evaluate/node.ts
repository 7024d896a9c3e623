/**
 * Terms with room for their latest value. Most of this folder runs before V8 has optimized it, where iterators and closures are
 * slow: hence the loops with indices.
 */

import { entry } from "../../../base/entry.ts";
import type { Datum } from "../logic/data.ts";
import type { FunctionSymbol, Operator, Term } from "../logic/term.ts";

export class Node {
  readonly term: Term;
  readonly operator: Operator;
  readonly operands: readonly Node[];
  readonly free: readonly Node[];
  /** These four are the term's details, in one shape for all operators. */
  readonly bound: readonly Node[];
  readonly symbol: FunctionSymbol | undefined;
  readonly factors: readonly number[];
  readonly offset: number;
  /** A variable without one is *open*: a search has yet to choose it. */
  datum: Datum | undefined;
  /** For which interpretation `datum` was computed, and for which values of the free variables. */
  epoch = 0;
  readonly context: (Datum | undefined)[];

  constructor(term: Term) {
    const { bound = [], symbol, factors = [], value } = term.details;
    this.term = term;
    this.operator = term.operator;
    this.operands = (term.operator === "forall" ? term.operands.slice(0, 1) : term.operands).map(nodeOf);
    this.free = term.operator === "variable" ? [this] : term.free.map(nodeOf);
    this.bound = bound.map(nodeOf);
    this.symbol = symbol;
    this.factors = factors;
    this.offset = term.operator === "sum" ? (value as number) : 0;
    this.datum = term.literal;
    this.context = this.free.map(() => undefined);
  }

  get isClosed(): boolean {
    const { free } = this;
    for (let i = 0; i < free.length; i++) if (free[i]!.datum === undefined) return false;
    return true;
  }
}

const nodes = new WeakMap<Term, Node>();

export const nodeOf = (term: Term): Node => entry(nodes, term, () => new Node(term));

/** Runs `code` while some variables have these values. Those that get none are open. */
export function withBindings<T>(variables: readonly Node[], data: readonly Datum[], code: () => T): T {
  const old = variables.map(({ datum }) => datum);
  for (let i = 0; i < variables.length; i++) variables[i]!.datum = data[i];
  try {
    return code();
  } finally {
    for (let i = 0; i < variables.length; i++) variables[i]!.datum = old[i];
  }
}
