/** Knows the objects and symbols that Node's modules and the standard globals hold. They belong to no file. */

import Module, { builtinModules, createRequire } from "node:module";
import { types } from "node:util";
import { readOrUninitialized } from "./introspection.ts";

const load = createRequire(import.meta.url);

export class NodeJsBuiltInObjects {
  /** The global object also leads to those of modules, so only its standard properties are followed. */
  readonly #known = new Set<unknown>([globalThis]);
  readonly #unloaded = new Set(builtinModules);

  constructor() {
    for (const { value, enumerable } of Object.values(Object.getOwnPropertyDescriptors(globalThis)))
      if (!enumerable) this.#add(value);
    this.#addModule(process);
  }

  has(value: unknown): boolean {
    return this.#known.has(value) || isModule(value);
  }

  /** Call it when a file has loaded. Loading all of Node's modules at once would have side effects. */
  update(): void {
    const loaded = new Set<string>(Reflect.get(process, "moduleLoadList"));
    for (const name of this.#unloaded)
      if (loaded.has(`NativeModule ${name}`)) {
        this.#unloaded.delete(name);
        this.#addModule(load(name));
      }
  }

  /** Some exports have getters, such as `fs.promises`. */
  #addModule(exports: object): void {
    this.#add(exports);
    for (const key of Object.keys(exports)) this.#add(readOrUninitialized(() => Reflect.get(exports, key)));
  }

  #add(root: unknown): void {
    const queue = [root];
    for (const value of queue) {
      if ((Object(value) !== value && typeof value !== "symbol") || this.has(value)) continue;
      this.#known.add(value);
      if (typeof value === "symbol" || types.isProxy(value) || ArrayBuffer.isView(value)) continue;
      queue.push(Object.getPrototypeOf(value));
      for (const key of Reflect.ownKeys(value as object))
        queue.push(key, Reflect.getOwnPropertyDescriptor(value as object, key)?.value);
    }
  }
}

/** `instanceof` would run the traps of a proxy among the prototypes. */
const isModule = (value: unknown): boolean =>
  Object(value) === value && !types.isProxy(value) && Object.getPrototypeOf(value) === Module.prototype;
