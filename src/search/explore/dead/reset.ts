/** Generates the code that finds the dead parts of a state, and resets them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { tabulateCodeMap, valueMapLookupSource } from "../../../modelling/schema/exchange.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import type { Elements } from "../../../modelling/schema/types/set-drafts.ts";
import type { CompiledDeadValueRule } from "./applied-rules.ts";
import type { MessageFieldValues } from "./rules.ts";
import { areFieldValuesCompatible, type StateBitLayout } from "./state-map.ts";

export interface DeadValueReset {
  /** Sets each rule's entry of `isDead` to 1 if its part is dead in `state`, and else to 0. */
  classify(state: Int32Array, isDead: Int32Array): void;
  /** Resets the dead parts of the state in the words. No guard is reset, so the same parts are dead afterwards. */
  reset(): void;
}

/** The rules of one set are the bits of a number, so many at a time. */
const TOGETHER = 30;

export function compileDeadValueReset(
  map: StateBitLayout,
  rules: readonly CompiledDeadValueRule[],
  words: Int32Array,
): DeadValueReset {
  const unit = new GeneratedCodeUnit(words);
  const testIn = (state: string, { guards, table }: CompiledDeadValueRule): string => {
    const valuation = guards.reduce(
      (sum, { word, shift, mask, size }) =>
        `(${sum}) * ${size} + ((${state}[${word}] & ${mask}) >>> ${shift})`,
      "0",
    );
    return `${unit.bind(table, "table")}[${valuation}]`;
  };
  const bySet = new Map<number, CompiledDeadValueRule[]>();
  const resets = rules.flatMap((rule) => {
    const { part, bits } = rule;
    if (part.kind === "messages" && !hasOwnBits(map, part.leaf)) {
      getOrCreate(bySet, part.leaf, () => []).push(rule);
      return [];
    }
    const code = part.kind === "content" ? 1 << map.fewCodesOf(part.leaf)!.shift : 0;
    const writes = bits.map(({ word, mask }) => `w[${word}] = (w[${word}] & ${~mask}) | ${code};`);
    return `if (${testIn("w", rule)} === 1) { ${writes.join(" ")} }`;
  });
  for (const [leaf, all] of bySet)
    for (let at = 0; at < all.length; at += TOGETHER) {
      const some = all.slice(at, at + TOGETHER);
      const dead = some.map((rule, i) => `(${testIn("w", rule)} << ${i})`).join(" | ");
      resets.push(`{ const dead = ${dead}; if (dead !== 0) ${dropSource(unit, map, leaf, some)} }`);
    }
  return unit.evaluate(`{
    classify(state, isDead) { ${rules.map((rule, i) => `isDead[${i}] = ${testIn("state", rule)};`).join("\n")} },
    reset() { ${resets.join("\n")} },
  }`);
}

function hasOwnBits(map: StateBitLayout, leaf: number): boolean {
  const { type } = map.leaves[leaf]!;
  return (
    type instanceof MutableSetType &&
    type.sparse === undefined &&
    map.messagesOf(leaf, Infinity) !== undefined
  );
}

/** Generates code that drops from a set the messages of those `rules` whose bits are set in `dead`. */
function dropSource(
  unit: GeneratedCodeUnit,
  map: StateBitLayout,
  leaf: number,
  rules: readonly CompiledDeadValueRule[],
): string {
  const { type, address } = map.leaves[leaf]!;
  const set = type as MutableSetType<MessageFieldValues, Elements<MessageFieldValues>>;
  const rulesOf = (message: MessageFieldValues): number =>
    rules.reduce(
      (bits, { part }, i) =>
        part.kind === "messages" && areFieldValuesCompatible(part.fields, message) ? bits | (1 << i) : bits,
      0,
    );
  if (set.sparse !== undefined) {
    const owners = tabulateCodeMap(set.item, (code) => rulesOf(set.item.decode(code)));
    return set.sparse.filterSource(
      address,
      (code) => `(${valueMapLookupSource(unit, owners, code)} & dead) === 0`,
    );
  }
  const drop = (words: Int32Array, dead: number): void =>
    set.store(
      words,
      address,
      set.load(words, address).filter((message) => (rulesOf(message) & dead) === 0),
      "",
    );
  return `${unit.bind(drop, "drop")}(w, dead);`;
}
