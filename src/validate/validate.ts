/** Whether what a real system did is allowed by a model: its log as a run of the model. */

import { type Breakable, BrokenOff, finish } from "../explore/paths/breakable.ts";
import { auditPath } from "../model/audit/audit.ts";
import { type Instance, instantiatePlainly } from "../model/instance.ts";
import type { Model } from "../model/model.ts";
import { ActionError, initialStates, type PlainStep } from "../model/plain.ts";
import { withArrays } from "../schema/plain/long-list.ts";
import { requireMapping } from "./answers.ts";
import { KnownSteps, NO_STEP } from "./known-steps.ts";
import { defaultLimits, type SearchLimits } from "./limits.ts";
import { type LoggedEvent, type ModelEvent, Streams, survey } from "./log.ts";
import { type Mapping, MappingError } from "./mapping.ts";
import { type Network, withoutOld } from "./old-messages.ts";
import { type EventRefusal, refusalsOf } from "./refusals.ts";
import { changesBack, type Place, Search, wayBack } from "./search.ts";
import { type LoggedViolation, Watch } from "./watch.ts";

export interface ValidateOptions extends Partial<SearchLimits> {
  /** Bounds of the model; without them, those that the mapping takes from the log, and else the model's defaults. */
  readonly bounds?: { readonly [name: string]: number };
  /** How often each fault may occur: any number of times where it is not said. */
  readonly faults?: { readonly [name: string]: number };
  /** The properties that are looked at: those that a check has unless others are named. */
  readonly properties?: readonly string[];
  /** Told now and then how many events are explained. */
  readonly onProgress?: (explained: number, events: number) => void;
  /** Told now and then how many were read, before any is explained. */
  readonly onRead?: (events: number) => void;
}

/** What a log is to a model. */
export interface Validation {
  /** There is a run of the model with all events; there is none, within the limits; or it took too long to tell. */
  readonly verdict: "explained" | "not explained" | "inconclusive";
  /** What ended the search before it was known. */
  readonly limit: "places" | "time" | "interrupted" | null;
  /** Whether it is not explained, and all other ways through the last events were looked at, not only some. */
  readonly isExhaustive: boolean;
  /** Events that had to be explained. */
  readonly events: number;
  /** Events that are none of the model's. */
  readonly others: number;
  /** Events that are explained, the longest beginning that was found. */
  readonly explained: number;
  /** Steps of the run that the log does not show. */
  readonly filled: number;
  /** Where it ends: the events that could come next, and why none of them can. Empty where none was refused. */
  readonly refusals: readonly EventRefusal[];
  /** Properties of the model that the run violates, each with the first event after which it does. */
  readonly violations: readonly LoggedViolation[];
  /** How many of the run's steps the properties were asked about. */
  readonly asked: number;
  /** The run, or the end of it where it is long. */
  readonly run: LoggedRun;
  readonly instance: Instance;
  readonly limits: SearchLimits;
}

export interface LoggedRun {
  /** Steps before `first`, which are forgotten. */
  readonly forgotten: number;
  readonly first: object;
  readonly steps: readonly (PlainStep & { readonly event: ModelEvent | undefined })[];
}

/** Runs of logs with up to this many events are kept whole. */
const MOST_STEPS = 2000;
/** How many steps are kept of others: each has states as large as the log. */
const LAST_STEPS = 30;

/**
 * Looks for a run of `model` that has the events of `log`, which is read twice.
 * @throws MappingError where the mapping or the name of a property makes no sense; BoundsError; ActionError where the model throws
 */
export function validate(
  model: Model,
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  options?: ValidateOptions,
): Validation {
  return finish(validating(model, log, mapping, options));
}

/** Does what {@link validate} does. */
export function* validating(
  model: Model,
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  options: ValidateOptions = {},
): Breakable<Validation> {
  const thinned = new Set<Network>();
  try {
    const validation = yield* following(model, log, mapping, { ...options, thinned });
    const { verdict, limit } = validation;
    const isSound = !isAnyLookedInto(thinned);
    if (limit === "time" || limit === "interrupted")
      return isSound ? validation : { ...validation, violations: [] };
    // Whatever refused an event, a forgotten message may have opened a way to it.
    if (thinned.size === 0 || (isSound && verdict === "explained")) return validation;
  } catch (error) {
    // A model can rely on a message that it has sent.
    if (thinned.size === 0) throw error;
  }
  return yield* following(model, log, mapping, options);
}

/** Whether something may have been concluded from the absence of a message that was only forgotten. */
const isAnyLookedInto = (thinned: Iterable<Network> = []): boolean =>
  [...thinned].some(({ isLookedInto }) => isLookedInto);

