/** Watches one call of a body for accesses to the parts that are dead in its state. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { AccessWatcher, SetWatcher } from "../../../modelling/schema/drafts/access-watcher.ts";
import { runDiscardingModelReports, runRethrowingSwallowed } from "../../../modelling/schema/drafts/alarm.ts";
import {
  addBits,
  areBitsWithin,
  bitsIntersect,
  differInBits,
  sparseWordMasks,
} from "../../../modelling/schema/drafts/bits.ts";
import type { WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import type { Scalar } from "../../../modelling/schema/drafts/type.ts";
import { tabulateCodeMap } from "../../../modelling/schema/exchange.ts";
import { leafValueType } from "../../../modelling/schema/leaves.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import type { WorkerActivity } from "../steps/worker-activity.ts";
import type { CompiledDeadValueRule } from "./applied-rules.ts";
import { type PackedBitField, readPackedBitField } from "./cells.ts";
import type { MessageFieldValues } from "./rules.ts";
import { areFieldValuesCompatible, type StateBitLayout } from "./state-map.ts";
import { isSideEffectFree, MAX_ENUMERATED_MESSAGES, MAX_READS_PER_ACTION_CALL } from "./watched-call.ts";

/** A dead field that a call has read, and whose other values the proof will try. */
export interface DeadFieldRead {
  readonly rule: CompiledDeadValueRule;
  readonly codes: PackedBitField;
  /** Its code in the state, and the latest that was tried in its place. */
  readonly stored: number;
  tried: number;
}

export class DeadValueAccessWatcher implements AccessWatcher {
  readonly reads: Int32Array;
  readonly writes: Int32Array;
  /** The rules whose parts are dead in the state. */
  readonly dead: CompiledDeadValueRule[] = [];
  /** Whether the call has touched anything dead. */
  isTouched = false;
  /** The dead bits that it has overwritten. */
  readonly overwritten: Int32Array;
  /** The fields that it has read, in order, and their bits. */
  readonly guesses: DeadFieldRead[] = [];
  readonly guessed: Int32Array;
  /** A rule whose part it has read in a way that trying values cannot excuse. */
  broken: CompiledDeadValueRule | undefined;
  /** The dead message that the call receives, and all bits that such calls have touched. */
  ghost: MessageFieldValues | undefined;
  readonly touched: Int32Array;
  /** The counts of the faults that may take a dead message, and how often they were read since the proof last asked. */
  readonly counts: Int32Array;
  countReads = 0;
  readonly #map: StateBitLayout;
  readonly #activity: Pick<WorkerActivity, "suspect">;
  readonly #before: Int32Array;
  readonly #after: Int32Array;
  /** The bits of the dead fields. */
  readonly #unknown: Int32Array;
  readonly #codes: readonly (PackedBitField | undefined)[];
  readonly #sets = new Map<string, SetWatcher>();
  readonly #messages = new Map<CompiledDeadValueRule, readonly MessageFieldValues[]>();
  readonly #rules: readonly CompiledDeadValueRule[];
  /** The words that hold parts of rules. Outside them, the masks of a call are empty. */
  readonly #places: readonly number[];
  /** A filter for {@link dead}: the bit of each rule in it. Rules may share a bit. */
  #summary = 0;
  /** Whether {@link reads} has all bits, so that every read is counted. */
  #countsLooks = false;
  #looks = 0;

