/**
 * Memoizes the observer of `refine`, which judges what the nodes report. Its states are numbers, and so are its *sights*, which are
 * what it sees of one step.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { InternedType } from "../../../modelling/schema/types/interned.ts";
import { type Observed, withPropertyViolation } from "../../../specifications/refine/observed.ts";
import {
  checkCommitQuorum,
  hasCommittedEntries,
  isHeldByQuorum,
} from "../../../specifications/refine/observed-commits.ts";
import {
  advanceObserver,
  isRefusedCommitStep,
  type StepObservation,
} from "../../../specifications/refine/observer.ts";
import { internValue } from "../calls/node-calls.ts";
import { type LocalStateType, observationOf } from "../calls/values.ts";
import { MemoTable } from "./memo-table.ts";

/** The number of the sight of a step that changes no observation. */
export const EMPTY_OBSERVATION_ID = 0;

/** Fewer nodes than before may hold what is committed. */
const IN_DOUBT = 1;
/** The step is refused, but may be allowed if all nodes hold what it commits. */
const EXCUSABLE = 2;

export interface ObserverRules {
  /** How many of so many voters must hold a committed entry. */
  readonly quorum: (voters: number) => number;
  readonly reaccepts: boolean;
}

export class MemoizedObserver {
  readonly #type: InternedType<Observed>;
  readonly #locals: LocalStateType;
  readonly #rules: ObserverRules;
  readonly #sights: StepObservation[] = [];
  readonly #numbers = new Map<string, number>();
  /** Four times the next observer, plus {@link IN_DOUBT} and {@link EXCUSABLE} where they apply. */
  readonly #after = new MemoTable((ado, number, heldByAll) => {
    const before = this.#type.decode(ado);
    const sight = this.#sights[number]!;
    const after = advanceObserver(before, sight, { ...this.#rules, isHeldByAll: heldByAll === 1 });
    const { committed } = after;
    const isInDoubt =
      committed !== before.committed || sight.nodes.some(([, seen]) => !hasCommittedEntries(seen, committed));
    const flags = (isInDoubt ? IN_DOUBT : 0) | (isRefusedCommitStep(before, after) ? EXCUSABLE : 0);
    return 4 * internValue(this.#type, after) + flags;
  });
  readonly #holds = new MemoTable((ado, local) =>
    Number(hasCommittedEntries(observationOf(this.#locals.decode(local)), this.#type.decode(ado).committed)),
  );
  readonly #isHeld = new MemoTable((ado, holders, nodes) => {
    const holds = Array.from({ length: nodes }, (_, at) => ((holders >> at) & 1) === 1);
    return Number(isHeldByQuorum(this.#type.decode(ado), holds, this.#rules.quorum));
  });

  constructor(type: InternedType<Observed>, locals: LocalStateType, { quorum, reaccepts }: ObserverRules) {
    this.#type = type;
    this.#locals = locals;
    this.#rules = { quorum, reaccepts };
    this.numberOf({ nodes: [], wrong: {} });
  }

  numberOf(sight: StepObservation): number {
    return getOrCreate(this.#numbers, JSON.stringify(sight), () => this.#sights.push(sight) - 1);
  }

  /** The sight of several steps at once. */
  together(numbers: readonly number[]): number {
    const sights = numbers.map((number) => this.#sights[number]!);
    return this.numberOf({
      nodes: sights.flatMap(({ nodes }) => nodes),
      wrong: Object.assign({}, ...sights.map(({ wrong }) => wrong).reverse()),
    });
  }

  /** The observer after a step that has led to these local states. */
  after(before: number, sight: number, locals: Int32Array): number {
    const found = this.#after.at(before, sight, 0);
    if (found & EXCUSABLE && this.#holders(found >> 2, locals) === 2 ** locals.length - 1)
      return this.#after.at(before, sight, 1) >> 2;
    return found & IN_DOUBT ? this.#withQuorumChecked(found >> 2, locals) : found >> 2;
  }

  /** The nodes that hold what is committed, as bits. */
  #holders(ado: number, locals: Int32Array): number {
    let holders = 0;
    for (let at = 0; at < locals.length; at++) holders |= this.#holds.at(ado, locals[at]!) << at;
    return holders;
  }

  #withQuorumChecked(ado: number, locals: Int32Array): number {
    if (this.#isHeld.at(ado, this.#holders(ado, locals), locals.length) === 1) return ado;
    const seen = Array.from(locals, (local) => observationOf(this.#locals.decode(local)));
    return internValue(this.#type, checkCommitQuorum(this.#type.decode(ado), seen, this.#rules.quorum));
  }

  objecting(ado: number, property: string, why: string): number {
    return internValue(this.#type, withPropertyViolation(this.#type.decode(ado), property, why));
  }
}
