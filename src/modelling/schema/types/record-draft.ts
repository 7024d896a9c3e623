/** Generates the draft of a record in a packed state: an object with an accessor for each field. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import type { PackedAddress } from "../drafts/layout.ts";
import {
  readAssignedValueSource,
  replacePartSource,
  writeAssignedValueSource,
} from "../drafts/replacement-source.ts";
import {
  type AnySchemaType,
  type MutablePartType,
  retargetAddressSource,
  Scalar,
  type ValueCopierCode,
} from "../drafts/type.ts";
import { type ConstantFields, defineConstantFields, recordPrototype } from "../drafts/unknown-names.ts";

/** What this file needs of a `MutableRecordType`, which documents the members. */
interface RecordType extends MutablePartType<object, unknown> {
  readonly fields: readonly (readonly [string, AnySchemaType])[];
  readonly names: readonly string[];
  readonly keys: readonly string[];
}

/** See `MutablePartType.accessor`. */
export function recordDraftSource(
  unit: GeneratedCodeUnit,
  record: RecordType,
  constants: ConstantFields,
): string {
  return unit.define(record, "record", (name) => {
    const hidden = record.fields.flatMap(([field, type]) => hiddenSource(unit, field, type));
    if (unit.keepsOldValues) hidden.push(["$old", "undefined"]);
    if (record.isVolatile) {
      const eraser = `new ${unit.bind(Eraser, "Eraser")}(w, ${unit.bind(record, "type")}, address)`;
      hidden.push(["$eraser", eraser], ["own$eraser", "this.$eraser"]);
    }
    const unlisted = record.names.filter((field) => !record.keys.includes(field));
    return `
      const ${name}$own = Object.getOwnPropertyDescriptors({
        ${record.fields.map(([field, type]) => accessorSource(unit, field, type)).join(",\n")}
      });
      const ${name}$hidden = Object.getOwnPropertyDescriptors({
        ${record.isVolatile ? forgetSource(unit, record) : ""}
      });
      for (const name in ${name}$own) ${name}$own[name].configurable = false;
      ${unlisted.map((field) => `${name}$own.${field}.enumerable = false;`).join(" ")}
      for (const name in ${name}$hidden) ${name}$hidden[name].enumerable = false;
      function ${name}$Record(path, address) {
        hide(this, "$path", path);
        ${hidden.map(([part, value]) => `hide(this, "${part}", ${value});`).join("\n")}
        Object.defineProperties(this, ${name}$hidden);
        Object.defineProperties(this, ${name}$own);
        Object.preventExtensions(${unit.bind(defineConstantFields, "withConstants")}(this, ${unit.bind(constants, "constants")}));
      }
      ${name}$Record.prototype = ${unit.bind(recordPrototype, "recordPrototype")};
      function ${name}(path, address) { return new ${name}$Record(path, address); }`;
  });
}

/** The hidden properties that a draft needs for a field, with the sources of their values. */
function hiddenSource(
  unit: GeneratedCodeUnit,
  field: string,
  type: AnySchemaType,
): [name: string, value: string][] {
  if (type instanceof Scalar)
    return [
      [`o$${field}`, `address.${field}.word`],
      [`b$${field}`, `address.${field}.shift`],
    ];
  return [
    [`d$${field}`, `${type.accessor(unit)}(join(path, "${field}"), address.${field})`],
    [`a$${field}`, `address.${field}`],
    [`s$${field}`, "undefined"],
  ];
}

const accessorSource = (unit: GeneratedCodeUnit, field: string, type: AnySchemaType): string =>
  type instanceof Scalar ? valueAccessorSource(unit, field, type) : placeAccessorSource(unit, field, type);

const REFUSE_RETIRED = `if (this.$old !== undefined) replaced.interrupt("keepsReplaced");`;

function valueAccessorSource(unit: GeneratedCodeUnit, field: string, type: Scalar<unknown>): string {
  const mask = 2 ** type.bits - 1;
  const [word, shift] = [`this.o$${field}`, `this.b$${field}`];
  const bits = `${mask} << ${shift}`;
  const touch = unit.touch(word, bits);
  const decode = (words: string): string => type.decoderSource(unit, `((${words} >>> ${shift}) & ${mask})`);
  const get = unit.keepsOldValues
    ? `let word; if (this.$old === undefined) { ${touch} word = w[${word}]; } else word = this.$old.read(${word}, ${bits}); return ${decode("word")};`
    : `${touch} return ${decode(`w[${word}]`)};`;
  const set = unit.writes({
    prepare: unit.encode(type, "code", "value", `join(this.$path, "${field}")`),
    note: (note) => note(word, bits),
    write: `w[${word}] = (w[${word}] & ~(${bits})) | (code << ${shift});`,
  });
  return `get ${field}() { ${get} }, set ${field}(value) { ${unit.keepsOldValues ? REFUSE_RETIRED : ""} ${set} }`;
}

