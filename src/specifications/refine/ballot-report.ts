/**
 * Reads what a node of a Paxos library reports, and makes an observation of it. A ballot becomes a term. The entries get no term,
 * because a node does not know which leader first proposed a value: `ballot-observer.ts` finds their places in the ADO.
 */

import { didYouMean } from "../../base/suggestion.ts";
import { showValue } from "../../modelling/schema/drafts/errors.ts";
import type { Method } from "../ado/ado-r.ts";
import { requireWholeNumber, throwInvalidField } from "./refusals.ts";

/** A whole number, or a list of them with the most significant first, as in `[round, id]`. `null`, `[]` and zeros mean none. */
export type Ballot = number | readonly number[] | null;

/** What a node of a Paxos library has. It gives either `accepted` and `log`, or `slots`. */
export interface PaxosReport {
  /** The highest ballot that it has promised. */
  readonly promise: Ballot;
  /** Whether it leads that ballot, or that of `proposer`. */
  readonly leads: boolean;
  /** The ballot in which it has accepted its whole log, as in Sequence Paxos. */
  readonly accepted?: Ballot;
  /** Its values, without the compacted ones. `null` is a no-op. */
  readonly log?: readonly Method[];
  /** What it has accepted in each slot after the compacted ones, as in Multi-Paxos. `null` is an empty slot. */
  readonly slots?: readonly ({ readonly ballot?: Ballot; readonly value?: Method } | null)[];
  /** Beside `slots`, for a proposer that is separate from the node's acceptor: its ballot, and its values after the compacted ones. */
  readonly proposer?: { readonly ballot: Ballot; readonly log: readonly Method[] } | null;
  /** How many entries a snapshot has replaced. */
  readonly compacted?: number;
  /** How many entries are decided, the compacted ones included. */
  readonly decided: number;
}

interface Entry {
  readonly term: number;
  readonly value?: Method | undefined;
}

/** The fields of an observation that stand for a report. */
interface Derived {
  readonly term: number;
  readonly leads: boolean;
  readonly log: readonly Entry[];
  readonly compacted?: number;
  readonly committed: number;
  readonly acceptedIn: number | readonly number[];
  readonly proposedIn?: number;
  readonly proposedLog?: readonly Method[];
}

type Counts = Pick<Derived, "compacted" | "committed">;
type Accepted = Pick<Derived, "log" | "acceptedIn">;
type Proposed = Required<Pick<Derived, "proposedIn" | "proposedLog">>;

/** The term of every entry of a Paxos node. Such entries are equal if their values are. */
export const NO_TERM = 0;

/** Stands in a log for a slot in which the node has accepted nothing. It equals no entry. */
export const EMPTY_SLOT: Entry = { term: -1, value: null };

export const paxosEntry = (value: Method = null): Entry => ({ term: NO_TERM, value });

type Fields = { readonly [name: string]: unknown };

const FIELDS = ["promise", "leads", "accepted", "log", "slots", "proposer", "compacted", "decided"];

/** The fields of an observation that a report replaces, with their names in the report. */
const REPLACED = {
  term: "promise",
  leads: "leads",
  log: "log",
  compacted: "compacted",
  committed: "decided",
};

/** The parts of a ballot are the digits of its term in this base, so that `[2, 3]` reads as 2003. */
const BASE = 1000;

const isObject = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Whether the field `paxos` is a report. A harness that gives `term` and `log` itself may use that name for a field of its own. */
export function hasPaxosReport({ paxos, term, log }: Fields): boolean {
  const isOwn = (term ?? null) !== null && (log ?? null) !== null;
  return (
    !isOwn && isObject(paxos) && ["promise", "accepted", "slots", "decided"].some((name) => name in paxos)
  );
}

/** @throws TypeError naming the field that does not fit {@link PaxosReport} */
export function readPaxosReport(observation: Fields): Derived {
  const report = observation.paxos as Fields;
  refuseFieldsBeside(observation);
  requireKnownFields("paxos", report, FIELDS);
  const { promise, leads, slots, proposer, decided } = report;
  const compacted = report.compacted ?? undefined;
  if (typeof leads !== "boolean") throwInvalidField("the observed paxos.leads", leads, "true or false");
  requireWholeNumber(decided, 0, "the observed paxos.decided");
  if (compacted !== undefined) requireWholeNumber(compacted, 0, "the observed paxos.compacted");
  const counts = { ...(compacted !== undefined && { compacted }), committed: decided } as Counts;
  const promised = termOf(promise, "promise");
  const proposed = leads && (proposer ?? null) !== null ? readProposer(report) : undefined;
  if (leads && !proposed && promised === 0) refuseLeaderOfNoBallot(promise, "promise");
  const { log, acceptedIn } = (slots ?? null) === null ? readLog(report) : readSlots(report, counts);
  const isWhole = typeof acceptedIn === "number";
  // To accept a whole log in a ballot is also to promise it, and some libraries do not write that down. The ballot of a slot is no
  // such promise: it binds that slot alone, and ends with its decision.
  const term = isWhole ? Math.max(promised, acceptedIn) : promised;
  const seen = { term, leads, log, ...counts, acceptedIn };
  if (proposed) return { ...seen, leads: proposed.proposedIn === term, ...proposed };
  // The log of a leader that still collects promises is that of an earlier ballot.
  const isInOffice = isWhole ? acceptedIn === promised : acceptedIn.every((ballot) => ballot <= promised);
  if (leads && isInOffice) refuseGap(seen);
  return { ...seen, leads: leads && isInOffice };
}

