/** Asks a model's own properties about local states, outside any run. */

import type { Property } from "../../model/property.ts";
import { muted } from "../../schema/drafts/alarm.ts";
import { isAskedByLibraries } from "../../schema/drafts/unknown-names.ts";
import type { Local } from "../calls/values.ts";
import type { Draft } from "../steps/state.ts";

export type Properties = { readonly [name: string]: Property<Draft> };

/** The tests of these properties that a step between some local states passes. It is made up, so a test may well throw. */
export function satisfiedBy(
  properties: Properties,
  before: readonly Local[],
  after: readonly Local[],
): string[] {
  const [was, now] = [before, after].map((seen) => ({
    nodes: { get: (node: number) => seen[node], values: () => seen },
    requests: [],
  }));
  const passes = (test: unknown, property: Property<Draft>): boolean => {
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

/** The fields that the properties read of some nodes, and that none has ever shown, as `isDone` for `done`. */
export function fieldsNeverShown(properties: Properties, reached: readonly Local[], count: number): string[] {
  const [shown, missing] = [new Set(reached.flatMap((local) => Object.keys(local))), new Set<string>()];
  const get = (local: Local, name: string | symbol): unknown => {
    if (typeof name === "string" && !shown.has(name) && !(name in local) && !isAskedByLibraries(name))
      missing.add(name);
    return Reflect.get(local, name);
  };
  for (const local of reached) {
    const nodes = Array<Local>(count).fill(new Proxy(local, { get }));
    muted(() => satisfiedBy(properties, nodes, nodes));
  }
  return [...missing].sort();
}
