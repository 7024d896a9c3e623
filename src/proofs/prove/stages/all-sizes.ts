/** Induction at all sizes: the obligations of a proof, and how far the solver has come with each. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Model } from "../../../modelling/model/model.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import type { ModelTranslation } from "../check/translation.ts";
import { and, not, or } from "../logic/formulas.ts";
import { FALSE, type Term, ZERO } from "../logic/term.ts";
import { termText } from "../logic/term-text.ts";
import {
  dischargeObligation,
  LemmaProver,
  type ProofAttempt,
  solverAssertionsForGoal,
} from "../solver/discharge.ts";
import type { SolverQueryRunner } from "../solver/queries.ts";
import { PLAIN_STRATEGY, QUICK_STRATEGIES, type SolverStrategy } from "../solver/strategies.ts";
import type { StateLayoutNode } from "../state/layout.ts";
import { collectSystemClaims, type StateClaim } from "../system/claims.ts";
import { type Obligation, ObligationGenerator } from "../system/obligations.ts";
import { SymbolicSystem } from "../system/symbolic-system.ts";
import {
  type ExecutionHazard,
  messageWithLocation,
  NO_CODE_LOCATION,
  noHazardGoal,
  Unprovable,
} from "../values/execution.ts";
import type { InterruptibleRunner } from "./pace.ts";
import { requireTranslatable } from "./refusals.ts";

/** The steps that the solver gets to find the hypotheses contradictory. */
const CONTRADICTION_STEPS = 50_000;

/** What is to be proved, as plain data. */
export interface ProofRequest {
  readonly scope: ProofScope;
  /** The faults whose budgets the user or the catalog has set. */
  readonly overridden: readonly string[];
}

/** What the stages of a proof share. */
export interface ProofContext extends ProofRequest {
  readonly queries: SolverQueryRunner;
  readonly pace: InterruptibleRunner;
}

/** Translates the system, its steps and its claims, so that a refusal comes before any counterexample.  @throws Unprovable */
export function translateModelForProof(
  model: Model,
  { scope, overridden }: ProofRequest,
): Pick<ParameterizedModelTranslation, "system" | "obligations" | "actions"> {
  const system = new SymbolicSystem(model, { fixed: scope.fixed });
  for (const fault of system.names("faults"))
    if (![...scope.faults, ...overridden].includes(fault) && system.budgetOf(fault) !== ZERO)
      throw new Unprovable(
        NO_CODE_LOCATION,
        `the budget of ${fault} depends on a bound, and a proof has no budgets: allow it at all sizes with --faults ${fault}=1, leave it out with --faults ${fault}=0, or fix the bound with --bound`,
      );
  const claims = collectSystemClaims(system, scope.properties);
  const obligations = new ObligationGenerator(system, claims, scope);
  const actions = [...system.names("actions"), ...scope.faults];
  requireTranslatable({ system, claims, obligations, actions });
  return { system, obligations, actions };
}

export class ParameterizedModelTranslation implements ModelTranslation {
  readonly system: SymbolicSystem;
  readonly obligations: ObligationGenerator;
  readonly scope: ProofScope;
  readonly overridden: readonly string[];
  readonly unlimited: readonly string[];
  readonly implied: StateClaim[] = [];
  /** The claims that `restsOn` declares to follow from conjuncts, and that the solver could not derive from those. */
  readonly failedCorollaries: string[] = [];
  readonly steps = new Map<string | undefined, readonly Obligation[]>();
  /** The actions, and the faults that can happen. */
  readonly actions: readonly string[];
  /** Each obligation that needs the solver, with its latest attempt. */
  readonly attempts = new Map<Obligation, ProofAttempt | undefined>();
  readonly lemmas: LemmaProver;
  readonly #queries: SolverQueryRunner;
  readonly #pace: InterruptibleRunner;

  /** Translates the model.  @throws Unprovable, as its methods do */
  constructor(model: Model, { scope, overridden, queries, pace }: ProofContext) {
    const { system, obligations, actions } = translateModelForProof(model, { scope, overridden });
    this.system = system;
    this.obligations = obligations;
    this.scope = scope;
    this.overridden = overridden;
    this.unlimited = unlimitedPaths(system.root);
    this.actions = actions;
    this.lemmas = new LemmaProver(queries);
    this.#queries = queries;
    this.#pace = pace;
  }

  /** The parts of the state that a step could give a value outside their type. */
  get overflowing(): string[] {
    const hazards = [undefined, ...this.actions].flatMap((action) => this.obligations.step(action).hazards);
    return [...new Set(hazards.flatMap(({ overflows }) => overflows ?? []))];
  }

  get open(): Obligation[] {
    return [...this.attempts].flatMap(([obligation, attempt]) => (attempt?.isProved ? [] : [obligation]));
  }

