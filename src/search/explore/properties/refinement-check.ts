/**
 * Checks the steps of a search against a specification. It evaluates the specification once for each pair of abstract
 * views.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import {
  abstractViewAsJson,
  type Refines,
  type Specification,
  STUTTER_EXPLANATION,
} from "../../../modelling/model/property.ts";
import { checkAbstractStep, checkInitialAbstractView } from "../../../modelling/model/violation.ts";
import { Interner } from "../steps/interner.ts";
import { MAX_MEMO_KEY_BYTES, StateMemo } from "../steps/memo.ts";
import type { PropertyInvoker } from "../steps/property-calls.ts";
import type { EventCounter, Finding, OnFinding } from "./finding.ts";
import type { EdgeCheck } from "./property-check.ts";

/** The events with which the specification explains a pair of views; `undefined` if it cannot. */
type Verdict = readonly EventCounter[] | undefined;

/** The verdict on two equal views. */
const STUTTERS: Verdict = [];

interface Callbacks {
  readonly ask: PropertyInvoker;
  readonly violated: OnFinding;
  readonly counterOf: (event: string) => EventCounter;
}

export class RefinementCheck implements EdgeCheck {
  readonly #views: StateMemo<unknown>;
  readonly #specification: Specification<unknown>;
  readonly #ask: PropertyInvoker;
  readonly #violated: OnFinding;
  readonly #counterOf: Callbacks["counterOf"];
  /** For each action, the event that the specification declares as its outcome, if any. */
  readonly #outcomes: readonly (string | undefined)[];
  #pairs = new Interner(2);
  readonly #pair = new Int32Array(2);
  #verdicts: Verdict[] = [];
  #sourceClass = 0;
  #growths = 0;

  constructor(
    instance: Instance,
    property: Refines<unknown, unknown>,
    masks: readonly Int32Array[],
    { ask, violated, counterOf }: Callbacks,
  ) {
    const { specification } = property;
    this.#views = new StateMemo(
      instance,
      (draft, words) => ask(() => abstractViewAsJson(property, draft), words),
      masks,
    );
    this.#specification = specification;
    this.#outcomes = instance.transitions.map(({ name }) => specification.outcomes?.[name]);
    this.#ask = ask;
    this.#violated = violated;
    this.#counterOf = counterOf;
  }

  initial(state: Int32Array, depth: number): void {
    if (depth > 0) return;
    const view = this.#views.answer(state);
    const wrong = this.#ask(() => checkInitialAbstractView(this.#specification, view), state);
    if (wrong !== undefined) this.#violated({ depth, state: state.slice(), step: undefined });
  }

  forget(): void {
    this.#views.forget();
  }

  source(state: Int32Array): void {
    this.#sourceClass = this.#views.classOf(state);
    this.#noticeGrowth();
  }

  edge(action: number, before: Int32Array, after: Int32Array, depth: number): void {
    const afterClass = this.#views.classOf(after);
    if (this.#noticeGrowth()) {
      this.source(before);
      this.edge(action, before, after, depth);
      return;
    }
    if (afterClass === this.#sourceClass) return;
    const verdict = this.#judge(before, after, afterClass);
    if (verdict === STUTTERS) return;
    const outcome = this.#outcomes[action];
    // In the end, `splitEventCounts` counts every step of the action as its outcome. This step is not one, so it is
    // subtracted.
    if (outcome !== undefined) this.#counterOf(outcome).tally.times--;
    if (verdict === undefined) {
      this.#violated(findingOf(action, before, after, depth));
      return;
    }
    for (let i = 0; i < verdict.length; i++) {
      const event = verdict[i]!;
      event.tally.times++;
      if (depth > event.firstDepth) continue;
      event.firstDepth = depth;
      event.witnessed(findingOf(action, before, after, depth));
    }
  }

  #judge(before: Int32Array, after: Int32Array, afterClass: number): Verdict {
    this.#pair[0] = this.#sourceClass;
    this.#pair[1] = afterClass;
    const known = this.#pairs.size;
    const id = this.#pairs.intern(this.#pair);
    return id < known ? this.#verdicts[id] : this.#judgeNewPair(id, before, after);
  }

  // A method of its own, because a function that contains a closure takes longer to call.
  #judgeNewPair(id: number, before: Int32Array, after: Int32Array): Verdict {
    const [was, is] = [this.#views.answer(before), this.#views.answer(after)];
    const verdict = this.#ask(() => this.#explain(was, is), before, after);
    this.#verdicts[id] = verdict;
    if (this.#pairs.bytes > MAX_MEMO_KEY_BYTES) this.#forgetPairs();
    return verdict;
  }

  #explain(before: unknown, after: unknown): Verdict {
    const explanation = checkAbstractStep(this.#specification, before, after);
    if (!("events" in explanation)) return undefined;
    return explanation.events === STUTTER_EXPLANATION.events
      ? STUTTERS
      : explanation.events.map(this.#counterOf);
  }

  /**
   * Whether the classes were numbered anew, as happens when the view reads more bits. If so, it drops the cached
   * verdicts.
   */
  #noticeGrowth(): boolean {
    const grew = this.#growths !== this.#views.growths;
    if (grew) {
      this.#growths = this.#views.growths;
      this.#forgetPairs();
    }
    return grew;
  }

  #forgetPairs(): void {
    this.#pairs = new Interner(2);
    this.#verdicts = [];
  }
}

function findingOf(
  action: number,
  before: Int32Array,
  after: Int32Array,
  depth: number,
): Omit<Finding, "property"> {
  return { depth, state: before.slice(), step: { action, after: after.slice() } };
}
