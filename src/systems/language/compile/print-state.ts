/** Formats the states of objects for traces. */

import {
  type CondensedAdo,
  latestAdoOwner,
  UNLIMITED_PULL_TIMES,
} from "../../../specifications/ado/condensed.ts";
import { printValue, type Value } from "./values.ts";

/** `owner = Some(1), vote = YES` */
export function printFieldValues(fields: readonly string[], state: readonly Value[]): string {
  return fields.map((field, i) => `${field} = ${printValue(state[i]!)}`).join(", ");
}

/** The object as a trace shows it: its committed state, the number of uncommitted methods, its owner, and the times left. */
export function printAdoState(fields: readonly string[], object: CondensedAdo): string {
  const { committed, ado, left } = object;
  const owner = latestAdoOwner(object);
  return [
    printFieldValues(fields, committed as readonly Value[]),
    ...(ado.tree.length > 0 ? [`${ado.tree.length} uncommitted`] : []),
    ...(owner > 0 ? [`owned by c${owner}`] : []),
    ...(left === UNLIMITED_PULL_TIMES ? [] : [left === 1 ? "1 time left" : `${left} times left`]),
  ].join("; ");
}
