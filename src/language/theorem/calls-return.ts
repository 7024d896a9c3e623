/** That calls return in every fair run: what runs owe to clients and to the network, and what is asked of them. */

import { pushable } from "../../ado/ado-21.ts";
import { type Condensed, ownerOf, renewed } from "../../ado/condensed.ts";
import type { Action, Fairness, Vocabulary } from "../../model/model.ts";
import type { RunProperty } from "../../model/property.ts";
import { range } from "../../schema/schema.ts";
import type { NodeType } from "../../schema/types/values.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { Kind } from "../steps/attempts.ts";
import type { Moves, ProgramStep, StateParts } from "../steps/moves.ts";
import type { Observed } from "../steps/observer.ts";
import { RETURNING, type Returning } from "../syntax/ast.ts";

type Claim = CompiledTheorem["claim"];

export function isOfRuns(claim: Claim): claim is Claim & { readonly kind: Returning } {
  return (RETURNING as readonly string[]).includes(claim.kind);
}

/** Each client for itself, or all together where some call is enough. */
export function callsReturn<D extends Observed>(
  { workloads }: CompiledTheorem,
  kind: Returning,
  { leadsTo, infinitelyOften }: Vocabulary<D>,
): { readonly [name: string]: RunProperty<D> } {
  const clients = workloads.map((workload, i) => ({ name: `c${i + 1}`, calls: workload.length }));
  const callOf = ({ clients }: D, name: string): string | undefined => {
    const state = clients[name]!;
    return state.kind === "calling" ? `${name}'s ${state.procedure}` : undefined;
  };
  const isOver = (s: D, { name, calls }: (typeof clients)[number]): boolean => {
    const state = s.clients[name]!;
    return state.kind === "crashed" || (state.kind === "idle" && state.call === calls);
  };
  if (kind === "some") {
    const pending = (s: D): string[] => clients.flatMap(({ name }) => callOf(s, name) ?? []);
    const test = (s: D) => pending(s).length === 0 || `${pending(s).join(" and ")} never return`;
    return { "some call returns": infinitelyOften(test) };
  }
  const properties = clients.map((client) => {
    const { name } = client;
    const others = clients.filter((other) => other !== client);
    const isCounted = (s: D): boolean => kind === "every" || others.every((other) => isOver(s, other));
    const isPending = (s: D): boolean => callOf(s, name) !== undefined && isCounted(s);
    const test = (s: D) => callOf(s, name) === undefined || `${callOf(s, name)} never returns`;
    return [`${name} returns`, leadsTo(isPending, test)] as const;
  });
  return Object.fromEntries(properties);
}

/** The fairness that each kind of step has for a client. Steps that may bring the client forward are told apart from others. */
interface FairStep {
  readonly name: string;
  readonly kind: Kind;
  readonly fair: Fairness | undefined;
  readonly isMeant: (move: ProgramStep, cells: StateParts) => boolean;
}

const always = (): boolean => true;

/** Whether the client of a pull owns the object then, at its latest time. */
const wins = ({ client, objects: [pulled] }: ProgramStep): boolean => ownerOf(pulled![1]) === client[0] + 1;

/** Whether the client of a push has something that it may commit. */
const commits = ({ client, objects: [pushed] }: ProgramStep, { objects }: StateParts): boolean =>
  pushable(objects[pushed![0]]!.ado, client[0] + 1).length > 0;

/**
 * Clients go on, and the network lets through what is tried again and again: pulls and pushes that can succeed again and again do. That
 * a client begins a call, and that anything fails, is owed to nobody.
 */
const STEPS: readonly FairStep[] = [
  { name: "call", kind: "call", fair: undefined, isMeant: always },
  { name: "pull", kind: "pull", fair: "strong", isMeant: wins },
  { name: "pullInVain", kind: "pull", fair: "weak", isMeant: (move) => !wins(move) },
  { name: "pullFails", kind: "pullFails", fair: undefined, isMeant: always },
  { name: "invoke", kind: "invoke", fair: "weak", isMeant: always },
  { name: "push", kind: "push", fair: "strong", isMeant: commits },
  { name: "pushInVain", kind: "push", fair: "weak", isMeant: (move, cells) => !commits(move, cells) },
  { name: "pushFails", kind: "pushFails", fair: undefined, isMeant: always },
];

/** The actions by which clients go on, each of them by itself. */
export function fairActions<D>(
  { action, chosen }: Vocabulary<D>,
  ids: NodeType,
  objects: number,
  moves: Moves,
  read: (s: D) => StateParts,
  take: (s: D, move: ProgramStep) => void,
): { readonly [name: string]: Action<D> } {
  const actions = STEPS.map(({ name, kind, fair, isMeant }) => {
    const choose = (s: D): readonly ProgramStep[] => {
      const cells = read(s);
      return moves.of([kind], cells).filter((move) => move.broken !== undefined || isMeant(move, cells));
    };
    // Progress at one object must not satisfy the fairness of another.
    const isByObject = fair === "strong" && objects > 1;
    // Moves are looked for once, and not for each client.
    const parameters = {
      move: chosen(choose, ({ text }) => text()),
      client: ids,
      ...(isByObject && { object: range(0, objects - 1) }),
    };
    const body = (
      s: D,
      choice: { readonly client: number; readonly object?: number; readonly move: ProgramStep },
    ): boolean => {
      if (choice.move.client[0] !== choice.client) return false;
      if (isByObject && (choice.move.objects[0]?.[0] ?? 0) !== choice.object) return false;
      take(s, choice.move);
      return true;
    };
    const owed = fair && { fair, per: isByObject ? (["client", "object"] as const) : (["client"] as const) };
    return [name, { ...action(parameters, body as never, owed), mayBeAbsent: true }] as const;
  });
  return Object.fromEntries(actions);
}

/** A move after which no object has less time than before. */
export function withoutClock(move: ProgramStep, times: number): ProgramStep {
  const objects = move.objects.map(([index, after]): [number, Condensed] => [index, renewed(after, times)]);
  return { ...move, objects };
}
