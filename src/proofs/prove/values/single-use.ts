/** Objects that change when they are used, in a way that the formulas do not follow. */

import { type Birth, currentBirth, pathSince, refuseToProve } from "./execution.ts";
import { Journal } from "./journal.ts";

/** Allows one use. A loop's body and an entry into the model are translated once and run often, so there the object must be new. */
export class SingleUse {
  readonly #refusal: string;
  readonly #birth: Birth = currentBirth();
  #isUsed = false;

  constructor(refusal: string) {
    this.#refusal = refusal;
  }

  /** @throws Unprovable if this may not be the first use */
  take(): void {
    if (this.#isUsed || Journal.around(this.#birth)) this.refuse();
    pathSince(this.#birth);
    this.#isUsed = true;
  }

  refuse(): never {
    return refuseToProve(this.#refusal);
  }
}
