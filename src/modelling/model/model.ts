/**
 * `model` says what a model is and what it means. This file defines models: a model maps bounds to a system, which has a state schema,
 * actions, faults with budgets, and properties. `instance.ts` fixes the bounds and budgets, and lays out the state. `plain.ts` takes the
 * steps of that *instance* on plain data, and `violation.ts` judges them. These two are the reference with which a search must agree.
 *
 * `vocabulary.ts` has the functions with which an author builds a system.
 *
 * Every verdict assumes that actions and properties depend only on the state and their parameters. `audit/` looks for code that does not.
 */

import { ONE_OPTIONS_OBJECT_ADVICE, requireNoExtraArguments } from "../schema/arguments.ts";
import type { Domain } from "../schema/domain.ts";
import type { AnySchemaType, ValueOf } from "../schema/drafts/type.ts";
import type { RecordDraft } from "../schema/schema.ts";
import type { MutableRecordType } from "../schema/types/record.ts";
import type {
  AdoObjectDrawing,
  Always,
  Answer,
  Eventually,
  EventuallyAlwaysProperty,
  EveryStepProperty,
  Hints,
  InfinitelyOften,
  Invariant,
  LeadsTo,
  Property,
  Refines,
  Sometimes,
  Specification,
  TerminalStateProperty,
} from "./property.ts";

/** The draft that actions and properties of a state with fields `F` see. */
export type State<F> = RecordDraft<F>;

/** A parameter ranges over the values of a type, or over the current elements of a network or set. */
export type Parameters = { readonly [name: string]: Domain<unknown> | AnySchemaType };
type ValueIn<P> = P extends Domain<infer V> ? V : ValueOf<P>;
type Arguments<P> = { readonly [K in keyof P]: ValueIn<P[K]> };

/**
 * A guarded command. The body runs for every choice of parameters. It returns `false` if the action is not enabled, and
 * otherwise changes the draft. It must depend only on the state and its parameters, and must not write before returning
 * `false`.
 */
export interface Action<D, _Choice = unknown> {
  readonly parameters: Parameters;
  body(state: D, choice: never): boolean | undefined | void;
  /** Whether a complete run may lack this action without being vacuous. */
  readonly mayBeAbsent?: boolean;
  /** Its fairness. Without fairness, a run may postpone the action forever. */
  readonly fair?: Fairness;
  /** Fairness applies separately to each value of these parameters. By default, any step of the action satisfies it. */
  readonly per?: readonly string[];
  /** Returns notes on a step, which the run counts. Called with the step's choice, right after the body. */
  tells?(choice: never): readonly string[];
}

/** A model's summary of a complete run, beyond its properties. */
export interface ModelRunRemarks {
  /** Reasons why the run is vacuous. */
  readonly vacuous: readonly string[];
  /** Notes that accompany the verdict. */
  readonly remarks: readonly string[];
  /** The bounds that were used up: with larger ones there may be more to see. */
  readonly usedUp?: readonly string[];
  /** Fields that the claim reads but no step changed, so the run did not test them. */
  readonly unchanged?: readonly string[];
}

