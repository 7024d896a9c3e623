/**
 * Generates the functions that read and write the parts of a theorem's state. Their source has the names of the parts as
 * constants, because looking up variable names took a quarter of the time of a search.
 */

import type { ProgramStateParts, ProgramStep } from "./program-moves.ts";

/** Reads and writes the named parts of a state. Each part is replaced as a whole. */
export interface StatePartsAccessor<Draft> {
  /** Reads all parts, in the order of their names. */
  read(s: Draft): ProgramStateParts;
  /** Writes the parts that a step changes. */
  write(s: Draft, move: ProgramStep): void;
}

/** Generates the access to a state with these objects and clients, and with the field `seen` if `hasSeen`. */
export function generateStatePartsAccessor<Draft>(
  objects: readonly string[],
  clients: readonly string[],
  hasSeen: boolean,
): StatePartsAccessor<Draft> {
  const [objectParts, clientParts] = [partsOf("objects", objects), partsOf("clients", clients)];
  const read = `return {
    objects: [${objectParts}], clients: [${clientParts}]${hasSeen ? ", seen: s.seen" : ""}
  };`;
  const write = `
    for (let i = 0; i < move.objects.length; i++) {
      const [index, after] = move.objects[i];
      ${replace(objectParts)}
    }
    const [index, after] = move.client;
    ${replace(clientParts)}
    ${hasSeen ? "if (move.seen !== undefined) s.seen = move.seen;" : ""}`;
  return {
    read: new Function("s", `"use strict"; ${read}`) as (s: Draft) => ProgramStateParts,
    write: new Function("s", "move", `"use strict"; ${write}`) as (s: Draft, move: ProgramStep) => void,
  };
}

function partsOf(record: string, names: readonly string[]): string[] {
  return names.map((name) => `s.${record}[${JSON.stringify(name)}]`);
}

/** Source code that assigns `after` to the part with the number `index`. */
function replace(parts: readonly string[]): string {
  return `switch (index) { ${parts.map((part, i) => `case ${i}: ${part} = after; break;`).join(" ")} }`;
}
