import { literal, type Term, ZERO } from "../logic/term.ts";
import { call, Native, native } from "../values/callable.ts";
import { refuse } from "../values/execution.ts";
import { isListed, List } from "../values/list.ts";
import { floor, INFINITY, isAtMost, MINUS_INFINITY, maximum, minimum, negated } from "../values/numbers.ts";
import { Fields } from "../values/record.ts";
import { interval } from "../values/segment.ts";
import { concatenated, SOME_TEXT } from "../values/texts.ts";
import {
  distribute,
  expecting,
  fixedText,
  integer,
  kindOf,
  merge,
  Thing,
  truth,
  type Value,
} from "../values/value.ts";
import { itemsOf, mapped, reduce } from "./array-methods.ts";
import { LocalSet } from "./local-set.ts";
import { field, onConstants, writeMember } from "./members.ts";
import { unary } from "./operators.ts";

/** A global object, of which a proof knows some fields. */
class Namespace extends Thing {
  readonly noun: string;
  readonly #members: { readonly [name: string]: Value };

  constructor(name: string, members: { readonly [name: string]: Value }) {
    super();
    this.noun = name;
    this.#members = members;
  }

  override read(key: Term): Value {
    if (Object.hasOwn(this.#members, String(key.literal))) return this.#members[String(key.literal)];
    return refuse(
      `a proof cannot follow ${this.noun}.${key.literal}; it knows ${Object.keys(this.#members).join(", ")}`,
    );
  }
}

/** A global function with fields. */
class Constructor extends Native {
  readonly #fields: Namespace;

  constructor(name: string, members: { readonly [name: string]: Value }) {
    super((given) => construct(name, given.fixedItems()));
    this.#fields = new Namespace(name, members);
  }

  override read(key: Term): Value {
    return this.#fields.read(key);
  }
}

const ceiling = (value: Value): Value => negated(floor(negated(value)));

function arrayFrom(source: Value, make?: Value): Value {
  return distribute(source, (one) => {
    if (isListed(one))
      return make === undefined ? new List(one.items().segments) : call(field(one.items(), "map"), make);
    const positions = new List(interval({ low: ZERO, high: integer(field(one, "length")) }));
    return mapped(positions, (position) =>
      make === undefined ? undefined : call(make, undefined, position),
    );
  });
}

const entriesOf = (object: Value, make: (name: Term, value: Value) => Value): Value =>
  distribute(
    expecting(object, "an object", (one) => one instanceof Thing),
    (one) => List.of((one as Thing).entries().map(([name, value]) => make(literal(name), value))),
  );

const ignored = native(() => undefined);

const NAMESPACES: { readonly [name: string]: { readonly [name: string]: Value } } = {
  Math: {
    abs: native((value) => maximum(value, negated(value))),
    ceil: native(ceiling),
    floor: native(floor),
    max: new Native((given) => reduce(given, native(maximum), MINUS_INFINITY)),
    min: new Native((given) => reduce(given, native(minimum), INFINITY)),
    trunc: native((value) => merge(isAtMost(ZERO, value), floor(value), ceiling(value))),
  },
  Array: {
    from: native(arrayFrom),
    isArray: native((value) =>
      distribute(value, (one) =>
        isListed(one) && !(one instanceof List)
          ? refuse(`a proof cannot tell whether ${one.noun} is an array`)
          : literal(one instanceof List),
      ),
    ),
  },
  Object: {
    assign: native((target, ...sources) => {
      for (const source of sources) entriesOf(source, (name, value) => void writeMember(target, name, value));
      return target;
    }),
    entries: native((object) => entriesOf(object, (name, value) => List.of([name, value]))),
    freeze: native((object) =>
      object instanceof Fields || object instanceof List ? object.frozen() : object,
    ),
    fromEntries: native((pairs) => {
      const entries = itemsOf(pairs)
        .fixedItems()
        .map((pair) => itemsOf(pair).fixedItems());
      return new Fields(entries.map(([name, value]) => [fixedText(concatenated([name])), value]));
    }),
    keys: native((object) => entriesOf(object, (name) => name)),
    values: native((object) => entriesOf(object, (_, value) => value)),
  },
  JSON: { stringify: native(() => SOME_TEXT) },
  console: { debug: ignored, error: ignored, info: ignored, log: ignored, warn: ignored },
};

const GLOBALS = new Map<string, Value>([
  ["undefined", undefined],
  ["Infinity", INFINITY],
  ["Boolean", native(truth)],
  ["String", native((value) => concatenated([value]))],
  [
    "Number",
    native((value) =>
      distribute(value, (one) =>
        kindOf(one) === "Name" ? onConstants("Number", [one], Number) : unary("+", one),
      ),
    ),
  ],
  ...Object.entries(NAMESPACES).map(
    ([name, members]) =>
      [name, new (["Array", "Object"].includes(name) ? Constructor : Namespace)(name, members)] as const,
  ),
]);

export function globalNamed(name: string): Value {
  if (!GLOBALS.has(name))
    refuse(`a proof cannot follow ${name}; of the global names it knows ${[...GLOBALS.keys()].join(", ")}`);
  return GLOBALS.get(name);
}

/** `new name(...given)` */
export function construct(name: string, [first, ...more]: readonly Value[]): Value {
  if (name === "Set")
    return new LocalSet(first === undefined ? List.of([]) : new List(itemsOf(first).segments));
  if (name !== "Array" || more.length > 0)
    refuse(`a proof cannot follow new ${name}: use an array with filter, some or every, or a plain object`);
  const blanks = arrayFrom(Fields.of({ length: integer(first) }));
  // Most methods skip the holes of such an array.
  return new Namespace("new Array(…)", { fill: field(blanks, "fill"), keys: field(blanks, "keys") });
}
