/**
 * The search for a run of a model that has the events of a log. It follows one order of the events, and where the next ones are all
 * refused, it goes back: to other orders, other steps that an event can have been, and steps that the log does not show.
 */

import type { Breakable } from "../explore/paths/breakable.ts";
import { isSameState, type PlainStep, type StepLabel } from "../model/plain.ts";
import { isSame } from "../schema/plain/same.ts";
import { earliest } from "./earliest.ts";
import type { KnownSteps } from "./known-steps.ts";
import type { SearchLimits } from "./limits.ts";
import type { ModelEvent, Streams } from "./log.ts";
import { type CutState, SeenPlaces } from "./seen-places.ts";

/** A state on the way, with how much of the log is explained there. */
export interface Place extends CutState {
  /** Events that are explained. */
  readonly count: number;
  /** Steps that the log does not show, on the whole way. */
  readonly filled: number;
  /** The step that led here, and the event that it is; none for one that was filled in. */
  readonly step: PlainStep | undefined;
  readonly event: ModelEvent | undefined;
  readonly before: Place | undefined;
}

/** The way back from a place, the place first. */
export function* wayBack(place: Place): Generator<Place> {
  for (let at: Place | undefined = place; at !== undefined; at = at.before) yield at;
}

/** Of so many events, one at least changes something: else the others are counted too. */
const IDLE = 20;

/** The places from one back to where other ways begin: so many events that changed something. */
export function changesBack(place: Place, events: number): Place[] {
  const way: Place[] = [];
  let changes = 0;
  for (const at of wayBack(place)) {
    way.push(at);
    if (at.event !== undefined && at.state !== at.before?.state) changes++;
    if (changes > events || place.count - at.count > IDLE * events) break;
  }
  return way;
}

/** Steps that are filled in at a place before anything else is tried. */
const FEW = 2;

/** Ways through up to this many events are all looked at, or there is no answer. */
const SHORT = 20;

/** Why there is no way on: none within the limits; none from the place itself, and too many others to try all; or too many to tell even that. */
type DeadEnd = "none" | "none here" | "limit";

/** Where a way is looked for. */
interface Region {
  /** Events that are to be surpassed. */
  readonly goal: number;
  /** The most steps that are filled in, besides the usual ones. */
  readonly most: number;
  readonly places: number;
  /** Places that steps led to that were filled in before: they are taken again where as many events are explained. */
  readonly usual: readonly Place[];
  /** Whether it is also tried to leave these out: that can take long where they are many. */
  readonly isWithout?: boolean;
}

export class Search {
  readonly #known: KnownSteps;
  readonly #streams: Streams;
  readonly #limits: SearchLimits;
  /** Messages that this state has are old: steps that receive them are filled in only when nothing else helps. */
  #older: object | undefined;
  /** What was filled in lately, the last one first. */
  #usual: readonly string[] = [];

  constructor(known: KnownSteps, streams: Streams, limits: SearchLimits) {
    this.#known = known;
    this.#streams = streams;
    this.#limits = limits;
  }

