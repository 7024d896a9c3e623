/**
 * The entry point of the audit, which finds mistakes in a model's code that would make a verdict wrong without an error.
 *
 * Checks that cost nothing while the model is right run in every state: those of `guards.ts`, and the traps of the drafts.
 * The others need `StateAudit`, which is a hundred times slower than a search. It gets every state of a small search. Of a
 * large one, it gets the states in which the code did something for the first time, and a sample.
 */

import { pendingModelCodeReports } from "../../schema/drafts/alarm.ts";
import { type Instance, packState, propertiesNamed } from "../instance.ts";
import type { PlainStep } from "../plain.ts";
import { runWithPurityGuards } from "./built-ins/guards.ts";
import { unguardedNowMilliseconds } from "./built-ins/impure-calls.ts";
import { auditSensorReadings, comparedConstants, hasAuditSensors, resetAuditSensors } from "./sensors.ts";
import { StateAudit } from "./state-audit.ts";

export {
  patchBuiltInsForLibraries,
  runWithPatchedBuiltIns,
  runWithPurityGuards,
} from "./built-ins/guards.ts";
export { unguardedNowMilliseconds } from "./built-ins/impure-calls.ts";
export { findUnsoundCaching } from "./cached-answers.ts";

/** A packed state, and the length of a shortest path to it; −1 if that is unknown. */
export interface StateAtDepth {
  readonly state: Int32Array;
  readonly depth: number;
}

/** A state for which a sensor has asked. */
export interface AuditRequestedState extends StateAtDepth {
  /** Whether the run has taken its steps. */
  readonly hasSteps: boolean;
  /** The number of its steps by transition, if a sensor in a body asked. */
  readonly fired?: Float64Array;
}

/** The states that a run has visited. */
export interface VisitedStates {
  readonly count: number;
  /** Yields each state once, in an order such that every prefix is spread over the whole run. */
  states(): Iterable<StateAtDepth>;
  /** All are audited if that takes at most this much {@link StateAudit.work}. */
  readonly maxWork: number;
  /** Otherwise, a sample is audited for this long. */
  readonly sampleMilliseconds: number;
  /** Whether the run is out of time, so that the sample ends punctually, however few states it has. */
  readonly isHurried?: boolean;
}

/** The work for auditing a whole run: enough for a few thousand states, and a few tenths of a second. */
export const AUDIT_WORK_BUDGET = 200_000;
/** The same for a model that is passed as an object, and so has no sensors: a few seconds. */
export const SENSORLESS_AUDIT_WORK_BUDGET = 3_000_000;

/** A sample has at least this many states, unless they take `MIN_SHARE` of the work. */
const MIN_STATES = 16;
/** A share of the work for a whole run. */
const MIN_SHARE = 0.01;

/** In a run of more states, a step that stores objects is not repeated to see whether they are constants. */
const MAX_REPEATING = 1024;

/** The audit of one run on one thread. */
export class ModelCodeAudit {
  readonly #instance: Instance;
  readonly #properties: Instance["properties"];
  readonly #onState: (reached: StateAtDepth) => void;
  #wanted: AuditRequestedState[] = [];
  /** The steps so far by transition, and the transitions that had none yet. */
  readonly #fired: Float64Array;
  #unfired: readonly number[];
  /** The steps before the current state; kept only for sensors. */
  readonly #firedBefore: Float64Array;
  #firstSteps: (StateAtDepth & { readonly actions: readonly number[] })[] = [];
  #states: StateAudit | undefined;
  #isWhole = false;

  /**
   * @param fired the run's counts of steps by transition
   * @param onState is called before each state is audited
   */
  constructor(
    instance: Instance,
    properties: readonly string[],
    fired: Float64Array,
    onState: (reached: StateAtDepth) => void,
  ) {
    this.#instance = instance;
    this.#properties = propertiesNamed(instance, properties);
    this.#fired = fired;
    this.#unfired = instance.isPure ? [] : [...fired.keys()];
    this.#firedBefore = new Float64Array(hasAuditSensors() ? fired.length : 0);
    this.#onState = onState;
    resetAuditSensors();
  }

