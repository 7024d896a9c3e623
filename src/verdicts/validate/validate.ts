/**
 * Trace validation decides whether the log of a real system is a run of a model. A user's mapping (`mapping.ts`) translates each
 * event of the log into the steps that it may stand for.
 *
 * The log is read twice: `survey.ts` counts its events and finds the bounds, and `log.ts` then yields a stream of events for each
 * node. `search.ts` extends a run event by event with the steps of `known-steps.ts`; at a dead end it backtracks, and fills in steps
 * that the log does not show. `property-monitor.ts` evaluates safety properties along the run, and `refusals.ts` says why no event
 * can come next. A *place* is a state together with the part of the log that is explained there. A log counts as explained only if
 * one run of the model has all events that the mapping does not ignore.
 */

import { chunkedListsToArrays } from "../../base/long-list.ts";
import { auditTraceSteps } from "../../modelling/model/audit/audit.ts";
import { type Instance, instantiateBoundless } from "../../modelling/model/instance.ts";
import { BoundsError, type Model } from "../../modelling/model/model.ts";
import { ActionError, type PlainStep } from "../../modelling/model/plain.ts";
import {
  Interrupted,
  type Interruptible,
  runToCompletion,
} from "../../search/explore/paths/interruptible.ts";
import { requireValidLogMapping } from "./call-mapping.ts";
import { initialStatesForLog } from "./first-states.ts";
import { EventStepMatcher, modelStepsOf } from "./known-steps.ts";
import { defaultValidationLimits, type ValidationLimits } from "./limits.ts";
import { LogEventStreamsByNode, type MappedLogEvent } from "./log.ts";
import type { LoggedEvent } from "./mapping.ts";
import { type Mapping, MappingError, ModelBuildError } from "./mapping.ts";
import { dropOldMessages, type MessageSetUsage } from "./old-messages.ts";
import { type LoggedViolation, LogPropertyMonitor } from "./property-monitor.ts";
import { explainLogEventRefusals, type LogEventRefusal } from "./refusals.ts";
import { ancestorsOf, LogValidationSearch, recentSearchPath, type SearchNode } from "./search.ts";
import { surveyLog } from "./survey.ts";

/** The bounds, fault budgets and limits of `validate`. */
export interface ValidateOptions extends Partial<ValidationLimits> {
  /** Bounds of the model. They default to those that the mapping derives from the log, and then to the model's own. */
  readonly bounds?: { readonly [name: string]: number };
  /** How often each fault may occur; unlimited by default. */
  readonly faults?: { readonly [name: string]: number };
  /** The properties to evaluate; by default, the same as in a check. */
  readonly properties?: readonly string[];
  /** Called periodically with the number of explained events. */
  readonly onProgress?: (explained: number, events: number) => void;
  /** Called periodically during the first reading, with the number of events read. */
  readonly onRead?: (events: number) => void;
}

/** The result of validating a log against a model. */
export interface Validation {
  /** A run of the model has all events; no run within the limits has; or the search stopped before it could tell. */
  readonly verdict: "explained" | "not explained" | "inconclusive";
  /** The limit that made the verdict inconclusive. */
  readonly limit: "places" | "time" | "interrupted" | null;
  /** For `not explained`: whether the search tried every alternative, back to the first event. */
  readonly isExhaustive: boolean;
  /** For `not explained`: whether it tried every alternative for the last `back` events, but not for earlier ones. */
  readonly isCutByBack: boolean;
  /** The actions and faults that the search may fill in. */
  readonly unlogged: readonly string[];
  /** The nodes whose events were sorted by their vector clock, since their lines contradict it. */
  readonly sorted: readonly string[];
  /** Events that had to be explained. */
  readonly events: number;
  /** Events that the mapping ignores. */
  readonly others: number;
  /** The length of the longest prefix of the log that was explained. */
  readonly explained: number;
  /** Steps of the run that the log does not show. */
  readonly filled: number;
  /** The events that could come next at the end of the run, and why each is impossible. Empty if none was refused. */
  readonly refusals: readonly LogEventRefusal[];
  /** Properties of the model that the run violates, each with the first event after which it does. */
  readonly violations: readonly LoggedViolation[];
  /** At how many of the run's steps the properties were evaluated. */
  readonly asked: number;
  /** The run, or the end of it where it is long. */
  readonly run: RunExplainingLog;
  readonly instance: Instance;
  readonly limits: ValidationLimits;
}

