/**
 * The obligations of a proof by induction. For each action they form a chain, in which each link assumes the earlier ones:
 * the body is defined, the step obeys the ADO's rules, the conjuncts hold after it, and so do the properties. The conjuncts that
 * the rules assume come before them.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import { symbolicAdoPosition } from "../ado/branches.ts";
import { ADO_THEOREMS } from "../ado/theorems.ts";
import { and } from "../logic/formulas.ts";
import { FALSE, FunctionSymbol, freshConstant, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import type { SymbolicStore } from "../state/store.ts";
import { type ExecutionHazard, noHazardGoal, noHazardHypothesis } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { arraySegmentOverSpan } from "../values/segment.ts";
import { isTruthy } from "../values/value.ts";
import type { ProofClaim, StateClaim, StepClaim, SystemClaims } from "./claims.ts";
import { abstractStateWithSymbols, isTranslationLimitHazard } from "./disguise.ts";
import { ClaimDependencies, obligationName, primedClaimName } from "./layers.ts";
import { assumeNoOverflow } from "./overflows.ts";
import type { FormulaWithHazards, SymbolicStep, SymbolicSystem } from "./symbolic-system.ts";

export interface Hypothesis {
  readonly name: string;
  readonly term: Term;
  /** If set, it is of use only where the goal mentions this symbol. */
  readonly about?: FunctionSymbol;
  /** Whether it only says that a claim's code is defined. */
  readonly isMinor?: boolean;
  /** See {@link StateClaim.isCostly}. */
  readonly isCostly?: boolean;
  /** The claim that it states, if any. */
  readonly claim?: StateClaim;
  /** Whether it is about the state after the step, and nobody has asked for it. */
  readonly isAhead?: boolean;
  /** Whether the goal is declared not to rest on it. */
  readonly isAside?: boolean;
  /** If it has no obligation in this step: the hypotheses that imply it. */
  readonly premises?: readonly Hypothesis[];
}

export interface Obligation {
  /** `accept keeps promised` */
  readonly name: string;
  /** The name of the claim. */
  readonly claim: string;
  /** The action whose step it is about; `undefined` for the first states, and where there is no step. */
  readonly action: string | undefined;
  readonly goal: Term;
  /** The condition that the bounds are valid and, for a claim about a step, that the step is enabled. */
  readonly premise: Term;
  /** What the proof may assume besides the premise. A strategy may leave out any of these. */
  readonly hypotheses: readonly Hypothesis[];
  /** The hazards that it excludes, if that is its goal. */
  readonly hazards: readonly ExecutionHazard[];
  /** The formula that it is about. Each formula has two obligations: that it is defined, and that it is true. */
  readonly formula: FormulaWithHazards;
  /** Whether the solver is not needed, since the goal is true by itself or a hypothesis. */
  readonly isEvident: boolean;
}

type Setting = Pick<Obligation, "action" | "premise" | "hypotheses">;

/** The obligations for a formula to be defined and true. */
function obligationsFor(
  name: string,
  claim: string,
  formula: FormulaWithHazards,
  setting: Setting,
): Obligation[] {
  const { term, hazards } = formula;
  const defined = noHazardGoal(hazards);
  const hypotheses = [...setting.hypotheses, { name: claim, term: defined, isMinor: true }];
  return [
    { ...setting, name: `${name} without an error`, goal: defined, hazards },
    { ...setting, name, goal: term, hypotheses, hazards: [] },
  ].map((one) => {
    const isEvident = one.goal === TRUE || setting.hypotheses.some(({ term }) => term === one.goal);
    return { ...one, claim, formula, isEvident };
  });
}

const hypothesesOf = (
  claim: StateClaim,
  { term, hazards }: FormulaWithHazards,
  name = claim.name,
): Hypothesis[] => [
  { name, claim, term, isCostly: claim.isCostly === true },
  { name, claim, term: noHazardHypothesis(hazards), isMinor: true },
];

const isNamed = ({ claim }: Hypothesis, names: readonly string[] = []): boolean =>
  names.some((name) => name === claim?.name || name === claim?.owner);

