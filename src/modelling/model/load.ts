/** Loads a model by reference, so that another thread can rebuild it. */

import type { Model } from "./model.ts";

/** The location of a model: a module's export, or the result of calling an exported function with `argument`. */
export interface ModelReference {
  /** URL of the module. */
  readonly module: string;
  readonly export: string;
  readonly argument?: unknown;
  /** `name@revision` of a built-in model. Stored files know the model by this, and not by its code. */
  readonly identity?: string;
}

export async function loadModel({ module, export: name, argument }: ModelReference): Promise<Model> {
  const exported = ((await import(module)) as { readonly [name: string]: unknown })[name];
  return argument === undefined
    ? (exported as Model)
    : (exported as (argument: unknown) => Promise<Model>)(argument);
}
