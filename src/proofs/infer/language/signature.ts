/** What clauses can speak of: the state, the domains of its indices, and the limits, functions and hints of the model. */

import { type Instance, systemOf } from "../../../modelling/model/instance.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import type { BoundFormula, VariableDomain } from "./expression.ts";
import { formOfType, formsIn, isSubform, type NumberForm, numberForm, type TypeForm } from "./forms.ts";
import { formulaOf, NearbySizes, type ValuesBySize } from "./formulas.ts";
import { type Arithmetic, type ModelCode, readModelCode } from "./model-code.ts";
import { type AdoRefinement, refinementOf } from "./refinement.ts";

export interface NamedDomain {
  readonly domain: VariableDomain;
  readonly form: NumberForm;
  /** What its variables are called. */
  readonly noun: string;
  /** The numbers of its nodes that the model waits for; `undefined` if its values are no nodes. */
  readonly quorums: readonly BoundFormula[] | undefined;
  /** The sort of the numbers that can count its values. */
  readonly counts: string;
}

/** The least value at which a guard changes its answer. */
interface Limit {
  readonly formula: BoundFormula;
  readonly readings: ValuesBySize;
  readonly bounds: readonly string[];
  /** The name of what the guard compares. */
  readonly operand: string;
}

export interface HintForm {
  readonly name: string;
  readonly given: readonly TypeForm[];
  readonly result: TypeForm;
}

/** No guard is asked about larger numbers. */
const MAX_LIMIT = 100;
const MAX_OFFSETS = 3;

export class ModelSignature {
  readonly free: readonly string[];
  readonly state: TypeForm;
  /** The free bounds with which the state grows. Any other is a limit, such as the size of a quorum. */
  readonly sizing: readonly string[];
  readonly domains: readonly NamedDomain[];
  readonly hints: readonly HintForm[];
  readonly refinement: AdoRefinement | undefined;
  /** `$ + 1`, and the like for each other number that the model adds or subtracts. */
  readonly offsets: readonly BoundFormula[];
  readonly #nearby: NearbySizes;
  readonly #code: ModelCode;
  readonly #limits: readonly Limit[];
  /** The numbers in fields and parameters, by name. */
  readonly #numbers: readonly (readonly [string, NumberForm])[];

  constructor(instance: Instance, scope: ProofScope) {
    const { free } = scope;
    const nearby = new NearbySizes(instance, free);
    const { instances } = nearby;
    this.free = free;
    this.#nearby = nearby;
    this.#code = readModelCode(nearby);
    this.state = formOfType(
      instances.map(({ root }) => root),
      nearby,
    );
    this.sizing = formsIn(this.state).flatMap(([, own]) =>
      own.kind === "number" ? own.bounds : own.kind === "list" ? own.size.bounds : [],
    );
    const parameters = instances.map(({ transitions }) => transitions.flatMap((one) => one.parameters));
    const typesOf = (i: number) => parameters.map((all) => all[i]?.[1].type);
    const chosen = parameters[0]!.flatMap(([name], i) => formsIn(formOfType(typesOf(i), nearby), name));
    this.#numbers = [...formsIn(this.state), ...chosen].filter(
      (one): one is [string, NumberForm] => one[0] !== "" && one[1].kind === "number",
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
      .map((by) => formulaOf(`$ + ${by}`, []));
    this.domains = this.#domains();
    this.hints = hintsOf(nearby);
    this.refinement = refinementOf(instances[0]!, scope);
  }

  get hasFirst(): boolean {
    return this.#code.hasFirst;
  }

  /** Whether its values are nodes, also if the model numbers them with a range. */
  isNode(form: NumberForm): boolean {
    return form.prefix !== undefined || this.domains.some((one) => one.quorums && isSubform(form, one.form));
  }

  /** Whether its values are rounds of the ADO. */
  isRound(form: TypeForm): boolean {
    return this.#isCalled(form, this.refinement?.rounds);
  }

  /** Whether its values count the methods of a round. */
  isIndex(form: TypeForm): boolean {
    return this.#isCalled(form, this.refinement?.indices) && !this.isRound(form);
  }

  get hasIndices(): boolean {
    return this.#numbers.some(([, form]) => this.isIndex(form));
  }

