/**
 * Gives reports the model's names for its nodes. The ADO and the observer know nodes by number, and call them n1, n2 and so on in
 * their reasons. Those are stored in states and files, so the names are replaced only when a report is worded.
 */

import type { Instance } from "../../modelling/model/instance.ts";
import type { StepLabel } from "../../modelling/model/plain.ts";
import { findAdoRound } from "../ado/ado-r.ts";
import { isAdoView } from "./ado-view.ts";

/** Matches a log or a text in quotes, whose values are left alone, or else the name of a node. */
const LOG_OR_NODE = /\[[^\]]*\]|"[^"]*"|(?<![\w:.-])n(\d+)\b/g;

/** A text of the ADO or the observer, with `prefix` in place of the n in the names of nodes. */
export const replaceNodeNamePrefix = (text: string, prefix = "n"): string =>
  text.replaceAll(LOG_OR_NODE, (whole, number?: string) => (number === undefined ? whole : prefix + number));

/** A line of a printed view, with `prefix` in the name of its round's owner. */
export const replaceOwnerNamePrefix = (line: string, prefix: string): string =>
  line.replace(/^(round \d+ of )\D+(?=\d+ after \()/, (_, start: string) => start + prefix);

/**
 * What the names of the owners in a written view begin with. An owner is a mere number, which need not stand for a node of the
 * model. It is taken for one if every step that opens a round has a node with the owner's number as a parameter.
 */
export function inferOwnerNamePrefix(
  { transitions }: Instance,
  { first, steps }: { readonly first: object; readonly steps: readonly ChosenStep[] },
  viewAt: (state: object) => unknown,
): string {
  const views = [first, ...steps.map(({ after }) => after)].map(viewAt);
  const [some = [], ...others] = steps.flatMap(({ label }, i) => {
    const [before, after] = [views[i], views[i + 1]];
    if (label === undefined || !isAdoView(before) || !isAdoView(after)) return [];
    const { parameters = [] } = transitions.find(({ name }) => name === label.action) ?? {};
    // The members of a quorum are no evidence, since they may be nodes of another kind.
    const nodes = parameters.flatMap(([name, domain]) =>
      Array.isArray(label.choice[name]) ? [] : domain.nodesIn(label.choice[name]),
    );
    return after.rounds
      .filter(({ round }) => !findAdoRound(before.rounds, round))
      .map(({ owner }) => nodes.flatMap((node) => new RegExp(`^(\\D+)${owner + 1}$`).exec(node)?.[1] ?? []));
  });
  const common = new Set(some.filter((prefix) => others.every((prefixes) => prefixes.includes(prefix))));
  return common.size === 1 ? [...common][0]! : "n";
}

interface ChosenStep {
  readonly after: object;
  readonly label?: Pick<StepLabel, "action" | "choice">;
}
