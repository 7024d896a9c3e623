/** The interned types of the parts of a theorem's state, and how a renaming of the clients acts on them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type EmbeddedNodeIds, InternedType } from "../../../modelling/schema/types/interned.ts";
import type { NodeType } from "../../../modelling/schema/types/values.ts";
import type { Method } from "../../../specifications/ado/ado-r.ts";
import { clientSymmetryHash, unorderedHash } from "../../../specifications/ado/client-signs.ts";
import type { CondensedAdo } from "../../../specifications/ado/condensed.ts";
import type { ClientPermutation, InternedAdoOperations } from "../../../specifications/ado/shared-objects.ts";
import type { RenameClients } from "../compile/client-names.ts";
import type { CompiledAdo } from "../compile/flow.ts";
import { printAdoState } from "../compile/print-state.ts";
import type { Value } from "../compile/values.ts";

/** The most distinct values that one part of the state (an object, a client or the observer) can take in a search. */
const MAX_VALUES = 2 ** 20;

/** An interned part of the state. Its values come from this module and are plain and never changed, so they are not checked or frozen. */
export class StatePartType<V> extends InternedType<V> {
  constructor(first: V, { print, ids }: { print: (value: V) => string; ids?: EmbeddedNodeIds<V> }) {
    super(first, MAX_VALUES, print, ids);
  }

  protected override plain(value: V): V {
    return value;
  }
}

/**
 * The type of the state's field for an object. Objects of one ADO share it, and so share their interned values. If the clients
 * `ids` are interchangeable, `restate` renames them in the object's states.
 */
export function adoObjectStatePartType(
  { fields }: CompiledAdo,
  first: CondensedAdo,
  objects: InternedAdoOperations,
  ids: NodeType | undefined,
  restate: RenameClients | undefined,
) {
  const renamings = new Map<string, ClientPermutation>();
  const renamingOf = (image: readonly number[]): ClientPermutation => {
    const nameOf = clientRenaming(image);
    return { nameOf, restate: (state) => restate!(state as readonly Value[], nameOf) as Method };
  };
  const rename = (object: CondensedAdo, image: readonly number[]): CondensedAdo =>
    objects.renamed(
      object,
      getOrCreate(renamings, image.join(), () => renamingOf(image)),
    );
  const signs = Array.from({ length: ids?.size ?? 0 }, (_, id) => {
    const nameOf = clientRenaming(Array.from({ length: ids!.size }, (_, other) => (other === id ? 0 : 1)));
    const known = new Map<Method, number>();
    return (state: Method): number =>
      getOrCreate(known, state, () => unorderedHash(restate!(state as readonly Value[], nameOf)));
  });
  return new StatePartType(first, {
    print: (object) => printAdoState(fields, object),
    ...(ids && {
      ids: { of: ids, rename, signOf: (object, id) => clientSymmetryHash(object, id + 1, signs[id]!) },
    }),
  });
}

/** Maps each client to its number after a renaming of ids. Ids count from 0, but client 0 is nobody. */
export function clientRenaming(image: readonly number[]): (client: number) => number {
  return (client) => (client > 0 ? image[client - 1]! + 1 : client);
}
