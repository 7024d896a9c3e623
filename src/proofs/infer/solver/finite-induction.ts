/** Induction at one small size, as questions about a circuit. The prover translates the model's steps and properties. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type Instance, systemOf } from "../../../modelling/model/instance.ts";
import { branch, isPositionInAdoTree, type Position } from "../../../specifications/ado/ado-r.ts";
import type { AdoView } from "../../../specifications/refine/ado-view.ts";
import type { Proof } from "../../../verdicts/judge/proof.ts";
import { readNamedMember } from "../../prove/code/members.ts";
import { and, not as negation } from "../../prove/logic/formulas.ts";
import { tryConvertToState } from "../../prove/stages/plain-state.ts";
import type { SymbolicStore } from "../../prove/state/store.ts";
import { collectSystemClaims } from "../../prove/system/claims.ts";
import { ObligationGenerator } from "../../prove/system/obligations.ts";
import { SymbolicSystem } from "../../prove/system/symbolic-system.ts";
import { callSymbolicFunction } from "../../prove/values/callable.ts";
import { executeSymbolically, noHazardGoal } from "../../prove/values/execution.ts";
import type { Value } from "../../prove/values/value.ts";
import type { ClauseExpression } from "../language/expression.ts";
import type { AdoBranchReplay, AdoRefinement } from "../language/refinement.ts";
import { Circuit, FALSE_WIRE, notWire, type Wire } from "./circuit.ts";
import { CircuitQuery } from "./circuit-query.ts";
import { type CircuitEncodedState, wireOfClause } from "./clause-wires.ts";
import { type CircuitEncodedItems, type CircuitEncodedValue, TermCircuitEncoder } from "./term-wires.ts";

/** The most elements of a set with a large domain. */
const SLOTS = 6;

/** In place of an action: the question is whether some clauses imply the goal, in any one state. */
export const IMPLICATION_PSEUDO_ACTION = "";

interface KnownState extends CircuitEncodedState {
  readonly clauses: Map<ClauseExpression, Wire>;
}

/** Whether a step of one action can break a goal. */
export interface InductionQuery {
  /** @returns the clauses that it cannot do without, the two states of a counterexample, or `undefined` if it gives up */
  assuming(
    clauses: readonly ClauseExpression[],
    conflicts: number,
  ):
    | { readonly core: readonly ClauseExpression[] }
    | {
        readonly before: object;
        after(): object | undefined;
        /** Another state before such a step, as like a given one as is easily possible. Ask for `after` first. */
        near(state: object): object | undefined;
      }
    | undefined;
}

export class FiniteInductionEncoder {
  readonly #instance: Instance;
  readonly #refinement: { readonly property: string; readonly replay: AdoBranchReplay } | undefined;
  readonly #isRoomChecked: boolean;
  readonly #circuit = new Circuit();
  readonly #wires = new TermCircuitEncoder(this.#circuit);
  readonly #system: SymbolicSystem;
  readonly #obligations: ObligationGenerator;
  readonly #states = new Map<SymbolicStore, KnownState>();
  readonly #failures = new Map<string, Wire[]>();

