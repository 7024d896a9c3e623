/**
 * Tests `symmetric: true`, under which the first timer fires only at n1. Rotating the nodes must turn each call of the search into a
 * call that looks alike. The runs whose first timer fires elsewhere are then rotations of those that were searched.
 *
 * Local states and messages are opaque, so their images are learnt on the way: from the starts on, the two calls of a pair lead to
 * a pair of local states, and their sends to one receiver are paired in order.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { multisetDifference } from "../../../base/without.ts";
import { makeFixedSeedRandom } from "../../../search/explore/steps/sample.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { type CachedNodeCall, internValue, type NodeCallCache } from "../calls/node-calls.ts";
import { firstPendingInput, isPendingInput } from "../calls/open-inputs.ts";
import { type LocalState, printAddressedInput } from "../calls/values.ts";
import { stateAfterCrash } from "../steps/node-moves.ts";
import { NodeRotationCallComparer, type NodeRotationOptions } from "./rotation-comparer.ts";
import { MAX_CALLS_FOR_THOROUGH_AUDIT } from "./verify-calls.ts";

/** These limit the cost of the test: the calls that it adds to the search's, and the pairs that it compares. Early calls come first. */
const MAX_NEW_CALLS = { few: 10_000, many: 1500 };
const MAX_PAIRS = 200_000;
/** The limit on the images of one local state. An image that counts an input which its original ignores would have endless copies. */
const MAX_IMAGES = 64;

export interface SymmetryRules extends Pick<NodeRotationOptions, "canCrash" | "ordersSends" | "requests"> {
  /** The names of the model's own properties that a step satisfies, if it has such properties. They can read any field. */
  readonly satisfiedBy:
    | ((before: readonly LocalState[], after: readonly LocalState[]) => readonly string[])
    | undefined;
}

/**
 * How the nodes differ in more than their numbers; `undefined` if no difference is found.
 * @param all the calls of a complete search
 */
export function* findAsymmetry(
  calls: NodeCallCache,
  all: readonly CachedNodeCall[],
  rules: SymmetryRules,
): Generator<void, string | undefined> {
  const departures = new Map<number, CachedNodeCall[]>();
  for (const call of all) getOrCreate(departures, call.local, () => []).push(call);
  const { count } = calls.nodes;
  const most = all.length <= MAX_CALLS_FOR_THOROUGH_AUDIT ? MAX_NEW_CALLS.few : MAX_NEW_CALLS.many;
  for (let by = 1; by < count; by++) {
    const rotation = new Rotation(calls, departures, by, rules);
    const found = (yield* rotation.compareCalls(most / (count - 1))) ?? rotation.compareProperties();
    if (found !== undefined) return found;
  }
  return undefined;
}

/** How many made-up steps the properties are asked about. */
const PROPERTY_TESTS = 2000;

class Rotation {
  readonly #calls: NodeCallCache;
  readonly #departures: ReadonlyMap<number, readonly CachedNodeCall[]>;
  readonly #rules: SymmetryRules;
  readonly #likeness: NodeRotationCallComparer;
  /** The images of each local state. A dump may tell apart what behaves alike, so there can be several. */
  readonly #locals = new Map<number, Set<number>>();
  readonly #messages = new Map<number, number>();
  /** Calls of the search, each with an image of its local state. */
  readonly #queue: (readonly [CachedNodeCall, number])[] = [];
  /** The items of the queue whose message has no image yet, by that message. */
  readonly #waiting = new Map<number, (readonly [CachedNodeCall, number])[]>();

  constructor(
    calls: NodeCallCache,
    departures: ReadonlyMap<number, readonly CachedNodeCall[]>,
    by: number,
    rules: SymmetryRules,
  ) {
    this.#calls = calls;
    this.#departures = departures;
    this.#rules = rules;
    const readsAll = rules.satisfiedBy !== undefined;
    this.#likeness = new NodeRotationCallComparer(calls.nodes, { ...rules, by, readsAll });
    for (let node = 0; node < calls.nodes.count; node++)
      this.#pair(calls.down(node, {}), calls.down(this.#likeness.imageOf(node), {}));
  }

