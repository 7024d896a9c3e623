/**
 * A built-in specification may have a companion, which judges the same view by other rules. A model that refines the one gets a
 * property for the other, which is checked only on request.
 */

import type { Property, Specification } from "./property.ts";

type NamedProperty = readonly [string, Property<unknown>];

interface Companion<A> {
  /** The name of its property. */
  readonly name: string;
  readonly specification: Specification<A>;
}

const companions = new WeakMap<object, Companion<unknown>>();
const added = new WeakSet<object>();

export function setCompanionSpecification<A>(specification: Specification<A>, companion: Companion<A>): void {
  companions.set(specification, companion);
}

/** The properties, followed by their companions. If a name is taken, that of the accompanied property is added to it. */
export function addCompanionProperties(properties: readonly NamedProperty[]): NamedProperty[] {
  const all = [...properties];
  for (const [name, property] of properties) {
    const companion = property.kind === "refines" && companions.get(property.specification);
    if (!companion) continue;
    const free = [companion.name, `${companion.name}-of-${name}`].find((one) =>
      all.every(([taken]) => taken !== one),
    );
    if (free === undefined) continue;
    const made = { ...property, specification: companion.specification };
    added.add(made);
    all.push([free, made]);
  }
  return all;
}

/** Whether a property is a companion. The model's code does not declare it, so a proof cannot read it there. */
export const isCompanionProperty = (property: Property<unknown>): boolean => added.has(property);

/** The name of the property that accompanies `property`; `undefined` if none does. */
export function companionPropertyName(
  properties: readonly NamedProperty[],
  property: Property<unknown>,
): string | undefined {
  if (property.kind !== "refines") return undefined;
  const { specification } = companions.get(property.specification) ?? {};
  return properties.find(
    ([, one]) => one.kind === "refines" && one.specification === specification && one.view === property.view,
  )?.[0];
}
