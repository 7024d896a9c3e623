/**
 * What a model is: a state described by a schema, actions that change it, faults with budgets, and properties. A model
 * is a function of its bounds; everything else follows from them.
 */

import { type AnyType, show, type ValueOf } from "../schema/drafts/type.ts";
import { asDomain, Chosen, type Domain, Where } from "../schema/received.ts";
import type { Fields, RecordDraft } from "../schema/schema.ts";
import { RecordPlace } from "../schema/types/record.ts";
import type {
  Always,
  Answer,
  AtEnd,
  DrawnObject,
  Eventually,
  InfinitelyOften,
  LeadsTo,
  Property,
  Refines,
  Sometimes,
  Specification,
  Stable,
  Step,
} from "./property.ts";

/** The draft that actions and properties of a state with fields `F` see. */
export type State<F> = RecordDraft<F>;

/** A parameter ranges over the values of a type, or over what is now in a network or set. */
export type Parameters = { readonly [name: string]: Domain<unknown> | AnyType };
type ValueIn<P> = P extends Domain<infer V> ? V : ValueOf<P>;
type Arguments<P> = { readonly [K in keyof P]: ValueIn<P[K]> };

/**
 * A guarded change. The body is run for every choice of its parameters; it guards first, returning `false` where the
 * action is not enabled, and then changes the draft. A body must be a function of the state and its parameters alone, which
 * is looked at in the first few thousand states, and must not have written when it returns `false`, which is looked at in all.
 */
export interface Action<D, _Choice = unknown> {
  readonly parameters: Parameters;
  body(state: D, choice: never): boolean | undefined | void;
  /** Whether a complete run in which it never happens is none the worse for it. */
  readonly mayBeAbsent?: boolean;
  /** What runs owe it; nothing without it: it may be put off for ever. */
  readonly fair?: Fairness;
  /** Parameters for each of whose values that is owed: some step with each. Without them, some step of the action is enough. */
  readonly per?: readonly string[];
  /** What a step tells beside its action, by its choice: a run counts how often it is told. Asked right after the body. */
  tells?(choice: never): readonly string[];
}

/** What a complete run came to beyond its properties. */
export interface Account {
  /** For what it says less than it seems to. */
  readonly vacuous: readonly string[];
  /** What is to be known beside the verdict. */
  readonly remarks: readonly string[];
  /** The bounds that were used up: with larger ones there may be more to see. */
  readonly usedUp?: readonly string[];
  /** What the claim reads and no step changed: of that the run says nothing. */
  readonly unchanged?: readonly string[];
}

/**
 * What is owed to an action. It happens again and again if from some point on it is always enabled (`weak`), or if it is enabled
 * again and again, perhaps with breaks (`strong`). It counts as enabled where a step of it changes the state.
 */
export type Fairness = "weak" | "strong";

interface FairnessOptions<P> {
  readonly fair?: Fairness;
  readonly per?: readonly (keyof P & string)[];
}

/** A fault: an action that can happen at most `budget` times in a run. */
export interface Fault<D, _Choice = unknown> extends Action<D> {
  readonly budget: number;
}

/** One system of given bounds. The order of the actions is part of it: steps are ordered by action, then by choice. */
export interface System<D, _Choices = unknown> {
  readonly state: RecordPlace<object, D>;
  /** What the first states are: each choice of its parameters gives one. Without it, each field's initial value. */
  readonly init?: Action<D>;
  readonly actions: { readonly [name: string]: Action<D> };
  readonly faults?: { readonly [name: string]: Fault<D> };
  readonly properties?: { readonly [name: string]: Property<D> };
  /** Properties that are checked only when they are asked for by name. */
  readonly extraProperties?: { readonly [name: string]: Property<D> };
  /** The abstract objects in a state, for drawings, where it has some. */
  objects?(state: D): readonly DrawnObject[];
  /** Of several states that a report could tell of as well, it tells of one with the least cost; all cost the same without it. */
  cost?(state: object): number;
  /** Whether all bodies and properties are sure to be functions of the state, as those of programs in `.ado` are: then nobody looks. */
  readonly isPure?: boolean;
  /** Gives an account of a complete run by how often its steps told what; see {@link Action.tells}. */
  account?(told: { readonly [what: string]: number }): Account;
}

