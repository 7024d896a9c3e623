/** The global names of JavaScript that a proof knows. */

import { lessThan } from "../logic/formulas.ts";
import { literal, ONE, type Term, ZERO } from "../logic/term.ts";
import { type BuiltInTable, builtInFunctions, lookUpBuiltIn } from "../values/built-in.ts";
import { callSymbolicFunction, SymbolicFunction } from "../values/callable.ts";
import { SymbolicCompound } from "../values/compound.ts";
import {
  noteBooleanValueBranches,
  noteHazard,
  refuseToProve,
  symbolicExecution,
} from "../values/execution.ts";
import { isIterableObject, SymbolicArray } from "../values/list.ts";
import {
  floorNumber,
  INFINITY,
  isAtMost,
  isIntegerValue,
  MINUS_INFINITY,
  maxOfNumbers,
  minOfNumbers,
  negateNumber,
  numberValue,
  roundNumber,
} from "../values/numbers.ts";
import { stringifyValue, templateLiteralValue } from "../values/printed.ts";
import { SymbolicRecord } from "../values/record.ts";
import { concatenateAsString, NON_EMPTY_OPAQUE_TEXT, requirePrintable } from "../values/texts.ts";
import {
  integerTermOf,
  isTruthy,
  javaScriptTypeOf,
  mapUnionCases,
  mergeValuesByCondition,
  narrowToExpectedCases,
  OpaqueValue,
  requireConstantString,
  SymbolicObject,
  type Value,
  valueKindOf,
} from "../values/value.ts";
import { flatMapArray, isArray, reduceArray } from "./array-methods.ts";
import { SymbolicSparseArray, symbolicIndexRange } from "./collections/holes.ts";
import { SymbolicLocalMap } from "./collections/local-map.ts";
import { SymbolicLocalSet } from "./collections/local-set.ts";
import { concatLists, mapList, symbolicItemsOf } from "./lists.ts";
import { applyToEnumeratedValues, readNamedMember, writeMember } from "./members.ts";
import { applyUnaryOperator } from "./operators.ts";

/** A global object, of which a proof knows some functions. */
class Namespace extends OpaqueValue {
  readonly #table: BuiltInTable;

  constructor(name: string, table: BuiltInTable) {
    super(name);
    this.#table = table;
  }

  override read(key: Term): Value {
    return lookUpBuiltIn(this.#table, key.literal);
  }
}

interface Statics {
  readonly functions?: BuiltInTable;
  readonly constants?: ReadonlyMap<unknown, number>;
  /** What it does without `new`. */
  readonly plain?: SymbolicFunction | undefined;
}

/** A global class. */
class Constructor extends SymbolicFunction {
  readonly arity: number;
  readonly name: string;
  readonly #statics: Statics;

  constructor(name: string, statics: Statics = {}) {
    super();
    this.arity = statics.plain?.arity ?? 0;
    this.name = name;
    this.#statics = statics;
  }

