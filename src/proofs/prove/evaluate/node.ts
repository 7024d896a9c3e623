/**
 * Terms with room for their latest value. Most of this folder runs before V8 has optimized it, where iterators and closures are
 * slow: hence the loops with indices.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { ConcreteDatum } from "../logic/data.ts";
import type { FunctionSymbol, Operator, Term } from "../logic/term.ts";

export class TermNode {
  readonly term: Term;
  readonly operator: Operator;
  readonly operands: readonly TermNode[];
  readonly free: readonly TermNode[];
  /** These four are the term's details, in one shape for all operators. */
  readonly bound: readonly TermNode[];
  readonly symbol: FunctionSymbol | undefined;
  readonly factors: readonly number[];
  readonly offset: number;
  /** A variable without one is *open*: a search has yet to choose it. */
  datum: ConcreteDatum | undefined;
  /** For which interpretation `datum` was computed, and for which values of the free variables. */
  epoch = 0;
  readonly context: (ConcreteDatum | undefined)[];

  constructor(term: Term) {
    const { bound = [], symbol, factors = [], value } = term.details;
    this.term = term;
    this.operator = term.operator;
    this.operands = (term.operator === "forall" ? term.operands.slice(0, 1) : term.operands).map(termNodeOf);
    this.free = term.operator === "variable" ? [this] : term.free.map(termNodeOf);
    this.bound = bound.map(termNodeOf);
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

const nodes = new WeakMap<Term, TermNode>();

export const termNodeOf = (term: Term): TermNode => getOrCreate(nodes, term, () => new TermNode(term));

/** Runs `code` while some variables have these values. Those that get none are open. */
export function withBindings<T>(
  variables: readonly TermNode[],
  data: readonly ConcreteDatum[],
  code: () => T,
): T {
  const old = variables.map(({ datum }) => datum);
  for (let i = 0; i < variables.length; i++) variables[i]!.datum = data[i];
  try {
    return code();
  } finally {
    for (let i = 0; i < variables.length; i++) variables[i]!.datum = old[i];
  }
}