function refuseLeaderOfNoBallot(ballot: unknown, path: string): never {
  throw new TypeError(
    `a node leads, and its paxos.${path} is ${showValue(ballot)}, which is no ballot: if ballots begin at 0, add 1 to their first part`,
  );
}

function readProposer({ promise, slots, proposer }: Fields): Proposed {
  if ((slots ?? null) === null)
    throw new TypeError("the observed paxos has proposer and no slots: give a ballot for each slot");
  if (!isObject(proposer)) throwInvalidField("the observed paxos.proposer", proposer, "{ ballot, log }");
  requireKnownFields("paxos.proposer", proposer, ["ballot", "log"]);
  const { ballot, log } = proposer;
  if (!Array.isArray(log)) throwInvalidField("the observed paxos.proposer.log", log, "a list of values");
  const proposedIn = termLike(promise, ballot, "proposer.ballot");
  if (proposedIn === 0) refuseLeaderOfNoBallot(ballot, "proposer.ballot");
  return { proposedIn, proposedLog: log };
}

function refuseFieldsBeside(observation: Fields): void {
  for (const [name, inner] of Object.entries(REPLACED))
    if ((observation[name] ?? null) !== null)
      throw new TypeError(`the observation has ${name} beside paxos: give only paxos.${inner}`);
  if (isObject(observation.members))
    throw new TypeError(
      "the observation has members beside paxos, whose members must be all nodes: leave it out",
    );
}

function requireKnownFields(path: string, fields: Fields, known: readonly string[]): void {
  const stray = Object.keys(fields).find((name) => !known.includes(name));
  if (stray === undefined) return;
  const advice = didYouMean(stray, known) ?? `it can have ${known.join(", ")}`;
  throw new TypeError(`the observed ${path} has no field ${stray}; ${advice}`);
}

function readLog({ promise, leads, accepted, log }: Fields): Accepted {
  if (!Array.isArray(log))
    throwInvalidField(
      "the observed paxos.log",
      log,
      "a list of values, unless paxos.slots has a ballot for each",
    );
  if (accepted === undefined && (leads || log.length > 0))
    throw new TypeError(
      "the observed paxos has log and no accepted: give the ballot of the whole log, or slots with a ballot for each",
    );
  return { log: log.map((value) => paxosEntry(value)), acceptedIn: termLike(promise, accepted, "accepted") };
}

function readSlots({ promise, accepted, log, slots }: Fields, counts: Counts): Accepted {
  if ((accepted ?? log ?? null) !== null)
    throw new TypeError(
      "the observed paxos has slots, which take the place of accepted and log: give one or the other",
    );
  if (!Array.isArray(slots)) throwInvalidField("the observed paxos.slots", slots, "a list");
  const { compacted = 0, committed } = counts;
  const read = slots.map((slot: unknown, i) => {
    if (slot === null) return { entry: EMPTY_SLOT, term: 0 };
    if (!isObject(slot))
      throwInvalidField(`the observed paxos.slots[${i}]`, slot, "{ ballot, value }, or null if it is empty");
    requireKnownFields(`paxos.slots[${i}]`, slot, ["ballot", "value"]);
    const term = termLike(promise, slot.ballot, `slots[${i}].ballot`);
    // A node may learn a decided value, and keep the ballot of another that it had accepted there.
    return { entry: paxosEntry(slot.value as Method), term: compacted + i < committed ? 0 : term };
  });
  const used = read.slice(0, read.findLastIndex(({ entry }) => entry !== EMPTY_SLOT) + 1);
  return { log: used.map(({ entry }) => entry), acceptedIn: used.map(({ term }) => term) };
}

/** How many of a leader's slots after the compacted ones are decided or of its own ballot, without a gap. */
export function countProposedSlots({ term, log = [], acceptedIn }: Partial<Derived>): number {
  if (!Array.isArray(acceptedIn)) return log.length;
  const end = log.findIndex((entry, i) => entry.term !== NO_TERM || ![0, term].includes(acceptedIn[i]));
  return end < 0 ? log.length : end;
}

function refuseGap(leader: Derived): void {
  const gap = countProposedSlots(leader);
  const later = [leader.acceptedIn].flat().indexOf(leader.term, gap + 1);
  if (later >= 0)
    throw new TypeError(
      `a leader has its own ballot in paxos.slots[${later}] and not in paxos.slots[${gap}]: show all that it has proposed, there or in paxos.proposer`,
    );
}

/** The term of a ballot that must have as many parts as the promise, since the terms of others would not keep their order. */
function termLike(promise: unknown, ballot: unknown, path: string): number {
  const term = termOf(ballot, path);
  if (term > 0 && termOf(promise, "promise") > 0 && [promise].flat().length !== [ballot].flat().length)
    throwInvalidField(
      `the observed paxos.${path}`,
      ballot,
      `a ballot with as many parts as the promise ${showValue(promise)}`,
    );
  return term;
}

/** A number that keeps the order of ballots; 0 for none. */
function termOf(ballot: unknown, path: string): number {
  const what = `the observed paxos.${path}`;
  const parts: unknown[] = [ballot ?? []].flat();
  if (!parts.every((part): part is number => Number.isSafeInteger(part) && (part as number) >= 0))
    throwInvalidField(
      what,
      ballot,
      "null for none, a whole number from 0, or a list of those such as [round, id]",
    );
  const term = parts.reduce((sum, part) => sum * BASE + part, 0);
  if (parts.slice(1).some((part) => part >= BASE) || !Number.isSafeInteger(term))
    throwInvalidField(
      what,
      ballot,
      `a short list whose later parts are below ${BASE}: give the number of a node in place of its id`,
    );
  return term;
}