export interface RunExplainingLog {
  /** How many steps before `first` were dropped. */
  readonly forgotten: number;
  readonly first: object;
  /** Whether the mapping took the first state from the log. */
  readonly isFirstLogged: boolean;
  readonly steps: readonly (PlainStep & { readonly event: MappedLogEvent | undefined })[];
}

/** Runs of logs with up to this many events are kept whole. */
const MAX_STEPS = 2000;
/** How many steps are kept of a longer run, whose states can each be as large as the log. */
const LAST_STEPS = 30;

/**
 * Looks for a run of `model` that has the events of `log`, which is read twice.
 * @throws MappingError for an invalid mapping or property name; BoundsError; ActionError if the model throws
 */
export function validate(
  model: Model,
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  options?: ValidateOptions,
): Validation {
  try {
    return runToCompletion(validateInterruptibly(model, log, mapping, options));
  } catch (error) {
    throw error instanceof ModelBuildError ? error.cause : error;
  }
}

/**
 * The interruptible form of {@link validate}. It first drops old messages, and starts over with all if that may have
 * mattered.  @throws UnbuiltModel too
 */
export function* validateInterruptibly(
  model: Model,
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  options: ValidateOptions = {},
): Interruptible<Validation> {
  const thinned = new Set<MessageSetUsage>();
  try {
    const validation = yield* followLog(model, log, mapping, { ...options, thinned });
    const { verdict, limit } = validation;
    const isSound = !isAnyLookedInto(thinned);
    if (limit === "time" || limit === "interrupted")
      return isSound ? validation : { ...validation, violations: [] };
    // A dropped message might have enabled the refused event, so only a success is final.
    if (thinned.size === 0 || (isSound && verdict === "explained")) return validation;
  } catch (error) {
    // The model may have thrown because a message that it sent was dropped.
    if (thinned.size === 0) throw error;
  }
  return yield* followLog(model, log, mapping, options);
}

/** Whether model code inspected a network from which messages were dropped, and so may have been misled. */
const isAnyLookedInto = (thinned: Iterable<MessageSetUsage> = []): boolean =>
  [...thinned].some(({ isLookedInto }) => isLookedInto);

/** Follows a log once. With `thinned`, drops old messages and records their networks there. */
function* followLog(
  model: Model,
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  options: ValidateOptions & { readonly thinned?: Set<MessageSetUsage> },
): Interruptible<Validation> {
  const { bounds, faults, properties, onProgress, onRead, thinned, ...given } = options;
  const limits = { ...defaultValidationLimits, ...given };
  requireValidLogMapping(mapping);
  const found = yield* surveyLog(log, mapping, onRead);
  const instance = buildInstance(() => instantiateBoundless(model, { ...found.bounds, ...bounds }, faults));
  const streams = new LogEventStreamsByNode(log, mapping, found);
  const known = new EventStepMatcher(instance, mapping.logged);
  const search = new LogValidationSearch(known, streams, limits);
  const isFirstLogged = mapping.first !== undefined;
  const monitor = new LogPropertyMonitor(instance, properties, { isFirstLogged });
  const cut = streams.names.map(() => 0);
  const starts = initialStatesForLog(instance, mapping, log).map((state): SearchNode => {
    return { cut, state, count: 0, filled: 0, step: undefined, event: undefined, before: undefined };
  });
  if (starts.length === 0) throw new MappingError(`${model.name} has no first state`);
  let place = starts[0]!;
  let isStuck = false;
  const end = (verdict: Validation["verdict"], limit: Validation["limit"] = null): Validation => ({
    verdict,
    limit,
    isExhaustive: false,
    isCutByBack: false,
    unlogged: known.unlogged,
    sorted: [...found.shuffled],
    events: found.events,
    others: found.others,
    explained: place.count,
    filled: place.filled,
    refusals: isStuck ? explainLogEventRefusals(instance, place.state, search.next(place)) : [],
    ...monitor.end(place),
    run: { ...runTo(instance, place, found.events > MAX_STEPS ? LAST_STEPS : Infinity), isFirstLogged },
    instance,
    limits,
  });
  let marked = place;
  try {
    while (place.count < found.events) {
      yield;
      const [next] = search.onwards(place);
      isStuck = next === undefined;
      const beyond = next ?? (yield* search.beyond(place, starts));
      if (isAnyLookedInto(thinned)) return end("inconclusive");
      if (beyond === "limit") return end("inconclusive", "places");
      if (typeof beyond === "string")
        return {
          ...end("not explained"),
          isExhaustive: beyond === "none",
          isCutByBack: beyond === "none near",
        };
      place = beyond;
      isStuck = false;
      monitor.look(place);
      if (place.count % PAUSE_EVENTS === 0) {
        onProgress?.(place.count, found.events);
        if (found.events > MAX_STEPS) forget(place, streams, limits.back);
      }
      if (found.events > MAX_STEPS && thinned !== undefined && place.count - marked.count >= OLD_EVENTS) {
        // Change the place itself: the monitor keys its findings by identity.
        (place as { state: object }).state = dropOldMessages(instance, place.state, marked.state, {
          thinned,
        });
        marked = { ...place, before: undefined };
      }
    }
  } catch (error) {
    if (error instanceof Interrupted) return end("inconclusive", error.limit);
    // The mapping's predicates run while parameters are chosen, so their errors arrive wrapped as the model's.
    if (error instanceof ActionError && error.cause instanceof MappingError) throw error.cause;
    throw error;
  }
  const explained = end("explained");
  auditLastSteps(instance, place);
  return explained;
}

