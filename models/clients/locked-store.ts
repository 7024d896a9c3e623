/** Checks `locked-store.client.ts`, and its mutants. The lock and the specification are those of the programs in `../applications`. */

import type { Mutant } from "../../src/index.ts";
import {
  adoObject,
  adoService,
  type ClientOptions,
  clientModel,
  methodService,
} from "../../src/systems/clients/clients.ts";
import { mutantsOf } from "../mutants/mutants-of.ts";

/** A vector that remembers the last attempt of each writer, and ignores that one and all before it. */
const vector = <Entry>(unwritten: Entry) =>
  methodService({
    initial: { entries: {} as { [key: string]: Entry }, attempts: {} as { [writer: number]: number } },
    methods: {
      insert({ entries, attempts }, writer: number, attempt: number, key: string, entry: Entry) {
        if (attempt <= (attempts[writer] ?? 0)) return;
        attempts[writer] = attempt;
        entries[key] = entry;
      },
      get: ({ entries }, key: string) => entries[key] ?? unwritten,
    },
  });

type Changes = NonNullable<ClientOptions["replace"]>;

const lock = adoService<{ readonly owner: number | null }>(
  new URL("../applications/lock-numbered.ado", import.meta.url),
  "NumberedLock",
);
const object = adoObject(new URL("../applications/kv-lock.ado", import.meta.url), "KV");

/** The first client writes once. Each other one first writes a value of a length of its own, or reads, and from then on only reads. */
const workload: ClientOptions["workload"] = ({ client, call }) => {
  const set = ["set", "a", "x".repeat(client)] as const;
  if (client === 1) return call === 1 ? [set] : [];
  return call === 1
    ? [set, ["get", "a"]]
    : [
        ["get", "a"],
        ["getmeta", "a"],
      ];
};

const storeModel = (name: string, about: string, replace: Changes) =>
  clientModel({
    name,
    about,
    code: new URL("./locked-store.client.ts", import.meta.url),
    replace,
    services: { lock, values: vector(""), sizes: vector(0) },
    workload,
    calls: 2,
    // A late request may arrive at once, which is much the same as a lost reply.
    faults: { lost: 0, late: 1, crash: 1 },
    object,
    atEnd: {
      // A store that kept its lock would be linearizable too, by refusing everybody else.
      unlocks: ({
        services: {
          lock: { owner },
        },
        clients,
      }) => owner === null || clients[owner - 1]!.isDown || `c${owner} has kept the lock`,
    },
  });

export default storeModel(
  "locked-store",
  "a key-value store over two vectors and a lock, in async TypeScript",
  [],
);

const mutant = mutantsOf("locked-store", storeModel);
const NO_FAULTS = { lost: 0, late: 0, crash: 0 };
const WRITE_SIZE = "await untilAnswered(() => sizes.insert(client.id, attempt, key, value.length));";

export const mutants: readonly Mutant[] = [
  mutant(
    "early-release",
    "a set releases the lock before it has written the size",
    [{ text: WRITE_SIZE, by: `await untilAnswered(() => lock.release(attempt)); ${WRITE_SIZE}` }],
    { at: { faults: NO_FAULTS } },
  ),
  mutant(
    "read-without-lock",
    "the reads take no lock, so they see the value of a set that is not done yet",
    [
      {
        text: "withLock(() => untilAnswered(() => vector.get(key)))",
        by: "untilAnswered(() => vector.get(key))",
      },
    ],
    { at: { faults: NO_FAULTS } },
  ),
  mutant(
    "write-without-lock",
    "a set takes no lock, so a reader sees the value and the size of different sets",
    [{ text: "withLock(() => write(key, value))", by: "(attempt++, write(key, value))" }],
    { at: { faults: NO_FAULTS } },
  ),
  mutant(
    "ignores-answer",
    "a client goes on although the lock was refused",
    [{ text: "if (!isMine) return ABORTED;", by: "" }],
    {
      at: { faults: NO_FAULTS },
    },
  ),
  mutant(
    "early-unlock",
    "a set whose write fails gives up, and releases the lock",
    [
      {
        text: WRITE_SIZE,
        by: "await sizes.insert(client.id, attempt, key, value.length).catch(async (error) => { await untilAnswered(() => lock.release(attempt)); throw error; });",
      },
    ],
    { at: { faults: { ...NO_FAULTS, late: 1 } }, survivesAt: [{ faults: NO_FAULTS }] },
  ),
];