  constructor(
    map: StateBitLayout,
    rules: readonly CompiledDeadValueRule[],
    [before, after]: readonly [Int32Array, Int32Array],
    activity: Pick<WorkerActivity, "suspect">,
  ) {
    this.#activity = activity;
    const masks = (): Int32Array => allocateOffHeapWords(before.length);
    [this.reads, this.writes, this.overwritten] = [masks(), masks(), masks()];
    [this.guessed, this.touched, this.#unknown] = [masks(), masks(), masks()];
    this.#map = map;
    this.#rules = rules;
    this.#before = before;
    this.#after = after;
    this.#codes = map.leaves.map((_, leaf) => map.fewCodesOf(leaf));
    this.counts = masks();
    for (const { part } of rules) for (const bits of map.countsOfFaultsOn(part)) addBits(this.counts, bits);
    const places = [...rules.flatMap(({ part }) => map.bits[part.leaf]!), ...sparseWordMasks(this.counts)];
    this.#places = [...new Set(places.map(({ word }) => word))];
  }

  /** Begins to watch the calls in a state.  @param isDead 1 for each rule whose part is dead there */
  begin(isDead: Int32Array): void {
    const { writes, dead } = this;
    while (dead.length > 0) dead.pop();
    this.#summary = 0;
    for (const word of this.#places) this.#unknown[word] = writes[word] = 0;
    for (let i = 0; i < isDead.length; i++) {
      if (isDead[i] === 0) continue;
      const rule = this.#rules[i]!;
      dead.push(rule);
      this.#summary |= bitOf(i);
      addBits(writes, rule.bits);
      if (rule.part.kind !== "messages") addBits(this.#unknown, rule.bits);
    }
    this.endCall();
  }

  /** Prepares a call that runs on guessed values or a ghost. */
  beginTrial(): void {
    for (const word of this.#places) this.overwritten[word] = 0;
    this.#countLooks();
    this.#looks = 0;
  }

  #countLooks(): void {
    if (!this.#countsLooks) for (let i = 0; i < this.reads.length; i++) this.reads[i] = -1;
    this.#countsLooks = true;
  }

  endCall(): void {
    if (this.#countsLooks) for (let i = 0; i < this.reads.length; i++) this.reads[i] = 0;
    for (const word of this.#places) {
      this.overwritten[word] = this.guessed[word] = 0;
      this.reads[word] = this.#unknown[word]! | this.counts[word]!;
    }
    while (this.guesses.length > 0) this.guesses.pop();
    this.#looks = 0;
    this.broken = undefined;
    this.suspect(undefined);
    this.isTouched = this.#countsLooks = false;
  }

  /** Names the rule that is to blame if the call never ends. */
  suspect(rule: CompiledDeadValueRule | undefined): void {
    this.#activity.suspect = rule?.rule;
  }

  /** A guess is refuted at once, since the call may not survive the reset value. A declaration waits for the name of the step. */
  #break(rule: CompiledDeadValueRule): void {
    this.broken ??= rule;
    this.suspect(this.broken);
    if (!this.broken.isDeclared) throw new RangeError("a body has read a dead value");
  }

  look(word: number, mask: number): void {
    this.touched[word]! |= mask;
    if ((mask & this.counts[word]!) !== 0) this.countReads++;
    if (this.#countsLooks && ++this.#looks > MAX_READS_PER_ACTION_CALL) {
      // The body may catch the error.
      this.broken ??= this.guesses.at(-1)?.rule ?? this.dead[0];
      throw new RangeError("a body does not end");
    }
    const unknown = mask & this.#unknown[word]! & ~this.overwritten[word]! & ~this.guessed[word]!;
    if (unknown !== 0) this.#readDead(word, unknown);
  }

  lookAtOld(word: number, mask: number): void {
    const overwritten = this.overwritten[word]!;
    this.overwritten[word] = 0;
    this.look(word, mask);
    this.overwritten[word] = overwritten;
    for (const rule of this.dead) {
      if (rule.part.kind !== "messages" || (maskIn(rule.bits, word) & mask) === 0) continue;
      this.isTouched = true;
      this.#break(rule);
    }
  }

  #readDead(word: number, bits: number): void {
    this.isTouched = true;
    this.#countLooks();
    for (const rule of this.dead) {
      if (rule.part.kind === "messages") continue;
      if ((maskIn(rule.bits, word) & bits & ~this.guessed[word]!) === 0) continue;
      const codes = this.#codes[rule.part.leaf];
      if (codes === undefined || this.ghost !== undefined) {
        this.#break(rule);
        continue;
      }
      this.suspect(rule);
      this.guessed[word]! |= codes.mask;
      // The content of an option begins at code 1.
      const tried = rule.part.kind === "content" ? 0 : -1;
      this.guesses.push({ rule, codes, stored: readPackedBitField(this.#before, codes), tried });
    }
  }

  overwrite(word: number, mask: number): void {
    this.touched[word]! |= mask;
    this.overwritten[word]! |= mask;
    this.isTouched = true;
  }

  insert(word: number, mask: number): void {
    this.touched[word]! |= mask;
  }

  lookAtAll(): void {
    if (this.counts.some((bits) => bits !== 0)) this.countReads = Infinity;
    this.broken ??= this.dead[0];
    this.suspect(this.broken);
    this.isTouched = true;
  }

  setAt(path: string): SetWatcher {
    return getOrCreate(this.#sets, path, () =>
      this.#watcherOf(this.#map.leaves.findIndex((leaf) => leaf.path === path)),
    );
  }

  #watcherOf(leaf: number): SetWatcher {
    const { type, address } = this.#map.leaves[leaf]!;
    const item = leafValueType(this.#map.leaves[leaf]!) as Scalar<MessageFieldValues>;
    const bitsFor = (fields: MessageFieldValues): number =>
      this.#rules.reduce(
        (bits, { part }, i) =>
          part.leaf === leaf && part.kind === "messages" && areFieldValuesCompatible(part.fields, fields)
            ? bits | bitOf(i)
            : bits,
        0,
      );
    const all = bitsFor({});
    const owners = tabulateCodeMap(item, (code) => bitsFor(item.decode(code)));
    const match = (fields: object): void => {
      if ((all & this.#summary) !== 0)
        this.#ask(
          leaf,
          (_, own) =>
            Object(fields) !== fields || areFieldValuesCompatible(own, fields as MessageFieldValues),
        );
    };
    return {
      match,
      has: (code) => {
        if (((typeof owners === "function" ? owners(code) : owners[code]!) & this.#summary) === 0)
          return false;
        const element = item.decode(code);
        // Once the body has taken the ghost, nobody knows whether there are further copies.
        if (element === this.ghost && (type.load(this.#after, address) as object[]).includes(element))
          return true;
        match(element);
        return false;
      },
      test: (test, sought) => this.#ask(leaf, (rule) => this.#mayPass(rule, test, sought)),
    };
  }

  /** Notes a query of a set.  @param concerns whether it is about some of the messages of a rule, which have these fields */
  #ask(leaf: number, concerns: (rule: CompiledDeadValueRule, fields: MessageFieldValues) => boolean): void {
    for (const rule of this.dead) {
      const { part } = rule;
      if (part.leaf !== leaf || part.kind !== "messages" || !concerns(rule, part.fields)) continue;
      if (this.isOverwritten(rule)) continue;
      this.isTouched = true;
      this.#countLooks();
      this.#break(rule);
    }
  }

  #mayPass(rule: CompiledDeadValueRule, test: (element: never) => unknown, sought: boolean): boolean {
    const { part } = rule;
    if (
      part.kind !== "messages" ||
      !this.#map.messagesOf(part.leaf, MAX_ENUMERATED_MESSAGES) ||
      !isSideEffectFree(test)
    )
      return true;
    const messages = getOrCreate(this.#messages, rule, () => this.#map.messagesIn(part));
    return runDiscardingModelReports(() => {
      try {
        return runRethrowingSwallowed(() =>
          messages.some((message) => Boolean(test(message as never)) === sought),
        );
      } catch {
        return true;
      }
    });
  }

  /** Whether the call has given a rule's part a value that does not depend on the old one. */
  isOverwritten({ bits }: CompiledDeadValueRule): boolean {
    return areBitsWithin(bits, this.overwritten);
  }

  /** Whether the call has written to a rule's part. */
  isWritten({ bits }: CompiledDeadValueRule): boolean {
    return bitsIntersect(bits, this.overwritten) || differInBits(bits, this.#before, this.#after);
  }
}

const bitOf = (rule: number): number => 1 << (rule % 30);

function maskIn(bits: WordMasks, word: number): number {
  for (const own of bits) if (own.word === word) return own.mask;
  return 0;
}
