/** Adds to `nodes` every node of a graph from which one of them can be reached.  @param before the predecessors of each node */
export function addAncestors(
  nodes: Set<number>,
  before: ReadonlyMap<number, readonly number[]>,
): Set<number> {
  for (const node of nodes) for (const earlier of before.get(node) ?? []) nodes.add(earlier);
  return nodes;
}
