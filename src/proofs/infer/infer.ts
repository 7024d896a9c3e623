/**
 * Infers conjuncts that make a model's claims inductive. Start reading this module here.
 *
 * `samples.ts` collects reachable states at small sizes. `strengthening.ts` then asks `small-proofs.ts`, and so the SAT solver in `solver`,
 * for a counterexample to induction. `separate` finds the cheapest clause that holds in the samples and excludes that counterexample, among
 * the clauses that `language` allows for the model. `proof-graph.ts` records what rests on which clause. When no counterexample is left,
 * `conjuncts.ts` and `invariant-code.ts` write the needed clauses as code. The runner gives that code to the prover, and brings the
 * prover's objections back to {@link InvariantInference}.
 *
 * Nothing here is trusted: the prover takes the result as it takes an author's conjuncts. So a misleading sample, or a solver that gives
 * up, can cost a proof but cannot make a false one.
 */

import type { Assignments } from "../../modelling/model/assignments.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import type {
  InductionCounterexample,
  InferredConjunct,
  OpenObligation,
  Proof,
} from "../../verdicts/judge/proof.ts";
import { runWithinWorkBudget, workStepsSpent } from "../prove/logic/work.ts";
import { groupIntoConjuncts } from "./conjuncts.ts";
import { type AddedConjuncts, conjunctsFunctionCode, conjunctsModuleCode } from "./invariant-code.ts";
import { wrapCodeToLines } from "./layout.ts";
import { StateSampler, type ViolatingSample } from "./samples.ts";
import {
  type Clause,
  hasInnerQuantifier,
  hasSuccessorArithmetic,
  listLengthBoundClauses,
  needsAdoTree,
} from "./separate/clause.ts";
import { type SampledInstance, type StateSample, sampledInstanceAt } from "./separate/sizes.ts";
import { FiniteObligationProver } from "./small-proofs.ts";
import { InferenceStuck, InvariantStrengthener } from "./strengthening.ts";

/** The width of the beams that sample states. */
const WIDTH = { guess: 50, inference: 100 };
/** Ten million steps take about a second. */
const MAX_STEPS = { guess: 25e6, inference: 2e9, farSizes: 1e8 };
/** Most models need few samples. If inference has taken so many steps, it samples all sizes once more. */
const STEPS_BEFORE_MORE_SAMPLES = 1.5e8;
const MAX_GUESS_COST = 6;
/** Before it begins, inference looks for a violation in one of so many samples. */
const EARLY_SHARE = 16;
/** The factor by which the SAT solver's limit on conflicts grows once the prover has left obligations undecided. */
const MORE_PATIENCE = 4;

/** The simplest conjunct that holds in some sampled states, and excludes the first state of a proof's counterexample. */
export function guessConjunct(
  instance: Instance,
  proof: Proof,
  isTyped: boolean,
): InferredConjunct | undefined {
  const { bounds, trace } = proof.counterexample!;
  return runWithinWorkBudget(MAX_STEPS.guess, () => {
    const sampling = new StateSampler(instance, proof, { seed: 0, width: WIDTH.guess });
    const { signature, separator } = sampling;
    const size = sampledInstanceAt(instance, signature, bounds)!;
    sampling.addAt(size, WIDTH.guess);
    const sought = { maxCost: MAX_GUESS_COST, deadEnds: [], isBanned: () => false, others: () => [] };
    const separate = (mayBeDeep: boolean) =>
      separator.separate({ state: trace.first.state, size }, { ...sought, mayBeDeep });
    // A guess is not tested for induction, and a deep clause is more often useless, so a shallow one is preferred.
    const clause = separate(false) ?? separate(true);
    const [found] = groupIntoConjuncts(clause ? [clause] : [], {
      signature,
      taken: namesOf(instance),
      isTyped,
    });
    return found && { name: found.name, code: found.code };
  });
}

const namesOf = ({ properties }: Instance): string[] => properties.map(([name]) => name);

/** How the search for clauses has ended. */
export type InferenceOutcome =
  | { readonly kind: "inductive" }
  | { readonly kind: "violated"; readonly breach: ViolatingSample }
  | { readonly kind: "stuck"; readonly sample: StateSample | undefined };