/**
 * A fair action happens infinitely often if it is eventually always enabled (`weak`), or if it is enabled infinitely
 * often (`strong`). It counts as enabled if one of its steps changes the state.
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

/** A system at given bounds. The order of its actions matters: steps are ordered by action, then by choice. */
export interface System<D, _Choices = unknown> {
  readonly state: MutableRecordType<object, D>;
  /** Creates one first state per choice of its parameters. By default, each field starts at its initial value. */
  readonly init?: Action<D>;
  readonly actions: { readonly [name: string]: Action<D> };
  readonly faults?: { readonly [name: string]: Fault<D> };
  readonly properties?: { readonly [name: string]: Property<D> };
  /** Properties that are checked only when they are asked for by name. */
  readonly extraProperties?: { readonly [name: string]: Property<D> };
  /**
   * The conjuncts of an inductive invariant, for `muchado prove`: tests that all reachable states pass. A search checks one
   * only if it is asked for by name.
   */
  readonly invariant?: Invariant<D>;
  /** Terms that `muchado prove --infer` may use in its conjuncts, besides those that it finds. */
  readonly hints?: Hints<D>;
  /**
   * For a conjunct, a property, an action or one obligation, what its proof needs: `"voted"` before a step, `"voted'"` after it. The solver
   * gets only those, which keeps large proofs quick.
   */
  readonly restsOn?: { readonly [claim: string]: readonly string[] };
  /** When a field or message is dead, for `--reduce dead`, by its path: `"nodes[*].votes"`. The search proves each claim. */
  readonly dead?: { readonly [path: string]: DeadValuePredicate<D> };
  /** The abstract objects in a state, for drawings, where it has some. */
  objects?(state: D): readonly AdoObjectDrawing[];
  /** Breaks ties between states for a report: the least cost wins. By default, all states cost the same. */
  cost?(state: object): number;
  /** Declares that all bodies and properties depend only on the state, as in `.ado` programs. This skips the checks. */
  readonly isPure?: boolean;
  /** Doubts about the model that do not stop a run. Every report of a run shows them. */
  readonly warnings?: readonly string[];
  /** Says which bounds are too small for what the system is meant to do. A run that holds shows these as warnings. */
  shortfalls?(): readonly string[];
  /** Summarizes a complete run from the counts of its notes; see {@link Action.tells}. */
  account?(told: { readonly [what: string]: number }): ModelRunRemarks;
  /** @internal Set if Muchado has generated the system. `generated-parts.ts` declares the other parts. */
  readonly generated?: { readonly faultNames?: readonly string[] | undefined };
}

/**
 * Whether nothing will read a value before it is overwritten. After the state it gets one index for each `[*]` of the
 * path, and then the message, if the path names a set of messages.
 */
export type DeadValuePredicate<D> = {
  // A method, so that systems of different states stay assignable, as they are with actions and properties.
  // biome-ignore lint/suspicious/noExplicitAny: what follows the state depends on the path, which is only a text
  test(state: D, ...place: any[]): boolean;
}["test"];

/** The parts of a system other than its state, built with the typed vocabulary. */
export type Parts<D> = Omit<System<D>, "state">;

/** The builders for actions and properties over states with draft `D`. */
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
   * An invariant. Set `isStable` if a violation is permanent, as when two different values have been chosen.
   * Partial-order reduction then need not preserve the order of the steps that the invariant depends on.
   */
  always(test: (state: D) => Answer, options?: { isStable?: boolean }): Always<D>;
  /** An invariant with `parts` independent parts. The test receives the part's number, from 0. */
  alwaysEach(
    parts: number,
    test: (state: D, part: number) => Answer,
    options?: { isStable?: boolean },
  ): Always<D>;
  /** A property of the states that nothing but faults can change: `atEnd(() => false)` allows no deadlock at all. */
  atEnd(test: (state: D) => Answer): TerminalStateProperty<D>;
  sometimes(test: (state: D) => boolean): Sometimes<D>;
  step(test: (before: D, after: D) => Answer): EveryStepProperty<D>;
  /** Every fair run reaches a state that passes the test. */
  eventually(test: (state: D) => Answer): Eventually<D>;
  /** In every fair run, whenever `from` holds, the test holds then or later: every request is answered. */
  leadsTo(from: (state: D) => Answer, test: (state: D) => Answer): LeadsTo<D>;
  /** In every fair run, the test holds infinitely often. */
  infinitelyOften(test: (state: D) => Answer): InfinitelyOften<D>;
  /** In every fair run, the test eventually holds forever. */
  stable(test: (state: D) => Answer): EventuallyAlwaysProperty<D>;
  /**
   * A parameter over the values of a domain that pass a read-only test. A guard on a single parameter is faster here
   * than in the body, which also runs for every choice of the other parameters.
   */
  where<P extends Parameters[string]>(
    domain: P,
    test: (state: D, value: ValueIn<P>) => boolean,
  ): Domain<ValueIn<P>>;
  /** A parameter over the values that a read-only function computes from the state. */
  chosen<V>(choose: (state: D) => readonly V[], print?: (value: V) => string): Domain<V>;
  refines<A>(specification: Specification<A>, view: (state: D) => A): Refines<D, A>;
}

