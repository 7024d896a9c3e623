/**
 * Announces a run to workers, and lets them verify that they have the same model. Models are named
 * and never sent, so a worker runs only the code in its own folder.
 */

import { createHash } from "node:crypto";
import { isAbsolute, resolve, sep } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import type { AccessPatterns } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import type { IdGroup } from "../../../search/explore/reduce/symmetry.ts";
import type { SimulationOptions } from "../../../search/simulate/simulation.ts";
import { STRATEGIES } from "../../../search/simulate/strategy.ts";
import type { MutantListDescription } from "../mutants/mutant-batches.ts";
import { MAX_MACHINES } from "../plan/defaults.ts";
import { type PlannedRun, planRun } from "../plan/plan.ts";
import { printRemark } from "../process/notices.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { UsageError } from "../process/usage-error.ts";
import { moduleDigest } from "../targets/model-digest.ts";
import { clearCodeCache } from "../targets/module-code.ts";
import { findTargets, modelFileOf } from "../targets/targets.ts";
import type { QueueServer } from "./server.ts";

/** Describes a run so that another machine can plan the same one. */
export interface PortableRunDescription {
  readonly version: string;
  /** A name of the catalog, or a file by its path from the folder in which the run was started. */
  readonly target: string;
  readonly digest: string;
  /** Digests of the compiled code that the model runs, which are known only once it is built. */
  readonly foreignCode?: readonly string[];
  readonly bounds: { readonly [name: string]: number };
  readonly faults: { readonly [name: string]: number };
  readonly properties: readonly string[];
  readonly stepSeconds: number;
}

/** A run that is divided into jobs. */
interface RunWithJobs extends PortableRunDescription {
  readonly id: string;
  /** The database that has its jobs. All databases of a server share its channels. */
  readonly database?: number;
}

export type SimulationAnnouncement = RunWithJobs & Pick<SimulationOptions, "seed" | "strategy" | "steps">;

/** One attempt at a search. */
export interface SearchAnnouncement extends PortableRunDescription {
  readonly id: string;
  readonly partitions: number;
  readonly shape: string;
  readonly groups: readonly IdGroup[];
  readonly habits: AccessPatterns;
  /** The path prefixes of the checkpoints to write and to resume; see `partition-files.ts`. */
  readonly saveTo?: string | undefined;
  readonly resumeFrom?: string | undefined;
}

/** Its bounds are the usual ones. Each task of the sweep has its own. */
type SweepAnnouncement = RunWithJobs & { readonly isSweep: true };

/** Its bounds, faults and properties are those that the user gave, since its target may have several models. */
export type MutantsAnnouncement = RunWithJobs & MutantListDescription;

export type JobsAnnouncement = SimulationAnnouncement | SweepAnnouncement | MutantsAnnouncement;

export type DistributedRunAnnouncement = JobsAnnouncement | SearchAnnouncement;

export function announcementKind(announcement: DistributedRunAnnouncement): string {
  if ("isSweep" in announcement) return "sweep";
  if ("steppedFunctions" in announcement) return "mutation test";
  return "partitions" in announcement ? "search" : "simulation";
}

const ANNOUNCEMENT_MILLISECONDS = 1000;

/** The channel on which runs are announced repeatedly while they last, and once when they end. */
export const ANNOUNCEMENT_CHANNEL = "simulations";
/** The channel on which workers say why they refuse a run. */
export const workerRefusalChannel = (id: string): string => `refusals:${id}`;

export const DATABASE_MISMATCH_MESSAGE =
  "the worker uses another database of the server: give both the same --queue";

interface Refusal {
  readonly worker: string;
  readonly why: string;
}

/** Announces a run until `over` is aborted, and passes on to the user why workers refuse it. */
export async function announceRunPeriodically(
  server: QueueServer,
  announcement: DistributedRunAnnouncement,
  over: AbortSignal,
): Promise<void> {
  const refusals = workerRefusalChannel(announcement.id);
  await server.listen(refusals, (message) => {
    const { worker, why } = message as Refusal;
    printRemark(escapeUnprintable(`${worker} takes no part in this: ${why}`));
  });
  server.say(ANNOUNCEMENT_CHANNEL, announcement);
  const again = setInterval(() => server.say(ANNOUNCEMENT_CHANNEL, announcement), ANNOUNCEMENT_MILLISECONDS);
  over.addEventListener("abort", () => {
    clearInterval(again);
    server.say(ANNOUNCEMENT_CHANNEL, { over: announcement.id });
    server.leave(refusals);
  });
}

/** @throws UsageError for a model that others would not find by its path */
export async function describeRunPortably(
  { target, file, origin, instance, properties }: PlannedRun,
  stepSeconds: number,
): Promise<PortableRunDescription> {
  return {
    version: readToolVersion().version,
    target: portableTargetName(target, file),
    digest: await moduleDigest(origin),
    foreignCode: foreignCodeDigestsIn(instance.root),
    bounds: instance.bounds,
    faults: instance.budgets,
    properties,
    stepSeconds,
  };
}

/** @param file the beginning of `target`, if that names a file  @throws UsageError for a file outside of the working folder */
export function portableTargetName(target: string, file: string | undefined): string {
  return file === undefined ? target : pathFromWorkingDirectory(file) + target.slice(file.length);
}

/** A digest of the layout of states and the names of actions. The same code builds others if it reads files or the environment. */
export function instanceDigest({ root, address, words, transitions }: Instance): string {
  const used = new Int32Array(words);
  root.mark(used, address);
  const shape = JSON.stringify([address, [...used], transitions.map(({ name }) => name)]);
  return createHash("sha256").update(shape).digest("hex");
}

