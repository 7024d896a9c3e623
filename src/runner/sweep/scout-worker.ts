/** A thread that scouts one choice of bounds after another. It keeps a library's harness running, and remembers its calls. */

import { isConfined } from "../../base/address-space.ts";
import { explore } from "../../explore/explore.ts";
import { countPermutations } from "../../explore/reduce/permutations.ts";
import type { IdGroup } from "../../explore/reduce/symmetry.ts";
import type { Assignments } from "../../model/assignments.ts";
import { prepareLibraries } from "../../model/audit/audit.ts";
import { blackBoxOf } from "../../model/black-box.ts";
import { type Instance, instantiate, propertiesNamed } from "../../model/instance.ts";
import { loadModel, type ModelReference } from "../../model/load.ts";
import { MAX_RUNS } from "../../simulate/shared.ts";
import { simulate } from "../../simulate/simulate.ts";
import type { SimulationOptions } from "../../simulate/simulation.ts";
import { defaultStrategy } from "../../simulate/strategy.ts";
import type { Usage } from "../../sweep/axes.ts";
import type { Report } from "../../sweep/turn.ts";
import type { Signature } from "../../triage/signature.ts";
import { judge } from "../../verdict/judge.ts";
import { missing } from "../../verdict/vacuity.ts";
import { allowedReducers } from "../plan/reductions.ts";
import { releaseMemory } from "../process/release-memory.ts";
import { isKnownException, type Lead, leadIn } from "./known-scout.ts";
import { skim } from "./skim-scout.ts";

export interface ScoutTask {
  readonly reference: ModelReference;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly properties: readonly string[];
  readonly seconds: number;
  readonly maxBytes: number;
  /** The violations that it goes past. To tell others from them, a search may take its time once more. */
  readonly known?: readonly Signature[];
  /** Lets a search use symmetry, if the model seems to have enough of it. */
  readonly mayReduce?: boolean;
  /** Asks for a skim, if the model allows one. */
  readonly isSkim?: boolean;
  /** Asks for random runs in place of a search. */
  readonly random?: RandomRuns;
}

export type RandomRuns = Pick<SimulationOptions, "seed" | "steps">;

/** A fault of the model ends the runs unreported: few models are made for such bounds. */
export interface RandomReport {
  readonly runs: number;
  /** The number of a run that violates a property. */
  readonly violating: number | undefined;
}

/** A search has met a violation or a fault, which only a check can report. */
export interface Suspect {
  readonly ending: "suspect";
  /** That of a library's violating run. */
  readonly usage?: Usage;
  readonly isReduced?: boolean;
  /** Set if the scout has gone past known violations. */
  readonly lead?: Omit<Lead, "state">;
}

export type ScoutAnswer = Report | Suspect | RandomReport;

/** How much memory finished turns may keep. With a library's calls on the heap, a collection takes longer than most turns. */
const MAX_LEFT_BYTES = 2 ** 28;
/** The garbage that a turn leaves, besides its states. */
const BYTES_PER_SECOND = 2 ** 22;

/** With fewer permutations, symmetry costs as much as it saves. */
const MIN_PERMUTATIONS = 6;

let leftBytes = 0;

export default async function scout(task: ScoutTask): Promise<ScoutAnswer> {
  const instance = await instanceFor(task);
  if (task.random !== undefined) return runAtRandom(instance, task, task.random);
  return (task.isSkim ? trySkim(instance, task) : undefined) ?? search(instance, task);
}

