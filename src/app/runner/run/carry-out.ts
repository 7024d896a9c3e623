/** Carries out one planned run, stage by stage. Every entry point reaches its verdicts through this file. */

import { isConfined } from "../../../base/address-space.ts";
import { chosenProperties } from "../../../modelling/model/chosen-properties.ts";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { instanceAt, isPlainOnly } from "../../../modelling/model/instance.ts";
import { isSame } from "../../../modelling/schema/plain/same.ts";
import { obstacleIn } from "../../../search/explore/dead/find-dead-values.ts";
import type { FinishedSearch } from "../../../search/explore/explore.ts";
import { auditBeforeSearch } from "../../../search/explore/explore-briefly.ts";
import { TimedOut } from "../../../search/explore/steps/within-time.ts";
import { theoremOf, unprovableReason } from "../../../systems/language/theorem/theorem-of.ts";
import { withTheorem } from "../../../verdicts/judge/blank-run.ts";
import { brokenRun, unbegunRun } from "../../../verdicts/judge/broken-run.ts";
import { buildTraces } from "../../../verdicts/judge/build-traces.ts";
import { checkLiveness } from "../../../verdicts/judge/check-liveness.ts";
import { againstExpectation, isRefuted } from "../../../verdicts/judge/expected-violation.ts";
import { withPlace } from "../../../verdicts/judge/failure-place.ts";
import { verdictOn } from "../../../verdicts/judge/judge.ts";
import type { Answers } from "../../../verdicts/judge/judge-properties.ts";
import { blankProof } from "../../../verdicts/judge/proof.ts";
import type { Limit, Run } from "../../../verdicts/judge/run.ts";
import { bareFailure } from "../../../verdicts/judge/run.ts";
import { LAST_SEARCH_STATES, PROOF_STATES } from "../plan/defaults.ts";
import type { Plan } from "../plan/plan-model.ts";
import type { Reducers } from "../plan/reductions.ts";
import { allowedReducers, NO_REDUCERS } from "../plan/reductions.ts";
import { releaseReservations } from "../process/release-memory.ts";
import { UsageError } from "../process/usage-error.ts";
import { startWorkClock } from "./clock.ts";
import { Overdue } from "./overdue.ts";
import { plainFirst } from "./race/plain-first.ts";
import type { Resources, RunSettings } from "./run-context.ts";
import { RunContext } from "./run-context.ts";
import { search } from "./search.ts";
import { settleCheck } from "./settle-known.ts";
import { sortStage, sortsViolations } from "./sort-stage.ts";

/**
 * Takes a plan through all its stages, and returns its result. An error in a stage becomes the `failure` of that result.
 * @throws UsageError if the run cannot resume its checkpoint
 */
export async function carryOut(plan: Plan, settings: RunSettings, resources: Resources): Promise<Run> {
  const context = new RunContext(plan, settings, resources);
  const run = await runStages(context)
    .catch((error) => runBrokenBy(error, context))
    .finally(() => context.close());
  const whole = plan.proof ? withProofField(run, plan) : withReductionAdvice(run, plan);
  return settleCheck(plan, withPlace(withTheorem(whole, plan.instance, plan.properties), plan.instance));
}

/** Gives the result of a proof a blank `proof` if it has none, because the run ended before the solver was asked. */
const withProofField = (run: Run, { proof }: Plan): Run =>
  proof ? { proof: blankProof(proof.scope), ...run } : run;

/** After a search of more seconds than this, the result may advise a reduction. */
const LONG_SECONDS = 20;
/** A library with fewer states spends its time on its build and its calls, so a smaller dump would not help. */
const MANY_STATES = 100_000;

