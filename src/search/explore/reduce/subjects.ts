/** The things whose symmetry is tested: single actions and properties. Each is run on the images of a state or a step. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { addressOfPart, type Instance } from "../../../modelling/model/instance.ts";
import {
  abstractViewAsJson,
  isPassingPropertyResult,
  isWitness,
  type Property,
  type Refines,
} from "../../../modelling/model/property.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { checkAbstractStep, checkInitialAbstractView } from "../../../modelling/model/violation.ts";
import { DictionaryFull } from "../../../modelling/schema/types/interned.ts";
import { EnabledStepEnumerator } from "../steps/enabled-steps.ts";
import { MemoizedStateFunction } from "../steps/memo.ts";
import { PackedStateView, packedStateViewsOf } from "../steps/packed-view.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import type { PermutedStates } from "./permuted-states.ts";

export interface SymmetryTestSubject {
  /** An action is tested on a state, and a property on a state or on the two states of a step. */
  readonly kind: "action" | "state" | "step";
  /** Includes the bits that its latest test has read in any image. */
  readonly reads: Int32Array;
  /** The same, with those that it has written. */
  readonly accesses: Int32Array;
  /** What its tests have cost, in calls of a short body. */
  readonly work: number;
  /**
   * How it tells the images apart; `undefined` if it does not.
   * @throws what an action throws in the first image
   */
  difference(images: PermutedStates): string | undefined;
}

/** Proves the rules of dead values in images. A failure refutes the rule, and the next search tests the real values. */
export interface PermutedDeadValueProof {
  /** The bits on which it depends what is dead. */
  readonly guards: Int32Array;
  ofAction(action: number, state: Int32Array): void;
  /** Checks what a property has read. */
  ofProperty(view: PackedStateView): void;
}

/** The work of exchanging the ids in a state. */
const EXCHANGE_WORK = 4;
/** The work of evaluating a property. */
const PROPERTY_WORK = 40;
/** The work of computing an abstract view. */
const VIEW_WORK = 400;
/** The work of a call under the proof of dead values. */
const PROOF_WORK = 3;

/** One subject for each transition. */
export function actionSymmetrySubjects(
  instance: Instance,
  proof?: PermutedDeadValueProof,
): SymmetryTestSubject[] {
  const read = allocateOffHeapWords(instance.words);
  const wrote = allocateOffHeapWords(instance.words);
  const added = allocateOffHeapWords(instance.words);
  const steps = new EnabledStepEnumerator(instance, { read, written: { wrote, added } });
  const noted = { steps, read, wrote, added, proof };
  return instance.transitions.map((_, action) => new ActionSubject(instance, action, noted));
}

/** Lists steps, and notes their accesses in masks. */
interface NotedSteps {
  readonly steps: EnabledStepEnumerator;
  readonly read: Int32Array;
  readonly wrote: Int32Array;
  readonly added: Int32Array;
  readonly proof: PermutedDeadValueProof | undefined;
}

class ActionSubject implements SymmetryTestSubject {
  readonly kind = "action";
  readonly reads: Int32Array;
  readonly accesses: Int32Array;
  work = 0;
  /** The bits that its parameters are drawn from, and those that say what is dead. */
  readonly #drawn: Int32Array;
  readonly #action: number;
  readonly #name: string;
  readonly #noted: NotedSteps;
  /** The successors of the first image, with the ids exchanged as in the current one. */
  #expected = new Int32Array(0);

