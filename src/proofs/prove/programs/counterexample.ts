/** Turns the solver's model for an obligation that fails into a state and a step, in the program's own terms. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { CallFrameHolderKind } from "../../../systems/language/abstraction/abstract-program.ts";
import {
  abstractStateLines,
  concreteStepText,
  specificationMismatchText,
} from "../../../systems/language/abstraction/describe.ts";
import { programWithConstants } from "../../../systems/language/abstraction/sizes.ts";
import { AbstractState } from "../../../systems/language/abstraction/state.ts";
import { abstractStepsOf, stepKeyOf } from "../../../systems/language/abstraction/steps.ts";
import * as tables from "../../../systems/language/abstraction/tables.ts";
import type { Value } from "../../../systems/language/compile/values.ts";
import { defaultDatumOfSort, type Literal } from "../logic/data.ts";
import { atMost } from "../logic/formulas.ts";
import { type FunctionSymbol, literal, subterms, type Term } from "../logic/term.ts";
import type { SolverQueryRunner } from "../solver/queries.ts";
import { ConcreteEvaluator } from "./concrete-values.ts";
import { isInRange } from "./formulas/expression.ts";
import { rebuildWithComponents, type ValueShape } from "./formulas/shape.ts";
import type { ProgramTranslation } from "./formulas/translation.ts";
import { GROUND_QUERY_EFFORT, type ProgramObligation } from "./induction.ts";

export interface CounterexampleDescription {
  /** The state before the step, as far as the solver has chosen it. */
  readonly state: readonly string[];
  readonly step: string | undefined;
  /** The client that a conjunct of a procedure fails for. */
  readonly client: number | undefined;
  /** How the call's answer differs from the specification's. */
  readonly mismatch: string | undefined;
}

/** A model is sought within each of these limits in turn, on the sizes and on the numbers of the program. */
const LIMITS = [
  { size: 2, number: 9 },
  { size: 4, number: 9 },
  { size: 4, number: 200 },
  { size: 16, number: 2 ** 40 },
];

/** The most keys that are tried for a map. */
const MAX_KEYS = 5_000;

/** `undefined` if the solver finds only large counterexamples. */
export async function describeCounterexample(
  translation: ProgramTranslation,
  obligation: ProgramObligation,
  refutation: readonly Term[],
  queries: SolverQueryRunner,
): Promise<CounterexampleDescription | undefined> {
  const { setting, before } = translation;
  const sizes = [...setting.open.values(), ...(obligation.stage ? [before.count] : [])];
  const numbers = subterms(refutation).filter(({ sort, details: { symbol }, operands }) => {
    const isOfNamedString = operands[0]?.sort === "Name" && operands[0].operator === "literal";
    return (
      sort === "Int" &&
      symbol !== undefined &&
      !setting.vocabulary.senseOf(symbol)?.isForm &&
      !isOfNamedString
    );
  });
  for (const limit of LIMITS) {
    const formulas = [
      ...refutation,
      ...sizes.map((size) => atMost(size, literal(limit.size))),
      ...numbers.map((number) => isInRange(number, literal(-limit.number), literal(limit.number + 1))),
    ];
    const applications = subterms(formulas).filter(({ operator }) => operator === "apply");
    const watched = [...new Set(applications.flatMap((one) => [one, ...one.operands]))];
    const { outcome, values } = await queries.ask(
      formulas,
      { ...GROUND_QUERY_EFFORT, namesStrings: true },
      watched,
    );
    if (outcome === "sat")
      return new Model(translation, new Map(watched.map((term, i) => [term, values[i]!]))).illustrate(
        obligation,
      );
  }
  return undefined;
}

/** The values of the applications that a query has. */
class Model {
  readonly #translation: ProgramTranslation;
  readonly #applications = new Map<
    FunctionSymbol,
    Map<string, { given: readonly Literal[]; value: Literal }>
  >();
  readonly #values: ConcreteEvaluator;

