/**
 * A greedy search for a linearization, for histories with many pending calls. The exhaustive search tries every order of those
 * before it reaches the answer that tells which one is right. This search asks such later answers first (`witnesses.ts`). If it
 * gets stuck all the same, it blames a step that changed the wrong part of the answer, and jumps back there.
 *
 * It needs nothing of the object but `apply`. It takes only legal steps, so an order that it finds is a linearization, but it
 * may miss one and never shows that there is none.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Operation } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import type { Value } from "../operations/value.ts";
import { changedResultLeaves, doesChangeApproachWantedResult, resultLeafAt } from "./answer-changes.ts";
import { BlamedLinearizationPositions, suspectLinearizationSteps } from "./blame.ts";
import { PartialLinearization } from "./draft-order.ts";
import { murmurFinalize } from "./linearized-set.ts";
import {
  CONFIGURATIONS_PER_POLL,
  type LinearizationOutcome,
  type LinearizeLimit,
  type LinearizeLimits,
} from "./search.ts";
import {
  type CallEffectEvidence,
  classifyCallEffectEvidence,
  combineCallEffectEvidence,
  ReadCallsByValueIndex,
} from "./witnesses.ts";

/** The search takes the cheapest step. Each blame makes an operation dearer in that slot of the order. */
const COSTS: { readonly [Said in CallEffectEvidence]: number } = {
  confirmed: 0,
  unseen: 2,
  overwritten: 3,
  misplaced: 5,
  contradicted: 7,
};
const COST_OF_BLAME = 4;
/** How many of the latest pending calls compete with a complete one that is legal. Each setback adds as many. */
const LATEST_PENDING = 8;
/** The search gives up after this many setbacks without getting further. */
const MAX_SETBACKS = 200;
/** It also gives up once it has spent this many configurations without getting further, and as many as it took to get there. */
const PATIENCE = 100_000;
/** Blames are guesses. After this many setbacks without getting further, those since the last advance are dropped. */
const SETBACKS_OF_A_ROUND = 12;

/** Looks for a linearization of `operations`, which stand as `searchOrder` puts them. If it gives up, its outcome is `cut`. */
export function guidedLinearizationSearch<State>(
  operations: readonly Operation[],
  object: SequentialObject<State>,
  limits: LinearizeLimits,
): LinearizationOutcome {
  return new GuidedSearch(operations, object, limits).run();
}

interface Choice<State> {
  readonly operation: number;
  readonly after: State;
  readonly cost: number;
}

class GuidedSearch<State> {
  readonly #draft: PartialLinearization<State>;
  readonly #witnesses: ReadCallsByValueIndex;
  readonly #limits: LinearizeLimits;
  readonly #blames: BlamedLinearizationPositions<State>;
  /** Whether complete operations are weighed too. That costs time, so it begins when one of them is blamed. */
  #isCareful = false;
  #configurations = 0;
  #limit: LinearizeLimit | undefined;
  #furthest = Number.NEGATIVE_INFINITY;
  #configurationsAtFurthest = 0;
  #setbacks = 0;
  /** The complete operations that may come next, and the first of their returns. */
  #enabled: readonly number[] = [];
  #wall = 0;
  /** What operations would answer in the current state, and before the last change. */
  readonly #answers = new Map<number, Value>();
  readonly #earlierAnswers = new Map<number, Value>();

  constructor(operations: readonly Operation[], object: SequentialObject<State>, limits: LinearizeLimits) {
    this.#draft = new PartialLinearization(operations, object);
    this.#witnesses = new ReadCallsByValueIndex(operations);
    this.#blames = new BlamedLinearizationPositions(this.#draft);
    this.#limits = limits;
  }

