/** Threads that take tasks of one kind, in this process or on several machines. */
export interface TaskPool<Task, Result> {
  /** How many tasks they can work on at once. */
  readonly threads: number;
  /** `undefined` if the task has no result, for instance because the signal has stopped it. */
  ask(task: Task, signal: AbortSignal): Promise<Result | undefined>;
  close(): Promise<void>;
}