/** Translates a claim about a state. A theorem's hazards are only presumed: they come from its view, which has its own obligation. */
function formulaOf(claim: StateClaim, state: SymbolicStore): FormulaWithHazards {
  const formula = claim.of(state);
  if (claim.kind !== "theorem") return formula;
  return { ...formula, hazards: [], presumed: [...(formula.presumed ?? []), ...formula.hazards] };
}

/** The formula of each claim about the state before a step, with the copy of that state that the claim has read. */
type Before = ReadonlyMap<
  StateClaim,
  { readonly state: SymbolicStore; readonly formula: FormulaWithHazards }
>;

export class ObligationGenerator {
  readonly #system: SymbolicSystem;
  readonly #claims: SystemClaims;
  readonly #layers: ClaimDependencies;
  readonly #assumesInRange: boolean;
  #formulas: Before | undefined;
  readonly #steps = new Map<string | undefined, SymbolicStep>();

  constructor(
    system: SymbolicSystem,
    claims: SystemClaims,
    { assumeInRange = false }: Pick<ProofScope, "assumeInRange"> = {},
  ) {
    this.#assumesInRange = assumeInRange;
    this.#system = system;
    this.#claims = claims;
    this.#layers = new ClaimDependencies(system.restsOn, [...claims.states, ...claims.steps]);
  }

