/** Gives each node its own values of the module-level variables that functions assign, such as a counter of ids. */

import type { Origins } from "./constants.ts";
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
  readonly #origins: Map<unknown, number | string>;
  readonly #variables: Variable[] = [];

  constructor(harness: Held) {
    const files = modules.loaded.toSorted(([a], [b]) => Number(a > b) - Number(a < b));
    const topLevel = files.flatMap(([, accessors]) => accessors);
    const { numbers, captured } = new ModuleWalk([...topLevel.map(heldBy), harness]);
    this.#origins = new Map(numbers);
    this.#add("", [...topLevel, ...captured]);
    for (const exported of modules.exported) this.#reach(exported);
    for (const [name, { value, enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(globalThis)))
      if (enumerable) this.#reach([name, value]);
    modules.onExport = (exported) => this.#reach(exported);
    modules.onLoad = (file, accessors) => {
      this.#add(file, accessors);
      for (const [i, [read]] of accessors.entries()) this.#reach([`${file}:${i}`, readSafely(read)]);
    };
  }

  /** It grows when a call loads a file. */
  get origins(): Origins {
    return this.#origins;
  }

  restore(): void {
    for (const { write, first } of this.#changed()) write(first);
  }

  /** The id and the value of each variable that has changed. */
  changes(): unknown[] {
    return this.#changed().flatMap(({ id, read }) => [id, read()]);
  }

  /** Names after a root what only that leads to. One count for all would depend on the order in which calls load files. */
  #reach(root: Held): void {
    const { numbers, captured } = new ModuleWalk([root], { beyond: this.#origins });
    for (const [value, number] of numbers) this.#origins.set(value, ` ${root[0]} ${number}`);
    this.#add(root[0], captured);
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
