/** Unpacks states so that they share their equal parts. Samples then take little memory, and a clause runs through them faster. */

import type { PackedAddress } from "../../../modelling/schema/drafts/layout.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";

type Loader = (words: Int32Array) => unknown;

/** @param length the words of a state */
export function sharingStateUnpacker(type: AnySchemaType, address: PackedAddress, length: number): Loader {
  const inner = (own: AnySchemaType, key: string | number): Loader =>
    cachingLoader(own, address[key as never], length);
  if (type instanceof MutableNestedArrayType) {
    const rows = Array.from({ length: type.index.size }, (_, i) => inner(type.row, i));
    return (words) => rows.map((load) => load(words));
  }
  if (!(type instanceof MutableRecordType)) return (words) => type.load(words, address);
  const code = type.names.map((name, i) => `${JSON.stringify(name)}: fields[${i}](words)`);
  return new Function("fields", `return (words) => ({ ${code} })`)(
    type.fields.map(([name, own]) => inner(own, name)),
  );
}

function cachingLoader(type: AnySchemaType, address: PackedAddress, length: number): Loader {
  const mask = new Int32Array(length);
  type.mark(mask, address);
  const places = [...mask.keys()].filter((i) => mask[i] !== 0);
  const load = sharingStateUnpacker(type, address, length);
  const known = new Map<number, { readonly words: Int32Array; readonly value: unknown }>();
  return (words) => {
    let hash = 0;
    for (const i of places) hash = addWordToHash(hash, words[i]! & mask[i]!);
    const old = known.get(hash);
    if (old && places.every((i) => ((old.words[i]! ^ words[i]!) & mask[i]!) === 0)) return old.value;
    const value = load(words);
    known.set(hash, { words, value });
    return value;
  };
}

/** A hash with one more word in it. */
export function addWordToHash(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}
