/** Takes all steps of a packed state for the search, without a draft. `actions.ts` has the same steps as bodies. */

import type { Instance } from "../../model/instance.ts";
import type { PackedSteps } from "../../model/packed-steps.ts";
import type { Position } from "../../schema/drafts/layout.ts";
import type { Scalar } from "../../schema/drafts/type.ts";
import type { CellsPlace } from "../../schema/types/array.ts";
import { part, type RecordPlace } from "../../schema/types/record.ts";
import { type Cluster, LOCALS, RESTART } from "./cluster.ts";

type Take = Parameters<PackedSteps["expand"]>[2];

/** Where a number lies in a packed state. */
interface Field extends Position {
  readonly mask: number;
}

interface Fault {
  readonly transition: number;
  readonly budget: number;
  readonly spent: Field;
}

const UNTOLD: readonly string[] = [];

export class PackedCluster implements PackedSteps {
  readonly #cluster: Cluster;
  /** The place of each slot of the cluster's state. */
  readonly #fields: readonly Field[];
  /** The transition of each kind of input, from `RESTART` on. */
  readonly #transitions: readonly number[];
  readonly #faults: { readonly [name: string]: Fault | undefined };
  /** The state whose steps are taken, in the cluster's slots. */
  readonly #source: Int32Array;
  #after!: Int32Array;
  #take!: Take;

  constructor(instance: Instance, cluster: Cluster, budgets: readonly string[]) {
    const transitionOf = (name: string): number => instance.transitions.findIndex((one) => one.name === name);
    const cells = (name: string): Field[] =>
      Array.from({ length: cluster.nodes }, (_, at) => fieldAt(instance, name, at));
    const fault = (name: string): Fault | undefined => {
      const budget = instance.budgets[name];
      return budget
        ? { transition: transitionOf(name), budget, spent: fieldAt(instance, "spent", name) }
        : undefined;
    };
    this.#cluster = cluster;
    this.#fields = [
      ...[fieldAt(instance, "ado"), fieldAt(instance, "requests"), ...cells("nodes"), ...cells("network")],
      ...budgets.map((name) => fieldAt(instance, "used", name)),
    ];
    this.#transitions = ["restart", "receive", ...budgets].map(transitionOf);
    this.#faults = {
      crash: fault("crash"),
      duplicate: fault("duplicate"),
      lose: fault("lose"),
      resend: fault("resend"),
    };
    this.#source = cluster.state.slice();
  }

  expand(before: Int32Array, after: Int32Array, take: Take): void {
    const cluster = this.#cluster;
    this.#after = after;
    this.#take = take;
    for (let slot = 0; slot < this.#fields.length; slot++)
      cluster.state[slot] = this.#source[slot] = read(before, this.#fields[slot]!);
    const { crash, duplicate, lose, resend } = this.#faults;
    const crashes = isLeft(crash, before) ? crash : undefined;
    for (let at = 0; at < cluster.nodes; at++) {
      for (let kind = RESTART; kind < RESTART + this.#transitions.length; kind++)
        this.#giveAll(at, kind, crashes);
      const move = crashes && cluster.crashFor(at);
      if (move !== undefined) {
        cluster.move(at, move);
        this.#emitFault(crashes!);
      }
      if (isLeft(duplicate, before)) this.#disturb(duplicate, at, cluster.arrivals(at), cluster.duplicate);
      if (isLeft(lose, before)) this.#disturb(lose, at, cluster.arrivals(at), cluster.lose);
      if (isLeft(resend, before)) this.#disturb(resend, at, cluster.resends(at), cluster.send);
    }
  }

  /** Gives a node each input of one kind, and lets it crash within each call. */
  #giveAll(at: number, kind: number, crash: Fault | undefined): void {
    const cluster = this.#cluster;
    const inputs = cluster.offers(at, kind);
    for (let i = 0; i < inputs.length; i++) {
      const input = inputs[i]!;
      const move = cluster.moveFor(at, kind, input);
      if (move === undefined) continue;
      cluster.give(at, kind, input, move);
      this.#emit(this.#transitions[kind - RESTART]!);
      if (crash === undefined) continue;
      const options = cluster.moves.of(cluster.state[LOCALS + at]!, input);
      for (let cut = 0; cut < options.cuts.length; cut++) {
        cluster.give(at, kind, input, cluster.moves.crashWithin(options, cut));
        this.#emitFault(crash);
      }
    }
  }

  #disturb(
    fault: Fault,
    at: number,
    messages: readonly number[],
    change: (at: number, message: number) => void,
  ): void {
    for (const message of messages) {
      change.call(this.#cluster, at, message);
      this.#emitFault(fault);
    }
  }

  #emitFault({ transition, spent }: Fault): void {
    write(this.#after, spent, read(this.#after, spent) + 1);
    this.#emit(transition);
  }

  /** Hands the cluster's state to the search, and puts the cluster back. */
  #emit(transition: number): void {
    const { state } = this.#cluster;
    const source = this.#source;
    for (let slot = 0; slot < state.length; slot++) {
      if (state[slot] === source[slot]) continue;
      write(this.#after, this.#fields[slot]!, state[slot]!);
      state[slot] = source[slot]!;
    }
    this.#take(transition, UNTOLD);
  }
}

function isLeft(fault: Fault | undefined, words: Int32Array): fault is Fault {
  return fault !== undefined && read(words, fault.spent) < fault.budget;
}

const read = (words: Int32Array, { word, shift, mask }: Field): number => (words[word]! >>> shift) & mask;

function write(words: Int32Array, { word, shift, mask }: Field, number: number): void {
  words[word] = (words[word]! & ~(mask << shift)) | (number << shift);
}

/** A field of the state; or, with `inner`, an element of that array or a field of that record. */
function fieldAt({ root, address }: Instance, name: string, inner?: number | string): Field {
  const [type, at] = [new Map(root.fields).get(name)!, part(address, name)];
  const field = ({ word, shift }: Position, { bits }: Scalar<unknown>): Field => ({
    word,
    shift,
    mask: 2 ** bits - 1,
  });
  if (inner === undefined) return field(at as Position, type as Scalar<unknown>);
  if (typeof inner === "number") {
    const cells = type as CellsPlace<unknown>;
    return field(cells.positionOf(at, inner), cells.item);
  }
  const fields = new Map((type as RecordPlace<object, unknown>).fields);
  return field(part(at, inner) as Position, fields.get(inner) as Scalar<unknown>);
}
