import { lessThan, not } from "../logic/formulas.ts";
import type { IntegerSpan } from "../logic/sizes.ts";
import { minus, plusConstant } from "../logic/sums.ts";
import type { Term } from "../logic/term.ts";
import { builtInMethods, instanceReceiverGuard, lookUpBuiltIn } from "../values/built-in.ts";
import { noteHazard, noteWorkSizeWatchpoint, refuseToProve, symbolicExecution } from "../values/execution.ts";
import { UncopyableObject } from "../values/journal.ts";
import { SymbolicRecord } from "../values/record.ts";
import { ANY_OPAQUE_TEXT } from "../values/texts.ts";
import { requireConstantValue, resolveDraftsToValues, type Value } from "../values/value.ts";
import { allValuesOfType, rangeScalarType, recordScalarType, type SymbolicScalarType } from "./scalars.ts";

/** The indices of an array. */
export interface IndexRange {
  readonly span: IntegerSpan;
  readonly isNode: boolean;
}

export type SymbolicTypeStructure =
  | { readonly kind: "value"; readonly scalar: SymbolicScalarType; readonly index?: IndexRange }
  | {
      readonly kind: "record";
      readonly fields: ReadonlyMap<string, SymbolicType>;
      readonly volatile: ReadonlySet<string>;
    }
  | { readonly kind: "array"; readonly index: IndexRange; readonly element: SymbolicType }
  | {
      readonly kind: "set";
      readonly scalar: SymbolicScalarType;
      readonly isBag: boolean;
      readonly capacity: Value;
      readonly fields?: ReadonlyMap<string, SymbolicScalarType> | undefined;
    }
  /** Its scalar is a sequence. */
  | { readonly kind: "list"; readonly scalar: SymbolicScalarType }
  | { readonly kind: "volatile"; readonly type: SymbolicType };

export class SymbolicType extends UncopyableObject {
  readonly noun = "a type";
  readonly form: SymbolicTypeStructure;
  /** The fields that `withHistory` has added, if this is the type of a whole state. */
  readonly history: readonly string[];
  #scalar: SymbolicScalarType | undefined;

  constructor(form: SymbolicTypeStructure, history: readonly string[] = []) {
    super();
    this.form = form;
    this.history = history;
  }

  /** The type as that of an immutable value. */
  get scalar(): SymbolicScalarType {
    const { form } = this;
    if (form.kind === "value") return form.scalar;
    if (form.kind !== "record")
      return refuseToProve(
        `${form.kind === "array" ? "an array" : `a ${form.kind}`} cannot be a value inside another type`,
      );
    this.#scalar ??= recordScalarType(this.fieldScalars!, { isVolatile: form.volatile.size > 0 });
    return this.#scalar;
  }

  get fieldScalars(): ReadonlyMap<string, SymbolicScalarType> | undefined {
    return this.form.kind === "record"
      ? new Map([...this.form.fields].map(([name, { scalar }]) => [name, scalar]))
      : undefined;
  }

  override read(key: Term): Value {
    if (key.literal === "initial") return frozenCopy(this.scalar.shape.inflate(this.scalar.initial()));
    if (key.literal === "print" && this.form.kind !== "volatile") return lookUpBuiltIn(METHODS, "print");
    if (this.form.kind !== "value") return super.read(key);
    const span = this.form.index?.span;
    switch (key.literal) {
      case "size":
        return span ? minus(span.high, span.low) : allValuesOfType(this.scalar).length;
      case "low":
        return span?.low ?? super.read(key);
      case "high":
        return span ? plusConstant(span.high, -1) : super.read(key);
      default:
        return lookUpBuiltIn(METHODS, key.literal);
    }
  }
}

/** The initial value of a record is a constant of its own, and not the object that the state has for it. */
const frozenCopy = (value: Value): Value =>
  value instanceof SymbolicRecord
    ? new SymbolicRecord(value.entries().map(([name, field]) => [name, frozenCopy(field)])).frozen()
    : value;

const METHODS = builtInMethods("a type", instanceReceiverGuard(SymbolicType), {
  values: [
    "",
    ({ scalar }) => {
      noteWorkSizeWatchpoint(scalar.count());
      return allValuesOfType(scalar);
    },
  ],
  print: [
    "value ...ignored",
    ({ scalar }, value) => {
      noteHazard(
        "limit",
        not(scalar.shape.fits(resolveDraftsToValues(value))),
        "this type cannot print that value",
      );
      symbolicExecution.doubts.add("print");
      return ANY_OPAQUE_TEXT;
    },
  ],
});

export const MISPLACED_HISTORY_MESSAGE =
  "a proof cannot follow history within another state, or in a system that was built before: apply withHistory last, and prove the model that it returns";

export const requireSymbolicType = (value: Value): SymbolicType =>
  requireConstantValue(value, "a type", (one) => one instanceof SymbolicType);

export function requireHistoryFreeType(value: Value): SymbolicType {
  const type = requireSymbolicType(value);
  return type.history.length > 0 ? refuseToProve(MISPLACED_HISTORY_MESSAGE) : type;
}

export const symbolicTypeOfScalar = (scalar: SymbolicScalarType): SymbolicType =>
  new SymbolicType({ kind: "value", scalar });

/** The integers from `low` to `high`, both included. */
export function rangeType(low: Term, high: Term, isNode = false): SymbolicType {
  noteHazard("throws", lessThan(high, low), "a range needs two integers, the lower first");
  const index = { span: { low, high: plusConstant(high, 1) }, isNode };
  return new SymbolicType({ kind: "value", scalar: rangeScalarType(index.span, isNode), index });
}

export function recordType(entries: readonly (readonly [string, Value])[]): SymbolicType {
  const marked = entries.map(([name, value]) => [name, requireHistoryFreeType(value)] as const);
  return new SymbolicType({
    kind: "record",
    fields: new Map(
      marked.map(([name, type]) => [name, type.form.kind === "volatile" ? type.form.type : type]),
    ),
    volatile: new Set(marked.flatMap(([name, { form }]) => (form.kind === "volatile" ? [name] : []))),
  });
}
