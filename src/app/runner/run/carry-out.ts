/**
 * Carries out one planned run. Every entry point reaches its verdicts through this file. A check has these stages:
 *
 *     audit       looks for a mistake of the model that a search would hide
 *     reductions  chooses which states the search may merge or leave out
 *     search      visits the states, and checks the properties of states and steps (`search.ts`)
 *     liveness    looks for fair cycles among those states
 *     traces      rebuilds a path to each finding, and replays it on plain data
 *     verdict     says what holds, what is violated, and what weakens that
 *
 * A proof (`proof-stages.ts`) and `--reduce all` (`race/`) go through these stages several times.
 */

import { isAddressSpaceLimited } from "../../../base/address-space.ts";
import type { FinishedSearch } from "../../../search/explore/explore.ts";
import { auditBeforeSearch } from "../../../search/explore/explore-briefly.ts";
import { theoremOfInstance, unprovableReason } from "../../../systems/language/theorem/theorem-of.ts";
import { keepTheoremIfFullyChecked } from "../../../verdicts/judge/blank-run.ts";
import { buildTraces } from "../../../verdicts/judge/build-traces.ts";
import { checkLiveness } from "../../../verdicts/judge/check-liveness.ts";
import { locateFailure } from "../../../verdicts/judge/failure-place.ts";
import { assembleRun } from "../../../verdicts/judge/judge.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { failureFromMessage } from "../../../verdicts/judge/run.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import type { ReductionSetup } from "../plan/reductions.ts";
import { allowedReductionSetup, EMPTY_REDUCTION_SETUP } from "../plan/reductions.ts";
import { releaseReservedMemory } from "../process/release-memory.ts";
import { startCpuStopwatch } from "./clock.ts";
import { runProofStages } from "./proof-stages.ts";
import { raceSearches } from "./race/plain-first.ts";
import { withDeadValueAdvice, withReductionAdvice } from "./reduction-advice.ts";
import type { RunResources, RunSettings } from "./run-context.ts";
import { RunContext } from "./run-context.ts";
import { searchWithEngines } from "./search.ts";
import { applyCheckExpectations } from "./settle-known.ts";
import { needsViolationTriage, runViolationTriageStage } from "./sort-stage.ts";
import { reasonToDropSymmetry, withoutSymmetry } from "./symmetry-doubts.ts";
import { ensureProofField, runResultFromError } from "./unfinished-runs.ts";

/**
 * Takes a plan through all its stages, and returns its result. An error in a stage becomes the `failure` of that result.
 * @throws UsageError if the run cannot resume its checkpoint
 */
export async function executeRunPlan(
  plan: RunPlan,
  settings: RunSettings,
  resources: RunResources,
): Promise<Run> {
  const context = new RunContext(plan, settings, resources);
  const run = await runStages(context)
    .catch((error) => runResultFromError(error, context))
    .finally(() => context.close());
  const whole = plan.proof ? ensureProofField(run, plan) : withReductionAdvice(run, plan);
  return applyCheckExpectations(
    plan,
    locateFailure(keepTheoremIfFullyChecked(whole, plan.instance, plan.properties), plan.instance),
  );
}

async function runStages(context: RunContext): Promise<Run> {
  if (context.plan.proof !== undefined)
    return runProofStages(context, {
      searchAndJudge: () => searchAndJudge(context),
      carryOut: (plan, maxStates) => carryOutWithin(context, plan, maxStates),
    });
  if (mayRace(context)) return racePlainAndReduced(context);
  return testInvariants(await searchAndJudge(context), context.plan);
}

/** Runs the stages of a check. The result does not refer to the memory of the search, so that memory can be freed. */
async function searchAndJudge(context: RunContext): Promise<Run> {
  const audited = auditCaching(context);
  const reducers = audited ? EMPTY_REDUCTION_SETUP : chooseReductions(context);
  const { run, doubt } = await judgeSearch(context, audited ?? (await searchWithEngines(context, reducers)));
  if (doubt === undefined) return withDeadValueAdvice(run, reducers.obstacles);
  await releaseReservedMemory();
  const again = await judgeSearch(
    context,
    await searchWithEngines(context, withoutSymmetry(context.plan, reducers)),
  );
  // If the model fails either way, the symmetry was not the cause.
  if (again.run.failure !== null) return again.run;
  const reductionAdvice = `searched again without symmetry: ${doubt}`;
  return withDeadValueAdvice({ ...again.run, reductionAdvice }, reducers.obstacles);
}

