/** Tells what the objects with a given prototype hold besides their properties. */

import { originalOf } from "../world/world.ts";
import { type Constants, nameOf, sourceOf, textName } from "./constants.ts";
import { hasInsertions } from "./probe.ts";

export interface Kind {
  /** The name of the prototype, if that is the same object for all nodes. */
  readonly name: string | undefined;
  /** The classes in the chain of prototypes that have inserted code. */
  readonly classes: readonly object[];
  /** Whether another class in the chain has private fields. */
  readonly needsInspector: boolean;
  /** The native class in the chain whose state cannot be read, if any. */
  readonly opaque: string | undefined;
}

const NO_PROTOTYPE: Kind = { name: "null", classes: [], needsInspector: false, opaque: undefined };

const READABLE =
  /^(Object|\w*Function|\w*Array|\w*Error|(Weak)?(Map|Set)|Date|RegExp|Promise|\w*ArrayBuffer|DataView|Number|String|Boolean|BigInt)$/;
export const PRIVATE_FIELD = /\.#[\w$]/;

/** Whether the source of a class has private fields, and no inserted code that reads them. */
export const hidesPrivates = (source: string): boolean =>
  PRIVATE_FIELD.test(source) && !hasInsertions(source);

const isNative = (source: string): boolean => source.endsWith("{ [native code] }");

export class Kinds {
  readonly #constants: Constants;
  readonly #known = new Map<object, Kind>();

  constructor(constants: Constants) {
    this.#constants = constants;
  }

  of(prototype: object | null): Kind {
    if (prototype === null) return NO_PROTOTYPE;
    const kind = this.#known.get(prototype) ?? this.#examine(prototype);
    if (kind.name !== undefined) this.#known.set(prototype, kind);
    return kind;
  }

  #examine(prototype: object): Kind {
    const inherited = this.of(Object.getPrototypeOf(prototype));
    const own = (key: PropertyKey): unknown => Object.getOwnPropertyDescriptor(prototype, key)?.value;
    const owner = originalOf(own("constructor"));
    if (typeof owner !== "function" || owner.prototype !== prototype) {
      // What `Iterator.from` returns has no tag.
      const next = own("next");
      const isIterator = typeof next === "function" && isNative(sourceOf(next));
      const tag = String(own(Symbol.toStringTag) ?? (isIterator && "Iterator"));
      const opaque = /(Iterator|Generator|Helper)$/.test(tag) ? tag : inherited.opaque;
      return { ...inherited, name: this.#constants.nameOf(prototype), opaque };
    }
    const source = sourceOf(owner);
    const name = this.#constants.nameOf(owner);
    if (hasInsertions(source)) return { ...inherited, name, classes: [...inherited.classes, owner] };
    // An event holds the real time at which it was made.
    const isOpaque = owner === Event || (isNative(source) && !READABLE.test(nameOf(owner)));
    return {
      // Generated classes can have one text, to which their names then add something.
      name: name?.startsWith(textName(owner)) ? name : textName(owner),
      classes: inherited.classes,
      needsInspector: inherited.needsInspector || PRIVATE_FIELD.test(source),
      opaque: isOpaque ? nameOf(owner) : inherited.opaque,
    };
  }
}
