/** Compares a call with its image under a rotation of the nodes. Messages and stored values are opaque, and only counted. */

import { hasSameJsonText, isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { observedMembershipOf } from "../../../specifications/refine/members.ts";
import { isSyncingEffect } from "../calls/disk.ts";
import type { CachedNodeCall, NodeHostingSetup } from "../calls/node-calls.ts";
import { printJson } from "../calls/print-json.ts";
import { isNonEmptyStringOrObject } from "../calls/unread-fields.ts";
import { type LocalState, observationOf } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";

export interface NodeRotationOptions {
  /** How many places each node moves on. */
  readonly by: number;
  /** Whether the harness's own fields of an observation count. */
  readonly readsAll: boolean;
  readonly canCrash: boolean;
  /** Whether it matters which receivers come before a crash, since a message that was sent cannot stay behind. */
  readonly ordersSends: boolean;
  /** All that clients may ask. A rotation leaves these as they are. */
  readonly requests: readonly Json[];
}

type Fields = { readonly [name: string]: Json | undefined };

export class NodeRotationCallComparer {
  readonly #nodes: NodeHostingSetup;
  readonly #options: NodeRotationOptions;

  constructor(nodes: NodeHostingSetup, options: NodeRotationOptions) {
    this.#nodes = nodes;
    this.#options = options;
  }

  imageOf(node: number): number {
    return (node + this.#options.by) % this.#nodes.count;
  }

  /** `their term is 3 and 4`; `undefined` if the calls look alike. */
  differenceOf(call: CachedNodeCall, image: CachedNodeCall): string | undefined {
    const { locals, count } = this.#nodes;
    const [one, other] = [locals.decode(call.next), locals.decode(image.next)];
    if ((one._host.failure === undefined) !== (other._host.failure === undefined))
      return "only one of them fails";
    const [seen, seenInImage] = [this.#fieldsOf(one), this.#fieldsOf(other)];
    if (!hasSameJsonText(this.#membersOf(one, this.#options.by), this.#membersOf(other, 0)))
      return "their members are not renamed with them";
    const name = Object.keys({ ...seen, ...seenInImage }).find(
      (name) => !this.#isAlike(name, seen[name], seenInImage[name]),
    );
    if (name !== undefined)
      return `their ${name} is ${printJson(seen[name] ?? null)} and ${printJson(seenInImage[name] ?? null)}`;
    for (let to = 0; to < count; to++)
      if (this.#effectsSeenBy(call, to) !== this.#effectsSeenBy(image, this.imageOf(to)))
        return `they differ in what they store, answer, or send to ${roundOwnerText(to)} and ${roundOwnerText(this.imageOf(to))}`;
    const rotated = this.#receiversOf(call).map((to) => this.imageOf(to));
    if (this.#options.ordersSends && !hasSameJsonText(rotated, this.#receiversOf(image)))
      return "they send to their peers in different orders, and a crash can come in between";
    return this.#areRenamed(resultsOf(call), resultsOf(image)) ? undefined : "they give different answers";
  }

  /** The messages of a call with those of its image, which looks alike. */
  pairedSends(call: CachedNodeCall, image: CachedNodeCall): [number, number][] {
    const sends = ({ effects }: CachedNodeCall, to: number): number[] =>
      effects.filter((one) => typeof one === "number").filter((one) => this.#receiverOf(one) === to);
    return Array.from({ length: this.#nodes.count }, (_, to) => {
      const counterparts = sends(image, this.imageOf(to));
      return sends(call, to).map((message, i): [number, number] => [message, counterparts[i]!]);
    }).flat();
  }

  #receiversOf({ effects }: CachedNodeCall): number[] {
    return effects.flatMap((effect) => (typeof effect === "number" ? this.#receiverOf(effect) : []));
  }

  #receiverOf(message: number): number {
    return this.#nodes.inputs.decode(message).to!;
  }

  /** The voters, outgoing voters and learners of a node, each moved on `by` places. */
  #membersOf(local: LocalState, by: number): number[][] {
    const lists: (readonly number[])[] = Object.values(observedMembershipOf(local) ?? {});
    return lists.map((nodes) => nodes.map((node) => (node + by) % this.#nodes.count).sort((a, b) => a - b));
  }

  #fieldsOf(local: LocalState): Fields {
    const { _host, ...all } = local;
    const { log, applied, ...others } = this.#options.readsAll ? all : (observationOf(local) ?? {});
    return {
      ...(others as Fields),
      "list of terms": log?.map(({ term }) => term),
      "list of values": log?.map(({ value = null }) => value),
      [Array.isArray(applied) ? "list of applied values" : "applied"]: applied,
    };
  }

  #effectsSeenBy({ effects }: CachedNodeCall, to: number): string {
    const words = effects.flatMap((effect) => {
      if (typeof effect === "number") return this.#receiverOf(effect) === to ? "send" : [];
      if (effect.kind === "answer") return effect.id;
      if (effect.kind === "job") return `job ${effect.queue}`;
      return this.#options.canCrash ? `${effect.kind} ${isSyncingEffect(effect)}` : [];
    });
    // Only a crash can tell the order.
    return (this.#options.canCrash ? words : words.sort()).join();
  }

  #isAlike(field: string, one: Json | undefined, other: Json | undefined): boolean {
    if (COUNTS.includes(field)) return hasSameJsonText(one, other);
    const areOrdered = SEQUENCES.includes(field) && Array.isArray(one) && Array.isArray(other);
    return areOrdered ? this.#areRenamed(one, other) : this.#isRenamed(one, other);
  }

  #areRenamed(some: readonly Json[], others: readonly Json[]): boolean {
    return some.length === others.length && some.every((one, i) => this.#isRenamed(one, others[i]));
  }

  /** Whether a value may be another with the nodes renamed. They may count from 0 or 1, be part of a text, or index a list. */
  #isRenamed(one: Json | undefined, other: Json | undefined): boolean {
    if (hasSameJsonText(one, other)) return true;
    if (
      this.#options.requests.some(
        (request) => isNonEmptyStringOrObject(request) && isSameJsonValue(request, one),
      )
    )
      return false;
    if (typeof one === "number")
      return [0, 1].some(
        (first) =>
          one >= first && one - first < this.#nodes.count && this.imageOf(one - first) + first === other,
      );
    if (typeof one === "string" && typeof other === "string")
      return withoutDigits(one) === withoutDigits(other);
    if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
    const [items, counterparts] = [Object.entries(one), Object.entries(other)];
    return (
      items.length === counterparts.length &&
      items.every(([key, item]) =>
        counterparts.some(
          ([name, counterpart]) => this.#isRenamed(key, name) && this.#isRenamed(item, counterpart),
        ),
      )
    );
  }
}

/** The fields that cannot hold the number of a node. */
const COUNTS = ["term", "leads", "compacted", "committed", "applied", "list of terms"];
/** The lists whose order no renaming changes. */
const SEQUENCES = ["list of values", "list of applied values"];

const withoutDigits = (text: string): string => text.replaceAll(/\d/g, "");

const resultsOf = ({ effects }: CachedNodeCall): Json[] =>
  effects.flatMap((effect) =>
    typeof effect !== "number" && effect.kind === "answer" ? [effect.result] : [],
  );
