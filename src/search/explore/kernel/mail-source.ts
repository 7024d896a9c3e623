/**
 * Generates the code that passes states to the workers that own them.
 *
 * A worker collects successors in parcels, one for each owner. It looks up its own parcel when that is full, and posts
 * the others. Writing the count of states last hands a parcel over, and a count of 0 hands it back. Each worker has a
 * ring of parcels for each other worker, and processes its incoming parcels whenever it looks up its own.
 */

import { CACHE_LINE_WORDS } from "../steps/words.ts";
import {
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_LOOKUP_BATCH,
  stateBatchesPerWorkerPair,
  wordsPerStateBatch,
} from "./search-memory.ts";
import { ownerWorkerSource, type VisitedLookUpOptions, wordsPerSentState } from "./visited-table-source.ts";

interface MailOptions extends VisitedLookUpOptions {
  readonly worker: number;
  /** The name of the `Listener`, and code that runs after each batch. */
  readonly listener: string;
  readonly batchDone: string;
}

/**
 * Generates code that puts a state into a parcel. `words` follow the tag. `isRelevant` is a test for whether properties
 * must be evaluated on the state.
 */
export function sendStateToOwnerSource(
  memory: SearchMemory,
  words: readonly string[],
  isRelevant: string,
): string {
  return `const to = ${ownerWorkerSource("tag", memory.workers)}, e = next[to];
    mail[e] = ${isRelevant} ? tag : tag ^ 1;
    ${words.map((word, i) => `mail[e + ${i + 1}] = ${word};`).join(" ")}
    next[to] = e + ${wordsPerSentState(memory)};
    if (--room[to] === 0) deliver(to);`;
}

/**
 * Generates `deliver(to)`, which is called with a full parcel, and `clear()`, which empties all of this worker's
 * parcels. After `clear()` it has nothing left to look up, except what others send meanwhile.
 */
export function stateDeliverySource(options: MailOptions): string {
  const { memory, worker, listener, batchDone, dropsFrom } = options;
  const { workers, kept } = memory;
  const parcels = stateBatchesPerWorkerPair(workers);
  const size = wordsPerStateBatch(kept);
  const parcel = (from: string | number, to: string | number, position: string): string =>
    `(((${to}) * ${workers} + ${from}) * ${parcels} + ${position})`;
  // A worker posts nothing to itself, so one of those parcels collects its own states, and another those that are
  // dropped.
  const [own, lost] = [0, 1].map((position) => ((worker * workers + worker) * parcels + position) * size);
  return `
    const next = offHeap(${workers}), room = offHeap(${workers}).fill(${STATES_PER_LOOKUP_BATCH});
    const sent = offHeap(${workers}), taken = offHeap(${workers});
    for (let to = 0; to < ${workers}; to++) next[to] = ${parcel(worker, "to", "0")} * ${size};
    function deliver(to) {
      if (to === ${worker}) flush();
      else if (to < control[${SearchControlIndex.awake}]) post(to);
      else standIn(to);
    }
    function flush() {
      const n = ${STATES_PER_LOOKUP_BATCH} - room[${worker}];
      next[${worker}] = ${own};
      room[${worker}] = ${STATES_PER_LOOKUP_BATCH};
      lookUp(${own}, n, ${worker}, ${worker});
      ${batchDone}
      receive();
    }
    function standIn(owner) {
      const n = ${STATES_PER_LOOKUP_BATCH} - room[owner];
      const from = ${parcel(worker, "owner", "sent[owner]")} * ${size};
      next[owner] = from;
      room[owner] = ${STATES_PER_LOOKUP_BATCH};
      lookUp(from, n, ${worker}, owner);
      ${batchDone}
    }
    function receive() {
      for (let from = 0; from < ${workers}; from++) {
        for (;;) {
          const p = ${parcel("from", worker, "taken[from]")};
          const n = Atomics.load(posted, p * ${CACHE_LINE_WORDS});
          if (n === 0) break;
          taken[from] = (taken[from] + 1) % ${parcels};
          lookUp(p * ${size}, n, from, ${worker});
          Atomics.store(posted, p * ${CACHE_LINE_WORDS}, 0);
          ${batchDone}
        }
      }
    }
    function post(to) {
      Atomics.store(posted, ${parcel(worker, "to", "sent[to]")} * ${CACHE_LINE_WORDS}, ${STATES_PER_LOOKUP_BATCH} - room[to]);
      sent[to] = (sent[to] + 1) % ${parcels};
      room[to] = ${STATES_PER_LOOKUP_BATCH};
      const p = ${parcel(worker, "to", "sent[to]")};
      next[to] = p * ${size};
      while (Atomics.load(posted, p * ${CACHE_LINE_WORDS}) !== 0) {
        if (control[${SearchControlIndex.stop}] >= ${dropsFrom}) {
          next[to] = ${lost};
          return;
        }
        receive();
        ${listener}.waitForRoom();
      }
    }
    function clear() {
      ${memory.tuples.length > 0 ? "foldWaiting();" : ""}
      flush();
      for (let to = 0; to < ${workers}; to++) if (to !== ${worker} && room[to] < ${STATES_PER_LOOKUP_BATCH}) deliver(to);
      seal();
    }`;
}
