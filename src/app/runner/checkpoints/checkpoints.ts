/** Plans, writes and resumes the checkpoints of a command's runs. */

import { existsSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import type { StateLayoutConverter } from "../../../search/explore/checkpoints/snapshot.ts";
import {
  restoreSnapshot,
  type SearchSnapshot,
  SnapshotTooLarge,
  snapshotArraySinks,
} from "../../../search/explore/checkpoints/snapshot.ts";
import type { DeadValues } from "../../../search/explore/dead/rules.ts";
import type { Exploration, ParallelOptions } from "../../../search/explore/explore.ts";
import type { IdGroup } from "../../../search/explore/reduce/symmetry.ts";
import {
  CheckpointReader,
  looksLikeCheckpoint,
  type SearchIdentity,
  writeCheckpoint,
} from "../files/checkpoint-format.ts";
import { isFolder } from "../files/folder-files.ts";
import { makeFolder } from "../files/make-folder.ts";
import { runFileStem, UniqueFileNames } from "../files/run-name.ts";
import type { ConvertibleCheckpoint } from "../old-formats/old-formats.ts";
import { legacyFormatAdapterOf } from "../old-formats/old-formats.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckpointSettings } from "../plan/settings.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import { modelDigest } from "../targets/model-digest.ts";
import { layoutDigest, requireSameIdentity, searchIdentityOf } from "./identity.ts";
import { uncomparedInputsWarning } from "./model-inputs.ts";

/** The checkpoint that a run resumes. */
interface Source extends ConvertibleCheckpoint {
  readonly path: string;
  readonly reader: CheckpointReader;
  readonly groups: readonly IdGroup[];
  /** A warning if the model may have changed unnoticed. */
  readonly warning: string | undefined;
  /** Whether its states are those of the model's former version. */
  readonly isFormer: boolean;
}

/** The checkpoints of one run. */
export class RunCheckpoints {
  readonly #identity: SearchIdentity;
  readonly #to: string | undefined;
  readonly #everySeconds: number;
  readonly #from: Source | undefined;
  /** Whether the resumed search had other steps or states than its model has now. */
  readonly #isEarlier: boolean = false;
  #hasWritten = false;

  /** @throws UsageError if the checkpoint to resume belongs to another search. */
  constructor(
    identity: SearchIdentity,
    { to, from, everySeconds }: { to: string | undefined; from: Source | undefined; everySeconds: number },
  ) {
    this.#identity = identity;
    this.#to = to;
    this.#everySeconds = everySeconds;
    if (from === undefined) return;
    requireSameIdentity(
      from.path,
      from.identity,
      from.isFormer ? { ...identity, layout: from.identity.layout } : identity,
    );
    if (from.doubt !== undefined) {
      printRemark(escapeUnprintable(`${from.path}: ${from.doubt}, so ${identity.model} begins anew`));
      return;
    }
    this.#from = from;
    const { leavesOut, keepsDeadLocals, inputs } = from.identity;
    // If the inputs of the resumed states are unknown, later checkpoints must not record any either.
    const { inputs: _, ...unknowing } = identity;
    if (inputs === undefined) this.#identity = unknowing;
    if (from.isFormer || keepsDeadLocals || (identity.leavesOut && !leavesOut)) {
      this.#identity = from.identity;
      this.#isEarlier = true;
    }
  }

  /** The plan that fits the checkpoint: a search that an earlier version began goes on under that version's rules. */
  planToResume(plan: PlannedRun): PlannedRun {
    return (this.#isEarlier ? legacyFormatAdapterOf(plan).earlierPlan() : undefined) ?? plan;
  }

  /** The rules for dead values with which the resumed search has begun. */
  get dead(): DeadValues | undefined {
    return this.#from?.reader.snapshot.dead;
  }

  /** The options that make a search write and resume checkpoints. */
  get options(): Pick<ParallelOptions, "snapshots" | "resume"> {
    const to = this.#to;
    const from = this.#from;
    return {
      ...(to !== undefined && {
        snapshots: {
          everySeconds: this.#everySeconds,
          keep: (snapshot: SearchSnapshot) => this.#keep(to, snapshot),
        },
      }),
      ...(from !== undefined && { resume: resumingFrom(from) }),
    };
  }

  /**
   * Writes a checkpoint if the run was stopped, and removes the old one if it finished.
   * @returns an error message if writing failed
   */
  async conclude({ snapshot, ending }: Exploration): Promise<string | undefined> {
    const to = this.#to;
    if (to === undefined) return undefined;
    if (snapshot === undefined) {
      // The tests of a library may be stopped after its search has ended.
      const isUnfinished = ending === "fault" || ending === "time" || ending === "interrupted";
      if (!isUnfinished && (this.#hasWritten || this.#hasBegunAt(to))) removeOld(to);
      return undefined;
    }
    try {
      await writeCheckpoint(to, this.#identity, snapshot);
    } catch (error) {
      return writeFailureText(to, error);
    }
    printRemark(
      escapeUnprintable(
        `left a checkpoint of ${snapshot.header.states} states; --resume ${to} goes on from there`,
      ),
    );
    return undefined;
  }

  #hasBegunAt(path: string): boolean {
    return this.#from !== undefined && resolve(this.#from.path) === resolve(path);
  }

  async #keep(to: string, snapshot: SearchSnapshot): Promise<void> {
    if (await tryToWriteCheckpoint(to, this.#identity, snapshot)) this.#hasWritten = true;
  }
}

/** Writes a checkpoint. A failure is only a remark, so that the run goes on.  @returns whether it was written */
export async function tryToWriteCheckpoint(
  to: string,
  identity: SearchIdentity,
  snapshot: SearchSnapshot,
): Promise<boolean> {
  try {
    await writeCheckpoint(to, identity, snapshot);
    return true;
  } catch (error) {
    printRemark(escapeUnprintable(writeFailureText(to, error)));
    return false;
  }
}

/** @throws UsageError unless the file is a checkpoint of this search */
export async function openCheckpoint(
  path: string,
  plan: PlannedRun,
  now: SearchIdentity,
): Promise<CheckpointReader> {
  const reader = new CheckpointReader(path);
  const { identity, doubt } = await legacyFormatAdapterOf(plan).checkpoint(path, reader, now);
  requireSameIdentity(path, identity, now);
  if (doubt !== undefined) throw new UsageError(`${path}: this run cannot go on from there: ${doubt}`);
  return reader;
}

/** Removes an obsolete checkpoint. A failure is only a remark, since it affects no result. */
function removeOld(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch (error) {
    printRemark(
      escapeUnprintable(
        `${path} is of no use any more, and could not be removed: ${(error as Error).message}`,
      ),
    );
  }
}

function writeFailureText(path: string, error: unknown): string {
  return `no checkpoint could be written to ${path}: ${(error as Error).message}`;
}

/**
 * The runs that checkpoints are of: a release may have begun one with a theorem as it was stated then, or with fewer properties.
 * @throws UsageError
 */
export function plansMatchingCheckpoints(
  plans: readonly PlannedRun[],
  resume: string | undefined,
): Promise<PlannedRun[]> {
  const resumed = async (plan: PlannedRun): Promise<PlannedRun> => {
    const released = resume === undefined ? undefined : legacyFormatAdapterOf(plan).asReleased();
    if (released === undefined) return resume === undefined ? plan : withResumedProperties(plan, resume);
    const path = placeToRead(resume!, `${stemOfPlan(released)}.checkpoint`, plans.length);
    if (!existsSync(path)) return plan;
    const { code, bounds } = new CheckpointReader(path).identity;
    const isCurrent = code === (await modelDigest(plan.origin, plan.instance));
    if (isCurrent || bounds.times !== released.instance.bounds.times) return plan;
    printRemark(
      escapeUnprintable(
        `${path}: an earlier version began this search, so it goes on with times=${bounds.times}`,
      ),
    );
    return released;
  };
  const withResumedProperties = (plan: PlannedRun, place: string): PlannedRun => {
    const released = legacyFormatAdapterOf(plan).withReleasedProperties();
    if (released === undefined) return plan;
    const path = placeToRead(place, `${stemOfPlan(plan)}.checkpoint`, plans.length);
    if (!existsSync(path)) return plan;
    const { properties } = new CheckpointReader(path).identity;
    if (properties.join() !== released.properties.join()) return plan;
    const lacking = plan.properties.filter((name) => !properties.includes(name));
    printRemark(
      escapeUnprintable(`${path}: this search began without ${lacking.join(" and ")}, and goes on so`),
    );
    return released;
  };
  return Promise.all(plans.map(resumed));
}

const stemOfPlan = ({ target, instance }: PlannedRun): string =>
  runFileStem({ target, bounds: instance.bounds, faults: instance.budgets });

/** @returns the checkpoints of each run, in the order of the plans.  @throws UsageError */
export async function planCheckpoints(
  plans: readonly PlannedRun[],
  { checkpoint, checkpointSeconds, resume }: CheckpointSettings,
): Promise<(RunCheckpoints | undefined)[]> {
  if (checkpoint === undefined && resume === undefined) return plans.map(() => undefined);
  if (plans.some(({ order }) => order !== undefined))
    throw new UsageError("--reduce order: such a run may have to begin again, so it has no checkpoints");
  const names = new UniqueFileNames();
  const found: RunCheckpoints[] = [];
  for (const plan of plans) {
    const { target } = plan;
    const name = names.next(stemOfPlan(plan), ".checkpoint");
    const to = checkpoint === undefined ? undefined : placeToWrite(checkpoint, name, plans.length);
    const from = resume === undefined ? undefined : placeToRead(resume, name, plans.length);
    const identity = await searchIdentityOf(plan);
    // A folder has no checkpoint for runs that finished or never began.
    const isThere = from !== undefined && (from === resume || existsSync(from));
    if (from !== undefined && !isThere)
      printRemark(escapeUnprintable(`${from} is not there: ${target} begins anew`));
    const source = isThere ? await openSource(from, plan, identity) : undefined;
    found.push(new RunCheckpoints(identity, { to, from: source, everySeconds: checkpointSeconds }));
  }
  return found;
}

async function openSource(path: string, plan: PlannedRun, now: SearchIdentity): Promise<Source> {
  const reader = new CheckpointReader(path);
  const recognized = await legacyFormatAdapterOf(plan).checkpoint(path, reader, now);
  const warning = await uncomparedInputsWarning(plan, reader.identity.inputs);
  const former = plan.instance.model.former && legacyFormatAdapterOf(plan).earlierPlan();
  const isFormer = former !== undefined && layoutDigest(former.instance) === reader.identity.layout;
  if (isFormer)
    printRemark(
      escapeUnprintable(
        `${path}: an earlier version began this search, so it goes on with that version's model`,
      ),
    );
  return { ...recognized, path, reader, groups: plan.groups, warning, isFormer };
}

/** The path of a run's checkpoint. Tries a write, to find a full disk or a read-only folder before the search. */
function placeToWrite(path: string, name: string, runs: number): string {
  if (path === "") throw new UsageError("--checkpoint needs the name of a file or a folder");
  const isInFolder = runs > 1 || /[/\\]$/.test(path) || isFolder(path);
  const file = isInFolder ? join(path, name) : path;
  const trialFile = `${file}.partial`;
  try {
    if (existsSync(file) && !looksLikeCheckpoint(file))
      throw new Error("it is there already and is not a checkpoint");
    if (isInFolder) makeFolder(path);
    try {
      writeFileSync(trialFile, Buffer.alloc(TRIAL_FILE_BYTES));
    } finally {
      rmSync(trialFile, { force: true });
    }
  } catch (error) {
    throw new UsageError(`--checkpoint ${path}: it cannot be written (${(error as Error).message})`);
  }
  return file;
}

/** The path of the checkpoint to resume. In a folder, that file may not exist. */
function placeToRead(path: string, name: string, runs: number): string {
  if (isFolder(path)) return join(path, name);
  if (!existsSync(path)) throw new UsageError(`--resume ${path}: there is no such file or folder`);
  if (!statSync(path).isFile()) throw new UsageError(`--resume ${path}: it is not a file`);
  if (runs > 1) throw new UsageError(`--resume ${path}: it is one file, for ${runs} runs`);
  return path;
}

const TRIAL_FILE_BYTES = 2 ** 14;

/** Warns only once the states are restored, since a refusal makes the warning moot. */
function resumingFrom({
  path,
  reader,
  groups,
  warning,
  convertStates,
}: Source): NonNullable<ParallelOptions["resume"]> {
  return (...into) => {
    const restored = checkpointRestorer(path, reader, groups, convertStates)(...into);
    if (warning !== undefined) printRemark(escapeUnprintable(warning));
    return restored;
  };
}

/** Fills the memory of a search from a checkpoint; see {@link restoreSnapshot} for `groups`. */
export function checkpointRestorer(
  path: string,
  reader: CheckpointReader,
  groups: readonly IdGroup[] = [],
  convertStates?: StateLayoutConverter,
): NonNullable<ParallelOptions["resume"]> {
  return (instance, memory, maxBytes) => {
    try {
      reader.fill(snapshotArraySinks(reader.snapshot, instance, memory, maxBytes, convertStates));
      return restoreSnapshot(reader.snapshot, instance, memory, maxBytes, groups);
    } catch (error) {
      if (error instanceof SnapshotTooLarge)
        throw new UsageError(`${path}: ${error.message}, more than --max-${error.place}`);
      throw error;
    }
  };
}
