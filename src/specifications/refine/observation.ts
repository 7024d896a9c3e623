/** What a harness or a model tells about one node. Muchado derives the ADO from these observations alone. */

import { getOrCreate } from "../../base/get-or-create.ts";
import { closestSpelling } from "../../base/suggestion.ts";
import { noSuchFieldError } from "../../modelling/schema/drafts/errors.ts";
import type { Method } from "../ado/ado-r.ts";
import { hasPaxosReport, type PaxosReport, readPaxosReport } from "./ballot-report.ts";
import { type Members, observedMembershipOf } from "./members.ts";
import { requireWholeNumber, throwInvalidField } from "./refusals.ts";

/** A node as its own code sees it. All fields are optional, and further fields show in traces and properties. */
export interface Observation {
  /** Its term or ballot. A node that leads without one leads term 1. */
  readonly term?: number;
  readonly leads?: boolean;
  /** Its log without the compacted entries, and with those that it has not stored yet. */
  readonly log?: readonly Entry[];
  /** How many entries come before `log[0]`, because a snapshot has replaced them. */
  readonly compacted?: number;
  /** How many entries it knows to be committed, the compacted ones included. */
  readonly committed?: number;
  /** How many entries it has applied; or the values that its state machine has got, in order and without no-ops. */
  readonly applied?: number | readonly Method[];
  /** The configuration on which it acts, if members can change or some nodes have no vote. */
  readonly members?: Members;
  /** What a node of Paxos has. It takes the place of all fields above but `applied`, and Muchado derives those from it. */
  readonly paxos?: PaxosReport;
  /** Derived from `paxos`: the term in which the log was accepted, or that of each undecided entry. */
  readonly acceptedIn?: number | readonly number[];
  /** Derived from `paxos.proposer`, while the node leads: the term of its ballot, and its values. */
  readonly proposedIn?: number;
  readonly proposedLog?: readonly Method[];
}

/** An entry of a node's replicated log. */
export interface Entry {
  /** The term of the leader that first appended it. It is 0 in a log that is derived from `paxos`. */
  readonly term: number;
  /** Absent or `null` for a no-op. */
  readonly value?: Method | undefined;
}

/**
 * Validates an observation, because harnesses are written in any language. A `null` field counts as absent.
 * @throws TypeError naming the field that does not fit {@link Observation}
 */
export function asObservation(given: unknown, nodes: number): Observation {
  if (typeof given !== "object" || given === null || Array.isArray(given))
    throwInvalidField("the observation", given, "an object such as { term: 1, leads: false }");
  const fields = given as { readonly [name: string]: unknown };
  if (hasPaxosReport(fields)) return asPaxosObservation(fields, nodes);
  const [term, leads, log, compacted, committed, applied] = OBSERVATION_FIELDS.map(
    (name) => fields[name] ?? undefined,
  );
  for (const [name, value] of Object.entries({ term, compacted, committed }))
    if (value !== undefined) requireWholeNumber(value, 0, `the observed ${name}`);
  if (leads !== undefined && typeof leads !== "boolean")
    throwInvalidField("the observed leads", leads, "true or false");
  if (applied !== undefined && !Array.isArray(applied))
    requireWholeNumber(applied, 0, "the observed applied");
  if (log !== undefined && !Array.isArray(log)) throwInvalidField("the observed log", log, "a list");
  if (leads === true && term === 0) throwInvalidField("the term of a leader", term, "a whole number from 1");
  const entries = (log as readonly (Partial<Entry> | null)[] | undefined)?.map((entry, i): Entry => {
    if (entry?.term === undefined && ["promise", "accepted", "decided"].some((name) => name in fields))
      throw new TypeError(
        `the observed log[${i}] has no term: a node of Paxos puts its fields into one named paxos`,
      );
    requireWholeNumber(entry?.term, 1, `the observed log[${i}].term`);
    return { term: entry!.term!, value: entry!.value ?? null };
  });
  const own = Object.entries(fields).filter(([name]) => !OBSERVATION_FIELDS.includes(name));
  for (const [name, value] of own) refuseNearMiss(name, value, fields);
  const known = Object.entries({ term, leads, log: entries, compacted, committed, applied });
  const seen = Object.fromEntries([...known, ...own].filter(([, value]) => value !== undefined));
  const members = observedMembershipOf(fields);
  if (members === undefined) return seen;
  if (applied !== undefined && committed === undefined)
    throw new TypeError("an observation with members needs committed, since applied may lag behind a change");
  return { ...seen, members: asMembers(members, nodes) };
}

const OF_PAXOS = ["paxos", "acceptedIn", "proposedIn", "proposedLog"];

/** What is derived from the field `paxos`, with `applied` and the harness's own fields. */
function asPaxosObservation(fields: { readonly [name: string]: unknown }, nodes: number): Observation {
  const derived = readPaxosReport(fields);
  const own = Object.entries(fields).filter(([name]) => ![...OBSERVATION_FIELDS, ...OF_PAXOS].includes(name));
  for (const [name, value] of own) refuseNearMiss(name, value, { ...fields, ...derived });
  return { ...derived, ...asObservation({ applied: fields.applied }, nodes), ...Object.fromEntries(own) };
}

const ROLES = ["voters", "outgoing", "learners"];

/**
 * Validates the observed members, and makes equal configurations equal values: it sorts each list, and omits empty ones except
 * `voters`.
 */
function asMembers(given: Members, nodes: number): Members {
  const stray = Object.keys(given).find((name) => !ROLES.includes(name));
  if (stray !== undefined) throw noSuchFieldError("the observation", stray, "members", ROLES);
  const lists = ROLES.map((role) => {
    const list: unknown = given[role as keyof Members] ?? [];
    if (!Array.isArray(list) || !list.every((node) => Number.isInteger(node) && node >= 0 && node < nodes))
      throwInvalidField(
        `the observed members.${role}`,
        list,
        `a list of nodes, which are numbered from 0 to ${nodes - 1}`,
      );
    return [role, [...new Set<number>(list)].sort((a, b) => a - b)] as const;
  });
  return { voters: [], ...Object.fromEntries(lists.filter(([, list]) => list.length > 0)) };
}

export const OBSERVATION_FIELDS = ["term", "leads", "log", "compacted", "committed", "applied"];

/**
 * For a name that is no field of an observation, the field that it probably means, or `null`. The map starts with names that
 * libraries commonly use, and caches the answer for each further name.
 */
const meanings = new Map<string, string | null>([
  ["ballot", "term"],
  ["commit", "committed"],
  ["commitIndex", "committed"],
  ["entries", "log"],
]);

/**
 * Throws if a field looks like a misspelling of one that is absent. It would otherwise count as one of the harness's own, and the
 * library would be blamed for what is missing.
 */
function refuseNearMiss(name: string, value: unknown, fields: object): void {
  const isLeading = typeof value === "boolean" && /^(is_?)?lead(er|ing)$/i.test(name);
  const meant = isLeading
    ? "leads"
    : getOrCreate(meanings, name, () => closestSpelling(name, OBSERVATION_FIELDS) ?? null);
  if (meant !== null && !(meant in fields))
    throw new TypeError(`the observation has ${name} and no ${meant}: rename it, or give both`);
}

/** How many entries a node shows to be committed: by `committed`, or else by a number in `applied`, and at least the compacted ones. */
export const committedCount = ({ compacted = 0, committed, applied }: Observation): number =>
  Math.max(compacted, committed ?? (typeof applied === "number" ? applied : 0));

/** How many entries a node holds, the compacted ones included. */
export const logLength = ({ log = [], compacted = 0 }: Observation): number => compacted + log.length;
