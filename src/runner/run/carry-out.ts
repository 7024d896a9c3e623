/** Carries out one planned run, stage by stage. Every entry point reaches its verdicts through this file. */

import { isConfined } from "../../base/address-space.ts";
import { obstacleIn } from "../../explore/dead/find-dead-values.ts";
import type { FinishedSearch } from "../../explore/explore.ts";
import { auditBeforeSearch } from "../../explore/explore-briefly.ts";
import { TimedOut } from "../../explore/steps/within-time.ts";
import { blackBoxOf } from "../../model/black-box.ts";
import { chosenProperties } from "../../model/chosen-properties.ts";
import { instanceAt, isPlainOnly } from "../../model/instance.ts";
import { isSame } from "../../schema/plain/same.ts";
import { withTheorem } from "../../verdict/blank-run.ts";
import { brokenRun, unbegunRun } from "../../verdict/broken-run.ts";
import { buildTraces } from "../../verdict/build-traces.ts";
import { checkLiveness } from "../../verdict/check-liveness.ts";
import { againstExpectation, isRefuted } from "../../verdict/expected-violation.ts";
import { withPlace } from "../../verdict/failure-place.ts";
import { verdictOn } from "../../verdict/judge.ts";
import type { Answers } from "../../verdict/judge-properties.ts";
import { blankProof } from "../../verdict/proof.ts";
import type { Limit, Run } from "../../verdict/run.ts";
import { bareFailure } from "../../verdict/run.ts";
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

/** Whatever breaks becomes the run's failure.  @throws UsageError if the run cannot resume its checkpoint */
export async function carryOut(plan: Plan, settings: RunSettings, resources: Resources): Promise<Run> {
  const context = new RunContext(plan, settings, resources);
  const run = await runStages(context)
    .catch((error) => brokenBy(error, context))
    .finally(() => context.close());
  const whole = plan.proof ? asProof(run, plan) : withAdvice(run, plan);
  return withPlace(withTheorem(whole, plan.instance, plan.properties), plan.instance);
}

/** The result of a proof has a `proof`, even if it never came to the solver. */
const asProof = (run: Run, { proof }: Plan): Run =>
  proof ? { proof: blankProof(proof.scope), ...run } : run;

/** A search that takes longer is worth reducing. */
const LONG_SECONDS = 20;

/** Names `--reduce all` where it may help, and says so if it was asked for in vain. */
function withAdvice(run: Run, { instance, properties, isChosen, dead, order }: Plan): Run {
  if (run.reductionAdvice !== undefined || run.failure !== null) return run;
  if (isChosen)
    return run.reductions.length > 0 || run.states === 0
      ? run
      : { ...run, reductionAdvice: "not reduced: no reduction suits this run" };
  const isLong =
    run.seconds > LONG_SECONDS ||
    (run.verdict === "inconclusive" && ![null, "interrupted"].includes(run.limit));
  const varied = isLong ? blackBoxOf(instance)?.variedFields() : undefined;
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
  if (proof === undefined) return mayRace(context) ? plainOrReduced(context) : searchAndJudge(context);
  const refuted = await refutationAt(instance.bounds, context);
  if (refuted !== undefined) return refuted;
  const searched = await searchAndJudge(context);
  await releaseReservations();
  const induced = await (await import("./induction.ts")).induce(searched, proof, context);
  const run = againstExpectation(
    (await violationLike(induced, context)) ?? (await strengthened(induced, context)),
  );
  // A conjunct may break a few steps before a property does, and hide that.
  const mayHide = run.verdict === "violated" && !isRefuted(run) && !isSame(run.bounds, instance.bounds);
  return (mayHide ? await refutationAt(run.bounds, context) : undefined) ?? run;
}

/** A proof that has failed, with a guess at what is missing; or the proof with inferred conjuncts. */
async function strengthened(run: Run, context: RunContext): Promise<Run> {
  const { inference, isInner } = context.plan.proof!;
  const { verdict } = run.proof!;
  const isWanted = verdict === "not inductive" ? !isInner : verdict === "unknown" && inference !== undefined;
  if (!isWanted || run.failure !== null || context.ending.aborted) return run;
  const { inferAndProve, withGuess } = await import("./inference.ts");
  if (inference === undefined) return withGuess(run, context);
  const inferred = await inferAndProve(run, context, (plan) => carryOutWithin(context, plan));
  return (await violationLike(inferred, context, LAST_SEARCH_STATES)) ?? inferred;
}

