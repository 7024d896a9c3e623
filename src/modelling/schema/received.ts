/** The domains that action parameters range over: a type's values, the contents of a network or set, or computed values. */

import { requireNoExtraArguments } from "./arguments.ts";
import type { CodeTransform, Domain, DomainNumbering } from "./domain.ts";
import type { GeneratedCodeUnit } from "./drafts/code-unit.ts";
import { valueKindInWords } from "./drafts/errors.ts";
import type { BitPosition, PackedAddress } from "./drafts/layout.ts";
import { type AnySchemaType, MAX_SCALAR_DOMAIN_SIZE, type Scalar } from "./drafts/type.ts";
import { ChannelHeadsDomain, type Head } from "./heads.ts";
import type {
  AnyMessage,
  FifoChannelsType,
  Message,
  MessageBagsType,
  MessageSetsType,
  MessageTypes,
} from "./schema.ts";
import { MutableRecordType } from "./types/record.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType } from "./types/set.ts";
import type { Elements } from "./types/set-drafts.ts";
import { asScalar, NodeType } from "./types/values.ts";

/** All values of a type, in the order of their codes. */
class Values<V> implements Domain<V> {
  readonly within = undefined;
  readonly type: Scalar<V>;
  #choices: readonly V[] | undefined;

  constructor(type: Scalar<V>) {
    this.type = type;
  }

  loopSource(
    unit: GeneratedCodeUnit,
    _words: string,
    _address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string {
    const code = unit.fresh("code");
    return `for (let ${code} = 0; ${code} < ${this.type.size}; ${code}++) {
      ${body(code, this.type.decoderSource(unit, code))}
    }`;
  }

  choices(): readonly V[] {
    this.#choices ??= this.type.values();
    return this.#choices;
  }

  get numbering(): DomainNumbering<V> {
    return { count: this.type.size, value: (number) => this.type.decode(number) };
  }

  print(value: V): string {
    return this.type.print(value);
  }

  nodesIn(value: V): readonly string[] {
    return this.type instanceof NodeType ? [this.print(value)] : [];
  }
}

/** The elements of a set or bag in the state. */
class ElementsOf<V> implements Domain<V> {
  readonly within: MutableSetType<V, Elements<V>>;

  constructor(set: MutableSetType<V, Elements<V>>) {
    this.within = set;
  }

  get type(): Scalar<V> {
    return this.within.item;
  }

  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string {
    return this.within.loopSource(unit, words, address, (element) => {
      const code = unit.fresh("code");
      return `const ${code} = ${element}; ${body(code, this.within.item.decoderSource(unit, code))}`;
    });
  }

  choices(current: unknown): readonly V[] {
    const { item, isBag } = this.within;
    const elements = current as readonly V[];
    return isBag
      ? elements.filter((value, i) => i === 0 || item.compareValues(value, elements[i - 1]!) !== 0)
      : elements;
  }

  get numbering(): DomainNumbering<V> | undefined {
    const { item } = this.within;
    if (this.within.sparse !== undefined) return undefined;
    const bit = (address: PackedAddress, number: number): BitPosition => this.within.bitOf(address, number)!;
    return { count: item.size, value: (number) => item.decode(number), bit };
  }

  print(value: V): string {
    return this.within.item.print(value);
  }

  nodesIn(value: V): readonly string[] {
    return this.within.item instanceof NodeType ? [this.print(value)] : [];
  }
}

/** The values of another domain that pass a test on the state. */
export class FilteredDomain<D, V> implements Domain<V> {
  readonly isComputed = true;
  readonly #domain: Domain<V>;
  readonly #test: (state: D, value: V) => boolean;

  constructor(domain: Domain<V>, test: (state: D, value: V) => boolean) {
    this.#domain = domain;
    this.#test = (state, value) => {
      const passes: unknown = test(state, value);
      if (typeof passes !== "boolean")
        throw new TypeError(
          `the test of \`where\` answered ${valueKindInWords(passes)}: it answers true or false`,
        );
      return passes;
    };
  }

