/**
 * Immutable values that notice a misspelt field: `message.frm` reads as `undefined`, with which guards and properties would go on
 * comparing. Where drafts are looked at closely, records and messages are shown as views that refuse such a name.
 */

import { type AnyType, Misread, noField } from "./drafts/type.ts";
import { typesIn } from "./parts.ts";
import { hasOptionalFields, isOneObject } from "./plain/one-object.ts";
import { RecordValueType } from "./types/record-values.ts";

/** Names that libraries ask any object for, to find out what it is. */
export const ASKED_BY_ALL: readonly string[] = [
  "toJSON",
  "then",
  "length",
  "size",
  "splice",
  "nodeType",
  "asymmetricMatch",
  "$$typeof",
];

export type Method = (...given: unknown[]) => unknown;

export class StrictValues {
  /** Names of fields of messages: who receives one of several types may ask for a field that only another one has. */
  readonly #ofMessages: ReadonlySet<string>;
  /** Equal values are one object, and so are their views. */
  readonly #views = new WeakMap<object, object>();

  constructor(root: AnyType) {
    const messages = typesIn(root).filter(
      (type) => type instanceof RecordValueType && type.tag !== undefined,
    );
    this.#ofMessages = new Set(
      messages.flatMap((type) => (type as RecordValueType<object>).fields.map(([name]) => name)),
    );
  }

  /** A view of a value of the state; anything else as it is. */
  of<V>(value: V): V {
    return typeof value === "object" && value !== null && isOneObject(value)
      ? (this.#viewOf(value) as V)
      : value;
  }

  /** The choice of an action, or a list, with views of all values that it has. */
  within<V>(value: V): V {
    if (typeof value !== "object" || value === null || isOneObject(value)) return this.of(value);
    return this.#copy(value, (part) => this.within(part)) as V;
  }

  /** A method of a part of the state, which answers with views and gives them to functions that it calls. */
  method(target: object, method: Method): Method {
    const show = (given: unknown): unknown =>
      typeof given === "function"
        ? (...shown: unknown[]) => given(...shown.map((value) => this.of(value)))
        : given;
    return (...given) => this.within(method.apply(target, given.map(show)));
  }

  /** @throws Misread unless `name` is a field of another message, and `value` one */
  #refuse(value: { readonly type?: unknown }, name: string): void {
    const isMessage = "type" in value;
    if (isMessage && this.#ofMessages.has(name)) return;
    const fields = Object.keys(value).filter((field) => !isMessage || field !== "type");
    throw new Misread(noField("", name, isMessage ? `message ${value.type}` : "the record", fields).message);
  }

  #handlerOf(value: object): ProxyHandler<object> {
    return {
      get: (target, name) => {
        if (
          typeof name === "string" &&
          !(name in target) &&
          !ASKED_BY_ALL.includes(name) &&
          !hasOptionalFields(value)
        )
          this.#refuse(target, name);
        return Reflect.get(target, name);
      },
      // What is kept as JSON is copied if it is a part of the state.
      has: (target, name) => name === "$path" || Reflect.has(target, name),
    };
  }

  #viewOf(value: object): object {
    const known = this.#views.get(value);
    if (known !== undefined) return known;
    const copy = Object.freeze(this.#copy(value, (part) => this.of(part)));
    const view = Array.isArray(copy) ? copy : new Proxy(copy, this.#handlerOf(value));
    this.#views.set(value, view);
    return view;
  }

  #copy(value: object, show: (part: unknown) => unknown): object {
    if ("$path" in value) return value;
    if (Array.isArray(value)) return value.map(show);
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, show(field)]));
  }
}

const known = new WeakMap<AnyType, StrictValues>();

/** The views of values in states of a type. */
export function strictValues(root: AnyType): StrictValues {
  const values = known.get(root) ?? new StrictValues(root);
  known.set(root, values);
  return values;
}
