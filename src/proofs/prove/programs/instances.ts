/**
 * Replaces the quantifiers of some formulas with instances. What is left has no quantifiers, so the solver always finds a model if there
 * is one, and that model shows which goals fail. The instances follow from the formulas, so if they have no model, the formulas have none.
 *
 * A variable is tried at the terms that have its *role* somewhere: the clients that the formulas speak of, say, or the keys at which they
 * read some map. Instances bring new terms, so this goes on for some rounds.
 */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { and, conjunctsOf, implies, not, or } from "../logic/formulas.ts";
import {
  instantiateForall,
  makeSubstitution,
  rebuildWithOperands,
  type Substitution,
  solveFor,
} from "../logic/quantifiers.ts";
import { minus, plusConstant } from "../logic/sums.ts";
import { FALSE, freshConstant, type Sort, subterms, type Term, TRUE } from "../logic/term.ts";
import type { SymbolTable } from "./formulas/vocabulary.ts";

/** No query has more instances. */
const MAX_INSTANCES = 40_000;

/** Where the values of a variable come from. */
interface Sources {
  /** It is tried at each term of the role, less the offset. */
  readonly roles: readonly (readonly [role: string, offset: Term | undefined])[];
  readonly terms: readonly Term[];
}

/** Keeps what several queries share. */
export class QuantifierInstantiator {
  readonly vocabulary: SymbolTable;
  /** A Boolean constant stands for each quantifier. */
  readonly #quantifiers = new Map<Term, Term>();
  readonly #abstracted = new Map<Term, Term>();
  readonly #sources = new Map<Term, Sources[]>();
  readonly #instances = new Map<string, Term>();
  readonly #witnesses = new Map<string, Term>();

  constructor(vocabulary: SymbolTable) {
    this.vocabulary = vocabulary;
  }

  /** @param simplify may use what the first assertion says */
  ground([premise, ...assertions]: readonly Term[], rounds: number, simplify: Substitution): Term[] {
    const grounding = new Grounding(this);
    grounding.add(this.abstracted(premise!));
    grounding.simplify = simplify;
    for (const assertion of assertions.flatMap(conjunctsOf)) {
      if (assertion.operator === "forall") grounding.universals.push({ quantifier: assertion, guard: TRUE });
      else grounding.add(this.abstracted(assertion));
    }
    for (let round = 0; round < rounds; round++) grounding.instantiate();
    return [...grounding.formulas];
  }

  /** The formula with a constant in place of each outermost quantifier. */
  abstracted(formula: Term): Term {
    if (formula.height === 0) return formula;
    return getOrCreate(this.#abstracted, formula, () => {
      if (formula.operator !== "forall")
        return rebuildWithOperands(
          formula,
          formula.operands.map((one) => this.abstracted(one)),
        );
      const standIn = freshConstant("all", "Bool");
      this.#quantifiers.set(standIn, formula);
      return standIn;
    });
  }

  quantifierOf(standIn: Term): Term | undefined {
    return this.#quantifiers.get(standIn);
  }

  instance(quantifier: Term, values: readonly Term[]): Term {
    return getOrCreate(this.#instances, [quantifier, ...values].map(({ id }) => id).join(), () =>
      this.abstracted(makeSubstitution(quantifier.details.bound!, values)(quantifier.operands[0]!)),
    );
  }

  /** The body of a quantifier at constants of its own, which stand for a counterexample. */
  atCounterexample(quantifier: Term): Term {
    return this.instance(
      quantifier,
      quantifier.details.bound!.map(({ sort }, i) => this.#witness(`${quantifier.id} ${i}`, sort)),
    );
  }

  /**
   * A goal without its outer quantifiers, which is valid exactly if the goal is. All goals use the same constants for their variables,
   * since a query asks only whether one of them fails. That keeps the instances of the hypotheses few.
   */
  withSharedWitnesses(goal: Term): Term {
    const open = (formula: Term, used: number): [formula: Term, used: number] => {
      if (formula.height === 0) return [formula, used];
      if (formula.operator === "forall") {
        const { terms, body } = instantiateForall(formula, (sort, i) =>
          this.#witness(`shared ${used + i}`, sort),
        );
        return open(body, used + terms.length);
      }
      if (formula.operator === "and") {
        const parts = formula.operands.map((part) => open(part, used));
        return [and(...parts.map(([part]) => part)), Math.max(...parts.map(([, count]) => count))];
      }
      if (not(formula).operator !== "and") return [formula, used];
      // A disjunction fails only if all its parts do, each perhaps at other values.
      return not(formula).operands.reduce<[Term, number]>(
        ([earlier, count], denied) => {
          const [part, next] = open(not(denied), count);
          return [or(earlier, part), next];
        },
        [FALSE, used],
      );
    };
    return open(goal, 0)[0];
  }

  #witness(name: string, sort: Sort): Term {
    return getOrCreate(this.#witnesses, `${name} ${sort}`, () => freshConstant("some", sort));
  }

  sourcesOf(quantifier: Term): Sources[] {
    return getOrCreate(this.#sources, quantifier, () => {
      const parts = subterms([quantifier.operands[0]!]);
      return quantifier.details.bound!.map((unknown) =>
        this.#sourcesIn(
          parts.filter((part) => part.mentions([unknown])),
          unknown,
        ),
      );
    });
  }

  #sourcesIn(parts: readonly Term[], unknown: Term): Sources {
    const roles = parts.flatMap(({ details: { symbol }, operands }) =>
      operands.flatMap((operand, i): Sources["roles"] => {
        const role = symbol && this.vocabulary.senseOf(symbol)?.roles[i];
        if (role === undefined) return [];
        if (operand === unknown || (operand.operator === "ite" && operand.operands.includes(unknown)))
          return [[role, undefined]];
        const offset =
          operand.operator === "sum" && unknown.sort === "Int" ? minus(operand, unknown) : operand;
        return offset.free.length === 0 && offset !== operand ? [[role, offset]] : [];
      }),
    );
    // In `p.by == c`, the candidates for `c` are all senders.
    const equated = parts.flatMap(({ operator, operands }) =>
      operator === "=" && operands.includes(unknown) ? operands : [],
    );
    const results = subterms(equated).filter(
      ({ operator, sort, free }) =>
        operator === "apply" && sort === unknown.sort && free.length > 0 && !free.includes(unknown),
    );
    const comparedBy = (operator: string): Term[] =>
      parts.flatMap((part) => (part.operator === operator && valueAtEquality(part, unknown)) || []);
    const limits =
      roles.length > 0
        ? []
        : comparedBy("<=").flatMap((limit) => [-1, 0, 1].map((by) => plusConstant(limit, by)));
    const distinct = new Map(
      [...roles, ...results.map((one) => [resultRole(one), undefined] as const)].map((one) => [
        `${one[0]} ${one[1]?.id}`,
        one,
      ]),
    );
    return { roles: [...distinct.values()], terms: [...comparedBy("="), ...limits] };
  }
}