function placeAccessorSource(
  unit: GeneratedCodeUnit,
  field: string,
  type: MutablePartType<unknown, unknown>,
): string {
  const [draft, address] = [`this.d$${field}`, `this.a$${field}`];
  const path = `join(this.$path, "${field}")`;
  // A nested record has the old value too. An open array may have changes that the old value lacks.
  const hasOwnOld = "fields" in type || type.holdsOpenArrays(unit);
  const old = `if (this.$old !== undefined) return this.$old.draftOf(${unit.bind(type, "type")}, ${address}, ${path});`;
  const get = type.opensIn(unit)
    ? `const array = ${draft}; if (!array.isGiven) opened.give(array); return array.cells;`
    : `${unit.keepsOldValues && !hasOwnOld ? old : ""} return ${draft};`;
  const refuse = unit.keepsOldValues
    ? REFUSE_RETIRED
    : `if (${address} === replaced.gone) replaced.interrupt("keepsReplaced");`;
  const part = { draft, address, path, spares: `this.s$${field}`, install: `${draft} = next;` };
  const set = unit.onlyLooks ? "readonly();" : `${refuse} ${replacePartSource(unit, type, part)}`;
  return `get ${field}() { ${get} }, set ${field}(value) { ${set} }`;
}

/** See `MutablePartType.retargetSource`. */
export function retargetRecordSource(
  unit: GeneratedCodeUnit,
  record: RecordType,
  draft: string,
  address?: string,
): string {
  const statements = record.fields.map(([name, type]) => {
    const aim = (property: string, part: string): string =>
      unit.keepsOldValues ? "" : `${draft}.${property}$${name} = ${retargetAddressSource(address, part)};`;
    if (type instanceof Scalar) return aim("o", `${name}.word`);
    return `${aim("a", name)} ${type.retargetSource(unit, `${draft}.d$${name}`, address && `${address}.${name}`)}`;
  });
  if (unit.keepsOldValues) statements.push(`${draft}.$old = ${address ? "undefined" : "oldValue"};`);
  if (record.isVolatile) statements.push(`${draft}.$eraser = ${address ? `${draft}.own$eraser` : "gone"};`);
  return statements.join(" ");
}

/** Copies a value field by field. */
export function recordCopier(unit: GeneratedCodeUnit, record: RecordType): ValueCopierCode {
  const takes = record.fields.map(([name, type]) =>
    type instanceof Scalar
      ? `value.${name}`
      : readAssignedValueSource(unit, type, `value.${name}`, `draft.d$${name}`),
  );
  const puts = record.fields.map(([name, type], i) =>
    type instanceof Scalar
      ? `draft.${name} = taken[${i}];`
      : writeAssignedValueSource(unit, type, `taken[${i}]`, `draft.d$${name}`, `address.${name}`),
  );
  return {
    take: `if (checks.names) ${unit.bind(record, "type")}.checkNames(value, draft.$path); return [${takes.join(", ")}];`,
    put: puts.join(" "),
  };
}

/** Writes the initial values of a record's volatile fields. */
class Eraser {
  /** For each word to write: the mask of the bits to keep, and the bits to set. */
  readonly writes: readonly { word: number; keep: number; bits: number }[];
  /** The words that must be read first, because volatile fields are nested in their values. */
  readonly reads: readonly number[];
  readonly #words: Int32Array;
  readonly #type: RecordType;
  readonly #address: PackedAddress;

  constructor(words: Int32Array, type: RecordType, address: PackedAddress) {
    const mask = new Int32Array(words.length);
    const initial = new Int32Array(words.length);
    const isFixed = type.markVolatile(mask, address);
    if (!isFixed) type.mark(mask, address);
    type.store(initial, address, type.initial, "");
    this.#words = words;
    this.#type = type;
    this.#address = address;
    this.writes = Array.from(mask, (bits, word) => ({
      word,
      keep: ~bits,
      bits: initial[word]! & bits,
    })).filter(({ keep }) => keep !== -1);
    this.reads = isFixed ? [] : this.writes.map(({ word }) => word);
  }

  erase(): void {
    const [words, type, address] = [this.#words, this.#type, this.#address];
    if (this.reads.length > 0) type.store(words, address, type.forgotten(type.load(words, address)), "");
    else for (const { word, keep, bits } of this.writes) words[word] = (words[word]! & keep) | bits;
  }
}

/** Source of the method `$forget` of a record's draft. */
function forgetSource(unit: GeneratedCodeUnit, type: AnySchemaType): string {
  // A watcher learns which elements of a set are read only from the set's draft.
  const reads = unit.watcher
    ? `if (this.$eraser.reads.length > 0) ${unit.bind(type, "type")}.from(this, this.$path);`
    : `for (const word of this.$eraser.reads) { ${unit.touch("word", "-1")} }`;
  const writes = unit.writes({
    note: (note) => `for (const { word, keep } of this.$eraser.writes) { ${note("word", "~keep")} }`,
    write: unit.beside("this.$eraser.erase();"),
  });
  return `$forget() { ${reads} ${writes} },`;
}
