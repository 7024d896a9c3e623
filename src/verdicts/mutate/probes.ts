/** Measures which functions of a script run: a *probe* at the start of each function reports its number. */

import type { AnyNode } from "acorn";
import { allSyntaxNodesIn, isFunction } from "../../base/javascript/syntax-tree.ts";
import type { ParsedScript } from "./mutation.ts";

/** The global function that probes call. Whoever loads the scripts defines it. */
export const COVERAGE_PROBE_GLOBAL = "$muchadoProbe";

export interface ScriptsWithCoverageProbes {
  /** The text of each file with its probes. */
  readonly texts: ReadonlyMap<string, string>;
  /** The functions of all files, by the numbers that their probes report. */
  readonly functions: readonly AnyNode[];
}

type Insertion = readonly [offset: number, text: string];

export function addCoverageProbes(scripts: readonly ParsedScript[]): ScriptsWithCoverageProbes {
  const functions: AnyNode[] = [];
  const texts = new Map<string, string>();
  for (const { source, tree } of scripts) {
    const insertions = allSyntaxNodesIn(tree)
      .filter(isFunction)
      .flatMap((node) => probeIn(node.body, functions.push(node) - 1))
      .sort(([a], [b]) => a - b);
    const pieces = insertions.map(
      ([at, text], i) => source.text.slice(insertions[i - 1]?.[0] ?? 0, at) + text,
    );
    texts.set(source.file, pieces.join("") + source.text.slice(insertions.at(-1)?.[0] ?? 0));
  }
  return { texts, functions };
}

function probeIn({ type, start, end }: AnyNode, number: number): Insertion[] {
  const call = `${COVERAGE_PROBE_GLOBAL}(${number})`;
  if (type === "BlockStatement") return [[start + 1, `${call};`]];
  return [
    [start, `(${call}, `],
    [end, ")"],
  ];
}