type Body<D, P> = (state: D, choice: Arguments<P>) => boolean | undefined | void;

/** An integer parameter of a model, from `min` to `max`: `--bound name=number`. */
export interface Bound {
  readonly default: number;
  readonly min: number;
  readonly max: number;
  readonly about: string;
  /** The default for random runs, which can handle bounds too large to search. */
  readonly simulated?: number;
  /** The declaration that fixes the value, if a run cannot change it: ``theorem `counts`, counter.ado:12:9``. */
  readonly givenBy?: string;
  /**
   * Whether a run can use it up, like ballots or times, so that stopping there is no liveness violation. By default
   * this is true if a larger value changes neither the first state nor the nodes.
   */
  readonly runsOut?: boolean;
  /**
   * Whether `muchado prove` covers all its values from `min` on. By default it does if the types of the state or of a parameter
   * grow with it, or if `system` throws for some of its values. Any other bound selects a variant, and stays fixed.
   */
  readonly isFree?: boolean;
  /** Whether it switches on a feature. If its default is 0, reports and stored files leave it out until a run raises it. */
  readonly isOptional?: boolean;
  /** Whether it only leaves out runs: none at 0, and from 1 on the fewer, the larger it is. A sweep tries it where a search is costly. */
  readonly isRestriction?: boolean;
  /** Whether it only cuts off runs that are too long. Sweeps and mutants raise it only if the `account` of a run lists it as `usedUp`. */
  readonly isCutOff?: boolean;
}

/** A family of systems, one for each choice of bounds. */
export interface Model<B extends string = string, Choices = unknown> {
  readonly name: string;
  /** What it models, in one line. */
  readonly about: string;
  /** The claim that a successful check supports, in one sentence. */
  readonly theorem?: string;
  /** Set this if a check is expected to find a counterexample. */
  readonly expected?: "violated";
  /** The model's role in a composed theorem: a program on the ADO, or a protocol that refines the ADO. */
  readonly composes?: "program" | "protocol";
  /** Explains why nothing in its states is interchangeable. */
  readonly asymmetry?: string | undefined;
  /** The full model, if this one omits unobservable steps. Files from earlier versions may contain those steps. */
  readonly whole?: () => Model;
  /** The model as earlier versions had it, if it had fewer states at some bounds. Their checkpoints and certificates are of that. */
  readonly former?: () => Model;
  readonly bounds: { readonly [K in B]: Bound };
  /** The names of bounds that a run may set, and without which it covers any value. */
  readonly unbounded?: readonly string[];
  /**
   * The model that a run with these bounds and budgets checks in place of this one, if any. A theorem of a program is
   * compiled again for other numbers than those that it states.  @throws BoundsError
   */
  at?(
    bounds: { readonly [name: string]: number },
    budgets: { readonly [fault: string]: number },
  ): Model | undefined;
  /** Builds foreign code that its systems run. Unlike `system`, it may take long.  @throws Error that says what is missing */
  prepare?(bounds?: { readonly [name: string]: number }): void;
  /** `budgets` holds the run's overrides of fault budgets. @throws BoundsError if the bounds are inconsistent. */
  system(
    bounds: { readonly [K in B]: number },
    budgets?: { readonly [fault: string]: number },
    // biome-ignore lint/suspicious/noExplicitAny: systems of all states are kept alike; their types meet inside system()
  ): System<any, Choices>;
}

/** Declares a model. Returns its argument, and infers its type. */
export const model = <const B extends string, Choices = unknown>(
  parts: Model<B, Choices>,
  ...more: []
): Model<B, Choices> => {
  requireNoExtraArguments("model(parts)", more, ONE_OPTIONS_OBJECT_ADVICE);
  return parts;
};

/** Invalid bounds. The message names them and the allowed values. */
export class BoundsError extends RangeError {
  override readonly name = "BoundsError";
}
