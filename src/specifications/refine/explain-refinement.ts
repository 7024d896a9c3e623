/**
 * Retells in sentences why the ADO has refused a step. During a search a reason is a short formula, such as `PullPre: round 2 has an
 * owner already`. Other programs match these formulas and the observer keeps them in its state, so their wording must stay. The
 * table in this file recognizes a formula once, when a trace is built.
 */

import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import {
  type AdoR,
  adoMethodText,
  branch,
  findAdoRound,
  type Method,
  type Position,
  roundOwnerText,
} from "../ado/ado-r.ts";
import { replaceNodeNamePrefix } from "./node-names.ts";

/** The rounds on both sides of the refused step. */
export interface RoundsBeforeAndAfter {
  readonly before: AdoR;
  readonly after: AdoR;
  /** What the model's names for the owners begin with, if not `n`. */
  readonly prefix?: string;
}

interface Rule {
  /** Matches the reasons that the search gives when this rule is broken. */
  readonly reason: RegExp;
  /** A sentence on what happened, and perhaps hints. `numbers` and `texts` are the groups that `reason` has captured. */
  happened(rounds: RoundsBeforeAndAfter, numbers: Numbers, texts: readonly string[]): readonly string[];
  readonly demand: string;
}

type Numbers = readonly [number, number, number, number];