  *compareCalls(maxNew: number): Generator<void, string | undefined> {
    let left = maxNew;
    for (const [i, [call, local]] of this.#queue.entries()) {
      if (i === MAX_PAIRS) break;
      const input = this.#imageOfInput(call.input, local);
      if (input === undefined) {
        getOrCreate(this.#waiting, call.input, () => []).push([call, local]);
        continue;
      }
      if (!this.#calls.known.get(local)?.has(input)) {
        if (left-- <= 0) continue;
        yield;
      }
      const image = this.#calls.call(local, input);
      const how = this.#likeness.differenceOf(call, image);
      if (how !== undefined) return `${this.#print(call)}, and ${this.#print(image)}, but ${how}`;
      this.#learn(call, image);
    }
    return undefined;
  }

  /** Looks for a property that singles out a node. Any other gives the same answer for local states and for their images. */
  compareProperties(): string | undefined {
    const { satisfiedBy } = this.#rules;
    if (satisfiedBy === undefined) return undefined;
    const { locals, count } = this.#calls.nodes;
    const original = (local: number): LocalState => locals.decode(local);
    const image = (local: number): LocalState => locals.decode([...this.#locals.get(local)!][0]!);
    const byNode = Array.from({ length: count }, (_, at) =>
      [...this.#locals.keys()].filter((local) => original(local)._host.node === at),
    );
    const inOrder = (nodes: LocalState[]): LocalState[] => nodes.sort((a, b) => a._host.node - b._host.node);
    const below = makeFixedSeedRandom();
    for (let left = PROPERTY_TESTS; left > 0; left--) {
      const before = byNode.map((some) => some[below(some.length)]!);
      const node = below(count);
      const steps = this.#departures.get(before[node]!)?.filter(({ next }) => this.#locals.has(next));
      const after = steps?.length ? before.with(node, steps[below(steps.length)]!.next) : before;
      const [one, other] = [original, image].map((side) =>
        satisfiedBy(inOrder(before.map(side)), inOrder(after.map(side))),
      );
      const [name] = [...multisetDifference(one!, other!), ...multisetDifference(other!, one!)];
      if (name !== undefined) return `the property ${name} does not treat all nodes alike`;
    }
    return undefined;
  }

  #imageOfInput(input: number, local: number): number | undefined {
    const { inputs } = this.#calls.nodes;
    const given = inputs.decode(input);
    if (given.kind === "start") return this.#calls.startOf(local);
    if (given.kind === "message") return this.#messages.get(input);
    if (isPendingInput(given)) {
      const line = given.kind === "job" ? given.queue : this.#likeness.imageOf(given.peer);
      const image = firstPendingInput(this.#calls.nodes.locals.decode(local)._host.open, line);
      return image && internValue(inputs, image);
    }
    return given.to === undefined
      ? input
      : internValue(inputs, { ...given, to: this.#likeness.imageOf(given.to) });
  }

  #learn(call: CachedNodeCall, image: CachedNodeCall): void {
    this.#pair(call.next, image.next);
    for (const [message, counterpart] of this.#likeness.pairedSends(call, image)) {
      if (this.#messages.has(message)) continue;
      this.#messages.set(message, counterpart);
      for (const waiting of this.#waiting.get(message) ?? []) this.#queue.push(waiting);
    }
    if (!this.#rules.canCrash) return;
    const [downs, imageDowns] = [call, image].map((one) =>
      one.effects.flatMap((effect, i) =>
        typeof effect !== "number" && effect.kind === "store"
          ? stateAfterCrash(this.#calls, one.local, { call: one, effects: i + 1 })
          : [],
      ),
    );
    for (const [i, down] of downs!.entries()) this.#pair(down, imageDowns![i]!);
  }

  #pair(local: number, image: number): void {
    const images = getOrCreate(this.#locals, local, () => new Set());
    if (images.has(image) || images.size === MAX_IMAGES) return;
    images.add(image);
    for (const call of this.#departures.get(local) ?? []) this.#queue.push([call, image]);
  }

  /** Prints a call with its history, as in `n1 gets [election]`. */
  #print({ local, input }: CachedNodeCall): string {
    const { locals, inputs } = this.#calls.nodes;
    const given = [...this.#calls.historyOf(local), input].slice(1);
    const list = given.map((one) => printAddressedInput(inputs.decode(one))).join(", ");
    return `${roundOwnerText(locals.decode(local)._host.node)} ${list ? `gets [${list}]` : "starts"}`;
  }
}