function buildInstance(build: () => Instance): Instance {
  try {
    return build();
  } catch (cause) {
    throw cause instanceof BoundsError ? cause : new ModelBuildError("the model cannot be built", { cause });
  }
}

/** The steps of the model that led to a place. */
const stepsTo = ({ step, state }: SearchNode): readonly PlainStep[] =>
  modelStepsOf({ label: step!.label, after: state });

/** @throws ActionError if the audit finds a mistake in the model's code on the last steps to `place` */
function auditLastSteps(instance: Instance, place: SearchNode): void {
  const places: SearchNode[] = [];
  for (const at of ancestorsOf(place)) if (places.push(at) > LAST_STEPS) break;
  const [first, ...rest] = places.reverse();
  auditTraceSteps(instance, { first: first!.state, steps: rest.flatMap(stepsTo) }, []);
}

/** Messages may be dropped after this many events. */
const OLD_EVENTS = 2000;

/** How many events pass between progress reports, and between calls of {@link forget}. */
const PAUSE_EVENTS = 256;

/** Drops the places and events that backtracking can no longer reach. */
function forget(place: SearchNode, streams: LogEventStreamsByNode, back: number): void {
  const last = recentSearchPath(place, 2 * back).at(-1)!;
  if (last.before === undefined) return;
  (last as { before: SearchNode | undefined }).before = undefined;
  streams.forget(last.cut);
}

/**
 * The run to a place, at most `most` steps of it. A shortened run keeps only those older messages that its steps
 * receive.
 */
function runTo(instance: Instance, place: SearchNode, most: number): Omit<RunExplainingLog, "isFirstLogged"> {
  const places: SearchNode[] = [];
  for (const at of ancestorsOf(place)) if (places.push(at) > most) break;
  const [first, ...rest] = places.reverse() as [SearchNode, ...SearchNode[]];
  const forgotten = first.count + first.filled;
  const received = new Set(rest.flatMap(stepsTo).flatMap(({ label }) => Object.values(label.choice)));
  const known = new WeakMap<object, unknown>();
  const shownState = (state: object): object =>
    chunkedListsToArrays(
      forgotten === 0 ? state : dropOldMessages(instance, state, first.state, { needed: received }),
      known,
    );
  return {
    forgotten,
    first: shownState(first.state),
    steps: rest.flatMap((reached) =>
      stepsTo(reached).map(({ label, after }) => ({
        label,
        event: reached.event,
        // Computed on demand: most runs are never read, and states can be large.
        get after() {
          return shownState(after);
        },
      })),
    ),
  };
}
