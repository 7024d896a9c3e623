/**
 * Replays a state of ADO-R on ADO-21. A concrete run can win and commit rounds in any order. ADO-21 cannot follow that step by
 * step, because there a later owner preempts an earlier one for good. Sorted by round, however, the same events are a run of
 * ADO-21 that ends with the same log. The paper proves refinement by such a reordering. Here it is a second check, independent
 * of the guards of ADO-R.
 */

import {
  type Ado2021State,
  applyAdoInvoke,
  applyAdoPull,
  applyAdoPush,
  type CacheId,
  clientNextCacheId,
  commitAdoBranch,
  EMPTY_ADO,
  lastCommittedCacheId,
} from "./ado-21.ts";
import {
  type AdoR,
  adoPositionText,
  findAdoRound,
  isPositionInAdoTree,
  type Position,
  persist,
} from "./ado-r.ts";

/** Replays rounds in ascending order on ADO-21. Returns the final state, or a message about the step that ADO-21 refuses. */
export function replaySorted(rounds: AdoR): Ado2021State | string {
  const caches = new Map<string, CacheId>();
  const cacheAt = (position: Position): CacheId => {
    if (position.index > 0) return caches.get(adoPositionText(position))!;
    return position.round === 0 ? "" : cacheAt(findAdoRound(rounds, position.round)!.parent);
  };
  let ado = EMPTY_ADO;
  for (const { round, owner, parent, methods, committed } of rounds) {
    const refused = (what: string): string => `ADO-21, rounds in order: round ${round} cannot ${what}`;
    const hasParent = parent.round < round && isPositionInAdoTree(rounds, parent);
    const pulled = hasParent ? applyAdoPull(ado, owner, round, cacheAt(parent)) : undefined;
    if (pulled === undefined) return refused(`pull at ${adoPositionText(parent)}`);
    ado = pulled;
    for (const [i, method] of methods.entries()) {
      caches.set(adoPositionText({ round, index: i + 1 }), clientNextCacheId(ado, owner)!);
      const invoked = applyAdoInvoke(ado, owner, method);
      if (invoked === undefined) return refused(`invoke method ${i + 1}`);
      ado = invoked;
    }
    if (committed < 0) continue;
    if (committed > methods.length) return refused(`push (${round},${committed})`);
    const target = cacheAt({ round, index: committed });
    const pushed = committed === 0 ? pushInherited(ado, target) : applyAdoPush(ado, owner, target);
    if (pushed === undefined) return refused(`push (${round},${committed})`);
    ado = pushed;
  }
  const log = ado.persist.map(({ method }) => method);
  const expected = persist(rounds);
  if (JSON.stringify(log) !== JSON.stringify(expected)) {
    return `ADO-21, rounds in order, commits ${JSON.stringify(log)} instead of ${JSON.stringify(expected)}`;
  }
  return ado;
}

/** Commits only what a round adopted. The published ADO-21 has no such step: its push commits a method of the pusher. */
function pushInherited(ado: Ado2021State, target: CacheId): Ado2021State | undefined {
  if (target === lastCommittedCacheId(ado)) return ado;
  return ado.tree.some(({ id }) => id === target) ? commitAdoBranch(ado, target) : undefined;
}
