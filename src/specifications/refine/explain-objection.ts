/** Completes an objection of the observer, which says what happened, with the rule that it breaks. */

import { adoRuleTextForRefusal } from "./explain-refinement.ts";

/** The observer's own rules, by the reasons that it gives for them. */
const DEMANDS: readonly (readonly [reason: RegExp, demand: string])[] = [
  [/^n\d+ and n\d+ both lead term/, "A term has only one leader (one-leader)."],
  [/^the term of n\d+ falls/, "Only a crash may make a node's term fall (term-grows)."],
  [/^n\d+ takes back a commit/, "Only a crash may make a node forget what is committed (commit-grows)."],
  [/^two values are committed/, "All nodes must commit the same entry at each index (agreement)."],
  [
    /^(?:n\d+|a node without a log) has applied /,
    "Every node must apply only committed entries, in the order of the log (agreement).",
  ],
  [/^n\d+ has compacted /, "A snapshot may replace only committed entries (agreement)."],
  [
    /^n\d+ has committed \d+ entries, and holds/,
    "A node must hold every entry that it counts as committed (agreement).",
  ],
  [
    /^n\d+ holds .* no branch of the ADO\)$/s,
    "Every log must be a prefix of one that an elected leader had (log-match).",
  ],
  [
    /^\[.* is committed.*, but (?:no node holds it|it is held only by)/s,
    "A quorum must hold every committed entry, or the next leader may lack it (committed-on-quorum).",
  ],
  [
    /^n\d+ leads .* not in the ADO's tree\)$/s,
    "A new leader must start from a log that an earlier leader had (PullPre).",
  ],
  [
    /^n\d+ commits .* not in the ADO's tree\)$/s,
    "Only entries that an elected leader has appended may be committed (PushPre).",
  ],
  [
    /^n\d+ leads .* was committed (?:on all nodes|in an earlier term)$/s,
    "A new leader must keep every committed entry (PullPre).",
  ],
  [
    /^n\d+ commits .* without these entries$/s,
    "Entries may be committed only if every later leader has them (PushPre).",
  ],
  [/^n\d+ commits .* was committed on all nodes$/s, "The committed log may only grow (refines-ado)."],
  [/\(Adore's R1\)$/, "Any two quorums of successive sets of voters must share a node (Adore's R1)."],
  [
    /\(Adore's R2\)$/,
    "A leader may change the voters only once the previous change is committed (Adore's R2).",
  ],
  [
    /\(Adore's R3\)$/,
    "A leader may change the voters only once it has committed an entry of its own term (Adore's R3).",
  ],
];

/**
 * Matches the remark at the end of a reason that names its rule. An explanation drops it, because the demand states the rule in
 * full.
 */
const RULE_REMARK = / \((?:Adore's R\d|[^()]* the ADO(?:'s tree)?)\)$/;

/** Matches a log entry in a reason, as in `[2:r1` or `entry 2:r1`. An explanation then says how to read entries. */
const ENTRY = /(?:\[|entry |applied |index \d+: )\d+:/;

/** What happened and what the rule demands; `undefined` for an objection that needs no rule, such as a trap. */
export function explainObserverViolation(why: string): string[] | undefined {
  const [happened, demand] = splitAtFormula(why) ?? [
    why.replace(RULE_REMARK, ""),
    DEMANDS.find(([reason]) => reason.test(why))?.[1],
  ];
  if (demand === undefined) return undefined;
  // The name of a node keeps its small letter.
  const sentence = happened
    .replace(/^(?!n\d)[a-z]/, (letter) => letter.toUpperCase())
    .replace(/(?<=^n\d+ has \w+) 1 entries/, " one entry");
  return [`${sentence}.${ENTRY.test(happened) ? " Entries read term:value." : ""}`, demand];
}

/**
 * Splits the reason for a step that the ADO has refused into what happened and what the rule demands; `undefined` for other reasons.
 * The ADO's formula ends such a reason, in brackets. Values before it may have brackets too, so each opening bracket is tried.
 */
function splitAtFormula(why: string): readonly [happened: string, demand: string] | undefined {
  if (!why.endsWith(")")) return undefined;
  for (const { index } of why.matchAll(/ \((?=PullPre|PushPre|InvokePre|round |the |a )/g)) {
    const demand = adoRuleTextForRefusal(why.slice(index + 2, -1));
    if (demand !== undefined) return [why.slice(0, index), demand.replaceAll(/\bround\b/g, "term")];
  }
  return undefined;
}
