/**
 * Tests, after a complete search, that a node's dump and its input determine what it does. It repeats remembered calls on real nodes,
 * after other histories that lead to the same local state.
 *
 * `BlackBoxClusterRuntime.verify` runs this after the checks of the other shortcuts: `verify-drops.ts` for dropped messages, and
 * `find-asymmetry.ts` for `symmetric`. `blind-spots.ts` and its like look through the calls for what the properties could not see, so
 * that `account.ts` can report it.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { makeFixedSeedRandom } from "../../../search/explore/steps/sample.ts";
import type { CachedNodeCall, NodeCallCache } from "../calls/node-calls.ts";
import type { Json } from "../hosts/host.ts";

/** A search with at most this many calls gets the thorough tests. With more, these would take longer than the search. */
export const MAX_CALLS_FOR_THOROUGH_AUDIT = 5000;

/** For each history that a call is tested after, how often it repeats each idle input. With many calls, only the first is used. */
const IDLE_TIMES = [3, 1, 2];

/**
 * How often a call is repeated to find nondeterminism. Go iterates over a small map in an unusual order one time in eight, and this
 * many repeats miss that only one time in 5000.
 */
const REPEATS = 64;
/** After so many steps, a walk only goes on to deeper local states. */
const WALK_LENGTH = 30;
/** The length of an exchange of messages in a test. No bound limits such exchanges, and a library may count its tries and give up. */
const EXCHANGE_LENGTH = 100;

/** The budget of real calls for each kind of test, after a search with few calls and after one with many. */
const RUNS = {
  few: { idling: 3000, walking: 2000, repeating: 10_000 },
  many: { idling: 800, walking: 400, repeating: 1600 },
};

/** A call, and a history after which it must have its outcome. */
type Test = readonly [history: readonly number[], call: CachedNodeCall];

interface Repeats {
  /** How often the bounds let a run give one input. */
  readonly maxTimes: number;
  /** Whether the network can deliver a message again and again. */
  readonly keepsMessages: boolean;
}

/**
 * @param all the calls of the search
 * @throws HostError if a call has another outcome
 */
export function* verifyCallDeterminism(
  calls: NodeCallCache,
  all: readonly CachedNodeCall[],
  { maxTimes, keepsMessages }: Repeats,
): Generator<void, void> {
  const graph = new CallGraph(calls, all);
  const isFew = all.length <= MAX_CALLS_FOR_THOROUGH_AUDIT;
  const { idling, walking, repeating } = isFew ? RUNS.few : RUNS.many;
  const times = Math.max(maxTimes, ...IDLE_TIMES);
  const { isDeterministic } = calls.nodes.host;
  const walks = graph.walking(times, Math.min(walking, WALK_LENGTH * all.length));
  const suites = [
    graph.afterOtherHistories(isFew ? IDLE_TIMES : IDLE_TIMES.slice(0, 1)),
    graph.idling(times, idling),
    graph.exchanging(walking, keepsMessages),
    ...(isDeterministic ? [withoutRepeats(walks)] : [walks, graph.repeating(repeating)]),
  ];
  for (const suite of suites)
    for (const [history, call] of suite) {
      yield;
      calls.confirm(history, call);
    }
}

/** The tests without duplicates, which arise because many walks through a small graph begin alike. */
function* withoutRepeats(tests: Iterable<Test>): Generator<Test> {
  const made = new Set<string>();
  for (const [history, call] of tests) {
    const inputs = [...history, call.input].join();
    if (!made.has(inputs)) yield [history, call];
    made.add(inputs);
  }
}

/**
 * The remembered calls as a graph of local states, from which tests are drawn. An input is *idle* in a local state if it leads back to
 * that state. Idle inputs are suspect, because an input that only changes a field missing from the dump looks idle.
 */
class CallGraph {
  readonly #calls: NodeCallCache;
  readonly #all: readonly CachedNodeCall[];
  readonly #departures = new Map<number, CachedNodeCall[]>();
  readonly #arrivals = new Map<number, CachedNodeCall[]>();

