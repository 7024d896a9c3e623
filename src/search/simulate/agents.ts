/** Infers who takes a step from what it changes, because models do not declare this. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { PackedAddress } from "../../modelling/schema/drafts/layout.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { fieldAddress, MutableRecordType } from "../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";
import { NodeType } from "../../modelling/schema/types/values.ts";

/**
 * The agents of a model are its nodes, its faults, and each action that changes no node. A step belongs to the first
 * node whose element it changes in some array.
 */
export class SchedulingAgents {
  readonly names: readonly string[];
  /** The bits that belong to each node. */
  readonly #masks: readonly Int32Array[];
  readonly #isFault: readonly boolean[];

  constructor(instance: Instance) {
    const masks = new Map<string, Int32Array>();
    collect(instance.root, instance.address, (node, mark) => {
      const mask = masks.get(node) ?? new Int32Array(instance.words);
      mark(mask);
      masks.set(node, mask);
    });
    this.#masks = [...masks.values()];
    this.#isFault = instance.transitions.map(({ budget }) => budget !== undefined);
    // The actions follow the nodes. They own the steps that change no node's bits.
    this.names = [...masks.keys(), ...instance.transitions.map(({ name }) => name)];
  }

  /** The index of a step's agent. `at` is the offset of the successor in `after`. */
  of(action: number, before: Int32Array, after: Int32Array, at = 0): number {
    if (!this.#isFault[action]) {
      for (let node = 0; node < this.#masks.length; node++) {
        const mask = this.#masks[node]!;
        for (let i = 0; i < mask.length; i++)
          if (((before[i]! ^ after[at + i]!) & mask[i]!) !== 0) return node;
      }
    }
    return this.#masks.length + action;
  }
}

type Mark = (mask: Int32Array) => void;

/** Calls back for each element of each array that nodes index. */
function collect(
  type: AnySchemaType,
  address: PackedAddress,
  found: (node: string, mark: Mark) => void,
): void {
  if (type instanceof MutableRecordType) {
    for (const [name, field] of type.fields) collect(field, fieldAddress(address, name), found);
  }
  if (!(type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType)) return;
  for (let i = 0; i < type.index.size; i++) {
    if (type.index instanceof NodeType)
      found(type.index.print(type.index.decode(i)), (mask) => type.markElement(mask, address, i));
    else if (type instanceof MutableNestedArrayType)
      collect(type.row, (address as readonly PackedAddress[])[i]!, found);
  }
}
