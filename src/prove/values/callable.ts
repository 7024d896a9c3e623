/** Functions as symbolic values. */

import { TRUE } from "../logic/term.ts";
import { execution, hazard, refuse } from "./execution.ts";
import { List } from "./list.ts";
import { distribute, NEVER, nounOf, Thing, type Value } from "./value.ts";

export abstract class Callable extends Thing {
  readonly noun = "a function";
  override readonly type = "function";
  /** How many arguments it looks at. */
  abstract readonly arity: number;

  /** A spread can make the number of arguments depend on the state. */
  abstract call(self: Value, given: List): Value;
}

/** A function of JavaScript or of Muchado, which the prover knows without reading it. */
export class Native extends Callable {
  readonly arity = 1;
  readonly #code: (given: List) => Value;

  constructor(code: (given: List) => Value) {
    super();
    this.#code = code;
  }

  call(_self: Value, given: List): Value {
    return this.#code(given);
  }
}

/** A function with a fixed number of arguments. */
export const native = (code: (...given: Value[]) => Value | void): Native =>
  new Native((given) => code(...given.fixedItems()) as Value);

export function callWith(callee: Value, self: Value, given: List): Value {
  const { place } = execution;
  return distribute(callee, (one) => {
    execution.place = place;
    if (one instanceof Thing && !(one instanceof Callable) && one.type === "function")
      refuse(`a proof cannot call ${one.noun}`);
    if (!(one instanceof Callable)) {
      hazard("throws", TRUE, `${nounOf(one)} is not a function`);
      return NEVER;
    }
    const result = one.call(self, given);
    execution.place = place;
    return result;
  });
}

export const call = (callee: Value, ...given: readonly Value[]): Value =>
  callWith(callee, undefined, List.of(given));