  constructor(instance: Instance, action: number, noted: NotedSteps) {
    const { name, parameters } = instance.transitions[action]!;
    const words = (): Int32Array => new Int32Array(instance.words);
    [this.reads, this.accesses, this.#drawn] = [words(), words(), words()];
    for (const [, { within }] of parameters) within?.mark(this.#drawn, addressOfPart(instance, within)!);
    for (const [i, bits] of noted.proof?.guards.entries() ?? []) this.#drawn[i]! |= bits;
    this.#action = action;
    this.#name = name;
    this.#noted = noted;
  }

  difference(images: PermutedStates): string | undefined {
    const { steps, read, wrote, added } = this.#noted;
    const { reads, accesses } = this;
    const calls = steps.calls;
    for (let i = 0; i < read.length; i++) read[i] = wrote[i] = added[i] = 0;
    const difference = this.#compare(images);
    for (let i = 0; i < read.length; i++) {
      reads[i] = read[i]! | this.#drawn[i]!;
      accesses[i] = reads[i]! | wrote[i]! | added[i]!;
    }
    this.work += steps.calls - calls;
    return difference;
  }

  #compare(images: PermutedStates): string | undefined {
    const { steps } = this.#noted;
    let digest = this.#list(images, 0);
    const { count } = steps;
    const length = count * steps.before.length;
    if (this.#expected.length < length) this.#expected = new Int32Array(2 * length);
    const expected = this.#expected;
    for (let i = 0; i < length; i++) expected[i] = steps.after[i]!;
    this.work += EXCHANGE_WORK * (1 + count) * images.count;
    for (let image = 1; image < images.count; image++) {
      images.advance(image, expected, count);
      try {
        // Where ids are tied, an image is the state itself. Its steps must then be their own images.
        if (!images.isRepeated(image)) digest = this.#list(images, image);
      } catch (error) {
        if (error instanceof DictionaryFull) throw error;
        return `once they are exchanged, ${this.#name} throws ${thrownText(error)}`;
      }
      if (steps.count !== count || digest !== images.digestOf(expected, count))
        return `${this.#name} treats them differently`;
    }
    return undefined;
  }

  /** @returns the digest of the successors */
  #list(images: PermutedStates, image: number): number {
    const { steps, proof } = this.#noted;
    const { calls } = steps;
    images.copy(image, 0, steps.before);
    steps.list(this.#action);
    if (proof !== undefined && image > 0) {
      proof.ofAction(this.#action, steps.before);
      this.work += PROOF_WORK * (1 + steps.calls - calls);
    }
    return images.digestOf(steps.after, steps.count);
  }
}

/** The result of a test. It omits the reason for a violation, which may name ids. */
type Outcome = boolean | string;

const THROWS = "throws";

function outcomeOf(test: () => Outcome): Outcome {
  try {
    return test();
  } catch {
    return THROWS;
  }
}

export class PropertySymmetrySubject implements SymmetryTestSubject {
  readonly kind: "state" | "step";
  readonly reads: Int32Array;
  readonly accesses: Int32Array;
  work = 0;
  readonly #instance: Instance;
  readonly #name: string;
  readonly #before: Int32Array;
  readonly #after: Int32Array;
  readonly #answer: () => Outcome;
  /** Whether a memo answers, which knows only what the property has read in all its calls. */
  readonly #isMemoized: boolean = false;
  readonly #proof: PermutedDeadValueProof | undefined;

  /** @param isFirst whether to ask a refinement about first states, in place of steps */
  constructor(
    instance: Instance,
    [name, property]: Instance["properties"][number],
    {
      isFirst = false,
      proof,
    }: { readonly isFirst?: boolean; readonly proof?: PermutedDeadValueProof | undefined } = {},
  ) {
    // The search does not ask these in every state, so they may read what is dead in the others.
    if (property.kind !== "atEnd" && property.kind !== "sometimes") this.#proof = proof;
    const words = (): Int32Array => new Int32Array(instance.words);
    [this.reads, this.#before, this.#after] = [words(), words(), words()];
    this.accesses = this.reads;
    this.#instance = instance;
    this.#name = name;
    this.kind = property.kind === "step" || (property.kind === "refines" && !isFirst) ? "step" : "state";
    if (property.kind === "refines" && !isFirst)
      [this.#answer, this.#isMemoized] = [this.#ofViews(property), true];
    else if (property.kind === "always" && property.parts !== 1)
      [this.#answer, this.#isMemoized] = [this.#ofParts(property), true];
    else if (property.kind === "step")
      this.#answer = this.#asking(([before, after]) =>
        isPassingPropertyResult(property.test(before!.draft, after!.draft)),
      );
    else this.#answer = this.#asking(([view]) => holdsIn(property, view!.draft));
  }

  difference(images: PermutedStates): string | undefined {
    this.work += EXCHANGE_WORK * images.count;
    if (!this.#isMemoized) this.reads.fill(0);
    const own = this.#answerIn(images, 0);
    for (let image = 1; image < images.count; image++)
      if (this.#answerIn(images, image) !== own) return `property ${this.#name} tells them apart`;
    return undefined;
  }

  #answerIn(images: PermutedStates, image: number): Outcome {
    images.copy(image, 0, this.#before);
    if (this.kind === "step") images.copy(image, 1, this.#after);
    return this.#answer();
  }

  #ask(test: () => Outcome, work = PROPERTY_WORK): Outcome {
    this.work += work;
    return outcomeOf(test);
  }

  /** Exchanges often leave the bits as they are that the last call has read, and then its outcome stands. */
  #asking(test: (views: readonly PackedStateView[]) => boolean): () => Outcome {
    const states = this.kind === "step" ? [this.#before, this.#after] : [this.#before];
    const views = states.map(() => new PackedStateView(this.#instance));
    const agrees = ({ words, touched }: PackedStateView, i: number): boolean =>
      touched.every((bits, at) => ((words[at]! ^ states[i]![at]!) & bits) === 0);
    let last: Outcome | undefined;
    return () => {
      if (last === undefined || !views.every(agrees)) {
        for (const [i, view] of views.entries()) view.show(states[i]!);
        last = this.#ask(() => test(views));
        for (const view of views) this.#proof?.ofProperty(view);
      }
      for (const { touched } of views) for (let i = 0; i < touched.length; i++) this.reads[i]! |= touched[i]!;
      return last;
    };
  }

  /** Each part reads few bits, and so has far fewer cases than the whole. */
  #ofParts(property: Extract<Property<unknown>, { kind: "always" }>): () => Outcome {
    const shown = packedStateViewsOf(this.#instance).one;
    const memos = Array.from({ length: property.parts }, (_, part) => {
      const ask = (draft: unknown): Outcome => {
        const outcome = this.#ask(
          () => isPassingPropertyResult(property.test(draft, part)),
          PROPERTY_WORK / property.parts,
        );
        this.#proof?.ofProperty(shown);
        return outcome;
      };
      return new MemoizedStateFunction(this.#instance, ask, [this.reads], MEMO_BYTES / property.parts);
    });
    return () => {
      // The search asks every part, so one that throws counts even after one that fails.
      const outcomes = memos.map((memo) => memo.answer(this.#before));
      return outcomes.includes(THROWS) ? THROWS : !outcomes.includes(false);
    };
  }

  /** Many states have the same abstract view, so views are kept as text, and the specification explains each pair once. */
  #ofViews(property: Refines<unknown, unknown>): () => Outcome {
    const verdicts = new Map<Outcome, Map<Outcome, Outcome>>();
    const views = new Map<Outcome, { readonly text: Outcome; readonly view: unknown }>();
    const shown = packedStateViewsOf(this.#instance).one;
    const viewOf = (draft: unknown) => {
      let view: unknown;
      const text = this.#ask(() => {
        view = abstractViewAsJson(property, draft);
        return JSON.stringify(view);
      }, VIEW_WORK);
      this.#proof?.ofProperty(shown);
      if (views.size > MAX_VIEWS) for (const known of [views, verdicts]) known.clear();
      return getOrCreate(views, text, () => ({ text, view }));
    };
    const memo = new MemoizedStateFunction(this.#instance, viewOf, [this.reads], MEMO_BYTES);
    return () => {
      const [was, is] = [memo.answer(this.#before), memo.answer(this.#after)];
      if (was.text === THROWS || is.text === THROWS) return THROWS;
      const explain = (): Outcome => {
        const explanation = checkAbstractStep(property.specification, was.view, is.view);
        return "events" in explanation && explanation.events.join();
      };
      const known = getOrCreate(verdicts, was.text, () => new Map<Outcome, Outcome>());
      return getOrCreate(known, is.text, () => this.#ask(explain, VIEW_WORK));
    };
  }
}

/** The limits of what the test of one property remembers. */
const [MEMO_BYTES, MAX_VIEWS] = [2 ** 22, 2 ** 14];

/** Liveness properties do not get here, since they rule out the reduction. */
function holdsIn(property: Exclude<Property<unknown>, { kind: "step" }>, draft: unknown): boolean {
  switch (property.kind) {
    case "always":
      return isPassingPropertyResult(property.test(draft, 0));
    case "sometimes":
      return isWitness(property, draft);
    case "refines":
      return (
        checkInitialAbstractView(property.specification, abstractViewAsJson(property, draft)) === undefined
      );
    default:
      return isPassingPropertyResult(property.test(draft));
  }
}
