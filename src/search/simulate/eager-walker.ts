/** The walker for ordinary models, whose steps are cheap. */

import { AUDIT_WORK_BUDGET, ModelCodeAudit } from "../../modelling/model/audit/audit.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import { bisectionOrderIndices } from "../explore/breadth-first/visited-states.ts";
import { EnabledStepEnumerator } from "../explore/steps/enabled-steps.ts";
import type { WorkerActivity } from "../explore/steps/worker-activity.ts";
import { type PackedPath, StateSpaceWalker } from "./walker.ts";

/** The steps of this many states are computed twice at the start, to check that bodies are deterministic. */
const AUDITED_STATES = 1024;

/**
 * Checks every enabled step of the current state, not only the one that the walk takes. They are computed anyway, and
 * this finds violations one step off the path.
 */
export class AllSuccessorsWalker extends StateSpaceWalker {
  readonly #steps: EnabledStepEnumerator;
  readonly #after: Int32Array;
  /** The listed steps that change the state. */
  #moves = new Int32Array(64);
  #count = 0;
  #audited = 0;
  readonly #audit: ModelCodeAudit | undefined;
  readonly state: Int32Array;

  /** @param isAudited whether it notes states for {@link audit} */
  constructor(
    instance: Instance,
    properties: readonly string[],
    activity: WorkerActivity,
    isAudited = false,
    isStopped?: () => boolean,
  ) {
    super(instance, properties, activity, isStopped);
    this.#steps = new EnabledStepEnumerator(instance);
    this.state = this.#steps.before;
    this.#after = new Int32Array(instance.words);
    if (isAudited)
      this.#audit = new ModelCodeAudit(instance, properties, this.fired, ({ state }) => {
        this.#steps.before.set(state);
        activity.takeStepsOf(state);
      });
  }

  get count(): number {
    return this.#count;
  }

  action(i: number): number {
    return this.#steps.actions[this.#moves[i]!]!;
  }

  agent(i: number): number {
    const { before, after } = this.#steps;
    return this.agents.of(this.action(i), before, after, this.#moves[i]! * before.length);
  }

  /** Audits the states in which the code did something for the first time, and those of the last walk. */
  override audit(): void {
    const { words } = this.instance;
    const count = this.length + 1;
    const walked = this.path().states;
    const states = [...bisectionOrderIndices(count)].map((i) => ({
      state: walked.subarray(i * words, (i + 1) * words),
      depth: i,
    }));
    this.#audit!.auditVisited({
      count,
      states: () => states,
      maxWork: AUDIT_WORK_BUDGET,
      sampleMilliseconds: 0,
    });
    this.#audit!.auditNoted();
  }

  take(i: number): void {
    const words = this.instance.words;
    const step = this.#moves[i]!;
    const { actions, after, before } = this.#steps;
    this.note(actions[step]!, after.subarray(step * words, (step + 1) * words));
    before.set(after.subarray(step * words, (step + 1) * words));
    this.length++;
    this.look();
  }

  follow(name: ActionWithChoice, isLoose: boolean): void {
    const exact = this.#offered(this.#steps.find(name));
    const step = exact < 0 && isLoose ? this.#offered(this.#steps.findLike(name)) : exact;
    if (step >= 0) this.take(step);
  }

  #offered(step: number): number {
    return step < 0 ? -1 : this.#moves.subarray(0, this.#count).indexOf(step);
  }

  nameSteps({ actions, states, taken }: PackedPath): ActionWithChoice[] {
    const { words } = this.instance;
    return Array.from(actions.subarray(0, taken), (action, i) => {
      this.#steps.before.set(states.subarray(i * words, (i + 1) * words));
      return this.#steps.nameOf(action, states.subarray((i + 1) * words, (i + 2) * words));
    });
  }

  stepsAt({ states }: PackedPath, i: number): ActionWithChoice[] {
    const { words } = this.instance;
    const steps = this.#steps;
    steps.before.set(states.subarray(i * words, (i + 1) * words));
    steps.list();
    return Array.from({ length: steps.count }, (_, step) =>
      steps.nameOf(steps.actions[step]!, steps.after.subarray(step * words, (step + 1) * words)),
    );
  }

  protected look(): void {
    const { words } = this.instance;
    const steps = this.#steps;
    const after = this.#after;
    this.monitor.source(steps.before);
    this.activity.takeStepsOf(steps.before);
    steps.list();
    if (this.#audited++ < AUDITED_STATES) steps.listAgain();
    if (this.#moves.length < steps.count) this.#moves = new Int32Array(steps.actions.length);
    this.#count = 0;
    for (let step = 0; step < steps.count; step++) {
      const action = steps.actions[step]!;
      this.fired[action]!++;
      for (let i = 0; i < words; i++) after[i] = steps.after[step * words + i]!;
      const found = this.monitor.step(action, steps.before, after);
      if (found !== undefined) {
        this.note(action, after);
        this.report(found, 1);
        if (this.hasEnded) return;
      }
      if (steps.changes(step)) this.#moves[this.#count++] = step;
    }
    const found = this.monitor.left(steps.before);
    this.#audit?.afterSteps(steps.before, this.length);
    this.report(found);
  }
}
