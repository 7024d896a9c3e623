/**
 * Takes and restores snapshots. A snapshot is all that a search needs to resume, taken while no worker is in the middle
 * of a block. It omits the visited table, which is rebuilt from the states.
 */

import { type Instance, internedTypes } from "../../../modelling/model/instance.ts";
import { type AccessPatterns, noAccessPatterns } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { Scalar } from "../../../modelling/schema/drafts/type.ts";
import { internedTypesIn, typesIn } from "../../../modelling/schema/parts.ts";
import type { SharedInternTable } from "../../../modelling/schema/types/interned.ts";
import type { SearchReport } from "../breadth-first/report.ts";
import type { DeadValues } from "../dead/rules.ts";
import { rebuildVisitedTable } from "../kernel/index-states.ts";
import { SnapshotCanonicalizer } from "../kernel/representatives.ts";
import {
  currentLevelBlockRange,
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  searchMemoryBytesUsed,
} from "../kernel/search-memory.ts";
import { SpillControlIndex } from "../kernel/spill-file.ts";
import { FileBackedWordArray } from "../kernel/state-file.ts";
import { countTuples, growTupleSlots, reindexTuples, wordsOfTuples } from "../kernel/tuple-dictionary.ts";
import {
  type Finding,
  stepDetailCountKey,
  terminalStateCountKey,
  VIEW_COMPARISON_COUNT_KEY,
} from "../properties/finding.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import { wordCountOf } from "../steps/words.ts";

/** The small data of a snapshot. It is plain enough to be written as JSON. */
export interface SnapshotHeader {
  /** Words of a state. */
  readonly words: number;
  readonly blocks: number;
  readonly states: number;
  readonly depth: number;
  /** The first block after the current level. */
  readonly levelEnd: number;
  /** Blocks that were claimed, but must be expanded again. */
  readonly unsettled: readonly number[];
  readonly fired: readonly number[];
  readonly events: { readonly [event: string]: number };
  readonly violations: readonly SavedFinding[];
  readonly witnesses: readonly SavedFinding[];
  /**
   * The number of tuples in each dictionary of folding. Missing in the first release, whose states have all their
   * words.
   */
  readonly tuples?: readonly number[];
  /** The access patterns that the search was compiled for, under their stored key. Missing in the first release. */
  readonly habits?: AccessPatterns;
  /** The rules by which dead values were reset. A resumed search keeps them. */
  readonly dead?: DeadValues;
  /** Texts and their characters, for each dictionary of interned values. */
  readonly dictionaries: readonly (readonly [texts: number, characters: number])[];
}

interface SavedFinding {
  readonly property: string;
  readonly depth: number;
  readonly state: readonly number[];
  readonly step: { readonly action: number; readonly after: readonly number[] } | null;
}

type Part = Int32Array | Uint16Array | FileBackedWordArray;

export interface SearchSnapshot {
  readonly header: SnapshotHeader;
  /** The arrays, in a fixed order; their lengths follow from the header. They stay valid while the search continues. */
  readonly parts: readonly Part[];
}

export interface SnapshotOptions {
  readonly everySeconds: number;
  /** Stores a snapshot while the search continues. The next one is not taken before it is done. Never rejects. */
  keep(snapshot: SearchSnapshot): Promise<void>;
}

/** A snapshot that does not fit into the memory or the file that a search may use. */
export class SnapshotTooLarge extends Error {
  /** The size of the snapshot's states. */
  readonly bytes: number;
  readonly place: "memory" | "disk";
  constructor(bytes: number, place: SnapshotTooLarge["place"] = "memory") {
    super(`its states take ${Math.ceil(bytes / 2 ** 20)} MiB`);
    this.bytes = bytes;
    this.place = place;
  }
}

/**
 * Takes a snapshot while all workers are paused, or after the search. `report` covers everything since the initial
 * states.
 */
