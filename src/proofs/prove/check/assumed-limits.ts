/**
 * Tests that a claim which holds after a step may be assumed before the next. That has a formula of its own, which means nothing
 * beyond a limit; see `system/disguise.ts`. Each claim is tested by itself, since few states on a rare branch satisfy them all.
 */

import type { Interpretation } from "../evaluate/interpretation.ts";
import type { FormulaWithHazards } from "../system/symbolic-system.ts";
import type { ExecutionHazard } from "../values/execution.ts";
import { loadCellsIntoInterpretation, stateCellsOf } from "./cells.ts";
import type { TranslationCheckContext } from "./comparison-context.ts";
import type { ModelTranslation } from "./translation.ts";
import { interpretationAtBounds } from "./translation.ts";

const isLimit = ({ kind }: ExecutionHazard): boolean => kind === "limit";

export class AssumedClaimCheck {
  readonly #translation: ModelTranslation;
  readonly #scene: TranslationCheckContext;
  /** Has the state after a step, while that of the scene keeps the one before it. */
  readonly #world: Interpretation;
  readonly #limited: readonly (readonly [string, FormulaWithHazards])[];
  readonly #steps = new Map<string | undefined, number>();

  constructor(translation: ModelTranslation, scene: TranslationCheckContext) {
    this.#translation = translation;
    this.#scene = scene;
    this.#world = interpretationAtBounds(translation, scene.instance.bounds);
    this.#limited = translation.obligations.assumed.filter(([, { hazards }]) => hazards.some(isLimit));
  }

  /**
   * Tests the state after a step: on a rare branch, and otherwise ever less often.
   * @param isShown whether the step meets its obligations about a claim.  @throws Difference, TooMuchWork
   */
  test(action: string | undefined, after: object, isShown: (claim: string) => boolean): void {
    const shown = this.#limited.filter(([claim]) => isShown(claim));
    if (shown.length === 0) return;
    const steps = (this.#steps.get(action) ?? 0) + 1;
    this.#steps.set(action, steps);
    if (!this.#scene.isRare && !Number.isInteger(Math.log2(steps))) return;

    const world = this.#world;
    const isMet = ({ happens }: ExecutionHazard): boolean => world.holds(happens);
    loadCellsIntoInterpretation(world, stateCellsOf(world, this.#translation.system.root, after));
    for (const [, { hazards, presumed = [] }] of shown) {
      const passed = hazards.filter(isLimit).find(isMet);
      if (passed !== undefined && !presumed.some(isMet))
        this.#scene.differ(
          passed.place,
          `the step leads to a state that the next one leaves out: ${passed.message}`,
        );
    }
  }
}
