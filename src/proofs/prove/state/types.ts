import { below, not } from "../logic/formulas.ts";
import type { Span } from "../logic/sizes.ts";
import { minus, shifted } from "../logic/sums.ts";
import type { Term } from "../logic/term.ts";
import { instanceOf, lookUp, methods } from "../values/built-in.ts";
import { execution, hazard, noteExtent, refuse } from "../values/execution.ts";
import { Unique } from "../values/journal.ts";
import { Fields } from "../values/record.ts";
import { SOME_TEXT } from "../values/texts.ts";
import { contentsOf, requireFixed, type Value } from "../values/value.ts";
import { allValues, rangeScalar, recordScalar, type Scalar } from "./scalars.ts";

/** The indices of an array. */
export interface Index {
  readonly span: Span;
  readonly isNode: boolean;
}

export type Form =
  | { readonly kind: "value"; readonly scalar: Scalar; readonly index?: Index }
  | {
      readonly kind: "record";
      readonly fields: ReadonlyMap<string, Type>;
      readonly volatile: ReadonlySet<string>;
    }
  | { readonly kind: "array"; readonly index: Index; readonly element: Type }
  | {
      readonly kind: "set";
      readonly scalar: Scalar;
      readonly isBag: boolean;
      readonly capacity: Value;
      readonly fields?: ReadonlyMap<string, Scalar> | undefined;
    }
  /** Its scalar is a sequence. */
  | { readonly kind: "list"; readonly scalar: Scalar }
  | { readonly kind: "volatile"; readonly type: Type };

export class Type extends Unique {
  readonly noun = "a type";
  readonly form: Form;
  /** The fields that `withHistory` has added, if this is the type of a whole state. */
  readonly history: readonly string[];
  #scalar: Scalar | undefined;

  constructor(form: Form, history: readonly string[] = []) {
    super();
    this.form = form;
    this.history = history;
  }

  /** The type as that of an immutable value. */
  get scalar(): Scalar {
    const { form } = this;
    if (form.kind === "value") return form.scalar;
    if (form.kind !== "record")
      return refuse(
        `${form.kind === "array" ? "an array" : `a ${form.kind}`} cannot be a value inside another type`,
      );
    this.#scalar ??= recordScalar(this.fieldScalars!, { isVolatile: form.volatile.size > 0 });
    return this.#scalar;
  }

  get fieldScalars(): ReadonlyMap<string, Scalar> | undefined {
    return this.form.kind === "record"
      ? new Map([...this.form.fields].map(([name, { scalar }]) => [name, scalar]))
      : undefined;
  }

  override read(key: Term): Value {
    if (key.literal === "initial") return frozenCopy(this.scalar.shape.inflate(this.scalar.initial()));
    if (key.literal === "print" && this.form.kind !== "volatile") return lookUp(METHODS, "print");
    if (this.form.kind !== "value") return super.read(key);
    const span = this.form.index?.span;
    switch (key.literal) {
      case "size":
        return span ? minus(span.high, span.low) : allValues(this.scalar).length;
      case "low":
        return span?.low ?? super.read(key);
      case "high":
        return span ? shifted(span.high, -1) : super.read(key);
      default:
        return lookUp(METHODS, key.literal);
    }
  }
}

/** The initial value of a record is a constant of its own, and not the object that the state has for it. */
const frozenCopy = (value: Value): Value =>
  value instanceof Fields
    ? new Fields(value.entries().map(([name, field]) => [name, frozenCopy(field)])).frozen()
    : value;

const METHODS = methods("a type", instanceOf(Type), {
  values: [
    "",
    ({ scalar }) => {
      noteExtent(scalar.count());
      return allValues(scalar);
    },
  ],
  print: [
    "value ...ignored",
    ({ scalar }, value) => {
      hazard("limit", not(scalar.shape.fits(contentsOf(value))), "this type cannot print that value");
      execution.doubts.add("print");
      return SOME_TEXT;
    },
  ],
});

export const MISPLACED_HISTORY =
  "a proof cannot follow history within another state, or in a system that was built before: apply withHistory last, and prove the model that it returns";

export const asStateType = (value: Value): Type =>
  requireFixed(value, "a type", (one) => one instanceof Type);

export function asType(value: Value): Type {
  const type = asStateType(value);
  return type.history.length > 0 ? refuse(MISPLACED_HISTORY) : type;
}

export const valueType = (scalar: Scalar): Type => new Type({ kind: "value", scalar });

/** The integers from `low` to `high`, both included. */
export function rangeType(low: Term, high: Term, isNode = false): Type {
  hazard("throws", below(high, low), "a range needs two integers, the lower first");
  const index = { span: { low, high: shifted(high, 1) }, isNode };
  return new Type({ kind: "value", scalar: rangeScalar(index.span, isNode), index });
}

export function recordType(entries: readonly (readonly [string, Value])[]): Type {
  const marked = entries.map(([name, value]) => [name, asType(value)] as const);
  return new Type({
    kind: "record",
    fields: new Map(
      marked.map(([name, type]) => [name, type.form.kind === "volatile" ? type.form.type : type]),
    ),
    volatile: new Set(marked.flatMap(([name, { form }]) => (form.kind === "volatile" ? [name] : []))),
  });
}