export function takeSnapshot(
  instance: Instance,
  { memory, dead }: { readonly memory: SearchMemory; readonly dead?: DeadValues | undefined },
  report: SearchReport,
): SearchSnapshot {
  const { control, fill, words } = memory;
  const { findings, settled } = report;
  const blocks = control[SearchControlIndex.blocks]!;
  const dictionaries = dictionariesOf(instance);
  const header: SnapshotHeader = {
    words,
    blocks,
    states: fill.subarray(0, blocks).reduce((sum, states) => sum + states, 0),
    depth: control[SearchControlIndex.depth]!,
    levelEnd: control[SearchControlIndex.levelEnd]!,
    unsettled: settled.unsettled,
    fired: settled.fired,
    // The states that unsettled blocks have added are not checked again, so their comparisons count now.
    events: {
      ...settled.events,
      [VIEW_COMPARISON_COUNT_KEY]: findings.events[VIEW_COMPARISON_COUNT_KEY] ?? 0,
    },
    violations: findings.violations.map(toSavedFinding),
    witnesses: findings.witnesses.map(toSavedFinding),
    tuples: memory.tuples.map(countTuples),
    habits: { ...instance.accessPatterns },
    ...(dead && { dead }),
    dictionaries: dictionaries.map(({ size, length }) => [size, length]),
  };
  const [small, large] = partsOf(header, memory, dictionaries);
  return { header, parts: [...small.map((part) => part.slice()), ...large] };
}

/** Where a part belongs: an array, or something that takes its elements piece by piece as one would. */
export type SnapshotRestoreTarget = Pick<Part, "BYTES_PER_ELEMENT" | "byteLength" | "set">;

/** Stands between a file that stores its states in another layout, and the part for the states. */
export type StateLayoutConverter = (
  memory: SearchMemory,
  states: Part,
  makeRoom: () => boolean,
) => SnapshotRestoreTarget;

/**
 * The arrays of an empty memory that receive the parts of a snapshot. Fill them, then call {@link restoreSnapshot}.
 * @throws NoRoom
 */
export function snapshotArraySinks(
  header: SnapshotHeader,
  instance: Instance,
  memory: SearchMemory,
  maxBytes: number,
  convertStates: StateLayoutConverter = (_, states) => states,
): SnapshotRestoreTarget[] {
  const { control, fill, arena, tuples, disk } = memory;
  const { blocks } = header;
  const words = blocks * STATES_PER_BLOCK * memory.kept;
  if (disk && 4 * words > disk.maxBytes) throw new SnapshotTooLarge(4 * words, "disk");
  control[SearchControlIndex.blocks] = blocks;
  const hasTuples = tuples.every(
    ({ entries, width }, i) => ((header.tuples?.[i] ?? 0) + 1) * width <= wordCountOf(entries),
  );
  const hasRoom = hasTuples && blocks <= fill.length && (disk || words <= wordCountOf(arena));
  if (!hasRoom || searchMemoryBytesUsed(memory) > maxBytes)
    throw new SnapshotTooLarge(searchMemoryBytesUsed(memory));
  const [small, [states, ...others]] = partsOf(header, memory, dictionariesOf(instance));
  return [...small, convertStates(memory, states!, roomMaker(memory, maxBytes)), ...others];
}

/** Returns a function that grows the dictionaries of folding, or throws NoRoom. */
function roomMaker(memory: SearchMemory, maxBytes: number): () => boolean {
  return () => {
    for (const store of memory.tuples)
      if (!growTupleSlots(store, maxBytes - searchMemoryBytesUsed(memory)))
        throw new SnapshotTooLarge(searchMemoryBytesUsed(memory));
    return true;
  };
}

/**
 * Restores the search in a memory whose parts have been filled from a snapshot.
 * @param groups the interchangeable ids, if another version may have chosen the representatives.
 * @returns what was found before the snapshot.
 * @throws NoRoom
 */
