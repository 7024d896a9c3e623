/** The points at which a node can crash: between two calls, or after some of the effects of a call. */

import type { Parts } from "../../modelling/model/model.ts";
import { dependsOnEnabledness } from "../../modelling/model/property.ts";
import type { CallEffect, HandlerCall } from "./node-runner.ts";

export interface CrashPoint {
  readonly at: number;
  readonly node: string;
  /** For a crash during a call: the call, and its effects up to the crash. */
  readonly during?: {
    readonly call: HandlerCall;
    readonly message: string;
    readonly effects: readonly CallEffect[];
  };
  /** Further crashes, each during the restart after the previous one, with the effects of that restart so far. */
  readonly restarts?: InterruptedRestarts;
}

export type InterruptedRestarts = readonly (readonly CallEffect[])[];

/** Gives the prefixes of a call's effects after which a crash must be tried, because no crash between two calls has the same result. */
export type CrashPrefixSelector = (
  effects: readonly CallEffect[],
  call: HandlerCall,
) => (readonly CallEffect[])[];

const prefixesOf = (effects: readonly CallEffect[], least: number, most: number): (readonly CallEffect[])[] =>
  Array.from({ length: most - least + 1 }, (_, i) => effects.slice(0, least + i));

/** The nonempty prefixes that end before the last store. They suffice if a message that never arrives is as good as one never sent. */
export const effectPrefixesBeforeLastStore: CrashPrefixSelector = (effects) =>
  prefixesOf(
    effects,
    1,
    effects.findLastIndex(({ kind }) => kind === "persist"),
  );

/**
 * Chooses the crash points that a model's properties need. For a property of progress, an unsent message differs from an
 * undelivered one, so a call can crash before each effect. A property that only reads the network gets {@link effectPrefixesBeforeLastStore},
 * since a view may take a message as the record of what its sender has stored.
 * @param isTaken whether a call removes its message from the network, so that a crash before its first effect loses it
 */
export function crashPrefixSelectorFor(
  { properties = {} }: Parts<unknown>,
  isTaken: boolean,
): CrashPrefixSelector {
  if (!Object.values(properties).some((one) => one && dependsOnEnabledness(one)))
    return effectPrefixesBeforeLastStore;
  return (effects, { message }) =>
    prefixesOf(effects, isTaken && message !== undefined ? 0 : 1, effects.length - 1);
}

export function showCrashPoint({ node, during, restarts = [] }: CrashPoint): string {
  const again = restarts.map((effects) => `, and again in its restart ${showEffects(effects)}`).join("");
  if (during === undefined) return node + again;
  const { call, message, effects } = during;
  const given = [message, ...call.values].filter((text) => text !== "");
  return `${node} in ${call.handler}(${given.join(", ")}) ${showEffects(effects)}${again}`;
}

const showEffects = (effects: readonly CallEffect[]): string =>
  effects.length === 0
    ? "before it sends or persists"
    : `once it ${effects.map((effect) => (effect.kind === "send" ? `sends ${effect.type}` : "persists")).join(", ")}`;
