/** Lets a search go on from a checkpoint although the same nodes now have other dumps, as under another version of Node. */

import type { Host, Input } from "../hosts/host.ts";
import { runHostAndValidate } from "./checked-run.ts";
import type { LocalStateType } from "./values.ts";

/**
 * The digests that a checkpoint has for its local states, by those that they have today. This takes a replay of each, so it is
 * done only if the first or the last one differs. A difference that these hide ends the search as a call with two outcomes.
 * @param restored the local states of the checkpoint, in the order in which they were found
 */
export function storedDigestsOf(
  { host, locals, count }: { readonly host: Host; readonly locals: LocalStateType; readonly count: number },
  restored: readonly number[],
  historyOf: (local: number) => readonly Input[],
): Map<string, string> {
  const renamingsOf = (local: number): [today: string, stored: string][] => {
    const stored = locals.decode(local)._host.identity!;
    const result = runHostAndValidate(host, historyOf(local), count);
    const today = "digest" in result ? result.digest : undefined;
    return today === undefined || today === stored ? [] : [[today, stored]];
  };
  const running = restored.filter((local) => locals.decode(local)._host.identity !== undefined);
  const isAffected = [...running.slice(0, 1), ...running.slice(-1)].flatMap(renamingsOf).length > 0;
  return new Map(isAffected ? running.flatMap(renamingsOf) : []);
}
