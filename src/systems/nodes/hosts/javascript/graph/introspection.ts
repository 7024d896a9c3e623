/** Asks functions and classes for what they hide. `insert-introspection.ts` has inserted the code that answers. */

import { getOrCreate } from "../../../../../base/get-or-create.ts";
import { untrackedWeakMap } from "./notes.ts";

/** The global variable that the inserted code uses. */
export const INTROSPECTION_GLOBAL = "$muchado";

/** Reads a captured variable, and writes it if the code ever does. Reading throws before its declaration has run. */
export type CapturedVariableAccessor = readonly [read: () => unknown, write?: (value: unknown) => void];

/** The value of a variable or field that has not been initialized. */
export const UNINITIALIZED_VALUE = Symbol("unreadable");

export function readOrUninitialized(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return UNINITIALIZED_VALUE;
  }
}

/** The place of a function or class in the code. */
export interface ClosureSite {
  readonly id: string;
  readonly hasCaptures: boolean;
}

/** The comment that marks a site. It ends the source of a function, so `toString` reveals it. */
export const closureSiteComment = (id: string, hasCaptures: boolean): string =>
  `/*$${id}${hasCaptures ? "+" : ""}*/`;

const SITE = /\/\*\$(\w+:\d+)(\+?)\*\/\}$/;
const LONGEST_SITE = 40;

/** The site that the source of a function names; `undefined` for a function without inserted code. */
export function closureSiteIn(source: string): ClosureSite | undefined {
  const [, id, plus] = SITE.exec(source.slice(-LONGEST_SITE)) ?? [];
  return id === undefined ? undefined : { id, hasCaptures: plus === "+" };
}

/** Whether a source has inserted code. Its site alone does not tell, since a class that uses `eval` has none. */
export const hasIntrospectionCode = (source: string): boolean =>
  closureSiteIn(source) !== undefined || source.includes(INTROSPECTION_GLOBAL);

const INSERTED = /;if\(\$muchado\.isAsking\)return \$muchado\.tell\([^;]*;|\/\*\$\w+:\d+\+?\*\//g;

/** A message without the inserted code, which gets there because a bare `assert(…)` quotes the code that has run. */
export const stripIntrospectionCode = (message: string): string => message.replaceAll(INSERTED, "");

/** The calls of `import()` that have not settled. */
export const pendingImports = new Set<Promise<unknown>>();

/** The real `setImmediate` is saved here, because the host later replaces the global one. */
const realImmediate = setImmediate;
const nextImmediate = (): Promise<void> => new Promise((resolve) => realImmediate(resolve));

/** Resolves when no microtask, no tick and no `import()` is left. */
export async function drainMicrotasks(): Promise<void> {
  await nextImmediate();
  while (pendingImports.size > 0) await Promise.all(pendingImports).then(nextImmediate);
}

function trackImport(module: Promise<unknown>): Promise<unknown> {
  const forget = (): boolean => pendingImports.delete(settled);
  const settled = module.then(forget, forget);
  pendingImports.add(settled);
  // The host awaits another promise than the node gets, so that a rejection which the node ignores stays unhandled.
  return module.then();
}

/** The id of a file, and the variables of its top level that its functions use. */
type TopLevel = readonly [file: string, variables: readonly CapturedVariableAccessor[]];

/** A file that is not in the bundle, and its exports. Its variables need not lead to these. */
type Exported = readonly [file: string, exports: unknown];

/** The files that have loaded, and who is told of the next. */
export const loadedModules: {
  readonly loaded: TopLevel[];
  readonly exported: Exported[];
  /** The CommonJS files that have begun to load, and have not ended. */
  readonly loading: { readonly exports: unknown }[];
  beforeImport?: () => void;
  onLoad?: (...file: TopLevel) => void;
  onExport?: (exported: Exported) => void;
} = { loaded: [], exported: [], loading: [] };

export function noteExports(...exported: Exported): void {
  loadedModules.exported.push(exported);
  loadedModules.onExport?.(exported);
}

let told: readonly CapturedVariableAccessor[] | undefined;

/** Gives readers of the private fields that one class declares. */
type Stamp = (object: object) => readonly (() => unknown)[];

const stamps = untrackedWeakMap<Stamp[]>();

/** The stamps of an object, one for each class that gave it private fields. Such a class need not be among its prototypes. */
export const privateFieldBrandsOf = (object: object): readonly Stamp[] => stamps.get(object) ?? [];

const introspection = {
  stamp(object: object, stamp: Stamp): void {
    getOrCreate(stamps, object, () => []).push(stamp);
  },
  isAsking: false,
  tell(...accessors: CapturedVariableAccessor[]): void {
    told = accessors;
  },
  keep(file: string, ...variables: CapturedVariableAccessor[]): void {
    loadedModules.loaded.push([file, variables]);
    loadedModules.onLoad?.(file, variables);
  },
  noteExports,
  /** @returns what takes the result of `import()` */
  beginImport(): typeof trackImport {
    loadedModules.beforeImport?.();
    return trackImport;
  },
  captured: Symbol("captured"),
  fields: Symbol("fields"),
  staticFields: Symbol("staticFields"),
};

export function installIntrospection(): void {
  Object.defineProperty(globalThis, INTROSPECTION_GLOBAL, { value: introspection });
}

/** Whether a key is that of an inserted method. */
export const isIntrospectionKey = (key: PropertyKey): boolean =>
  key === introspection.captured || key === introspection.fields || key === introspection.staticFields;

/** An argument that fits every pattern of parameters, so that no default value is computed. */
const anything: object = new Proxy(
  {},
  { get: (_, key) => (key === Symbol.iterator ? () => ARGUMENTS.values() : anything) },
);
const ARGUMENTS = Array.from({ length: 16 }, () => anything);

/** The variables of a function or class whose site has captures. No code of its body runs. */
export function capturedVariableAccessors(closure: object): readonly CapturedVariableAccessor[] | undefined {
  if (Object.hasOwn(closure, introspection.captured)) return Reflect.get(closure, introspection.captured)();
  told = undefined;
  introspection.isAsking = true;
  try {
    // The body of a generator begins with `next`.
    Reflect.apply(closure as () => Partial<Iterator<unknown>> | undefined, undefined, ARGUMENTS)?.next?.();
  } catch {
    // A class, or parameters that cannot be bound: nothing is told.
  } finally {
    introspection.isAsking = false;
  }
  return told;
}

/** Reads the private fields that `owner`, a class, declares for an instance or for itself. */
export function privateFieldReaders(owner: object, object: object): readonly (() => unknown)[] {
  const key = owner === object ? introspection.staticFields : introspection.fields;
  return Object.hasOwn(owner, key) ? Reflect.get(owner, key)(object) : [];
}
