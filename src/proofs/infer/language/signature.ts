/** What clauses can speak of: the state, the domains of its indices, and the limits, functions and hints of the model. */

import { type Instance, systemOf } from "../../../modelling/model/instance.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import type { FormulaOverBounds, VariableDomain } from "./expression.ts";
import {
  isNumberSubtype,
  type ParametricNumberType,
  type ParametricType,
  parametricNumberType,
  parametricTypeOf,
  parametricTypesIn,
} from "./forms.ts";
import { compileFormulaOverBounds, ModelAtNearbyBounds, type ValuesAtNearbyBounds } from "./formulas.ts";
import { type MinedArithmeticFormula, type MinedModelArithmetic, mineModelArithmetic } from "./model-code.ts";
import { type AdoRefinement, adoRefinementOf } from "./refinement.ts";

export interface NamedDomain {
  readonly domain: VariableDomain;
  readonly form: ParametricNumberType;
  /** What its variables are called. */
  readonly noun: string;
  /** The numbers of its nodes that the model waits for; `undefined` if its values are no nodes. */
  readonly quorums: readonly FormulaOverBounds[] | undefined;
  /** The sort of the numbers that can count its values. */
  readonly counts: string;
}

/** The least value at which a guard changes its answer. */
interface Limit {
  readonly formula: FormulaOverBounds;
  readonly readings: ValuesAtNearbyBounds;
  readonly bounds: readonly string[];
  /** The name of what the guard compares. */
  readonly operand: string;
}

export interface HintSignature {
  readonly name: string;
  readonly given: readonly ParametricType[];
  readonly result: ParametricType;
}

/** No guard is asked about larger numbers. */
const MAX_LIMIT = 100;
const MAX_OFFSETS = 3;

export class InferenceVocabulary {
  readonly free: readonly string[];
  readonly state: ParametricType;
  /** The free bounds with which the state grows. Any other is a limit, such as the size of a quorum. */
  readonly sizing: readonly string[];
  readonly domains: readonly NamedDomain[];
  readonly hints: readonly HintSignature[];
  readonly refinement: AdoRefinement | undefined;
  /** `$ + 1`, and the like for each other number that the model adds or subtracts. */
  readonly offsets: readonly FormulaOverBounds[];
  readonly #nearby: ModelAtNearbyBounds;
  readonly #code: MinedModelArithmetic;
  readonly #limits: readonly Limit[];
  /** The numbers in fields and parameters, by name. */
  readonly #numbers: readonly (readonly [string, ParametricNumberType])[];