/** The parts of a system besides its state, made with words that know the state's type. */
export type Parts<D> = Omit<System<D>, "state">;

/** The words in which actions and properties of states with draft `D` are written. */
export interface Vocabulary<D> {
  /** An action: `action({ at: acceptor, message: received(sent, "prepare") }, (s, { at, message }) => { … })`. */
  action<const P extends Parameters>(
    parameters: P,
    body: Body<D, P>,
    options?: FairnessOptions<P>,
  ): Action<D, Arguments<P>>;
  /** A fault, by default at most once in a run. */
  fault<const P extends Parameters>(
    parameters: P,
    body: Body<D, P>,
    options?: { budget?: number },
  ): Fault<D, Arguments<P>>;
  /**
   * A property of all states. Say that it is stable if a violation lasts whatever follows: two different values that were
   * chosen stay chosen. Then partial-order reduction need not keep the order of the steps that it depends on.
   */
  always(test: (state: D) => Answer, options?: { isStable?: boolean }): Always<D>;
  /** A property of `parts` independent parts, which the test is told by number from 0. */
  alwaysEach(
    parts: number,
    test: (state: D, part: number) => Answer,
    options?: { isStable?: boolean },
  ): Always<D>;
  /** A property of the states that nothing but faults can change: `atEnd(() => false)` allows no deadlock at all. */
  atEnd(test: (state: D) => Answer): AtEnd<D>;
  sometimes(test: (state: D) => boolean): Sometimes<D>;
  step(test: (before: D, after: D) => Answer): Step<D>;
  /** Every fair run comes to a state that passes. */
  eventually(test: (state: D) => Answer): Eventually<D>;
  /** In every fair run, whenever `from` holds, the test holds then or later: every request is answered. */
  leadsTo(from: (state: D) => Answer, test: (state: D) => Answer): LeadsTo<D>;
  /** Every fair run comes to states that pass again and again. */
  infinitelyOften(test: (state: D) => Answer): InfinitelyOften<D>;
  /** Every fair run comes to a point from which on all states pass. */
  stable(test: (state: D) => Answer): Stable<D>;
  /**
   * A parameter that ranges over part of a domain: those values that pass a test, which only looks at the state. A guard
   * on one parameter alone is quicker here than in the body, which runs for every choice of the others too.
   */
  where<P extends Parameters[string]>(
    domain: P,
    test: (state: D, value: ValueIn<P>) => boolean,
  ): Domain<ValueIn<P>>;
  /** A parameter that ranges over what a function makes of the state; it only looks. */
  chosen<V>(choose: (state: D) => readonly V[], print?: (value: V) => string): Domain<V>;
  refines<A>(specification: Specification<A>, view: (state: D) => A): Refines<D, A>;
}

type Body<D, P> = (state: D, choice: Arguments<P>) => boolean | undefined | void;

const vocabulary: Vocabulary<unknown> = {
  action(parameters, body, { fair, per, ...others } = {}) {
    if ("budget" in others) throw new TypeError("an action has no budget: one that has is a fault(…)");
    requireNone(others, "an action", "fair and per");
    return { parameters, body, ...(fair && { fair }), ...(per && { per }) };
  },
  fault(parameters, body, { budget = 1, ...others } = {}) {
    requireNone(others, "a fault", "budget");
    return { parameters, body, budget };
  },
  // A test of one's own may take more than the state, each with a default that nothing is to replace.
  always: (test, options) => vocabulary.alwaysEach(1, (state) => test(state), options),
  alwaysEach(parts, test, { isStable = false, ...others } = {}) {
    requireNone(others, "a property", "isStable");
    return { kind: "always", parts, isStable, test };
  },
  atEnd: (test) => ({ kind: "atEnd", test }),
  sometimes: (test) => ({ kind: "sometimes", test }),
  step: (test) => ({ kind: "step", test }),
  eventually: (test) => ({ kind: "eventually", test }),
  leadsTo: (from, test) => ({ kind: "leadsTo", from, test }),
  infinitelyOften: (test) => ({ kind: "infinitelyOften", test }),
  stable: (test) => ({ kind: "stable", test }),
  where: (domain, test) => new Where(asDomain(domain), test as never) as never,
  chosen: (choose, print = show) => new Chosen(choose, print),
  refines: (specification, view) => ({ kind: "refines", specification, view }),
};

