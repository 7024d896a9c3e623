/** The global names of JavaScript that a proof knows. */

import { below } from "../logic/formulas.ts";
import { literal, type Term, ZERO } from "../logic/term.ts";
import { functions, instanceOf, lookUp, methods, type Table } from "../values/built-in.ts";
import { Callable, call } from "../values/callable.ts";
import { execution, hazard, noteExtent, refuse } from "../values/execution.ts";
import { isListed, List } from "../values/list.ts";
import { floor, INFINITY, isAtMost, MINUS_INFINITY, maximum, minimum, negated } from "../values/numbers.ts";
import { Compound, Fields } from "../values/record.ts";
import { interval } from "../values/segment.ts";
import { SingleUse } from "../values/single-use.ts";
import { concatenated, FILLED, requirePrintable } from "../values/texts.ts";
import {
  distribute,
  expecting,
  fixedText,
  integer,
  kindOf,
  merge,
  Opaque,
  Thing,
  truth,
  typeOf,
  type Value,
} from "../values/value.ts";
import { arrayMethod, collect, isArray, reduce } from "./array-methods.ts";
import { itemsOf, joined, mapped } from "./lists.ts";
import { LocalSet } from "./local-set.ts";
import { field, onConstants, writeMember } from "./members.ts";
import { unary } from "./operators.ts";

/** A global object, of which a proof knows some functions. */
class Namespace extends Opaque {
  readonly #table: Table;

  constructor(name: string, table: Table) {
    super(name);
    this.#table = table;
  }

  override read(key: Term): Value {
    return lookUp(this.#table, key.literal);
  }
}

/** A global class. */
class Constructor extends Callable {
  readonly arity = Infinity;
  readonly name: string;
  readonly #statics: Table | undefined;

  constructor(name: string, statics?: Table) {
    super();
    this.name = name;
    this.#statics = statics;
  }

  call(_self: Value, given: List): Value {
    return this.name === "Array" ? construct(this, given) : refuse(`a proof cannot call ${this.name}`);
  }

  override read(key: Term): Value {
    return this.#statics ? lookUp(this.#statics, key.literal) : super.read(key);
  }
}

function positions(length: Term): List {
  noteExtent(length);
  return new List(interval({ low: ZERO, high: length }));
}

/** `new Array(length)`. Most methods skip its holes. */
class Holes extends Opaque {
  readonly #length: Term;
  readonly #use = new SingleUse("a proof needs fill or keys right after new Array(…)");

  constructor(length: Term) {
    super("an array with holes");
    this.#length = length;
  }

  override read(key: Term): Value {
    return lookUp(OF_HOLES, key.literal);
  }

  override replaced(): never {
    return this.#use.refuse();
  }

