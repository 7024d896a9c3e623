/**
 * Looks for the loss of a committed entry, which the rules of the ADO are there to prevent. The rules compare positions, and so
 * may refuse a step long before it does harm. This specification compares only values, and lets a search go on past such a step.
 */

import { firstDefined } from "../../base/first-defined.ts";
import type { Specification } from "../../modelling/model/property.ts";
import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import { branch, isPositionInAdoTree, type Method, whyAdoBranchIsBroken } from "../ado/ado-r.ts";
import { type AdoView, adoViewShapeProblem, commitIndexProblem } from "./ado-view.ts";
import { logText } from "./explain-refinement.ts";

export const KEEPS_COMMITS_PROPERTY = "keeps-commits";

/** Every model that refines `ado` has a property with this specification. It shows its views as `ado` does. */
export function keepsCommitsSpecification({ print, tree }: Specification<AdoView>): Specification<AdoView> {
  const objection = (before: AdoView, after: AdoView): string | undefined => {
    const senseless = roundTreeProblem(after) ?? roundTreeProblem(before);
    if (senseless !== undefined) return senseless;
    const loss = describeLostCommit(before, after);
    return loss && `a commit is lost: ${loss}`;
  };
  return {
    initial: (view) => objection(view, view),
    explain(before, after) {
      const why = objection(before, after);
      return why === undefined ? { events: [] } : { why };
    },
    events: [],
    print,
    ...(tree && { tree }),
  };
}

/** Why a view does not give the log of each of its rounds; `undefined` if it does. */
export function roundTreeProblem(view: AdoView): string | undefined {
  return (
    adoViewShapeProblem(view) ??
    firstDefined(view.rounds, commitIndexProblem) ??
    firstDefined(view.rounds, ({ round }) => whyAdoBranchIsBroken(view.rounds, { round, index: 0 }))
  );
}

/**
 * Words a commit of either view with which the latest round's log does not begin after the step; `undefined` if there is none. An
 * earlier round may lack a commit without harm, since its leader is deposed. Neither view may have a {@link roundTreeProblem}.
 */
export function describeLostCommit(before: AdoView, after: AdoView): string | undefined {
  const latest = after.rounds.at(-1);
  const log = latest ? branch(after.rounds, { round: latest.round, index: latest.methods.length }) : [];
  const lost = [before, after]
    .flatMap(committedLogsOf)
    .find((committed) => !isSameJsonValue(committed, log.slice(0, committed.length)));
  if (lost === undefined) return undefined;
  const holder = latest
    ? `the latest leader, of round ${latest.round}, has ${logText(log)}`
    : "no round is left";
  return `${logText(lost)} was committed, but ${holder}`;
}

/** The logs that rounds have committed, and those that clients were told to be committed. */
function committedLogsOf({ rounds, answers }: AdoView): Method[][] {
  return [
    ...rounds.map(({ round, committed }) => ({ round, index: committed })),
    ...answers.map(({ at }) => at),
  ]
    .filter((position) => isPositionInAdoTree(rounds, position))
    .map((position) => branch(rounds, position));
}
