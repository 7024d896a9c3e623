/** Inserts code into JavaScript without moving a line. */

import { decode, encode } from "@jridgewell/sourcemap-codec";

/** A module, and the mappings of its source map. */
export interface MappedCode {
  readonly code: string;
  readonly mappings: string;
}

export type TextInsertion = readonly [offset: number, text: string];

/** Inserts texts without line breaks, which are sorted by offset. */
export function applyTextInsertions(
  { code, mappings }: MappedCode,
  insertions: readonly TextInsertion[],
): MappedCode {
  const segments = decode(mappings);
  let next = 0;
  let lineStart = 0;
  const lines = code.split("\n").map((line, number) => {
    const added: TextInsertion[] = [];
    for (; next < insertions.length && insertions[next]![0] <= lineStart + line.length; next++)
      added.push([insertions[next]![0] - lineStart, insertions[next]![1]]);
    lineStart += line.length + 1;
    let i = 0;
    let shift = 0;
    for (const segment of segments[number] ?? []) {
      for (; i < added.length && added[i]![0] <= segment[0]; i++) shift += added[i]![1].length;
      segment[0] += shift;
    }
    const pieces = added.map(([column, text], k) => line.slice(added[k - 1]?.[0] ?? 0, column) + text);
    return pieces.join("") + line.slice(added.at(-1)?.[0] ?? 0);
  });
  return { code: lines.join("\n"), mappings: encode(segments) };
}