function requireNone(others: object, what: string, option: string): void {
  const [stray] = Object.keys(others);
  if (stray !== undefined) throw new TypeError(`${stray} is no option of ${what}, which has ${option}`);
}

/** A system: its state's fields, then a function from the vocabulary to everything that speaks of that state. */
export function system<const F extends Fields, A = Parts<State<F>>["actions"], L = unknown>(
  fields: F,
  parts: (words: Vocabulary<State<F>>) => Parts<State<F>> & { readonly actions: A; readonly faults?: L },
): System<State<F>, ChoicesOf<A & L>> {
  const made: Parts<State<F>> | undefined = parts(vocabulary as Vocabulary<State<F>>);
  if (typeof made !== "object")
    throw new TypeError("system(state, …) takes a function that returns the actions and properties");
  return { state: new RecordPlace(fields), ...made };
}

/**
 * The values of parameters by the names of actions: `{ grant: { to: number } }`. Actions, systems and models carry such types for what is written
 * about their steps elsewhere. Nothing in them is of that type, so one can stand where another is expected whose parameters differ.
 */
type ChoicesOf<Actions> = {
  readonly [A in keyof Actions]-?: NonNullable<Actions[A]> extends
    | Action<infer _, infer C>
    | Fault<infer _, infer C>
    ? Plain<C>
    : never;
};

/**
 * A type written out. What is inferred for a model stands in its declaration, where types of this package cannot be named, nor those
 * of the function that builds a system. A type can be part of itself, so this goes down some levels only.
 */
type Plain<V, Levels extends number = 5> = 0 extends Levels | (1 & V)
  ? unknown
  : V extends string
    ? `${V}`
    : V extends number
      ? number
      : V extends boolean | null | undefined
        ? V
        : { readonly [K in keyof V]: Plain<V[K], [0, 0, 1, 2, 3, 4][Levels]> };

/** A whole number that a model can be built with: `--bound name=number`, from `min` to `max`. */
export interface Bound {
  readonly default: number;
  readonly min: number;
  readonly max: number;
  readonly about: string;
  /** What random runs take in place of the default: they can go where no search comes to an end. */
  readonly simulated?: number;
  /** What gives the number, and where, if no run can choose another: ``theorem `counts`, counter.ado:12:9``. */
  readonly givenBy?: string;
  /**
   * Whether runs can use it up, as they do ballots or times, so that one which stops then says nothing. Where it is not said, that is
   * so if a larger one changes neither the first state nor the nodes.
   */
  readonly runsOut?: boolean;
}

/** A family of systems, one for each choice of bounds. */
export interface Model<B extends string = string, Choices = unknown> {
  readonly name: string;
  /** What it models, in one line. */
  readonly about: string;
  /** What a run that holds supports, in one sentence. */
  readonly theorem?: string;
  /** What a run is to come to, where that is not that everything holds: a counterexample is there to be found. */
  readonly expected?: "violated";
  /** What a run that holds is to a composed theorem: a program's promise on the ADO, or a protocol's refinement of it. */
  readonly composes?: "program" | "protocol";
  /** Why nothing in its states is interchangeable, where that needs to be said. */
  readonly asymmetry?: string | undefined;
  /** The same with all steps, where it leaves out some that nobody can tell: what was stored before it did may have them. */
  readonly whole?: () => Model;
  readonly bounds: { readonly [K in B]: Bound };
  /** `budgets` are those of faults that a run has instead of the system's own.  @throws BoundsError where the bounds make no sense together. */
  system(
    bounds: { readonly [K in B]: number },
    budgets?: { readonly [fault: string]: number },
    // biome-ignore lint/suspicious/noExplicitAny: systems of all states are kept alike; their types meet inside system()
  ): System<any, Choices>;
}

/** Gives a model its type. */
export const model = <const B extends string, Choices = unknown>(
  parts: Model<B, Choices>,
): Model<B, Choices> => parts;

/** Bounds that a model cannot have; the message says which and what would do. */
export class BoundsError extends RangeError {
  override readonly name = "BoundsError";
}
