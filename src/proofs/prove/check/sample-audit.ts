/** Audits some of the compared steps as a search does, since a mistake may sit in a branch that only larger sizes reach. */

import { assignmentsText } from "../../../modelling/model/assignments.ts";
import { runWithPurityGuards } from "../../../modelling/model/audit/built-ins/guards.ts";
import { StateAudit } from "../../../modelling/model/audit/state-audit.ts";
import type { ParameterValuesFactory } from "../../../modelling/model/choice.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { ActionError, isUntypedParameter, type StepLabel } from "../../../modelling/model/plain.ts";
import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { StateMisuse } from "../../../modelling/schema/drafts/errors.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import { NO_CODE_LOCATION, Unprovable } from "../values/execution.ts";
import type { TranslationCheckContext } from "./comparison-context.ts";

/** The {@link StateAudit.work} at one size: for any steps, and for those that take a rare branch. */
const MAX_WORK = { any: 2000, rare: 6000 };

export class SampleAudit {
  readonly #instance: Instance;
  readonly #properties: Instance["properties"];
  #audit: StateAudit | undefined;

  constructor(instance: Instance, { conjuncts, properties }: ProofScope) {
    this.#instance = instance;
    this.#properties = propertiesNamed(instance, [...conjuncts, ...properties]);
  }

  /** The state must satisfy all claims: others may well make correct code look wrong.  @throws Unprovable for a mistake */
  step(state: object, label: StepLabel, scene: TranslationCheckContext): void {
    this.#run(scene, (audit) => audit.auditStep(state, this.#properties, label));
  }

  /** Audits one choice of `init`.  @throws Unprovable for a mistake */
  start({ choice }: StepLabel, scene: TranslationCheckContext): void {
    const { init, root } = this.#instance;
    const makeChoice: ParameterValuesFactory = (_, shown) => init.makeChoice(choice, shown);
    // A chosen value may be a part of another draft.
    if (!init.parameters.some(isUntypedParameter))
      this.#run(scene, (audit) => audit.audit(root.initial, [], [{ ...init, parameters: [], makeChoice }]));
  }

  #run({ isRare }: TranslationCheckContext, use: (audit: StateAudit) => void): void {
    if (this.#instance.isPure) return;
    this.#audit ??= new StateAudit(this.#instance);
    const audit = this.#audit;
    if (audit.work > (isRare ? MAX_WORK.rare : MAX_WORK.any)) return;
    try {
      runWithPurityGuards(() => use(audit));
    } catch (error) {
      if (!(error instanceof ActionError || error instanceof StateMisuse)) throw error;
      const place = { ...NO_CODE_LOCATION, locate: () => userCodeLocation(error.cause ?? error) };
      throw new Unprovable(place, `at ${assignmentsText(this.#instance.bounds)}, ${error.message}`);
    }
  }
}
