/** Induction at all sizes: the obligations of a proof, and how far the solver has come with each. */

import type { Model } from "../../model/model.ts";
import { entry } from "../../schema/plain/entry.ts";
import type { OpenObligation, ProofScope } from "../../verdict/proof.ts";
import { and } from "../logic/formulas.ts";
import { FALSE } from "../logic/term.ts";
import { type Attempt, assertionsFor, discharge, Lemmas } from "../solver/discharge.ts";
import type { Queries } from "../solver/queries.ts";
import { PLAIN, QUICK, type Strategy } from "../solver/strategies.ts";
import type { Part } from "../state/layout.ts";
import { claimsOf, type StateClaim } from "../system/claims.ts";
import { isDefined, type Obligation, Obligations } from "../system/obligations.ts";
import { SymbolicSystem } from "../system/symbolic-system.ts";
import type { Hazard } from "../values/execution.ts";

/** The steps that the solver gets to find the hypotheses contradictory. */
const PROBE_STEPS = 50_000;

export class AllSizes {
  /** The actions, and the faults that can happen. */
  readonly actions: readonly string[];
  /** The parts of the state whose capacities are not checked. */
  readonly unlimited: readonly string[];
  /** Each obligation with its latest attempt. */
  readonly attempts = new Map<Obligation, Attempt | undefined>();
  readonly lemmas: Lemmas;
  readonly #queries: Queries;
  readonly #system: SymbolicSystem;
  readonly #obligations: Obligations;

  /** Translates the model.  @throws Unprovable, as its methods do */
  constructor(model: Model, scope: ProofScope, queries: Queries) {
    const system = new SymbolicSystem(model, { fixed: scope.fixed });
    this.actions = [...system.names("actions"), ...scope.faults];
    this.unlimited = unlimitedIn(system.root);
    this.lemmas = new Lemmas(queries);
    this.#queries = queries;
    this.#system = system;
    this.#obligations = new Obligations(system, claimsOf(system, scope.properties));
    for (const action of [undefined, ...this.actions]) this.#obligations.step(action);
  }

  get open(): Obligation[] {
    return [...this.attempts].flatMap(([obligation, attempt]) => (attempt?.isProved ? [] : [obligation]));
  }

  /** States all obligations. A property that the conjuncts do not readily imply must be inductive itself. */
  async state(): Promise<void> {
    const obligations = this.#obligations;
    const implications = obligations.properties.map(
      (claim) => [claim, obligations.ofImplication(claim)] as const,
    );
    await this.#add(implications.flatMap(([, own]) => own));
    await this.tryOpen(QUICK);
    const implied: StateClaim[] = [];
    for (const [claim, own] of implications) {
      if (own.every((one) => this.attempts.get(one)!.isProved)) implied.push(claim);
      else for (const one of own) this.attempts.delete(one);
    }
    const steps = [undefined, ...this.actions].flatMap((action) => obligations.ofStep(action, implied));
    await this.#add([...obligations.ofSetup(), ...obligations.ofAdo(), ...steps]);
  }

  async #add(all: readonly Obligation[]): Promise<void> {
    for (const one of all) this.attempts.set(one, undefined);
    await this.lemmas.establish(
      all.flatMap(({ premise, goal, hypotheses }) => [premise, goal, ...hypotheses.map(({ term }) => term)]),
    );
  }

  async tryOpen(strategies: readonly Strategy[]): Promise<void> {
    await Promise.all(
      this.open.map(async (one) => this.attempts.set(one, await discharge(one, strategies, this.#queries))),
    );
  }

  /** Whether the solver finds that an action is never enabled. If it is in some plain state, the translation is wrong. */
  async isContradictory(action: string): Promise<boolean> {
    const { term, hazards } = this.#obligations.step(action);
    const premise = and(this.#system.setup.term, term, isDefined(hazards));
    const obligation = {
      name: "",
      claim: "",
      goal: FALSE,
      premise,
      hypotheses: this.#obligations.hypotheses([]),
    };
    const strategy = { ...PLAIN, steps: PROBE_STEPS };
    return (await this.#queries.ask(assertionsFor(obligation, strategy), strategy)).outcome === "unsat";
  }

  /** An open obligation, with the lines at which it may fail. */
  async explain(obligation: Obligation): Promise<OpenObligation> {
    const byMessage = new Map<string, Hazard[]>();
    for (const hazard of obligation.hazards) entry(byMessage, hazard.message, () => []).push(hazard);
    const isOpen = async (hazards: readonly Hazard[]): Promise<boolean> =>
      !(await discharge({ ...obligation, name: "", goal: isDefined(hazards) }, QUICK, this.#queries))
        .isProved;
    const errors = new Set<string>();
    for (const [message, hazards] of byMessage) {
      if (!(await isOpen(hazards))) continue;
      for (const hazard of hazards) {
        if (hazard !== hazards.at(-1) && !(await isOpen([hazard]))) continue;
        errors.add([hazard.place(), message].filter(Boolean).join(": "));
        break;
      }
    }
    return { name: obligation.name, errors: [...errors] };
  }
}

function unlimitedIn({ type: { form }, path, children }: Part): string[] {
  const isUnlimited =
    "scalar" in form && (form.scalar.isUnlimited || (form.kind === "set" && form.capacity !== undefined));
  return [...(isUnlimited ? [path] : []), ...[...children.values()].flatMap(unlimitedIn)];
}
