/**
 * Finds the fields that keep growing from level to level, as a hint to why a search does not end. This is only an
 * observation: a field that grew up to the newest level may still stop.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import { packedSizeMeasurerOf, type SizeMeasuredField } from "../../../modelling/schema/sizes.ts";
import { readStoredState } from "../kernel/read-state.ts";
import { SearchControlIndex, type SearchMemory, STATES_PER_BLOCK } from "../kernel/search-memory.ts";

/** A part of the state whose size kept rising, or a number that kept falling, up to the newest level. */
export interface GrowingField extends SizeMeasuredField {
  /** For some depths, in ascending order, the size that is farthest from those of the initial states. */
  readonly levels: readonly { readonly depth: number; readonly size: number }[];
}

/** How many levels are compared with the first. They are evenly spaced up to the newest complete one. */
const LEVELS = 4;
/** In a shallower search, every model seems to grow for ever. A field without a declared bound needs a deeper one. */
const MIN_DEPTH = 6;
const MIN_DEPTH_WITHOUT_END = 20;
/** A field whose range is smaller than this is ignored, since its bound is near. */
const MIN_ROOM = 32;
/** So is a field that cannot grow this many times as much as it has grown so far. */
const MIN_PROSPECT = 4;
/** A field is levelling off if its late growth is less than this fraction of its early growth. */
const STEADINESS = 0.6;
const SAMPLES_A_LEVEL = 5000;
const MAX_NAMED = 3;

/** The range of a measure in one level. */
interface Extent {
  readonly least: number;
  readonly most: number;
}

/**
 * The fields that keep growing, those with the most room first; none while the levels get smaller. It reads a sample of
 * the states, which takes a few microseconds for each.
 */
export function growingFields(
  instance: Instance,
  memory: SearchMemory,
  samples = SAMPLES_A_LEVEL,
): GrowingField[] {
  const newest = memory.control[SearchControlIndex.depth]!;
  if (newest < MIN_DEPTH) return [];
  const depths = Array.from({ length: LEVELS + 1 }, (_, i) => Math.round((newest * i) / LEVELS));
  if (widthOf(memory, newest) < widthOf(memory, depths.at(-2)!)) return [];
  const found = [...extentsIn(instance, memory, depths, samples)].flatMap(([measure, extents]) => [
    ...growthOf(measure, depths, extents, 1),
    ...growthOf(measure, depths, extents, -1),
  ]);
  const ranked = found.sort((a, b) => b.prospect - a.prospect).map(({ growing }) => growing);
  return ranked
    .filter(({ field }) => !ranked.some((other) => isWithin(field, other.field)))
    .slice(0, MAX_NAMED);
}

/** How many states a level has. It must be complete. */
const widthOf = ({ levels, fill }: SearchMemory, depth: number): number =>
  fill.subarray(levels[depth]!, levels[depth + 1]!).reduce((sum, states) => sum + states, 0);

/** Describes the growth of a measure, or its decline if `way` is −1. The result is empty unless the trend is steady. */
function growthOf(
  measure: SizeMeasuredField,
  depths: readonly number[],
  extents: readonly (Extent | undefined)[],
  way: 1 | -1,
): { growing: GrowingField; prospect: number }[] {
  const sizes = extents.map((extent) => extent && way * (way === 1 ? extent.most : extent.least));
  const end = way === 1 ? measure.most : -measure.least;
  // An element of a collection that is empty at first has no size in the first level.
  const start = sizes[0] === undefined ? 1 : 0;
  const origin = sizes[0] ?? (way === 1 ? measure.least : -(measure.most ?? 0));
  const known = sizes.slice(start).map((size) => size ?? -Infinity);
  const isRising = known.every((size, i) => size > (known[i - 1] ?? -Infinity));
  if (!isRising) return [];
  const middle = known.length >> 1;
  const first = known[0]!;
  const half = known[middle]!;
  const last = known.at(-1)!;
  const early = (half - first) / middle;
  const late = (last - half) / (known.length - 1 - middle);
  const prospect = end === null ? MIN_PROSPECT : (end - last) / (last - origin);
  if (late < STEADINESS * early || prospect < MIN_PROSPECT) return [];
  if (end === null && depths.at(-1)! < MIN_DEPTH_WITHOUT_END) return [];
  const levels = known.map((size, i) => ({ depth: depths[start + i]!, size: way * size }));
  return [{ prospect, growing: { ...measure, levels } }];
}

/** The range of each measure in a sample of each level. */
function extentsIn(
  { root, address }: Instance,
  memory: SearchMemory,
  depths: readonly number[],
  samples: number,
): Map<SizeMeasuredField, (Extent | undefined)[]> {
  const { fill, levels } = memory;
  const extents = new Map<SizeMeasuredField, (Extent | undefined)[]>();
  const state = new Int32Array(memory.words);
  const gauge = packedSizeMeasurerOf(root, MIN_ROOM);
  if (gauge === undefined) return extents;
  for (const [i, depth] of depths.entries()) {
    const note = (measure: SizeMeasuredField, size: number): void => {
      const all = extents.get(measure) ?? depths.map(() => undefined);
      const { least = size, most = size } = all[i] ?? {};
      all[i] = { least: Math.min(least, size), most: Math.max(most, size) };
      extents.set(measure, all);
    };
    const [start, end] = [levels[depth]! * STATES_PER_BLOCK, levels[depth + 1]! * STATES_PER_BLOCK];
    const stride = Math.max(1, Math.floor((end - start) / samples));
    for (let index = start; index < end; index += stride) {
      if (index % STATES_PER_BLOCK >= fill[Math.floor(index / STATES_PER_BLOCK)]!) continue;
      gauge(readStoredState(memory, index, state), address, note);
    }
  }
  return extents;
}

/** Whether a field lies in the elements of another. If so, only the outer one is reported. */
function isWithin(field: string, other: string): boolean {
  return field.startsWith(`${other}[*]`);
}

/** Looks for growing fields now and then during a search. */
export class FieldGrowthWatch {
  readonly #instance: Instance;
  readonly #memory: SearchMemory;
  readonly #looksBetween: number;
  #looks = 0;
  #depth = 0;
  #found: string | undefined;

  /** Only one in `looksBetween` calls of {@link look} reads states. */
  constructor(instance: Instance, memory: SearchMemory, looksBetween: number) {
    this.#instance = instance;
    this.#memory = memory;
    this.#looksBetween = looksBetween;
  }

  /** The growing field with the most room, as of the latest sample. */
  look(): string | undefined {
    const depth = this.#memory.control[SearchControlIndex.depth]!;
    if (++this.#looks % this.#looksBetween === 0 && depth !== this.#depth) {
      this.#depth = depth;
      this.#found = growingFields(this.#instance, this.#memory, WATCHED_SAMPLES)[0]?.field;
    }
    return this.#found;
  }
}

/** A smaller sample, because the watching thread has other work and shares its processor with a worker. */
const WATCHED_SAMPLES = 300;
