/** An online linearizability checker that advances one event at a time. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { hashText } from "../../../base/hash-text.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isSameValue, type Value } from "../operations/value.ts";

/** Checking linearizability as a history comes about: instead of the history, all that an object may have done so far
 *  to explain it. Histories that allow the same are one from then on. Two of these are worth a note.
 *
 *  A possibility that others lead to by letting a pending call take effect is not listed; it still counts. So the list
 *  is as short as it can be, and the same for all histories with the same future.
 *  A call that was abandoned may take effect at any later time or never. What more abandoned calls allow includes what
 *  fewer do. */
export type LinearizationCandidates<State> = readonly LinearizationCandidate<State>[];

/** One way to explain a history. All lists are in a fixed order: equal ones have equal JSON. */
export interface LinearizationCandidate<State> {
  readonly state: State;
  /** Pending calls that have not taken effect. */
  readonly waiting: readonly (readonly [client: number, call: PendingCall])[];
  /** Pending calls that have, with the result that the client is to see. */
  readonly done: readonly (readonly [client: number, result: Value])[];
  /** Calls that nobody waits for and that have not taken effect. */
  readonly abandoned: readonly PendingCall[];
}

export interface PendingCall {
  readonly method: string;
  readonly args: readonly Value[];
}

/** Before anything is called, on an object that is in one of some states. */
export function initialLinearizations<State>(states: readonly State[]): LinearizationCandidates<State> {
  return inOrder(states.map((state) => ({ state, waiting: [], done: [], abandoned: [] })));
}

/** After `client`, which has no call pending, makes one. */
export function linearizationsAfterCall<State>(
  possibilities: LinearizationCandidates<State>,
  client: number,
  call: PendingCall,
): LinearizationCandidates<State> {
  return inOrder(
    possibilities.map((possibility) => ({
      ...possibility,
      waiting: [...possibility.waiting, [client, call] as const].sort(([a], [b]) => a - b),
    })),
  );
}

/** After the call of `client` returns `result`. None are left exactly if the history is not linearizable. */
export function linearizationsAfterReturn<State>(
  possibilities: LinearizationCandidates<State>,
  object: SequentialObject<State>,
  client: number,
  result: Value,
): LinearizationCandidates<State> {
  const left = reachableFrom(possibilities, object).flatMap((possibility) => {
    const own = possibility.done.find(([other]) => other === client);
    if (own === undefined || !isSameValue(own[1], result)) return [];
    return [{ ...possibility, done: possibility.done.filter((entry) => entry !== own) }];
  });
  return shortest(left, object);
}

/** After `client` stops waiting for its call, or crashes. */
export function linearizationsAfterAbandon<State>(
  possibilities: LinearizationCandidates<State>,
  object: SequentialObject<State>,
  client: number,
): LinearizationCandidates<State> {
  const left = possibilities.map((possibility) => {
    const own = possibility.waiting.find(([other]) => other === client);
    const calls =
      own === undefined || changesNothing(own[1], object)
        ? possibility.abandoned
        : sortedCalls([...possibility.abandoned, own[1]]);
    return {
      state: possibility.state,
      waiting: possibility.waiting.filter(([other]) => other !== client),
      done: possibility.done.filter(([other]) => other !== client),
      abandoned: calls,
    };
  });
  return shortest(left, object);
}

/** After the call of `client` ends with the promise that it has had no effect and will have none. None are left exactly if the
 *  history is not linearizable without that call. */
export function linearizationsAfterFailure<State>(
  possibilities: LinearizationCandidates<State>,
  object: SequentialObject<State>,
  client: number,
): LinearizationCandidates<State> {
  // An unlisted possibility in which the call waits follows from a listed one in which it waits, so the list is enough.
  const left = possibilities.flatMap((possibility) => {
    const waiting = possibility.waiting.filter(([other]) => other !== client);
    return waiting.length < possibility.waiting.length ? [{ ...possibility, waiting }] : [];
  });
  return shortest(left, object);
}

/** The same where client c is called `nameOf(c)`. */
export function renameClients<State>(
  possibilities: LinearizationCandidates<State>,
  nameOf: (client: number) => number,
): LinearizationCandidates<State> {
  const rename = <V>(calls: readonly (readonly [number, V])[]) =>
    calls.map(([client, of]) => [nameOf(client), of] as const).sort(([a], [b]) => a - b);
  return inOrder(
    possibilities.map((possibility) => ({
      ...possibility,
      waiting: rename(possibility.waiting),
      done: rename(possibility.done),
    })),
  );
}

/** Sums up a client's part in the possibilities as a number that does not depend on the names of clients. */
export function clientRoleHash<State>(possibilities: LinearizationCandidates<State>, client: number): number {
  const own = <V>(calls: readonly (readonly [number, V])[]) => calls.find(([other]) => other === client)?.[1];
  let sum = 0;
  for (const { state, waiting, done } of possibilities)
    sum += hashText(JSON.stringify([state, own(waiting) ?? null, own(done) ?? null]));
  return sum | 0;
}