  /** @throws Unprovable if the model cannot be written out at this size, as the methods do */
  constructor(instance: Instance, proof: Proof, refinement?: AdoRefinement) {
    const { fixed, properties, unlimited } = proof;
    this.#instance = instance;
    this.#refinement = refinement && { ...refinement, ...refinement.at(instance) };
    this.#isRoomChecked = unlimited.length === 0;
    this.#system = new SymbolicSystem(instance.model, {
      fixed: { ...fixed, ...instance.bounds },
      slots: SLOTS,
      hasFlags: true,
    });
    this.#obligations = new ObligationGenerator(
      this.#system,
      collectSystemClaims(this.#system, properties),
      proof,
    );
    // The inputs of the state come first, so that they keep their defaults before those of the parameters do.
    this.#stateOf(this.#system.arbitrary);
  }

  /**
   * One for each way in which the goal may fail.
   * @param goal a clause; without one, the properties and the author's conjuncts
   * @param action `undefined` for the first states
   * @param assumesModel whether those properties and conjuncts hold before the step
   * @param assumesProperties whether the properties of states are among them
   * @param isImplied whether the properties of states need not be kept
   */
  attempts(
    goal: ClauseExpression | undefined,
    action: string | undefined,
    { assumesModel = true, assumesProperties = true, isImplied = false } = {},
  ): InductionQuery[] {
    const failures =
      goal === undefined
        ? getOrCreate(this.#failures, JSON.stringify([action, isImplied]), () =>
            this.#failuresOf(action, isImplied),
          )
        : [this.#breach(goal, action)];
    if (failures.every((wire) => wire === FALSE_WIRE)) return [];
    const implied =
      action === IMPLICATION_PSEUDO_ACTION || !assumesProperties ? this.#obligations.properties : [];
    const hypotheses = assumesModel && action !== undefined ? this.#obligations.hypotheses(implied) : [];
    // The prover's quick strategies do without the minor ones.
    const givens = [this.#system.setup, ...hypotheses.filter(({ isMinor }) => !isMinor)].map(({ term }) =>
      this.#wires.wireOf(term),
    );
    const after =
      action === IMPLICATION_PSEUDO_ACTION ? this.#system.arbitrary : this.#obligations.step(action).after;
    return failures.flatMap((failure) =>
      failure === FALSE_WIRE ? [] : this.#attempt(failure, givens, after),
    );
  }

  #attempt(failure: Wire, givens: readonly Wire[], after: SymbolicStore): InductionQuery {
    let question: CircuitQuery;
    const before = this.#system.arbitrary;
    const read = (store: SymbolicStore) =>
      tryConvertToState(this.#instance.root, plainOf(this.#stateOf(store).data, question));
    return {
      assuming: (clauses, conflicts) => {
        question ??= new CircuitQuery(this.#circuit, failure, givens);
        const wires = clauses.map((clause) => this.#wireOf(clause, before));
        const answer = question.ask(wires, conflicts);
        if (answer === "unsat") return { core: clauses.filter((_, i) => question.isInCore(wires[i]!)) };
        const state = answer === "sat" ? read(before) : undefined;
        const near = (other: object) =>
          question.approach(wires, wishesFor(this.#stateOf(before).data, other)) ? read(before) : undefined;
        return (
          state && {
            before: state,
            after: () => read(after),
            near,
          }
        );
      },
    };
  }

  #breach(clause: ClauseExpression, action: string | undefined): Wire {
    if (action === IMPLICATION_PSEUDO_ACTION) return notWire(this.#wireOf(clause, this.#system.arbitrary));
    const { term, hazards, after } = this.#obligations.step(action);
    const holds = this.#wireOf(clause, after);
    if (action !== undefined && holds === this.#wireOf(clause, this.#system.arbitrary)) return FALSE_WIRE;
    return this.#circuit.both(this.#wires.wireOf(and(term, noHazardGoal(hazards))), notWire(holds));
  }

  #failuresOf(action: string | undefined, isImplied: boolean): Wire[] {
    const obligations = this.#obligations;
    const all =
      action === IMPLICATION_PSEUDO_ACTION
        ? obligations.properties.flatMap((claim) => obligations.ofImplication(claim))
        : obligations.ofStep(action, isImplied ? obligations.properties : []);
    const open = all.filter(({ isEvident }) => !isEvident);
    const limits = all
      .flatMap(({ hazards }) => hazards)
      .filter(({ kind }) => kind === "limit" || (kind === "room" && !this.#isRoomChecked));
    return open.map(({ premise, goal }) =>
      this.#wires.wireOf(and(noHazardGoal(limits), premise, negation(goal))),
    );
  }

  #wireOf(clause: ClauseExpression, store: SymbolicStore): Wire {
    const state = this.#stateOf(store);
    return getOrCreate(state.clauses, clause, () =>
      wireOfClause(clause, this.#circuit, state, this.#instance.bounds),
    );
  }

  #stateOf(store: SymbolicStore): KnownState {
    const system = this.#system;
    const dataOf = (code: () => Value): CircuitEncodedValue =>
      executeSymbolically(true, () => this.#wires.dataOf(code())).result;
    const { hints } = systemOf(this.#instance)!;
    const asked = new Map<string, CircuitEncodedValue>();
    let view: Value;
    return getOrCreate(this.#states, store, () => ({
      data: dataOf(() => system.draft(store).contents()),
      clauses: new Map(),
      replayTo: (round, index) =>
        getOrCreate(asked, `${round} ${index}`, () =>
          dataOf(() => {
            const { property, replay } = this.#refinement!;
            view ??= callSymbolicFunction(
              readNamedMember(system.find(property, "properties"), "view"),
              system.draftOfModel(store),
            );
            return system.run(replayTo, view, system.valueOf({ round, index }), system.valueOf(replay));
          }),
        ),
      hint: (name, given) =>
        getOrCreate(asked, JSON.stringify([name, given]), () =>
          dataOf(() =>
            system.run(hints![name]!.value, system.draft(store), ...given.map((one) => system.valueOf(one))),
          ),
        ),
    }));
  }
}

const replayTo = ({ rounds }: AdoView, at: Position, replay: AdoBranchReplay): unknown =>
  isPositionInAdoTree(rounds, at) ? replay(branch(rounds, at)) : undefined;

/** The wires that are on if some data is a plain value. */
function wishesFor(data: CircuitEncodedValue, plain: unknown): Wire[] {
  return [...data]
    .flatMap(([value, wire]) => {
      if (Object(value) !== value || Object(plain) !== plain) return value === plain ? wire : [];
      if (value instanceof Map)
        return [wire, ...[...value].flatMap(([name, own]) => wishesFor(own, Object(plain)[name]))];
      const left = [...(plain as unknown[])];
      return (value as CircuitEncodedItems).flatMap(({ when, item }) => {
        const at = left.findIndex((one) => mayBe(item, one));
        return at < 0 ? notWire(when) : [when, ...wishesFor(item, left.splice(at, 1)[0])];
      });
    })
    .filter((wire) => wire > FALSE_WIRE);
}

function mayBe(data: CircuitEncodedValue, plain: unknown): boolean {
  if (Object(plain) !== plain) return data.has(plain as never);
  return (
    Array.isArray(plain) ||
    [...data.keys()].some(
      (value) => value instanceof Map && [...value].every(([name, own]) => mayBe(own, Object(plain)[name])),
    )
  );
}

function plainOf(data: CircuitEncodedValue, question: CircuitQuery): unknown {
  const [value] = [...data].find(([, wire]) => question.isOn(wire)) ?? [];
  if (value instanceof Map)
    return Object.fromEntries([...value].map(([name, field]) => [name, plainOf(field, question)]));
  if (!Array.isArray(value)) return value;
  return (value as CircuitEncodedItems)
    .filter(({ when }) => question.isOn(when))
    .map(({ item }) => plainOf(item, question));
}
