/** The global names of JavaScript that a proof knows. */

import { below } from "../logic/formulas.ts";
import { literal, ONE, type Term, ZERO } from "../logic/term.ts";
import { type BuiltInTable, functions, lookUp } from "../values/built-in.ts";
import { Callable, call } from "../values/callable.ts";
import { Compound } from "../values/compound.ts";
import { execution, hazard, noteTruthValue, refuse } from "../values/execution.ts";
import { isListed, List } from "../values/list.ts";
import {
  floor,
  INFINITY,
  isAtMost,
  isWhole,
  MINUS_INFINITY,
  maximum,
  minimum,
  negated,
  numberValue,
  round,
} from "../values/numbers.ts";
import { stringified, template } from "../values/printed.ts";
import { Fields } from "../values/record.ts";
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
import { collect, isArray, reduce } from "./array-methods.ts";
import { Holes, positions } from "./collections/holes.ts";
import { LocalMap } from "./collections/local-map.ts";
import { LocalSet } from "./collections/local-set.ts";
import { itemsOf, joined, mapped } from "./lists.ts";
import { field, onConstants, writeMember } from "./members.ts";
import { unary } from "./operators.ts";

/** A global object, of which a proof knows some functions. */
class Namespace extends Opaque {
  readonly #table: BuiltInTable;

  constructor(name: string, table: BuiltInTable) {
    super(name);
    this.#table = table;
  }

  override read(key: Term): Value {
    return lookUp(this.#table, key.literal);
  }
}

interface Statics {
  readonly functions?: BuiltInTable;
  readonly constants?: ReadonlyMap<unknown, number>;
  /** What it does without `new`. */
  readonly plain?: Callable | undefined;
}

/** A global class. */
class Constructor extends Callable {
  readonly arity: number;
  readonly name: string;
  readonly #statics: Statics;

  constructor(name: string, statics: Statics = {}) {
    super();
    this.arity = statics.plain?.arity ?? 0;
    this.name = name;
    this.#statics = statics;
  }

  call(_self: Value, given: List): Value {
    return (this.#statics.plain ?? refuse(`a proof cannot call ${this.name}`)).call(undefined, given);
  }

  override read(key: Term): Value {
    const { functions, constants } = this.#statics;
    if (constants?.has(key.literal)) return numberValue(constants.get(key.literal)!);
    if (functions !== undefined) return lookUp(functions, key.literal);
    return refuse(`a proof cannot read ${key.literal ?? "a computed field"} of ${this.name}`);
  }
}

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
    const length = integer(field(one.frozen(), "length"));
    // The real function reads indices that are not there. That is a mistake with parameters, or a record of the state.
    one.read(length);
    const all = positions(length);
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

/** `minimum` or `maximum`. Either side may be as rare as a branch. */
const choosing =
  (extreme: typeof minimum) =>
  (a: Value, b: Value): Value => {
    noteTruthValue(isAtMost(a, b), execution.place);
    return extreme(a, b);
  };

const MATH = functions("Math", {
  abs: ["number ...ignored", (value) => choosing(maximum)(value, negated(value))],
  ceil: ["number ...ignored", ceiling],
  floor: ["number ...ignored", floor],
  max: ["...number", (given: List) => reduce(given, choosing(maximum), MINUS_INFINITY)],
  min: ["...number", (given: List) => reduce(given, choosing(minimum), INFINITY)],
  round: ["number ...ignored", round],
  sign: [
    "number ...ignored",
    (value) => merge(isAtMost(value, ZERO), merge(isAtMost(ZERO, value), ZERO, literal(-1)), ONE),
  ],
  trunc: ["number ...ignored", (value) => merge(isAtMost(ZERO, value), floor(value), ceiling(value))],
});

const NUMBER = functions("Number", { isInteger: ["number ...ignored", isWhole] });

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
      const object = expecting(target, "an object", (one) => one instanceof Thing && one.type === "object");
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
        if (one instanceof Fields && one.onAbsence) refuse("a body cannot freeze its parameters");
        if (one instanceof Compound) return one.frozenByModel();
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
    (value, replacer, indent) => {
      if (replacer !== undefined && replacer !== null) refuse("a proof cannot follow a replacer");
      for (const given of [value, indent]) requirePrintable(given);
      return distribute(value, (one) => {
        if (["undefined", "function"].includes(typeOf(one))) return undefined;
        return indent === undefined ? stringified(one) : FILLED;
      });
    },
  ],
});

const CONSOLE = functions(
  "console",
  Object.fromEntries(
    ["debug", "error", "info", "log", "warn"].map((name) => [name, ["...value", requirePrintable]]),
  ),
);

const CONVERSIONS = functions("globalThis", {
  Boolean: ["value ...ignored", truth],
  String: ["value ...ignored", (value) => template([value])],
  Number: [
    "value ...ignored",
    (value) =>
      distribute(value, (one) =>
        kindOf(one) === "Name" ? onConstants("Number", [one], Number) : unary("+", one),
      ),
  ],
});

const NEW = functions("new", {
  Map: [
    "pairs?",
    (pairs) => {
      const entryOf = (pair: Value): Value => {
        const both = itemsOf(expecting(pair, "an array", (one) => one instanceof List));
        return LocalMap.entry(both.at(ZERO), both.at(ONE));
      };
      return new LocalMap(pairs === undefined ? List.of([]) : mapped(itemsOf(pairs), entryOf));
    },
  ],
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

const NUMBERS = new Map(
  (["MAX_SAFE_INTEGER", "MIN_SAFE_INTEGER", "NEGATIVE_INFINITY", "POSITIVE_INFINITY"] as const).map(
    (name) => [name, Number[name]],
  ),
);

const GLOBALS = new Map<string, Value>([
  ["undefined", undefined],
  ["Infinity", INFINITY],
  ...CONVERSIONS,
  ["Math", new Namespace("Math", MATH)],
  [
    "Number",
    new Constructor("Number", { functions: NUMBER, constants: NUMBERS, plain: CONVERSIONS.get("Number") }),
  ],
  ["Array", new Constructor("Array", { functions: ARRAY, plain: NEW.get("Array") })],
  ["Object", new Constructor("Object", { functions: OBJECT })],
  ["Map", new Constructor("Map")],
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