  constructor(instance: Instance, scope: ProofScope) {
    const { free } = scope;
    const nearby = new ModelAtNearbyBounds(instance, free);
    const { instances } = nearby;
    this.free = free;
    this.#nearby = nearby;
    this.#code = mineModelArithmetic(nearby);
    this.state = parametricTypeOf(
      instances.map(({ root }) => root),
      nearby,
    );
    this.sizing = parametricTypesIn(this.state).flatMap(([, own]) =>
      own.kind === "number" ? own.bounds : own.kind === "list" ? own.size.bounds : [],
    );
    const parameters = instances.map(({ transitions }) => transitions.flatMap((one) => one.parameters));
    const typesOf = (i: number) => parameters.map((all) => all[i]?.[1].type);
    const chosen = parameters[0]!.flatMap(([name], i) =>
      parametricTypesIn(parametricTypeOf(typesOf(i), nearby), name),
    );
    this.#numbers = [...parametricTypesIn(this.state), ...chosen].filter(
      (one): one is [string, ParametricNumberType] => one[0] !== "" && one[1].kind === "number",
    );
    this.#limits = [
      ...parameters[0]!.map((_, i) =>
        this.#limit(
          typesOf(i).map((type) => (type instanceof SubsetType ? type.atLeast : undefined)),
          "",
        ),
      ),
      ...this.#code.tests.map((test) =>
        this.#limit(
          instances.map((one) => thresholdOf(test, one)),
          test.operand,
        ),
      ),
    ].filter((limit) => limit !== undefined);
    this.offsets = [...new Set([1, ...this.#code.offsets])]
      .slice(0, MAX_OFFSETS)
      .map((by) => compileFormulaOverBounds(`$ + ${by}`, []));
    this.domains = this.#domains();
    this.hints = hintsOf(nearby);
    this.refinement = adoRefinementOf(instances[0]!, scope);
  }

  get hasFirst(): boolean {
    return this.#code.hasFirst;
  }

  /** Whether its values are nodes, also if the model numbers them with a range. */
  isNode(form: ParametricNumberType): boolean {
    return (
      form.prefix !== undefined || this.domains.some((one) => one.quorums && isNumberSubtype(form, one.form))
    );
  }

  /** Whether its values are rounds of the ADO. */
  isRound(form: ParametricType): boolean {
    return this.#isCalled(form, this.refinement?.rounds);
  }

  /** Whether its values count the methods of a round. */
  isIndex(form: ParametricType): boolean {
    return this.#isCalled(form, this.refinement?.indices) && !this.isRound(form);
  }

  get hasIndices(): boolean {
    return this.#numbers.some(([, form]) => this.isIndex(form));
  }

  #isCalled(form: ParametricType, names: readonly string[] = []): boolean {
    return (
      form.kind === "number" &&
      this.#numbers.some(([name, { sort }]) => form.sort === sort && names.includes(name))
    );
  }

  /** Numbers are ordered, and nodes only if the model compares their ids. */
  isOrdered({ prefix, sort }: ParametricNumberType): boolean {
    return (
      prefix === undefined ||
      this.#numbers.some(([name, form]) => form.sort === sort && this.#code.ordered.has(name))
    );
  }

  /** What the guards compare a number of this form and name with. */
  limitsOf(form: ParametricNumberType, name: string): FormulaOverBounds[] {
    const applies = ({ bounds, operand, readings }: Limit): boolean =>
      (operand === name || bounds.some((one) => form.bounds.includes(one))) &&
      readings.some((limit, i) => limit! > form.low + 1 && limit! <= form.highs[i]!);
    return distinctFormulas(this.#limits.filter(applies));
  }

  /** The limits in the guards on a field of this name that its type goes beyond. A guard may keep the field from passing them. */
  ceilingsOf(form: ParametricNumberType, name: string): FormulaOverBounds[] {
    const applies = ({ operand, readings }: Limit): boolean =>
      operand === name && readings.some((limit, i) => limit! > form.low + 1 && limit! < form.highs[i]!);
    return distinctFormulas(this.#limits.filter(applies));
  }

  /** The functions of the model that take a number of this form, each with the form of its result. */
  functionsOn(
    form: ParametricNumberType,
  ): { readonly formula: FormulaOverBounds; readonly form: ParametricNumberType }[] {
    const takes = ({ operand }: MinedArithmeticFormula): boolean => {
      const named = this.#numbers.filter(([name]) => name === operand);
      return named.length === 0 || named.some(([, other]) => other.sort === form.sort);
    };
    return distinctFormulas(this.#code.functions.filter(takes)).flatMap((formula) => {
      const results = this.#nearby.instances.map(({ bounds }, i) =>
        Array.from(
          { length: form.highs[i]! - form.low + 1 },
          (_, at) => formula.at(bounds, form.low + at) as number,
        ),
      );
      const low = Math.min(...results.flat());
      const holdsAll = ({ highs, bounds }: ParametricNumberType): boolean =>
        bounds.some((name) => formula.text.includes(name)) &&
        results.every((own, i) => own.every((value) => Number.isInteger(value) && value <= highs[i]!));
      const target = [form, ...this.domains.map((one) => one.form)].find(holdsAll);
      return target === undefined ? [] : { formula, form: { ...target, low } };
    });
  }

  #limit(readings: ValuesAtNearbyBounds, operand: string): Limit | undefined {
    const formula = readings.includes(undefined) ? undefined : this.#nearby.fit(readings);
    return formula && { formula, readings, bounds: this.#nearby.boundsOf(readings), operand };
  }

  /** The domains of the indices of arrays, and of nodes. */
  #domains(): NamedDomain[] {
    const forms = parametricTypesIn(this.state).flatMap(([, form]) =>
      form.kind === "array" ? form.index : form.kind === "number" && form.prefix !== undefined ? form : [],
    );
    const distinct = new Map(forms.map((form) => [`${form.sort} ${form.low} ${form.highs}`, form]));
    return [...distinct.values()].flatMap((form, i) => {
      const { low, high, prefix, highs, bounds } = form;
      const sizes = highs.map((top) => top! - low + 1);
      const count = this.#nearby.fit(sizes);
      if (high === undefined || count === undefined) return [];
      const domain: VariableDomain = {
        kind: "domain",
        id: `domain${i}`,
        isNode: prefix !== undefined,
        low,
        high,
        count,
      };
      const hasNodes = domain.isNode || (low === 0 && bounds.includes(count.text));
      return {
        domain,
        form,
        noun: prefix ?? "i",
        counts: parametricNumberType(this.#nearby, 0, sizes).sort,
        quorums: hasNodes ? this.#quorums(form, sizes) : undefined,
      };
    });
  }

  #quorums(form: ParametricNumberType, sizes: readonly number[]): FormulaOverBounds[] {
    const isQuorum = ({ bounds, readings, operand }: Limit): boolean =>
      !this.#numbers.some(
        ([name, other]) => name === operand && isNumberSubtype(other, form) && isNumberSubtype(form, other),
      ) &&
      (bounds.length === 0
        ? form.bounds.length === 0
        : bounds.every((name) => form.bounds.includes(name) || !this.sizing.includes(name))) &&
      readings.some((limit, i) => limit! > 1 && limit! < sizes[i]!) &&
      readings[0]! <= sizes[0]!;
    return distinctFormulas(this.#limits.filter(isQuorum));
  }
}

const distinctFormulas = (all: readonly { readonly formula: FormulaOverBounds }[]): FormulaOverBounds[] => [
  ...new Map(all.map(({ formula }) => [formula.text, formula])).values(),
];

function thresholdOf({ formula }: MinedArithmeticFormula, { bounds }: Instance): number | undefined {
  for (let value = 0; value <= MAX_LIMIT; value++)
    if (formula.at(bounds, value) !== formula.at(bounds, -1)) return value;
  return undefined;
}

function hintsOf(nearby: ModelAtNearbyBounds): HintSignature[] {
  const all = nearby.instances.map((instance) => systemOf(instance)!.hints ?? {});
  return Object.entries(all[0]!).map(([name, { of = [], is }]) => ({
    name,
    given: of.map((_, i) =>
      parametricTypeOf(
        all.map((hints) => hints[name]?.of?.[i]),
        nearby,
      ),
    ),
    result:
      is === undefined
        ? { kind: "flag" }
        : parametricTypeOf(
            all.map((hints) => hints[name]?.is),
            nearby,
          ),
  }));
}