/** @throws UsageError for a path outside of the working folder */
export function pathFromWorkingDirectory(file: string): string {
  const path = displayPath(resolve(file));
  if (isAbsolute(path))
    throw new UsageError(
      `--queue: ${file} is outside of this folder, and workers look for it by its path from theirs: start in a folder that has it`,
    );
  return path.replaceAll(sep, "/");
}

const counts = { type: "object", additionalProperties: { type: "integer" } };
const texts = { type: "array", items: { type: "string" } };
const ajv = new Ajv2020({ strictRequired: false });
/** Validates the fields that announcements of all versions have. */
const isAnnouncement = ajv.compile<DistributedRunAnnouncement>({
  type: "object",
  required: ["id", "version", "target"],
  properties: {
    id: { type: "string", pattern: "^[0-9a-f-]+$" },
    version: { type: "string" },
    target: { type: "string" },
  },
});
const isWhole = ajv.compile<DistributedRunAnnouncement>({
  type: "object",
  required: ["digest", "bounds", "faults", "properties", "stepSeconds"],
  anyOf: [
    { required: ["seed", "strategy", "steps"] },
    { required: ["partitions", "shape", "groups", "habits"] },
    { required: ["isSweep"] },
    { required: ["steppedFunctions"] },
  ],
  properties: {
    digest: { type: "string" },
    foreignCode: texts,
    bounds: counts,
    faults: counts,
    properties: texts,
    seed: { type: "integer", minimum: 0 },
    strategy: { enum: STRATEGIES },
    database: { type: "integer" },
    steps: { type: "integer", minimum: 1 },
    stepSeconds: { type: "number", exclusiveMinimum: 0 },
    partitions: { type: "integer", minimum: 1, maximum: MAX_MACHINES },
    isSweep: { const: true },
    steppedFunctions: { type: "array", items: { type: "integer" } },
    shape: { type: "string" },
    groups: {
      type: "array",
      items: {
        type: "object",
        required: ["sort", "first", "size"],
        properties: {
          sort: { type: "string" },
          first: { type: "integer" },
          size: { type: "integer" },
          sites: { type: "array", items: { type: "string" } },
        },
      },
    },
    habits: { type: "object", additionalProperties: { type: "boolean" } },
    saveTo: { type: "string" },
    resumeFrom: { type: "string" },
  },
});

/** Parses a message on the channel {@link ANNOUNCEMENT_CHANNEL}; `undefined` for an unknown one. */
export function readAnnouncement(
  message: unknown,
): DistributedRunAnnouncement | { readonly over: string } | undefined {
  if (isAnnouncement(message)) return message;
  const { over } = Object(message) as { readonly over?: unknown };
  return typeof over === "string" ? { over } : undefined;
}

/** @throws UsageError for a run of another version, or one that names files outside of the working folder */
export function requireAcceptable(announcement: DistributedRunAnnouncement): void {
  const { version, target: name } = announcement;
  const kind = announcementKind(announcement);
  const own = readToolVersion().version;
  if (version !== own)
    throw new UsageError(`the worker has version ${own} of Muchado, and the ${kind} ${version}`);
  if (!isWhole(announcement)) throw new UsageError(`the announcement of the ${kind} is incomplete`);
  const checkpoints = "partitions" in announcement ? [announcement.saveTo, announcement.resumeFrom] : [];
  if (checkpoints.some((path) => path !== undefined && !isBelow(`${path}.checkpoint`)))
    throw new UsageError("its checkpoints are outside of the worker's folder");
  const file = modelFileOf(name);
  if (file !== undefined && !isBelow(file))
    throw new UsageError(`${name} is outside of the worker's folder, and only models in there are loaded`);
}

/** Plans an announced run from this machine's files.  @throws UsageError if the model is missing or differs */
export async function planAnnouncedRun(
  announcement: DistributedRunAnnouncement,
  loadCatalog: LoadCatalog,
): Promise<PlannedRun> {
  requireAcceptable(announcement);
  const { target: name, digest, bounds, faults, properties, stepSeconds } = announcement;
  const kind = announcementKind(announcement);
  const targets = await findTargets(name, loadCatalog, { stepSeconds });
  const target = targets.find((one) => one.name === name) ?? targets[0]!;
  clearCodeCache();
  if ((await moduleDigest(target.origin)) !== digest)
    throw new UsageError(
      `the worker's ${name} is not the model of the ${kind}: bring both folders to the same state`,
    );
  const options = { bounds, faults, properties, reductions: [], limits: { typed: [] }, stepSeconds };
  const plan = planRun(target, options);
  if (foreignCodeDigestsIn(plan.instance.root).join() !== (announcement.foreignCode ?? []).join())
    throw new UsageError(
      `the worker's ${name} runs other compiled code than the ${kind}: bring both folders to the same state`,
    );
  if ("shape" in announcement && announcement.shape !== instanceDigest(plan.instance))
    throw new UsageError(
      `the worker's ${name} builds other states or actions from the same code: does it read a file or the environment?`,
    );
  return plan;
}

/** Whether a path leads to a file of the working folder's own, and not to an installed package. */
function isBelow(file: string): boolean {
  const path = displayPath(resolve(file));
  return !isAbsolute(file) && !isAbsolute(path) && !path.split(sep).includes("node_modules");
}
