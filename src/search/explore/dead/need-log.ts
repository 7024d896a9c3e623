/** Records in which sampled states a step needs each part, and what else that step has read. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { hasField } from "../../../modelling/schema/types/record-values.ts";
import type { MessageFieldValues, ResettableStatePart } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";

/** The evidence that a part is live. */
export interface ReadDependency {
  readonly part: ResettableStatePart;
  /** The numbers of the states in which a step depends on it. */
  readonly states: number[];
  /** For messages, those of the states in which a step asks for them in particular, and not for all of their set. */
  readonly narrowStates: number[];
  /** How often those steps have read each cell, early reads counting more. Its guards are among them. */
  readonly beside: Map<number, number>;
}

export class ReadDependencyLog {
  /** The number of the state whose steps are taken. */
  state = 0;
  /** While the state is made up, nothing is recorded, and this receives the needed parts. */
  unrecorded: ResettableStatePart[] | undefined;
  /** For each leaf, the need for its value, and for which value it holds if it is an option. */
  readonly ofLeaves: readonly {
    readonly value: ReadDependency;
    readonly content: ReadDependency | undefined;
  }[];
  readonly #map: StateBitLayout;
  readonly #needs = new Map<string, ReadDependency>();
  readonly #keys = new Map<number, readonly string[]>();
  /** The needs of the current call. */
  #asked: ReadDependency[] = [];

  constructor(map: StateBitLayout) {
    this.#map = map;
    this.ofLeaves = map.leaves.map((_, leaf) => ({
      value: this.#needOf(`${leaf}`, () => ({ kind: "value", leaf })),
      content: map.hasContent(leaf) ? this.#needOf(`${leaf}?`, () => ({ kind: "content", leaf })) : undefined,
    }));
  }

  get needs(): ReadDependency[] {
    return [...this.#needs.values()];
  }

  #needOf(key: string, part: () => ResettableStatePart): ReadDependency {
    return getOrCreate(this.#needs, key, () => ({
      part: part(),
      states: [],
      narrowStates: [],
      beside: new Map(),
    }));
  }

  ask(need: ReadDependency): void {
    this.#asked.push(need);
  }

  /** Notes a need for all that a leaf holds. */
  askForAll(leaf: number): void {
    const { value, content } = this.ofLeaves[leaf]!;
    this.#asked.push(value, content ?? value);
  }

  /** Notes a need for the messages of a set that have the `given` fields.  @param isNarrow unless the step reads the whole set */
  askForMessages(leaf: number, given: MessageFieldValues, isNarrow = true): void {
    const keys = getOrCreate(this.#keys, leaf, () => this.#map.keysOf(leaf));
    const fields = (): MessageFieldValues =>
      Object.fromEntries(keys.flatMap((name) => (hasField(given, name) ? [[name, given[name]]] : [])));
    const need = this.#needOf(`${leaf} ${keys.map((name) => String(given[name]))}`, () => ({
      kind: "messages",
      leaf,
      fields: fields(),
    }));
    this.ask(need);
    if (isNarrow && !this.unrecorded && need.narrowStates.at(-1) !== this.state)
      need.narrowStates.push(this.state);
  }

  /** Whether no step of the current state has shown this need yet. */
  isOpen(need: ReadDependency): boolean {
    return need.states.at(-1) !== this.state && !this.#asked.includes(need);
  }

  /** Records the needs of a call that has read these cells, in this order. */
  endCall(cells: readonly number[]): void {
    if (this.#asked.length === 0) return;
    for (const { part, states, beside } of this.#asked) {
      this.unrecorded?.push(part);
      const isKnown = states.at(-1) === this.state;
      // The steps that ask for a message may belong to different nodes, and have different guards.
      if (this.unrecorded || (isKnown && part.kind !== "messages")) continue;
      if (!isKnown) states.push(this.state);
      for (const [order, cell] of [...new Set(cells)].entries())
        beside.set(cell, (beside.get(cell) ?? 0) + 1 + 1 / (1 + order));
    }
    this.#asked = [];
  }
}
