/** Turns ADO-R into a tree for display. An election is a child of the position it adopted, and its methods follow it. */

import type { AdoCacheDrawing, AdoCacheTree } from "../../modelling/model/property.ts";
import {
  type AdoR,
  adoMethodText,
  adoPositionText,
  committedMethodsText,
  findAdoRound,
  isPositionInAdoTree,
  type Position,
  roundOwnerText,
} from "./ado-r.ts";

/** The tree of the rounds. Index 0 of a round is its election. */
export function cacheTreeOfRounds(rounds: AdoR, answers: readonly string[] = []): AdoCacheTree {
  const committed = new Set(
    rounds.flatMap(({ round, committed: index }) => committedUpTo(rounds, { round, index })),
  );
  const cache = (
    position: Position,
    parent: Position,
    rest: Pick<AdoCacheDrawing, "kind" | "owner" | "label">,
  ): AdoCacheDrawing => ({
    id: adoPositionText(position),
    parent: parent.round === 0 ? null : adoPositionText(parent),
    round: position.round,
    isCommitted: committed.has(adoPositionText(position)),
    ...rest,
  });
  const caches = rounds.flatMap(({ round, owner: id, parent, methods }) => {
    const owner = roundOwnerText(id);
    return [
      cache({ round, index: 0 }, parent, { kind: "election", owner, label: "" }),
      ...methods.map((method, i) =>
        cache(
          { round, index: i + 1 },
          { round, index: i },
          { kind: "method", owner, label: adoMethodText(method) },
        ),
      ),
    ];
  });
  return { caches, log: committedMethodsText(rounds), answers };
}

/** The ids that a commit of `position` covers: all elections and methods on its branch that exist in the tree. */
function committedUpTo(rounds: AdoR, position: Position): string[] {
  const covered = new Set<string>();
  let at = position;
  while (at.round > 0 && isPositionInAdoTree(rounds, at) && !covered.has(adoPositionText(at))) {
    for (let index = at.index; index >= 0; index--) covered.add(adoPositionText({ round: at.round, index }));
    at = findAdoRound(rounds, at.round)!.parent;
  }
  return [...covered];
}