/** The results that the pending call of `client` may still return. */
export function possibleResults<State>(
  possibilities: LinearizationCandidates<State>,
  object: SequentialObject<State>,
  client: number,
): Value[] {
  const results = reachableFrom(possibilities, object).flatMap(({ done }) =>
    done.filter(([other]) => other === client).map(([, result]) => [canonicalText(result), result] as const),
  );
  return [...new Map(results).values()];
}

/** `possibilities` and all that follow from them when pending and abandoned calls take effect. */
function reachableFrom<State>(
  possibilities: LinearizationCandidates<State>,
  object: SequentialObject<State>,
): LinearizationCandidate<State>[] {
  const found = new Map(possibilities.map((possibility) => [textOf(possibility), possibility] as const));
  for (const possibility of found.values()) {
    for (const next of effects(possibility, object)) found.set(textOf(next), found.get(textOf(next)) ?? next);
  }
  return [...found.values()];
}

/** Caches the successors of possibilities by object and text, since the same few recur. */
const known = new WeakMap<object, Map<string, readonly LinearizationCandidate<unknown>[]>>();
/** Possibilities of an object whose effects are kept. */
const MAX_KNOWN = 2 ** 16;

/** The possibilities after one call takes effect. They are cached. */
function effects<State>(
  from: LinearizationCandidate<State>,
  object: SequentialObject<State>,
): readonly LinearizationCandidate<State>[] {
  const effectsOf = known.get(object) ?? new Map<string, readonly LinearizationCandidate<unknown>[]>();
  known.set(object, effectsOf);
  if (effectsOf.size > MAX_KNOWN) effectsOf.clear();
  return getOrCreate(effectsOf, textOf(from), () =>
    takeEffect(from, object),
  ) as readonly LinearizationCandidate<State>[];
}

function takeEffect<State>(
  from: LinearizationCandidate<State>,
  object: SequentialObject<State>,
): LinearizationCandidate<State>[] {
  const ofClients = from.waiting.map(([client, { method, args }], i) => {
    const [state, result = null] = object.apply(from.state, method, args);
    const done = [...from.done, [client, result] as const].sort(([a], [b]) => a - b);
    return { ...from, state, waiting: from.waiting.toSpliced(i, 1), done };
  });
  const ofNobody = from.abandoned.map(({ method, args }, i) => {
    const [state] = object.apply(from.state, method, args);
    return { ...from, state, abandoned: from.abandoned.toSpliced(i, 1) };
  });
  return [...ofClients, ...ofNobody];
}

/** Without those that follow from others. */
function shortest<State>(
  possibilities: LinearizationCandidates<State>,
  object: SequentialObject<State>,
): LinearizationCandidates<State> {
  const all = inOrder(possibilities);
  if (all.length <= 1) return all;
  const reachable = all.map((possibility) => reachableFrom([possibility], object));
  return all.filter((possibility, i) => {
    const same = restOf(possibility);
    return !reachable.some(
      (found, j) =>
        i !== j &&
        found.some((other) => restOf(other) === same && includes(other.abandoned, possibility.abandoned)),
    );
  });
}

/** Whether `calls` has each call of `part` as often as `part` has. */
function includes(calls: readonly PendingCall[], part: readonly PendingCall[]): boolean {
  const left = calls.map(textOf);
  return part.every((call) => {
    const at = left.indexOf(textOf(call));
    if (at >= 0) left.splice(at, 1);
    return at >= 0;
  });
}

function inOrder<State>(possibilities: LinearizationCandidates<State>): LinearizationCandidates<State> {
  const texts = new Map(possibilities.map((possibility) => [textOf(possibility), possibility] as const));
  return [...texts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, possibility]) => possibility);
}

function sortedCalls(calls: readonly PendingCall[]): PendingCall[] {
  return calls.toSorted((a, b) => (textOf(a) < textOf(b) ? -1 : 1));
}

/** Whether the call, whose result nobody will see, leaves every state as it is. */
function changesNothing<State>({ method, args }: PendingCall, object: SequentialObject<State>): boolean {
  return object.isReadOnly?.({ kind: "pending", client: "", invoked: 0, method, args }) ?? false;
}

const texts = new WeakMap<object, string>();
const rests = new WeakMap<object, string>();

/** The text of what nobody changes; made once. */
function textOf(value: object): string {
  const text = texts.get(value) ?? JSON.stringify(value);
  texts.set(value, text);
  return text;
}

/** The text of a possibility but for the calls that were abandoned; made once. */
function restOf(possibility: LinearizationCandidate<unknown>): string {
  const text = rests.get(possibility) ?? JSON.stringify({ ...possibility, abandoned: [] });
  rests.set(possibility, text);
  return text;
}
