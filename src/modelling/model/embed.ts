/** Embeds the actions of a system in a larger system. */

import { asDomain, draftPartAtPath, SubstateDomain } from "../schema/received.ts";
import type { Action } from "./model.ts";

/** Lifts `action` to a larger state that holds the action's own state at `path`. */
export function embedAction<S>(action: Action<S>, path: readonly string[]): Action<unknown> {
  const { parameters, mayBeAbsent = false } = action;
  return {
    mayBeAbsent,
    parameters: Object.fromEntries(
      Object.entries(parameters).map(([name, domain]) => [name, new SubstateDomain(asDomain(domain), path)]),
    ),
    body: (state, choice) => action.body(draftPartAtPath(state, path) as S, choice),
  };
}
