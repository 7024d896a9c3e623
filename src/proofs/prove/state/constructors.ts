/** The functions that declare types, for symbolic arguments; and the symbolic forms of types that were declared before a proof. */

import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { InternedType } from "../../../modelling/schema/types/interned.ts";
import { MutableListType } from "../../../modelling/schema/types/list.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { RecordValueType, VariantType } from "../../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import {
  EnumerationType,
  FlagType,
  NodeType,
  OptionType,
  RangeType,
  SequenceType,
  VolatileFieldMarker,
} from "../../../modelling/schema/types/values.ts";
import { InternedWideType } from "../../../modelling/schema/types/wide.ts";
import { readNamedMember } from "../code/members.ts";
import { maxTerm, not } from "../logic/formulas.ts";
import { minus, plusConstant, quotient } from "../logic/sums.ts";
import { literal, Term, ZERO } from "../logic/term.ts";
import { type BuiltInFunctionDefinitions, builtInDeclarations } from "../values/built-in.ts";
import { noteHazard, noteWorkSizeWatchpoint, refuseToProve } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { INFINITY, isAtMost, minOfNumbers, numberValue } from "../values/numbers.ts";
import { SymbolicRecord } from "../values/record.ts";
import {
  integerTermOf,
  javaScriptTypeOf,
  mapUnionCases,
  narrowToExpectedCases,
  requireConstantValue,
  type Value,
} from "../values/value.ts";
import {
  allValuesOfType,
  booleanScalarType,
  enumScalarType,
  nullScalarType,
  recordScalarType,
  type SymbolicScalarType,
  unionScalarType,
} from "./scalars.ts";
import { sequenceScalarType } from "./sequence-scalar.ts";
import { subsetScalarType } from "./subsets.ts";
import {
  type IndexRange,
  MISPLACED_HISTORY_MESSAGE,
  rangeType,
  recordType,
  requireHistoryFreeType,
  SymbolicType,
  symbolicTypeOfScalar,
} from "./types.ts";

export const symbolicRecordEntries = (value: Value): [string, Value][] =>
  value === undefined
    ? []
    : requireConstantValue(value, "an object", (one) => one instanceof SymbolicRecord).entries();

/** An option, or what stands for it wherever it is not given. */
export const readOptionOrDefault = (options: Value, name: string, otherwise?: Value): Value =>
  mapUnionCases(options === undefined ? undefined : readNamedMember(options, name), (one) =>
    one === undefined ? otherwise : one,
  );

/** Real arrays and subsets over more elements take too long to build. */
const MAX_INDICES = 2000;

function indexOf(value: Value): IndexRange {
  const { form } =
    value instanceof Term
      ? rangeType(ZERO, plusConstant(integerTermOf(value), -1))
      : requireHistoryFreeType(value);
  const index =
    (form.kind === "value" && form.index) ||
    refuseToProve("an index is a number of elements, nodes or a range");
  noteWorkSizeWatchpoint(index.span.high);
  noteWorkSizeWatchpoint(minus(index.span.high, index.span.low), MAX_INDICES);
  return index;
}

/** The real type would convert a string, or call the `valueOf` of an object, which a proof does not read. */
const asCapacity = (value: Value): Value =>
  narrowToExpectedCases(value, "a number as the capacity", (one) =>
    ["number", "undefined"].includes(javaScriptTypeOf(one)),
  );

const array = (index: Value, element: Value): SymbolicType =>
  new SymbolicType({ kind: "array", index: indexOf(index), element: requireHistoryFreeType(element) });
const list = (item: SymbolicScalarType, most: Value): SymbolicType =>
  new SymbolicType({ kind: "list", scalar: sequenceScalarType(item, asCapacity(most)) });
const option = (some: Value): SymbolicType =>
  symbolicTypeOfScalar(unionScalarType([nullScalarType, requireHistoryFreeType(some).scalar]));

