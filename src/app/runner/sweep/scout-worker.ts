/** A thread that scouts one choice of bounds after another. It keeps a library's harness running, and remembers its calls. */

import { isAddressSpaceLimited } from "../../../base/address-space.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { patchBuiltInsForLibraries } from "../../../modelling/model/audit/audit.ts";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { type Instance, instantiate, propertiesNamed } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import { explore } from "../../../search/explore/explore.ts";
import { countPermutations } from "../../../search/explore/reduce/permutations.ts";
import type { IdGroup } from "../../../search/explore/reduce/symmetry.ts";
import { MAX_RUNS } from "../../../search/simulate/shared.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import { defaultStrategy } from "../../../search/simulate/strategy.ts";
import { judge } from "../../../verdicts/judge/judge.ts";
import type { BudgetUsage } from "../../../verdicts/sweep/axes.ts";
import type { SweepSearchTask, SweepTaskReport } from "../../../verdicts/sweep/turn.ts";
import type { ViolationSignature } from "../../../verdicts/triage/signature.ts";
import { allowedReductionSetup } from "../plan/reductions.ts";
import { releaseMemory } from "../process/release-memory.ts";
import { type CallTimes, timeCallsInto } from "./call-times.ts";
import { type CandidateViolation, endsInKnownException, firstNewCandidateViolation } from "./known-scout.ts";
import { runNoveltySearch } from "./novelty-scout.ts";
import { SweepWorkMeter, type WorkMeterOptions } from "./slice.ts";

export interface SweepScoutTask extends WorkMeterOptions, Pick<SweepSearchTask, "seed"> {
  readonly reference: ModelReference;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly properties: readonly string[];
  readonly maxBytes: number;
  /** The violations that it goes past. To tell others from them, a search may take its slice once more. */
  readonly known?: readonly ViolationSignature[];
  /** The scout adds the times of its calls to these. */
  readonly callTimes?: CallTimes;
}

/** The longest random run. */
export const MAX_RANDOM_RUN_STEPS = 200;

/** One of the runs that a seed stands for. */
export interface SeededRun {
  readonly seed: number;
  readonly number: number;
}

/** A fault of the model ends the runs unreported: few models are made for such bounds. */
export interface RandomRunsReport extends Pick<SweepTaskReport, "work"> {
  readonly runs: number;
  readonly violating?: SeededRun;
  /** That of the violating run. */
  readonly usage?: BudgetUsage;
}

/** A search has met a violation or a fault, which only a check can report. */
export interface SuspectedViolation extends Pick<SweepTaskReport, "work"> {
  readonly ending: "suspect";
  /** That of a library's violating run. */
  readonly usage?: BudgetUsage;
  readonly isReduced?: boolean;
  /** Set if the scout has gone past known violations. */
  readonly lead?: Omit<CandidateViolation, "state">;
}

export type SweepScoutResult = SweepTaskReport | SuspectedViolation | RandomRunsReport;

/** How much memory finished turns may keep. With a library's calls on the heap, a collection takes longer than most turns. */
const MAX_LEFT_BYTES = 2 ** 28;
/** The garbage that a unit of work leaves, besides its states. */
const BYTES_PER_WORK = 2 ** 22;

/** With fewer permutations, symmetry costs as much as it saves. */
const MIN_PERMUTATIONS = 6;

let leftBytes = 0;

export default async function runSweepScout(task: SweepScoutTask): Promise<SweepScoutResult> {
  if (task.callTimes !== undefined) timeCallsInto(task.callTimes);
  const instance = await instanceFor(task);
  if (task.method === "random") return runAtRandom(instance, task);
  return (task.method === "novelty" ? tryNovelty(instance, task) : undefined) ?? search(instance, task);
}

async function instanceFor({ reference, bounds, faults, work }: SweepScoutTask): Promise<Instance> {
  if (leftBytes > (isAddressSpaceLimited() ? 0 : MAX_LEFT_BYTES)) {
    leftBytes = 0;
    await releaseMemory();
  }
  leftBytes += work * BYTES_PER_WORK;
  patchBuiltInsForLibraries();
  const instance = instantiate(await loadModel(reference), bounds, faults);
  blackBoxOf(instance)?.shareCalls();
  return instance;
}

/** One test of recovery takes more calls than a whole run. */
function byCost(instance: Instance, properties: readonly string[]): { cheap: string[]; costly: string[] } {
  const costly = propertiesNamed(instance, properties)
    .filter(
      ([name, { kind }]) => blackBoxOf(instance) !== undefined && name === "recovers" && kind === "always",
    )
    .map(([name]) => name);
  return { cheap: properties.filter((name) => !costly.includes(name)), costly };
}

