/** Gives each node its own values of the module-level variables that functions assign, such as a counter of ids. */

import { moduleVariables } from "./probe.ts";

/** Make it once the modules have loaded. The objects that the variables hold are not restored. */
export class ModuleState {
  readonly #variables = moduleVariables
    .toSorted(([a], [b]) => Number(a > b) - Number(a < b))
    .flatMap(([, variables]) =>
      variables.map(([[read, write], isVar]) => ({ read, write, isVar, first: read() })),
    )
    // Bundlers leave such variables for modules that are loaded later, and only once.
    .filter(({ isVar, first }) => !isVar || first !== undefined);

  restore(): void {
    for (const { read, write, first } of this.#variables) if (!Object.is(read(), first)) write(first);
  }

  /** The number and the value of each variable that has changed. */
  changes(): unknown[] {
    return this.#variables.flatMap(({ read, first }, i) => (Object.is(read(), first) ? [] : [i, read()]));
  }
}
