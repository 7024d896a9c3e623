/** The entry point of a simulation thread, which rebuilds the model and executes runs. */

import type { Instance } from "../../modelling/model/instance.ts";
import { labelThread } from "../explore/calls/watch-threads.ts";
import { threadLabelOf } from "../explore/threads/endless.ts";
import { rebuildModelInstance } from "../explore/threads/model-task.ts";
import type { SimulationTask } from "./simulate.ts";
import { Simulation, type SimulationReport } from "./simulation.ts";

/** All tasks of a thread use the same instance. */
let instance: Promise<Instance> | undefined;

export default async function runSimulationTask(task: SimulationTask): Promise<SimulationReport> {
  labelThread(threadLabelOf(task));
  instance ??= rebuildModelInstance(task);
  return new Simulation(await instance, task.options, task.shared).work();
}
