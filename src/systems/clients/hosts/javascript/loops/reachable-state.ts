/** Writes down all that some variables lead to, so that two moments in the life of one client can be compared. */

import { hash } from "node:crypto";
import { EventEmitter } from "node:events";
import { types } from "node:util";
import { getOrCreate } from "../../../../../base/get-or-create.ts";
import { functionSourceOf } from "../../../../nodes/hosts/javascript/graph/constant-names.ts";
import {
  closureSiteIn,
  readOrUninitialized,
} from "../../../../nodes/hosts/javascript/graph/introspection.ts";
import { capturedVariablesOf, visiblePartsOf } from "../../../../nodes/hosts/javascript/graph/module-walk.ts";
import { boundFunctionPartsOf } from "../../../../nodes/hosts/javascript/graph/notes.ts";
import { Timer } from "../../../../nodes/hosts/javascript/world/clock.ts";

const GENERATOR_KINDS = [function* () {}, async function* () {}].map(Object.getPrototypeOf);

/** Objects that hold nothing which a client could change: those of Node, of shared packages, and of the host. */
export const statelessObjects = new WeakSet<object>([
  Object.getPrototypeOf(async () => {}),
  ...GENERATOR_KINDS.flatMap((kind) => [kind, kind.prototype]),
  EventEmitter.prototype,
]);
/** The prototypes whose instances are known by their identity alone. The verdict assumes that of an SDK's objects. */
const opaqueKinds = new WeakSet<object>([Timer.prototype]);
const notedModules = new WeakSet<object>();

/** Counts a module, its exports and their members as stateless.  @returns the module */
export function noteSharedModule(module: unknown, { isSdk }: { readonly isSdk: boolean }): unknown {
  if (!isObject(module) || notedModules.has(module)) return module;
  notedModules.add(module);
  statelessObjects.add(module);
  for (const exported of membersOf(module, { callsGetters: module !== globalThis })) {
    statelessObjects.add(exported);
    for (const member of membersOf(exported, { callsGetters: false })) statelessObjects.add(member);
    const { prototype } = exported as { readonly prototype?: unknown };
    if (isSdk && typeof exported === "function" && isObject(prototype)) opaqueKinds.add(prototype);
  }
  return module;
}

function membersOf(owner: object, { callsGetters }: { readonly callsGetters: boolean }): object[] {
  const values = Object.values(Object.getOwnPropertyDescriptors(owner)).map(({ value, get, enumerable }) =>
    get && enumerable && callsGetters ? readOrUninitialized(() => get.call(owner)) : value,
  );
  return values.filter(isObject);
}

const isObject = (value: unknown): value is object => Object(value) === value;

/** A larger state is not compared. */
const MAX_OBJECTS = 50_000;

/**
 * Takes snapshots. The objects of the first one keep their identities, and stay part of all later ones: code elsewhere may hold them.
 * An object that is made later is known only by its contents.
 */
export class StateSnapshots {
  readonly #identities = new Map<unknown, number>();
  #old: readonly object[] | undefined;

  /** A digest of all that the roots lead to; `undefined` if some of that is hidden, as in a promise or a weak map. */
  take(roots: readonly unknown[]): string | undefined {
    const numbers = new Map((this.#old ?? []).map((object, number) => [object, number]));
    const nameOf = (value: unknown): string => {
      if (typeof value === "symbol" || (isObject(value) && isKnownByIdentity(value))) {
        const identity = getOrCreate(this.#identities, value, () => this.#identities.size);
        // Code that reads page after page often changes the input of a command, and sends the command again.
        const input: unknown = Object.getOwnPropertyDescriptor(value, "input")?.value;
        return input === undefined ? `@${identity}` : `@${identity}(${nameOf(input)})`;
      }
      if (isObject(value)) return `#${getOrCreate(numbers, value, () => numbers.size)}`;
      return typeof value === "string"
        ? JSON.stringify(value)
        : `${typeof value} ${Object.is(value, -0) ? "-0" : value}`;
    };
    const lines = [roots.map(nameOf).join()];
    for (const object of numbers.keys()) {
      const hidden = hiddenPartsOf(object);
      if (hidden === undefined || numbers.size > MAX_OBJECTS) return undefined;
      lines.push([Object.isExtensible(object), ...hidden, ...visiblePartsOf(object)].map(nameOf).join());
    }
    this.#old ??= [...numbers.keys()];
    return hash("sha256", lines.join("\n"));
  }
}

function isKnownByIdentity(object: object): boolean {
  if (statelessObjects.has(object)) return true;
  if (types.isProxy(object) || types.isNativeError(object)) return false;
  // A prototype that extends a class of an SDK has methods of the user's.
  return opaqueKinds.has(Object.getPrototypeOf(object)) && !Object.hasOwn(object, "constructor");
}

/** The instances of these have no state but their properties and entries. */
const OPEN_KINDS: readonly unknown[] = [
  null,
  ...[Object, Function, Array, Map, Set, Error, EventEmitter].map(({ prototype }) => prototype),
  ...GENERATOR_KINDS.map(({ prototype }) => prototype),
];

/** What an object holds beside its visible parts; `undefined` if that cannot be read. */
function hiddenPartsOf(object: object): unknown[] | undefined {
  if (types.isProxy(object)) return undefined;
  if (typeof object === "function") {
    if (boundFunctionPartsOf(object) !== undefined) return [];
    const site = closureSiteIn(functionSourceOf(object));
    return site && [site.id, ...capturedVariablesOf(object).map(([read]) => readOrUninitialized(read))];
  }
  if (types.isDate(object)) return [Date.prototype.getTime.call(object)];
  if (types.isRegExp(object) || object instanceof URL) return [String(object)];
  if (types.isGeneratorObject(object)) return undefined;
  if (types.isNativeError(object) || types.isTypedArray(object) || Object.hasOwn(object, "constructor"))
    return [];
  // Other prototypes on the way are walked in turn. Those of built-in objects have native functions, which count as hidden.
  let kind = Object.getPrototypeOf(object);
  while (!OPEN_KINDS.includes(kind) && !statelessObjects.has(kind) && !types.isProxy(kind))
    kind = Object.getPrototypeOf(kind);
  return OPEN_KINDS.includes(kind) ? [] : undefined;
}
