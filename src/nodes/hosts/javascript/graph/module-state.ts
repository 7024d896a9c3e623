/** Gives each node its own values of the module-level variables that functions assign, such as a counter of ids. */

import { type Held, heldBy, ModuleWalk } from "./module-walk.ts";
import { type Accessor, modules, readSafely } from "./probe.ts";

interface Variable {
  /** The same in every process. */
  readonly id: string;
  readonly read: () => unknown;
  readonly write: (value: unknown) => void;
  readonly first: unknown;
}

/**
 * Make it once the modules have loaded. Variables that their closures have captured count too. So a bundler's wrapper forgets
 * that it has loaded a file for an earlier node, and loads it again. The objects that variables hold are not restored.
 */
export class ModuleState {
  /** Tells apart the objects and symbols of modules, which code can compare even if their contents are equal. */
  readonly numbers: ReadonlyMap<unknown, number>;
  readonly #variables: Variable[] = [];

  constructor(harness: Held) {
    const files = modules.loaded.toSorted(([a], [b]) => Number(a > b) - Number(a < b));
    const topLevel = files.flatMap(([, accessors]) => accessors);
    const { numbers, captured } = new ModuleWalk([...topLevel.map(heldBy), harness]);
    this.numbers = numbers;
    this.#add("", [...topLevel, ...captured]);
    modules.onLoad = (file, accessors) => this.#add(file, accessors);
  }

  restore(): void {
    for (const { write, first } of this.#changed()) write(first);
  }

  /** The id and the value of each variable that has changed. */
  changes(): unknown[] {
    return this.#changed().flatMap(({ id, read }) => [id, read()]);
  }

  #changed(): Variable[] {
    return this.#variables.filter(({ read, first }) => !Object.is(readSafely(read), first));
  }

  #add(file: string, accessors: readonly Accessor[]): void {
    for (const [i, [read, write]] of accessors.entries())
      if (write !== undefined)
        this.#variables.push({ id: `${file}:${i}`, read, write, first: readSafely(read) });
    // Files that calls load come in any order.
    this.#variables.sort((a, b) => Number(a.id > b.id) - Number(a.id < b.id));
  }
}
