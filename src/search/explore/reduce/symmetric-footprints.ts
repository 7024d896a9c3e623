/**
 * Closes footprints under the exchanges of interchangeable ids. A loop over nodes that stops early, as `every` does, reads
 * only the first ones in a representative, though its result depends on all of them alike.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { statePartBitMask } from "../../../modelling/schema/drafts/bits.ts";
import type { SchemaLeaf } from "../../../modelling/schema/leaves.ts";
import {
  type IdPermutationEffect,
  type Permutation,
  permutedValueCode,
} from "../../../modelling/schema/moved-ids.ts";
import { internedTypesIn } from "../../../modelling/schema/parts.ts";
import { containsSymmetrySort, renameIds, transposition } from "../../../modelling/schema/renaming.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import { EnabledStepEnumerator } from "../steps/enabled-steps.ts";
import {
  type MoveDescription,
  MoveFootprintRecorder,
  type MoveReadWriteMasks,
} from "../steps/move-recorder.ts";
import { packedInitialStatesOrNone, sampleStates } from "../steps/sample.ts";
import { positionsOfSetBits } from "./dependence.ts";
import { PermutedStates } from "./permuted-states.ts";
import { type IdGroup, idPermutationEffectOf } from "./symmetry.ts";

/** For each bit or move, those that an exchange may turn it into. */
type Targets = readonly (readonly number[])[];

interface Exchange {
  readonly bits: Targets;
  readonly moves: Targets;
}

/** The steps of so many states show which parameters an exchange renames. */
const SAMPLES = 100;

const known = new WeakMap<Instance, Map<string, readonly Exchange[]>>();

/** The least footprints that include the observed ones, and that every exchange maps to themselves. */
export function symmetricFootprints(
  instance: Instance,
  groups: readonly IdGroup[],
  observed: MoveReadWriteMasks,
): MoveReadWriteMasks {
  if (groups.length === 0) return observed;
  const ofInstance = getOrCreate(known, instance, () => new Map<string, readonly Exchange[]>());
  const exchanges = getOrCreate(ofInstance, JSON.stringify(groups), () => exchangesOf(instance, groups));
  const size = 32 * instance.words;
  const closed = (prints: Int32Array): Int32Array => {
    const all = prints.slice();
    const open = [...positionsOfSetBits(all)];
    for (let at = open.pop(); at !== undefined; at = open.pop())
      for (const { bits, moves } of exchanges)
        for (const move of moves[Math.floor(at / size)]!)
          for (const bit of bits[at % size]!) {
            const to = move * size + bit;
            if ((all[to >>> 5]! & (1 << to)) === 0) open.push(to);
            all[to >>> 5]! |= 1 << to;
          }
    return all;
  };
  return { read: closed(observed.read), wrote: closed(observed.wrote), added: closed(observed.added) };
}

function exchangesOf(instance: Instance, groups: readonly IdGroup[]): Exchange[] {
  const moves = new MoveFootprintRecorder(instance);
  const images = new PermutedStates(instance, groups);
  const states = sampleStates(
    new EnabledStepEnumerator(instance),
    packedInitialStatesOrNone(instance),
    SAMPLES,
  );
  const renamings = groups.flatMap((group) => {
    const ids = idPermutationEffectOf(instance, group);
    const imageAt = (i: number): Permutation => transposition(ids.sort, group.first + i, group.first + i + 1);
    return Array.from({ length: group.size - 1 }, (_, i) => ({ ids, image: imageAt(i), group }));
  });
  return renamings.map(({ ids, image, group }, exchange) => {
    const candidates = candidatesFor(instance, moves.moves, { ids, image, isRole: "sites" in group });
    const mirror = (state: Int32Array): Int32Array =>
      images.make([[exchange]], state).all.slice(state.length, 2 * state.length);
    for (const state of states) {
      const mirrored = new Set(stepsIn(moves, mirror(state)).map(({ move, after }) => `${move} ${after}`));
      for (const { move, after } of stepsIn(moves, state)) {
        const { action } = moves.moves[move]!;
        const expected = mirror(after);
        candidates[action] = candidates[action]!.filter((to) => mirrored.has(`${to(move)} ${expected}`));
      }
    }
    const targets = moves.moves.map(({ action }, move) => {
      const left = candidates[action]!;
      if (left.length > 0) return left.map((to) => to(move));
      // Nothing explains the steps, so a ring through all moves of the action makes them share their footprints.
      const isLast = moves.moves[move + 1]?.action !== action;
      return [move, isLast ? moves.moves.findIndex((other) => other.action === action) : move + 1];
    });
    return { bits: bitTargets(instance, ids, image), moves: targets };
  });
}

/** The steps of a state; none where an action throws, which the search reports. */
function stepsIn(moves: MoveFootprintRecorder, state: Int32Array): { move: number; after: Int32Array }[] {
  moves.before.set(state);
  try {
    moves.list();
  } catch {
    return [];
  }
  return moves.found.slice(0, moves.count).map((move, step) => ({
    move,
    after: moves.after.slice(step * state.length, (step + 1) * state.length),
  }));
}

/** For each action, the ways in which an exchange could map its moves. In a role, any parameter may keep its ids. */
function candidatesFor(
  { transitions }: Instance,
  moves: readonly MoveDescription[],
  {
    ids,
    image,
    isRole,
  }: { readonly ids: IdPermutationEffect; readonly image: Permutation; readonly isRole: boolean },
): ((move: number) => number)[][] {
  return transitions.map(({ parameters }, action) => {
    const first = moves.findIndex((move) => move.action === action);
    const numbered = parameters.filter(([name]) => first >= 0 && Object.hasOwn(moves[first]!.choice, name));
    // A move's number has the codes of its parameters as digits.
    let candidates = [(_move: number): number => 0];
    for (const [name, { type, within, numbering }] of numbered) {
      if (type === undefined) return [];
      const set = ids.leaves.find((leaf) => leaf.type === within);
      const same = (value: unknown): unknown => value;
      const renamed = (value: unknown): unknown =>
        set ? (ids.valuesOf(set)?.rename(value, image) ?? value) : renameIds(type, value, ids.sort, image);
      const ways = isRole && !set && containsSymmetrySort(type, ids.sort) ? [renamed, same] : [renamed];
      candidates = candidates.flatMap((earlier) =>
        ways.map(
          (way) => (move: number) =>
            earlier(move) * numbering!.count + type.encode(way(moves[move]!.choice[name]), name),
        ),
      );
    }
    return candidates.map((offset) => (move) => first + offset(move));
  });
}

function bitTargets({ words }: Instance, ids: IdPermutationEffect, image: Permutation): Targets {
  const targets = Array.from({ length: 32 * words }, (_, bit) => [bit]);
  const bitsAt = (leaf: SchemaLeaf): number[] => [...positionsOfSetBits(statePartBitMask(leaf, words))];
  for (const leaf of ids.leaves) {
    const [from, to] = [bitsAt(leaf), bitsAt(ids.targetOf(leaf, image))];
    // Only a set with a bit for each element is accessed in parts that ids tell apart.
    const values = leaf.type instanceof MutableSetType && !leaf.type.sparse ? ids.valuesOf(leaf) : undefined;
    const isInterned = values !== undefined && internedTypesIn(values.type).length > 0;
    for (const [code, bit] of from.entries())
      targets[bit] = isInterned ? to : [to[values ? permutedValueCode(values, code, image) : code]!];
  }
  return targets;
}
