/** Takes the steps of real states, and records which parts they need: the evidence from which rules are guessed. */

import {
  type AccessWatcher,
  MATCH_ALL_PATTERN,
  type SetWatcher,
} from "../../../modelling/schema/drafts/access-watcher.ts";
import { runDiscardingModelReports, runRethrowingSwallowed } from "../../../modelling/schema/drafts/alarm.ts";
import { addBits, bitsIntersect } from "../../../modelling/schema/drafts/bits.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { bitCount } from "../../../modelling/schema/drafts/layout.ts";
import { Unforeseen } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { leafValueType } from "../../../modelling/schema/leaves.ts";
import { PlainDataActionRerunner } from "../steps/body-call.ts";
import { choiceLoopsSource } from "../steps/choice-loops.ts";
import { stateDraftSource } from "../steps/word-source.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import { type PackedBitField, readPackedBitField, writePackedBitField } from "./cells.ts";
import { ReadDependencyLog } from "./need-log.ts";
import type { MessageFieldValues, ResettableStatePart } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";
import {
  type ActionBodyCall,
  type ActionCallWatcher,
  isSideEffectFree,
  MAX_ENUMERATED_MESSAGES,
  MAX_READS_PER_ACTION_CALL,
  watchedCallSource,
} from "./watched-call.ts";
import { type WholeSetReadCause, WholeSetReadLog } from "./whole-reads.ts";

/** A step that changes a state. */
export interface ObservedStep {
  readonly action: number;
  readonly after: Int32Array;
  readonly overwritten: Int32Array;
}

/** The last so many cells that were read before a body may be what a `where` has asked about its choice. */
const FILTER_CELLS = 4;
/** A query of a set that reads more bits is no guard. */
const MAX_GUARD_BITS = 3;

export class StepAccessObserver implements AccessWatcher, ActionCallWatcher {
  readonly reads: Int32Array;
  readonly writes: Int32Array;
  readonly isAlert = true;
  /** Whether each action has occurred. */
  readonly hasFired: boolean[] = [];
  /** How many reads there were: a measure of work that does not depend on the machine. */
  looks = 0;
  readonly log: ReadDependencyLog;
  readonly wholeReads = new WholeSetReadLog();
  readonly #map: StateBitLayout;
  readonly #before: Int32Array;
  readonly #after: Int32Array;
  readonly #overwritten: Int32Array;
  readonly #result: Int32Array;
  readonly #expand: () => void;
  readonly #codes: readonly (PackedBitField | undefined)[];
  /** While a made-up state is asked about one leaf: that leaf, and the count of reads at which its steps are stopped. */
  #trial: { readonly leaf: number; readonly lastLook: number } | undefined;
  #steps: ObservedStep[] = [];
  /** What the current call has read, and the cells that the functions before it have read. */
  #leaves: number[] = [];
  #cells: number[] = [];
  #filterCells: number[] = [];
  /** The action of the current call. */
  #action: number | undefined;
  /** The message that the current call receives. */
  #received: unknown;
  /** While a body runs on other values, the count of reads at which it is stopped. */
  #lastLook = Infinity;

