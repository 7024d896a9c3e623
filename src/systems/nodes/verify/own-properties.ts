/** Asks a model's own properties about local states, outside any run. */

import type { Property } from "../../../modelling/model/property.ts";
import type { LocalState } from "../calls/values.ts";
import type { ClusterDraft } from "../steps/state.ts";

export type ClusterProperties = { readonly [name: string]: Property<ClusterDraft> };

/** The tests of these properties that a step between some local states passes. It is made up, so a test may well throw. */
export function propertiesPassedBySyntheticStep(
  properties: ClusterProperties,
  before: readonly LocalState[],
  after: readonly LocalState[],
): string[] {
  const [was, now] = [before, after].map((seen) => ({
    nodes: Object.assign([...seen], { get: (node: number) => seen[node], values: () => seen }),
    requests: [],
  }));
  const passes = (test: unknown, property: Property<ClusterDraft>): boolean => {
    try {
      return typeof test === "function" && test(was, property.kind === "always" ? 0 : now) === true;
    } catch {
      return false;
    }
  };
  return Object.entries(properties).flatMap(([name, property]) =>
    Object.values(property ?? {}).flatMap((test) => (passes(test, property) ? name : [])),
  );
}
