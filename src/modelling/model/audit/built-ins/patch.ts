/** Replaces built-in functions temporarily. */

import { syncBuiltinESMExports } from "node:module";

// biome-ignore lint/suspicious/noExplicitAny: a replacement takes whatever the original does
export type AnyFunction = (this: any, ...given: any[]) => any;

/** The function `name` of `owner`, and how to make its replacement from it. */
export type FunctionPatch = readonly [
  owner: object,
  name: string,
  replace: (original: AnyFunction) => AnyFunction,
];

/** Whether model code may be running. Replacements behave like their originals at all other times. */
export const builtInGuardSwitch = { isOn: false };

/** Applies patches.  @returns the function that undoes them */
export function applyPatches(patches: readonly FunctionPatch[], areOfModules: boolean): () => void {
  const undoings = patches.map(([owner, name, replace]) => {
    const own = Object.getOwnPropertyDescriptor(owner, name);
    const value = replace(owner[name as never]);
    // A host may have frozen the owner.
    Reflect.defineProperty(owner, name, { value, writable: true, configurable: true });
    return () => (own ? Reflect.defineProperty(owner, name, own) : Reflect.deleteProperty(owner, name));
  });
  if (areOfModules) syncBuiltinESMExports();
  return () => {
    for (const undo of undoings.reverse()) undo();
    if (areOfModules) syncBuiltinESMExports();
  };
}

/** One of Node's modules, if something has loaded it. Code that has not loaded it cannot call it, and loading takes time. */
export function nodeModuleIfLoaded(name: string): object | undefined {
  const { moduleLoadList } = process as { moduleLoadList?: readonly string[] };
  return moduleLoadList?.includes(`NativeModule ${name}`) === false
    ? undefined
    : process.getBuiltinModule(name);
}

/** Runs code that is not the model's, such as a host of foreign code, with the traps off. */
export function runWithoutBuiltInGuards<T>(code: () => T): T {
  const { isOn } = builtInGuardSwitch;
  builtInGuardSwitch.isOn = false;
  try {
    return code();
  } finally {
    builtInGuardSwitch.isOn = isOn;
  }
}