const RULES: readonly Rule[] = [
  {
    reason: /^PullPre: round (\d+) has an owner already$/,
    happened: (_, [round]) => [`Round ${round} is won a second time.`],
    demand: "A round can be won only once (PullPre).",
  },
  {
    reason: /^PullPre: parent \((\d+),\d+\) is not of an earlier round than (\d+)$/,
    happened: (_, [parent, round]) => [
      `Round ${round} starts from ${parent === round ? "its own log" : `the log of the later round ${parent}`}.`,
    ],
    demand: "A new leader must start from the log of an earlier round (PullPre).",
  },
  {
    reason: /^PullPre: parent \((\d+),(\d+)\) is not in the tree$/,
    happened: ({ before, after }, [round, index]) => [
      `Round ${newRoundAt({ before, after }, { round, index })} starts from ${missingPositionText(after, { round, index })}.`,
    ],
    demand: "A new leader must start from a log that an earlier leader had (PullPre).",
  },
  {
    reason: /^PullPre: parent \((\d+),(\d+)\) < committed \((\d+),(\d+)\)$/,
    happened(rounds, [round, index, committer, count]) {
      const parent = { round, index };
      const [start, commit] = contrastLogs(rounds.after, parent, { round: committer, index: count });
      return [
        `Round ${newRoundAt(rounds, parent, committer)} starts from ${start}, but round ${committer} has committed ${commit}.`,
        ...hintForZeroCommit(rounds.after, count),
      ];
    },
    demand: "A new leader must keep every committed entry (PullPre).",
  },
  {
    reason: /^InvokePre: round (\d+) has no owner$/,
    happened: (_, [round]) => [`Round ${round} appends an entry, but nobody has won that round.`],
    demand: "Only the leader of a round may append to it (InvokePre).",
  },
  {
    reason: /^PushPre: round (\d+) has no owner$/,
    happened: (_, [round]) => [`Round ${round} commits, but nobody has won that round.`],
    demand: "Only the leader of a round may commit in it (PushPre).",
  },
  {
    reason: /^PushPre: \((\d+),(\d+)\) is outside (\d+)\.\.(\d+), /,
    happened({ after }, [round, index, least, appended]) {
      if (index > appended)
        return [
          `Round ${round} commits ${entryCountText(index)} of its own, but has appended ${entryCountText(appended)}.`,
        ];
      return index === 0 && least === 1
        ? [
            `Round ${round} commits the log that it started from, without an entry of its own.`,
            ...hintForZeroCommit(after, 0),
          ]
        : [
            `Round ${round} commits ${entryCountText(index)} of its own, but had committed ${least - 1} already.`,
          ];
    },
    demand: "A commit must cover entries that its round has appended and not yet committed (PushPre).",
  },
  {
    reason: /^PushPre: later owner of round (\d+) adopted \(\d+,\d+\) < \((\d+),(\d+)\)$/,
    happened({ after }, [later, round, index]) {
      const [start, commit] = contrastLogs(after, findAdoRound(after, later)!.parent, { round, index });
      return [
        `Round ${round} commits ${commit}, but round ${later} has already started from ${start}.`,
        ...hintForZeroCommit(after, index),
      ];
    },
    demand: "A leader may commit only what every later leader has adopted (PushPre).",
  },
  {
    reason: /^round (\d+) vanished$/,
    happened: (_, [round]) => [`Round ${round} was in the view before this step, and is gone after it.`],
    demand: "A round must stay in the view for good, even if its leader crashes or steps down (refines-ado).",
  },
  {
    reason: /^the owner of round (\d+) changed$/,
    happened(rounds, [round]) {
      const [was, is] = roundBeforeAndAfter(rounds, round).map(({ owner }) => roundOwnerText(owner));
      return [
        replaceNodeNamePrefix(`${is} leads round ${round}, which ${was} has won before.`, rounds.prefix),
      ];
    },
    demand: "A round has only one leader (refines-ado).",
  },
  {
    reason: /^the parent of round (\d+) changed$/,
    happened(rounds, [round]) {
      const [was, is] = roundBeforeAndAfter(rounds, round);
      const [first, now] = [
        logWithPosition(rounds.before, was.parent),
        logWithPosition(rounds.after, is.parent),
      ];
      return [`Round ${round} had started from ${first}, and now starts from ${now}.`];
    },
    demand: "A leader must keep the log that it started its round from (refines-ado).",
  },
  {
    reason: /^a method of round (\d+) was replaced or removed$/,
    happened(rounds, [round]) {
      const [was, is] = roundBeforeAndAfter(rounds, round).map(({ methods }) => methods) as [
        Method[],
        Method[],
      ];
      const at = was.findIndex((method, i) => i >= is.length || !isSameJsonValue(method, is[i]));
      const fate = at < is.length ? `is now ${adoMethodText(is[at]!)}` : "is gone";
      return [`Entry ${at + 1} of round ${round} was ${adoMethodText(was[at]!)}, and ${fate}.`];
    },
    demand: "A leader may only append to the log of its round (refines-ado).",
  },
  {
    reason: /^a commit of round (\d+) was undone$/,
    happened(rounds, [round]) {
      const [was, is] = roundBeforeAndAfter(rounds, round).map(({ committed: index }) =>
        index < 0 ? "nothing" : logText(logAt(rounds.after, { round, index })),
      );
      return [`Round ${round} had committed ${was}, and now has committed ${is}.`];
    },
    demand: "What is committed must stay committed (refines-ado).",
  },
  {
    reason: /^the (?:committed )?log (\[.*\]) is no prefix of (\[.*\])$/s,
    happened: (_, __, [was, is]) => [`The committed log was ${was}, and is now ${is}.`],
    demand: "The committed log may only grow (refines-ado).",
  },
  {
    reason: /^the first state has round (\d+) of .* already$/s,
    happened: (_, [round]) => [`The view of the first state has round ${round} already.`],
    demand: "A run must begin without rounds: list a round only once its leader is elected (refines-ado).",
  },
  {
    reason: /^\((\d+),(\d+)\) is committed, and round \d+ has (\d+) methods$/,
    happened: (_, [round, index, appended]) => [
      `Round ${round} has committed ${entryCountText(index)}, but has appended ${entryCountText(appended)}.`,
    ],
    demand: "A round's `committed` counts only the entries that the round itself has appended (refines-ado).",
  },
  {
    reason: /^a client was told that \((\d+),(\d+)\) is committed, and it is not$/,
    happened: ({ after }, [round, index]) => [
      `A client was told that ${entryText(after, { round, index })} is committed, but it is not.`,
    ],
    demand: "A client may be answered only once its entry is committed (refines-ado).",
  },
  {
    reason: /^the client of \((\d+),(\d+)\) was told (.*) instead of (.*)$/s,
    happened: ({ after }, [round, index], [, , told, due]) => [
      `The client of ${entryText(after, { round, index })} was told ${told}; expected ${due}.`,
    ],
    demand: "An answer must be the result of the committed log up to its entry (refines-ado).",
  },
  {
    reason: /^the rounds are no safe tree$/,
    happened: () => [
      "A round starts from a log that does not exist, or that lacks a commit of an earlier round.",
    ],
    demand: "Every leader must have kept the entries that earlier rounds commit (PullPre, PushPre).",
  },
  {
    reason: /^(the view's .*)$/s,
    happened: (_, __, [text]) => [`T${text!.slice(1)}.`],
    demand: "A view must have the shape of an AdoView (refines-ado).",
  },
  {
    reason: /^round (\d+) is its own ancestor$/,
    happened: (_, [round]) => [`The parents of round ${round} lead back to that round.`],
    demand: "A new leader must start from the log of an earlier round (PullPre).",
  },
  {
    reason: /^the parent \((\d+),(-?\d+)\) of round (\d+) is not in the tree$/,
    happened: ({ after }, [round, index, heir]) => [
      `Round ${heir} starts from ${missingPositionText(after, { round, index })}.`,
    ],
    demand: "A new leader must start from a log that an earlier leader had (PullPre).",
  },
  {
    reason: /^(.+) holds position \((\d+),-(\d+)\), which is not in the tree$/s,
    happened: ({ after }, [, round, lacking], [holder]) => [
      `${holder} holds less than round ${round} inherited: it is ${entryCountText(lacking)} short of ${logText(logAt(after, { round, index: 0 }))}.`,
    ],
    demand: "A log that counts as one of a round must have all that the round started from (log-match).",
  },
  {
    reason: /^(.+) holds position \((\d+),(\d+)\), which is not in the tree$/s,
    happened: ({ after }, [, round, index], [holder]) => [
      `The log of ${holder} ends at ${missingPositionText(after, { round, index })}.`,
    ],
    demand: "Every log must be one that some leader has built (log-match).",
  },
  {
    reason: /^a commit is lost: (.*)$/s,
    happened: (_, __, [text]) => [`An entry is lost: ${text}.`],
    demand: "The latest leader must hold every committed entry (keeps-commits).",
  },
  {
    reason: /^(.+?) holds (.*) at \((\d+),(\d+)\), where the branch says (.*)$/s,
    happened: (_, [, , round, index], [holder, held, , , due]) => [
      `${holder} holds ${held} as the log up to ${positionText({ round, index })}, but the leaders' entries give ${due}.`,
    ],
    demand: "Logs that end at the same entry must be equal (log-match).",
  },
];

/** What happened, what the rule demands, and perhaps a hint; `undefined` if no rule of the ADO gives this reason. */
export function explainRefinementFailure(why: string, rounds: RoundsBeforeAndAfter): string[] | undefined {
  const rule = RULES.find(({ reason }) => reason.test(why));
  if (rule === undefined) return undefined;
  const texts = rule.reason.exec(why)!.slice(1);
  const [happened, ...hints] = rule.happened(rounds, texts.map(Number) as unknown as Numbers, texts);
  return [happened!, rule.demand, ...hints];
}

/** What the rule demands that gives this reason; `undefined` if there is none. */
export const adoRuleTextForRefusal = (why: string): string | undefined =>
  RULES.find(({ reason }) => reason.test(why))?.demand;

/**
 * A hint at a common mistake. If a commit of index 0 is refused and no round has `committed: -1`, the view probably writes 0 for
 * "nothing".
 */
function hintForZeroCommit(rounds: AdoR, index: number): string[] {
  if (index > 0 || rounds.some(({ committed }) => committed < 0)) return [];
  return [
    "Hint: `committed: 0` says that a round has committed the log that it started from. For nothing, write -1.",
  ];
}

/** The first round after `least` that the step has pulled with this parent. */
function newRoundAt({ before, after }: RoundsBeforeAndAfter, parent: Position, least = 0): number {
  return after.find(
    (one) => one.round > least && !findAdoRound(before, one.round) && isSameJsonValue(one.parent, parent),
  )!.round;
}

const roundBeforeAndAfter = ({ before, after }: RoundsBeforeAndAfter, round: number) =>
  [findAdoRound(before, round)!, findAdoRound(after, round)!] as const;

const entryCountText = (count: number): string => ["no entry", "one entry"][count] ?? `${count} entries`;

const positionText = ({ round, index }: Position): string =>
  index === 0 ? `the start of round ${round}` : `entry ${index} of round ${round}`;

/** Describes a position that is not in the tree: `entry 2 of round 1, but that round has appended one entry`. */
function missingPositionText(rounds: AdoR, position: Position): string {
  const { length } = findAdoRound(rounds, position.round)?.methods ?? {};
  if (length === undefined) return `${positionText(position)}, which does not exist`;
  return `${positionText(position)}, but that round has appended ${entryCountText(length)}`;
}

/** Names an entry by its position and its method: `entry 1 of round 2 (v1)`. */
function entryText(rounds: AdoR, position: Position): string {
  const method = findAdoRound(rounds, position.round)?.methods[position.index - 1];
  return positionText(position) + (method === undefined ? "" : ` (${adoMethodText(method)})`);
}

/** The entries up to a position; `undefined` if a broken view has no such branch. */
function logAt(rounds: AdoR, position: Position): Method[] | undefined {
  try {
    return branch(rounds, position);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** How many of the last entries of a log are shown. */
const SHOWN_ENTRIES = 6;

export function logText(log: readonly Method[] | undefined): string {
  if (log === undefined) return "a log that does not exist";
  if (log.length === 0) return "the empty log";
  const earlier = log.length > SHOWN_ENTRIES ? [`… ${log.length - SHOWN_ENTRIES} more`] : [];
  return `[${[...earlier, ...log.slice(-SHOWN_ENTRIES).map(adoMethodText)].join(", ")}]`;
}

/** Shows the log up to a position, and the position: `[v1] (at entry 1 of round 2)`. */
const logWithPosition = (rounds: AdoR, position: Position): string =>
  logText(logAt(rounds, position)) +
  (position.round === 0 ? " (before any round)" : ` (at ${positionText(position)})`);

/**
 * Shows the log that a round starts from, and the committed log that it passes over. If the first has all values of the second, the
 * values do not show the violation, so both are shown with their positions.
 */
function contrastLogs(rounds: AdoR, start: Position, commit: Position): [string, string] {
  const [adopted, committed] = [logAt(rounds, start), logAt(rounds, commit)];
  return isSameJsonValue(adopted?.slice(0, committed?.length), committed)
    ? [logWithPosition(rounds, start), logWithPosition(rounds, commit)]
    : [logText(adopted), logText(committed)];
}
