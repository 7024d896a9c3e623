/** Reads a plain state out of the solver's answer. */

import type { Instance } from "../../model/instance.ts";
import { type Literal, literal, Term } from "../logic/term.ts";
import type { SymbolicSystem } from "../system/symbolic-system.ts";
import { execute } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { replaced, termsOf, type Value } from "../values/value.ts";

export interface StateReader {
  /** The terms whose values make up the arbitrary state. */
  readonly watched: readonly Term[];
  /** `undefined` if they are no state, since a sum has overflowed. */
  read(values: readonly Literal[]): object | undefined;
}

/** @param instance has the bounds of `system`, which is finite */
export function stateReader(system: SymbolicSystem, { root }: Instance): StateReader {
  const inSystem = <T>(code: () => T): T => execute(true, code).result;
  const contents = inSystem(() => system.draft(system.arbitrary).contents());
  const watched = [...new Set(inSystem(() => termsOf(contents)))].filter(
    (term) => term.literal === undefined,
  );
  return {
    watched,
    read(values) {
      const known = new Map(watched.map((term, i) => [term, literal(values[i]!)]));
      const state = inSystem(() => plainOf(replaced(contents, (term) => known.get(term) ?? term)));
      // The initial state has the counters of faults.
      return asState(root, { ...root.initial, ...(state as object) });
    },
  };
}

/** `undefined` if `data` is not of the type. */
export function asState(root: Instance["root"], data: unknown): object | undefined {
  try {
    return root.from(data, "");
  } catch {
    return undefined;
  }
}

function plainOf(value: Value): unknown {
  if (value instanceof Term) return value.literal;
  if (value instanceof List) return value.fixedItems().map(plainOf);
  if (!(value instanceof Fields)) return value;
  return Object.fromEntries(value.entries().map(([name, field]) => [name, plainOf(field)]));
}