  run(): LinearizationOutcome {
    const draft = this.#draft;
    const figures = () => ({ configurations: this.#configurations, furthest: this.#furthest });
    for (this.#enabled = draft.enabled(); this.#enabled.length > 0; this.#enabled = draft.enabled()) {
      this.#wall = draft.returnOf(this.#enabled[0]!);
      this.#answers.clear();
      this.#earlierAnswers.clear();
      if (this.#wall > this.#furthest) this.#noteAdvance();
      if (this.#limit !== undefined) return { kind: "cut", limit: this.#limit, ...figures() };
      const choice = this.#choose();
      if (choice === undefined) this.#jumpBack();
      else draft.take(choice.operation, choice.after, this.#wall);
    }
    return { kind: "found", order: draft.steps.map(({ operation }) => operation), ...figures() };
  }

  #noteAdvance(): void {
    this.#furthest = this.#wall;
    this.#configurationsAtFurthest = this.#configurations;
    this.#setbacks = 0;
    this.#blames.keepNew();
  }

  /** An operation that only looks comes first, since that spoils nothing. Among steps of equal cost, a complete one comes first. */
  #choose(): Choice<State> | undefined {
    const draft = this.#draft;
    const legal: { operation: number; after: State }[] = [];
    for (const operation of this.#enabled) {
      const outcome = draft.legalOutcomeOf(operation, draft.state);
      if (outcome === undefined) continue;
      if (draft.isReadOnly(operation)) return { operation, after: draft.state, cost: 0 };
      legal.push({ operation, after: outcome.after });
    }
    // One that answers nothing may be a write of the present value, whose place is later.
    const answering = legal.filter(({ operation }) => draft.resultOf(operation) !== null);
    const looking =
      answering.find(({ after }) => after === draft.state) ??
      (legal.length > 1 ? answering.find(({ after }) => draft.isIn(after)) : undefined);
    if (looking !== undefined) return { operation: looking.operation, after: draft.state, cost: 0 };
    let best: Choice<State> | undefined;
    for (const { operation, after } of legal) {
      this.#countConfiguration();
      const cost = this.#isCareful ? this.#costOf(operation, after) : 0;
      if (best === undefined || cost < best.cost) best = { operation, after, cost };
      if (cost === 0) return best;
    }
    return this.#choosePending(best) ?? best ?? this.#chooseEnabler();
  }

  /** The cheapest pending operation that is of use here, if it is cheaper than the complete operation `rival`. */
  #choosePending(rival: Choice<State> | undefined): Choice<State> | undefined {
    const draft = this.#draft;
    const all = draft.pendingBefore(this.#wall);
    let best = rival;
    for (const operation of rival === undefined ? all : all.slice(0, this.#width)) {
      if (best?.cost === 0 || this.#limit !== undefined) break;
      const outcome = draft.outcomeOf(operation, draft.state);
      if (outcome === undefined) continue;
      this.#countConfiguration();
      const { after } = outcome;
      const isInTheWay = rival !== undefined && draft.legalOutcomeOf(rival.operation, after) === undefined;
      if (isInTheWay && this.#blames.countOf(rival.operation) === 0) continue;
      const cost = this.#costOf(operation, after);
      if (best !== undefined && cost >= best.cost) continue;
      const isWanted = rival !== undefined && cost === 0;
      if (isWanted || (!isInTheWay && this.#helps(after))) best = { operation, after, cost };
    }
    return best === rival ? undefined : best;
  }

  /** A pending operation that is of no use itself, but makes another one so, as a write does for a compare-and-set. */
  #chooseEnabler(): Choice<State> | undefined {
    const draft = this.#draft;
    const latest = draft.pendingBefore(this.#wall).slice(0, Math.min(this.#width, 4 * LATEST_PENDING));
    for (const operation of latest) {
      const first = this.#blames.countOf(operation) > 0 ? undefined : draft.outcomeOf(operation, draft.state);
      if (first === undefined) continue;
      for (const next of latest) {
        if (this.#limit !== undefined) return undefined;
        const second = next === operation ? undefined : draft.outcomeOf(next, first.after);
        if (second === undefined) continue;
        this.#countConfiguration();
        if (this.#enabled.some((waiting) => draft.legalOutcomeOf(waiting, second.after) !== undefined))
          return { operation, after: first.after, cost: 0 };
      }
    }
    return undefined;
  }

  get #width(): number {
    return LATEST_PENDING * (1 + this.#setbacks);
  }

  /** Whether some enabled operation is closer to its recorded answer in the state `after`. */
  #helps(after: State): boolean {
    const draft = this.#draft;
    return this.#enabled.some((operation) =>
      changedResultLeaves(this.#answerOf(operation), draft.answerOf(operation, after)).some((change) =>
        doesChangeApproachWantedResult(change, resultLeafAt(draft.resultOf(operation), change.path)),
      ),
    );
  }

  #costOf(operation: number, after: State): number {
    const draft = this.#draft;
    const said: CallEffectEvidence[] = [];
    for (const witness of this.#witnesses.of(operation, this.#wall, (other) => !draft.has(other))) {
      const testimony = classifyCallEffectEvidence({
        recorded: draft.resultOf(witness),
        before: this.#answerOf(witness),
        after: draft.answerOf(witness, after),
        earlier: () =>
          getOrCreate(this.#earlierAnswers, witness, () => draft.answerOf(witness, draft.earlier)),
      });
      said.push(testimony);
      if (testimony === "contradicted") break;
    }
    return COSTS[combineCallEffectEvidence(said)] + COST_OF_BLAME * this.#blames.countOf(operation);
  }

  #answerOf(operation: number): Value {
    return getOrCreate(this.#answers, operation, () => this.#draft.answerOf(operation, this.#draft.state));
  }

  /** Blames a step for the dead end, and goes back to it. The more setbacks there were, the less likely a step may be blamed. */
  #jumpBack(): void {
    const draft = this.#draft;
    const spent = this.#configurations - this.#configurationsAtFurthest;
    if (++this.#setbacks > MAX_SETBACKS || spent > PATIENCE + this.#configurationsAtFurthest)
      this.#limit ??= "configurations";
    if (this.#limit !== undefined) return;
    if (this.#setbacks % SETBACKS_OF_A_ROUND === 0) {
      draft.cutBackTo(this.#blames.dropNew());
      return;
    }
    const suspects = suspectLinearizationSteps(draft, this.#enabled[0]!, this.#width);
    const chance = (murmurFinalize(this.#configurations + this.#setbacks) >>> 0) / 2 ** 32;
    const blamed = suspects[Math.floor(chance ** 3 * Math.min(suspects.length, this.#setbacks))];
    if (blamed === undefined) return;
    this.#blames.add(blamed);
    this.#isCareful ||= !draft.isPending(draft.steps[blamed.index]!.operation);
    draft.cutBackTo(blamed.index);
  }

  #countConfiguration(): void {
    if (++this.#configurations >= this.#limits.maxConfigurations) this.#limit ??= "configurations";
    if (this.#configurations % CONFIGURATIONS_PER_POLL === 0 && !this.#limits.keepGoing())
      this.#limit = "deadline";
  }
}