  #isCalled(form: TypeForm, names: readonly string[] = []): boolean {
    return (
      form.kind === "number" &&
      this.#numbers.some(([name, { sort }]) => form.sort === sort && names.includes(name))
    );
  }

  /** Numbers are ordered, and nodes only if the model compares their ids. */
  isOrdered({ prefix, sort }: NumberForm): boolean {
    return (
      prefix === undefined ||
      this.#numbers.some(([name, form]) => form.sort === sort && this.#code.ordered.has(name))
    );
  }

  /** What the guards compare a number of this form and name with. */
  limitsOf(form: NumberForm, name: string): BoundFormula[] {
    const applies = ({ bounds, operand, readings }: Limit): boolean =>
      (operand === name || bounds.some((one) => form.bounds.includes(one))) &&
      readings.some((limit, i) => limit! > form.low + 1 && limit! <= form.highs[i]!);
    return distinctFormulas(this.#limits.filter(applies));
  }

  /** The limits in the guards on a field of this name that its type goes beyond. A guard may keep the field from passing them. */
  ceilingsOf(form: NumberForm, name: string): BoundFormula[] {
    const applies = ({ operand, readings }: Limit): boolean =>
      operand === name && readings.some((limit, i) => limit! > form.low + 1 && limit! < form.highs[i]!);
    return distinctFormulas(this.#limits.filter(applies));
  }

  /** The functions of the model that take a number of this form, each with the form of its result. */
  functionsOn(form: NumberForm): { readonly formula: BoundFormula; readonly form: NumberForm }[] {
    const takes = ({ operand }: Arithmetic): boolean => {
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
      const holdsAll = ({ highs, bounds }: NumberForm): boolean =>
        bounds.some((name) => formula.text.includes(name)) &&
        results.every((own, i) => own.every((value) => Number.isInteger(value) && value <= highs[i]!));
      const target = [form, ...this.domains.map((one) => one.form)].find(holdsAll);
      return target === undefined ? [] : { formula, form: { ...target, low } };
    });
  }

  #limit(readings: ValuesBySize, operand: string): Limit | undefined {
    const formula = readings.includes(undefined) ? undefined : this.#nearby.fit(readings);
    return formula && { formula, readings, bounds: this.#nearby.boundsOf(readings), operand };
  }

  /** The domains of the indices of arrays, and of nodes. */
  #domains(): NamedDomain[] {
    const forms = formsIn(this.state).flatMap(([, form]) =>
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
        counts: numberForm(this.#nearby, 0, sizes).sort,
        quorums: hasNodes ? this.#quorums(form, sizes) : undefined,
      };
    });
  }

  #quorums(form: NumberForm, sizes: readonly number[]): BoundFormula[] {
    const isQuorum = ({ bounds, readings, operand }: Limit): boolean =>
      !this.#numbers.some(
        ([name, other]) => name === operand && isSubform(other, form) && isSubform(form, other),
      ) &&
      (bounds.length === 0
        ? form.bounds.length === 0
        : bounds.every((name) => form.bounds.includes(name) || !this.sizing.includes(name))) &&
      readings.some((limit, i) => limit! > 1 && limit! < sizes[i]!) &&
      readings[0]! <= sizes[0]!;
    return distinctFormulas(this.#limits.filter(isQuorum));
  }
}

const distinctFormulas = (all: readonly { readonly formula: BoundFormula }[]): BoundFormula[] => [
  ...new Map(all.map(({ formula }) => [formula.text, formula])).values(),
];

function thresholdOf({ formula }: Arithmetic, { bounds }: Instance): number | undefined {
  for (let value = 0; value <= MAX_LIMIT; value++)
    if (formula.at(bounds, value) !== formula.at(bounds, -1)) return value;
  return undefined;
}

function hintsOf(nearby: NearbySizes): HintForm[] {
  const all = nearby.instances.map((instance) => systemOf(instance)!.hints ?? {});
  return Object.entries(all[0]!).map(([name, { of = [], is }]) => ({
    name,
    given: of.map((_, i) =>
      formOfType(
        all.map((hints) => hints[name]?.of?.[i]),
        nearby,
      ),
    ),
    result:
      is === undefined
        ? { kind: "flag" }
        : formOfType(
            all.map((hints) => hints[name]?.is),
            nearby,
          ),
  }));
}
