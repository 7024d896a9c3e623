/** Liveness claims, which say that calls return in every fair run: their properties, and the fairness of each kind of step. */

import type { Action, Fairness, Vocabulary } from "../../../modelling/model/model.ts";
import type { LivenessProperty } from "../../../modelling/model/property.ts";
import { node, range } from "../../../modelling/schema/schema.ts";
import { pushableCaches } from "../../../specifications/ado/ado-21.ts";
import { type CondensedAdo, latestAdoOwner, refillPullTimes } from "../../../specifications/ado/condensed.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { StepOrFaultKind } from "../steps/answers.ts";
import type { StateReadByClaim } from "../steps/call-observer.ts";
import type { ProgramStateParts, ProgramStep, ProgramStepGenerator } from "../steps/program-moves.ts";
import { LIVENESS_CLAIM_KINDS, type LivenessClaimKind } from "../syntax/ast.ts";

type Claim = CompiledTheorem["claim"];

export function isLivenessClaim(claim: Claim): claim is Claim & { readonly kind: LivenessClaimKind } {
  return (LIVENESS_CLAIM_KINDS as readonly string[]).includes(claim.kind);
}

/** The properties of a liveness claim: one for each client, or a single one if the claim is that some call returns. */
export function callLivenessProperties<D extends StateReadByClaim>(
  { workloads }: CompiledTheorem,
  kind: LivenessClaimKind,
  { leadsTo, infinitelyOften }: Vocabulary<D>,
): { readonly [name: string]: LivenessProperty<D> } {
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

/** An action of a client with its fairness. `isMeant` selects its steps, so that those which make progress get their own action. */
interface FairStep {
  readonly name: string;
  readonly kind: StepOrFaultKind;
  readonly fair: Fairness | undefined;
  readonly isMeant: (move: ProgramStep, parts: ProgramStateParts) => boolean;
}

const always = (): boolean => true;

/** Whether this pull makes its client the owner of the latest time. */
const becomesOwner = ({ client, objects: [pulled] }: ProgramStep): boolean =>
  latestAdoOwner(pulled![1]) === client[0] + 1;

/** Whether the client of a push has something that it may commit. */
const canCommit = ({ client, objects: [pushed] }: ProgramStep, { objects }: ProgramStateParts): boolean =>
  pushableCaches(objects[pushed![0]]!.ado, client[0] + 1).length > 0;

/**
 * The fairness assumptions. A client in a call keeps taking steps (weak fairness), and a pull or push that can succeed again and
 * again does succeed (strong fairness). No client has to begin a call, and nothing has to fail.
 */
const STEPS: readonly FairStep[] = [
  { name: "call", kind: "call", fair: undefined, isMeant: always },
  { name: "pull", kind: "pull", fair: "strong", isMeant: becomesOwner },
  { name: "pullInVain", kind: "pull", fair: "weak", isMeant: (move) => !becomesOwner(move) },
  { name: "pullFails", kind: "pullFails", fair: undefined, isMeant: always },
  { name: "invoke", kind: "invoke", fair: "weak", isMeant: always },
  { name: "push", kind: "push", fair: "strong", isMeant: canCommit },
  { name: "pushInVain", kind: "push", fair: "weak", isMeant: (move, parts) => !canCommit(move, parts) },
  { name: "pushFails", kind: "pushFails", fair: undefined, isMeant: always },
];

/** A late request need not arrive. */
const ARRIVAL: FairStep = { name: "arrive", kind: "arrive", fair: undefined, isMeant: always };

/** The actions for a liveness claim. Their fairness applies to each client separately. */
export function fairActions<D>(
  { action, chosen }: Vocabulary<D>,
  { application, bounds }: CompiledTheorem,
  moves: ProgramStepGenerator,
  read: (s: D) => ProgramStateParts,
  take: (s: D, move: ProgramStep) => void,
): { readonly [name: string]: Action<D> } {
  const ids = node(bounds.clients, "c");
  const objects = application.objects.length;
  const actions = (bounds.late > 0 ? [...STEPS, ARRIVAL] : STEPS).map(({ name, kind, fair, isMeant }) => {
    const choose = (s: D): readonly ProgramStep[] => {
      const parts = read(s);
      return moves.of([kind], parts).filter((move) => move.broken !== undefined || isMeant(move, parts));
    };
    // Progress at one object must not satisfy the fairness of another.
    const isByObject = fair === "strong" && objects > 1;
    // `move` comes before `client`, so that the moves are computed once and not for each client.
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

/** The move with the times of its objects renewed, so that they never run out. */
export function replenishLogicalTimes(move: ProgramStep, times: number): ProgramStep {
  const objects = move.objects.map(([index, after]): [number, CondensedAdo] => [
    index,
    refillPullTimes(after, times),
  ]);
  return { ...move, objects };
}
