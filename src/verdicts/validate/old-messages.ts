/** Drops messages that were sent long ago, which would fill the memory during a log of several hours. */

import type { Instance, Transition } from "../../modelling/model/instance.ts";
import { statePartValue } from "../../modelling/model/plain.ts";
import type { Domain } from "../../modelling/schema/domain.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";

/** A set whose messages are received. */
export interface MessageSetUsage {
  readonly isLookedInto: boolean;
}

/**
 * Removes from `state` the messages that `older` already had, except those in `needed`. This applies only to networks
 * that no model code has inspected, where receiving a message is its only effect. Networks that lose messages are added
 * to `thinned`, because model code may still inspect them later.
 */
export function dropOldMessages(
  { root, transitions }: Instance,
  state: object,
  older: object,
  { needed, thinned }: { readonly needed?: ReadonlySet<unknown>; readonly thinned?: Set<MessageSetUsage> },
): object {
  const received = new Set(
    transitions.flatMap(({ parameters }) => parameters.map(([, { within }]) => within)),
  );
  const thin = (type: AnySchemaType, value: unknown, old: unknown): unknown => {
    if (value === undefined || old === undefined) return value;
    if (type instanceof MutableSetType) {
      if (!received.has(type) || type.isLookedInto) return value;
      const known = new Set(old as Iterable<unknown>);
      const all = value as readonly unknown[];
      const kept = all.filter((message) => !known.has(message) || needed?.has(message));
      if (kept.length < all.length) thinned?.add(type);
      return kept;
    }
    if (!(type instanceof MutableRecordType)) return value;
    const fields = type.fields.map(([name, field]) => {
      const [is, was] = [value, old].map((record) => (record as { readonly [name: string]: unknown })[name]);
      return [name, thin(field, is, was)];
    });
    return Object.fromEntries(fields);
  };
  return thin(root, state, older) as object;
}

/** Restricts transitions to receiving messages that `older` did not have. */
export function restrictToNewMessages(
  root: Instance["root"],
  transitions: readonly Transition[],
  older: object,
): readonly Transition[] {
  const recent = (domain: Domain<unknown>): Domain<unknown> => {
    const { within } = domain;
    if (!(within instanceof MutableSetType) || within.isLookedInto) return domain;
    const old = new Set(statePartValue(root, older, within) as Iterable<unknown>);
    return domainWithChoices(domain, (current, draft) =>
      domain.choices(
        (current as readonly unknown[]).filter((message) => !old.has(message)),
        draft,
      ),
    );
  };
  return transitions.map((transition) => ({
    ...transition,
    parameters: transition.parameters.map(([name, domain]) => [name, recent(domain)] as const),
  }));
}

/** A copy of a domain with other choices. It works only on plain data. */
export function domainWithChoices(
  domain: Domain<unknown>,
  choices: Domain<unknown>["choices"],
): Domain<unknown> {
  return {
    within: domain.within,
    type: domain.type,
    numbering: undefined,
    choices,
    loopSource: () => {
      throw new TypeError("a domain that is known in part is for plain data");
    },
    print: (value) => domain.print(value),
    nodesIn: (value) => domain.nodesIn(value),
  };
}
