/** Names the fields that make a search long. Statistics, times and random ids have many values, and seldom matter. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { nodeFieldsAfterHistory } from "./description.ts";
import type { NodeCallCache } from "./node-calls.ts";

const SAMPLED_STATES = 150;
const NAMED_FIELDS = 5;

/** A sentence about a sample of one node's local states; `undefined` if the host names no fields. */
export function highCardinalityFieldsText(calls: NodeCallCache): string | undefined {
  const { host, locals, inputs } = calls.nodes;
  const states = [...calls.known.keys()].filter((local) => {
    const { node, identity } = locals.decode(local)._host;
    return node === 0 && identity !== undefined;
  });
  const stride = Math.ceil(states.length / SAMPLED_STATES);
  const sample = states.filter((_, i) => i % stride === 0);
  const values = new Map<string, Set<string>>();
  for (const local of sample) {
    const history = calls.historyOf(local).map((input) => inputs.decode(input));
    for (const [path, value] of nodeFieldsAfterHistory(host, history, "dump"))
      getOrCreate(values, path, () => new Set()).add(value);
  }
  // The items of a list or a map count as one field, with the values of the item that has most.
  const counts = new Map<string, number>();
  for (const [path, { size }] of values) {
    const field = path.replaceAll(/\[[^\]]*\]/g, "[]");
    if (size > (counts.get(field) ?? 1)) counts.set(field, size);
  }
  const most = [...counts].sort(([, a], [, b]) => b - a).slice(0, NAMED_FIELDS);
  if (most.length === 0) return undefined;
  const list = most.map(([field, count]) => `${field} (${count})`).join(", ");
  return `in ${sample.length} states of n1, these fields have the most distinct values: ${list}. If one has no influence on the node, leave it out of the dump`;
}