const resultRole = ({ details }: Term): string => `result of ${details.symbol!.name}`;

/** The value of a variable at which the sides of a comparison are equal, if that value has no variable. */
function valueAtEquality({ operands }: Term, unknown: Term): Term | undefined {
  const [left, right] = operands as [Term, Term];
  const value = solveFor(unknown, left, right);
  return value?.free.length === 0 ? value : undefined;
}

/** The formulas of one query. */
class Grounding {
  readonly formulas = new Set<Term>();
  /** The quantifiers that must hold where their guards do. */
  readonly universals: { readonly quantifier: Term; readonly guard: Term }[] = [];
  simplify: Substitution = (term) => term;
  readonly #instantiator: QuantifierInstantiator;
  readonly #terms = new Map<string, Set<Term>>();
  /** The terms that have been met where they may have to be true, and where they may have to be false. */
  readonly #seen = { true: new Set<Term>(), false: new Set<Term>() };

  constructor(instantiator: QuantifierInstantiator) {
    this.#instantiator = instantiator;
  }

  /** Adds that a formula holds where `guard` does. */
  add(formula: Term, guard = TRUE): void {
    const simple = this.simplify(formula);
    if (simple === TRUE) return;
    this.formulas.add(implies(guard, simple));
    this.#visit(simple, true);
  }

  instantiate(): void {
    const known = new Map([...this.#terms].map(([role, terms]) => [role, [...terms]]));
    // The list grows meanwhile, as instances lay bare inner quantifiers.
    for (const { quantifier, guard } of this.universals) {
      const choices = this.#instantiator.sourcesOf(quantifier).map(({ roles, terms }) => {
        const byRole = roles.flatMap(([role, offset]) =>
          (known.get(role) ?? []).map((term) => (offset ? minus(term, offset) : term)),
        );
        return [...new Set([...byRole, ...terms])];
      });
      if (this.formulas.size + choices.reduce((count, { length }) => count * length, 1) > MAX_INSTANCES)
        continue;
      for (const values of cartesianProduct(choices))
        this.add(this.#instantiator.instance(quantifier, values), guard);
    }
  }

  #visit(term: Term, isWanted: boolean): void {
    const seen = this.#seen[`${isWanted}`];
    if (seen.has(term)) return;
    seen.add(term);
    const { operator, operands, details } = term;
    const quantifier = this.#instantiator.quantifierOf(term);
    if (quantifier !== undefined) {
      if (isWanted) this.universals.push({ quantifier, guard: term });
      else this.add(not(this.#instantiator.atCounterexample(quantifier)), not(term));
    } else if (operator === "not" || operator === "and") {
      for (const operand of operands) this.#visit(operand, (operator === "and") === isWanted);
    } else if (!this.#seen[`${!isWanted}`].has(term)) {
      const { vocabulary } = this.#instantiator;
      const roles = (details.symbol && vocabulary.senseOf(details.symbol)?.roles) ?? [];
      for (const [i, role] of roles.entries())
        getOrCreate(this.#terms, role, () => new Set()).add(operands[i]!);
      if (roles.length > 0) getOrCreate(this.#terms, resultRole(term), () => new Set()).add(term);
      for (const operand of operands) for (const wanted of [true, false]) this.#visit(operand, wanted);
      this.add(vocabulary.factAbout(term));
    }
  }
}
