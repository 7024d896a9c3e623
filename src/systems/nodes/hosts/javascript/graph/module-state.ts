/** Gives each node its own values of the module-level variables that functions assign, such as a counter of ids. */

import { types } from "node:util";
import type { ModuleObjectIds } from "./constant-names.ts";
import { type CapturedVariableAccessor, loadedModules, readOrUninitialized } from "./introspection.ts";
import {
  ModuleObjectGraphWalk,
  partsOfOpaqueObject,
  readCapturedNameAndValue,
  type ValueWithVariableName,
} from "./module-walk.ts";
import { NodeJsBuiltInObjects } from "./node-objects.ts";
import { weakCollectionsWithKey } from "./notes.ts";

interface Variable {
  /** The same in every process. */
  readonly id: string;
  readonly read: () => unknown;
  readonly write: (value: unknown) => void;
  first: unknown;
}

/**
 * Make it once the modules have loaded. Variables that their closures have captured count too. So a bundler's wrapper forgets
 * that it has loaded a file for an earlier node, and loads it again. The objects that variables hold are not restored.
 */
export class PerNodeModuleState {
  readonly #origins: Map<unknown, number | string>;
  readonly #variables: Variable[] = [];
  /** Those of the files that the current `require` has loaded. The files that require them may still set them up. */
  readonly #unsettled: Variable[] = [];
  readonly #ofNode = new NodeJsBuiltInObjects();
  /** Whether the harness has loaded. Later files come in any order, so they must not name what Node shares among them. */
  readonly #isLate: boolean = false;

  constructor(harness: ValueWithVariableName) {
    const files = loadedModules.loaded.toSorted(([a], [b]) => Number(a > b) - Number(a < b));
    const topLevel = files.flatMap(([, accessors]) => accessors);
    const walk = new ModuleObjectGraphWalk([...topLevel.map(readCapturedNameAndValue), harness]);
    this.#origins = new Map([...walk.paths.keys()].map((value, number) => [value, number]));
    this.#add("", [...topLevel, ...walk.captured]);
    this.#ofNode.update();
    this.#reachHidden(walk);
    for (const exported of loadedModules.exported) this.#reach(exported, exported[1]);
    for (const key of Reflect.ownKeys(globalThis)) {
      const { value, enumerable } = Object.getOwnPropertyDescriptor(globalThis, key)!;
      if (enumerable) this.#reach([String(key), value]);
    }
    this.#isLate = true;
    loadedModules.onExport = (exported) => {
      if (loadedModules.loading.length === 0)
        for (const one of this.#unsettled.splice(0)) one.first = readOrUninitialized(one.read);
      this.#ofNode.update();
      this.#reach(exported, exported[1]);
    };
    loadedModules.onLoad = (file, accessors) => {
      this.#ofNode.update();
      this.#add(file, accessors);
      for (const [i, [read]] of accessors.entries()) this.#reach([`${file}:${i}`, readOrUninitialized(read)]);
    };
  }

  /** It grows when a call loads a file. */
  get origins(): ModuleObjectIds {
    return this.#origins;
  }

  restore(): void {
    this.#unsettled.length = 0;
    for (const { write, first } of this.#changed()) write(first);
  }

  /** The id and the value of each variable that has changed. */
  changes(): unknown[] {
    return this.#changed().flatMap(({ id, read }) => [id, read()]);
  }

  /**
   * Names what only a root leads to by the path from there. A count would depend on the order in which calls load files.
   * @param exports those of the file that has just loaded. Other files name their own, whichever of a cycle comes first
   */
  #reach(root: ValueWithVariableName, exports?: unknown): void {
    const skips = (value: unknown): boolean =>
      this.#origins.has(value) ||
      isSharedSymbol(value) ||
      (this.#isLate && this.#ofNode.has(value)) ||
      (value !== exports && isExports(value));
    const walk = new ModuleObjectGraphWalk([root], { skips });
    for (const [value, path] of walk.paths) this.#origins.set(value, ` ${root[0]}${path}`);
    this.#add(root[0], walk.captured);
    this.#reachHidden(walk);
  }

  /** Names what a walk has passed by: the parts of closed objects, and the values that weak maps have for its objects. */
  #reachHidden({ paths, closed }: ModuleObjectGraphWalk): void {
    for (const object of closed)
      if (!this.#ofNode.has(object))
        this.#reach([`in ${this.#origins.get(object)}`, partsOfOpaqueObject(object)]);
    for (const key of paths.keys() as Iterable<object>) {
      const values = [...weakCollectionsWithKey(key)].map((weak) => "get" in weak && weak.get(key));
      if (values.length > 0) this.#reach([`for ${this.#origins.get(key)}`, values]);
    }
  }

  #changed(): Variable[] {
    return this.#variables.filter(({ read, first }) => !Object.is(readOrUninitialized(read), first));
  }

  #add(file: string, accessors: readonly CapturedVariableAccessor[]): void {
    for (const [i, [read, write]] of accessors.entries()) {
      if (write === undefined) continue;
      const variable = { id: `${file}:${i}`, read, write, first: readOrUninitialized(read) };
      this.#variables.push(variable);
      if (loadedModules.loading.length > 0) this.#unsettled.push(variable);
    }
    // Files that calls load come in any order.
    this.#variables.sort((a, b) => Number(a.id > b.id) - Number(a.id < b.id));
  }
}

const isExports = (value: unknown): boolean =>
  types.isModuleNamespaceObject(value) || loadedModules.loading.some(({ exports }) => exports === value);

const WELL_KNOWN = new Set(Object.getOwnPropertyNames(Symbol).map((name) => Reflect.get(Symbol, name)));

/** Such a symbol belongs to no file, and its description tells it apart. */
const isSharedSymbol = (value: unknown): boolean =>
  typeof value === "symbol" && (WELL_KNOWN.has(value) || Symbol.keyFor(value) !== undefined);