/** Carries out another plan as a stage of a run, which ends it when its own time is up. */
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

/** Whether the run may make two searches at once. They could not share the file of `--disk`, or the room that `ulimit -v` leaves. */
const mayRace = ({ plan, settings }: RunContext): boolean =>
  plan.isPlainFirst === true && settings.limits.disk === undefined && !isConfined();

/** The stages of `--reduce all`: a search without reductions, and beside it their preparation and a search with them. */
async function plainOrReduced(context: RunContext): Promise<Run> {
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
async function refutationAt(bounds: Run["bounds"], context: RunContext): Promise<Run | undefined> {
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

/** The stages of a check. Its result does not refer to the memory of the search. */
async function searchAndJudge(context: RunContext): Promise<Run> {
  const audited = audit(context);
  const reducers = audited ? NO_REDUCERS : chooseReductions(context);
  const { run, doubt } = await judged(context, audited ?? (await search(context, reducers)));
  if (doubt === undefined) return run;
  await releaseReservations();
  const again = await judged(context, await search(context, withoutSymmetry(context.plan, reducers)));
  // If the model fails either way, the symmetry was not the cause.
  if (again.run.failure !== null) return again.run;
  return { ...again.run, reductionAdvice: `searched again without symmetry: ${doubt}` };
}

/** The result of a search, and why it must be repeated without symmetry, if so. */
async function judged(context: RunContext, found: FinishedSearch): Promise<{ run: Run; doubt?: string }> {
  const circumstances = context.circumstances(found.exploration.workers);
  const liveness = await context.finish(checkLiveness(found, circumstances), context.ending);
  const traces = await context.finish(buildTraces(found, circumstances), context.grace);
  const run = verdictOn(found, { liveness, traces }, circumstances);
  if (context.plan.proof) return { run };
  const doubt = doubtOnSymmetry(context, found, traces);
  return doubt === undefined ? { run: await settleFiles(context, found, run) } : { run, doubt };
}

/** Checkpoints fix which states are searched, so a run that has them fails instead. */
function doubtOnSymmetry(
  { plan, settings, ending }: RunContext,
  { exploration: { groups, fault } }: FinishedSearch,
  { hasDisagreed, failure }: Answers,
): string | undefined {
  if (groups.length === 0 || settings.checkpoints !== undefined) return undefined;
  if (fault?.asymmetry !== undefined) return `some ids are not interchangeable, since ${fault.asymmetry}`;
  const lacksWay = fault !== undefined && fault.depth >= 0 && failure?.way === null && !ending.aborted;
  if (hasDisagreed || lacksWay) return "a trace of the reduced search is no run of the model";
  // A reduction that nobody has named must not fail a run.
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
async function violationLike(run: Run, context: RunContext, moreStates?: number): Promise<Run | undefined> {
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
 * Looks for the one mistake that a search would hide: a body that caches its answers. If there is one, the result stands for
 * the search. The rest of the audit needs reachable states, so each engine makes it at the end of its search.
 */
function audit({ plan, hasTimeForBriefSearch }: RunContext): FinishedSearch | undefined {
  return hasTimeForBriefSearch ? auditBeforeSearch(plan.instance) : undefined;
}

/** The reductions to search with: symmetry is added where it pays, unless checkpoints fix the states. */
function chooseReductions({ plan, settings, deadline }: RunContext): Reducers {
  const { instance, properties, canReduce, isChosen } = plan;
  const { groups, dead, order } = plan.choose?.(deadline) ?? plan;
  const { checkpoints } = settings;
  const asked = { groups, order, dead: checkpoints?.dead ?? dead };
  if (checkpoints !== undefined || !canReduce || isChosen) return asked;
  return allowedReducers(instance, properties, ["symmetry"], { earlier: asked });
}

/** Writes or removes the run's checkpoint. A problem with that or with the file of `--disk` fails the run. */
async function settleFiles(
  { disk, settings }: RunContext,
  { exploration }: FinishedSearch,
  run: Run,
): Promise<Run> {
  const problems = [disk?.failureOf(exploration.memory), await settings.checkpoints?.conclude(exploration)];
  const message = problems.filter((problem) => problem !== undefined).join("; ");
  return message === "" ? run : { ...run, failure: run.failure ?? bareFailure(message) };
}

function brokenBy(error: unknown, context: RunContext): Run {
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
  return asProof(unbegunRun(instance, limit, { target, repeat, properties, workers, seconds: 0 }), plan);
}
