/**
 * Checks the steps of a search against a specification. It evaluates the specification once for each pair of abstract
 * views. Many states that differ in what the view reads have the same view, so views are numbered by their JSON text.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import {
  abstractViewAsJson,
  type Refines,
  type Specification,
  STUTTER_EXPLANATION,
} from "../../../modelling/model/property.ts";
import { checkAbstractStep, checkInitialAbstractView } from "../../../modelling/model/violation.ts";
import { MAX_MEMO_KEY_BYTES, MemoizedStateFunction } from "../steps/memo.ts";
import type { PropertyInvoker } from "../steps/property-calls.ts";
import type { EventCounter, Finding, FindingCallback } from "./finding.ts";
import { PairTable } from "./pair-table.ts";
import type { StepPropertyCheck } from "./property-check.ts";

/** The verdict on a pair of views is one of these, or the index of the events with which the specification explains it. */
const STUTTERS = 0;
const REFUSED = 1;

/** About what a remembered view costs besides its text. */
const BYTES_BESIDE_TEXT = 32;

interface Callbacks {
  readonly ask: PropertyInvoker;
  readonly violated: FindingCallback;
  readonly counterOf: (event: string) => EventCounter;
}

export class RefinementCheck implements StepPropertyCheck {
  /** The number of the view of a state. */
  readonly #viewNumbers: MemoizedStateFunction<number>;
  readonly #specification: Specification<unknown>;
  readonly #ask: PropertyInvoker;
  readonly #violated: FindingCallback;
  readonly #counterOf: Callbacks["counterOf"];
  /** For each action, the event that the specification declares as its outcome, if any. */
  readonly #outcomes: readonly (string | undefined)[];
  #views: unknown[] = [];
  readonly #viewsByText = new Map<string, number>();
  #viewBytes = 0;
  /** The verdicts, by the numbers of two views. */
  #verdicts = new PairTable();
  /** The events of each verdict. The first two are those of {@link STUTTERS} and {@link REFUSED}. */
  readonly #events: (readonly EventCounter[])[] = [[], []];
  readonly #verdictsByEvents = new Map<string, number>();
  #sourceView = 0;

  constructor(
    instance: Instance,
    property: Refines<unknown, unknown>,
    masks: readonly Int32Array[],
    { ask, violated, counterOf }: Callbacks,
  ) {
    const { specification } = property;
    this.#viewNumbers = new MemoizedStateFunction(
      instance,
      (draft, words) => ask(() => this.#numberOf(abstractViewAsJson(property, draft)), words),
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
    const view = this.#views[this.#viewNumbers.answer(state)];
    const wrong = this.#ask(() => checkInitialAbstractView(this.#specification, view), state);
    if (wrong !== undefined) this.#violated({ depth, state: state.slice(), step: undefined });
  }

  forget(): void {
    this.#viewNumbers.forget();
    this.#views = [];
    this.#viewsByText.clear();
    this.#viewBytes = 0;
    this.#verdicts = new PairTable();
  }

  source(state: Int32Array): void {
    if (this.#viewBytes > MAX_MEMO_KEY_BYTES) this.forget();
    if (this.#verdicts.bytes > MAX_MEMO_KEY_BYTES) this.#verdicts = new PairTable();
    this.#sourceView = this.#viewNumbers.answer(state);
  }

  edge(action: number, before: Int32Array, after: Int32Array, depth: number): void {
    const afterView = this.#viewNumbers.answer(after);
    if (afterView === this.#sourceView) return;
    let verdict = this.#verdicts.get(this.#sourceView, afterView);
    if (verdict < 0) verdict = this.#judgeNewPair(afterView, before, after);
    if (verdict === STUTTERS) return;
    const outcome = this.#outcomes[action];
    // In the end, `splitEventCounts` counts every step of the action as its outcome. This step is not one, so it is
    // subtracted.
    if (outcome !== undefined) this.#counterOf(outcome).tally.times--;
    if (verdict === REFUSED) {
      this.#violated(findingOf(action, before, after, depth));
      return;
    }
    const events = this.#events[verdict]!;
    for (let i = 0; i < events.length; i++) {
      const event = events[i]!;
      event.tally.times++;
      if (depth > event.firstDepth) continue;
      event.firstDepth = depth;
      event.witnessed(findingOf(action, before, after, depth));
    }
  }

  #numberOf(view: unknown): number {
    const text = JSON.stringify(view);
    return getOrCreate(this.#viewsByText, text, () => {
      this.#viewBytes += text.length + BYTES_BESIDE_TEXT;
      return this.#views.push(view) - 1;
    });
  }

  // A method of its own, because a function that contains a closure takes longer to call.
  #judgeNewPair(afterView: number, before: Int32Array, after: Int32Array): number {
    const [was, is] = [this.#views[this.#sourceView], this.#views[afterView]];
    const verdict = this.#ask(() => this.#explain(was, is), before, after);
    this.#verdicts.add(this.#sourceView, afterView, verdict);
    return verdict;
  }

  #explain(before: unknown, after: unknown): number {
    const explanation = checkAbstractStep(this.#specification, before, after);
    if (!("events" in explanation)) return REFUSED;
    const { events } = explanation;
    if (events === STUTTER_EXPLANATION.events) return STUTTERS;
    const add = (): number => this.#events.push(events.map(this.#counterOf)) - 1;
    return getOrCreate(this.#verdictsByEvents, JSON.stringify(events), add);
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
