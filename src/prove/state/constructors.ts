/** The functions that declare types, for symbolic arguments; and the symbolic forms of types that were declared before a proof. */

import * as schema from "../../schema/schema.ts";
import { CellsPlace, RowsPlace } from "../../schema/types/array.ts";
import { InternedType } from "../../schema/types/interned.ts";
import { ListPlace } from "../../schema/types/list.ts";
import { RecordPlace } from "../../schema/types/record.ts";
import { RecordValueType, VariantType } from "../../schema/types/record-values.ts";
import { SetPlace } from "../../schema/types/set.ts";
import { SubsetType } from "../../schema/types/subset.ts";
import {
  EnumerationType,
  FlagType,
  NodeType,
  OptionType,
  RangeType,
  SequenceType,
  Volatile,
} from "../../schema/types/values.ts";
import { WideType } from "../../schema/types/wide.ts";
import { field } from "../code/members.ts";
import { not } from "../logic/formulas.ts";
import { quotient, shifted } from "../logic/sums.ts";
import { literal, Term, ZERO } from "../logic/term.ts";
import { Native, native } from "../values/callable.ts";
import { hazard, refuse } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { INFINITY, isAtMost, minimum, numberValue } from "../values/numbers.ts";
import { Fields } from "../values/record.ts";
import { fixed, integer, type Value } from "../values/value.ts";
import {
  choiceScalar,
  flagScalar,
  namesScalar,
  nullScalar,
  recordScalar,
  type Scalar,
  sequenceScalar,
} from "./scalars.ts";
import { subsetScalar } from "./subsets.ts";
import { asType, type Index, rangeType, recordType, Type, valueType } from "./types.ts";

export const entriesIn = (value: Value): [string, Value][] =>
  value === undefined ? [] : fixed(value, "an object", (one) => one instanceof Fields).entries();

const optionIn = (options: Value, name: string): Value =>
  options === undefined ? undefined : field(options, name);

function indexOf(value: Value): Index {
  const { form } = value instanceof Term ? rangeType(ZERO, shifted(integer(value), -1)) : asType(value);
  return (
    (form.kind === "value" && form.index) || refuse("an index is a number of elements, nodes or a range")
  );
}

const array = (index: Value, element: Value): Type =>
  new Type({ kind: "array", index: indexOf(index), element: asType(element) });
const list = (item: Scalar, most: Value): Type =>
  new Type({ kind: "list", scalar: sequenceScalar(item, most) });
const option = (some: Value): Type => valueType(choiceScalar([nullScalar, asType(some).scalar]));
const sequence = (item: Value, most: Value): Type => valueType(sequenceScalar(asType(item).scalar, most));
const oneOf = new Native((names) => valueType(namesScalar(names)));

function subset(of: Value, least: Value = ZERO, most: Value = INFINITY): Type {
  hazard("throws", not(isAtMost(least, minimum(most, field(of, "size")))), "this subset has no value");
  return valueType(subsetScalar(asType(of).scalar, integer(least), most));
}

/** The set or bag of the messages of one type. */
function mailbox(
  tag: string,
  declared: Value,
  { isBag, capacity }: { isBag: boolean; capacity: Value },
): Type {
  const fields = recordType(entriesIn(declared)).fieldScalars!;
  return new Type({
    kind: "set",
    scalar: recordScalar(fields, { tag, isVolatile: false }),
    fields,
    isBag,
    capacity,
  });
}

function channels(from: Value, to: Value, types: Value, capacity: Value): Type {
  const variants = entriesIn(types).map(([tag, fields]) =>
    recordScalar(recordType(entriesIn(fields)).fieldScalars!, { tag, isVolatile: false }),
  );
  return array(from, array(to, list(choiceScalar(variants), capacity)));
}

const INTERNED = "a proof cannot follow interned values: declare them with record, option and sequence";

