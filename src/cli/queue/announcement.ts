/**
 * What a simulation tells those who may take part in it: which model it is about, and how they make sure that they have the
 * same one. Models are named and never sent, so a worker runs no other code than that in its own folder.
 */

import { isAbsolute, resolve, sep } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import type { LoadCatalog } from "../../model/catalog.ts";
import { foreignCodeIn } from "../../model/foreign-code.ts";
import type { SimulationOptions } from "../../simulate/simulation.ts";
import { STRATEGIES } from "../../simulate/strategy.ts";
import type { SimulateOptions } from "../options/simulate-options.ts";
import { forgetCode, moduleDigest } from "../plan/model-digest.ts";
import { type PlannedRun, planRun } from "../plan/plan.ts";
import { findTargets, modelFileOf } from "../plan/targets.ts";
import { nearest } from "../process/stack.ts";
import { readTool } from "../process/tool.ts";
import { UsageError } from "../process/usage-error.ts";

export interface Announcement extends Omit<SimulationOptions, "from" | "to" | "isRaw"> {
  /** The name of its queue. */
  readonly id: string;
  readonly version: string;
  /** A name of the catalog, or a file by its path from the folder in which the simulation was started. */
  readonly target: string;
  readonly digest: string;
  /** Digests of the compiled code that the model runs, which are known only once it is built. */
  readonly foreignCode?: readonly string[];
  readonly bounds: { readonly [name: string]: number };
  readonly faults: { readonly [name: string]: number };
  readonly stepSeconds: number;
}

/** Where simulations are announced, again and again while they last, and where it is said that one is over. */
export const SIMULATIONS = "simulations";
/** Where workers say why they do not take part in a simulation. */
export const refusalsOf = (id: string): string => `refusals:${id}`;

export interface Refusal {
  readonly worker: string;
  readonly why: string;
}

/** @throws UsageError for a model that others would not find by its path */
export async function announce(
  id: string,
  { target, file, origin, instance, properties }: PlannedRun,
  { seed, strategy, steps, stepSeconds }: SimulateOptions,
): Promise<Announcement> {
  return {
    id,
    version: readTool().version,
    target: file === undefined ? target : pathFromHere(file) + target.slice(file.length),
    digest: await moduleDigest(origin),
    foreignCode: foreignCodeIn(instance.root),
    bounds: instance.bounds,
    faults: instance.budgets,
    ...{ properties, seed, strategy, steps, stepSeconds },
  };
}

function pathFromHere(file: string): string {
  const path = nearest(resolve(file));
  if (isAbsolute(path))
    throw new UsageError(
      `--queue: ${file} is outside of this folder, and workers look for it by its path from theirs: start in a folder that has it`,
    );
  return path.replaceAll(sep, "/");
}

const counts = { type: "object", additionalProperties: { type: "integer" } };
const texts = { type: "array", items: { type: "string" } };
const ajv = new Ajv2020({ strictRequired: false });
/** What all versions have in common. */
const isAnnouncement = ajv.compile<Announcement>({
  type: "object",
  required: ["id", "version", "target"],
  properties: {
    id: { type: "string", pattern: "^[0-9a-f-]+$" },
    version: { type: "string" },
    target: { type: "string" },
  },
});
const isWhole = ajv.compile({
  type: "object",
  required: ["digest", "bounds", "faults", "properties", "seed", "strategy", "steps", "stepSeconds"],
  properties: {
    digest: { type: "string" },
    foreignCode: texts,
    bounds: counts,
    faults: counts,
    properties: texts,
    seed: { type: "integer", minimum: 0 },
    strategy: { enum: STRATEGIES },
    steps: { type: "integer", minimum: 1 },
    stepSeconds: { type: "number", exclusiveMinimum: 0 },
  },
});

/** A message on the channel {@link SIMULATIONS}; anything else is passed over. */
export function readAnnouncement(message: unknown): Announcement | { readonly over: string } | undefined {
  if (isAnnouncement(message)) return message;
  const { over } = Object(message) as { readonly over?: unknown };
  return typeof over === "string" ? { over } : undefined;
}

/** The same run on this machine, from the files that are here now.  @throws UsageError where it is another one, or not here */
export async function planAnnounced(
  announcement: Announcement,
  loadCatalog: LoadCatalog,
): Promise<PlannedRun> {
  const { version, target: name, digest, bounds, faults, properties, stepSeconds } = announcement;
  const own = readTool().version;
  if (version !== own)
    throw new UsageError(`the worker has version ${own} of Muchado, and the simulation ${version}`);
  if (!isWhole(announcement)) throw new UsageError("the simulation is not told in full");
  const file = modelFileOf(name);
  if (file !== undefined && !isBelow(file))
    throw new UsageError(`${name} is outside of the worker's folder, and only models in there are loaded`);
  const targets = await findTargets(name, loadCatalog, { stepSeconds });
  const target = targets.find((one) => one.name === name) ?? targets[0]!;
  forgetCode();
  if ((await moduleDigest(target.origin)) !== digest)
    throw new UsageError(
      `the worker's ${name} is not the model of the simulation: bring both folders to the same state`,
    );
  const options = { bounds, faults, properties, reductions: [], limits: { typed: [] }, stepSeconds };
  const plan = planRun(target, options, "simulate");
  if (foreignCodeIn(plan.instance.root).join() !== (announcement.foreignCode ?? []).join())
    throw new UsageError(
      `the worker's ${name} runs other compiled code than the simulation: bring both folders to the same state`,
    );
  return plan;
}

/** Whether a path leads to a file of the working folder's own, and not to an installed package. */
function isBelow(file: string): boolean {
  const path = nearest(resolve(file));
  return !isAbsolute(file) && !isAbsolute(path) && !path.split(sep).includes("node_modules");
}
