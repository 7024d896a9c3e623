/** Makes the two targets of each defect in docs/findings.md: one that shows it, and a twin that takes the precaution and holds. */

import type { Model } from "../../src/index.ts";
import { type NodeOptions, nodeModel } from "../../src/systems/nodes/nodes.ts";
import type { Bounds } from "./features.ts";

export interface Finding<Precaution> {
  readonly about: string;
  readonly lacks: Precaution;
  /** Bounds, and the faults `crash` and `fail`. Unless given, there are two nodes, one election and no request. */
  readonly needs: Bounds;
  /** Properties that another finding violates first. */
  readonly without?: NodeOptions["without"];
  /** Options that shorten the searches of both targets. */
  readonly narrowed?: Pick<NodeOptions, "network" | "requests" | "script">;
}

/** @param harness the library's options, with all precautions or without one */
export function targetsOf<Precaution extends string>(
  findings: { readonly [name: string]: Finding<Precaution> },
  harness: (lacks?: Precaution) => NodeOptions,
): Model[] {
  const safe = harness();
  return Object.entries(findings).flatMap(([key, { about, lacks, needs, without = [], narrowed }]) => {
    const name = `${safe.name}/${key}`;
    return [
      modelAt(needs, { ...harness(lacks), ...narrowed, name, about, without, expected: "violated" }),
      modelAt(needs, {
        ...safe,
        ...narrowed,
        name: `${name}-avoided`,
        about: `${name}, with the precaution ${lacks}`,
      }),
    ];
  });
}

/** A model with these defaults, for searches and for random runs. */
function modelAt({ crash = 0, fail, ...needs }: Bounds, options: NodeOptions): Model {
  const defaults: Bounds = { nodes: 2, election: 1, request: 0, ...needs };
  const model = nodeModel({ ...options, faults: { crash, ...(fail !== undefined && { fail }) } });
  const bounds = Object.entries(model.bounds).map(([name, { simulated: _, ...bound }]) => [
    name,
    { ...bound, default: defaults[name] ?? bound.default },
  ]);
  return { ...model, bounds: Object.fromEntries(bounds) };
}