  /** @param triesValues whether a body may run on values that its state does not have */
  constructor(map: StateBitLayout, triesValues: boolean) {
    const { instance } = map;
    const masks = (): Int32Array => allocateOffHeapWords(instance.words);
    [this.reads, this.writes] = [masks().fill(-1), masks().fill(-1)];
    [this.#before, this.#after, this.#overwritten, this.#result] = [masks(), masks(), masks(), masks()];
    this.#map = map;
    this.log = new ReadDependencyLog(map);
    this.#codes = map.leaves.map((_, leaf) => (triesValues ? map.fewCodesOf(leaf) : undefined));
    const unit = new GeneratedCodeUnit(this.#after, this, instance.accessPatterns);
    const draft = stateDraftSource(unit, instance);
    const runs = new PlainDataActionRerunner(unit, instance);
    const before = unit.bind(this.#before, "before");
    const loops = instance.transitions.map((transition, action) =>
      choiceLoopsSource(
        unit,
        instance,
        transition,
        before,
        (choice) => `{ let given; ${watchedCallSource(runs, this, { action, choice, before })}; }`,
      ),
    );
    this.#expand = unit.evaluate(`(() => {
      const draft = ${draft};
      ${loops.map((loop, i) => `function take${i}() { ${loop} }`).join("\n")}
      return () => { ${loops.map((_, i) => `take${i}();`).join(" ")} ${unit.bind(unit.checkGuarded, "checkGuarded")}(); };
    })()`);
  }

  /**
   * The steps of a state, which gets this `number`. If an action throws, those before it; the search will report that.
   * @throws Unforeseen
   */
  stepsOf(state: Int32Array, number: number): ObservedStep[] {
    this.#before.set(state);
    this.#after.set(state);
    this.log.state = number;
    this.#steps = [];
    this.#filterCells = [];
    try {
      runDiscardingModelReports(() => runRethrowingSwallowed(this.#expand));
    } catch (error) {
      if (error instanceof Unforeseen) throw error;
    }
    this.#lastLook = Infinity;
    this.beforeBody(undefined);
    return this.#steps;
  }

  /** The parts of a leaf that the steps of a state need. The state may be unreachable, so nothing is recorded. */
  neededIn(state: Int32Array, leaf: number): ResettableStatePart[] {
    const parts: ResettableStatePart[] = [];
    this.#trial = { leaf, lastLook: this.looks + MAX_READS_PER_ACTION_CALL };
    this.log.unrecorded = parts;
    this.stepsOf(state, -1);
    this.#trial = this.log.unrecorded = undefined;
    return parts;
  }

  get #isRepeating(): boolean {
    return this.#lastLook !== Infinity;
  }

  look(word: number, mask: number): void {
    if (++this.looks > Math.min(this.#lastLook, this.#trial?.lastLook ?? Infinity))
      throw new RangeError("a body does not end");
    if (this.#isRepeating) return;
    const { leafAt, cellAt, cells } = this.#map;
    const isNarrow = bitCount(mask) <= MAX_GUARD_BITS;
    for (let bits = mask & ~this.#overwritten[word]!; bits !== 0;) {
      const at = 32 * word + 31 - Math.clz32(bits & -bits);
      const [leaf, cell] = [leafAt[at]!, cellAt[at]!];
      if (leaf >= 0 && !this.#leaves.includes(leaf)) this.#leaves.push(leaf);
      const isCell = cell >= 0 && (isNarrow || cells[cell]!.mask === mask);
      if (isCell) this.#cells.push(cell);
      bits &= isCell ? ~cells[cell]!.mask : bits - 1;
    }
  }

  lookAtOld(word: number, mask: number): void {
    const overwritten = this.#overwritten[word]!;
    this.#overwritten[word] = 0;
    this.look(word, mask);
    this.#overwritten[word] = overwritten;
  }

  overwrite(word: number, mask: number): void {
    if (!this.#isRepeating) this.#overwritten[word]! |= mask;
  }

  insert(): void {}

  lookAtAll(): void {
    if (this.#isRepeating) throw new RangeError("a body has read anything");
    if (!this.#trial && this.#action !== undefined) this.wholeReads.rerunActions.add(this.#action);
    for (const leaf of this.#map.leaves.keys()) {
      if (this.#map.recordsIn(leaf)) this.log.askForMessages(leaf, {});
      else this.log.askForAll(leaf);
    }
  }

  setAt(path: string): SetWatcher {
    const leaf = this.#map.leaves.findIndex((one) => one.path === path);
    const { log, wholeReads } = this;
    const ask = (fields: object, isNarrow = true): void => {
      if (!this.#isRepeating) log.askForMessages(leaf, Object(fields), isNarrow);
    };
    const askForAll = (cause: WholeSetReadCause): void => {
      if (!this.#isRepeating && !this.#trial) wholeReads.noteQuery(leaf, log.state, cause);
      ask({}, false);
    };
    return {
      match: (fields) => (fields === MATCH_ALL_PATTERN ? askForAll("noTest") : ask(fields)),
      has: (code) => {
        const element = leafValueType(this.#map.leaves[leaf]!).decode(code) as MessageFieldValues;
        // A loop over a set asks whether each element is still there.
        if (element !== this.#received) ask(element, !wholeReads.isReadIn(leaf, log.state));
        return false;
      },
      test: (test, sought) => {
        const passing = this.#isRepeating ? [] : this.#passing(leaf, test, sought);
        if (typeof passing === "string") askForAll(passing);
        else for (const fields of passing) ask(fields);
      },
    };
  }

  /** The messages for which a test has the result `sought`. If that cannot be told, the reason. */
  #passing(
    leaf: number,
    test: (element: never) => unknown,
    sought: boolean,
  ): readonly MessageFieldValues[] | WholeSetReadCause {
    const type = this.#map.messagesOf(leaf, MAX_ENUMERATED_MESSAGES);
    if (type === undefined) return "largeType";
    if (!isSideEffectFree(test)) return "impureTest";
    this.looks += type.size;
    try {
      return runDiscardingModelReports(() =>
        runRethrowingSwallowed(() => type.values().filter((one) => Boolean(test(one as never)) === sought)),
      );
    } catch {
      return "throwingTest";
    }
  }

  /** Marks as needed all that was read to choose the parameters. */
  beforeBody(call: ActionBodyCall | undefined): void {
    if (this.#cells.length > 0) this.#filterCells = this.#cells.slice(-FILTER_CELLS);
    for (const leaf of this.#leaves) this.log.askForAll(leaf);
    this.#endCall();
    this.#action = call?.action;
    const draw = this.#map.draws.find(({ action }) => action === call?.action);
    this.#received = draw && call!.choice[draw.parameter];
  }

  afterBody(call: ActionBodyCall, answer: unknown, draft: unknown): unknown {
    const before = this.#before;
    const after = this.#after;
    const result = this.#result;
    result.set(after);
    if (this.#map.instance.transitions[call.action]!.parameters.some(([, domain]) => domain.isComputed))
      this.#cells.push(...this.#filterCells);
    for (const leaf of this.#leaves) this.#tryOtherValues(leaf, call, answer, draft);
    if (answer !== false) {
      this.hasFired[call.action] ||= this.#trial === undefined;
      if (result.some((word, i) => word !== before[i])) {
        this.#steps.push({
          action: call.action,
          after: result.slice(),
          overwritten: this.#overwritten.slice(),
        });
        this.#noteReceipt(call);
      }
    }
    after.set(before);
    this.#endCall();
    return answer;
  }

  /**
   * A leaf that a body has read is needed, unless the body does the same for each of its values. A step that only happens
   * to do so would make a poor rule, so this is asked only if the action is disabled, or may write the value back.
   */
  #tryOtherValues(leaf: number, call: ActionBodyCall, answer: unknown, draft: unknown): void {
    const { log } = this;
    const { value, content } = log.ofLeaves[leaf]!;
    const codes = this.#codes[leaf];
    if (this.#trial && this.#trial.leaf !== leaf) return;
    if (codes === undefined || (answer !== false && (this.#overwritten[codes.word]! & codes.mask) === 0))
      log.ask(value);
    if (codes === undefined) return;
    const stored = readPackedBitField(this.#before, codes);
    const triesContent = stored > 0 && content?.states.length === 0;
    for (let code = 0; code < codes.size && (triesContent || log.isOpen(value)); code++) {
      if (code === stored || (code === 0 && !log.isOpen(value))) continue;
      if (this.#doesTheSame(codes, code, call, answer, draft)) continue;
      log.ask(value);
      if (triesContent && code > 0) log.ask(content);
    }
  }

  #doesTheSame(
    codes: PackedBitField,
    code: number,
    call: ActionBodyCall,
    answer: unknown,
    draft: unknown,
  ): boolean {
    const before = this.#before;
    const after = this.#after;
    const result = this.#result;
    const stored = readPackedBitField(before, codes);
    writePackedBitField(before, codes, code);
    after.set(before);
    this.#lastLook = this.looks + MAX_READS_PER_ACTION_CALL;
    try {
      const other = runDiscardingModelReports(() => call.again(draft));
      if (other === false || answer === false) return other === answer;
      if (readPackedBitField(after, codes) === code && readPackedBitField(result, codes) === stored) {
        // The value stays, even if the body has written it back.
        writePackedBitField(after, codes, stored);
        this.#overwritten[codes.word]! &= ~codes.mask;
      }
      return after.every((word, i) => word === result[i]);
    } catch (error) {
      if (error instanceof Unforeseen) throw error;
      return false;
    } finally {
      writePackedBitField(before, codes, stored);
      this.#lastLook = Infinity;
    }
  }

  /** A message is needed where receiving it does more than take it off the network, or spend a fault. */
  #noteReceipt({ action }: ActionBodyCall): void {
    const { draws, leaves, bits, spent } = this.#map;
    const leaf = draws.find((draw) => draw.action === action)?.leaf;
    if (leaf === undefined) return;
    const before = this.#before;
    const result = this.#result;
    const message = this.#received as MessageFieldValues;
    const changed = result.map((word, i) => (word ^ before[i]!) & ~spent[i]!);
    const own = new Int32Array(changed.length);
    addBits(own, bits[leaf]!);
    const { type, address } = leaves[leaf]!;
    const othersIn = (state: Int32Array): string =>
      JSON.stringify((type.load(state, address) as MessageFieldValues[]).filter((one) => one !== message));
    const isUsed =
      changed.some((word, i) => (word & ~own[i]!) !== 0) ||
      (bitsIntersect(bits[leaf]!, changed) && othersIn(before) !== othersIn(result));
    if (isUsed) this.log.askForMessages(leaf, message);
  }

  #endCall(): void {
    this.log.endCall(this.#cells);
    if (this.#leaves.length > 0) this.#leaves = [];
    if (this.#cells.length > 0) this.#cells = [];
    for (let i = 0; i < this.#overwritten.length; i++) this.#overwritten[i] = 0;
  }
}
