/**
 * Proves the rules of dead-value reduction during the search, in every state that it expands. A state with its dead parts
 * reset stands for its *counterparts*, which have any values there. It behaves like all of them if:
 *
 * 1. No step and no property reads a dead part. A step may read a small field, if it does the same for each of its values.
 * 2. No step makes a dead part live without overwriting it.
 * 3. No step does anything with a dead message that it could receive; see `ghosts.ts`.
 * 4. Nothing but its budget reads the count of a fault that could take a dead message.
 *
 * `search/reductions.md` has the argument.
 */

import { Abandoned } from "../../../modelling/model/abandoned.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { stepLabelOf } from "../../../modelling/model/plain.ts";
import { takePendingError } from "../../../modelling/schema/drafts/alarm.ts";
import {
  addBits,
  areBitsWithin,
  bitsIntersect,
  differInBits,
  sparseWordMasks,
} from "../../../modelling/schema/drafts/bits.ts";
import type { WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import { Unforeseen } from "../../../modelling/schema/drafts/replaced-parts.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import { RefutedDeclaration } from "../steps/model-error.ts";
import type { PackedStateView } from "../steps/packed-view.ts";
import { allocateOffHeapWords, copyWords } from "../steps/words.ts";
import type { WorkerActivity } from "../steps/worker-activity.ts";
import { type CompiledDeadValueRule, compileDeadValueRules } from "./applied-rules.ts";
import { readGuardValuation, writePackedBitField } from "./cells.ts";
import { type DeadFieldRead, DeadValueAccessWatcher } from "./dead-accesses.ts";
import { DeadMessageCheck, type DeadMessageCheckOptions } from "./ghosts.ts";
import { compileDeadValueReset, type DeadValueReset } from "./reset.ts";
import type { DeadValueRuleRefutation, DeadValues } from "./rules.ts";
import { type StateBitLayout, stateBitLayoutOf } from "./state-map.ts";
import type { ActionBodyCall, ActionCallWatcher } from "./watched-call.ts";

type ActionChoice = Pick<ActionBodyCall, "action" | "choice">;

/** A call is repeated with at most so many combinations of dead values. */
const MAX_TRIALS = 256;

/** Ends the expansion of a state in which the proof has failed. */
const REFUTED = new Error("a value is not dead");

export class DeadValueProof implements ActionCallWatcher {
  /** The words of the state whose steps are taken, and of the state that bodies change. */
  readonly before: Int32Array;
  readonly after: Int32Array;
  readonly accesses: DeadValueAccessWatcher;
  readonly ghosts: DeadMessageCheck;
  /** The bits of all guards. */
  readonly guards: Int32Array;
  readonly #map: StateBitLayout;
  readonly #dead: DeadValues;
  readonly #rules: readonly CompiledDeadValueRule[];
  readonly #reset: DeadValueReset;
  readonly #refutations = new Map<string, DeadValueRuleRefutation>();
  readonly #guards: WordMasks;
  /** For each rule, whether its part is dead before the step, and in some other state. */
  readonly #wasDead: Int32Array;
  readonly #isDead: Int32Array;
  /** The result of a call that read dead values: as it is, and reset. */
  readonly #result: Int32Array;
  readonly #expected: Int32Array;
  readonly #scratch: readonly [Int32Array, Int32Array];
  /** Whether a property tells terminal states from others, or sees steps that change nothing. */
  readonly #seesEnds: boolean;
  readonly #seesStutters: boolean;
  /** For each action, whether it is a fault whose count is watched. */
  readonly #isCounted: readonly boolean[];

  constructor(
    instance: Instance,
    {
      dead,
      groups,
      properties,
    }: { dead: DeadValues; groups: readonly IdGroup[]; properties: readonly string[] },
    activity: WorkerActivity,
  ) {
    const masks = (): Int32Array => allocateOffHeapWords(instance.words);
    const map = stateBitLayoutOf(instance);
    const before = masks();
    const after = masks();
    const guards = masks();
    const kinds = propertiesNamed(instance, properties).map(([, { kind }]) => kind);
    [this.before, this.after, this.#result, this.#expected] = [before, after, masks(), masks()];
    this.#scratch = [masks(), masks()];
    this.#map = map;
    this.#dead = dead;
    this.#rules = compileDeadValueRules(map, dead.rules, groups);
    for (const rule of this.#rules) addBits(guards, rule.guards);
    this.guards = guards;
    this.#guards = sparseWordMasks(guards);
    this.#reset = compileDeadValueReset(map, this.#rules, after);
    [this.#wasDead, this.#isDead] = [
      allocateOffHeapWords(this.#rules.length),
      allocateOffHeapWords(this.#rules.length),
    ];
    this.#seesEnds = kinds.includes("atEnd");
    this.#seesStutters = this.#seesEnds || kinds.includes("step");
    const accesses = new DeadValueAccessWatcher(map, this.#rules, [before, after], activity);
    this.accesses = accesses;
    this.#isCounted = instance.transitions.map((_, action) =>
      bitsIntersect(map.countOf(action), accesses.counts),
    );
    this.ghosts = new DeadMessageCheck({ map, accesses, before, after, guards, judge: this.#judgeGhost });
  }

  get refutations(): DeadValueRuleRefutation[] {
    return [...this.#refutations.values()];
  }

  get isRefuted(): boolean {
    return this.#refutations.size > 0;
  }

  get isAlert(): boolean {
    return this.accesses.isTouched || this.accesses.countReads > 0;
  }

  /**
   * Proves the rules in the state `before`, while `expand` takes its steps. If they fail, some steps are left out.
   * @throws WrongClaim if a declared rule fails; what `expand` throws for other reasons
   */
  holdsDuring(expand: () => void): boolean {
    const { accesses } = this;
    this.#reset.classify(this.before, this.#wasDead);
    accesses.begin(this.#wasDead);
    try {
      expand();
      this.beforeBody(undefined);
      this.ghosts.tryAll();
      return true;
    } catch (error) {
      this.#excuse(error);
      return false;
    }
  }

  /** An error in a call that has read something dead is the fault of the rule. */
  #excuse(error: unknown): void {
    const { accesses, ghosts } = this;
    const suspect = accesses.broken ?? accesses.guesses.at(-1)?.rule ?? ghosts.rule;
    for (const { codes, stored } of accesses.guesses) writePackedBitField(this.before, codes, stored);
    ghosts.rule = undefined;
    accesses.countReads = 0;
    accesses.endCall();
    if (error instanceof Abandoned) throw error;
    if (error instanceof Unforeseen || error instanceof RefutedDeclaration || (error !== REFUTED && !suspect))
      throw error;
    takePendingError();
    if (error !== REFUTED) this.#note(suspect!, this.before, `a step depends on ${this.#nameOf(suspect!)}`);
  }

  /** Between bodies, only the functions that choose parameters run. */
  beforeBody(_: ActionBodyCall | undefined): void {
    const rule = this.accesses.broken ?? this.accesses.guesses[0]?.rule;
    if (rule !== undefined) this.#refute(rule, undefined, "reads %");
    this.#requireCountsUnread(undefined, false);
  }

  /** The budget of a fault reads its count before the body, and again to raise it. Any further read is the model's. */
  #requireCountsUnread(step: ActionChoice | undefined, answer: unknown): void {
    const { accesses } = this;
    const byBudget = step !== undefined && this.#isCounted[step.action] ? (answer === false ? 1 : 2) : 0;
    const isRead = accesses.countReads > byBudget;
    accesses.countReads = 0;
    if (!isRead) return;
    this.#noteReadOfCounts(`${this.#subjectOf(step)} `);
    throw REFUTED;
  }

  /** A fault may have taken a dead message long ago, so the rules for such messages fail wherever they apply. */
  #noteReadOfCounts(subject: string): void {
    for (const rule of this.#rules.filter(({ part }) => this.#map.countsOfFaultsOn(part).length > 0)) {
      const what = `${subject}reads the count of a fault that takes ${this.#nameOf(rule)}`;
      for (const valuation of this.#dead.rules[rule.rule]!.dead) this.#noteIn(rule, valuation, what);
    }
  }

  afterBody(call: ActionBodyCall, answer: unknown, draft: unknown): unknown {
    this.#judge(call, answer);
    if (!this.accesses.isTouched) return answer;
    if (this.accesses.guesses.length > 0) this.#tryOtherValues(call, answer, draft);
    this.accesses.endCall();
    return answer;
  }

  /** Checks the obligations for one run of a body, whose result is in `after`. */
  #judge(step: ActionChoice, answer: unknown): void {
    const { accesses, before, after } = this;
    if (accesses.broken !== undefined) this.#refute(accesses.broken, step, "reads %");
    this.#requireCountsUnread(step, answer);
    if (answer === false) return;
    if (this.#seesEnds) this.#requireSameEnd(step);
    if (!differInBits(this.#guards, before, after)) return;
    this.#reset.classify(after, this.#isDead);
    for (let i = 0; i < this.#rules.length; i++) {
      if (this.#wasDead[i] === 0 || this.#isDead[i] === 1) continue;
      const rule = this.#rules[i]!;
      // A guessed value is known in this run, and the results of all runs are compared.
      if (!accesses.isOverwritten(rule) && !areBitsWithin(rule.bits, accesses.guessed))
        this.#refute(rule, step, "makes % live without overwriting it");
    }
  }

  /** A step that writes only to dead parts changes some counterparts and not others, so only some would be terminal. */
  #requireSameEnd(step: ActionChoice): void {
    const { accesses, before } = this;
    const rule = accesses.dead.find((dead) => accesses.isWritten(dead));
    if (rule === undefined || this.#map.instance.transitions[step.action]!.budget !== undefined) return;
    if (this.#isCounterpartOf(before)) this.#refute(rule, step, "changes nothing but %");
  }

  /** Whether the state in `after` differs from another only in dead parts. */
  #isCounterpartOf(other: Int32Array): boolean {
    const { after } = this;
    const [own, reset] = this.#scratch;
    copyWords(after, own);
    this.#reset.reset();
    copyWords(after, reset);
    copyWords(other, after);
    this.#reset.reset();
    const isCounterpart = after.every((word, i) => word === reset[i]);
    copyWords(own, after);
    return isCounterpart;
  }

  /** Runs the body again for each combination of the dead values that it reads. */
  #tryOtherValues(call: ActionBodyCall, answer: unknown, draft: unknown): void {
    const { accesses, before, after } = this;
    copyWords(after, this.#result);
    if (answer !== false) this.#reset.reset();
    copyWords(after, this.#expected);
    for (let trials = 0, guess = this.#nextGuess(); guess !== undefined; guess = this.#nextGuess()) {
      copyWords(before, after);
      accesses.beginTrial();
      const other = call.again(draft);
      this.#judge(call, other);
      let differs = (other === false) !== (answer === false) || ++trials > MAX_TRIALS;
      if (other !== false) {
        this.#reset.reset();
        for (let i = 0; i < after.length; i++) differs ||= after[i] !== this.#expected[i];
      }
      if (differs) this.#refute(guess.rule, call, "reads %");
    }
    copyWords(this.#result, after);
  }

  /** Puts the next combination of values into `before`, like an odometer. After the last, `before` is as it was. */
  #nextGuess(): DeadFieldRead | undefined {
    const { guesses, guessed } = this.accesses;
    for (let guess = guesses.at(-1); guess !== undefined; guess = guesses.at(-1)) {
      const { codes, stored } = guess;
      guess.tried += guess.tried + 1 === stored ? 2 : 1;
      writePackedBitField(this.before, codes, guess.tried < codes.size ? guess.tried : stored);
      if (guess.tried < codes.size) return guess;
      guessed[codes.word]! &= ~codes.mask;
      guesses.pop();
    }
    return undefined;
  }

  /** A ghost may be taken off the network, even by a fault: a state that has spent fewer faults can do no less. */
  readonly #judgeGhost: DeadMessageCheckOptions["judge"] = (rule, step, state) => {
    const { accesses } = this;
    const named = step.action < 0 ? undefined : step;
    if (accesses.broken !== undefined) this.#refute(accesses.broken, named, "reads %");
    this.#requireCountsUnread(named, step.answer);
    if (step.answer === false) return;
    // The search never takes this step. Unless the action is known to occur, it would seem that it cannot.
    const isKnown = this.#dead.receivers.includes(step.action) || rule.isDeclared;
    if (this.#seesStutters || !isKnown) this.#refute(rule, named, "receives %");
    // Only the count of this very fault may have risen. A body can also write to the counts, and give a budget back.
    const { after } = this;
    for (const { word, mask } of this.#map.countOf(step.action))
      if ((after[word]! & mask) >>> 0 > (state[word]! & mask) >>> 0)
        after[word] = (after[word]! & ~mask) | (state[word]! & mask);
    if (!this.#isCounterpartOf(state)) this.#refute(rule, named, "receives %");
  };

  /**
   * Checks what a property has read in a view. Where it has read a part that can be dead, the guards count as read too, so
   * the property is asked again when they change.
   * @throws WrongClaim
   */
  afterProperty({ words, touched }: PackedStateView): void {
    if (touched.some((bits, i) => (bits & this.accesses.counts[i]!) !== 0)) this.#noteReadOfCounts("");
    for (const rule of this.#rules.filter(({ bits }) => bitsIntersect(bits, touched))) {
      addBits(touched, rule.guards);
      if (rule.table[readGuardValuation(words, rule.guards)] === 1)
        this.#note(rule, words, `reads ${this.#nameOf(rule)}`);
    }
  }

  /** @param deed what the step does, with `%` for the part */
  #refute(rule: CompiledDeadValueRule, step: ActionChoice | undefined, deed: string): never {
    this.#note(rule, this.before, `${this.#subjectOf(step)} ${deed.replace("%", () => this.#nameOf(rule))}`);
    throw REFUTED;
  }

  #subjectOf(step: ActionChoice | undefined): string {
    if (step === undefined) return "a function that chooses parameters";
    return stepLabelOf(this.#map.instance.transitions[step.action]!, step.choice).text;
  }

  #note(applied: CompiledDeadValueRule, state: Int32Array, what: string): void {
    this.#noteIn(applied, applied.origins[readGuardValuation(state, applied.guards)]!, what);
  }

  /** @param valuation as the original rule counts them */
  #noteIn({ rule, part, isDeclared }: CompiledDeadValueRule, valuation: number, what: string): void {
    if (isDeclared) {
      const { pattern } = this.#map.leaves[part.leaf]!;
      throw new RefutedDeclaration(`${what}, so it is not dead here: correct the declaration for ${pattern}`);
    }
    const refutation = [rule, valuation] as const;
    this.#refutations.set(refutation.join(), refutation);
  }

  #nameOf({ part }: CompiledDeadValueRule): string {
    const { path } = this.#map.leaves[part.leaf]!;
    if (part.kind !== "messages") return path;
    const { fields } = this.#map.recordsIn(part.leaf)!;
    const given = fields.flatMap(([name, type]) =>
      name in part.fields ? `${name}: ${type.print(part.fields[name])}` : [],
    );
    return `${path}{${given.join(", ")}}`;
  }
}
