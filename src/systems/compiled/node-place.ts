/** A record type for a node's state whose packed bits can be read and written at once. They are the key for memoized calls. */

import type { GeneratedCodeUnit } from "../../modelling/schema/drafts/code-unit.ts";
import type { PackedAddress } from "../../modelling/schema/drafts/layout.ts";
import { fieldAddress, MutableRecordType } from "../../modelling/schema/types/record.ts";

/** The positions of a record's bits in the words of a state. */
export interface PackedNodeBits {
  readonly words: readonly number[];
  readonly masks: readonly number[];
  /** Copies the bits, one number for each word. */
  load(into: number[], from: number): void;
  store(bits: readonly number[], from: number): void;
}

const bitsOf = new WeakMap<object, PackedNodeBits>();

/** The packed bits of a draft of a {@link PackedNodeRecordType}; `undefined` if the draft is plain data. */
export const packedBitsOf = (draft: object): PackedNodeBits | undefined => bitsOf.get(draft);

export class PackedNodeRecordType extends MutableRecordType<object, unknown> {
  override accessor(unit: GeneratedCodeUnit): string {
    const record = super.accessor(unit);
    const notes = (note: (word: string, mask: string) => string): string =>
      note("this.words[i]", "this.masks[i]");
    const bits = unit.define(
      bitsOf,
      "bits",
      (name) => `class ${name} {
        constructor(words, masks) { this.words = words; this.masks = masks; }
        load(into, from) { ${unit.beside("this.read(into, from);")} }
        store(bits, from) { ${unit.beside("this.write(bits, from);")} }
        read(into, from) {
          for (let i = 0; i < this.words.length; i++) {
            ${notes(unit.touch)}
            into[from + i] = w[this.words[i]] & this.masks[i];
          }
        }
        write(bits, from) {
          for (let i = 0; i < this.words.length; i++) {
            ${unit.writes({
              note: notes,
              write: "w[this.words[i]] = (w[this.words[i]] & ~this.masks[i]) | bits[from + i];",
            })}
          }
        }
      }`,
    );
    const [all, spans] = [unit.bind(bitsOf, "bitsOf"), unit.bind(this, "type")];
    return unit.define(
      [this],
      "node",
      (name) => `function ${name}(path, address) {
        const draft = ${record}(path, address);
        const { words, masks } = ${spans}.spans(address, w.length);
        ${all}.set(draft, new ${bits}(words, masks));
        return draft;
      }`,
    );
  }

  /** The words that hold the record at `address`, each with a mask of the record's bits. */
  spans(address: PackedAddress, length: number): Pick<PackedNodeBits, "words" | "masks"> {
    const mask = new Int32Array(length);
    for (const [name, type] of this.fields) type.mark(mask, fieldAddress(address, name));
    const words = [...mask.keys()].filter((word) => mask[word] !== 0);
    return { words, masks: words.map((word) => mask[word]!) };
  }
}