  /** To be called after the steps of each state.  @throws the error that a body has swallowed */
  afterSteps(state: Int32Array, depth: number): void {
    if (pendingModelCodeReports.error !== undefined) throw pendingModelCodeReports.error;
    if (pendingModelCodeReports.wantsAudit) this.#want(state, depth);
    for (let i = 0; i < this.#firedBefore.length; i++) this.#firedBefore[i] = this.#fired[i]!;
    for (let i = 0; i < this.#unfired.length; i++)
      if (this.#fired[this.#unfired[i]!]! > 0) this.#noteFirstSteps(state, depth);
  }

  #want(state: Int32Array, depth: number): void {
    const fired = this.#firedBefore.map((before, i) => this.#fired[i]! - before);
    this.#wanted.push({ state: state.slice(), depth, hasSteps: true, fired });
    this.afterQuestions(depth);
  }

  /** Notes the states in which the sensors of properties have asked for an audit. */
  afterQuestions(depth: number): void {
    pendingModelCodeReports.wantsAudit = false;
    // The run may end before it takes the steps of a state that a property was asked about.
    for (const asked of auditSensorReadings.states.splice(0)) this.#wanted.push({ ...asked, depth });
  }

  #noteFirstSteps(state: Int32Array, depth: number): void {
    const actions = this.#unfired.filter((action) => this.#fired[action]! > 0);
    this.#unfired = this.#unfired.filter((action) => this.#fired[action] === 0);
    this.#firstSteps.push({ actions, state: state.slice(), depth });
  }

  /** Whether sensors have seen a state compared with an equal object of the model's own, which may be a sentinel. */
  get hasComparedConstants(): boolean {
    return comparedConstants().length > 0;
  }

  /** Whether sensors have asked for states that are not audited yet. */
  get isWanted(): boolean {
    return this.#wanted.length > 0;
  }

  /**
   * Audits the states that were noted. Call it last if possible: V8 slows down bodies that get a second kind of draft.
   * @param also runs a further check on each state that a sensor asked for
   * @throws ActionError or Misread for a mistake
   */
  auditNoted(also?: (wanted: AuditRequestedState) => void): void {
    const { transitions } = this.#instance;
    if (this.#states !== undefined) this.#states.repeatsStores = true;
    for (const reached of this.#firstSteps.splice(0))
      this.#audit(
        reached,
        [],
        reached.actions.map((action) => transitions[action]!),
      );
    // An audit of all states has seen which objects are stored. Otherwise, another thread may have stored them.
    for (const constant of this.#isWhole ? [] : comparedConstants()) this.#begin().constants.add(constant);
    for (const reached of this.#wanted.splice(0)) {
      this.#audit(reached, this.#properties, reached.hasSteps ? transitions : []);
      also?.(reached);
    }
  }

  /** Audits all visited states or a sample.  @throws ActionError or Misread for a mistake */
  auditVisited(visited: VisitedStates): void {
    if (this.#instance.isPure) return;
    const audit = this.#begin();
    const known = audit.constants.size;
    audit.repeatsStores = visited.count <= MAX_REPEATING || this.hasComparedConstants;
    this.#isWhole = this.#auditAll(visited);
    // States that were audited before a constant was known may compare with it.
    if (this.#isWhole && audit.constants.size > known) this.#auditAll(visited);
  }

  /** @returns whether it has audited all states, and not only a sample */
  #auditAll({ count, states, maxWork, sampleMilliseconds, isHurried }: VisitedStates): boolean {
    const audit = this.#begin();
    const deadline = unguardedNowMilliseconds() + sampleMilliseconds;
    const before = audit.work;
    let audited = 0;
    for (const reached of states()) {
      const work = audit.work - before;
      const isSample = work * count > maxWork * audited;
      const isEnough = isHurried || audited >= MIN_STATES || work > MIN_SHARE * maxWork;
      if (isSample && isEnough && unguardedNowMilliseconds() > deadline) return false;
      this.#audit(reached, this.#properties, this.#instance.transitions);
      audited++;
    }
    return true;
  }

  #audit(
    reached: StateAtDepth,
    properties: Instance["properties"],
    transitions: Instance["transitions"],
  ): void {
    const { root, address } = this.#instance;
    const audit = this.#begin();
    this.#onState(reached);
    audit.audit(root.load(reached.state, address), properties, transitions);
  }

  /** The choice of first states is audited first, since it may store constants that later code compares with. */
  #begin(): StateAudit {
    if (this.#states !== undefined) return this.#states;
    const { root, init } = this.#instance;
    this.#states = new StateAudit(this.#instance);
    this.#onState({ state: packState(this.#instance, root.initial), depth: -1 });
    this.#states.audit(root.initial, [], [init]);
    return this.#states;
  }
}

/**
 * Audits plain states, for runs that take few steps.
 * @throws ActionError for a mistake in a body; Misread for one in a property
 */
export function auditStates(
  instance: Instance,
  states: Iterable<object>,
  properties: Instance["properties"],
  transitions = instance.transitions,
): void {
  withAudit(instance, (audit) => {
    for (const state of states) audit.audit(state, properties, transitions);
  });
}

/** The number of steps at the end of a path that are audited. */
const LAST_STEPS = 256;

/**
 * Audits the steps of a path, and `properties` in its last two states: a mistake can also cause a false counterexample.
 * @throws as {@link auditStates} does
 */
export function auditTraceSteps(
  instance: Instance,
  { first, steps }: { readonly first: object; readonly steps: readonly PlainStep[] },
  properties: Instance["properties"],
): void {
  withAudit(instance, (audit) => {
    audit.audit(instance.root.initial, [], [instance.init]);
    for (let i = Math.max(0, steps.length - LAST_STEPS); i < steps.length; i++)
      audit.auditStep(
        steps[i - 1]?.after ?? first,
        i === steps.length - 1 ? properties : [],
        steps[i]!.label,
      );
    audit.audit(steps.at(-1)?.after ?? first, properties, []);
  });
}

/** Calls `use` with a new audit while the guards watch. A pure instance needs no audit. */
function withAudit(instance: Instance, use: (audit: StateAudit) => void): void {
  if (instance.isPure) return;
  const audit = new StateAudit(instance);
  runWithPurityGuards(() => use(audit));
}
