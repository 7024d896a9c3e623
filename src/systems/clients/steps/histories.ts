/**
 * Remembers what clients do. A client is known by its *history*, the inputs that it has had, and the real code runs once for each
 * history. A history is named by a digest, so its name is the same in every thread and every run. The threads of a search share
 * their outcomes through a journal, which checkpoints keep.
 */

import { hash } from "node:crypto";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { DictionaryFull } from "../../../modelling/schema/types/interned.ts";
import { SharedJournal } from "../../nodes/calls/values.ts";
import { HostError } from "../../nodes/hosts/host.ts";
import type { ClientHost, ClientInput, ClientOutcome, CodePlace } from "../hosts/client-host.ts";

/** The last input of a history, and what the client did with it. */
export interface HistoryEntry {
  readonly name: string;
  /** The name of the history without that input. */
  readonly before: string;
  readonly input: ClientInput;
  readonly outcome: ClientOutcome;
}

/** The name of the empty history of a client. */
export const emptyHistoryOf = (client: number): string => `c${client}`;

const NAME_CHARACTERS = 22;

const nameAfter = (before: string, input: ClientInput): string =>
  hash("sha256", before + JSON.stringify(input), "base64url").slice(0, NAME_CHARACTERS);

/** The entries do not depend on bounds, so all instances of a model on this thread share them. */
const entriesOfHosts = new WeakMap<ClientHost, Map<string, HistoryEntry>>();

export class ClientHistories {
  readonly journal = new SharedJournal();
  readonly #host: ClientHost;
  readonly #entries: Map<string, HistoryEntry>;
  /** The names of the entries that the journal is known to have. */
  readonly #shared = new Set<string>();
  /** How many texts of the journal have been read. The first is its initial value. */
  #read = 1;
  #generation = 0;

  constructor(host: ClientHost) {
    this.#host = host;
    this.#entries = getOrCreate(entriesOfHosts, host, () => new Map());
  }

  /**
   * The entry for a history and one more input. Its input has a time only if the client reads the clock.
   * @throws HostError
   */
  after(before: string, input: ClientInput, now: number): HistoryEntry {
    const names = [nameAfter(before, input), nameAfter(before, { ...input, now })];
    this.#catchUp();
    const entry =
      this.#entries.get(names[0]!) ?? this.#entries.get(names[1]!) ?? this.#run(before, input, now);
    this.#share(entry);
    return entry;
  }

  /** A history without the failures at its end that the client has not noticed, if they are those of the request with this id. */
  withoutUnnoticedRetries(name: string, id: number): string {
    this.#catchUp();
    const last = this.#entries.get(name);
    const isSame =
      last?.outcome.isUnnoticed &&
      last.input.kind !== "call" &&
      last.input.id === id &&
      last.outcome.requests![0]!.id === id;
    return isSame && !last.outcome.readsClock ? this.withoutUnnoticedRetries(last.before, id) : name;
  }

  /** The history by which a client goes on after an entry: an earlier one if a loop has closed. */
  continuationOf(entry: HistoryEntry): string {
    const { backTo } = entry.outcome;
    return backTo === undefined ? entry.name : this.entriesOf(entry.before)[backTo - 1]!.name;
  }

  /** The entries of a history, from the first. */
  entriesOf(name: string): HistoryEntry[] {
    this.#catchUp();
    const entries: HistoryEntry[] = [];
    for (let entry = this.#entries.get(name); entry; entry = this.#entries.get(entry.before))
      entries.push(entry);
    return entries.reverse();
  }

  /** The line at which a client has started its request or timer with this id. It takes a slow replay. */
  placeOf(name: string, id: number): CodePlace | undefined {
    const entries = this.entriesOf(name);
    const opens = ({ outcome: { requests = [], timers = [] } }: HistoryEntry): boolean =>
      [...requests, ...timers].some((one) => one.id === id);
    const earlier = entries.slice(0, entries.findLastIndex(opens) + 1);
    if (earlier.length === 0) return undefined;
    const start = { kind: "start", client: clientOf(earlier[0]!.before), findsPlaces: true } as const;
    const replay = this.#host.replay(
      start,
      earlier.map(({ input }) => input),
    );
    if ("failure" in replay) return undefined;
    requireSameOutcomes(earlier, replay.outcomes);
    return replay.places?.at(-1)?.[id];
  }

  #run(before: string, timeless: ClientInput, now: number): HistoryEntry {
    const earlier = this.entriesOf(before);
    const start = { kind: "start", client: clientOf(earlier[0]?.before ?? before) } as const;
    const replay = this.#host.replay(start, [...earlier.map(({ input }) => input), { ...timeless, now }]);
    if ("outcomes" in replay) requireSameOutcomes(earlier, replay.outcomes);
    const outcome: ClientOutcome = "outcomes" in replay ? replay.outcomes.at(-1)! : replay;
    const input = outcome.readsClock ? { ...timeless, now } : timeless;
    return this.#learn({ name: nameAfter(before, input), before, input, outcome });
  }

  #learn(entry: HistoryEntry): HistoryEntry {
    const known = getOrCreate(this.#entries, entry.name, () => entry);
    // Two threads may have run the same history.
    if (known !== entry) requireSameOutcomes([known], [entry.outcome]);
    return known;
  }

  #share(entry: HistoryEntry): void {
    if (this.#shared.has(entry.name)) return;
    this.#shared.add(entry.name);
    if (this.journal.dictionary.numberOf(JSON.stringify(entry)) === undefined)
      throw new DictionaryFull("there is no room for more histories of clients");
  }

  #catchUp(): void {
    const { dictionary, generation } = this.journal;
    if (generation !== this.#generation) {
      this.#generation = generation;
      this.#read = 1;
      this.#shared.clear();
    }
    while (this.#read < dictionary.size)
      this.#shared.add(this.#learn(JSON.parse(dictionary.textOf(this.#read++))).name);
  }
}

const clientOf = (emptyHistory: string): number => Number(emptyHistory.slice(1));

/** Two failures count as the same: their texts may differ with the process. */
function requireSameOutcomes(entries: readonly HistoryEntry[], outcomes: readonly ClientOutcome[]): void {
  for (const [i, { outcome }] of entries.entries()) {
    const other = outcomes[i] ?? {};
    if (hasSameJsonText(outcome, other) || (outcome.failure && other.failure)) continue;
    throw new HostError(
      [
        "a client has done two different things with the same replies, so some state leaks from one client to another, or comes from outside.",
        "Look for a package in `shared` with a cache or a counter, a change to a built-in object, or a file that is written elsewhere.",
        ...differingParts(JSON.stringify(outcome), JSON.stringify(other)).map(
          (part, k) => `  ${k === 0 ? "first" : "later"}: ${part}`,
        ),
      ].join("\n"),
    );
  }
}

const CONTEXT_CHARACTERS = 60;

/** Two texts around their first difference. */
function differingParts(one: string, other: string): string[] {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  const from = Math.max(0, at - CONTEXT_CHARACTERS);
  return [one, other].map((text) => (from > 0 ? "…" : "") + text.slice(from, at + CONTEXT_CHARACTERS));
}
