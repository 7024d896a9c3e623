/** Where a node crashes. */

import type { Effect, HandlerCall } from "./node-runner.ts";

export interface CrashPoint {
  readonly at: number;
  readonly node: string;
  /** In the middle of a call: what it had done by then. */
  readonly during?: {
    readonly call: HandlerCall;
    readonly message: string;
    readonly effects: readonly Effect[];
  };
  /** Further crashes, each in the middle of the restart after the one before: what that had done by then. */
  readonly restarts?: Restarts;
}

export type Restarts = readonly (readonly Effect[])[];

/** What a call can have done when it crashes. What is sent after everything was stored may as well be lost: that is a crash between calls. */
export function cutsOf(effects: readonly Effect[]): (readonly Effect[])[] {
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