function sequence(item: Value, most: Value): SymbolicType {
  if (most instanceof Term) noteWorkSizeWatchpoint(most);
  return symbolicTypeOfScalar(sequenceScalarType(requireHistoryFreeType(item).scalar, asCapacity(most)));
}

function subset(of: Value, least: Value, most: Value): SymbolicType {
  const { form, scalar } = requireHistoryFreeType(of);
  const size =
    form.kind === "value" ? integerTermOf(readNamedMember(of, "size")) : allValuesOfType(scalar).length;
  noteWorkSizeWatchpoint(size, MAX_INDICES);
  noteHazard(
    "throws",
    not(isAtMost(maxTerm(integerTermOf(least), ZERO), minOfNumbers(most, size))),
    "this subset has no value",
  );
  return symbolicTypeOfScalar(subsetScalarType(scalar, integerTermOf(least), most));
}

/** The set or bag of the messages of one type. */
function mailbox(
  tag: string,
  declared: Value,
  { isBag, capacity }: { isBag: boolean; capacity: Value },
): SymbolicType {
  const fields = recordType(symbolicRecordEntries(declared)).fieldScalars!;
  return new SymbolicType({
    kind: "set",
    scalar: recordScalarType(fields, { tag, isVolatile: false }),
    fields,
    isBag,
    capacity: asCapacity(capacity),
  });
}

function channels(from: Value, to: Value, types: Value, capacity: Value): SymbolicType {
  const variants = symbolicRecordEntries(types).map(([tag, fields]) =>
    recordScalarType(recordType(symbolicRecordEntries(fields)).fieldScalars!, { tag, isVolatile: false }),
  );
  if (variants.length === 0) refuseToProve("these channels can carry nothing: give them a type of message");
  return array(from, array(to, list(unionScalarType(variants), capacity)));
}

const INTERNED = "a proof cannot follow interned values: declare them with record, option and sequence";

const oneOf = (names: SymbolicArray): SymbolicType => symbolicTypeOfScalar(enumScalarType(names));

const mailboxes = (types: Value, options: (tag: string) => Parameters<typeof mailbox>[2]): SymbolicType =>
  recordType(symbolicRecordEntries(types).map(([tag, fields]) => [tag, mailbox(tag, fields, options(tag))]));

const TYPES: BuiltInFunctionDefinitions = {
  range: ["number number ...ignored", (low, high) => rangeType(integerTermOf(low), integerTermOf(high))],
  node: ["number ...ignored", (count) => rangeType(ZERO, plusConstant(integerTermOf(count), -1), true)],
  oneOf: ["...text", oneOf],
  interchangeable: ["...text", oneOf],
  flag: ["...ignored", () => symbolicTypeOfScalar(booleanScalarType)],
  option: ["type ...ignored", option],
  sequence: ["type number ...ignored", sequence],
  subset: [
    "type options?",
    (of, options) =>
      subset(
        of,
        readOptionOrDefault(options, "atLeast", ZERO),
        readOptionOrDefault(options, "atMost", INFINITY),
      ),
  ],
  majority: [
    "type ...ignored",
    (nodes) => {
      const quorum = plusConstant(quotient(integerTermOf(readNamedMember(nodes, "size")), 2), 1);
      return subset(nodes, quorum, quorum);
    },
  ],
  record: ["types ...ignored", (fields) => recordType(symbolicRecordEntries(fields))],
  volatile: [
    "type ...ignored",
    (type) => new SymbolicType({ kind: "volatile", type: requireHistoryFreeType(type) }),
  ],
  interned: ["...ignored", () => refuseToProve(INTERNED)],
  array: ["type type ...ignored", array],
  set: [
    "type options?",
    (item, options) => {
      const { scalar, fieldScalars: fields } = requireHistoryFreeType(item);
      return new SymbolicType({
        kind: "set",
        scalar,
        fields,
        isBag: false,
        capacity: asCapacity(readOptionOrDefault(options, "capacity")),
      });
    },
  ],
  list: ["type number ...ignored", (item, most) => list(requireHistoryFreeType(item).scalar, most)],
  messages: [
    "messages options?",
    (types, capacities) =>
      mailboxes(types, (tag) => ({ isBag: false, capacity: readOptionOrDefault(capacities, tag) })),
  ],
  bags: ["messages number", (types, capacity) => mailboxes(types, () => ({ isBag: true, capacity }))],
  channels: ["type type messages number", channels],
};