/** Adds advice to a result: that `--reduce all` may help, or that it was asked for and no reduction suits the run. */
function withReductionAdvice(run: Run, { instance, properties, isChosen, dead, order }: Plan): Run {
  if (run.reductionAdvice !== undefined || run.failure !== null) return run;
  if (isChosen)
    return run.reductions.length > 0 || run.states === 0
      ? run
      : { ...run, reductionAdvice: "not reduced: no reduction suits this run" };
  const isLong =
    run.seconds > LONG_SECONDS ||
    (run.verdict === "inconclusive" && ![null, "interrupted"].includes(run.limit));
  const isLarge = run.verdict === "inconclusive" || run.states > MANY_STATES;
  const varied = isLong && isLarge ? blackBoxOf(instance)?.variedFields() : undefined;
  if (varied !== undefined) return { ...run, reductionAdvice: varied };
  const mayHelp =
    isLong &&
    run.growing === undefined &&
    (dead ?? order) === undefined &&
    obstacleIn(instance, properties) === undefined;
  return mayHelp ? { ...run, reductionAdvice: "--reduce all may make this search much smaller" } : run;
}

async function runStages(context: RunContext): Promise<Run> {
  const { proof, instance } = context.plan;
  if (proof === undefined && mayRace(context)) return racePlainAndReduced(context);
  if (proof === undefined) return testInvariants(await searchAndJudge(context), context.plan);
  const refuted = await searchForExpectedViolation(instance.bounds, context);
  if (refuted !== undefined) return refuted;
  const searched = await searchAndJudge(context);
  await releaseReservations();
  const induced = await (await import("./induction.ts")).induce(searched, proof, context);
  const run = againstExpectation(
    (await searchAtCounterexampleBounds(induced, context)) ?? (await strengthenFailedProof(induced, context)),
  );
  // A search stops at its first violation. A conjunct may break a few steps before a property does, and so hide the violation that the
  // model expects.
  const mayHide = run.verdict === "violated" && !isRefuted(run) && !isSame(run.bounds, instance.bounds);
  return (mayHide ? await searchForExpectedViolation(run.bounds, context) : undefined) ?? run;
}

/** If the safety theorem of a program holds, tests the program's invariants too. */
async function testInvariants(run: Run, { instance }: Plan): Promise<Run> {
  const theorem = theoremOf(instance)?.compiled;
  if (
    theorem === undefined ||
    unprovableReason(theorem) !== undefined ||
    run.verdict !== "holds" ||
    run.failure !== null
  )
    return run;
  return (await import("./program-invariants.ts")).withInvariantsTested(run, theorem);
}

/** Follows up a proof that has failed: infers the missing conjuncts if that was asked for, and otherwise adds a guess at them. */
async function strengthenFailedProof(run: Run, context: RunContext): Promise<Run> {
  const { inference, isInner } = context.plan.proof!;
  const { verdict } = run.proof!;
  const isWanted = verdict === "not inductive" ? !isInner : verdict === "unknown" && inference !== undefined;
  // The proof of a program has made its own guesses.
  if (!isWanted || run.proof!.program || run.failure !== null || context.ending.aborted) return run;
  const { inferAndProve, withGuess } = await import("./inference.ts");
  if (inference === undefined) return withGuess(run, context);
  const inferred = await inferAndProve(run, context, (plan) => carryOutWithin(context, plan));
  return (await searchAtCounterexampleBounds(inferred, context, LAST_SEARCH_STATES)) ?? inferred;
}

/** Carries out another plan as a stage of a run. The stage ends when the time of that run is up. */
function carryOutWithin(context: RunContext, plan: Plan, maxStates?: number): Promise<Run> {
  return carryOut(plan, settingsWithin(context, maxStates), { ...context.resources, signal: context.ending });
}

/** The settings for a stage that begins now: it has the time that the run has left. */
function settingsWithin(
  { settings, deadline }: RunContext,
  maxStates = settings.limits.maxStates,
): RunSettings {
  const maxSeconds = deadline === Infinity ? undefined : Math.max(0, deadline - performance.now()) / 1000;
  return { ...settings, limits: { ...settings.limits, maxStates, maxSeconds } };
}

/**
 * Whether the run may make two searches at once. They could not share the file of `--disk`, or the room that `ulimit -v` leaves, and
 * both would sort the violations.
 */
const mayRace = (context: RunContext): boolean =>
  context.plan.isPlainFirst === true &&
  context.settings.limits.disk === undefined &&
  !isConfined() &&
  !sortsViolations(context);