  constructor(calls: NodeCallCache, all: readonly CachedNodeCall[]) {
    this.#calls = calls;
    this.#all = all;
    for (const call of all) {
      getOrCreate(this.#departures, call.local, () => []).push(call);
      if (!isIdle(call)) getOrCreate(this.#arrivals, call.next, () => []).push(call);
    }
  }

  /**
   * Tests every call after other histories. Each reaches the call's local state by one of the last calls that lead there, and repeats
   * all idle inputs before and after that call.
   */
  *afterOtherHistories(idleTimes: readonly number[]): Generator<Test> {
    for (const [local, departures] of this.#departures) {
      const ways = this.#arrivals.get(local) ?? [];
      const histories = idleTimes.map((times, i) => {
        const way = ways.at(-1 - (i % ways.length));
        if (way === undefined) return [];
        const before = [...this.#calls.historyOf(way.local), ...this.#idleInputs(way.local, times)];
        return [...before, way.input, ...this.#idleInputs(local, times)];
      });
      for (const history of new Map(histories.map((one) => [one.join(), one])).values()) {
        // A host may continue its last node if the history only grows. So the idle calls, and one other call, extend one history.
        const longer = [...history];
        for (const call of departures.filter(isIdle)) {
          yield [longer, call];
          longer.push(call.input);
        }
        for (const [i, call] of departures.filter((one) => !isIdle(one)).entries())
          yield [i === 0 ? longer : history, call];
      }
    }
  }

  /** Idle calls many times in a row. Each is checked, since a counter may act once and begin again. */
  *idling(times: number, runs: number): Generator<Test> {
    for (const call of this.#spread(this.#all.filter(isIdle), 1, runs / times)) {
      const history = this.#calls.historyOf(call.local);
      for (let left = times; left > 0; left--) {
        yield [history, call];
        history.push(call.input);
      }
    }
  }

  /**
   * Random walks through the local states. They go round cycles, which a field that is missing from the dump may count.
   * @param times how often a walk may give one input. A counter that acts only far beyond the bounds may be left out of a dump.
   */
  *walking(times: number, runs: number): Generator<Test> {
    const below = makeFixedSeedRandom();
    const starts = this.#all.filter(({ input }) => this.#calls.nodes.inputs.decode(input).kind === "start");
    let [history, choices]: [number[], readonly CachedNodeCall[]] = [[], starts];
    for (let left = runs; left > 0; left--) {
      if (choices.length === 0) [history, choices] = [[], starts];
      const call = choices[below(choices.length)]!;
      yield [history, call];
      history.push(call.input);
      const isLeft = ({ input }: CachedNodeCall): boolean =>
        history.filter((one) => one === input).length < times;
      choices = this.#departures.get(call.next)?.filter(isLeft) ?? [];
      if (history.length >= WALK_LENGTH) choices = choices.filter((one) => this.#leadsDeeper(one));
    }
  }

  /** Long random walks through the calls that can repeat for ever. */
  *exchanging(runs: number, keepsMessages: boolean): Generator<Test> {
    // A job is always at hand: it waits in the local state, so a cycle that consumes one also makes one.
    const isAtHand = (input: number): boolean => {
      const { kind } = this.#calls.nodes.inputs.decode(input);
      return kind === "job" || (kind === "message" && keepsMessages);
    };
    const below = makeFixedSeedRandom();
    const endless = endlessAmong(this.#all, isAtHand);
    for (let call of this.#spread([...endless], 1, runs / EXCHANGE_LENGTH)) {
      const history = this.#calls.historyOf(call.local);
      for (let left = EXCHANGE_LENGTH; left > 0; left--) {
        yield [history, call];
        history.push(call.input);
        const choices = this.#departures.get(call.next)!.filter((one) => endless.has(one));
        call = choices[below(choices.length)]!;
      }
    }
  }

  /** Repeats calls after their original histories, which finds nondeterminism. */
  *repeating(runs: number): Generator<Test> {
    const returning = this.#all.filter(
      ({ next }) => this.#calls.nodes.locals.decode(next)._host.failure === undefined,
    );
    for (const call of this.#spread(returning, REPEATS, runs))
      yield [this.#calls.historyOf(call.local), call];
  }

  #leadsDeeper({ local, next }: CachedNodeCall): boolean {
    return this.#calls.historyOf(next).length > this.#calls.historyOf(local).length;
  }

  #idleInputs(local: number, times: number): number[] {
    const idle = this.#departures.get(local)!.filter(isIdle);
    return idle.flatMap(({ input }) => Array<number>(times).fill(input));
  }

  /** Each call `times` times, but at most `most` in all. Every kind of call has an equal share, so rare branches are tested too. */
  *#spread(some: readonly CachedNodeCall[], times: number, most: number): Generator<CachedNodeCall> {
    const byKind = new Map<string, CachedNodeCall[]>();
    for (const call of some) getOrCreate(byKind, this.#kindOf(call), () => []).push(call);
    let left = most;
    const kinds = [...byKind.values()].sort((a, b) => a.length - b.length);
    for (const [i, kind] of kinds.entries()) {
      const share = Math.min(kind.length * times, Math.ceil(left / (kinds.length - i)));
      for (let taken = 0; taken < share; taken++) yield kind[Math.floor((taken * kind.length) / share)]!;
      left -= share;
    }
  }

  /** A key that is equal for calls that probably take the same branch of the library's code. */
  #kindOf(call: CachedNodeCall): string {
    const { inputs, locals } = this.#calls.nodes;
    const shapeOf = (input: number): string => {
      const given = inputs.decode(input);
      return given.kind === "message" ? skeletonOf(given.message) : "name" in given ? given.name : given.kind;
    };
    const effects = new Set(call.effects.map((one) => (typeof one === "number" ? shapeOf(one) : one.kind)));
    const leads = [call.local, call.next].map((local) => locals.decode(local).leads);
    return [shapeOf(call.input), isIdle(call), ...leads, ...effects].join();
  }
}

const isIdle = ({ local, next }: CachedNodeCall): boolean => next === local;

/**
 * The calls that can repeat for ever without a timer or a request. Each can follow and be followed by another of them, and its input is
 * at hand or sent by one of them.
 */
function endlessAmong(
  all: readonly CachedNodeCall[],
  isAtHand: (input: number) => boolean,
): Set<CachedNodeCall> {
  for (let calls = all; ;) {
    const sent = new Set(calls.flatMap(({ effects }) => effects));
    const [left, reached] = [
      new Set(calls.map(({ local }) => local)),
      new Set(calls.map(({ next }) => next)),
    ];
    const kept = calls.filter(
      ({ local, input, next }) =>
        reached.has(local) && left.has(next) && (sent.has(input) || isAtHand(input)),
    );
    if (kept.length === calls.length) return new Set(kept);
    calls = kept;
  }
}

/** The names of a message's fields, and the value of one that tells its type. */
function skeletonOf(message: Json): string {
  if (typeof message !== "object" || message === null)
    return String(message).replaceAll(/\d/g, "").slice(0, 8);
  const fields = Object.entries(message);
  return fields.map(([name, value]) => (/(type|kind)$/i.test(name) ? String(value) : name)).join(" ");
}