  /** States all obligations. A property or corollary that the conjuncts do not readily imply must be inductive itself. */
  async stateObligations(): Promise<void> {
    const { obligations } = this;
    const implications = obligations.derivable.map(
      (claim) => [claim, obligations.ofImplication(claim)] as const,
    );
    await this.#add(implications.flatMap(([, own]) => own));
    await this.tryOpen(QUICK_STRATEGIES);
    for (const [claim, own] of implications) {
      if (own.every((one) => one.isEvident || this.attempts.get(one)!.isProved)) this.implied.push(claim);
      else {
        for (const one of own) this.attempts.delete(one);
        if (obligations.isCorollary(claim)) this.failedCorollaries.push(claim.name);
      }
    }
    await this.stateSteps();
    await this.#add([...obligations.ofSetup(), ...obligations.ofAdo(), ...[...this.steps.values()].flat()]);
  }

  /** Fills {@link steps}, which needs no solver. */
  async stateSteps(): Promise<void> {
    for (const action of [undefined, ...this.actions])
      this.steps.set(action, await this.#pace.run(() => this.obligations.ofStep(action, this.implied)));
  }

  async #add(given: readonly Obligation[]): Promise<void> {
    const all = given.filter(({ isEvident }) => !isEvident);
    for (const one of all) this.attempts.set(one, undefined);
    await this.lemmas.establish(
      all.flatMap(({ premise, goal, hypotheses }) => [premise, goal, ...hypotheses.map(({ term }) => term)]),
    );
  }

  /** @param onOpen hears of each obligation as soon as these strategies have failed on it */
  async tryOpen(strategies: readonly SolverStrategy[], onOpen?: (name: string) => void): Promise<void> {
    await Promise.all(
      this.open.map(async (one) => {
        const attempt = await dischargeObligation(one, strategies, this.#queries);
        this.attempts.set(one, attempt);
        if (!attempt.isProved) onOpen?.(one.name);
      }),
    );
  }

  /** Whether the solver finds that an action is never enabled. If it is in some plain state, the translation is wrong. */
  async isContradictory(action: string): Promise<boolean> {
    const { term, hazards } = this.obligations.step(action);
    const premise = and(this.system.setup.term, term, noHazardGoal(hazards));
    const obligation = {
      name: "",
      claim: "",
      goal: FALSE,
      premise,
      hypotheses: this.obligations.hypotheses([]),
    };
    const strategy = { ...PLAIN_STRATEGY, steps: CONTRADICTION_STEPS };
    return (
      (await this.#queries.ask(solverAssertionsForGoal(obligation, strategy), strategy)).outcome === "unsat"
    );
  }

  /** The conditions on the bounds under which `system` throws, each with its place. */
  async leftOut(): Promise<string[]> {
    const { refusals, limits } = this.system;
    const found: ExecutionHazard[] = [];
    const isNew = async (when: Term): Promise<boolean> => {
      const condition = and(limits, when, ...found.map((one) => not(one.when)));
      return (
        condition !== FALSE && (await this.#queries.ask([condition], PLAIN_STRATEGY)).outcome !== "unsat"
      );
    };
    const some = or(...refusals.map(({ when }) => when));
    for (const one of refusals) {
      if (!(await isNew(some))) break;
      if (await isNew(one.when)) found.push(one);
    }
    return found.map(({ when, place }) => messageWithLocation(place, termText(when)));
  }

  /** The lines at which an open obligation may fail. */
  async errorsOf(obligation: Obligation): Promise<string[]> {
    const byMessage = new Map<string, ExecutionHazard[]>();
    for (const hazard of obligation.hazards) getOrCreate(byMessage, hazard.message, () => []).push(hazard);
    const isOpen = async (hazards: readonly ExecutionHazard[]): Promise<boolean> =>
      !(
        await dischargeObligation(
          { ...obligation, name: "", goal: noHazardGoal(hazards) },
          QUICK_STRATEGIES,
          this.#queries,
        )
      ).isProved;
    const errors = new Set<string>();
    for (const [message, hazards] of byMessage) {
      if (!(await isOpen(hazards))) continue;
      for (const hazard of hazards) {
        if (hazard !== hazards.at(-1) && !(await isOpen([hazard]))) continue;
        errors.add(messageWithLocation(hazard.place, message));
        break;
      }
    }
    return [...errors];
  }
}

function unlimitedPaths({ type: { form }, path, children }: StateLayoutNode): string[] {
  const isUnlimited =
    "scalar" in form && (form.scalar.isUnlimited || (form.kind === "set" && form.capacity !== undefined));
  return [...(isUnlimited ? [path] : []), ...[...children.values()].flatMap(unlimitedPaths)];
}
