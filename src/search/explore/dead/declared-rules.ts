/** Turns a model's declarations of dead values into rules, by asking each about all values of the fields that it reads. */

import { didYouMean } from "../../../base/suggestion.ts";
import { packState } from "../../../modelling/model/instance.ts";
import type { DeadValuePredicate } from "../../../modelling/model/model.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { runDiscardingModelReports } from "../../../modelling/schema/drafts/alarm.ts";
import { bitsIntersect } from "../../../modelling/schema/drafts/bits.ts";
import { PackedStateView } from "../steps/packed-view.ts";
import {
  countGuardValuations,
  decodeGuardValuation,
  type GuardBitField,
  writePackedBitField,
} from "./cells.ts";
import { doesRuleResetGuard } from "./guess-rules.ts";
import type { DeadValueRule, MessageFieldValues, ResettableStatePart } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";

/** A declaration cannot be made a rule: the message says why. */
export class WrongDeclaration extends Error {}

/** The fields that a declaration reads may have so many values together. */
const MAX_VALUATIONS = 2 ** 14;

/** @throws WrongDeclaration */
export function declaredDeadValueRules(map: StateBitLayout): DeadValueRule[] {
  const view = new PackedStateView(map.instance);
  const rules = Object.entries(map.instance.dead ?? {}).flatMap(([path, isDead]) => {
    if (typeof isDead !== "function") refuse(path, "it must be a function of the state: write (s) => …");
    return leavesNamed(map, path).flatMap((leaf) =>
      new Declaration(map, view, { path, leaf, isDead }).rules(),
    );
  });
  for (const rule of rules) {
    const other = rules.find((one) => doesRuleResetGuard(map, one, rule));
    if (other !== undefined)
      refuse(
        map.nameOf(rule.part),
        `it reads ${map.nameOf(other.part)}, which can be dead itself: ask other fields`,
      );
  }
  return rules;
}

/** A path names a leaf, or a record or array with all its leaves. */
function leavesNamed(map: StateBitLayout, path: string): number[] {
  const isBelow = (pattern: string): boolean =>
    pattern === path || [".", "["].some((next) => pattern.startsWith(path + next));
  const found = [...map.leaves.keys()].filter((leaf) => isBelow(map.leaves[leaf]!.pattern));
  if (found.length === 0) {
    const patterns = new Set(map.leaves.flatMap(({ pattern }, leaf) => (map.canBeDead(leaf) ? pattern : [])));
    refuse(
      path,
      `the state has no such field; ${didYouMean(path, patterns) ?? `there are ${[...patterns].join(", ")}`}`,
    );
  }
  const withBits = found.filter((leaf) => map.bits[leaf]!.length > 0);
  if (!withBits.every((leaf) => map.canBeDead(leaf)))
    refuse(path, "actions draw their parameters from it in a way that the proof cannot follow");
  return withBits;
}

function refuse(path: string, why: string): never {
  throw new WrongDeclaration(`dead["${path}"]: ${why}`);
}

class Declaration {
  readonly #map: StateBitLayout;
  readonly #view: PackedStateView;
  readonly #path: string;
  readonly #leaf: number;
  readonly #isDead: DeadValuePredicate<unknown>;
  /** The fields of a message that the declaration has asked for. */
  readonly #asked = new Set<string>();
  #error: unknown;
  #hasAnswered = false;

  constructor(
    map: StateBitLayout,
    view: PackedStateView,
    { path, leaf, isDead }: { path: string; leaf: number; isDead: DeadValuePredicate<unknown> },
  ) {
    this.#map = map;
    this.#view = view;
    this.#path = path;
    this.#leaf = leaf;
    this.#isDead = isDead;
  }

  /** @throws WrongDeclaration */
  rules(): DeadValueRule[] {
    const rules = this.#allRules();
    if (!this.#hasAnswered) refuse(this.#path, `it threw ${thrownText(this.#error)}`);
    return rules;
  }

  /** One rule for a field. A set has one for each value of the fields that the declaration asks its messages for. */
  #allRules(): DeadValueRule[] {
    const map = this.#map;
    const leaf = this.#leaf;
    const record = map.recordsIn(leaf);
    if (record === undefined) return this.#ruleFor({ kind: "value", leaf });
    const keys = record.fields.filter(([name]) => this.#asked.has(name));
    const classes = keys.reduce<MessageFieldValues[]>(
      (all, [name, type]) =>
        all.flatMap((fields) => type.values().map((value) => ({ ...fields, [name]: value }))),
      [{}],
    );
    const rules = classes.flatMap((fields) => this.#ruleFor({ kind: "messages", leaf, fields }));
    const other = [...this.#asked].find((name) => !map.keysOf(leaf).includes(name));
    if (other !== undefined)
      refuse(
        this.#path,
        `it asks a message for ${other}; it can ask for ${map.keysOf(leaf).join(", ") || "no field"}`,
      );
    return this.#asked.size > keys.length ? this.#allRules() : rules;
  }

  /** Begins without guards, and begins again whenever the declaration reads another cell. */
  #ruleFor(part: ResettableStatePart, guards: readonly GuardBitField[] = []): DeadValueRule[] {
    const { instance, cells, leaves, bits } = this.#map;
    const count = countGuardValuations(guards);
    if (count > MAX_VALUATIONS)
      refuse(
        this.#path,
        `the fields that it reads have more than ${MAX_VALUATIONS} values together: ask fewer`,
      );
    const state = packState(instance, instance.root.initial);
    const dead: number[] = [];
    for (let valuation = 0; valuation < count; valuation++) {
      for (const [i, code] of decodeGuardValuation(valuation, guards).entries())
        writePackedBitField(state, guards[i]!, code);
      if (this.#answer(state, part)) dead.push(valuation);
      const unknown = this.#view.touched;
      for (const { word, mask } of guards) unknown[word]! &= ~mask;
      if (unknown.every((word) => word === 0)) continue;
      const read = cells.filter((cell) => bitsIntersect([cell], unknown));
      if (read.length > 0) return this.#ruleFor(part, [...guards, ...read]);
      const large = leaves.find((_, leaf) => bitsIntersect(bits[leaf]!, unknown));
      if (large)
        refuse(
          this.#path,
          `it reads ${large.path}, which has too many values: ask small fields, such as a role`,
        );
    }
    return dead.length === 0
      ? []
      : [{ part, guards: guards.map((cell) => cells.indexOf(cell)), dead, edges: [], isDeclared: true }];
  }

  /** Where the declaration throws, the message or the values of its guards may be impossible, so the part counts as live. */
  #answer(state: Int32Array, part: ResettableStatePart): boolean {
    const { indices } = this.#map.leaves[this.#leaf]!;
    const place: unknown[] = indices
      .slice(0, this.#path.split("[*]").length - 1)
      .map(({ type, code }) => type.decode(code));
    if (part.kind === "messages") place.push(this.#messageWith(part.fields));
    this.#view.show(state);
    let answer: unknown;
    try {
      answer = runDiscardingModelReports(() => this.#isDead(this.#view.draft, ...place));
    } catch (error) {
      this.#error ??= error;
      return false;
    }
    this.#hasAnswered = true;
    if (typeof answer !== "boolean")
      refuse(this.#path, `it answered ${String(answer)}: it must answer true or false`);
    return answer;
  }

  #messageWith(fields: MessageFieldValues): MessageFieldValues {
    return new Proxy(
      { ...this.#map.recordsIn(this.#leaf)!.initial, ...fields },
      {
        get: (message: MessageFieldValues, name) => {
          if (typeof name === "string" && name !== "type") this.#asked.add(name);
          return message[name as string];
        },
      },
    );
  }
}
