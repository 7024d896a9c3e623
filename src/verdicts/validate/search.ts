/**
 * Searches for a run of a model that has the events of a log. The search follows one order of the events. When no next
 * event is possible, it backtracks to try other orders, other matching steps, and steps that the log does not show
 * (*filled-in* steps).
 */

import { isSameState, type PlainStep, type StepLabel } from "../../modelling/model/plain.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { earliestItems } from "./earliest.ts";
import type { EventStepMatcher } from "./known-steps.ts";
import type { ValidationLimits } from "./limits.ts";
import type { LogEventStreamsByNode, MappedLogEvent } from "./log.ts";
import { type StateAtLogCut, VisitedLogCuts } from "./seen-places.ts";

/** A node of the search: a state, the part of the log that is explained there, and the path that led to it. */
export interface SearchNode extends StateAtLogCut {
  /** How many events are explained. */
  readonly count: number;
  /** How many steps were filled in on the whole path. */
  readonly filled: number;
  /** The step that led here, and the event that it explains. A filled-in step has no event. */
  readonly step: PlainStep | undefined;
  readonly event: MappedLogEvent | undefined;
  readonly before: SearchNode | undefined;
}

/** Yields a place and then its predecessors. */
export function* ancestorsOf(place: SearchNode): Generator<SearchNode> {
  for (let at: SearchNode | undefined = place; at !== undefined; at = at.before) yield at;
}

/** Limits backtracking over events that change nothing: this many events count as at least one change. */
const IDLE = 20;

/** The path back from a place, over `events` events that changed the state. */
export function recentSearchPath(place: SearchNode, events: number): SearchNode[] {
  const way: SearchNode[] = [];
  let changes = 0;
  for (const at of ancestorsOf(place)) {
    way.push(at);
    if (at.event !== undefined && at.state !== at.before?.state) changes++;
    if (changes > events || place.count - at.count > IDLE * events) break;
  }
  return way;
}

/** How many steps are filled in at a dead end before the wider searches begin. */
const FEW = 2;

/** Backtracking over at most this many events must be exhaustive, or the verdict is inconclusive. */
const SHORT = 20;

/**
 * Why the search cannot go on. `none`: no run exists within the limits. `none here`: this run cannot be extended, and
 * there were too many others to try. `none near`: none exists that differs only within `back` events.
 * `limit`: there were too many places to tell even that.
 */
type DeadEnd = "none" | "none near" | "none here" | "limit";

/** The goal and the limits of one local search. */
interface Region {
  /** The search succeeds when it explains more events than this. */
  readonly goal: number;
  /** The most steps to fill in, not counting those of `usual`. */
  readonly maxFilled: number;
  readonly places: number;
  /** Places reached by steps that were filled in earlier. The search repeats each such step at the same cut. */
  readonly usual: readonly SearchNode[];
  /** Whether to try omitting those steps too, which can be slow if there are many. */
  readonly isWithout?: boolean;
}

/** The places to go on from, one that reaches the goal, or that there are too many. */
type Expansion = SearchNode[] | SearchNode | "limit";

export class LogValidationSearch {
  readonly #known: EventStepMatcher;
  readonly #streams: LogEventStreamsByNode;
  readonly #limits: ValidationLimits;
  /** The messages of this state count as old: steps that receive them are filled in only as a last resort. */
  #older: object | undefined;
  /** The kinds of the steps that were filled in recently, latest first. */
  #usual: readonly string[] = [];

  constructor(known: EventStepMatcher, streams: LogEventStreamsByNode, limits: ValidationLimits) {
    this.#known = known;
    this.#streams = streams;
    this.#limits = limits;
  }