  /** The events that can come next, the one that stands first in the log first. */
  next({ cut }: CutState): ModelEvent[] {
    const heads = cut.flatMap((count, node) => this.#streams.at(node, count) ?? []);
    if (heads.length < 2) return heads;
    const { skew } = this.#limits;
    const first = earliest(heads, (a, b) => this.#streams.isBefore(a, b, skew));
    // Where times contradict vector clocks, it is the times that are wrong.
    const ready = earliest(first, (a, b) => this.#streams.isCause(a, b));
    const timeOf = ({ time = 0 }: ModelEvent): number => time;
    return ready.sort((a, b) => timeOf(a) - timeOf(b) || a.number - b.number);
  }

  /** The places that the next events lead to. */
  *onwards(place: Place): Generator<Place> {
    for (const event of this.next(place)) {
      for (const step of this.#known.of(event, place.state)) yield this.#arrive(place, step, event);
    }
  }

  /**
   * A way on from where all next events are refused: a place at which more events are explained than at any before. Looked for are
   * up to `fill` steps that the log does not show just there, and one further back, or other orders and choices of the events there.
   */
  *beyond(stuck: Place, starts: readonly Place[]): Breakable<Place | DeadEnd> {
    const { fill, back, places } = this.#limits;
    const goal = stuck.count;
    const way = changesBack(stuck, back);
    const base = way.at(-1)!;
    const isWhole = base.before === undefined && base.count === 0 && base.filled === 0;
    const usual = way.filter(({ event, step }) => event === undefined && step !== undefined);
    this.#usual = usual.map(({ step }) => kindOf(step!.label));
    // Most of what a log does not show is one step that is missing just here.
    this.#older = undefined;
    const near = yield* this.#from([stuck], { goal, most: Math.min(fill, 1), places, usual: [] });
    if (typeof near === "object") return near;
    this.#older = isWhole ? undefined : base.state;
    const detour = yield* this.#detour(way, Math.min(fill, 1));
    if (detour !== undefined) return detour;
    const few = yield* this.#from([stuck], { goal, most: Math.min(fill, FEW), places, usual: [] });
    if (typeof few === "object") return few;
    const longer = fill < FEW ? undefined : yield* this.#detour(way, FEW);
    if (longer !== undefined) return longer;
    const from = isWhole ? starts : [base];
    // Where old messages are few, a search without them saves nothing.
    if (base.count > SHORT && fill > 0) {
      const recent = yield* this.#widely(stuck, { from, usual, isShort: false });
      if (typeof recent === "object") return recent;
    }
    this.#older = undefined;
    return yield* this.#widely(stuck, { from, usual, isShort: Math.min(back, goal) <= SHORT });
  }

  /** The searches that an answer rests on: one step filled in anywhere, all of them just here, and all of them anywhere. */
  *#widely(
    stuck: Place,
    { from, usual, isShort }: { from: readonly Place[]; usual: readonly Place[]; isShort: boolean },
  ): Breakable<Place | DeadEnd> {
    const { fill, places } = this.#limits;
    const goal = stuck.count;
    const far = yield* this.#from(from, { goal, most: Math.min(fill, 1), places, usual });
    if (typeof far === "object") return far;
    const more = yield* this.#from([stuck], { goal, most: fill, places, usual: [] });
    if (typeof more === "object") return more;
    // In a short log or a small model, all of it can be tried everywhere.
    const all = yield* this.#from(from, {
      goal,
      most: fill,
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
   * The way again with one difference: another choice, another event first, or up to `most` steps that are filled in, each of which
   * makes the next one possible. The nearest differences are tried first, and only where they could not as well come later.
   */
  *#detour(way: readonly Place[], most: number): Breakable<Place | undefined> {
    const goal = way[0]!.count;
    const seen = new SeenPlaces();
    for (const [i, place] of way.entries()) {
      if (i === 0 || way[i - 1]!.state === place.state) continue;
      const rest = way.slice(0, i).reverse();
      for (const end of this.#detoursFrom(place, rest, most)) {
        if (end === undefined || !seen.add(end)) continue;
        for (const beyond of this.onwards(end)) if (beyond.count > goal) return beyond;
      }
      yield;
    }
    return undefined;
  }

  /** Where the rest of a way leads from a place after another beginning. */
  *#detoursFrom(place: Place, rest: readonly Place[], most: number): Generator<Place | undefined> {
    const [taken, ...later] = rest as [Place, ...Place[]];
    if (taken.event === undefined) {
      // What was filled in may have been another step, or none.
      yield this.#follow(place, later);
      for (const other of this.#hidden(place)) yield this.#follow(other, later);
    }
    for (const other of this.#others(place, taken, most)) yield this.#follow(other, rest);
  }

  /** Where steps lead that the log does not show: first those that were filled in lately, then all others. */
  #hidden(place: Place): Place[] {
    const rank = ({ step }: Place): number => {
      const at = this.#usual.indexOf(kindOf(step!.label));
      return at < 0 ? this.#usual.length : at;
    };
    const all: Place[] = [];
    for (const step of this.#known.hidden(place.state, this.#older))
      if (!isSameState(step.after, place.state)) all.push(this.#arrive(place, step, undefined));
    return all
      .map((reached) => [rank(reached), reached] as const)
      .sort(([a], [b]) => a - b)
      .map(([, reached]) => reached);
  }

  /** Where else a place leads than to the one that was `taken`, and to what does not come of both. */
  *#others(place: Place, taken: Place, most: number): Generator<Place> {
    const isOther = (other: Place, ...labels: readonly StepLabel[]): boolean => {
      if (isSameState(other.state, taken.state)) return false;
      const later = labels.reduce<object | undefined>(
        (state, label) => state && this.#known.again(label, state),
        taken.state,
      );
      const sooner = later && this.#known.again(taken.step!.label, other.state);
      return sooner === undefined || !isSameState(later!, sooner);
    };
    for (const other of this.onwards(place)) if (isOther(other, other.step!.label)) yield other;
    if (most === 0) return;
    const possible = this.#hidden(place);
    for (const other of possible) if (isOther(other, other.step!.label)) yield other;
    if (most === 1) return;
    const isPossible = ({ step }: Place): boolean =>
      possible.some((other) => isSameStep(other.step!.label, step!.label));
    for (const first of possible)
      for (const second of this.#hidden(first))
        if (!isPossible(second) && isOther(second, first.step!.label, second.step!.label)) yield second;
  }

  /** Goes from a place the way that others went: the same events, and the steps that were filled in where they can be. */
  #follow(from: Place, rest: readonly Place[]): Place | undefined {
    let place = from;
    for (const { event, step, before } of rest) {
      const { label } = step!;
      if (event === undefined) {
        const after = this.#known.again(label, place.state);
        if (after !== undefined && !isSameState(after, place.state))
          place = this.#arrive(place, { label, after }, undefined);
      } else if (place.cut[event.node] === before!.cut[event.node]) {
        const ways = [...this.#known.of(event, place.state)];
        const next = ways.find((way) => isSame(way.label.choice, label.choice)) ?? ways[0];
        if (next === undefined) return undefined;
        place = this.#arrive(place, next, event);
      }
    }
    return place;
  }

  /** Looks at all places that can be come to from some, until one has more than `goal` events. */
  *#from(
    from: readonly Place[],
    { goal, most, places, usual, isWithout = false }: Region,
  ): Breakable<Place | "limit" | undefined> {
    const seen = new SeenPlaces();
    let level: Place[] = from.filter((place) => seen.add(place));
    for (let filled = 0; ; filled++) {
      // All that events lead to, without another step filled in.
      const open = [...level].sort((a, b) => a.count - b.count);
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
      if (filled === most) return undefined;
      const nextLevel: Place[] = [];
      for (const place of level.sort((a, b) => b.count - a.count)) {
        for (const next of this.#hidden(place)) {
          for (const beyond of this.onwards(next)) if (beyond.count > goal) return beyond;
          if (seen.add(next)) nextLevel.push(next);
        }
        yield;
        if (seen.size > places) return "limit";
      }
      level = nextLevel;
    }
  }

  /** Where the step leads that was filled in before between the same events, if it still changes anything. */
  #again(usual: readonly Place[], place: Place): Place | undefined {
    for (const { cut, step } of usual) {
      if (!isSame(cut, place.cut)) continue;
      const { label } = step!;
      const after = this.#known.again(label, place.state);
      if (after !== undefined && !isSameState(after, place.state))
        return this.#arrive(place, { label, after }, undefined);
    }
    return undefined;
  }

  /**
   * Whether a step that was filled in stands as late as it can: not before an event that could as well have come first, for that
   * way is looked at too.
   */
  #isLate({ event, before, state }: Place): boolean {
    if (event === undefined || before?.event !== undefined || before?.before === undefined) return true;
    const { label } = before.step!;
    for (const step of this.#known.of(event, before.before.state)) {
      const again = this.#known.again(label, step.after);
      if (again !== undefined && isSameState(again, state)) return false;
    }
    return true;
  }

  #arrive(before: Place, step: PlainStep, event: ModelEvent | undefined): Place {
    const cut = event === undefined ? before.cut : before.cut.with(event.node, before.cut[event.node]! + 1);
    const [count, filled] = event === undefined ? [0, 1] : [1, 0];
    return {
      ...{ cut, state: step.after, step, event, before },
      ...{ count: before.count + count, filled: before.filled + filled },
    };
  }
}

const isSameStep = (a: StepLabel, b: StepLabel): boolean =>
  a.action === b.action && isSame(a.choice, b.choice);

/** What a step has in common with others like it: its action, and what it does not take from a network. */
function kindOf({ action, choice }: StepLabel): string {
  return JSON.stringify([action, ...Object.values(choice).filter((value) => typeof value !== "object")]);
}