  /** What is made of the result stands for this array from now on. */
  positions(): List {
    this.#use.take();
    return positions(this.#length);
  }
}

const OF_HOLES = methods("new Array(…)", instanceOf(Holes), {
  fill: ["value", (holes, value) => holes.positions().positioned(() => value)],
  keys: ["", (holes) => (arrayMethod("keys") as Callable).call(holes.positions(), List.of([]))],
});

const ceiling = (value: Value): Value => negated(floor(negated(value)));

function arrayFrom(source: Value, make?: Value): Value {
  return distribute(source, (one) => {
    if (isListed(one)) {
      const items = one.items();
      return make === undefined
        ? joined(items)
        : collect(items, make, (item, i) => List.of([call(make, item, i)]));
    }
    if (!(one instanceof Fields) || one.names.join() !== "length")
      refuse("a proof can follow Array.from only on what a loop can go through, and on { length }");
    const all = positions(integer(field(one, "length")));
    if (make === undefined) return mapped(all, () => undefined);
    return collect(all, undefined, (position) => List.of([call(make, undefined, position)]));
  });
}

function entriesOf(object: Value, make: (name: Term, value: Value) => Value): Value {
  execution.listings.push(execution.place);
  return distribute(
    expecting(object, "an object", (one) => one instanceof Thing),
    (one) => List.of((one as Thing).entries().map(([name, value]) => make(literal(name), value))),
  );
}

const MATH = functions("Math", {
  abs: ["number ...ignored", (value) => maximum(value, negated(value))],
  ceil: ["number ...ignored", ceiling],
  floor: ["number ...ignored", floor],
  max: ["...number", (given: List) => reduce(given, maximum, MINUS_INFINITY)],
  min: ["...number", (given: List) => reduce(given, minimum, INFINITY)],
  trunc: ["number ...ignored", (value) => merge(isAtMost(ZERO, value), floor(value), ceiling(value))],
});

const ARRAY = functions("Array", {
  from: [
    "items callback?",
    (source, make) => {
      const isFunction = make === undefined || make instanceof Callable;
      return isFunction
        ? arrayFrom(source, make)
        : refuse("a proof needs one function as the second argument");
    },
  ],
  isArray: ["value ...ignored", (value) => distribute(value, (one) => literal(isArray(one)))],
});

const OBJECT = functions("Object", {
  assign: [
    "object ...object",
    (target, sources: List) => {
      const object = expecting(target, "an object", (one) => one instanceof Thing);
      for (const source of sources.fixedItems())
        entriesOf(source, (name, value) => void writeMember(object, name, value));
      return object;
    },
  ],
  entries: ["object ...ignored", (object) => entriesOf(object, (name, value) => List.of([name, value]))],
  freeze: [
    "value ...ignored",
    (value) =>
      distribute(value, (one) => {
        if (one instanceof Compound) return one.frozen();
        return one instanceof Thing && !(one instanceof Callable)
          ? refuse(`a proof cannot freeze ${one.noun}`)
          : one;
      }),
  ],
  fromEntries: [
    "pairs",
    (pairs) => {
      const entries = itemsOf(pairs)
        .fixedItems()
        .map((pair) => itemsOf(expecting(pair, "an array", (one) => one instanceof List)).fixedItems());
      return new Fields(entries.map(([name, value]) => [fixedText(concatenated([name])), value]));
    },
  ],
  keys: ["object ...ignored", (object) => entriesOf(object, (name) => name)],
  values: ["object ...ignored", (object) => entriesOf(object, (_, value) => value)],
});

const JSON_FUNCTIONS = functions("JSON", {
  stringify: [
    "value nothing? number?",
    (value, replacer) => {
      if (replacer !== undefined && replacer !== null) refuse("a proof cannot follow a replacer");
      requirePrintable(value);
      return distribute(value, (one) =>
        ["undefined", "function"].includes(typeOf(one)) ? undefined : FILLED,
      );
    },
  ],
});

const CONSOLE = functions(
  "console",
  Object.fromEntries(
    ["debug", "error", "info", "log", "warn"].map((name) => [name, ["...ignored", () => {}]]),
  ),
);

const CONVERSIONS = functions("globalThis", {
  Boolean: ["value ...ignored", truth],
  String: ["value ...ignored", (value) => concatenated([value])],
  Number: [
    "value ...ignored",
    (value) =>
      distribute(value, (one) =>
        kindOf(one) === "Name" ? onConstants("Number", [one], Number) : unary("+", one),
      ),
  ],
});

const NEW = functions("new", {
  Set: ["items?", (items) => new LocalSet(items === undefined ? List.of([]) : joined(itemsOf(items)))],
  Array: [
    "number",
    (given) => {
      const length = integer(given);
      hazard("throws", below(length, ZERO), "the length of an array cannot be negative");
      return new Holes(length);
    },
  ],
});

const GLOBALS = new Map<string, Value>([
  ["undefined", undefined],
  ["Infinity", INFINITY],
  ...CONVERSIONS,
  ["Math", new Namespace("Math", MATH)],
  ["Array", new Constructor("Array", ARRAY)],
  ["Object", new Constructor("Object", OBJECT)],
  ["Set", new Constructor("Set")],
  ["JSON", new Namespace("JSON", JSON_FUNCTIONS)],
  ["console", new Namespace("console", CONSOLE)],
]);

export function globalNamed(name: string): Value {
  if (!GLOBALS.has(name))
    refuse(`a proof cannot follow ${name}; of the global names it knows ${[...GLOBALS.keys()].join(", ")}`);
  return GLOBALS.get(name);
}

export const refuseNew = (name: string): never =>
  refuse(`a proof cannot follow new ${name}: use an array with filter, some or every, or a plain object`);

/** `new callee(...given)` */
export function construct(callee: Value, given: List): Value {
  const name = callee instanceof Constructor ? callee.name : "on a class of the model";
  return (NEW.get(name) ?? refuseNew(name)).call(undefined, given);
}
