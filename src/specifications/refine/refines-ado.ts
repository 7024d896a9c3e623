/**
 * Refinement of the ADO: every step of a protocol must be a sequence of events that ADO-R allows, or a stutter. A model maps each of
 * its states to a view (`ado-view.ts`). The specification in this file derives the events of a step from the views before and after
 * it, and checks each against the guards of `../ado/ado-r.ts`. A model never names its pulls, invokes and pushes, so it cannot claim
 * one that its view does not show. A refused step gets a short reason, which `explain-violation.ts` later puts into sentences.
 *
 * A model or library without a view of its own reports the term, log and commit index of each node (`observation.ts`). `observer.ts`
 * derives the rounds from these and keeps them in the state (`observed.ts`), and `with-observer.ts` adds that observer to a model.
 * `with-history.ts` and `with-conjuncts.ts` extend a model for a proof.
 */

import { firstDefined } from "../../base/first-defined.ts";
import { setCompanionSpecification } from "../../modelling/model/companions.ts";
import {
  abstractViewComparedFlag,
  type Explanation,
  type Specification,
} from "../../modelling/model/property.ts";
import {
  ONE_OPTIONS_OBJECT_ADVICE,
  rejectMisspeltOptions,
  requireNoExtraArguments,
} from "../../modelling/schema/arguments.ts";
import { requireArity } from "../../modelling/schema/drafts/callbacks.ts";
import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import {
  type AdoR,
  type AdoROptions,
  adoEventsBetween,
  adoPositionText,
  adoRoundText,
  apply,
  best,
  branch,
  committedMethodsText,
  comparePositions,
  isPositionInAdoTree,
  type Method,
  type Position,
  persist,
  positionsFromRoot,
  refusal,
  whyAdoBranchIsBroken,
} from "../ado/ado-r.ts";
import { cacheTreeOfRounds } from "../ado/tree.ts";
import {
  type AdoView,
  type Answered,
  adoViewShapeProblem,
  commitIndexProblem,
  isAdoView,
  positionShapeProblem,
  roundsShapeProblem,
} from "./ado-view.ts";
import { KEEPS_COMMITS_PROPERTY, keepsCommitsSpecification } from "./keeps-commits.ts";

/** Requirements on a protocol beyond the guards of the ADO. */
export interface RefinesAdoOptions extends AdoROptions {
  /** The result that a client receives when the last of `methods` is committed. Without it, the results of answers are not checked. */
  readonly result?: (methods: readonly Method[]) => Method;
  /** Events that must occur besides `PullOk`, `InvokeOk` and `PushOk`. A trace to each is reported. */
  readonly events?: readonly string[];
  /** See {@link Specification.outcomes}. */
  readonly outcomes?: { readonly [action: string]: string };
  /** Whether the model has neither logs nor clients, so that a run need not warn that none was compared with the view. */
  readonly isAbstract?: boolean;
}

/**
 * ADO-R as a specification. It checks the guards on every step and the clients' answers in every state. Independently
 * of the guards, it checks that the committed log only grows. The events are `PullOk`, `InvokeOk` and `PushOk`. A pull
 * or push is also a `LatePull` or `LatePush` if a later round already exists. That is legal, but ADO-21 cannot follow
 * it step by step, because its owners are pre-empted permanently.
 */
export function adoSpecification(options: RefinesAdoOptions = {}, ...more: []): Specification<AdoView> {
  requireNoExtraArguments("adoSpecification(options)", more, ONE_OPTIONS_OBJECT_ADVICE);
  requireValidOptions(options);
  const specification: Specification<AdoView> = {
    initial(view) {
      if (!isAdoView(view)) return adoViewShapeProblem(view);
      const [round] = view.rounds;
      return round && `the first state has ${adoRoundText(round)} already`;
    },
    invariant: (view) =>
      adoViewShapeProblem(view) ??
      firstDefined(view.rounds, commitIndexProblem) ??
      firstDefined(view.answers, (answer) => wrongAnswer(view.rounds, answer, options)),
    explain(before, after) {
      // A trace or the explorer may go on from a view that was refused.
      const why =
        adoViewShapeProblem(after) ?? adoViewShapeProblem(before) ?? wrongCommittedLog(before.rounds);
      return why === undefined ? matchAdoStep(before.rounds, after.rounds, options) : { why };
    },
    events: [...EVENTS, ...(options.events ?? [])],
    witnesses: options.events ?? [],
    ...(options.outcomes ? { outcomes: options.outcomes } : {}),
    print: printView,
    tree: (view) =>
      isAdoView(view) ? cacheTreeOfRounds(view.rounds, view.answers.map(showAnswer)) : cacheTreeOfRounds([]),
  };
  setCompanionSpecification(specification, {
    name: KEEPS_COMMITS_PROPERTY,
    specification: keepsCommitsSpecification(specification),
  });
  adoSpecifications.set(specification, { options, made: { ...specification } });
  return specification;
}

/** The required events, and the optional ones. */
const EVENTS = ["PullOk", "InvokeOk", "PushOk"];
const LATE_EVENTS = ["LatePull", "LatePush"];

const adoSpecifications = new WeakMap<object, { options: RefinesAdoOptions; made: Specification<AdoView> }>();

/** The functions of a specification that decide what it allows. */
const RULES = ["initial", "invariant", "explain"] as const;

/**
 * The options with which {@link adoSpecification} created a specification; `undefined` for any other object, or if a rule was
 * replaced.
 */
export function adoOptionsOf(specification: object): RefinesAdoOptions | undefined {
  const known = adoSpecifications.get(specification);
  const isAsMade = RULES.every((rule) => Reflect.get(specification, rule) === known?.made[rule]);
  return isAsMade ? known?.options : undefined;
}

