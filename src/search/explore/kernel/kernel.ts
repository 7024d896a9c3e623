/**
 * The hot loop, generated for one instance: take a state, run every action for every choice, and look the results up.
 *
 * Read `runReferenceSearch` in `../plain-search.ts` first: it is the same search in twenty lines, and the tests hold this one
 * to it. Here a state takes this route, which `Search` starts for each state of a level:
 *
 *     load     kernel-source.ts  copies the state from the arena into `before` and `w`; folding.ts unfolds a wide one
 *     expand   kernel-source.ts  calls each body with each choice; the body changes `w` through its draft
 *       edge   the listener      asks the properties of steps, if a bit changed that they read
 *       emit   kernel-source.ts  drops a recent successor, resets dead values, applies symmetry, and hashes it to a tag
 *       fold   batch-folding-source.ts  comes before the hash for a wide state, which waits until there is a batch to fold
 *       send   mail-source.ts    puts it into the parcel for the worker that owns the tag; then `w` is restored
 *     lookUp   visited-table-source.ts  probes the owner's share for each state of a full parcel
 *       append kernel-source.ts  adds a new state to the arena, where the next level finds it
 *       state  the listener      asks the properties of states, if a bit changed that they read
 *
 * Parcels let the cache misses of many look-ups overlap. Words, masks and ranges are constants of the source, and a step
 * allocates nothing.
 */

import { type Instance, packState } from "../../../modelling/model/instance.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { permutedDeadValueProofOf } from "../dead/image-proof.ts";
import type { DeadValueProof } from "../dead/proof.ts";
import type { StubbornSteps } from "../reduce/stubborn.ts";
import type { PermutedDeadValueProof } from "../reduce/subjects.ts";
import { eachWordSource, stateDraftSource } from "../steps/word-source.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import { compressState } from "./folding.ts";
import { type EdgeReportingMode, SearchKernelSource } from "./kernel-source.ts";
import { stateDeliverySource } from "./mail-source.ts";
import { canonicalizeSource, type StateReductionOptions } from "./merge-options.ts";
import type { PartitionRouter } from "./partition-router.ts";
import { type SearchMemory, STATES_PER_BLOCK, STATES_PER_LOOKUP_BATCH } from "./search-memory.ts";
import { visitedLookUpSource } from "./visited-table-source.ts";

/** The kernel's callbacks, all off the hot path. The states concerned are in `before` and `after`. */
export interface KernelListener {
  /** A step by transition `index` changed bits that some property of steps reads. Runs before the state is looked up. */
  edge(index: number): void;
  /** A step from an audited state, or an initial state if the index is −1. Its result is in `after`. */
  taken(index: number): void;
  /** A step reports details beyond the name of its transition, to be counted. */
  told(told: readonly string[]): void;
  /** A new state, in `after`, differs from its parent in a bit that properties of states read. */
  state(): void;
  /** Allocates room for {@link STATES_PER_BLOCK} more states. Returns the number of the block, or −1 if memory is used up. */
  nextBlock(): number;
  /** Grows the dictionaries of folding; `false` if the search has stopped instead. */
  makeRoom(): boolean;
  /** Called after each batch. */
  batchDone(): void;
  /** Called repeatedly while another worker has not processed the parcels sent to it. */
  waitForRoom(): void;
  /** A body broke its contract. If `than` is given, `after` should have been equal to it. */
  breach(index: number, what: string, than?: Int32Array): void;
}

export interface SearchKernel {
  /** The state that steps are taken from, and the one they lead to. */
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** Bits that properties of steps read; {@link KernelListener.edge} is called when one of them changes. */
  readonly edgeMask: Int32Array;
  /** Bits that properties of states read. */
  readonly stateMask: Int32Array;
  /** Steps found so far, by transition. */
  readonly fired: Float64Array;
  /** Set under dead-value reduction. Use it only between the expansions of states. */
  readonly imageProof: PermutedDeadValueProof | undefined;
  /** Loads the state at `index` into {@link before}. */
  load(index: number): void;
  /** Generates all successors of the loaded state. Some wait in parcels and are looked up later. */
  expand(): void;
  /** Like {@link expand}, but also checks that bodies keep their contract and use only fields that exist. */
  expandAudited(): void;
  /**
   * Checks for access patterns that the kernel was not compiled for. Call it before trusting a result.
   * @throws Unforeseen
   */
  audit(): void;
  /** Generates the initial states. Properties are evaluated on all of them. */
  start(): void;
  /** Adds the states that another machine has sent. Some wait in parcels and are looked up later. */
  accept(piece: Int32Array): void;
  /** Looks up this worker's waiting states, posts those of other workers, and looks up what they have sent. */
  clear(): void;
  /**
   * Closes the current blocks, so that new states go to fresh ones. If the level `isWide`, the states that each worker
   * discovers get blocks of their own, since that then wastes little room.
   */
  endLevel(isWide: boolean): void;
}

export interface KernelOptions extends StateReductionOptions {
  readonly memory: SearchMemory;
  readonly listener: KernelListener;
  readonly edges: EdgeReportingMode;
  /** Which of the memory's workers this is. */
  readonly worker: number;
  /** Look-ups end once the reason to stop is at least this `StopReason`. */
  readonly dropsFrom: number;
  /** Proves the rules for dead values. The kernel works on its words. */
  readonly proof?: DeadValueProof | undefined;
  /** Chooses the steps to take under partial-order reduction. */
  readonly stubborn: StubbornSteps | undefined;
  /** Sends away the states of other machines, in a distributed search. */
  readonly router?: PartitionRouter | undefined;
}

