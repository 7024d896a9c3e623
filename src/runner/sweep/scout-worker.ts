/** A thread that scouts one choice of bounds after another. It keeps a library's harness running, and remembers its calls. */

import { explore } from "../../explore/explore.ts";
import type { Assignments } from "../../model/assignments.ts";
import { prepareLibraries } from "../../model/audit/audit.ts";
import { blackBoxOf } from "../../model/black-box.ts";
import { instantiate } from "../../model/instance.ts";
import { loadModel, type ModelReference } from "../../model/load.ts";
import type { Report } from "../../sweep/turn.ts";
import { judge } from "../../verdict/judge.ts";
import { releaseMemory } from "../process/release-memory.ts";

export interface ScoutTask {
  readonly reference: ModelReference;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly properties: readonly string[];
  readonly seconds: number;
  readonly maxBytes: number;
}

/** How much memory finished searches may keep reserved. */
const MAX_RESERVED_BYTES = 2 ** 31;

let reservedBytes = 0;

/** @returns `suspect` if the search has met a violation or a fault, which only a check can report */
export default async function scout(task: ScoutTask): Promise<Report | "suspect"> {
  const { reference, bounds, faults, properties, maxBytes } = task;
  if (reservedBytes > MAX_RESERVED_BYTES) {
    reservedBytes = 0;
    await releaseMemory();
  }
  reservedBytes += maxBytes;
  prepareLibraries();
  const instance = instantiate(await loadModel(reference), bounds, faults);
  const nodes = blackBoxOf(instance);
  nodes?.shareCalls();
  nodes?.dropIgnored();
  const start = performance.now();
  const until = start + 1000 * task.seconds;
  const exploration = explore(instance, { properties, maxBytes, until, auditWork: 0 });
  const report = (ending: Report["ending"]): Report => {
    return { ending, states: exploration.states, seconds: (performance.now() - start) / 1000 };
  };
  if (exploration.ending === "violation" || exploration.ending === "fault") return "suspect";
  if (exploration.ending !== "complete") return report("cut");
  const run = judge(instance, exploration, { target: "", repeat: "", workers: 1, seconds: 0, properties });
  if (run.verdict === "violated" || run.failure !== null) return "suspect";
  return report(run.vacuous.length === 0 ? "complete" : "vacuous");
}
