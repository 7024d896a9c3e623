/** Generates the loops over the choices of an action's parameters. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { addressOfPart, type Instance, type Transition } from "../../../modelling/model/instance.ts";
import { isUntypedParameter, type StepLabel } from "../../../modelling/model/plain.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import type { PackedAddress } from "../../../modelling/schema/drafts/layout.ts";

/**
 * Generates nested loops over a transition's parameters, in the order of its choices. `body` gets the name of the
 * choice and returns the innermost code. `words` names the state that parameters are drawn from; a `draft` of that
 * state must be in scope.
 */
export function choiceLoopsSource(
  unit: GeneratedCodeUnit,
  instance: Instance,
  { parameters, makeChoice }: Transition,
  words: string,
  body: (choice: string) => string,
): string {
  const choice = makeChoice();
  const chosen = unit.bind(choice, "choice");
  const nest = ([first, ...rest]: typeof parameters): string => {
    if (first === undefined) return body(chosen);
    const [, domain] = first;
    const address: PackedAddress = domain.within === undefined ? [] : addressOfPart(instance, domain.within)!;
    const next = (code: string, value: string): string =>
      `${bindParameterSource(unit, choice, first, { code, value })} ${nest(rest)}`;
    return domain.loopSource(unit, words, address, next);
  };
  return nest(parameters);
}

/** For the choice of each loop: where the value of each parameter without a type stands among those offered. */
const positions = new WeakMap<object, { [parameter: string]: number }>();

/** Generates the statements that give a parameter its value in `choice`. */
export function bindParameterSource(
  unit: GeneratedCodeUnit,
  choice: object,
  parameter: Transition["parameters"][number],
  { code, value }: { code: string; value: string },
): string {
  const key = JSON.stringify(parameter[0]);
  const assignment = `${unit.bind(choice, "choice")}[${key}] = ${value};`;
  if (!isUntypedParameter(parameter)) return assignment;
  const own = getOrCreate(positions, choice, () => ({}));
  return `${assignment} ${unit.bind(own, "positions")}[${key}] = ${code};`;
}

/** Makes the current choice of a loop again on another draft, since a value of `chosen` may hold parts of the first, even in a closure. */
export function rebindParametersOnDraft(
  draft: unknown,
  { parameters, makeChoice }: Transition,
  choice: StepLabel["choice"],
): unknown {
  const values = { ...choice };
  for (const [name, domain] of parameters.filter(isUntypedParameter))
    values[name] = domain.choices(undefined, draft)[positions.get(choice)![name]!];
  return makeChoice(values);
}
