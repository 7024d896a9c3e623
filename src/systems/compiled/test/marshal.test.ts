import { describe, expect, test } from "vitest";
import {
  array,
  flag,
  node,
  oneOf,
  option,
  type RecordFieldTypes,
  range,
  record,
  sequence,
} from "../../../modelling/schema/schema.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import type { CStruct, CType } from "../debug/c-type.ts";
import { StructMarshaller } from "../structs/marshal.ts";

const number = (size: number, isSigned = false): CType => ({ kind: "integer", size, isSigned });
const list = (item: CType, length: number): CType => ({
  kind: "array",
  size: item.size * length,
  item,
  length,
});

/** A struct whose fields stand one after another. */
function struct(fields: { readonly [name: string]: CType }, name = "node"): CStruct {
  let size = 0;
  const placed = Object.entries(fields).map(([name, type]) => {
    size += type.size;
    return { name, offset: size - type.size, type };
  });
  return { kind: "struct", name, size, fields: placed };
}

const memory = new DataView(new ArrayBuffer(64));

test("the mask of a stored field covers its padding", () => {
  const entry = { ...struct({ by: number(1) }, "entry"), size: 2 };
  const stored = new MutableRecordType({ entry: record({ by: flag() }) });
  expect([...new StructMarshaller().mask(stored, struct({ lost: number(1), entry }))]).toEqual([
    0, 0xff, 0xff,
  ]);
});

test("a value that is written to a struct is read back unchanged", () => {
  const phase: CType = {
    kind: "enum",
    size: 4,
    isSigned: false,
    names: [
      { name: "BUSY", value: 7 },
      { name: "IDLE", value: 2 },
    ],
  };
  const entry = struct({ by: number(1), value: number(2, true) }, "entry");
  const c = struct({
    big: number(8),
    log_count: number(1),
    log: list(entry, 3),
    phase,
    isReady: number(1),
    last: entry,
  });
  const fields = { by: node(3), value: range(-5, 5) };
  const type = new MutableRecordType<object, unknown>({
    phase: oneOf("IDLE", "BUSY"),
    isReady: flag(),
    big: range(0, 9),
    log: sequence(record(fields), 2),
    last: record(fields),
  });
  const value = {
    phase: "BUSY",
    isReady: true,
    big: 8,
    log: [{ by: 2, value: -5 }],
    last: { by: 1, value: 3 },
  };
  const marshal = new StructMarshaller();
  marshal.write(type, c)(memory, 3, value);
  expect(marshal.read(type, c)(memory, 3)).toEqual(value);
  // What lies behind the contents of a buffer is neither 0 nor what was there before.
  expect(memory.getUint8(3 + 9 + 3)).toBe(0xa5);
});

describe("where the model and the code disagree about a struct, the error names the field:", () => {
  test.each<[string, RecordFieldTypes, { readonly [name: string]: CType }]>([
    ["struct node has no field seen; it has count", { seen: flag() }, { count: number(1) }],
    ["struct node has a field count that the model does not have", {}, { count: number(1) }],
    [
      "struct node.count is 0..300 in the model, and the code has room for 0..255",
      { count: range(0, 300) },
      { count: number(1) },
    ],
    [
      "struct node.count is 0..3 in the model, and an array of 2 in the code",
      { count: range(0, 3) },
      { count: list(number(1), 2) },
    ],
    [
      "struct node.log is a sequence in the model, and its length is not beside it: name it log_length",
      { log: sequence(flag(), 2) },
      { log: list(number(1), 2) },
    ],
    [
      "struct node.log has room for 2 in the code, and up to 4 in the model",
      { log: sequence(flag(), 4) },
      { log: list(number(1), 2), log_length: number(1) },
    ],
    [
      "struct node.votes is an array of 3 in the model, and an array of 2 in the code",
      { votes: array(3, flag()) },
      { votes: list(number(1), 2) },
    ],
    [
      "struct node.owner has a type in the model that no field of a struct can have",
      { owner: option(flag()) },
      { owner: number(1) },
    ],
    [
      "struct node.phase is IDLE in the model, and BUSY in the code",
      { phase: oneOf("IDLE") },
      { phase: { kind: "enum", size: 1, isSigned: false, names: [{ name: "BUSY", value: 0 }] } },
    ],
    [
      "struct node.last has no field by; it has at",
      { last: record({ by: flag() }) },
      { last: struct({ at: number(1) }, "entry") },
    ],
  ])("%s", (message, fields, c) => {
    expect(() => new StructMarshaller().write(new MutableRecordType(fields), struct(c))).toThrow(message);
  });
});
