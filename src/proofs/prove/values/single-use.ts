/** Objects that change when they are used, in a way that the formulas do not follow. */

import {
  type AllocationPoint,
  currentAllocationPoint,
  pathConditionSince,
  refuseToProve,
} from "./execution.ts";
import { LoopEffectJournal } from "./journal.ts";

/** Allows one use. A loop's body and an entry into the model are translated once and run often, so there the object must be new. */
export class SingleUseGuard {
  readonly #refusal: string;
  readonly #birth: AllocationPoint = currentAllocationPoint();
  #isUsed = false;

  constructor(refusal: string) {
    this.#refusal = refusal;
  }

  /** @throws Unprovable if this may not be the first use */
  take(): void {
    if (this.#isUsed || LoopEffectJournal.around(this.#birth)) this.refuse();
    pathConditionSince(this.#birth);
    this.#isUsed = true;
  }

  refuse(): never {
    return refuseToProve(this.#refusal);
  }
}