async function instanceFor({ reference, bounds, faults, seconds }: ScoutTask): Promise<Instance> {
  if (leftBytes > (isConfined() ? 0 : MAX_LEFT_BYTES)) {
    leftBytes = 0;
    await releaseMemory();
  }
  leftBytes += seconds * BYTES_PER_SECOND;
  prepareLibraries();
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

async function runAtRandom(instance: Instance, task: ScoutTask, random: RandomRuns): Promise<RandomReport> {
  // Some clusters stay stuck, and others are so in one state only.
  const isSparing = random.seed % 2 === 0;
  const { cheap, costly } = byCost(instance, task.properties);
  const until = performance.now() + 1000 * task.seconds;
  const options = {
    ...random,
    properties: isSparing ? cheap : task.properties,
    askedLast: isSparing ? costly : [],
    strategy: defaultStrategy(instance),
    to: MAX_RUNS,
    until,
    isRaw: true,
  };
  for (let from = 0, runs = 0; ; ) {
    const { runs: more, violation } = await simulate(instance, { ...options, from });
    runs += more;
    if (!violation || !isKnownException(instance, violation, task.known ?? []))
      return { runs, violating: violation?.run };
    if (performance.now() > until) return { runs, violating: undefined };
    from = violation.run + 1;
  }
}

function trySkim(
  instance: Instance,
  { properties, seconds, maxBytes, known = [] }: ScoutTask,
): Report | Suspect | undefined {
  const start = performance.now();
  const result = skim(instance, {
    ...byCost(instance, properties),
    until: start + 1000 * seconds,
    maxBytes,
    known,
  });
  if (result === undefined) return undefined;
  if (result.ending === "suspect") return suspectAt(instance, result.state, result.lead);
  // Steps stand in for states, as a measure of size.
  return {
    ending: result.ending,
    states: result.steps,
    seconds: (performance.now() - start) / 1000,
    isReduced: true,
  };
}

function search(instance: Instance, task: ScoutTask): Report | Suspect {
  const { properties, maxBytes, known = [] } = task;
  blackBoxOf(instance)?.dropIgnored();
  const start = performance.now();
  const until = start + 1000 * task.seconds;
  const groups = task.mayReduce ? payingSymmetry(instance, properties) : [];
  const isReduced = groups.length > 0;
  const untested = { auditWork: 0, trustsSymmetry: true };
  const pastViolations = known.length > 0;
  const exploration = explore(instance, { properties, groups, maxBytes, until, pastViolations, ...untested });
  leftBytes += exploration.bytes;
  const report = (ending: Report["ending"]): Report => {
    return { ending, states: exploration.states, seconds: (performance.now() - start) / 1000, isReduced };
  };
  const [first] = exploration.violations;
  if (exploration.ending === "violation" || exploration.ending === "fault")
    return { ...suspectAt(instance, first?.step?.after ?? first?.state), isReduced };
  const lead = pastViolations
    ? leadIn(instance, exploration, { known, maxBytes, until: until + 1000 * task.seconds })
    : undefined;
  if (typeof lead === "object") return { ...suspectAt(instance, lead.state, lead), isReduced };
  if (exploration.ending !== "complete" || lead === "cut") return report("cut");
  const run = judge(
    instance,
    { ...exploration, violations: [] },
    { target: "", repeat: "", workers: 1, seconds: 0, properties },
  );
  if (run.verdict === "violated" || run.failure !== null) return { ending: "suspect", isReduced };
  const counts = { ...run.coverage.actions, ...run.coverage.faults };
  const happened = Object.keys(counts).filter((name) => counts[name]! > 0);
  if (run.vacuous.length === 0) return { ...report("complete"), happened };
  const ofActions = Object.keys(counts).flatMap((name) => [missing.action(name), missing.fault(name)]);
  const lacksOnlyActions = run.vacuous.every((lack) => ofActions.includes(lack));
  return { ...report("vacuous"), happened, lacksOnlyActions };
}

function payingSymmetry(instance: Instance, properties: readonly string[]): readonly IdGroup[] {
  const { groups } = allowedReducers(instance, properties, ["symmetry"]);
  return countPermutations(groups) >= MIN_PERMUTATIONS ? groups : [];
}

function suspectAt(instance: Instance, state: Int32Array | undefined, lead?: Lead): Suspect {
  return {
    ending: "suspect",
    ...(state && blackBoxOf(instance) && { usage: usageIn(instance, state) }),
    ...(lead && { lead: { signature: lead.signature, steps: lead.steps } }),
  };
}

function usageIn({ root, address }: Instance, state: Int32Array): Usage {
  const { used, spent } = root.load(state, address) as Usage;
  return { used, spent };
}
