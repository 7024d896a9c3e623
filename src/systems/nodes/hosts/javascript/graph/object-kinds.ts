/** Tells what the objects with a given prototype hold besides their properties. */

import { isAbsolute } from "node:path";
import { getOrCreate } from "../../../../../base/get-or-create.ts";
import {
  inspectV8Function,
  scriptContainingFunction,
} from "../../../../../search/explore/calls/own-inspector.ts";
import { unproxiedClassOf } from "../world/world.ts";
import {
  functionFingerprint,
  functionNameOf,
  functionSourceOf,
  hasNativeCodeBody,
  type PreexistingObjectNames,
} from "./constant-names.ts";
import { hasIntrospectionCode } from "./introspection.ts";

export interface PrototypeClassification {
  /** The name of the prototype, if that is the same object for all nodes. */
  readonly name: string | undefined;
  /** The classes in the chain of prototypes that have inserted code. */
  readonly classes: readonly object[];
  /** Whether another class in the chain has private fields. */
  readonly needsInspector: boolean;
  /** What such an object is, if its state cannot be read. */
  readonly opaque: string | undefined;
}

const NO_PROTOTYPE: PrototypeClassification = {
  name: "null",
  classes: [],
  needsInspector: false,
  opaque: undefined,
};

const READABLE =
  /^(Object|\w*Function|\w*Array|\w*Error|(Weak)?(Map|Set)|Date|RegExp|Promise|\w*ArrayBuffer|DataView|Number|String|Boolean|BigInt)$/;
/** Node cuts these off from their native prototypes. `AbortSignal.any` keeps its signals in the first. */
const OF_NODE = /^Safe(WeakRef|FinalizationRegistry)$/;
export const PRIVATE_FIELD_PATTERN = /\.#[\w$]/;

/** Whether the source of a class has private fields, and no inserted code that reads them. */
export const hasUnreadablePrivateFields = (source: string): boolean =>
  PRIVATE_FIELD_PATTERN.test(source) && !hasIntrospectionCode(source);

export class PrototypeClassifier {
  readonly #constants: PreexistingObjectNames;
  readonly #known = new Map<object, PrototypeClassification>();
  /** By the source of a class. */
  readonly #isInFile = new Map<string, boolean>();

  constructor(constants: PreexistingObjectNames) {
    this.#constants = constants;
  }

  of(prototype: object | null): PrototypeClassification {
    if (prototype === null) return NO_PROTOTYPE;
    const kind = this.#known.get(prototype) ?? this.#examine(prototype);
    if (kind.name !== undefined) this.#known.set(prototype, kind);
    return kind;
  }

  #examine(prototype: object): PrototypeClassification {
    const inherited = this.of(Object.getPrototypeOf(prototype));
    const own = (key: PropertyKey): unknown => Object.getOwnPropertyDescriptor(prototype, key)?.value;
    const owner = unproxiedClassOf(own("constructor"));
    if (typeof owner !== "function" || owner.prototype !== prototype) {
      // What `Iterator.from` returns has no tag.
      const next = own("next");
      const isIterator = typeof next === "function" && hasNativeCodeBody(functionSourceOf(next));
      const tag = String(own(Symbol.toStringTag) ?? (isIterator && "Iterator"));
      const opaque = /(Iterator|Generator|Helper)$/.test(tag) ? `a native object (${tag})` : inherited.opaque;
      return { ...inherited, name: this.#constants.nameOf(prototype), opaque };
    }
    const source = functionSourceOf(owner);
    const name = this.#constants.nameOf(owner);
    if (hasIntrospectionCode(source)) return { ...inherited, name, classes: [...inherited.classes, owner] };
    return {
      // Generated classes can have one text, to which their names then add something.
      name: name?.startsWith(functionFingerprint(owner)) ? name : functionFingerprint(owner),
      classes: inherited.classes,
      needsInspector: inherited.needsInspector || PRIVATE_FIELD_PATTERN.test(source),
      opaque: this.#whyOpaque(owner, source) ?? inherited.opaque,
    };
  }

  /** @param owner a class without inserted code */
  #whyOpaque(owner: object, source: string): string | undefined {
    const name = functionNameOf(owner);
    // An event holds the real time at which it was made.
    const isUnreadable = hasNativeCodeBody(source)
      ? !READABLE.test(name)
      : owner === Event || OF_NODE.test(name);
    if (isUnreadable) return `a native object (${name})`;
    if (this.#constants.nameOf(owner) !== undefined) return undefined;
    // protobufjs makes one for each type of message, and all have one text.
    if (name === "") return "a generated class without a name";
    // Node loads some of its own classes late. Any other was made by a node, whose variables its methods may capture.
    const isInFile = (): boolean =>
      isAbsolute(scriptContainingFunction(inspectV8Function(owner).start)?.file ?? "");
    return getOrCreate(this.#isInFile, source, isInFile)
      ? `a class that cannot be read (${name})`
      : undefined;
  }
}