  get #before(): Before {
    this.#formulas ??= new Map(
      this.#claims.states.map((claim) => {
        const state = this.#system.arbitrary.copy();
        return [claim, { state, formula: formulaOf(claim, state) }];
      }),
    );
    return this.#formulas;
  }

  get properties(): StateClaim[] {
    return this.#ofKind("property");
  }

  /** The claims that need no induction if they follow from conjuncts: the properties, and the corollaries. */
  get derivable(): StateClaim[] {
    return [...this.#ofKind("conjunct").filter((one) => this.isCorollary(one)), ...this.properties];
  }

  /** Whether a conjunct or a property is declared to follow from conjuncts of the same state. */
  isCorollary(claim: StateClaim): boolean {
    return this.#premisesOf(claim) !== undefined;
  }

  #premisesOf(claim: StateClaim): StateClaim[] | undefined {
    return this.#layers.premisesOf(claim, this.#claims.states);
  }

  /** The formula of each claim about the state before a step. */
  get before(): [StateClaim, FormulaWithHazards][] {
    return [...this.#before].map(([claim, { formula }]) => [claim, formula]);
  }

  /** By the names of their claims, the formulas that are taken to have no hazard in the state before a step. */
  get assumed(): (readonly [string, FormulaWithHazards])[] {
    const views = this.#claims.steps.flatMap(({ name, ofState }) =>
      ofState ? [[name, ofState(this.#system.arbitrary)] as const] : [],
    );
    return [...this.before.map(([{ name }, formula]) => [name, formula] as const), ...views];
  }

  /** What holds before a step, apart from the properties in `implied`. */
  hypotheses(implied: readonly StateClaim[]): Hypothesis[] {
    return [...this.#before].flatMap(([claim, { formula }]) =>
      claim.kind === "property" && implied.includes(claim) ? [] : hypothesesOf(claim, formula),
    );
  }

  step(action: string | undefined): SymbolicStep {
    return getOrCreate(this.#steps, action, () => this.#system.step(action));
  }

  /** The obligations that the system is defined at all its bounds. */
  ofSetup(): Obligation[] {
    const { setup, limits } = this.#system;
    const setting = { action: undefined, premise: limits, hypotheses: [] };
    return obligationsFor("the system is built", "", { ...setup, term: TRUE }, setting);
  }

  /** The obligations that a property follows from the conjuncts, or a corollary from its premises, in any state. */
  ofImplication(claim: StateClaim): Obligation[] {
    const premises = this.#premisesOf(claim)?.flatMap((one) =>
      hypothesesOf(one, this.#before.get(one)!.formula),
    );
    const setting = {
      action: undefined,
      premise: this.#system.setup.term,
      hypotheses: premises ?? this.#offeredTo(claim, this.hypotheses(this.properties)),
    };
    return obligationsFor(
      `the conjuncts imply ${claim.name}`,
      claim.name,
      this.#before.get(claim)!.formula,
      setting,
    );
  }

  /**
   * The chain of obligations for an action, or for the first states if `action` is `undefined`.
   * @param implied the claims among {@link derivable} that follow from the conjuncts
   */
  ofStep(action: string | undefined, implied: readonly StateClaim[]): Obligation[] {
    const { setup, arbitrary } = this.#system;
    const step = this.step(action);
    const { term: isEnabled, after } = step;
    const { assumed, hazards } = this.#assumesInRange
      ? assumeNoOverflow(step.hazards)
      : { ...step, assumed: TRUE };
    const before = action === undefined ? undefined : arbitrary;
    const hypotheses = before ? this.hypotheses(implied) : [];
    const ofBody = this.#offeredTo({ name: action ?? "", owner: "" }, hypotheses);
    const body = { action, premise: setup.term, hypotheses: ofBody };
    const all = obligationsFor(`${action ?? "init"} runs`, "", { ...step, hazards, term: TRUE }, body);
    if (isEnabled === FALSE) return all;
    hypotheses.push({ name: "", term: noHazardGoal(hazards), isMinor: true });
    const spare = before
      ? this.hypotheses([]).filter(({ claim }) => claim?.kind === "property" && implied.includes(claim))
      : [];
    const demand = (claim: ProofClaim, formula: FormulaWithHazards): void => {
      const named = spare.filter((one) => isNamed(one, this.#layers.of(claim, action)));
      const name =
        action === undefined ? `the first states satisfy ${claim.name}` : obligationName(action, claim.name);
      const own = obligationsFor(name, claim.name, formula, {
        action,
        premise: and(setup.term, isEnabled, assumed),
        hypotheses: this.#offeredTo(claim, [...hypotheses, ...named], action),
      });
      // A step keeps what it does not touch.
      const isUntouched = before !== undefined && this.before.some(([, old]) => old === formula);
      all.push(...own.map((one) => (isUntouched ? { ...one, isEvident: true } : one)));
    };
    const assume = (claim: StateClaim, formula: FormulaWithHazards, more: Partial<Hypothesis> = {}): void =>
      void hypotheses.push(
        ...hypothesesOf(claim, formula, primedClaimName(claim.name)).map((one) => ({ ...one, ...more })),
      );
    const demandOfStep = (claim: StepClaim): void => {
      const { ofState } = claim;
      const formula = ofState
        ? this.#translateAfterStep(ofState, ofState(arbitrary), after)
        : claim.of(before, after);
      if (formula !== undefined) demand(claim, formula);
    };
    const establish = (claim: StateClaim): void => {
      const formula = this.#formulaAfter(claim, after);
      const premises = this.#premisesOf(claim)?.map((own) =>
        hypotheses.find((one) => one.claim === own && one.name !== own.name),
      );
      // A corollary that the ADO's rules assume comes before their theorems.
      const follows = implied.includes(claim) && premises?.every((one) => one !== undefined);
      if (!follows) demand(claim, formula);
      // The proof of the implication has excluded the limits of the translation only for an arbitrary state. So a claim with such limits is
      // assumed in the form that it has there; see `disguise.ts`.
      const isOwnReading = follows && formula.hazards.some(isTranslationLimitHazard);
      assume(
        claim,
        isOwnReading ? claim.of(abstractStateWithSymbols(after)) : formula,
        follows ? { premises } : {},
      );
    };

    const [theorems, conjuncts] = [this.#ofKind("theorem"), this.#ofKind("conjunct")];
    const rules = this.#claims.steps.filter(({ owner }) => theorems.some((one) => one.owner === owner));
    const early = this.#layers.inOrder(rules, conjuncts, action);
    early.forEach(establish);
    rules.forEach(demandOfStep);
    for (const claim of theorems) assume(claim, this.#formulaAfter(claim, after));
    for (const consequence of this.#claims.consequences) {
      const known = before && consequence(before, after);
      if (known) hypotheses.push({ name: "", ...known });
    }
    for (const claim of this.#layers.inOrder(conjuncts, conjuncts, action))
      if (!early.includes(claim)) establish(claim);
    for (const claim of this.#claims.steps) if (!rules.includes(claim)) demandOfStep(claim);
    for (const claim of this.properties)
      if (!implied.includes(claim)) demand(claim, this.#formulaAfter(claim, after));
    return all;
  }

  /** Marks the hypotheses that only some strategies give to the solver. */
  #offeredTo(goal: ProofClaim, hypotheses: readonly Hypothesis[], action?: string): Hypothesis[] {
    const named = this.#layers.of(goal, action);
    const isProperty = this.properties.some((one) => one === goal);
    return hypotheses.map((one) => {
      const { name, claim } = one;
      if (claim === undefined || claim.owner === goal.owner || named?.includes(name)) return one;
      const isAhead = claim.kind === "conjunct" && name !== claim.name && !isProperty;
      return { ...one, isAhead, isAside: named !== undefined && !isNamed(one, named) };
    });
  }

  #ofKind(kind: StateClaim["kind"]): StateClaim[] {
    return this.#claims.states.filter((claim) => claim.kind === kind);
  }

  /** The formula of a claim after a step. If the step has changed nothing that the claim reads, it is the same object as before. */
  #formulaAfter(claim: StateClaim, after: SymbolicStore): FormulaWithHazards {
    const { state, formula } = this.#before.get(claim)!;
    return state.agreesWith(after)
      ? formula
      : this.#translateAfterStep((own) => formulaOf(claim, own), formula, after);
  }

  /**
   * Translates a claim for the state after a step. The next step assumes the claim as `assumed`, its translation for an arbitrary state,
   * which may have other limits. So the result must exclude those limits too; see `disguise.ts`.
   */
  #translateAfterStep(
    translate: (state: SymbolicStore) => FormulaWithHazards,
    assumed: FormulaWithHazards,
    after: SymbolicStore,
  ): FormulaWithHazards {
    const formula = translate(after);
    if (this.#system.isFinite || !assumed.hazards.some(isTranslationLimitHazard)) return formula;
    const limits = translate(abstractStateWithSymbols(after)).hazards.filter(isTranslationLimitHazard);
    return { ...formula, hazards: [...formula.hazards, ...limits] };
  }

  /** The theorems of the ADO, if a property is a refinement of it. */
  ofAdo(): Obligation[] {
    if (this.#ofKind("theorem").length === 0) return [];
    const position = (name: string): SymbolicRecord =>
      symbolicAdoPosition([freshConstant(name, "Int"), freshConstant(name, "Int")]);
    const any = SymbolicRecord.of({
      before: anyRounds(),
      after: anyRounds(),
      at: position("at"),
      commit: position("commit"),
    });
    return Object.entries(ADO_THEOREMS).flatMap(([name, theorem]) => {
      const formula = this.#system.formula(() => isTruthy(this.#system.run(theorem, any)));
      return obligationsFor(`in the ADO, ${name}`, "", formula, {
        action: undefined,
        premise: TRUE,
        hypotheses: [],
      });
    });
  }
}

function anyRounds(): SymbolicArray {
  const of = (name: string, sort: string, ...keys: readonly Term[]): Term =>
    new FunctionSymbol(
      name,
      keys.map(() => "Int"),
      sort,
    ).of(...keys);
  const rounds = arraySegmentOverSpan({ low: ONE, high: freshConstant("rounds", "Int") }, (round) =>
    SymbolicRecord.of({
      round,
      owner: of("owner", "Int", round),
      parent: symbolicAdoPosition([of("parent.round", "Int", round), of("parent.index", "Int", round)]),
      methods: new SymbolicArray([
        arraySegmentOverSpan({ low: ZERO, high: of("invoked", "Int", round) }, (i) =>
          of("method", "Name", round, i),
        ),
      ]),
      committed: of("committed", "Int", round),
    }),
  );
  return new SymbolicArray([
    { ...rounds, guard: and(rounds.guard, of("isOwned", "Bool", rounds.binders[0]!.variable)) },
  ]);
}
