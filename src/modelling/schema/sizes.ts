/** Measures the parts of a state that can grow large: numbers, collections and interned values. */

import { joinFieldPath } from "./drafts/errors.ts";
import type { PackedAddress } from "./drafts/layout.ts";
import type { AnySchemaType } from "./drafts/type.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { InternedType } from "./types/interned.ts";
import { MutableListType } from "./types/list.ts";
import { fieldAddress, MutableRecordType } from "./types/record.ts";
import { RecordValueType, VariantType } from "./types/record-values.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType } from "./types/set.ts";
import { NodeType, OptionType, RangeType, SequenceType } from "./types/values.ts";
import { InternedWideType } from "./types/wide.ts";

/** A measurable part of a type. A value has one size for each occurrence of that part. */
export interface SizeMeasuredField {
  /** `nodes[*].log`, where `[*]` stands for all indices and elements. */
  readonly field: string;
  /** What is measured: the field's numeric value, its number of elements, or the length of its text. */
  readonly unit: "number" | "elements" | "characters";
  readonly least: number;
  /** `null` if the type declares no maximum. */
  readonly most: number | null;
}

/** Receives each size with its measure. A given measure is always the same object. */
type Note = (measure: SizeMeasuredField, size: number) => void;
/** Reports the sizes of the packed value at an address. */
export type PackedSizeMeasurer = (words: Int32Array, address: PackedAddress, note: Note) => void;
type ValueGauge = (value: unknown, note: Note) => void;

/**
 * Creates a gauge for the parts of a type that can exceed their least size by `room` or more; `undefined` if none can.
 * A set is measured only if its elements are, because other sets are full once they hold their few possible elements.
 */
export function packedSizeMeasurerOf(
  type: AnySchemaType,
  room: number,
  field = "",
): PackedSizeMeasurer | undefined {
  if (type instanceof MutableRecordType) {
    const gauges = type.fields.flatMap(([name, of]): PackedSizeMeasurer[] => {
      const gauge = packedSizeMeasurerOf(of, room, joinFieldPath(field, name));
      return gauge ? [(words, address, note) => gauge(words, fieldAddress(address, name), note)] : [];
    });
    return inTurn(gauges);
  }
  if (type instanceof MutableNestedArrayType) {
    const gauge = packedSizeMeasurerOf(type.row as AnySchemaType, room, `${field}[*]`);
    return (
      gauge &&
      ((words, rows, note) => {
        for (const row of rows as readonly PackedAddress[]) gauge(words, row, note);
      })
    );
  }
  const gauge = valueGaugeOf(type, room, field);
  return gauge && ((words, address, note) => gauge(type.load(words, address), note));
}

function valueGaugeOf(type: AnySchemaType, room: number, field: string): ValueGauge | undefined {
  if (type instanceof NodeType) return undefined;
  if (type instanceof RangeType) {
    const measure: SizeMeasuredField = { field, unit: "number", least: type.low, most: type.high };
    return type.size > room ? (value, note) => note(measure, value as number) : undefined;
  }
  if (type instanceof InternedWideType) return valueGaugeOf(type.of, room, field);
  if (type instanceof InternedType) {
    const measure: SizeMeasuredField = { field, unit: "characters", least: 0, most: null };
    return (value, note) => note(measure, type.lengthOf(value));
  }
  if (type instanceof MutableSetType) {
    const items = inEach(type.item);
    return items && inTurn([...elements(type.capacity), items]);
  }
  if (type instanceof MutableListType || type instanceof SequenceType) {
    const items = inEach(type.item as AnySchemaType);
    return inTurn([...elements(type.max), ...(items ? [items] : [])]);
  }
  if (type instanceof MutableScalarArrayType) return inEach(type.item);
  if (type instanceof RecordValueType) {
    const gauges = type.fields.flatMap(([name, of]): ValueGauge[] => {
      const gauge = valueGaugeOf(of as AnySchemaType, room, joinFieldPath(field, name));
      return gauge ? [(value, note) => gauge((value as { [name: string]: unknown })[name], note)] : [];
    });
    return inTurn(gauges);
  }
  if (type instanceof OptionType) {
    const some = valueGaugeOf(type.some, room, field);
    return some && ((value, note) => value !== null && some(value, note));
  }
  if (type instanceof VariantType) {
    const gauges = [...type.variants].flatMap(([tag, { record }]): ValueGauge[] => {
      const gauge = valueGaugeOf(record, room, field);
      return gauge ? [(value, note) => (value as { type: string }).type === tag && gauge(value, note)] : [];
    });
    return inTurn(gauges);
  }
  return undefined;

  function elements(most: number): ValueGauge[] {
    const measure: SizeMeasuredField = { field, unit: "elements", least: 0, most };
    return most >= room ? [(value, note) => note(measure, (value as unknown[]).length)] : [];
  }

  function inEach(item: AnySchemaType): ValueGauge | undefined {
    const gauge = valueGaugeOf(item, room, `${field}[*]`);
    return (
      gauge &&
      ((value, note) => {
        for (const one of value as unknown[]) gauge(one, note);
      })
    );
  }
}

function inTurn<A extends unknown[]>(gauges: readonly ((...given: A) => void)[]) {
  if (gauges.length === 0) return undefined;
  return (...given: A): void => {
    for (const gauge of gauges) gauge(...given);
  };
}