  /** The events that can come next, ordered by time and then by their position in the log. */
  next({ cut }: StateAtLogCut): MappedLogEvent[] {
    const heads = cut.flatMap((count, node) => this.#streams.at(node, count) ?? []);
    if (heads.length < 2) return heads;
    const { skew } = this.#limits;
    const first = earliestItems(heads, (a, b) => this.#streams.isBefore(a, b, skew));
    // If timestamps contradict vector clocks, trust the vector clocks.
    const ready = earliestItems(first, (a, b) => this.#streams.isCause(a, b));
    const timeOf = ({ time = 0 }: MappedLogEvent): number => time;
    return ready.sort((a, b) => timeOf(a) - timeOf(b) || a.number - b.number);
  }

  /** The places that the next events lead to. */
  *onwards(place: SearchNode): Generator<SearchNode> {
    for (const event of this.next(place)) {
      for (const step of this.#known.of(event, place.state)) yield this.#arrive(place, step, event);
    }
  }

  /**
   * Gets past a dead end: finds a place that explains more events than `stuck`. Cheap attempts come first. They fill in
   * up to `fill` steps at the dead end or one further back, or try other orders and choices of the recent events.
   */
  *beyond(stuck: SearchNode, starts: readonly SearchNode[]): Interruptible<SearchNode | DeadEnd> {
    const { fill, back, places } = this.#limits;
    const goal = stuck.count;
    const way = recentSearchPath(stuck, back);
    const base = way.at(-1)!;
    const isWhole = base.before === undefined && base.count === 0 && base.filled === 0;
    const usual = way.filter(isFilledIn);
    this.#usual = usual.map(({ step }) => kindOf(step!.label));
    // Most often, a single step is missing right here.
    this.#older = undefined;
    const near = yield* this.#from([stuck], { goal, maxFilled: Math.min(fill, 1), places, usual: [] });
    if (typeof near === "object") return near;
    this.#older = isWhole ? undefined : base.state;
    const detour = yield* this.#detour(way, Math.min(fill, 1));
    if (detour !== undefined) return detour;
    const few = yield* this.#from([stuck], { goal, maxFilled: Math.min(fill, FEW), places, usual: [] });
    if (typeof few === "object") return few;
    const longer = fill < FEW ? undefined : yield* this.#detour(way, FEW);
    if (longer !== undefined) return longer;
    const from = isWhole ? starts : [base];
    // Leaving out old messages saves nothing while there are few.
    if (base.count > SHORT && fill > 0) {
      const recent = yield* this.#widely(stuck, { from, usual, isShort: false });
      if (typeof recent === "object") return recent;
    }
    this.#older = undefined;
    const end = yield* this.#widely(stuck, { from, usual, isShort: Math.min(back, goal) <= SHORT });
    if (isWhole || typeof end === "object") return end;
    return (yield* this.#anew(stuck, starts)) ?? (end === "none" ? "none near" : end);
  }

  /** A last, brief try beyond `back`: other choices and orders on all of the path that is kept, with no new step filled in. */
  *#anew(stuck: SearchNode, starts: readonly SearchNode[]): Interruptible<SearchNode | undefined> {
    const way = [...ancestorsOf(stuck)];
    const first = way.at(-1)!;
    const usual = way.filter(isFilledIn);
    const region = { goal: stuck.count, maxFilled: 0, places: Math.ceil(this.#limits.places / 20), usual };
    const found = yield* this.#from(first.step === undefined ? starts : [first], region);
    return found === "limit" ? undefined : found;
  }

  /**
   * The searches that a negative verdict rests on: one step filled in anywhere, `fill` steps here, and `fill` steps
   * anywhere.
   */
  *#widely(
    stuck: SearchNode,
    { from, usual, isShort }: { from: readonly SearchNode[]; usual: readonly SearchNode[]; isShort: boolean },
  ): Interruptible<SearchNode | DeadEnd> {
    const { fill, places } = this.#limits;
    const goal = stuck.count;
    const far = yield* this.#from(from, { goal, maxFilled: Math.min(fill, 1), places, usual });
    if (typeof far === "object") return far;
    const more = yield* this.#from([stuck], { goal, maxFilled: fill, places, usual: [] });
    if (typeof more === "object") return more;
    // In a short log or a small model, every combination can be tried.
    const all = yield* this.#from(from, {
      goal,
      maxFilled: fill,
      places: isShort ? places : Math.ceil(places / 20),
      usual,
      isWithout: true,
    });
    if (typeof all === "object") return all;
    if (more === "limit" || far === "limit") return "limit";
    if (all === undefined) return "none";
    return isShort ? "limit" : "none here";
  }

  /**
   * Replays the path with one change: another choice, another event first, or up to `maxFilled` filled-in steps, each of
   * which enables the next. It tries the latest changes first, and skips those that could equally be made later.
   */
  *#detour(way: readonly SearchNode[], maxFilled: number): Interruptible<SearchNode | undefined> {
    const goal = way[0]!.count;
    const seen = new VisitedLogCuts();
    for (const [i, place] of way.entries()) {
      if (i === 0 || way[i - 1]!.state === place.state) continue;
      const rest = way.slice(0, i).reverse();
      for (const end of this.#detoursFrom(place, rest, maxFilled)) {
        if (end === undefined || !seen.add(end)) continue;
        for (const beyond of this.onwards(end)) if (beyond.count > goal) return beyond;
      }
      yield;
    }
    return undefined;
  }

  /** For each alternative first step from `place`, yields where the rest of the path then ends. */
  *#detoursFrom(
    place: SearchNode,
    rest: readonly SearchNode[],
    maxFilled: number,
  ): Generator<SearchNode | undefined> {
    const [taken, ...later] = rest as [SearchNode, ...SearchNode[]];
    if (taken.event === undefined) {
      // A filled-in step may have been another step, or none.
      yield this.#follow(place, later);
      for (const other of this.#hidden(place)) yield this.#follow(other, later);
    }
    for (const other of this.#others(place, taken, maxFilled)) yield this.#follow(other, rest);
  }

  /** The successors by steps that the log does not show, with recently used kinds of step first. */
  #hidden(place: SearchNode): SearchNode[] {
    const rank = ({ step }: SearchNode): number => {
      const at = this.#usual.indexOf(kindOf(step!.label));
      return at < 0 ? this.#usual.length : at;
    };
    const all: SearchNode[] = [];
    for (const step of this.#known.hidden(place.state, this.#older))
      if (!isSameState(step.after, place.state)) all.push(this.#arrive(place, step, undefined));
    return all
      .map((reached) => [rank(reached), reached] as const)
      .sort(([a], [b]) => a - b)
      .map(([, reached]) => reached);
  }

  /** The successors of `place` other than `taken`, except those whose steps commute with the step to `taken`. */
  *#others(place: SearchNode, taken: SearchNode, maxFilled: number): Generator<SearchNode> {
    const isOther = (other: SearchNode, ...labels: readonly StepLabel[]): boolean => {
      if (isSameState(other.state, taken.state)) return false;
      const later = labels.reduce<object | undefined>(
        (state, label) => state && this.#known.again(label, state),
        taken.state,
      );
      const sooner = later && this.#known.again(taken.step!.label, other.state);
      return sooner === undefined || !isSameState(later!, sooner);
    };
    for (const other of this.onwards(place)) if (isOther(other, other.step!.label)) yield other;
    if (maxFilled === 0) return;
    const possible = this.#hidden(place);
    for (const other of possible) if (isOther(other, other.step!.label)) yield other;
    if (maxFilled === 1) return;
    const isPossible = ({ step }: SearchNode): boolean =>
      possible.some((other) => isSameStep(other.step!.label, step!.label));
    for (const first of possible)
      for (const second of this.#hidden(first))
        if (!isPossible(second) && isOther(second, first.step!.label, second.step!.label)) yield second;
  }

  /** Replays a path from another place: all its events, and those of its filled-in steps that are still enabled. */
  #follow(from: SearchNode, rest: readonly SearchNode[]): SearchNode | undefined {
    let place = from;
    for (const { event, step, before } of rest) {
      const { label } = step!;
      if (event === undefined) {
        const after = this.#known.again(label, place.state);
        if (after !== undefined && !isSameState(after, place.state))
          place = this.#arrive(place, { label, after }, undefined);
      } else if (place.cut[event.node] === before!.cut[event.node]) {
        const ways = [...this.#known.of(event, place.state)];
        const next = ways.find((way) => hasSameJsonText(way.label.choice, label.choice)) ?? ways[0];
        if (next === undefined) return undefined;
        place = this.#arrive(place, next, event);
      }
    }
    return place;
  }

  /** Visits the places reachable from `from`, fewest filled-in steps first, until one explains more than `goal` events. */
  *#from(from: readonly SearchNode[], region: Region): Interruptible<SearchNode | "limit" | undefined> {
    const seen = new VisitedLogCuts();
    let level = from.filter((place) => seen.add(place));
    for (let filled = 0; ; filled++) {
      const followed = yield* this.#followEvents(level, region, seen);
      if (!Array.isArray(followed)) return followed;
      if (filled === region.maxFilled) return undefined;
      const next = yield* this.#fillIn(followed, region, seen);
      if (!Array.isArray(next)) return next;
      level = next;
    }
  }

  /** Adds to a level the places that events lead to, without filling in another step. */
  *#followEvents(level: SearchNode[], region: Region, seen: VisitedLogCuts): Interruptible<Expansion> {
    const { goal, places, usual, isWithout = false } = region;
    const open = level.toSorted((a, b) => a.count - b.count);
    while (open.length > 0) {
      const place = open.pop()!;
      const again = this.#again(usual, place);
      const reached = again === undefined || isWithout ? [...this.onwards(place)] : [];
      if (again !== undefined) reached.push(again);
      yield;
      for (const next of reached.reverse()) {
        if (next.count > goal) return next;
        if (!this.#isLate(next) || !seen.add(next)) continue;
        level.push(next);
        open.push(next);
      }
      if (seen.size > places) return "limit";
    }
    return level;
  }

  /** The new places that one filled-in step leads to. */
  *#fillIn(
    level: readonly SearchNode[],
    { goal, places }: Region,
    seen: VisitedLogCuts,
  ): Interruptible<Expansion> {
    const reached: SearchNode[] = [];
    for (const place of level.toSorted((a, b) => b.count - a.count)) {
      for (const next of this.#hidden(place)) {
        for (const beyond of this.onwards(next)) if (beyond.count > goal) return beyond;
        if (seen.add(next)) reached.push(next);
      }
      yield;
      if (seen.size > places) return "limit";
    }
    return reached;
  }

  /** Repeats a step that was filled in earlier at the same cut, if it still changes the state. */
  #again(usual: readonly SearchNode[], place: SearchNode): SearchNode | undefined {
    for (const { cut, step } of usual) {
      if (!hasSameJsonText(cut, place.cut)) continue;
      const { label } = step!;
      const after = this.#known.again(label, place.state);
      if (after !== undefined && !isSameState(after, place.state))
        return this.#arrive(place, { label, after }, undefined);
    }
    return undefined;
  }

  /**
   * Whether a filled-in step comes as late as it can. If it commutes with the event after it, the search skips this
   * order, because it also visits the other one.
   */
  #isLate({ event, before, state }: SearchNode): boolean {
    if (event === undefined || before?.event !== undefined || before?.before === undefined) return true;
    const { label } = before.step!;
    for (const step of this.#known.of(event, before.before.state)) {
      const again = this.#known.again(label, step.after);
      if (again !== undefined && isSameState(again, state)) return false;
    }
    return true;
  }

  #arrive(before: SearchNode, step: PlainStep, event: MappedLogEvent | undefined): SearchNode {
    const cut = event === undefined ? before.cut : before.cut.with(event.node, before.cut[event.node]! + 1);
    const [count, filled] = event === undefined ? [0, 1] : [1, 0];
    return {
      cut,
      state: step.after,
      step,
      event,
      before,
      count: before.count + count,
      filled: before.filled + filled,
    };
  }
}

const isFilledIn = ({ event, step }: SearchNode): boolean => event === undefined && step !== undefined;

const isSameStep = (a: StepLabel, b: StepLabel): boolean =>
  a.action === b.action && hasSameJsonText(a.choice, b.choice);

/** A key for similar steps: the action and its primitive parameters, without the messages that it receives. */
function kindOf({ action, choice }: StepLabel): string {
  return JSON.stringify([action, ...Object.values(choice).filter((value) => typeof value !== "object")]);
}
