/** The entry point of a worker thread: it builds the model again and takes part in the search. */

import { stepsOfTransition } from "../../../modelling/model/plain.ts";
import type { SearchReport } from "../breadth-first/report.ts";
import { SearchWorker } from "../breadth-first/search.ts";
import { labelThread } from "../calls/watch-threads.ts";
import { PartitionRouter } from "../kernel/partition-router.ts";
import { attachSearchMemory, SearchControlIndex } from "../kernel/search-memory.ts";
import { CurrentStepPublisher, type HangDiagnosisTask, threadLabelOf } from "./endless.ts";
import { rebuildModelInstance } from "./model-task.ts";
import type { WorkerTask } from "./worker-group.ts";

export default async function runSearchTask(task: WorkerTask): Promise<SearchReport> {
  labelThread(threadLabelOf(task));
  const { port, router, ...options } = task;
  const memory = attachSearchMemory(task.memory);
  const instance = await rebuildModelInstance(task).finally(() =>
    Atomics.add(memory.control, SearchControlIndex.loaded, 1),
  );
  return new SearchWorker(instance, {
    ...options,
    memory,
    router: router && new PartitionRouter(router, instance.words),
    ...(port !== undefined && { onPause: (report: SearchReport) => port.postMessage(report) }),
  }).run();
}

/** Tries every step of one state, and publishes each attempt first. `ModelHangWatch` runs it by name. */
export async function tryAll(task: HangDiagnosisTask): Promise<void> {
  const instance = await rebuildModelInstance(task);
  const { root, address, init, transitions } = instance;
  const state = task.state === undefined ? root.initial : root.load(task.state, address);
  const current = new CurrentStepPublisher(task.attempt);
  for (const transition of task.state === undefined ? [init] : transitions) {
    const action = transitions.indexOf(transition);
    current.note({ action, step: null });
    for (const _ of stepsOfTransition(instance, transition, state, ({ text }) =>
      current.note({ action, step: text }),
    ));
  }
}