/** By the real functions. */
export const CONSTRUCTORS = new Map<unknown, Value>([
  [schema.range, native((low, high) => rangeType(integer(low), integer(high)))],
  [schema.node, native((count) => rangeType(ZERO, shifted(integer(count), -1), true))],
  [schema.oneOf, oneOf],
  [schema.interchangeable, oneOf],
  [schema.flag, native(() => valueType(flagScalar))],
  [schema.option, native(option)],
  [schema.sequence, native(sequence)],
  [
    schema.subset,
    native((of, options) => subset(of, optionIn(options, "atLeast"), optionIn(options, "atMost"))),
  ],
  [
    schema.majority,
    native((nodes) => {
      const quorum = shifted(quotient(integer(field(nodes, "size")), 2), 1);
      return subset(nodes, quorum, quorum);
    }),
  ],
  [schema.record, native((fields) => recordType(entriesIn(fields)))],
  [schema.volatile, native((type) => new Type({ kind: "volatile", type: asType(type) }))],
  [schema.interned, native(() => refuse(INTERNED))],
  [schema.array, native(array)],
  [
    schema.set,
    native((item, options) => {
      const { scalar, fieldScalars: fields } = asType(item);
      return new Type({ kind: "set", scalar, fields, isBag: false, capacity: optionIn(options, "capacity") });
    }),
  ],
  [schema.list, native((item, most) => list(asType(item).scalar, most))],
  [
    schema.messages,
    native((types, capacities) =>
      recordType(
        entriesIn(types).map(([tag, fields]) => [
          tag,
          mailbox(tag, fields, { isBag: false, capacity: optionIn(capacities, tag) }),
        ]),
      ),
    ),
  ],
  [
    schema.bags,
    native((types, capacity) =>
      recordType(
        entriesIn(types).map(([tag, fields]) => [tag, mailbox(tag, fields, { isBag: true, capacity })]),
      ),
    ),
  ],
  [schema.channels, native(channels)],
]);

/** The symbolic form of a real type; `undefined` for any other object.  @param inner converts the types within it */
export function declaredType(real: object, inner: (real: unknown) => Value): Value {
  const scalarOf = (type: unknown): Scalar => asType(inner(type)).scalar;
  const scalarsOf = ({ fields }: RecordValueType<object>) =>
    new Map(fields.map(([name, type]) => [name, scalarOf(type)]));
  if (real instanceof RangeType)
    return rangeType(literal(real.low), literal(real.high), real instanceof NodeType);
  if (real instanceof EnumerationType) return valueType(namesScalar(List.of(real.names.map(literal))));
  if (real instanceof FlagType) return valueType(flagScalar);
  if (real instanceof OptionType) return option(inner(real.some));
  if (real instanceof SequenceType) return sequence(inner(real.item), literal(real.max));
  if (real instanceof SubsetType) return subset(inner(real.of), literal(real.atLeast), literal(real.atMost));
  if (real instanceof WideType) return inner(real.of);
  if (real instanceof InternedType) return refuse(INTERNED);
  if (real instanceof RecordValueType) return valueType(recordScalar(scalarsOf(real), real));
  if (real instanceof VariantType)
    return valueType(choiceScalar([...real.variants.values()].map(({ record }) => scalarOf(record))));
  if (real instanceof Volatile) return new Type({ kind: "volatile", type: asType(inner(real.type)) });
  if (real instanceof RecordPlace)
    return recordType(
      real.fields.map(([name, type]) => [
        name,
        inner(real.isVolatileField(name) ? new Volatile(type) : type),
      ]),
    );
  if (real instanceof CellsPlace) return array(inner(real.index), inner(real.item));
  if (real instanceof RowsPlace) return array(inner(real.index), inner(real.row));
  if (real instanceof ListPlace) return list(scalarOf(real.item), literal(real.max));
  if (!(real instanceof SetPlace)) return undefined;
  const item = real.item instanceof WideType ? real.item.of : real.item;
  const capacity = real.isBag || real.capacity < item.size ? numberValue(real.capacity) : undefined;
  const fields = item instanceof RecordValueType ? scalarsOf(item) : undefined;
  return new Type({ kind: "set", scalar: scalarOf(item), fields, isBag: real.isBag, capacity });
}
