/** What the check of a translation takes, and what it throws. */

import { type Assignments, assignmentsText } from "../../../modelling/model/assignments.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { formatPrintedField, printedFields } from "../../../modelling/schema/fields.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import type { ToolOrModelFailure } from "../../../verdicts/judge/run.ts";
import { Interpretation } from "../evaluate/interpretation.ts";
import type { StateClaim } from "../system/claims.ts";
import type { Obligation, ObligationGenerator } from "../system/obligations.ts";
import type { SymbolicSystem } from "../system/symbolic-system.ts";
import {
  type CodeLocation,
  type HazardsAndWatchpoints,
  messageWithLocation,
  NO_CODE_LOCATION,
} from "../values/execution.ts";

/** A model as formulas for all sizes. */
export interface ModelTranslation {
  readonly system: SymbolicSystem;
  readonly obligations: ObligationGenerator;
  readonly scope: ProofScope;
  /** The faults whose budgets the user or the catalog has set. */
  readonly overridden: readonly string[];
  /** The parts of the state whose capacities are not checked. */
  readonly unlimited: readonly string[];
  /** The properties that follow from the conjuncts, so that no step needs to keep them. */
  readonly implied: readonly StateClaim[];
  /** The obligations of each action, the evident ones too; under `undefined`, those of the first states. */
  readonly steps: ReadonlyMap<string | undefined, readonly Obligation[]>;
}

/** An interpretation in which the bounds have these values. */
export function interpretationAtBounds(
  { system }: Pick<ModelTranslation, "system">,
  bounds: Assignments,
): Interpretation {
  const world = new Interpretation();
  for (const [name, term] of system.bounds)
    if (term.literal === undefined) world.assign(term.details.symbol!, { at: () => bounds[name]! });
  return world;
}

/** Where the formulas were compared with the model. */
export interface TranslationCheckPoint {
  readonly bounds: Instance["bounds"];
  readonly root?: Instance["root"];
  readonly state?: object | undefined;
  readonly step?: string | undefined;
}

/** The formulas say something else than the model's code. That is a defect of Muchado, and nothing is proved. */
export class Difference extends Error {
  override readonly name = "Difference";
  readonly failure: ToolOrModelFailure;

  constructor(place: CodeLocation, what: string, { bounds, root, state, step }: TranslationCheckPoint) {
    const size = assignmentsText(bounds);
    super(messageWithLocation(place, `the proof has misread this code${size && ` at ${size}`}: ${what}`));
    this.failure = {
      message: `${this.message}\nThis is a defect of Muchado. Please report it; the same code may be read correctly in other words.`,
      step: step ?? null,
      state: state ?? null,
      fields: root && state ? printedFields(root, state).map(formatPrintedField) : null,
      way: null,
    };
  }
}

/** The model's function that some code begins with. */
export const entryFunctionLocation = ({ entered }: Pick<HazardsAndWatchpoints, "entered">): CodeLocation =>
  entered.find((place) => place.isOfModel()) ?? NO_CODE_LOCATION;

/** Whether some code has a loop that may not end, at least in states that no run reaches. */
export const mayLoopForever = ({ hazards }: Pick<HazardsAndWatchpoints, "hazards">): boolean =>
  hazards.some((one) => one.mayBeEndless);