  call(_self: Value, given: SymbolicArray): Value {
    return (this.#statics.plain ?? refuseToProve(`a proof cannot call ${this.name}`)).call(undefined, given);
  }

  override read(key: Term): Value {
    const { functions, constants } = this.#statics;
    if (constants?.has(key.literal)) return numberValue(constants.get(key.literal)!);
    if (functions !== undefined) return lookUpBuiltIn(functions, key.literal);
    return refuseToProve(`a proof cannot read ${key.literal ?? "a computed field"} of ${this.name}`);
  }
}

const ceiling = (value: Value): Value => negateNumber(floorNumber(negateNumber(value)));

function arrayFrom(source: Value, make?: Value): Value {
  return mapUnionCases(source, (one) => {
    if (isIterableObject(one)) {
      const items = one.items();
      return make === undefined
        ? concatLists(items)
        : flatMapArray(items, make, (item, i) => SymbolicArray.of([callSymbolicFunction(make, item, i)]));
    }
    if (!(one instanceof SymbolicRecord) || one.names.join() !== "length")
      refuseToProve("a proof can follow Array.from only on what a loop can go through, and on { length }");
    const length = integerTermOf(readNamedMember(one.frozen(), "length"));
    // The real function reads indices that are not there. That is a mistake with parameters, or a record of the state.
    one.read(length);
    const all = symbolicIndexRange(length);
    if (make === undefined) return mapList(all, () => undefined);
    return flatMapArray(all, undefined, (position) =>
      SymbolicArray.of([callSymbolicFunction(make, undefined, position)]),
    );
  });
}

function entriesOf(object: Value, make: (name: Term, value: Value) => Value): Value {
  symbolicExecution.listings.push(symbolicExecution.place);
  return mapUnionCases(
    narrowToExpectedCases(object, "an object", (one) => one instanceof SymbolicObject),
    (one) =>
      SymbolicArray.of((one as SymbolicObject).entries().map(([name, value]) => make(literal(name), value))),
  );
}

/** `minimum` or `maximum`. Either side may be as rare as a branch. */
const choosing =
  (extreme: typeof minOfNumbers) =>
  (a: Value, b: Value): Value => {
    noteBooleanValueBranches(isAtMost(a, b), symbolicExecution.place);
    return extreme(a, b);
  };

const MATH = builtInFunctions("Math", {
  abs: ["number ...ignored", (value) => choosing(maxOfNumbers)(value, negateNumber(value))],
  ceil: ["number ...ignored", ceiling],
  floor: ["number ...ignored", floorNumber],
  max: ["...number", (given: SymbolicArray) => reduceArray(given, choosing(maxOfNumbers), MINUS_INFINITY)],
  min: ["...number", (given: SymbolicArray) => reduceArray(given, choosing(minOfNumbers), INFINITY)],
  round: ["number ...ignored", roundNumber],
  sign: [
    "number ...ignored",
    (value) =>
      mergeValuesByCondition(
        isAtMost(value, ZERO),
        mergeValuesByCondition(isAtMost(ZERO, value), ZERO, literal(-1)),
        ONE,
      ),
  ],
  trunc: [
    "number ...ignored",
    (value) => mergeValuesByCondition(isAtMost(ZERO, value), floorNumber(value), ceiling(value)),
  ],
});

const NUMBER = builtInFunctions("Number", { isInteger: ["number ...ignored", isIntegerValue] });

const ARRAY = builtInFunctions("Array", {
  from: [
    "items callback?",
    (source, make) => {
      const isFunction = make === undefined || make instanceof SymbolicFunction;
      return isFunction
        ? arrayFrom(source, make)
        : refuseToProve("a proof needs one function as the second argument");
    },
  ],
  isArray: ["value ...ignored", (value) => mapUnionCases(value, (one) => literal(isArray(one)))],
});

const OBJECT = builtInFunctions("Object", {
  assign: [
    "object ...object",
    (target, sources: SymbolicArray) => {
      const object = narrowToExpectedCases(
        target,
        "an object",
        (one) => one instanceof SymbolicObject && one.type === "object",
      );
      for (const source of sources.fixedItems())
        entriesOf(source, (name, value) => void writeMember(object, name, value));
      return object;
    },
  ],
  entries: [
    "object ...ignored",
    (object) => entriesOf(object, (name, value) => SymbolicArray.of([name, value])),
  ],
  freeze: [
    "value ...ignored",
    (value) =>
      mapUnionCases(value, (one) => {
        if (one instanceof SymbolicRecord && one.onAbsence)
          refuseToProve("a body cannot freeze its parameters");
        if (one instanceof SymbolicCompound) return one.frozenByModel();
        return one instanceof SymbolicObject && !(one instanceof SymbolicFunction)
          ? refuseToProve(`a proof cannot freeze ${one.noun}`)
          : one;
      }),
  ],
  fromEntries: [
    "pairs",
    (pairs) => {
      const entries = symbolicItemsOf(pairs)
        .fixedItems()
        .map((pair) =>
          symbolicItemsOf(
            narrowToExpectedCases(pair, "an array", (one) => one instanceof SymbolicArray),
          ).fixedItems(),
        );
      return new SymbolicRecord(
        entries.map(([name, value]) => [requireConstantString(concatenateAsString([name])), value]),
      );
    },
  ],
  keys: ["object ...ignored", (object) => entriesOf(object, (name) => name)],
  values: ["object ...ignored", (object) => entriesOf(object, (_, value) => value)],
});

const JSON_FUNCTIONS = builtInFunctions("JSON", {
  stringify: [
    "value nothing? number?",
    (value, replacer, indent) => {
      if (replacer !== undefined && replacer !== null) refuseToProve("a proof cannot follow a replacer");
      for (const given of [value, indent]) requirePrintable(given);
      return mapUnionCases(value, (one) => {
        if (["undefined", "function"].includes(javaScriptTypeOf(one))) return undefined;
        return indent === undefined ? stringifyValue(one) : NON_EMPTY_OPAQUE_TEXT;
      });
    },
  ],
});

const CONSOLE = builtInFunctions(
  "console",
  Object.fromEntries(
    ["debug", "error", "info", "log", "warn"].map((name) => [name, ["...value", requirePrintable]]),
  ),
);

const CONVERSIONS = builtInFunctions("globalThis", {
  Boolean: ["value ...ignored", isTruthy],
  String: ["value ...ignored", (value) => templateLiteralValue([value])],
  Number: [
    "value ...ignored",
    (value) =>
      mapUnionCases(value, (one) =>
        valueKindOf(one) === "Name"
          ? applyToEnumeratedValues("Number", [one], Number)
          : applyUnaryOperator("+", one),
      ),
  ],
});

const NEW = builtInFunctions("new", {
  Map: [
    "pairs?",
    (pairs) => {
      const entryOf = (pair: Value): Value => {
        const both = symbolicItemsOf(
          narrowToExpectedCases(pair, "an array", (one) => one instanceof SymbolicArray),
        );
        return SymbolicLocalMap.entry(both.at(ZERO), both.at(ONE));
      };
      return new SymbolicLocalMap(
        pairs === undefined ? SymbolicArray.of([]) : mapList(symbolicItemsOf(pairs), entryOf),
      );
    },
  ],
  Set: [
    "items?",
    (items) =>
      new SymbolicLocalSet(items === undefined ? SymbolicArray.of([]) : concatLists(symbolicItemsOf(items))),
  ],
  Array: [
    "number",
    (given) => {
      const length = integerTermOf(given);
      noteHazard("throws", lessThan(length, ZERO), "the length of an array cannot be negative");
      return new SymbolicSparseArray(length);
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

export function symbolicGlobalNamed(name: string): Value {
  if (!GLOBALS.has(name))
    refuseToProve(
      `a proof cannot follow ${name}; of the global names it knows ${[...GLOBALS.keys()].join(", ")}`,
    );
  return GLOBALS.get(name);
}

export const refuseNewExpression = (name: string): never =>
  refuseToProve(
    `a proof cannot follow new ${name}: use an array with filter, some or every, or a plain object`,
  );

/** `new callee(...given)` */
export function evaluateNewExpression(callee: Value, given: SymbolicArray): Value {
  const name = callee instanceof Constructor ? callee.name : "on a class of the model";
  return (NEW.get(name) ?? refuseNewExpression(name)).call(undefined, given);
}
