/** Where a node crashes. */

import type { Effect, HandlerCall } from "./node-runner.ts";

export interface CrashPoint {
  readonly at: number;
  readonly node: string;
  /** For a crash during a call: the call, and its effects up to the crash. */
  readonly during?: {
    readonly call: HandlerCall;
    readonly message: string;
    readonly effects: readonly Effect[];
  };
  /** Further crashes, each during the restart after the previous one, with the effects of that restart so far. */
  readonly restarts?: Restarts;
}

export type Restarts = readonly (readonly Effect[])[];

/**
 * The prefixes of a call's effects at which it can crash. A crash after the last store equals one between calls, with lost
 * messages.
 */
export function crashPrefixesOf(effects: readonly Effect[]): (readonly Effect[])[] {
  const last = effects.findLastIndex(({ kind }) => kind === "persist");
  const cuts = [];
  for (let done = 1; done <= last; done++) cuts.push(effects.slice(0, done));
  return cuts;
}

export function showPoint({ node, during, restarts = [] }: CrashPoint): string {
  const again = restarts.map((effects) => `, and again in its restart ${showEffects(effects)}`).join("");
  if (during === undefined) return node + again;
  const { call, message, effects } = during;
  const given = [message, ...call.values].filter((text) => text !== "");
  return `${node} in ${call.handler}(${given.join(", ")}) ${showEffects(effects)}${again}`;
}

const showEffects = (effects: readonly Effect[]): string =>
  `once it ${effects.map((effect) => (effect.kind === "send" ? `sends ${effect.type}` : "persists")).join(", ")}`;