/** Which steps must be reported for these properties. */
export function edgeReportingModeFor(properties: Instance["properties"]): EdgeReportingMode {
  const kinds = properties.map(([, { kind }]) => kind);
  if (kinds.includes("step")) return "all";
  return kinds.includes("refines") || kinds.includes("atEnd") ? "changes" : "none";
}

export function compileKernel(
  instance: Instance,
  { memory, listener, edges, worker, dropsFrom, groups, dead, proof, stubborn, router }: KernelOptions,
): SearchKernel {
  const { words, transitions } = instance;
  const makeRoom = (): boolean => listener.makeRoom();
  const after = proof?.after ?? allocateOffHeapWords(words);
  const unit = new GeneratedCodeUnit(after, proof?.accesses, instance.accessPatterns, true);
  const draft = stateDraftSource(unit, instance);
  const before = proof?.before ?? allocateOffHeapWords(words);
  const fired = new Float64Array(new ArrayBuffer(8 * transitions.length));
  const edgeMask = allocateOffHeapWords(words);
  const stateMask = allocateOffHeapWords(words);

  const listening = unit.bind(listener, "listener");
  const source = new SearchKernelSource(unit, instance, {
    s: unit.bind(before, "before"),
    fired: unit.bind(fired, "fired"),
    edgeMask: unit.bind(edgeMask, "edgeMask"),
    stateMask: unit.bind(stateMask, "stateMask"),
    listener: listening,
    edges,
    canonicalize: canonicalizeSource(unit, instance, after, { groups, dead }),
    proof,
  });
  const constants = {
    control: unit.bind(memory.control, "control"),
    arena: unit.bind(memory.arena, "arena"),
    fill: unit.bind(memory.fill, "fill"),
    origin: unit.bind(memory.origin, "origin"),
    table: unit.bind(memory.table, "table"),
    mail: unit.bind(memory.mail, "mail"),
    posted: unit.bind(memory.posted, "posted"),
  };
  const start = source.loops(instance.init, -1, false);
  if (stubborn) stubborn.moves.idle = fired;
  const actions = stubborn ? source.chosen(stubborn) : source.actions(false);
  const audited =
    stubborn || instance.isPure ? { functions: "", calls: actions.calls } : source.actions(true);
  const initial = packState(instance, instance.root.initial);

  const checkGuarded = `${unit.bind(stubborn?.moves.audit ?? unit.checkGuarded, "checkGuarded")}();`;
  const batchDone = `${checkGuarded} ${listening}.batchDone();`;
  const lookUp = { memory, dropsFrom };
  const foldInitial = (): readonly number[] => compressState(memory.tuples, initial, makeRoom) ?? [];
  const openInitial = `
    const [x, y] = ${unit.bind(foldInitial, "foldInitial")}();
    if (x === undefined) return;
    open(x, y);`;
  const text = `(() => {
    const draft = ${draft};
    const control = ${constants.control}, arena = ${constants.arena}, fill = ${constants.fill};
    const origin = ${constants.origin}, table = ${constants.table}, mail = ${constants.mail}, posted = ${constants.posted};
    const fresh = new Int32Array(${STATES_PER_LOOKUP_BATCH});
    const offHeap = ${unit.bind(allocateOffHeapWords, "offHeap")};
    const blocks = offHeap(${memory.workers}).fill(-1), used = offHeap(${memory.workers}).fill(${STATES_PER_BLOCK});
    let keepsApart = false, sink = 0;
    ${source.folding(memory, makeRoom)}
    ${source.emit(memory, router)}
    ${visitedLookUpSource(lookUp)}
    ${stateDeliverySource({ ...lookUp, worker, listener: listening, batchDone })}
    ${source.append(worker, memory)}
    ${actions.functions}
    ${audited.functions}
    ${source.ghosts()}
    function load(index) { ${source.load(memory, "index")} }
    function expand() {
      checks.names = false;
      ${actions.calls}
    }
    function expandAudited() {
      checks.names = true;
      ${audited.calls}
      ${checkGuarded}
    }
    function start() {
      ${memory.tuples.length === 0 ? eachWordSource(words, (i) => `${source.s}[${i}] = w[${i}] = ${unit.bind(initial, "initial")}[${i}];`) : openInitial}
      ${start}
    }
    function accept(piece) {
      ${memory.tuples.length === 0 ? "" : openInitial}
      for (let at = 1; at < piece.length; at += ${words}) enter(piece, at);
    }
    function endLevel(isWide) { blocks.fill(-1); used.fill(${STATES_PER_BLOCK}); keepsApart = isWide; }
    function audit() { ${checkGuarded} }
    return { load, expand, expandAudited, start, accept, clear, endLevel, audit, trials: ${source.trials()} };
  })()`;
  const { trials, ...functions } = unit.evaluate<Generated>(text);
  const imageProof = proof && permutedDeadValueProofOf(proof, trials);
  return { before, after, edgeMask, stateMask, fired, imageProof, ...functions };
}

type Generated = Omit<
  SearchKernel,
  "before" | "after" | "edgeMask" | "stateMask" | "fired" | "imageProof"
> & {
  readonly trials: readonly (() => void)[];
};
