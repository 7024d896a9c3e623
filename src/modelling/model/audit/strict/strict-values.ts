/**
 * Strict views of immutable values. They refuse a misspelt field such as `message.frm`, which would read as `undefined`, and
 * a write, which sloppy-mode code would lose without an error.
 */

import { noSuchFieldError, StateMisuse } from "../../../schema/drafts/errors.ts";
import type { AnySchemaType } from "../../../schema/drafts/type.ts";
import { isNameProbedByLibraries } from "../../../schema/drafts/unknown-names.ts";
import { typesIn } from "../../../schema/parts.ts";
import { hasOptionalFields, isHashConsed } from "../../../schema/plain/hash-consing.ts";
import { RecordValueType } from "../../../schema/types/record-values.ts";
import type { DraftObserver } from "./draft-observer.ts";

export type AnyMethod = (...given: unknown[]) => unknown;

/** The one view of each value, and the value of each view. */
interface Views {
  readonly views: WeakMap<object, object>;
  /** Names of fields of messages: code that receives several types may ask for a field that only another one has. */
  readonly ofMessages: ReadonlySet<string>;
}

const viewsByRoot = new WeakMap<AnySchemaType, Views>();
const shownBy = new WeakMap<object, object>();

/** The value that `view` shows; anything else as it is. */
export const unwrapStrictView = (view: object): object => shownBy.get(view) ?? view;

function viewsOf(root: AnySchemaType): Views {
  const known = viewsByRoot.get(root);
  if (known !== undefined) return known;
  const names = typesIn(root).flatMap((type) =>
    type instanceof RecordValueType && type.tag !== undefined ? type.fields.map(([name]) => name) : [],
  );
  const views = { views: new WeakMap<object, object>(), ofMessages: new Set(names) };
  viewsByRoot.set(root, views);
  return views;
}

/** The observer of the code that runs now. Views outlive it, since equal values must stay one object. */
let current: StrictValueViews | undefined;

export class StrictValueViews {
  readonly #shared: Views;
  readonly #observer: DraftObserver;

  constructor(root: AnySchemaType, observer: DraftObserver = {}) {
    this.#shared = viewsOf(root);
    this.#observer = observer;
  }

  /** A view of a value of the state; anything else as it is. */
  of<V>(value: V): V {
    if (typeof value !== "object" || value === null || !isHashConsed(value)) return value;
    current = this;
    const view = this.#viewOf(value);
    return (this.#observer.value?.(view, value) ?? view) as V;
  }

  /** A list or an object, with views of all values in it. */
  within<V>(value: V): V {
    if (typeof value !== "object" || value === null || isHashConsed(value)) return this.of(value);
    if ("$path" in value) return this.of(unwrapStrictView(value) as V);
    if (Array.isArray(value)) return value.map((part) => this.within(part)) as V;
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, this.within(part)])) as V;
  }

  /**
   * Wraps a method of a part of the state, so that it returns views and passes views to its callbacks.
   * @param written the path of the part, if the method changes it
   */
  method(target: object, method: AnyMethod, written: string | undefined): AnyMethod {
    const show = (given: unknown): unknown =>
      typeof given === "function"
        ? (...shown: unknown[]) => given(...shown.map((value) => this.of(value)))
        : given;
    return (...given) => {
      if (written !== undefined) this.#observer.writing?.(written);
      const answer = this.within(method.apply(target, given.map(show)));
      if (written !== undefined) for (const value of given) this.#observer.stored?.(value, written);
      return answer;
    };
  }

  #viewOf(value: object): object {
    const known = this.#shared.views.get(value);
    if (known !== undefined) return known;
    // A proxy of the frozen value itself could not show views of its parts.
    const view = new Proxy(Array.isArray(value) ? [...value] : { ...value }, {
      get: (target, name) => {
        if (Array.isArray(target)) current!.#observer.asking?.(target, name);
        if (typeof name === "string" && !(name in target)) this.#requireOptional(value, name);
        return current!.of(target[name as never]);
      },
      // A JSON field copies a value that has `$path`, like any part of the state.
      has: (target, name) => name === "$path" || name in target,
      ownKeys(target) {
        current!.#observer.enumerating?.(undefined);
        return Reflect.ownKeys(target);
      },
      set: (_, name) => immutable(value, name),
      deleteProperty: (_, name) => immutable(value, name),
      defineProperty: (_, name) => immutable(value, name),
      // Freezing it again changes nothing, but would break this view.
      preventExtensions() {
        throw new Error("a view cannot be frozen");
      },
    });
    this.#shared.views.set(value, view);
    shownBy.set(view, value);
    return view;
  }

  /** @throws Misread unless code may legitimately read `name`, which `value` lacks */
  #requireOptional(value: object, name: string): void {
    if (Array.isArray(value)) {
      if (isNameProbedByLibraries(name) || /^(\d|NaN$|null$|undefined$)/.test(name)) return;
      throw new StateMisuse(
        `${name} is not a field of a sequence or subset, which is an array: it has length and the methods of arrays`,
      );
    }
    // A map from the `values()` of a type finds no name for a view.
    if (name === "undefined" || isNameProbedByLibraries(name) || hasOptionalFields(value)) return;
    const isMessage = "type" in value;
    if (isMessage && this.#shared.ofMessages.has(name)) return;
    const fields = Object.keys(value).filter((field) => !isMessage || field !== "type");
    throw noSuchFieldError("", name, isMessage ? `message ${value.type}` : "the record", fields);
  }
}

function immutable(value: object, name: string | symbol): never {
  throw new StateMisuse(
    Array.isArray(value)
      ? "a sequence or subset cannot be changed: assign a new one, such as [...old, x], or declare a list"
      : `${String(name)} belongs to a value, which cannot be changed: assign a new one, such as { ...old, ${String(name)}: x }`,
  );
}
