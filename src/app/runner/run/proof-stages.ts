/** The stages of `muchado prove`: a search at the given bounds, the induction, and what follows up a failed one. */

import { chosenProperties } from "../../../modelling/model/chosen-properties.ts";
import { instanceAt, needsBoundlessInstance } from "../../../modelling/model/instance.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { applyExpectedVerdict, hasExpectedViolation } from "../../../verdicts/judge/expected-violation.ts";
import { blankProof } from "../../../verdicts/judge/proof.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { POST_INFERENCE_SEARCH_STATES, PRE_PROOF_SEARCH_STATES } from "../plan/defaults.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import { releaseReservedMemory } from "../process/release-memory.ts";
import type { RunContext } from "./run-context.ts";

/** The stages of a check, which a proof runs among its own. */
export interface CheckStages {
  /** Searches the plan of this run. */
  searchAndJudge(): Promise<Run>;
  /** Carries out another plan. It ends when the time of this run is up. */
  carryOut(plan: RunPlan, maxStates?: number): Promise<Run>;
}

/** Takes the plan of a proof to its verdict. */
export async function runProofStages(context: RunContext, stages: CheckStages): Promise<Run> {
  const { proof, instance } = context.plan;
  const refuted = await searchForExpectedViolation(instance.bounds, context, stages);
  if (refuted !== undefined) return refuted;
  const searched = await stages.searchAndJudge();
  await releaseReservedMemory();
  const induced = await (await import("./induction.ts")).proveByInduction(searched, proof!, context);
  const run = applyExpectedVerdict(
    (await searchAtCounterexampleBounds(induced, context, stages)) ??
      (await strengthenFailedProof(induced, context, stages)),
  );
  // A search stops at its first violation. A conjunct may break a few steps before a property does, and so hide the violation that the
  // model expects.
  const mayHide =
    run.verdict === "violated" && !hasExpectedViolation(run) && !hasSameJsonText(run.bounds, instance.bounds);
  return (mayHide ? await searchForExpectedViolation(run.bounds, context, stages) : undefined) ?? run;
}

/** If the model of a proof expects a violation, searches as a check does: with all kinds of properties, and without the conjuncts. */
async function searchForExpectedViolation(
  bounds: Run["bounds"],
  context: RunContext,
  stages: CheckStages,
): Promise<Run | undefined> {
  const { proof, instance, ...plan } = context.plan;
  const { scope } = proof!;
  const names = [...scope.properties, ...scope.uncovered];
  if (instance.model.expected !== "violated" || names.length === 0) return undefined;
  if (needsBoundlessInstance(instance.model, { bounds, faults: {} })) return undefined;
  const check = {
    ...plan,
    instance: instanceAt(instance, bounds),
    properties: chosenProperties(instance, names),
  };
  const { reductionAdvice: _, ...found } = await stages.carryOut(check);
  await releaseReservedMemory();
  if (found.failure !== null) return found;
  if (!hasExpectedViolation(found)) return undefined;
  return { ...found, seconds: context.seconds, proof: { ...blankProof(scope), verdict: "violated" } };
}

/**
 * A counterexample to induction at other bounds than those of the search may be a real defect, so those are searched too.
 * @param moreStates set to search the bounds of any counterexample, and for longer
 */
async function searchAtCounterexampleBounds(
  run: Run,
  context: RunContext,
  stages: CheckStages,
  moreStates?: number,
): Promise<Run | undefined> {
  const { proof: _, instance, ...plan } = context.plan;
  const bounds = run.proof?.counterexample?.bounds;
  if (bounds === undefined || needsBoundlessInstance(instance.model, { bounds, faults: {} }))
    return undefined;
  if (moreStates === undefined && hasSameJsonText(bounds, run.bounds)) return undefined;
  const maxStates = context.settings.limits.maxStates ?? moreStates ?? PRE_PROOF_SEARCH_STATES;
  const found = await stages.carryOut({ ...plan, instance: instanceAt(instance, bounds) }, maxStates);
  if (found.verdict !== "violated" || found.failure !== null) return undefined;
  const proof = { ...run.proof!, verdict: "violated", counterexample: null } as const;
  return { ...found, seconds: context.seconds, proof };
}

/** Follows up a proof that has failed: infers the missing conjuncts if that was asked for, and otherwise adds a guess at them. */
async function strengthenFailedProof(run: Run, context: RunContext, stages: CheckStages): Promise<Run> {
  const { inference, isInner } = context.plan.proof!;
  const { verdict } = run.proof!;
  const isWanted = verdict === "not inductive" ? !isInner : verdict === "unknown" && inference !== undefined;
  // The proof of a program has made its own guesses.
  if (!isWanted || run.proof!.program || run.failure !== null || context.ending.aborted) return run;
  const { inferAndProve, addGuessedConjunct } = await import("./inference.ts");
  if (inference === undefined) return addGuessedConjunct(run, context);
  const inferred = await inferAndProve(run, context, (plan) => stages.carryOut(plan));
  return (
    (await searchAtCounterexampleBounds(inferred, context, stages, POST_INFERENCE_SEARCH_STATES)) ?? inferred
  );
}