export class InvariantInference {
  readonly #instance: Instance;
  readonly #sampling: StateSampler;
  readonly #proofs: FiniteObligationProver;
  readonly #strengthening: InvariantStrengthener;
  /** What the prover has found, and the next call of {@link advance} takes in. */
  #pendingUpdate: (() => void) | undefined;
  #steps = 0;
  #hasMoreSamples = false;
  #clauses: readonly Clause[] = [];
  /** The clauses that limit the lengths of lists. They are added once the prover has failed to exclude an error. */
  #lengths: readonly Clause[] | undefined;

  /** Samples the model.  @param proof one that has failed without inference */
  constructor(instance: Instance, proof: Proof, seed: number) {
    this.#instance = instance;
    this.#sampling = new StateSampler(instance, proof, { seed, width: WIDTH.inference });
    this.#proofs = new FiniteObligationProver(
      proof,
      this.#sampling.sizes[0]!,
      this.#sampling.signature.refinement,
    );
    this.#strengthening = new InvariantStrengthener(this.#sampling, this.#proofs);
  }

  get counterexamples(): number {
    return this.#strengthening.counterexamples;
  }

  /** Whether finding other clauses is quicker than letting the prover try all its strategies. With the ADO's tree it takes minutes. */
  get isQuick(): boolean {
    return !this.#clauses.some(needsAdoTree);
  }

  get samples(): number {
    return this.#sampling.reachable.length;
  }

  /** Does a part of the work.  @returns how it has ended, if it has */
  advance(): InferenceOutcome | undefined {
    const { reachable } = this.#sampling;
    const strengthening = this.#strengthening;
    const start = workStepsSpent();
    try {
      if (this.#steps === 0 && this.#sampling.firstBreach(reachable.filter((_, i) => i % EARLY_SHARE === 0)))
        return this.#violated();
      const update = this.#pendingUpdate;
      this.#pendingUpdate = undefined;
      update?.();
      if (this.#steps > MAX_STEPS.inference) throw new InferenceStuck(strengthening.latest);
      if (this.#steps > STEPS_BEFORE_MORE_SAMPLES && !this.#hasMoreSamples) {
        this.#hasMoreSamples = true;
        strengthening.removeRefuted(this.#sampling.addEverywhere(WIDTH.inference));
      }
      if (strengthening.advance()) return undefined;
      this.keepNeeded();
      return { kind: "inductive" };
    } catch (error) {
      if (!(error instanceof InferenceStuck)) throw error;
      return this.#violated() ?? { kind: "stuck", sample: error.sample };
    } finally {
      this.#steps += workStepsSpent() - start;
    }
  }

  #violated(): InferenceOutcome | undefined {
    const sampling = this.#sampling;
    const breach =
      sampling.firstBreach(sampling.reachable) ??
      runWithinWorkBudget(MAX_STEPS.farSizes, () => sampling.findBreachAtFarSizes(WIDTH.inference));
    return breach && { kind: "violated", breach };
  }

  /** Takes in the prover's counterexample to induction. */
  refute({ bounds, trace, obligation }: InductionCounterexample): void {
    const [step] = trace.steps;
    const action = step?.action ?? this.#proofs.actions.find((name) => obligation.startsWith(`${name} `))!;
    this.#pendingUpdate = () => {
      const size = this.#sizeAt(bounds);
      const before = { state: trace.first.state, size };
      this.#strengthening.refute(before, action, step && { state: step.state, size });
    };
  }

  /** Takes in a reachable state in which a clause fails. */
  admit(state: object, bounds: Assignments): void {
    this.#pendingUpdate = () =>
      this.#strengthening.removeRefuted(this.#sampling.addAt(this.#sizeAt(bounds), 1, state));
  }

  /**
   * Changes course after the prover has neither proved nor refuted some obligations: first by limits on the lengths of lists, then by more
   * effort and larger sizes, and at last by banning suspect clauses.
   * @returns whether there is another way to try
   */
  avoid(open: readonly OpenObligation[]): boolean {
    if (this.#lengths === undefined && open.some(({ name }) => name.endsWith(" without an error"))) {
      this.#lengths = listLengthBoundClauses(this.#sampling.signature, this.#sampling.separator.templates);
      if (this.#lengths.length > 0) return true;
    }
    // The obligations may be false, at a larger size or where the solver has given up.
    if (this.#proofs.patience === 1) {
      this.#proofs.patience = MORE_PATIENCE;
      this.#strengthening.graph.reopen(({ isGuess }) => isGuess);
      this.#sampling.sizes.push(...this.#sampling.larger);
      return true;
    }
    const conjuncts = this.#conjuncts(false);
    const suspects = open.flatMap((obligation) => {
      const [action, ...words] = obligation.name.split(" ");
      return this.#suspectsFor(action!, conjuncts.find(({ name }) => words.includes(name))?.clauses);
    });
    const avoidsLinks = suspects.some(hasSuccessorArithmetic);
    this.#lengths &&= this.#lengths.filter((clause) => !suspects.includes(clause));
    this.#strengthening.ban((clause) =>
      avoidsLinks ? hasSuccessorArithmetic(clause) : suspects.some(({ key }) => key === clause.key),
    );
    return suspects.length > 0;
  }

  /** The clauses that may keep the prover from an obligation, such as "accept keeps promised", whose conjunct has the clauses `own`. */
  #suspectsFor(action: string, own: readonly Clause[] | undefined): readonly Clause[] {
    const { graph } = this.#strengthening;
    const goals = (own ?? ["model" as const]).filter((goal) => graph.has(goal));
    const supports = goals.flatMap((goal) => graph.supportsOf(goal).filter((one) => one.action === action));
    const used = supports.flatMap(({ core }) => core);
    const kinds = [
      own?.filter((clause) => this.#lengths?.includes(clause)),
      used.filter(hasSuccessorArithmetic),
      own?.filter(hasInnerQuantifier),
      used.filter(hasInnerQuantifier).slice(-1),
      (own ?? used).slice(-1),
    ];
    return kinds.find((clauses) => clauses?.length) ?? [];
  }

  #conjuncts(isTyped: boolean) {
    return groupIntoConjuncts([...this.#clauses, ...(this.#lengths ?? [])], {
      signature: this.#sampling.signature,
      taken: namesOf(this.#instance),
      isTyped,
    });
  }

  /** The size with these bounds, at which the prover has found a state. It is sampled, and induction is tried there from now on. */
  #sizeAt(bounds: Assignments): SampledInstance {
    const { sizes, signature } = this.#sampling;
    const known = sizes.find(({ instance }) => hasSameJsonText(instance.bounds, bounds));
    const size = known ?? sampledInstanceAt(this.#instance, signature, bounds)!;
    if (known === undefined) sizes.push(size);
    this.#strengthening.removeRefuted(this.#sampling.addAt(size, WIDTH.inference));
    return size;
  }

  /** Keeps the clauses on which the model's claims rest so far. */
  keepNeeded(): void {
    this.#clauses = this.#strengthening.graph.needed;
  }

  /** After a failure: keeps the clauses that are inductive without the model's own claims. */
  keepInductive(): void {
    const proofs = this.#proofs;
    const sizes = this.#sampling.sizes;
    proofs.assumesModel = false;
    let clauses = this.#strengthening.graph.clauses.filter((clause) => !needsAdoTree(clause));
    const isKept = (goal: Clause): boolean =>
      sizes.every((size) =>
        proofs.actions.every((action) => "core" in proofs.begin({ goal, size, action }, []).tryWith(clauses)),
      );
    for (let count = Infinity; clauses.length < count; clauses = clauses.filter(isKept))
      count = clauses.length;
    this.#clauses = clauses;
  }

  /** The result so far, as code. */
  written(isTyped: boolean, isAlone = false): InferredInvariant {
    const { signature } = this.#sampling;
    const conjunctsIn = (isTyped: boolean): InferredConjunct[] =>
      this.#conjuncts(isTyped).map(({ name, code }) => ({
        name,
        code: wrapCodeToLines(`${name}: ${code}`).join("\n").slice(`${name}: `.length),
      }));
    const conjuncts = conjunctsIn(isTyped);
    return {
      conjuncts,
      addition: { code: conjunctsFunctionCode(conjunctsIn(false), signature, false), isAlone },
      module: {
        extension: isTyped ? ".ts" : ".mjs",
        codeWith: (imported) => conjunctsModuleCode(conjuncts, signature, isTyped, imported),
      },
    };
  }
}

export interface InferredInvariant {
  readonly conjuncts: readonly InferredConjunct[];
  readonly addition: AddedConjuncts;
  /** See {@link conjunctsModuleCode}. */
  readonly module: { readonly extension: string; readonly codeWith: (imported: string) => string };
}