async function runAtRandom(instance: Instance, task: SweepScoutTask): Promise<RandomRunsReport> {
  const { seed = 0, known = [] } = task;
  const slice = new SweepWorkMeter(task);
  // Some clusters stay stuck, and others are so in one state only.
  const isSparing = seed % 2 === 0;
  const { cheap, costly } = byCost(instance, task.properties);
  let runs = 0;
  let steps = 0;
  const options = {
    seed,
    steps: MAX_RANDOM_RUN_STEPS,
    properties: isSparing ? cheap : task.properties,
    askedLast: isSparing ? costly : [],
    strategy: defaultStrategy(instance),
    to: MAX_RUNS,
    isSpent: (taken: number) => slice.isSpent(steps + taken),
    isRaw: true,
  };
  for (let from = 0; ;) {
    const { violation, ...done } = await simulate(instance, { ...options, from });
    runs += done.runs;
    steps += done.runs + done.taken;
    const isOver = slice.isSpent(steps);
    if (violation !== undefined && !endsInKnownException(instance, violation, known)) {
      const usage = usageIn(violation.states.at(-1)!);
      return { runs, work: slice.work, violating: { seed, number: violation.run }, usage };
    }
    if (violation === undefined || isOver) return { runs, work: slice.work };
    from = violation.run + 1;
  }
}

function tryNovelty(
  instance: Instance,
  task: SweepScoutTask,
): SweepTaskReport | SuspectedViolation | undefined {
  const { properties, maxBytes, known = [] } = task;
  const slice = new SweepWorkMeter(task);
  const result = runNoveltySearch(instance, { ...byCost(instance, properties), slice, maxBytes, known });
  if (result === undefined) return undefined;
  if (result.ending === "suspect") return suspectAt(instance, slice, result.state, result.lead);
  // Steps stand in for states, as a measure of size.
  return { ending: result.ending, states: result.steps, work: slice.work, isReduced: true };
}

function search(instance: Instance, task: SweepScoutTask): SweepTaskReport | SuspectedViolation {
  const { properties, maxBytes, known = [] } = task;
  blackBoxOf(instance)?.dropIgnored();
  const pastViolations = known.length > 0;
  const groups = task.method === "symmetric" ? payingSymmetry(instance, properties) : [];
  const isReduced = groups.length > 0;
  const slice = new SweepWorkMeter({ ...task, method: isReduced ? "symmetric" : "exhaustive" });
  const { isSpent } = slice;
  const untested = { auditWork: 0, isTrusting: true };
  const exploration = explore(instance, {
    properties,
    groups,
    maxBytes,
    isSpent,
    pastViolations,
    ...untested,
  });
  leftBytes += exploration.bytes;
  const report = (ending: SweepTaskReport["ending"]): SweepTaskReport => ({
    ending,
    states: exploration.states,
    work: slice.work,
    isReduced,
  });
  const suspect = (state?: Int32Array, lead?: CandidateViolation): SuspectedViolation => ({
    ...suspectAt(instance, slice, state, lead),
    isReduced,
  });
  const [first] = exploration.violations;
  if (exploration.ending === "violation" || exploration.ending === "fault")
    return suspect(first?.step?.after ?? first?.state);
  const lead = pastViolations
    ? firstNewCandidateViolation(instance, exploration, { known, maxBytes, slice })
    : undefined;
  if (typeof lead === "object") return suspect(lead.state, lead);
  if (exploration.ending !== "complete" || lead === "cut") return report("cut");
  const run = judge(
    instance,
    { ...exploration, violations: [] },
    { target: "", repeat: "", workers: 1, seconds: 0, properties },
  );
  if (run.verdict === "violated" || run.failure !== null) return suspect();
  return {
    ...report(run.vacuous.length === 0 ? "complete" : "vacuous"),
    ...(run.usedUp && { usedUp: run.usedUp }),
  };
}

function payingSymmetry(instance: Instance, properties: readonly string[]): readonly IdGroup[] {
  const { groups } = allowedReductionSetup(instance, properties, ["symmetry"]);
  return countPermutations(groups) >= MIN_PERMUTATIONS ? groups : [];
}

function suspectAt(
  instance: Instance,
  { work }: SweepWorkMeter,
  state?: Int32Array,
  lead?: CandidateViolation,
): SuspectedViolation {
  return {
    ending: "suspect",
    work,
    ...(state && blackBoxOf(instance) && { usage: usageIn(instance.root.load(state, instance.address)) }),
    ...(lead && { lead: { signature: lead.signature, steps: lead.steps } }),
  };
}

/** Only these two fields of a plain state go to the other thread. */
const usageIn = ({ used, spent }: BudgetUsage): BudgetUsage => ({ used, spent });