/**
 * Whether {@link adoSpecification} created a specification, and its rules are unchanged. No other one proves refinement of the ADO,
 * whatever its name.
 */
export const isAdoSpecification = (specification: object): boolean =>
  adoOptionsOf(specification) !== undefined;

/** The names of the events that lead from `before` to `after`, or why the ADO refuses the step. */
export function matchAdoStep(before: AdoR, after: AdoR, options: AdoROptions = {}): Explanation {
  const events = adoEventsBetween(before, after);
  if (typeof events === "string") return { why: events };
  const names: string[] = [];
  let rounds = before;
  for (const event of events) {
    const why = refusal(rounds, event, options);
    if (why !== undefined) return { why };
    const isLate = rounds.some(({ round }) => round > event.round);
    if (event.kind === "pull") names.push("PullOk", ...(isLate ? ["LatePull"] : []));
    if (event.kind === "invoke") names.push("InvokeOk");
    if (event.kind === "push") names.push("PushOk", ...(isLate ? ["LatePush"] : []));
    rounds = apply(rounds, event);
  }
  const broken = whyAdoBranchIsBroken(after, best(after));
  if (broken !== undefined) return { why: broken };
  const [was, is] = [persist(before), persist(after)];
  const isPrefix = isSameJsonValue(was, is.slice(0, was.length));
  if (!isPrefix)
    return { why: `the committed log ${JSON.stringify(was)} is no prefix of ${JSON.stringify(is)}` };
  return { events: names };
}

/** Why rounds have no committed log; `undefined` if they have one. */
const wrongCommittedLog = (rounds: AdoR): string | undefined =>
  firstDefined(rounds, commitIndexProblem) ?? whyAdoBranchIsBroken(rounds, best(rounds));

/** Why a client's answer is false: its position is not committed, or its result is not that of the log. `undefined` if it is true. */
function wrongAnswer(rounds: AdoR, { at, result }: Answered, options: RefinesAdoOptions): string | undefined {
  // The search warns if no property has compared the view with the data of the model.
  abstractViewComparedFlag.hasHappened = true;
  const broken = whyAdoBranchIsBroken(rounds, best(rounds)) ?? whyAdoBranchIsBroken(rounds, at);
  if (broken !== undefined) return broken;
  const isOnBranch = positionsFromRoot(rounds, best(rounds)).some(
    (position) => comparePositions(position, at) === 0,
  );
  // An owner may push the log that it adopted, even without a method of its own on the branch.
  const isInherited =
    at.index === 0 && rounds.some(({ round, committed }) => round === at.round && committed >= 0);
  if (!isOnBranch && !isInherited)
    return `a client was told that ${adoPositionText(at)} is committed, and it is not`;
  if (result === undefined || options.result === undefined) return undefined;
  const expected = options.result(branch(rounds, at));
  if (isSameJsonValue(expected, result)) return undefined;
  return `the client of ${adoPositionText(at)} was told ${JSON.stringify(result)} instead of ${JSON.stringify(expected)}`;
}

/** A log that the concrete state holds somewhere, with the position it claims to be. */
export interface HeldLog {
  /** Who holds it, for messages. */
  readonly where: string;
  readonly at: Position;
  readonly content: unknown;
}

/** Log matching: a held log must equal the replay of the branch up to its position. Returns `true` or an error message. */
export function matchesBranch(
  rounds: AdoR,
  { where, at, content }: HeldLog,
  replay: (methods: readonly Method[]) => unknown,
): true | string {
  abstractViewComparedFlag.hasHappened = true;
  let methods: Method[];
  try {
    if (!isPositionInAdoTree(rounds, at))
      return `${where} holds position ${adoPositionText(at)}, which is not in the tree`;
    methods = branch(rounds, at);
  } catch (error) {
    // This runs for most states of a search, so its arguments are examined only when they fail.
    const why =
      roundsShapeProblem(rounds) ??
      positionShapeProblem(at, `position of ${where}`) ??
      whyAdoBranchIsBroken(rounds, at);
    if (why === undefined) throw error;
    return why;
  }
  const expected = replay(methods);
  if (isSameJsonValue(content, expected)) return true;
  return `${where} holds ${JSON.stringify(content)} at ${adoPositionText(at)}, where the branch says ${JSON.stringify(expected)}`;
}

/** @throws TypeError for an option that is misspelt or has a wrong value */
function requireValidOptions(options: RefinesAdoOptions): void {
  rejectMisspeltOptions("adoSpecification", options, [
    "leastPush",
    "result",
    "events",
    "outcomes",
    "isAbstract",
  ]);
  requireArity(options.result, 1, "result", "the methods", "result");
  const leastPush: unknown = options.leastPush ?? 0;
  if (Object(leastPush) === leastPush || Number.isNaN(Number(leastPush)))
    throw new TypeError("leastPush is no number: write 0 or 1");
  const known = [...EVENTS, ...LATE_EVENTS, ...Object.values(options.outcomes ?? {})];
  const stray = options.events?.find((event) => !known.includes(event));
  if (stray !== undefined)
    throw new TypeError(`${stray} is no event of the ADO, which are ${known.join(", ")}`);
}

function printView(view: AdoView): string[] {
  const why = adoViewShapeProblem(view);
  if (why !== undefined) return [why];
  const { rounds, answers } = view;
  const told = answers.map(showAnswer);
  return [
    ...rounds.map(adoRoundText),
    `committed: [${committedMethodsText(rounds).join(", ")}]`,
    ...(told.length > 0 ? [`answered OK: ${told.join(", ")}`] : []),
  ];
}

/** `(1,2) = "x"` */
function showAnswer({ at, result }: Answered): string {
  return adoPositionText(at) + (result === undefined ? "" : ` = ${JSON.stringify(result)}`);
}
