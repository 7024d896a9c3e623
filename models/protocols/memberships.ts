/**
 * Configurations as methods of the log: which servers have a say is decided by the latest change on the way to where one
 * stands, be it committed or not (Honoré et al., "Adore", PLDI 2022). To the ADO, a change is a method like any other.
 */

import { array, type node, type Position, range, record, type State, subset } from "../../src/index.ts";

/** Sets of servers, of each of which a quorum is a majority. There are two while one gives way to the other. */
export type Configuration = readonly (readonly number[])[];

/** What the owner of each round has changed: to which servers, and by which of its methods (0: by none). */
export function changeFields(server: ReturnType<typeof node>, rounds: number, methods: number) {
  const index = range(0, methods);
  return array(
    range(1, rounds),
    record({
      servers: subset(server),
      /** From here on, quorums of the servers before are needed as well. */
      joint: index,
      /** From here on, they alone decide. */
      alone: index,
    }),
  );
}

type Changes = State<{ changes: ReturnType<typeof changeFields> }>["changes"];

export interface Branches {
  readonly changes: Changes;
  readonly rounds: { readonly [round: number]: { readonly parent: Position; readonly committed: number } };
}

/** Who has a say at a position, where at first all of some servers have. */
export function configurationAt(
  { changes, rounds }: Branches,
  { round, index }: Position,
  all: readonly number[],
): Configuration {
  if (round === 0) return [all];
  const change = changes[round]!;
  const { joint, alone } = change;
  if (alone > 0 && alone <= index) return [change.servers];
  const before = configurationAt({ changes, rounds }, rounds[round]!.parent, all);
  return joint > 0 && joint <= index ? [...before, change.servers] : before;
}

/** Whether every change on the way to a position is committed, as far as commits of the rounds on that way tell. */
export function isSettled(branches: Branches, { round, index }: Position): boolean {
  if (round === 0) return true;
  const { joint, alone } = branches.changes[round]!;
  const { committed, parent } = branches.rounds[round]!;
  const latest = Math.max(...[joint, alone].filter((change) => change <= index));
  return latest > 0 || committed > 0 ? latest <= committed : isSettled(branches, parent);
}

export function isQuorum(configuration: Configuration, some: readonly number[]): boolean {
  return configuration.every(
    (servers) => servers.filter((at) => some.includes(at)).length * 2 > servers.length,
  );
}

/** Whether some servers are a quorum, the first of them belongs to it, and none of the others is there in vain. */
export function isLeastQuorum(configuration: Configuration, [first, ...others]: readonly number[]): boolean {
  return (
    configuration.some((servers) => servers.includes(first!)) &&
    isQuorum(configuration, [first!, ...others]) &&
    others.every((at) => !isQuorum(configuration, [first!, ...others.filter((other) => other !== at)]))
  );
}

/** Whether two sets of servers differ in one: then each majority of one meets each majority of the other. */
export function differInOne(a: readonly number[], b: readonly number[]): boolean {
  const apart = a.filter((at) => !b.includes(at)).length + b.filter((at) => !a.includes(at)).length;
  return apart === 1;
}

/** What a method of a round is called, where it may be a change. */
export function nameWithChanges(changes: Changes, round: number, index: number): string {
  const { servers, joint, alone } = changes[round]!;
  if (index !== joint && index !== alone) return `m${round}.${index}`;
  const names = servers.map((at) => `n${at + 1}`).join(" ");
  return `c${round}.${index}: ${index === joint ? "before and " : ""}${names}`;
}
