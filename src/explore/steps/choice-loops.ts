/** Generates the loops over the choices of an action's parameters. */

import { type Instance, locate, type Transition } from "../../model/instance.ts";
import type { Address } from "../../schema/drafts/layout.ts";
import type { Unit } from "../../schema/drafts/unit.ts";

/**
 * Generates nested loops over a transition's parameters, in the order of its choices. `body` gets the name of the
 * choice and returns the innermost code. `words` names the state that parameters are drawn from; a `draft` of that
 * state must be in scope.
 */
export function choiceLoops(
  unit: Unit,
  instance: Instance,
  { parameters, makeChoice }: Transition,
  words: string,
  body: (choice: string) => string,
): string {
  const chosen = unit.bind(makeChoice(), "choice");
  const nest = ([first, ...rest]: typeof parameters): string => {
    if (first === undefined) return body(chosen);
    const [name, domain] = first;
    const address: Address = domain.within === undefined ? [] : locate(instance, domain.within)!;
    const next = (_: string, value: string): string =>
      `${chosen}[${JSON.stringify(name)}] = ${value}; ${nest(rest)}`;
    return domain.loopSource(unit, words, address, next);
  };
  return nest(parameters);
}
