/** Notices when a node changes a module-level object, which all nodes of the process share. */

import { HARNESS_BUNDLE_ID } from "../setup.ts";
import { loadedModules } from "./introspection.ts";
import {
  GETTER_PLACEHOLDER,
  ModuleObjectGraphWalk,
  objectContentsOf,
  readCapturedNameAndValue,
  type ValueWithVariableName,
} from "./module-walk.ts";

/** So many values are compared per call, on average. */
const VALUES_PER_CALL = 500;

/** Make it once the modules have loaded. It leaves out packages, whose caches a user could not remove. */
export class ModuleMutationDetector {
  readonly #objects: readonly {
    readonly held: ValueWithVariableName<object>;
    readonly first: readonly unknown[];
  }[];
  /** After how many calls the objects are compared again. */
  readonly #period: number;
  #calls = 0;

  constructor(harness: ValueWithVariableName) {
    const roots = loadedModules.loaded.flatMap(([file, all]) =>
      file === HARNESS_BUNDLE_ID ? all.map(readCapturedNameAndValue) : [],
    );
    const { entered } = new ModuleObjectGraphWalk([...roots, harness], { file: HARNESS_BUNDLE_ID });
    this.#objects = entered.map((held) => ({ held, first: objectContentsOf(held[1]) }));
    const values = this.#objects.reduce((sum, { first }) => sum + first.length, 0);
    this.#period = Math.ceil(values / VALUES_PER_CALL);
  }

  /** The name of a variable that leads to a changed object. Ask after each call. */
  changed(): string | undefined {
    if (this.#calls++ % this.#period !== 0) return undefined;
    return this.#objects.find(({ held, first }) => !isUnchanged(first, objectContentsOf(held[1])))?.held[0];
  }
}

/** A getter may put its result in its own place, as in Node's modules. */
const isUnchanged = (first: readonly unknown[], now: readonly unknown[]): boolean =>
  first.length === now.length &&
  first.every((value, i) => value === GETTER_PLACEHOLDER || Object.is(value, now[i]));
