/** The variables that a piece of code can see. */

import type { Function as FunctionNode, Node } from "acorn";
import { execution } from "../values/execution.ts";
import { Cell } from "../values/journal.ts";
import type { Value } from "../values/value.ts";

/** The real function that some code stands in. */
export interface Surroundings {
  /** A variable from outside it. */
  find(name: string): Cell;
  locate(node: Node): string | undefined;
  /** Makes the value of a function that is written within it. */
  close(syntax: FunctionNode, scope: Scope): Value;
}

export class Scope {
  readonly surroundings: Surroundings;
  readonly #parent: Scope | undefined;
  readonly #cells = new Map<string, Cell>();

  constructor(outer: Scope | Surroundings) {
    this.#parent = outer instanceof Scope ? outer : undefined;
    this.surroundings = outer instanceof Scope ? outer.surroundings : outer;
  }

  declare(name: string, value: Value, cell = new Cell(value)): void {
    this.#cells.set(name, cell);
  }

  find(name: string): Cell {
    return this.#cells.get(name) ?? this.#parent?.find(name) ?? this.surroundings.find(name);
  }

  /** A scope beside this one with copies of its variables, as each iteration of a `for` has. */
  copy(): Scope {
    const copy = new Scope(this.#parent!);
    for (const [name, { value }] of this.#cells) copy.declare(name, value);
    return copy;
  }

  /** Notes that `node` runs now, for messages. */
  visit(node: Node): void {
    execution.place = () => this.surroundings.locate(node);
  }
}