  constructor(translation: ProgramTranslation, values: ReadonlyMap<Term, Literal>) {
    this.#translation = translation;
    for (const [{ details, operands }, value] of values) {
      const given = operands.map((operand) => values.get(operand)!);
      if (details.symbol)
        getOrCreate(this.#applications, details.symbol, () => new Map()).set(JSON.stringify(given), {
          given,
          value,
        });
    }
    const valuesOf = (sort: string): Literal[] => [
      ...new Set([...values].flatMap(([term, value]) => (term.sort === sort ? value : []))),
    ];
    this.#values = new ConcreteEvaluator({
      apply: (symbol, given) =>
        this.#applications.get(symbol)?.get(JSON.stringify(given))?.value ??
        (defaultDatumOfSort(symbol.range) as Literal),
      valuesOf,
      keysOf: (shape) =>
        valuesWithin(
          shape,
          this.#argumentsWhere((role) => role.startsWith("key ")),
        ).slice(0, MAX_KEYS),
    });
  }

  illustrate({ stage, index, conjunct }: ProgramObligation): CounterexampleDescription {
    const values = this.#values;
    const { setting } = this.#translation;
    const state = this.#state(stage === undefined);
    const lines = [...abstractStateLines(state), ...this.#chosenMeanings()];
    const client = conjunct?.holder === "client" ? values.number(index!) : undefined;
    if (stage === undefined) return { state: lines, step: undefined, client, mismatch: undefined };
    const { given, answer, ending, hazards } = stage;
    const step = abstractStepsOf(state.program).find((one) => stepKeyOf(one) === stepKeyOf(stage.step))!;
    const move = {
      step,
      me: values.number(setting.me),
      invocation: values.number(setting.invocation),
      arguments: given.map((one) => values.value(one)),
    };
    const isSafe = !hazards.some(({ when }) => values.holds(when));
    const ended = isSafe && ending && values.holds(ending.when) ? values.value(ending.value) : undefined;
    const outcome = {
      ...(isSafe && answer && { answer: values.value(answer) }),
      ...(ended !== undefined && { ended }),
    };
    const isWrong = ended !== undefined && state.program.specification !== undefined;
    return {
      state: lines,
      step: concreteStepText(state, move, outcome),
      client,
      mismatch: isWrong
        ? specificationMismatchText(state.program, ended, values.value(ending!.specified))
        : undefined,
    };
  }

  /** It has only the clients, the members of families and the invocations that the query speaks of. */
  #state(isFirst: boolean): AbstractState {
    const { setting, first, before } = this.#translation;
    const values = this.#values;
    const symbolic = isFirst ? first : before;
    const sizes = new Map([...setting.open].map(([name, size]) => [name, values.number(size)]));
    const state = new AbstractState(programWithConstants(setting.program, sizes));
    const { program } = state;
    const copy = (some: readonly (tables.StateTableName | undefined)[], index: number): void =>
      state.setAll(
        some,
        index,
        symbolic.getAll(some, literal(index)).map((value) => values.value(value)),
      );
    const named = (role: string) => this.#argumentsWhere((one) => one === role) as number[];
    const copyCall = (holder: CallFrameHolderKind, index: number): void => {
      copy([tables.waitPointTableName(holder), tables.callCountTableName(holder)], index);
      const place = state.waiting(holder, index)?.place;
      if (place)
        copy(
          [...tables.frameSlotTableNames(holder, place), tables.specifiedAnswerTableName(holder, place)],
          index,
        );
      if (place && holder === "client") copy([tables.lostAnswerTableName(place)], index);
    };
    for (const group of program.groups) {
      const own = group.count === undefined ? [group.first] : named(`object ${group.name}`);
      for (const object of own.filter((one) => group.first <= one && one < group.first + group.size))
        copy(tables.objectFieldTableNames(group), object);
    }
    copy([...tables.specificationTableNames(program), tables.FRESH_ARGUMENTS_TABLE], 0);
    for (const client of named("client").filter((one) => values.holds(setting.isClient(literal(one))))) {
      copy([...tables.clientVariableTableNames(program), tables.CLIENT_CRASHED_TABLE], client);
      copyCall("client", client);
    }
    for (const invocation of named("sent").filter((one) => values.holds(symbolic.isPending(literal(one))))) {
      copy(
        [
          tables.INVOCATION_PENDING_TABLE,
          tables.INVOCATION_PUSHABLE_TABLE,
          tables.INVOCATION_LATE_TABLE,
          tables.INVOCATION_SENDER_TABLE,
        ],
        invocation,
      );
      copyCall("sent", invocation);
    }
    return state;
  }

  #argumentsWhere(isWanted: (role: string) => boolean): Literal[] {
    const found = [...this.#applications].flatMap(([symbol, applications]) => {
      const roles = this.#translation.setting.vocabulary.senseOf(symbol)?.roles ?? [];
      return [...applications.values()].flatMap(({ given }) =>
        given.filter((_, i) => roles[i] !== undefined && isWanted(roles[i])),
      );
    });
    return [...new Set(found)];
  }

  /** A line with what the solver has taken `hash`, `len` and products to be. */
  #chosenMeanings(): string[] {
    const chosen = [...this.#applications].flatMap(([symbol, applications]) => {
      const print = this.#translation.setting.vocabulary.senseOf(symbol)?.print;
      return print ? [...applications.values()].map(({ given, value }) => `${print(given)} = ${value}`) : [];
    });
    return chosen.length === 0 ? [] : [`where ${[...new Set(chosen)].join(", ")}`];
  }
}

/** The values of a shape without maps whose numbers and strings are among some. */
function valuesWithin(shape: ValueShape, scalars: readonly Literal[]): Value[] {
  return [...shape].flatMap(([form, { example, parts }]) => {
    if (form === "number" || form === "string") return scalars.filter((one) => typeof one === form);
    const combinations = parts.reduce<Value[][]>(
      (earlier, part) =>
        valuesWithin(part, scalars)
          .flatMap((next) => earlier.map((some) => [...some, next]))
          .slice(0, MAX_KEYS),
      [[]],
    );
    return combinations.map((some) => rebuildWithComponents(example, some));
  });
}
