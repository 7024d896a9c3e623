/** How often each action, fault and abstract event happened. */

import type { Instance } from "../../modelling/model/instance.ts";
import { unqualifiedEventName } from "../../modelling/model/property.ts";
import type { Coverage } from "./run.ts";

interface Seen {
  /** Step counts, in the order of the instance's transitions. */
  readonly fired: readonly number[];
  /** Event counts, keyed by `property/event`. */
  readonly events: { readonly [event: string]: number };
}

export function coverageOf(instance: Instance, { fired, events }: Seen): Coverage {
  const counts = instance.transitions.map(({ name, budget }, i) => ({ name, budget, count: fired[i]! }));
  const pick = (isFault: boolean): { [name: string]: number } =>
    Object.fromEntries(
      counts
        .filter(({ budget }) => (budget !== undefined) === isFault)
        .map(({ name, count }) => [name, count]),
    );
  // The property name distinguishes events of the same name in different refinements.
  const names = Object.keys(events);
  const isShared = (name: string): boolean =>
    names.some((other) => other !== name && unqualifiedEventName(other) === unqualifiedEventName(name));
  const counted = Object.fromEntries(
    Object.entries(events).map(([name, count]) => [
      isShared(name) ? name : unqualifiedEventName(name),
      count,
    ]),
  );
  // The order must not depend on which worker saw an event first.
  const named = instance.properties.flatMap(([name, property]) =>
    property.kind === "refines"
      ? property.specification.events.flatMap((event) => [event, `${name}/${event}`])
      : [],
  );
  const inOrder = new Set([...named.filter((event) => event in counted), ...Object.keys(counted).sort()]);
  return {
    actions: pick(false),
    faults: pick(true),
    events: Object.fromEntries([...inOrder].map((event) => [event, counted[event]!])),
  };
}