export function restoreSnapshot(
  header: SnapshotHeader,
  instance: Instance,
  memory: SearchMemory,
  maxBytes: number,
  groups: readonly IdGroup[] = [],
): SearchReport {
  const { control, disk } = memory;
  for (const [i, type] of internedTypes(instance).entries()) type.refill(...header.dictionaries[i]!);
  // A type around an interned one may have decoded values by the numbers of an earlier run.
  for (const type of typesIn(instance.root))
    if (type instanceof Scalar && internedTypesIn(type).length > 0) type.forget();
  // Discovering an access pattern again would restart the search. In the first release, bodies could replace records.
  Object.assign(instance.accessPatterns, header.habits ?? { replacesRecords: true });
  control[SearchControlIndex.states] = header.states;
  control[SearchControlIndex.depth] = header.depth;
  control[SearchControlIndex.levelEnd] = header.levelEnd;
  const level = memory.origin.subarray(...currentLevelBlockRange(memory));
  control[SearchControlIndex.taken] = level.filter((origin) => origin === 0).length;
  control[SearchControlIndex.violated] = header.violations.length > 0 ? 1 : 0;
  const hasTuples = memory.tuples.every((store, i) =>
    reindexTuples(store, header.tuples?.[i] ?? countTuples(store), maxBytes - searchMemoryBytesUsed(memory)),
  );
  if (disk) {
    disk.control[SpillControlIndex.stored] = header.states;
    disk.control[SpillControlIndex.forgotten] = header.blocks;
  }
  if (!hasTuples) throw new SnapshotTooLarge(searchMemoryBytesUsed(memory));
  // No earlier version has reset dead values.
  const representatives =
    groups.length > 0 && header.dead === undefined ? new SnapshotCanonicalizer(instance, groups) : undefined;
  representatives?.replaceStates(memory, statesOf(memory, header.blocks), roomMaker(memory, maxBytes));
  if (!(disk || rebuildVisitedTable(memory, maxBytes)))
    throw new SnapshotTooLarge(searchMemoryBytesUsed(memory));
  const { fired, unsettled } = header;
  // Older snapshots count no terminal states, told details or comparisons, so assume that there were some.
  const ends = instance.properties.flatMap(([name, { kind }]) =>
    kind === "atEnd" ? [[terminalStateCountKey(name), 1]] : [],
  );
  const events = {
    ...Object.fromEntries(ends),
    ...(instance.account && { [stepDetailCountKey("")]: 1 }),
    [VIEW_COMPARISON_COUNT_KEY]: 1,
    ...header.events,
  };
  const current = (finding: Finding): Finding => representatives?.of(finding) ?? finding;
  const findings = {
    violations: header.violations.map(found).map(current),
    witnesses: header.witnesses.map(found).map(current),
    events,
  };
  return {
    fired,
    findings,
    fault: undefined,
    order: undefined,
    accessPatterns: noAccessPatterns(),
    settled: { fired, events, unsettled },
  };
}

/** The parts of a snapshot in memory: first those that change while the search goes on, then those that only grow. */
function partsOf(
  { blocks, depth, tuples: counts = [], dictionaries: written }: SnapshotHeader,
  memory: SearchMemory,
  dictionaries: readonly SharedInternTable[],
): [small: Int32Array[], large: Part[]] {
  const { fill, origin, levels, stateMask } = memory;
  return [
    [fill.subarray(0, blocks), origin.subarray(0, blocks), levels.subarray(0, depth + 2), stateMask],
    [
      statesOf(memory, blocks),
      ...counts.map((count, i) => wordsOfTuples(memory.tuples[i]!, count)),
      ...dictionaries.flatMap((dictionary, i) => dictionary.written(...written[i]!)),
    ],
  ];
}

function statesOf({ arena, kept, disk }: SearchMemory, blocks: number): Int32Array | FileBackedWordArray {
  const words = blocks * STATES_PER_BLOCK * kept;
  return disk ? new FileBackedWordArray(disk, words) : arena.subarray(0, words);
}

function dictionariesOf(instance: Instance): SharedInternTable[] {
  return internedTypes(instance).map(({ dictionary }) => dictionary);
}

function toSavedFinding({ property, depth, state, step }: Finding): SavedFinding {
  return {
    property,
    depth,
    state: [...state],
    step: step === undefined ? null : { action: step.action, after: [...step.after] },
  };
}

function found({ property, depth, state, step }: SavedFinding): Finding {
  return {
    property,
    depth,
    state: Int32Array.from(state),
    step: step === null ? undefined : { action: step.action, after: Int32Array.from(step.after) },
  };
}
