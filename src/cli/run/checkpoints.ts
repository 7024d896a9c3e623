/** The checkpoints of a command: where each run leaves one, and which it goes on from. */

import { createHash } from "node:crypto";
import { existsSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { NoRoom, partsToFill, restore, type Snapshot } from "../../explore/checkpoints/snapshot.ts";
import type { Exploration, ParallelOptions } from "../../explore/explore.ts";
import type { PartitionId } from "../../explore/kernel/partition-router.ts";
import { type IdGroup, namesOf } from "../../explore/reduce/symmetry.ts";
import { type Assignments, assignmentsText } from "../../model/assignments.ts";
import type { Instance } from "../../model/instance.ts";
import { printable } from "../../report/text/printable.ts";
import {
  CheckpointReader,
  type Identity,
  looksLikeCheckpoint,
  writeCheckpoint,
} from "../files/checkpoint-format.ts";
import { changedInputs } from "../files/input.ts";
import { makeFolder } from "../files/make-folder.ts";
import { FreshNames, stemOf } from "../files/run-name.ts";
import type { CheckpointOptions } from "../options/check-options.ts";
import { modelDigest } from "../plan/model-digest.ts";
import { inputsOf, inputsWarning } from "../plan/model-inputs.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { type Recognized, recognize } from "../plan/released-model.ts";
import { remark } from "../process/streams.ts";
import { readTool } from "../process/tool.ts";
import { UsageError } from "../process/usage-error.ts";

/** The checkpoint that a run is to go on from. */
interface Source extends Recognized {
  readonly path: string;
  readonly reader: CheckpointReader;
  readonly groups: readonly IdGroup[];
  /** Why the model may have changed unnoticed. */
  readonly warning: string | undefined;
}

/** The checkpoints of one run. */
export class RunCheckpoints {
  readonly #identity: Identity;
  readonly #to: string | undefined;
  readonly #everySeconds: number;
  readonly #from: Source | undefined;
  /** Whether the search that is gone on with had steps or locals that its model leaves out now; see `wholePlan`. */
  readonly isWhole: boolean = false;
  #hasWritten = false;

  /** @throws UsageError if the checkpoint to go on from is not one of this run. */
  constructor(
    identity: Identity,
    { to, from, everySeconds }: { to: string | undefined; from: Source | undefined; everySeconds: number },
  ) {
    this.#identity = identity;
    this.#to = to;
    this.#everySeconds = everySeconds;
    if (from === undefined) return;
    refuseOther(from.path, from.identity, identity);
    if (from.doubt !== undefined) {
      remark(printable(`${from.path}: ${from.doubt}, so ${identity.model} begins anew`));
      return;
    }
    this.#from = from;
    const { leavesOut, keepsDeadLocals, inputs } = from.identity;
    // Later checkpoints hold the same states, so they must not claim to know what those were found with.
    const { inputs: _, ...unknowing } = identity;
    if (inputs === undefined) this.#identity = unknowing;
    if (keepsDeadLocals || (identity.leavesOut && !leavesOut)) {
      this.#identity = from.identity;
      this.isWhole = true;
    }
  }

  /** How the search is to be told. */
  get options(): Pick<ParallelOptions, "snapshots" | "resume"> {
    const to = this.#to;
    const from = this.#from;
    return {
      ...(to !== undefined && {
        snapshots: {
          everySeconds: this.#everySeconds,
          keep: (snapshot: Snapshot) => this.#keep(to, snapshot),
        },
      }),
      ...(from !== undefined && { resume: resumingFrom(from) }),
    };
  }

  /**
   * Leaves what a run that was cut needs to go on, and removes what one that is finished does not.
   * @returns what went wrong, if something did.
   */
  async conclude({ snapshot, ending }: Exploration): Promise<string | undefined> {
    const to = this.#to;
    if (to === undefined) return undefined;
    if (snapshot === undefined) {
      if (ending !== "fault" && (this.#hasWritten || this.#hasBegunAt(to))) removeOld(to);
      return undefined;
    }
    try {
      await writeCheckpoint(to, this.#identity, snapshot);
    } catch (error) {
      return unwritten(to, error);
    }
    remark(
      printable(`left a checkpoint of ${snapshot.header.states} states; --resume ${to} goes on from there`),
    );
    return undefined;
  }

  #hasBegunAt(path: string): boolean {
    return this.#from !== undefined && resolve(this.#from.path) === resolve(path);
  }

  async #keep(to: string, snapshot: Snapshot): Promise<void> {
    if (await tryToWrite(to, this.#identity, snapshot)) this.#hasWritten = true;
  }
}

/** A run is worth more than its checkpoint: it goes on without one.  @returns whether it was written */
export async function tryToWrite(to: string, identity: Identity, snapshot: Snapshot): Promise<boolean> {
  try {
    await writeCheckpoint(to, identity, snapshot);
    return true;
  } catch (error) {
    remark(printable(unwritten(to, error)));
    return false;
  }
}

/** @throws UsageError unless the file is a checkpoint of this search */
export function openCheckpoint(path: string, identity: Identity): CheckpointReader {
  const reader = new CheckpointReader(path);
  refuseOther(path, reader.identity, identity);
  return reader;
}

function refuseOther(path: string, then: Identity, now: Identity): void {
  const differences = compare(then, now);
  if (differences.length > 0)
    throw new UsageError(`${path}: this run cannot go on from there: ${differences.join("; ")}`);
}

/** What a run searches; with a `seat`, one partition of that. */
export async function identityOf(plan: PlannedRun, seat?: PartitionId): Promise<Identity> {
  const { instance, origin, properties, groups } = plan;
  const inputs = await inputsOf(plan);
  const { model, bounds, budgets: faults } = instance;
  return {
    version: readTool().version,
    model: model.name,
    code: await modelDigest(origin, instance),
    ...(inputs && { inputs }),
    layout: layoutDigest(instance),
    ...{ bounds, faults, properties },
    interchangeable: groups.map((group) => namesOf(instance, group)),
    ...(model.whole && { leavesOut: true }),
    ...(seat && { partition: `${seat.index + 1} of ${seat.count}` }),
  };
}

/** Removes a checkpoint that nobody needs; if it stays, no answer is the worse for it. */
function removeOld(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch (error) {
    remark(printable(`${path} is of no use any more, and could not be removed: ${(error as Error).message}`));
  }
}

function unwritten(path: string, error: unknown): string {
  return `no checkpoint could be written to ${path}: ${(error as Error).message}`;
}

/** @returns the checkpoints of each run, in the order of the plans.  @throws UsageError */
export async function planCheckpoints(
  plans: readonly PlannedRun[],
  { checkpoint, checkpointSeconds, resume }: CheckpointOptions,
): Promise<(RunCheckpoints | undefined)[]> {
  if (checkpoint === undefined && resume === undefined) return plans.map(() => undefined);
  if (plans.some(({ order }) => order !== undefined))
    throw new UsageError("--reduce order: such a run may have to begin again, so it has no checkpoints");
  const names = new FreshNames();
  const found: RunCheckpoints[] = [];
  for (const plan of plans) {
    const { target, instance } = plan;
    const { bounds, budgets: faults } = instance;
    const name = names.next(stemOf({ target, bounds, faults }), ".checkpoint");
    const to = checkpoint === undefined ? undefined : placeToWrite(checkpoint, name, plans.length);
    const from = resume === undefined ? undefined : placeToRead(resume, name, plans.length);
    const identity = await identityOf(plan);
    // Of the runs of a folder, some were not begun, or finished.
    const isThere = from !== undefined && (from === resume || existsSync(from));
    if (from !== undefined && !isThere) remark(printable(`${from} is not there: ${target} begins anew`));
    const source = isThere ? await openSource(from, plan, identity) : undefined;
    found.push(new RunCheckpoints(identity, { to, from: source, everySeconds: checkpointSeconds }));
  }
  return found;
}

async function openSource(path: string, plan: PlannedRun, now: Identity): Promise<Source> {
  const reader = new CheckpointReader(path);
  const { identity, isReleased } = reader;
  const recognized = isReleased ? await recognize(plan, path, identity, now) : { identity };
  const warning = await inputsWarning(plan, identity.inputs);
  return { ...recognized, path, reader, groups: plan.groups, warning };
}

/** The file of a run; a disk that is full or a folder that is not to be written to is better found before the search. */
function placeToWrite(path: string, name: string, runs: number): string {
  if (path === "") throw new UsageError("--checkpoint needs the name of a file or a folder");
  const isFolder = runs > 1 || /[/\\]$/.test(path) || isDirectory(path);
  const file = isFolder ? join(path, name) : path;
  const probe = `${file}.partial`;
  try {
    if (existsSync(file) && !looksLikeCheckpoint(file))
      throw new Error("it is there already and is not a checkpoint");
    if (isFolder) makeFolder(path);
    try {
      writeFileSync(probe, Buffer.alloc(PROBE_BYTES));
    } finally {
      rmSync(probe, { force: true });
    }
  } catch (error) {
    throw new UsageError(`--checkpoint ${path}: it cannot be written (${(error as Error).message})`);
  }
  return file;
}

/** The file of a run; in a folder there may be none. */
function placeToRead(path: string, name: string, runs: number): string {
  if (isDirectory(path)) return join(path, name);
  if (!existsSync(path)) throw new UsageError(`--resume ${path}: there is no such file or folder`);
  if (!statSync(path).isFile()) throw new UsageError(`--resume ${path}: it is not a file`);
  if (runs > 1) throw new UsageError(`--resume ${path}: it is one file, for ${runs} runs`);
  return path;
}

function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Where each part of a state is in its words. */
function layoutDigest({ address, words, isTiny }: Instance): string {
  return createHash("sha256")
    .update(JSON.stringify([address, words, isTiny]))
    .digest("hex");
}

const PROBE_BYTES = 2 ** 14;

/** Warns only once the states are restored, since a refusal makes the warning moot. */
function resumingFrom({ path, reader, groups, warning }: Source): NonNullable<ParallelOptions["resume"]> {
  return (...into) => {
    const restored = resuming(path, reader, groups)(...into);
    if (warning !== undefined) remark(printable(warning));
    return restored;
  };
}

/** Fills the memory of a search from a checkpoint; see {@link restore} for `groups`. */
export function resuming(
  path: string,
  reader: CheckpointReader,
  groups: readonly IdGroup[] = [],
): NonNullable<ParallelOptions["resume"]> {
  return (instance, memory, maxBytes) => {
    try {
      reader.fill(partsToFill(reader.snapshot, instance, memory, maxBytes));
      return restore(reader.snapshot, instance, memory, maxBytes, groups);
    } catch (error) {
      if (error instanceof NoRoom)
        throw new UsageError(`${path}: ${error.message}, more than --max-${error.place}`);
      throw error;
    }
  };
}

/** What differs between two searches, in words. */
function compare(then: Identity, now: Identity): string[] {
  const differ = <T>(what: string, was: T, is: T, show: (value: T) => string): string[] =>
    JSON.stringify(was) === JSON.stringify(is) ? [] : [`${what} ${show(was)} there and ${show(is)} here`];
  const list = (values: Assignments): string => assignmentsText(values) || "none";
  const isOther = then.model !== now.model;
  return [
    ...differ("Muchado is version", then.version, now.version, String),
    ...differ("the model is", then.model, now.model, String),
    ...(isOther || then.code === now.code
      ? []
      : ["the model's code has changed since, or it is another model of that name"]),
    ...(then.code === now.code && then.inputs && now.inputs
      ? changedInputs(then.inputs, now.inputs)
      : []
    ).map((name) => `the model reads ${name}, which has changed since`),
    ...(isOther || then.code !== now.code || then.layout === now.layout
      ? []
      : ["states are laid out in another way"]),
    ...differ("the states are", then.partition, now.partition, (part) =>
      part ? `partition ${part}` : "all",
    ),
    ...differ("bounds are", then.bounds, now.bounds, list),
    ...differ("faults are", then.faults, now.faults, list),
    ...differ(
      "interchangeable are",
      then.interchangeable,
      now.interchangeable,
      (groups) => groups.map((names) => names.join(", ")).join("; ") || "none",
    ),
    ...differ("properties are", then.properties, now.properties, (names) => names.join(", ") || "none"),
  ];
}
