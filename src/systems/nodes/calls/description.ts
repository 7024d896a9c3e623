/** The fields of a node by name, for messages. A host need not know them. */

import { runWithoutBuiltInGuards } from "../../../modelling/model/audit/built-ins/patch.ts";
import type { Host } from "../hosts/host.ts";
import { differenceText } from "./difference.ts";
import { type AddressedInput, toHostInput } from "./values.ts";

/** Values as texts, by path. */
export type TextsByPath = ReadonlyMap<string, string>;

const MAX_FIELDS = 3;

/** Empty if the host cannot describe the node. */
export function nodeFieldsAfterHistory(
  host: Host,
  history: readonly AddressedInput[],
  part: "dump" | "node",
): TextsByPath {
  const text = runWithoutBuiltInGuards(() => host.describe?.(history.map(toHostInput), part)) ?? "";
  return new Map(Array.from(text.matchAll(/^(.*?) = (.*)$/gm), ([, path, value]) => [path!, value!]));
}

/** `missed is 0 one time and 2 the other`; `undefined` if no field differs. */
export function fieldDifferenceText(one: TextsByPath, other: TextsByPath): string | undefined {
  const paths = [...new Set([...one.keys(), ...other.keys()])].filter(
    (path) => one.get(path) !== other.get(path),
  );
  const told = paths.slice(0, MAX_FIELDS).map((path) => differenceText(path, one.get(path), other.get(path)));
  if (paths.length > MAX_FIELDS) told.push(`${paths.length - MAX_FIELDS} more differ`);
  return told.join("; ") || undefined;
}
