/** A worker thread's side of a simulation: it builds the model again and takes part. */

import { buildModel } from "../explore/model-task.ts";
import type { Instance } from "../model/instance.ts";
import type { SimulationTask } from "./simulate.ts";
import { Simulation, type SimulationReport } from "./simulation.ts";

/** All tasks of a thread are of one instance. */
let instance: Promise<Instance> | undefined;

export default async function work(task: SimulationTask): Promise<SimulationReport> {
  instance ??= buildModel(task);
  return new Simulation(await instance, task.options, task.shared).work();
}