/** The result of a search, and why it must be repeated without symmetry, if so. */
async function judgeSearch(
  context: RunContext,
  found: FinishedSearch,
): Promise<{ run: Run; doubt?: string }> {
  const circumstances = context.circumstances(found.exploration.workers);
  const liveness = await context.finish(checkLiveness(found, circumstances), context.ending);
  const traces = await context.finishTraces(buildTraces(found, circumstances), found.exploration);
  const run = assembleRun(found, { liveness, traces }, circumstances);
  if (context.plan.proof) return { run };
  const doubt = reasonToDropSymmetry(context, found, traces);
  if (doubt !== undefined) return { run, doubt };
  return { run: await runViolationTriageStage(context, found, await concludeFiles(context, found, run)) };
}

/**
 * Looks for the one mistake that a search would hide: a body that caches its answers. If there is one, it returns a failed search, which
 * takes the place of the real one. The rest of the audit needs reachable states, so each engine does it after its search.
 */
function auditCaching({ plan, hasTimeForBriefSearch }: RunContext): FinishedSearch | undefined {
  return hasTimeForBriefSearch ? auditBeforeSearch(plan.instance) : undefined;
}

/** The reductions to search with. Symmetry is added where it pays, unless the run has checkpoints, which fix its reductions. */
function chooseReductions({ plan, settings, deadline }: RunContext): ReductionSetup {
  const { instance, properties, canReduce, isChosen } = plan;
  const { groups, dead, order, obstacles } = plan.choose?.(deadline) ?? plan;
  const { checkpoints } = settings;
  const asked = { groups, order, obstacles, dead: checkpoints?.dead ?? dead };
  if (checkpoints !== undefined || !canReduce || isChosen) return asked;
  return allowedReductionSetup(instance, properties, ["symmetry"], { earlier: asked });
}

/** Writes or removes the run's checkpoint. A problem with that or with the file of `--disk` fails the run. */
async function concludeFiles(
  { disk, settings }: RunContext,
  { exploration }: FinishedSearch,
  run: Run,
): Promise<Run> {
  const problems = [disk?.failureOf(exploration.memory), await settings.checkpoints?.conclude(exploration)];
  const message = problems.filter((problem) => problem !== undefined).join("; ");
  return message === "" ? run : { ...run, failure: run.failure ?? failureFromMessage(message) };
}

/** If the safety theorem of a program holds, tests the program's invariants too. */
async function testInvariants(run: Run, { instance }: RunPlan): Promise<Run> {
  const theorem = theoremOfInstance(instance)?.compiled;
  if (
    theorem === undefined ||
    unprovableReason(theorem) !== undefined ||
    run.verdict !== "holds" ||
    run.failure !== null
  )
    return run;
  return (await import("./program-invariants.ts")).testProgramInvariants(run, theorem);
}

/**
 * Whether the run may make two searches at once. They could not share the file of `--disk`, or the room that `ulimit -v` leaves, and
 * both would sort the violations.
 */
const mayRace = (context: RunContext): boolean =>
  context.plan.isPlainFirst === true &&
  context.settings.limits.disk === undefined &&
  !isAddressSpaceLimited() &&
  !needsViolationTriage(context);

/** The stages of `--reduce all`: a search without reductions, and beside it their preparation and a search with them. */
async function racePlainAndReduced(context: RunContext): Promise<Run> {
  const { settings, resources, ending } = context;
  const plan = { ...context.plan, isPlainFirst: false, choose: undefined };
  let obstacles: ReductionSetup["obstacles"];
  const run = await raceSearches({
    searchPlainly: (own) => executeRunPlan(plan, settings, own),
    async searchReduced(own) {
      const reduced = await (await import("./race/reduced-plan.ts")).planWithReductions(plan, own.signal);
      obstacles = reduced?.obstacles;
      return reduced?.reductions.length ? executeRunPlan(reduced, settingsWithin(context), own) : undefined;
    },
    resources: { ...resources, signal: ending },
    maxBytes: Math.min(settings.limits.maxBytes, resources.maxBytes),
    spentSeconds: startCpuStopwatch(settings.workers, resources.others),
    onProgress: (progress) => context.showProgress(progress),
  });
  return withDeadValueAdvice({ ...run, seconds: context.seconds }, obstacles);
}

/** Carries out another plan as a stage of a run. The stage ends when the time of that run is up. */
function carryOutWithin(context: RunContext, plan: RunPlan, maxStates?: number): Promise<Run> {
  return executeRunPlan(plan, settingsWithin(context, maxStates), {
    ...context.resources,
    signal: context.ending,
  });
}

/** The settings for a stage that begins now: it has the time that the run has left. */
function settingsWithin(
  { settings, deadline }: RunContext,
  maxStates = settings.limits.maxStates,
): RunSettings {
  const maxSeconds = deadline === Infinity ? undefined : Math.max(0, deadline - performance.now()) / 1000;
  return { ...settings, limits: { ...settings.limits, maxStates, maxSeconds } };
}
