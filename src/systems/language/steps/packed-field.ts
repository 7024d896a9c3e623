/** Reads and writes one field of a packed state. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { BitPosition, PackedAddress } from "../../../modelling/schema/drafts/layout.ts";
import type { AnySchemaType, Scalar } from "../../../modelling/schema/drafts/type.ts";
import type { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { fieldAddress } from "../../../modelling/schema/types/record.ts";

/** A field of the state that holds the number of a value. */
export class PackedField<V> {
  readonly #type: Scalar<V>;
  readonly #path: string;
  readonly #word: number;
  readonly #shift: number;
  readonly #mask: number;

  constructor({ root, address }: Instance, ...path: string[]) {
    const inner = (type: AnySchemaType, name: string): AnySchemaType =>
      new Map((type as MutableRecordType<object, unknown>).fields).get(name)!;
    const { word, shift } = path.reduce<PackedAddress>(
      (at, name) => fieldAddress(at, name),
      address,
    ) as BitPosition;
    this.#type = path.reduce(inner, root) as Scalar<V>;
    this.#path = path.join(".");
    this.#word = word;
    this.#shift = shift;
    this.#mask = (1 << this.#type.bits) - 1;
  }

  read(words: Int32Array): number {
    return (words[this.#word]! >>> this.#shift) & this.#mask;
  }

  write(words: Int32Array, number: number): void {
    words[this.#word] = (words[this.#word]! & ~(this.#mask << this.#shift)) | (number << this.#shift);
  }

  decode(number: number): V {
    return this.#type.decode(number);
  }

  encode(value: V): number {
    return this.#type.encode(value, this.#path);
  }
}
