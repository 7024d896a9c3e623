/** What objects and arrays have in common: a merge copies them, although the real one is the same object under another name. */

import { TRUE } from "../logic/term.ts";
import {
  type AllocationPoint,
  currentAllocationPoint,
  noteHazard,
  refuseToProve,
  symbolicExecution,
} from "./execution.ts";
import { LoopEffectJournal } from "./journal.ts";
import { SymbolicObject } from "./value.ts";

/** Of those that may be the same real object, one may change, and from then on the others cannot be used. */
export abstract class SymbolicCompound extends SymbolicObject {
  /** Whether it comes from the state, where equal values are one object. */
  readonly isStored: boolean;
  protected readonly birth: AllocationPoint = currentAllocationPoint();
  /** The values that may be the same object as this one, which is among them. They all share this array. */
  #aliases: SymbolicCompound[] | undefined;
  #isFrozen = false;
  #isStale = false;
  #isCopied = false;
  /** Whether a loop has read it that is younger. That read happens again after each change in the loop. */
  #isReadInLoop = false;

  constructor(isStored: boolean) {
    super();
    this.isStored = isStored;
  }

  /** Forbids changes to it and to `others`. */
  frozen(...others: readonly SymbolicCompound[]): this {
    for (const one of [this, ...others]) {
      for (const alias of one.#aliases ?? [one]) {
        alias.#isFrozen = true;
        alias.#aliases = undefined;
      }
    }
    return this;
  }

  /** `Object.freeze`.  @throws Unprovable if some change would not notice it */
  frozenByModel(): this {
    this.noteUse();
    const isOlderThanLoop = (one: SymbolicCompound): boolean =>
      LoopEffectJournal.around(one.birth) !== undefined;
    if (!this.#isFrozen && !this.isStored && (this.#aliases ?? [this]).some(isOlderThanLoop))
      refuseToProve(`a proof cannot freeze ${this.noun} within a loop unless that has made it`);
    return this.frozen();
  }

  /** Notes that it stands for one of two others. */
  protected chosenFrom(one: SymbolicCompound, other: SymbolicCompound): this {
    const isFixed = (some: SymbolicCompound): boolean =>
      some.#isFrozen || some.isStored || some.birth.time < symbolicExecution.start;
    if (isFixed(one) || isFixed(other)) return this.frozen(one, other);
    const [fewer, more] = [one, other]
      .map((some) => some.#aliases ?? [some])
      .sort((a, b) => a.length - b.length);
    more![0]!.#aliases = more;
    for (const alias of fewer === more ? [this] : [this, ...fewer!]) {
      more!.push(alias);
      alias.#aliases = more;
    }
    return this;
  }

  /** @throws Unprovable if it may lack a change */
  protected noteUse(): void {
    if (this.#isStale) this.#refuseChange();
    this.#isReadInLoop ||= LoopEffectJournal.around(this.birth) !== undefined;
  }

  /** Notes that its contents were taken, as the state does to store it. */
  noteCopy(): void {
    this.#isCopied = true;
  }

  /** It is a hazard to change a value from the state.  @throws Unprovable if a copy would miss the change */
  protected mayChange(): boolean {
    if (this.isStored) {
      noteHazard("throws", TRUE, "a value from the state cannot be changed in place");
      return false;
    }
    if (this.#isFrozen || this.#isStale) this.#refuseChange();
    if ((this.#aliases ?? [this]).some((alias) => alias.#isCopied))
      symbolicExecution.doubts.add("lost change");
    for (const alias of this.#aliases ?? []) {
      if (alias !== this && alias.#isReadInLoop && LoopEffectJournal.current !== undefined)
        this.#refuseChange();
      alias.#isStale = alias !== this;
      alias.#aliases = undefined;
    }
    return true;
  }

  #refuseChange(): never {
    return refuseToProve(
      `a proof cannot change ${this.noun} in place if it is a constant, is handed on by a loop or by reduce, or was chosen by a condition or an index from others that are still in use: make a changed copy`,
    );
  }
}