/** The stages of `--reduce all`: a search without reductions, and beside it their preparation and a search with them. */
async function racePlainAndReduced(context: RunContext): Promise<Run> {
  const { settings, resources, ending } = context;
  const plan = { ...context.plan, isPlainFirst: false, choose: undefined };
  const run = await plainFirst({
    searchPlainly: (own) => carryOut(plan, settings, own),
    async searchReduced(own) {
      const reduced = await (await import("./race/reduced-plan.ts")).reducedPlan(plan, own.signal);
      return reduced && carryOut(reduced, settingsWithin(context), own);
    },
    resources: { ...resources, signal: ending },
    maxBytes: Math.min(settings.limits.maxBytes, resources.maxBytes),
    spentSeconds: startWorkClock(settings.workers, resources.others),
    onProgress: (progress) => context.showProgress(progress),
  });
  return { ...run, seconds: context.seconds };
}

/** If the model of a proof expects a violation, searches as a check does: with all kinds of properties, and without the conjuncts. */
async function searchForExpectedViolation(
  bounds: Run["bounds"],
  context: RunContext,
): Promise<Run | undefined> {
  const { proof, instance, ...plan } = context.plan;
  const { scope } = proof!;
  const names = [...scope.properties, ...scope.uncovered];
  if (instance.model.expected !== "violated" || names.length === 0) return undefined;
  if (isPlainOnly(instance.model, { bounds, faults: {} })) return undefined;
  const check = {
    ...plan,
    instance: instanceAt(instance, bounds),
    properties: chosenProperties(instance, names),
  };
  const { reductionAdvice: _, ...found } = await carryOutWithin(context, check);
  await releaseReservations();
  if (found.failure !== null) return found;
  if (!isRefuted(found)) return undefined;
  return { ...found, seconds: context.seconds, proof: { ...blankProof(scope), verdict: "violated" } };
}

/** Runs the stages of a check. The result does not refer to the memory of the search, so that memory can be freed. */
async function searchAndJudge(context: RunContext): Promise<Run> {
  const audited = auditCaching(context);
  const reducers = audited ? NO_REDUCERS : chooseReductions(context);
  const { run, doubt } = await judgeSearch(context, audited ?? (await search(context, reducers)));
  if (doubt === undefined) return run;
  await releaseReservations();
  const again = await judgeSearch(context, await search(context, withoutSymmetry(context.plan, reducers)));
  // If the model fails either way, the symmetry was not the cause.
  if (again.run.failure !== null) return again.run;
  return { ...again.run, reductionAdvice: `searched again without symmetry: ${doubt}` };
}

/** The result of a search, and why it must be repeated without symmetry, if so. */
async function judgeSearch(
  context: RunContext,
  found: FinishedSearch,
): Promise<{ run: Run; doubt?: string }> {
  const circumstances = context.circumstances(found.exploration.workers);
  const liveness = await context.finish(checkLiveness(found, circumstances), context.ending);
  const traces = await context.finishTraces(buildTraces(found, circumstances), found.exploration);
  const run = verdictOn(found, { liveness, traces }, circumstances);
  if (context.plan.proof) return { run };
  const doubt = reasonToDropSymmetry(context, found, traces);
  if (doubt !== undefined) return { run, doubt };
  return { run: await sortStage(context, found, await concludeFiles(context, found, run)) };
}

/**
 * Why a search with symmetry must be repeated without it; `undefined` if it need not be. A run with checkpoints is never repeated but
 * fails, since its checkpoints hold the states of the reduced search.
 */
function reasonToDropSymmetry(
  { plan, settings, ending }: RunContext,
  { exploration: { groups, fault } }: FinishedSearch,
  { hasDisagreed, failure }: Answers,
): string | undefined {
  if (groups.length === 0 || settings.checkpoints !== undefined) return undefined;
  if (fault?.asymmetry !== undefined) return `some ids are not interchangeable, since ${fault.asymmetry}`;
  const lacksPathToFault =
    fault !== undefined && fault.depth >= 0 && failure?.way === null && !ending.aborted;
  if (hasDisagreed || lacksPathToFault) return "a trace of the reduced search is no run of the model";
  // If the user has not asked for symmetry by name, a failure that symmetry may have caused must not end the run.
  const isNamed = plan.groups.length > 0 && !plan.isChosen;
  return fault === undefined || isNamed ? undefined : "the reduced search failed";
}