export const SYMBOLIC_TYPE_CONSTRUCTORS = builtInDeclarations("the types", TYPES, [
  "range",
  "node",
  "flag",
  "majority",
]);

/** The symbolic form of a real type; `undefined` for any other object.  @param inner converts the types within it */
export function toSymbolicType(real: object, inner: (real: unknown) => Value): Value {
  const type = typeOfClass(real, inner);
  const isReplaced = (name: string): boolean =>
    name !== "print" && name in Object.getPrototypeOf(real) && typeof Reflect.get(real, name) === "function";
  const replaced = type && Object.keys(real).find(isReplaced);
  return replaced
    ? refuseToProve(`a proof cannot follow a type whose method ${replaced} was replaced`)
    : type;
}

function typeOfClass(real: object, inner: (real: unknown) => Value): Value {
  const scalarOf = (type: unknown): SymbolicScalarType => requireHistoryFreeType(inner(type)).scalar;
  const scalarsOf = ({ fields }: RecordValueType<object>) =>
    new Map(fields.map(([name, type]) => [name, scalarOf(type)]));
  if (real instanceof RangeType)
    return rangeType(literal(real.low), literal(real.high), real instanceof NodeType);
  if (real instanceof EnumerationType)
    return symbolicTypeOfScalar(enumScalarType(SymbolicArray.of(real.names.map(inner))));
  if (real instanceof FlagType) return symbolicTypeOfScalar(booleanScalarType);
  if (real instanceof OptionType) return option(inner(real.some));
  if (real instanceof SequenceType) return sequence(inner(real.item), literal(Math.floor(real.max)));
  if (real instanceof SubsetType) return subset(inner(real.of), literal(real.atLeast), literal(real.atMost));
  if (real instanceof InternedWideType) return inner(real.of);
  if (real instanceof InternedType) return refuseToProve(INTERNED);
  if (real instanceof RecordValueType) return symbolicTypeOfScalar(recordScalarType(scalarsOf(real), real));
  if (real instanceof VariantType)
    return symbolicTypeOfScalar(
      unionScalarType([...real.variants.values()].map(({ record }) => scalarOf(record))),
    );
  if (real instanceof VolatileFieldMarker)
    return new SymbolicType({ kind: "volatile", type: requireHistoryFreeType(inner(real.type)) });
  if (real instanceof MutableRecordType && real.keys.length < real.names.length)
    return refuseToProve(MISPLACED_HISTORY_MESSAGE);
  if (real instanceof MutableRecordType)
    return recordType(
      real.fields.map(([name, type]) => [
        name,
        inner(real.isVolatileField(name) ? new VolatileFieldMarker(type) : type),
      ]),
    );
  if (real instanceof MutableScalarArrayType) return array(inner(real.index), inner(real.item));
  if (real instanceof MutableNestedArrayType) return array(inner(real.index), inner(real.row));
  if (real instanceof MutableListType) return list(scalarOf(real.item), literal(Math.floor(real.max)));
  if (!(real instanceof MutableSetType)) return undefined;
  const item = real.item instanceof InternedWideType ? real.item.of : real.item;
  const capacity = real.isBag || real.capacity < item.size ? numberValue(real.capacity) : undefined;
  const fields = item instanceof RecordValueType ? scalarsOf(item) : undefined;
  return new SymbolicType({ kind: "set", scalar: scalarOf(item), fields, isBag: real.isBag, capacity });
}