  get within(): AnySchemaType | undefined {
    return this.#domain.within;
  }

  get type(): Scalar<V> | undefined {
    return this.#domain.type;
  }

  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string {
    if ((this.type ?? this.within) === undefined) {
      // Such values may be parts of the state, which a body can replace. And their codes are positions in `choices`.
      const passing = new ComputedDomain((draft) => this.choices(undefined, draft), String);
      return passing.loopSource(unit, words, address, body);
    }
    return this.#domain.loopSource(unit, words, address, (code, value) => {
      const [kept, passes] = [unit.fresh("value"), unit.fresh("passes")];
      return `const ${kept} = ${value}, ${passes} = ${unit.bind(this.#test, "test")}(draft, ${kept});
        ${unit.unwritten(words)}
        if (${passes}) { ${body(code, kept)} }`;
    });
  }

  withCode(change: CodeTransform): Domain<V> {
    return new FilteredDomain(this.#domain.withCode?.(change) ?? this.#domain, change(this.#test));
  }

  choices(current: unknown, draft: unknown, shown = (value: V): V => value): readonly V[] {
    return this.#domain
      .choices(current, draft, shown)
      .filter((value) => this.#test(draft as D, shown(value)));
  }

  get numbering(): DomainNumbering<V> | undefined {
    const { numbering } = this.#domain;
    const passes = (draft: unknown, value: V): boolean =>
      numbering?.passes?.(draft, value) !== false && this.#test(draft as D, value);
    return numbering && { ...numbering, passes };
  }

  print(value: V): string {
    return this.#domain.print(value);
  }

  nodesIn(value: V): readonly string[] {
    return this.#domain.nodesIn(value);
  }
}

/** The values that a function computes from the state. */
export class ComputedDomain<D, V> implements Domain<V> {
  readonly isComputed = true;
  readonly within = undefined;
  readonly type = undefined;
  readonly numbering = undefined;
  readonly #choose: (state: D) => readonly V[];
  readonly print: (value: V) => string;

  constructor(choose: (state: D) => readonly V[], print: (value: V) => string) {
    this.#choose = (state) => {
      const values: unknown = choose(state);
      if (!Array.isArray(values)) throw new TypeError("the function given to `chosen` must return an array");
      return values as V[];
    };
    this.print = print;
  }

  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    _address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string {
    const [values, i] = [unit.fresh("values"), unit.fresh("i")];
    // Copy it: the result may be an array of the state, which a body can change or replace.
    const copied = unit.opensArrays || unit.replaced.isForeseen ? ".slice()" : "";
    return `const ${values} = ${unit.bind(this.#choose, "choose")}(draft)${copied};
      ${unit.unwritten(words)}
      for (let ${i} = 0; ${i} < ${values}.length; ${i}++) { ${body(i, `${values}[${i}]`)} }`;
  }

  withCode(change: CodeTransform): Domain<V> {
    return new ComputedDomain(change(this.#choose), this.print);
  }

  choices(_current: unknown, draft: unknown): readonly V[] {
    // Copy it: the result may be an array of the state, which a body can change.
    return this.#choose(draft as D).slice();
  }

  nodesIn(): readonly string[] {
    return [];
  }
}

/** Adapts a domain that sees only the part of the state at `path`. */
export class SubstateDomain<V> implements Domain<V> {
  readonly #domain: Domain<V>;
  readonly #path: readonly string[];

  constructor(domain: Domain<V>, path: readonly string[]) {
    this.#domain = domain;
    this.#path = path;
  }

  get within(): AnySchemaType | undefined {
    return this.#domain.within;
  }

  get type(): Scalar<V> | undefined {
    return this.#domain.type;
  }

  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string {
    const whole = unit.fresh("whole");
    const loop = this.#domain.loopSource(
      unit,
      words,
      address,
      (code, value) => `{ const draft = ${whole}; ${body(code, value)} }`,
    );
    const part = [whole, ...this.#path].join(".");
    return `{ const ${whole} = draft; { const draft = ${part}; ${loop} } }`;
  }

  choices(current: unknown, draft: unknown, shown?: (value: V) => V): readonly V[] {
    return this.#domain.choices(current, draftPartAtPath(draft, this.#path), shown);
  }

  get isComputed(): boolean | undefined {
    return this.#domain.isComputed;
  }

  get numbering(): DomainNumbering<V> | undefined {
    const { numbering } = this.#domain;
    const passes = (draft: unknown, value: V): boolean =>
      numbering?.passes?.(draftPartAtPath(draft, this.#path), value) !== false;
    return numbering && { ...numbering, passes };
  }

  print(value: V): string {
    return this.#domain.print(value);
  }

  nodesIn(value: V): readonly string[] {
    return this.#domain.nodesIn(value);
  }
}

/** The part of a draft at the end of `path`. */
export function draftPartAtPath(draft: unknown, path: readonly string[]): unknown {
  return path.reduce((whole, name) => (whole as { readonly [name: string]: unknown })[name], draft);
}

/** The messages of one type that can be received now: each that was ever sent, or each in flight in a bag. */
export function received<M extends MessageTypes, K extends keyof M & string>(
  network: MessageSetsType<M> | MessageBagsType<M>,
  type: K,
): Domain<Message<M, K>>;
/** The first message of each channel, as `{ from, to, message }`. Take it off with `s.links[from][to].shift()`. */
export function received<M extends MessageTypes>(links: FifoChannelsType<M>): Domain<Head<AnyMessage<M>>>;
export function received(network: unknown, type?: string, ...more: []): Domain<unknown> {
  requireNoExtraArguments(
    "received(network, type)",
    more,
    "write an action for each type, and filter by where(…)",
  );
  if (network instanceof MutableNestedArrayType) {
    if (type !== undefined) throw new TypeError("channels are received from whole: write received(links)");
    return new ChannelHeadsDomain(network as never) as unknown as Domain<unknown>;
  }
  if (!(network instanceof MutableRecordType))
    throw new TypeError("received takes the network itself, which is a field of the state");
  if (type === undefined)
    throw new TypeError(`received takes the type of the messages too: one of ${network.names.join(", ")}`);
  const place = network.fields.find(([name]) => name === type)?.[1];
  if (!(place instanceof MutableSetType)) throw new RangeError(`the network has no messages of type ${type}`);
  return new ElementsOf(place) as Domain<unknown>;
}

/** The elements of a set in the state. */
export function elementOf<V, D extends Elements<V>>(set: MutableSetType<V, D>, ...more: []): Domain<V> {
  if (!(set instanceof MutableSetType))
    throw new TypeError(
      "elementOf takes a set that is a field of the state: for other values, write chosen((s) => …)",
    );
  requireNoExtraArguments("elementOf(set)", more, "filter by where(…)");
  return new ElementsOf(set as unknown as MutableSetType<V, Elements<V>>);
}

/**
 * Converts a parameter's declaration to a domain. A type stands for all its values.
 * @throws TypeError naming `what`, if it is neither a domain nor a type
 */
export function asDomain(domain: Domain<unknown> | AnySchemaType, what = "a domain"): Domain<unknown> {
  if (typeof domain !== "object" || !("loopSource" in domain || "allocate" in domain))
    throw new TypeError(`${what} is no type and no domain: write range(…), node(…), received(…)`);
  return "loopSource" in domain && "choices" in domain ? domain : new Values(few(asScalar(domain)));
}

/** Returns `type`.  @throws RangeError if it has too many values to enumerate */
function few<V>(type: Scalar<V>): Scalar<V> {
  if (type.size <= MAX_SCALAR_DOMAIN_SIZE) return type;
  throw new RangeError(
    `${type.domain} has ${type.size} values, which are too many for a parameter: draw it from what is in the state, by received(), elementOf() or chosen()`,
  );
}