/** Drops the symmetry, and with it the observations of partial order, which depend on it. */
function withoutSymmetry({ instance, properties }: Plan, { dead, order }: Reducers): Reducers {
  return order === undefined ? { ...NO_REDUCERS, dead } : allowedReducers(instance, properties, ["order"]);
}

/**
 * A counterexample to induction at other bounds than those of the search may be a real defect, so those are searched too.
 * @param moreStates set to search the bounds of any counterexample, and for longer
 */
async function searchAtCounterexampleBounds(
  run: Run,
  context: RunContext,
  moreStates?: number,
): Promise<Run | undefined> {
  const { proof: _, instance, ...plan } = context.plan;
  const bounds = run.proof?.counterexample?.bounds;
  if (bounds === undefined || isPlainOnly(instance.model, { bounds, faults: {} })) return undefined;
  if (moreStates === undefined && isSame(bounds, run.bounds)) return undefined;
  const maxStates = context.settings.limits.maxStates ?? moreStates ?? PROOF_STATES;
  const found = await carryOutWithin(context, { ...plan, instance: instanceAt(instance, bounds) }, maxStates);
  if (found.verdict !== "violated" || found.failure !== null) return undefined;
  const proof = { ...run.proof!, verdict: "violated", counterexample: null } as const;
  return { ...found, seconds: context.seconds, proof };
}

/**
 * Looks for the one mistake that a search would hide: a body that caches its answers. If there is one, it returns a failed search, which
 * takes the place of the real one. The rest of the audit needs reachable states, so each engine does it after its search.
 */
function auditCaching({ plan, hasTimeForBriefSearch }: RunContext): FinishedSearch | undefined {
  return hasTimeForBriefSearch ? auditBeforeSearch(plan.instance) : undefined;
}

/** The reductions to search with. Symmetry is added where it pays, unless the run has checkpoints, which fix its reductions. */
function chooseReductions({ plan, settings, deadline }: RunContext): Reducers {
  const { instance, properties, canReduce, isChosen } = plan;
  const { groups, dead, order } = plan.choose?.(deadline) ?? plan;
  const { checkpoints } = settings;
  const asked = { groups, order, dead: checkpoints?.dead ?? dead };
  if (checkpoints !== undefined || !canReduce || isChosen) return asked;
  return allowedReducers(instance, properties, ["symmetry"], { earlier: asked });
}

/** Writes or removes the run's checkpoint. A problem with that or with the file of `--disk` fails the run. */
async function concludeFiles(
  { disk, settings }: RunContext,
  { exploration }: FinishedSearch,
  run: Run,
): Promise<Run> {
  const problems = [disk?.failureOf(exploration.memory), await settings.checkpoints?.conclude(exploration)];
  const message = problems.filter((problem) => problem !== undefined).join("; ");
  return message === "" ? run : { ...run, failure: run.failure ?? bareFailure(message) };
}

function runBrokenBy(error: unknown, context: RunContext): Run {
  if (error instanceof UsageError) throw error;
  if (error instanceof TimedOut)
    return { ...notBegun(context.plan, "time", context.settings.workers), seconds: context.seconds };
  const cause = error instanceof Error ? error.message : String(error);
  const message =
    error instanceof Overdue ? cause : `the ${context.plan.proof ? "proof" : "search"} broke off: ${cause}`;
  return brokenRun(context.plan.instance, message, context.progress, context.circumstances());
}

/** The result of a planned run that a limit kept from beginning. */
export function notBegun(plan: Plan, limit: Limit, workers: number): Run {
  const { instance, target, repeat, properties } = plan;
  return withProofField(
    unbegunRun(instance, limit, { target, repeat, properties, workers, seconds: 0 }),
    plan,
  );
}
