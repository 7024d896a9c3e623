/** Names what exists before any node does. A dump has these names, and does not look inside. */

import { createHash } from "node:crypto";
import Module from "node:module";
import { types } from "node:util";
import { getOrCreate } from "../../../../../base/get-or-create.ts";
import { Timer, VirtualClock } from "../world/clock.ts";
import { allHeapFunctions } from "./inspect.ts";
import { closureSiteIn } from "./introspection.ts";
import { boundFunctionPartsOf, weakCollectionIdOf } from "./notes.ts";

/** Tells apart the objects and symbols of modules, which code can compare even if their contents are equal. */
export type ModuleObjectIds = ReadonlyMap<unknown, number | string>;

const { toString: functionText } = Function.prototype;

export const functionSourceOf = (code: object): string => functionText.call(code);

export const hasNativeCodeBody = (source: string): boolean => source.endsWith("{ [native code] }");

/** The name of a function. No getter runs. */
export const functionNameOf = (code: object): string =>
  String(Object.getOwnPropertyDescriptor(code, "name")?.value ?? "");

/**
 * The host's own classes that dumps contain. Their text changes whenever the bundler renames a variable, and stored checkpoints
 * know them by these names.
 */
const FIXED_NAMES = new Map<object, string>([
  [VirtualClock, "Clock vczIYWoIx3bMzz8PCeQk/5pIh6M="],
  [Timer, "Timer 48rXh8Kycuh8lXwyFXZPkpGcqRw="],
]);

/** Tells apart functions without inserted code. */
export const functionFingerprint = (code: object): string =>
  FIXED_NAMES.get(code) ??
  `${functionNameOf(code)} ${createHash("sha1").update(functionSourceOf(code)).digest("base64")}`;

/** The names are the same in every process that loads the same modules. */
export class PreexistingObjectNames {
  /** A function that is named only when it is asked for has `undefined`. */
  readonly #names = new Map<object, string | undefined>();

  /** Call it once the modules have loaded. */
  constructor(ofModules: ModuleObjectIds) {
    const bySite = new Map<string, object[]>();
    for (const code of allHeapFunctions()) {
      if (typeof code !== "function" || boundFunctionPartsOf(code) !== undefined) continue;
      const site = closureSiteIn(functionSourceOf(code));
      if (site === undefined) this.#names.set(code, undefined);
      else getOrCreate(bySite, site.id, () => []).push(code);
    }
    // Several closures of one site differ in what they have captured.
    for (const [id, closures] of bySite) if (closures.length === 1) this.#names.set(closures[0]!, id);
    const { env, stdin, stdout, stderr } = process;
    const globals = Object.entries(Object.getOwnPropertyDescriptors(globalThis))
      .filter(([, { enumerable }]) => !enumerable)
      .map(([name, { value }]) => [name, value]);
    const others = Object.entries({ globalThis, process, env, stdin, stdout, stderr, performance, crypto });
    for (const [name, value] of [...globals, ...others])
      if (Object(value) === value) this.#names.set(value, name);
    this.#tellApart(ofModules);
  }

  /** Two modules may export the same names, and the closures that `util.promisify` makes have one text. */
  #tellApart(ofModules: ModuleObjectIds): void {
    const byName = new Map<string, object[]>();
    for (const value of ofModules.keys() as Iterable<object | symbol>) {
      if (typeof value === "symbol") continue;
      const name = types.isModuleNamespaceObject(value) ? `module ${Object.keys(value)}` : this.nameOf(value);
      if (name !== undefined) getOrCreate(byName, name, () => []).push(value);
    }
    for (const [name, all] of byName)
      for (const one of all) this.#names.set(one, all.length === 1 ? name : `${name} ${ofModules.get(one)}`);
  }

  nameOf(value: object): string | undefined {
    if (this.#names.has(value)) return getOrCreate(this.#names, value, () => functionFingerprint(value));
    if (types.isProxy(value)) return undefined;
    if (value instanceof Module) return "module";
    const number = weakCollectionIdOf(value);
    return number === undefined ? undefined : `weak ${number}`;
  }
}
