/**
 * Prepares rules for a search. Under symmetry a rule also applies with the ids exchanged: otherwise a value that was reset
 * could count as live in the representative of its state.
 */

import type { WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import {
  type IdPermutationEffect,
  type Permutation,
  permutedValueCode,
} from "../../../modelling/schema/moved-ids.ts";
import { transposition } from "../../../modelling/schema/renaming.ts";
import { type IdGroup, idPermutationEffectOf } from "../reduce/symmetry.ts";
import {
  countGuardValuations,
  decodeGuardValuation,
  encodeGuardValuation,
  type GuardBitField,
} from "./cells.ts";
import {
  type DeadValueRule,
  type MessageFieldValues,
  type ResettableStatePart,
  withLiveGuardValuations,
} from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";

export interface CompiledDeadValueRule {
  readonly part: ResettableStatePart;
  readonly bits: WordMasks;
  readonly guards: readonly GuardBitField[];
  /** 1 for each valuation in which the part is dead. */
  readonly table: Uint8Array;
  /** The number of the rule that this is an image of, and that rule's valuation for each of its own. */
  readonly rule: number;
  readonly origins: readonly number[];
  readonly isDeclared: boolean;
}

type Placed = Pick<CompiledDeadValueRule, "part" | "guards" | "origins">;

export function compileDeadValueRules(
  map: StateBitLayout,
  rules: readonly DeadValueRule[],
  groups: readonly IdGroup[],
): CompiledDeadValueRule[] {
  const imagesOf = imageLister(map, groups);
  const distinct = new Map<string, CompiledDeadValueRule>();
  for (const [rule, one] of rules.entries())
    for (const image of imagesOf(one)) {
      const table = tableOf(one, image);
      const key = `${placeOf(map, image)} ${table.join("")}`;
      const isDeclared = one.isDeclared === true;
      if (!distinct.has(key))
        distinct.set(key, { ...image, table, rule, isDeclared, bits: map.bitsOf(image.part) });
    }
  return [...distinct.values()];
}

/** Merges the rules that are images of each other. The part is dead only where all of them say so. */
export function mergeSymmetricRules(
  map: StateBitLayout,
  rules: readonly DeadValueRule[],
  groups: readonly IdGroup[],
): DeadValueRule[] {
  const imagesOf = imageLister(map, groups);
  const kept: DeadValueRule[] = [];
  const known = new Map<string, { readonly at: number; readonly origins: readonly number[] }>();
  for (const rule of rules) {
    const images = imagesOf(rule);
    const own = images[0]!;
    const other = known.get(placeOf(map, own));
    if (other === undefined) {
      for (const image of images) known.set(placeOf(map, image), { at: kept.length, origins: image.origins });
      // An image with the same part and guards is a second opinion on this very rule.
      const isDead = new Set(rule.dead);
      const sameRuleImages = images.filter((image) => placeOf(map, image) === placeOf(map, own));
      kept.push(
        withLiveGuardValuations(
          rule,
          own.origins.filter((_, i) => sameRuleImages.some(({ origins }) => !isDead.has(origins[i]!))),
        ),
      );
      continue;
    }
    const there = (valuation: number): number => other.origins[own.origins.indexOf(valuation)]!;
    const first = kept[other.at]!;
    const edges = [...first.edges, ...rule.edges.map(([from, to]) => [there(from), there(to)] as const)];
    const dead = new Set(rule.dead.map(there));
    const both = new Set(first.dead.filter((valuation) => dead.has(valuation)));
    kept[other.at] = withLiveGuardValuations(
      { ...first, edges },
      other.origins.filter((valuation) => !both.has(valuation)),
    );
  }
  return kept.filter(({ dead }) => dead.length > 0);
}

/** Returns a function that lists a rule's images, the rule itself first. Their guards are in the order of the cells. */
function imageLister(map: StateBitLayout, groups: readonly IdGroup[]): (rule: DeadValueRule) => Placed[] {
  const exchanges = groups.flatMap((group) => {
    const ids = idPermutationEffectOf(map.instance, group);
    return Array.from({ length: group.size - 1 }, (_, i) => ({
      ids,
      image: transposition(ids.sort, group.first + i, group.first + i + 1),
    }));
  });
  return (rule) => {
    const guards = rule.guards.map((cell) => map.cells[cell]!);
    const origins = Array.from({ length: countGuardValuations(guards) }, (_, valuation) => valuation);
    const images = new Map<string, Placed>();
    const add = (placed: Placed): void => {
      const key = `${placeOf(map, placed)} ${tableOf(rule, placed).join("")}`;
      if (!images.has(key)) images.set(key, placed);
    };
    add(withGuards(map, { part: rule.part, guards, origins }, guards, (_, code) => code));
    for (const placed of images.values())
      for (const { ids, image } of exchanges) add(imageOf(map, placed, ids, image));
    return [...images.values()];
  };
}

function imageOf(map: StateBitLayout, placed: Placed, ids: IdPermutationEffect, image: Permutation): Placed {
  const guards = placed.guards.map(({ leaf, element }) => {
    const target = ids.targetOf(leaf, image);
    const values = ids.valuesOf(leaf);
    const moved = values && element !== undefined ? permutedValueCode(values, element, image) : element;
    return map.cells.find((cell) => cell.leaf === target && cell.element === moved)!;
  });
  const renamed = ({ leaf, element }: GuardBitField, code: number): number => {
    const values = ids.valuesOf(leaf);
    return values && element === undefined ? permutedValueCode(values, code, image) : code;
  };
  return { ...withGuards(map, placed, guards, renamed), part: partImage(map, placed.part, ids, image) };
}

/** Puts `guards` in place of a rule's own, one for one, and sorts them. `renamed` maps the codes of each old guard. */
function withGuards(
  map: StateBitLayout,
  placed: Placed,
  guards: readonly GuardBitField[],
  renamed: (old: GuardBitField, code: number) => number,
): Placed {
  const sorted = guards.toSorted((a, b) => map.cells.indexOf(a) - map.cells.indexOf(b));
  const origins = new Array<number>(placed.origins.length);
  for (const [valuation, origin] of placed.origins.entries()) {
    const codes = decodeGuardValuation(valuation, placed.guards).map((code, i) =>
      renamed(placed.guards[i]!, code),
    );
    origins[
      encodeGuardValuation(
        sorted.map((cell) => codes[guards.indexOf(cell)]!),
        sorted,
      )
    ] = origin;
  }
  return { part: placed.part, guards: sorted, origins };
}

function partImage(
  map: StateBitLayout,
  part: ResettableStatePart,
  ids: IdPermutationEffect,
  image: Permutation,
): ResettableStatePart {
  const from = map.leaves[part.leaf]!;
  const leaf = map.leaves.indexOf(ids.targetOf(from, image));
  const values = ids.valuesOf(from);
  if (part.kind !== "messages" || values === undefined) return { ...part, leaf };
  const message = values.rename(
    { ...map.recordsIn(part.leaf)!.initial, ...part.fields },
    image,
  ) as MessageFieldValues;
  return {
    ...part,
    leaf,
    fields: Object.fromEntries(Object.keys(part.fields).map((name) => [name, message[name]])),
  };
}

function tableOf({ dead }: DeadValueRule, { origins }: Placed): Uint8Array {
  const isDead = new Set(dead);
  return Uint8Array.from(origins, (origin) => (isDead.has(origin) ? 1 : 0));
}

const placeOf = (map: StateBitLayout, { part, guards }: Placed): string =>
  `${JSON.stringify(part)} ${guards.map((cell) => map.cells.indexOf(cell))}`;