/** Follows a log once. With `thinned`, old messages are forgotten, and their networks noted there. */
function* following(
  model: Model,
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  options: ValidateOptions & { readonly thinned?: Set<Network> },
): Breakable<Validation> {
  const { bounds, faults, properties, onProgress, onRead, thinned, ...given } = options;
  const limits = { ...defaultLimits, ...given };
  requireMapping(mapping);
  const found = yield* survey(log, mapping, onRead);
  const instance = instantiatePlainly(model, { ...found.bounds, ...bounds }, faults);
  const streams = new Streams(log, mapping, found);
  const search = new Search(new KnownSteps(instance, mapping.logged), streams, limits);
  const watch = new Watch(instance, properties);
  const cut = streams.names.map(() => 0);
  const starts = initialStates(instance).map((state): Place => {
    return { cut, state, count: 0, filled: 0, step: undefined, event: undefined, before: undefined };
  });
  if (starts.length === 0) throw new MappingError(`${model.name} has no first state`);
  let place = starts[0]!;
  let isStuck = false;
  const end = (verdict: Validation["verdict"], limit: Validation["limit"] = null): Validation => ({
    ...{
      verdict,
      limit,
      isExhaustive: false,
      events: found.events,
      others: found.others,
      explained: place.count,
      filled: place.filled,
    },
    refusals: isStuck ? refusalsOf(instance, place.state, search.next(place)) : [],
    ...{
      ...watch.end(place),
      run: runTo(instance, place, found.events > MOST_STEPS ? LAST_STEPS : Infinity),
      instance,
      limits,
    },
  });
  let marked = place;
  try {
    while (place.count < found.events) {
      yield;
      const [next] = search.onwards(place);
      isStuck = next === undefined;
      const beyond = next ?? (yield* search.beyond(place, starts));
      if (isAnyLookedInto(thinned)) return end("inconclusive");
      if (beyond === "none" || beyond === "none here")
        return { ...end("not explained"), isExhaustive: beyond === "none" };
      if (beyond === "limit") return end("inconclusive", "places");
      place = beyond;
      isStuck = false;
      watch.look(place);
      if (place.count % PAUSE_EVENTS === 0) {
        onProgress?.(place.count, found.events);
        if (found.events > MOST_STEPS) forget(place, streams, limits.back);
      }
      if (found.events > MOST_STEPS && thinned !== undefined && place.count - marked.count >= OLD_EVENTS) {
        // It stays the same place, by which the watch knows what it has found.
        (place as { state: object }).state = withoutOld(instance, place.state, marked.state, { thinned });
        marked = { ...place, before: undefined };
      }
    }
  } catch (error) {
    if (error instanceof BrokenOff) return end("inconclusive", error.limit);
    // Functions of the mapping are asked for values of parameters, as the model is.
    if (error instanceof ActionError && error.cause instanceof MappingError) throw error.cause;
    throw error;
  }
  const explained = end("explained");
  auditLastSteps(instance, place);
  return explained;
}

/** @throws ActionError for a mistake in the code of the last steps to a place */
function auditLastSteps(instance: Instance, place: Place): void {
  const places: Place[] = [];
  for (const at of wayBack(place)) if (places.push(at) > LAST_STEPS) break;
  const [first, ...rest] = places.reverse();
  auditPath(
    instance,
    { first: first!.state, steps: rest.map(({ step, state }) => ({ label: step!.label, after: state })) },
    [],
  );
}

/** Messages older than this can be forgotten, unless it turns out that one of them may be needed. */
const OLD_EVENTS = 2000;

/** How often progress is told, and what is long ago forgotten. */
const PAUSE_EVENTS = 256;

/** Forgets what lies further back than other ways are looked for. */
function forget(place: Place, streams: Streams, back: number): void {
  const last = changesBack(place, 2 * back).at(-1)!;
  if (last.before === undefined) return;
  (last as { before: Place | undefined }).before = undefined;
  streams.forget(last.cut);
}

/** The run to a place. What is told of its end only has the messages that are received there. */
function runTo(instance: Instance, place: Place, most: number): LoggedRun {
  const places: Place[] = [];
  for (const at of wayBack(place)) if (places.push(at) > most) break;
  const [first, ...rest] = places.reverse() as [Place, ...Place[]];
  const forgotten = first.count + first.filled;
  const received = new Set(rest.flatMap(({ step }) => Object.values(step!.label.choice)));
  const known = new WeakMap<object, unknown>();
  const told = (state: object): object =>
    withArrays(
      forgotten === 0 ? state : withoutOld(instance, state, first.state, { needed: received }),
      known,
    );
  return {
    forgotten,
    first: told(first.state),
    steps: rest
      .filter(({ step }) => step!.label !== NO_STEP)
      .map(({ step, state, event }) => ({
        ...{ label: step!.label, event },
        // Most runs are not looked at, and states can be large.
        get after() {
          return told(state);
        },
      })),
  };
}
