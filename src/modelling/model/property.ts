/** The kinds of property: of states, terminal states, steps, abstractions and whole runs. */

import { valueKindInWords } from "../schema/drafts/errors.ts";
import type { AnySchemaType } from "../schema/drafts/type.ts";
import { toPlainJsonValue } from "../schema/plain/json.ts";
import { isSameJsonValue } from "../schema/plain/same.ts";

/** `true` if the test passes; otherwise an error message, or just `false`. */
export type Answer = boolean | string;

/**
 * An invariant: each part must pass the test in every reachable state. Independent parts (one per node, say) are faster
 * to check, because a part is re-evaluated only when the bits that it reads have changed.
 */
export interface Always<D> {
  readonly kind: "always";
  readonly parts: number;
  /** Whether a violation lasts: no step leads from a state that fails the test to one that passes. */
  readonly isStable: boolean;
  test(state: D, part: number): Answer;
}

const costly = new WeakSet<object>();

/** Marks an invariant whose test may take seconds to fail, so that a search lets it fail as seldom as it can. */
export function markInvariantCostly<P extends object>(property: P): P {
  costly.add(property);
  return property;
}

export const isCostlyInvariant = (property: object): boolean => costly.has(property);

/** Holds if the test passes in every reachable terminal state: one that no action, faults aside, can change. */
export interface TerminalStateProperty<D> {
  readonly kind: "atEnd";
  test(state: D): Answer;
}

/** Holds if the test passes in some reachable state, the witness. A complete run without a witness is vacuous. */
export interface Sometimes<D> {
  readonly kind: "sometimes";
  test(state: D): boolean;
}

/** Holds if the test passes for every step, including steps that change nothing. */
export interface EveryStepProperty<D> {
  readonly kind: "step";
  test(before: D, after: D): Answer;
}

/** A specification's verdict on an abstract step: the events that explain it, or why none do. */
export type Explanation = { readonly events: readonly string[] } | { readonly why: string };

/** The allowed behaviour at the abstract level. `A` is the view of a concrete state. */
export interface Specification<A> {
  /** Checks the view of a first state. Returns an error message, or `undefined`. */
  initial(view: A): string | undefined;
  /** Checks every view, regardless of the step that led to it. */
  invariant?(view: A): string | undefined;
  /** Called only for steps that change the view. Another order of its fields is no change. */
  explain(before: A, after: A): Explanation;
  /** Events that a run must show, or it is vacuous. */
  readonly events: readonly string[];
  /** The events to report with a trace to their first occurrence. */
  readonly witnesses?: readonly string[];
  /** Actions whose every step is an event though the view does not change: `{ electionTimesOut: "PullFail" }`. */
  readonly outcomes?: { readonly [action: string]: string };
  /** A view as lines, for traces. */
  print(view: A): readonly string[];
  /** A view as a tree, for drawings, where it is one. */
  tree?(view: A): AdoCacheTree;
}

/** The caches of an abstract object: what was elected and invoked, on branches from the empty log. */
export interface AdoCacheTree {
  /** The latest election last, the methods of each after it in order. */
  readonly caches: readonly AdoCacheDrawing[];
  /** The committed methods in order, as printed. */
  readonly log: readonly string[];
  /** What clients were told, as printed. */
  readonly answers: readonly string[];
}

/** One of several abstract objects in a state, prepared for drawing. */
export interface AdoObjectDrawing {
  readonly name: string;
  /** Who owns its latest round, if anybody does. */
  readonly owner: string | null;
  /** The uncommitted caches. The log may be summarized by its resulting state. */
  readonly tree: AdoCacheTree;
}

export interface AdoCacheDrawing {
  readonly id: string;
  /** The id of the parent cache, which may be missing from the tree; `null` for the empty log. */
  readonly parent: string | null;
  /** An election opens a round, whose owner invokes methods. */
  readonly kind: "election" | "method";
  readonly round: number;
  /** The owner of the round. */
  readonly owner: string;
  /** The printed method. For an election it is empty, or the round's name if the round has no number. */
  readonly label: string;
  readonly isCommitted: boolean;
}

/** Whether a test passed. @throws TypeError if its result is not an {@link Answer} */
export function isPassingPropertyResult(answer: unknown): boolean {
  if (typeof answer === "boolean") return answer;
  if (typeof answer === "string") return false;
  throw new TypeError(
    `the test answered ${valueKindInWords(answer)}: a test answers true, false, or what is wrong`,
  );
}

/** Whether a state is a witness.  @throws TypeError if the test answers neither `true` nor `false` */
export function isWitness<D>({ test }: Sometimes<D>, state: D): boolean {
  const answer: unknown = test(state);
  if (typeof answer !== "boolean")
    throw new TypeError(
      `the test answered ${valueKindInWords(answer)}: the test of a witness answers true or false`,
    );
  return answer;
}

/** The explanation of a step that leaves the view unchanged. */
export const STUTTER_EXPLANATION = { events: [] } satisfies Explanation;

