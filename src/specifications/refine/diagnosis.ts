/**
 * Says what a violation of refinement amounts to, which is one of three things: an entry is lost; a rule is broken and nothing is
 * lost yet; or the view is likely wrong. For a broken rule it adds why the rule matters, and which property looks for a loss.
 */

import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import { branch, roundOwnerText } from "../ado/ado-r.ts";
import type { AdoView } from "./ado-view.ts";
import { NO_TERM } from "./ballot-report.ts";
import { describeLostCommit, roundTreeProblem } from "./keeps-commits.ts";
import { methodOfEntry, type Observed, showEntries } from "./observed.ts";
import { NOT_IN_ADO_TREE_MESSAGE } from "./observed-rounds.ts";

const VIEW_IS_WRONG = "The view is likely wrong";

type Table = readonly (readonly [reason: RegExp, text: string])[];

const lookUp = (table: Table, why: string): string | undefined =>
  table.find(([reason]) => reason.test(why))?.[1];

/** Advice for the reasons that a mistake in a written view gives more often than one in a protocol. */
const MISTAKES: Table = [
  [
    /^the view's .*\.index is -/,
    "give a log that is shorter than what its round inherited a position in an earlier round",
  ],
  [/^the view's /, "correct that part of it"],
  [
    /holds position \(\d+,-\d+\)/,
    "if the protocol lets a log be that short, give it the position of its last entry, in the earlier round",
  ],
  [/is not in the tree$/, "an index counts only the entries that its round has appended, not the whole log"],
  [
    /is its own ancestor$|^PullPre: parent \((\d+),\d+\) is not of an earlier round than \1$/,
    "record a round's parent at its election, before the leader's log counts as one of the new round",
  ],
  [/ vanished$|was undone$/, "derive it from what a run never forgets, such as the messages that were sent"],
  [/^the first state has /, "a leader that needs no election can open its round with its first entry"],
  [/ is committed, and round \d+ has /, "subtract the inherited entries from the commit index"],
];

/** What may come of a broken rule, for the reasons of written views and of the observer. */
const RISKS: Table = [
  [/Adore's R/, "two sets of voters may have quorums that share no node, and then commit different entries"],
  [/the owner of round|has an owner already/, "two leaders of one round may commit different entries"],
  [
    /the parent of round|a method of round/,
    "nodes may now hold different entries at one position, and their votes count as the same",
  ],
  [/is not of an earlier round/, "a deposed leader may go on with entries that its round has never had"],
  [
    /PullPre: parent .* < committed|^n\d+ leads .* was committed/s,
    "an election that prefers an older log to a committed one can drop entries in another run",
  ],
  [
    /PushPre: later owner|without these entries$/,
    "the log of that later round may win an election, and replace what is committed",
  ],
  [
    /PushPre: \(\d+,0\) is outside/,
    "an inherited entry may be replaced until the round commits one of its own",
  ],
  [/^a client was told/, "the next leader may lack an entry that the client relies on"],
  [/^the client of/, "the client already acts on a result that the log does not give"],
  [/ and holds only | has compacted /, "the node may apply other entries than the committed ones"],
];

const ANY_RISK = "the next leader may then lack a committed entry";

const LOOK = /^To look for a loss, check with --property (.+)\. It may take larger bounds\.$/;

/** The property that a sentence of an explanation recommends; `undefined` for any other sentence. */
export const recommendedPropertyIn = (sentence: string): string | undefined => LOOK.exec(sentence)?.[1];

function brokenRule(why: string, lossProperty: string | undefined): string[] {
  return [
    `No entry is lost yet, but ${lookUp(RISKS, why) ?? ANY_RISK}.`,
    ...(lossProperty === undefined
      ? []
      : [`To look for a loss, check with --property ${lossProperty}. It may take larger bounds.`]),
  ];
}

/** The sentence that blames a written view for a reason; none if the protocol is the likelier cause. */
export function adoViewMistakeAdvice(why: string): string[] {
  const advice = lookUp(MISTAKES, why);
  return advice === undefined ? [] : [`${VIEW_IS_WRONG}: ${advice}.`];
}

/** The diagnosis of a step between two written views, which the ADO has refused for the reason `why`. */
export function diagnoseRefusedStep(
  why: string,
  [before, after]: readonly [AdoView, AdoView],
  lossProperty: string | undefined,
): string[] {
  const blame = adoViewMistakeAdvice(why);
  if (blame.length > 0) return blame;
  const senseless = roundTreeProblem(after) ?? roundTreeProblem(before);
  if (senseless !== undefined) return [`${VIEW_IS_WRONG}: ${senseless}.`];
  const loss = describeLostCommit(before, after);
  return loss === undefined ? brokenRule(why, lossProperty) : [`An entry is lost: ${loss}.`];
}

const TWO_COMMITS =
  /^two values are committed|^n\d+ commits .* was committed on all nodes$|\(the committed log .* is no prefix/s;

/**
 * The diagnosis of a step to which the observer objects. The ADO has not taken that step, so the rounds do not show it, and the
 * objections must tell what is lost.
 * @param hasAgreement whether the model has the property `agreement`, which compares commits without the ADO
 */
export function diagnoseObserverViolation(why: string, observed: Observed, hasAgreement: boolean): string[] {
  const { rounds, strays, committed, wrong } = observed;
  const objections = Object.values(wrong);
  if (objections.some((one) => TWO_COMMITS.test(one)))
    return ["An entry is lost: another one is committed in its place."];
  if (isLackedByLatestLeader(why, observed))
    return ["An entry is lost: it was committed, and the latest leader lacks it."];
  const led = [...rounds, ...strays].map(({ round }) => round);
  const hasUnledEntry =
    led.length === 0 || committed.some(({ term }) => term !== NO_TERM && !led.includes(term));
  if (hasUnledEntry && why.includes(NOT_IN_ADO_TREE_MESSAGE))
    return [
      `${VIEW_IS_WRONG}: no node was seen to lead the term of an entry. Check \`leads\` and \`term\` in \`observe\`.`,
    ];
  // A search for `agreement` would stop at this very step if that is violated too.
  return brokenRule(why, hasAgreement && !("agreement" in wrong) ? "agreement" : undefined);
}

/**
 * The sentence that blames `observe` for a log of a term without a leader; none for other objections. Such a log violates `log-match`
 * when it is appended, so a search stops before the commit that {@link diagnoseObserverViolation} would explain.
 */
export function unledLogAdvice(why: string, { rounds, strays }: Observed): string[] {
  const isUnled =
    why.includes("which no node was seen to lead") ||
    (why.includes("which no valid leader had") && rounds.length + strays.length === 0);
  const advice =
    "check that `observe` sets `leads`, and gives a log the term of the leader that it came from";
  return isUnled ? [`${VIEW_IS_WRONG}: ${advice}.`] : [];
}

/** Whether the objection shows that the leader of the latest term lacks a committed entry. */
function isLackedByLatestLeader(why: string, { rounds, strays, committed }: Observed): boolean {
  const latest = [...rounds, ...strays].toSorted((a, b) => a.round - b.round).at(-1);
  if (latest === undefined || committed.length === 0) return false;
  const [, term, log] = /^n\d+ leads term (\d+) with the log (.*)$/s.exec(why) ?? [];
  if (log !== undefined) {
    const start = showEntries(committed).slice(0, -1);
    return Number(term) >= latest.round && !log.startsWith(`${start}]`) && !log.startsWith(`${start}, `);
  }
  const [, node, held] = /^(n\d+) has committed \d+ entries, and holds only (\d+)$/.exec(why) ?? [];
  if (node !== undefined) return node === roundOwnerText(latest.owner) && Number(held) < committed.length;
  const last = rounds.at(-1);
  if (last === undefined || !/^n\d+ commits .* was elected for term /s.test(why)) return false;
  const methods = branch(rounds, { round: last.round, index: last.methods.length });
  return !isSameJsonValue(methods.slice(0, committed.length), committed.map(methodOfEntry));
}
