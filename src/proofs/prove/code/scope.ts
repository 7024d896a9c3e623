/** The variables that a piece of code can see. */

import type { Function as FunctionNode, Node, Pattern } from "acorn";
import { namesBoundByPattern } from "../../../base/javascript/syntax-tree.ts";
import { not } from "../logic/formulas.ts";
import type { Term } from "../logic/term.ts";
import { spendOneWorkStep } from "../logic/work.ts";
import {
  type CodeLocation,
  currentAllocationPoint,
  noteHazard,
  refuseToProve,
  symbolicExecution,
} from "../values/execution.ts";
import { MutableCell } from "../values/journal.ts";
import type { Value } from "../values/value.ts";

/** The real function that some code stands in. */
export interface EnclosingFunction {
  /** A variable from outside it. */
  find(name: string): MutableCell;
  placeOf(node: Node): CodeLocation;
  /** Makes the value of a function that is written within it. */
  close(syntax: FunctionNode, scope: LexicalScope): Value;
}

export class LexicalScope {
  readonly surroundings: EnclosingFunction;
  readonly #parent: LexicalScope | undefined;
  /** A name without a cell is declared further down. */
  readonly #cells = new Map<string, MutableCell | undefined>();
  readonly #constants = new Set<string>();
  /** The paths of the declarations that a jump may have skipped. */
  readonly #skippable = new Map<string, Term>();

  constructor(outer: LexicalScope | EnclosingFunction) {
    this.#parent = outer instanceof LexicalScope ? outer : undefined;
    this.surroundings = outer instanceof LexicalScope ? outer.surroundings : outer;
  }

  /** Hides outer variables of the names in a pattern, as a declaration does from the start of its block. */
  reserve(pattern: Pattern, { isConstant = false } = {}): void {
    for (const name of namesBoundByPattern(pattern)) {
      this.#cells.set(name, undefined);
      if (isConstant) this.#constants.add(name);
    }
  }

  declare(name: string, value: Value, cell = this.#cellFor(name, value)): void {
    this.#cells.set(name, cell);
  }

  #cellFor(name: string, value: Value): MutableCell {
    const guard = this.#constants.has(name) ? () => refuseToProve(`${name} is a constant`) : undefined;
    return new MutableCell(value, currentAllocationPoint(), guard);
  }

  /** Notes that a declaration has run only on one path. That matters to a function that outlives this block. */
  restrict(pattern: Pattern, path: Term): void {
    for (const name of namesBoundByPattern(pattern)) this.#skippable.set(name, path);
  }

  find(name: string): MutableCell {
    // Outside strict mode a variable can have that name, and an inner function hides it.
    if (name === "arguments") refuseToProve("a proof cannot follow arguments: write (...given)");
    if (!this.#cells.has(name)) return this.#parent?.find(name) ?? this.surroundings.find(name);
    const path = this.#skippable.get(name);
    if (path !== undefined) noteHazard("limit", not(path), `a jump has skipped the declaration of ${name}`);
    return (
      this.#cells.get(name) ??
      refuseToProve(`a proof cannot use ${name} here: declare it before, in this block`)
    );
  }

  /** A scope beside this one with copies of its variables, as each iteration of a `for` has. */
  copy(): LexicalScope {
    const copy = new LexicalScope(this.#parent!);
    for (const name of this.#constants) copy.#constants.add(name);
    for (const name of this.#cells.keys()) copy.declare(name, this.find(name).value);
    return copy;
  }

  /** Gives its variables the values that they have in a copy. */
  follow(copy: LexicalScope): void {
    for (const name of this.#cells.keys()) {
      const [own, { value }] = [this.find(name), copy.find(name)];
      if (own.value !== value) own.assign(value);
    }
  }

  /** Notes that `node` runs now, for messages. */
  visit(node: Node): void {
    spendOneWorkStep();
    symbolicExecution.place = this.surroundings.placeOf(node);
  }
}
