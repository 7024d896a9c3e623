/** Random runs of an abstract program. They suggest guesses, test the translation, and find most false claims before the solver is asked. */
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Random } from "../../../base/random.ts";
import type {
  AbstractProgram,
  CallableProcedure,
} from "../../../systems/language/abstraction/abstract-program.ts";
import { type ConcreteStep, candidateStepsIn } from "../../../systems/language/abstraction/allowed-steps.ts";
import { applyConcreteStep, type ConcreteTransition } from "../../../systems/language/abstraction/machine.ts";
import { AbstractState } from "../../../systems/language/abstraction/state.ts";
import { type AbstractStep, abstractStepsOf } from "../../../systems/language/abstraction/steps.ts";
import { termAndSubterms, termsOfInstruction } from "../../../systems/language/compile/control-flow-graph.ts";
import { listValueOf, type Value } from "../../../systems/language/compile/values.ts";
import {
  rebuildWithComponents,
  shapesOfParameters,
  type ValueShape,
  variantNameOf,
} from "./formulas/shape.ts";

/** How likely each kind of step is, in a run that has faults of that kind. Calls must get to their ends. */
const WEIGHTS: { readonly [K in AbstractStep["kind"]]: number } = {
  begin: 4,
  answer: 8,
  push: 12,
  succeed: 12,
  commit: 1.5,
  unheard: 1.5,
  fail: 1.5,
  abandon: 1.5,
  delay: 1.5,
  retry: 0.5,
  withdraw: 0.5,
  crash: 0.1,
};

export interface RandomProgramRun {
  readonly first: AbstractState;
  readonly steps: readonly ConcreteTransition[];
  /** Some moves that the states did not allow. */
  readonly refused: readonly { readonly before: AbstractState; readonly move: ConcreteStep }[];
}

export class RandomRunGenerator {
  readonly #program: AbstractProgram;
  readonly #random: Random;
  readonly #steps: readonly AbstractStep[];
  readonly #shapes = new Map<CallableProcedure, ValueShape[]>();
  /** The numbers and strings that the code and the claim name. */
  readonly #named: readonly Value[];

  constructor(program: AbstractProgram, random: Random) {
    this.#program = program;
    this.#random = random;
    this.#steps = abstractStepsOf(program);
    const codes = [
      ...program.procedures.map(({ code }) => code),
      ...program.groups.flatMap(({ type }) => [...type.methods.values()]),
    ];
    const terms = [
      ...codes.flatMap(({ instructions }) => instructions.flatMap(termsOfInstruction)),
      ...(program.claim ? [program.claim.term] : []),
    ];
    this.#named = terms
      .flatMap(termAndSubterms)
      .flatMap((term) => (term.kind === "literal" ? [term.value] : []));
  }

  /** It ends early at a run-time error. Each run has a few values of its own, so that calls meet, and its own share of faults. */
  run(clients: number, length: number): RandomProgramRun {
    const random = this.#random;
    const values = {
      number: this.#some("number", [-1, 0, 1, 1, 2, 2, 3, 5, 8]),
      string: this.#some("string", ["", "a", "b", "cc", "ddd"]),
    };
    const faults = random.pick([0, 0.3, 1, 1]);
    const eagerness = Array.from({ length: clients + 1 }, () => random.pick([0.2, 1, 1, 3]));
    const weightOf = ({ step, me }: ConcreteStep): number =>
      WEIGHTS[step.kind] * eagerness[me]! * (WEIGHTS[step.kind] < WEIGHTS.begin ? faults + 0.001 : 1);
    const first = AbstractState.first(this.#program, clients, (states) => random.pick(states));
    const [steps, refused]: [ConcreteTransition[], RandomProgramRun["refused"][number][]] = [[], []];
    for (let before = first; steps.length < length && !steps.at(-1)?.outcome.fault;) {
      const fresh = {
        number: [...values.number, 10 + steps.length],
        string: [...values.string, `s${steps.length}`],
      };
      const argumentsFor = (procedure: CallableProcedure): Value[][] => [
        getOrCreate(this.#shapes, procedure, () => shapesOfParameters(this.#program, procedure)).map(
          (shape, i) => this.#value(shape, procedure.parameters[i]!.isFresh ? fresh : values),
        ),
      ];
      // Late requests pile up, so they share the weight of one step.
      const late = before.pending.filter((one) => before.isLate(one));
      const shareOf = (one: ConcreteStep): number =>
        weightOf(one) / (late.includes(one.invocation) ? late.length : 1);
      const move = random.order(candidateStepsIn(before, this.#steps, argumentsFor), shareOf).find((one) => {
        const outcome = applyConcreteStep(before, one);
        if (outcome === undefined) refused.push({ before, move: one });
        else steps.push({ before, move: one, outcome });
        return outcome !== undefined;
      });
      if (move === undefined) break;
      before = steps.at(-1)!.outcome.state;
    }
    return { first, steps, refused };
  }

  #some(form: string, usual: readonly Value[]): Value[] {
    const named = this.#named.filter((value) => variantNameOf(value) === form);
    const pick = (): Value => this.#random.pick(named.length > 0 && this.#random.oneIn(3) ? named : usual);
    return Array.from({ length: 2 + this.#random.below(3) }, pick);
  }

  #value(shape: ValueShape, values: { readonly [form: string]: readonly Value[] }): Value {
    const [form, { example, parts }] = this.#random.pick([...shape]);
    if (form in values) return this.#random.pick(values[form]!);
    if (form !== "map")
      return rebuildWithComponents(
        example,
        parts.map((part) => this.#value(part, values)),
      );
    const entries = Array.from({ length: this.#random.below(3) }, () => this.#value(parts[1]!, values));
    // A workload can pass only lists, or an empty map.
    return listValueOf(parts[0]!.has("number") ? entries : []);
  }
}