/** Asks a specification to explain a step. @throws TypeError if the result is not an {@link Explanation} */
export function explainAbstractStep<A>(specification: Specification<A>, before: A, after: A): Explanation {
  if (isSameJsonValue(before, after)) return STUTTER_EXPLANATION;
  const explanation: unknown = specification.explain(before, after);
  if (typeof explanation === "object" && explanation !== null) {
    const { events, why } = explanation as { readonly events?: unknown; readonly why?: unknown };
    const [stray] =
      Object.entries(explanation).find(([name, text]) => name !== "why" && typeof text === "string") ?? [];
    if (stray !== undefined && why === undefined && Array.isArray(events) && events.length === 0)
      throw new TypeError(
        `explain answered no events, and a text as ${stray}: write { why: … } to refuse the step`,
      );
    // A reason for refusing the step counts, even beside events.
    if (Array.isArray(events) && (typeof why !== "string" || why === "")) return { events };
    if (typeof why === "string") return { why };
  }
  throw new TypeError("explain answered neither events nor why");
}

/** Converts between an event and its qualified name, `property/event`. */
export const qualifiedEventName = (property: string, event: string): string => `${property}/${event}`;
export const unqualifiedEventName = (name: string): string => name.slice(name.lastIndexOf("/") + 1);

/**
 * Holds if every step, seen through `view`, is one that the specification explains, or changes nothing there. The view
 * must be a function of the state alone; it is computed once for all states that agree on what it reads.
 */
export interface Refines<D, A> {
  readonly kind: "refines";
  readonly specification: Specification<A>;
  view(state: D): A;
}

/**
 * Set by code that compares a node's log or a client's answer with a view. Nothing else ties a view to the data of its
 * model, so the search notes whether any of its properties has set it.
 */
export const abstractViewComparedFlag = { hasHappened: false };

/**
 * The view of a state as its specification gets it: plain data, in which sets and lists of the state are arrays.
 * @throws TypeError naming the part of the view that is no JSON value
 */
export function abstractViewAsJson<D, A>(property: Refines<D, A>, state: D): A {
  return toPlainJsonValue(property.view(state), "the view");
}

/** Holds if the test passes in some state of every fair run. */
export interface Eventually<D> {
  readonly kind: "eventually";
  test(state: D): Answer;
}

/** Holds if in every fair run each state that passes `from` is, or is followed by, one that passes the test. */
export interface LeadsTo<D> {
  readonly kind: "leadsTo";
  from(state: D): Answer;
  test(state: D): Answer;
}

/** Holds if the test passes infinitely often in every fair run. */
export interface InfinitelyOften<D> {
  readonly kind: "infinitelyOften";
  test(state: D): Answer;
}

/** Holds if, in every fair run, the test passes in all states from some point on. */
export interface EventuallyAlwaysProperty<D> {
  readonly kind: "stable";
  test(state: D): Answer;
}

/** A liveness property. Runs are infinite: a terminal state repeats forever. */
export type LivenessProperty<D> =
  Eventually<D> | LeadsTo<D> | InfinitelyOften<D> | EventuallyAlwaysProperty<D>;

/** Any property of a model with drafts `D`. The vocabulary of `system` builds them. */
export type Property<D> =
  | Always<D>
  | TerminalStateProperty<D>
  | Sometimes<D>
  | EveryStepProperty<D>
  // biome-ignore lint/suspicious/noExplicitAny: each property has a view of its own, which nobody else looks into
  | Refines<D, any>
  | LivenessProperty<D>;

/** A property that a state, or a step to it, can violate by itself. */
export type SafetyProperty<D> = Exclude<Property<D>, Sometimes<D> | LivenessProperty<D>>;

export function isLivenessProperty<D>(property: Property<D>): property is LivenessProperty<D> {
  return ["eventually", "leadsTo", "infinitelyOften", "stable"].includes(property.kind);
}

/** Whether it matters to a property which steps are not enabled. */
export const dependsOnEnabledness = <D>(property: Property<D>): boolean =>
  property.kind === "atEnd" || isLivenessProperty(property);

/** The names of a property's witnesses: the property itself, or its reported events as `property/event`. */
export function witnessNamesOf(name: string, property: Property<unknown>): string[] {
  if (property.kind === "sometimes") return [name];
  if (property.kind !== "refines") return [];
  return (property.specification.witnesses ?? []).map((event) => qualifiedEventName(name, event));
}

/** Named conjuncts, each a test like that of `always`. As methods, they keep systems of different states assignable. */
export type Invariant<D> = { readonly [conjunct: string]: { test(state: D): Answer }["test"] };

/** Named terms for inferred conjuncts. */
export type Hints<D> = {
  readonly [name: string]: {
    /** The types of its arguments after the state: nodes, ranges and names. */
    readonly of?: readonly AnySchemaType[];
    /** The type of its value; by default a flag. */
    readonly is?: AnySchemaType;
    // biome-ignore lint/suspicious/noExplicitAny: the types are values, in `of` and `is`
    value(state: D, ...given: any[]): any;
  };
};
