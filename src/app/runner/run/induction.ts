/** The stages of a proof that follow its search. */

import { setMaxListeners } from "node:events";
import { assumptionText, runAssumptionFields } from "../../../base/explanations/assumptions.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { Difference } from "../../../proofs/prove/check/translation.ts";
import { Misreading } from "../../../proofs/prove/programs/comparison.ts";
import { ProgramProver } from "../../../proofs/prove/programs/prove-program.ts";
import { Prover, type SolverScript } from "../../../proofs/prove/prove.ts";
import { SolverQueryRunner } from "../../../proofs/prove/solver/queries.ts";
import { InterruptibleRunner } from "../../../proofs/prove/stages/pace.ts";
import { theoremOfInstance } from "../../../systems/language/theorem/theorem-of.ts";
import { blankProof, type Proof } from "../../../verdicts/judge/proof.ts";
import type { Run, SearchLimitKind } from "../../../verdicts/judge/run.ts";
import { vacuityMessages } from "../../../verdicts/judge/vacuity.ts";
import type { ProofPlan } from "../plan/plan-model.ts";
import { hasPendingSignal } from "../process/command-thread.ts";
import { SolverAnswerCacheFile } from "./answer-file.ts";
import { translateInFreshThread } from "./pristine.ts";
import type { RunContext } from "./run-context.ts";

const PROGRESS_MILLISECONDS = 250;

/** Turns the result of a search into that of a proof.  @throws Error if the solver breaks */
export async function proveByInduction(
  search: Run,
  { scope, overridden, inference, solver: start, isHasty = false, isInner }: ProofPlan,
  context: RunContext,
): Promise<Run> {
  const { plan, settings, resources, ending } = context;
  const limitOf = (): SearchLimitKind | null => (ending.aborted ? (ending.reason as SearchLimitKind) : null);
  if (search.verdict === "violated")
    return { ...search, proof: { ...blankProof(scope), verdict: "violated" } };
  const { file, reference } = plan;
  const canBegin = (): boolean => search.failure === null && !ending.aborted;
  const theorem = theoremOfInstance(plan.instance)?.compiled;
  // The built-in models are known to keep nothing, and a program cannot.
  const pristine =
    canBegin() && theorem === undefined && file !== undefined && reference !== undefined
      ? await translateInFreshThread({ reference, request: { scope, overridden } }, ending)
      : undefined;
  if (pristine !== undefined && "refusal" in pristine)
    return concludeFromProof(search, { ...blankProof(scope), verdict: "refused", ...pristine });
  if (!canBegin()) return { ...concludeFromProof(search, blankProof(scope)), limit: limitOf() };

  const done = new AbortController();
  const signal = AbortSignal.any([ending, done.signal]);
  setMaxListeners(0, signal);
  const [solver, memory] = [
    start(settings.workers),
    // The proof before inference has forgotten the old answers.
    new SolverAnswerCacheFile(plan.instance.model.name, settings.isFresh === true && !isInner),
  ];
  const queries = new SolverQueryRunner(solver, { threads: settings.workers, memory, signal });
  const counts = Object.entries({ ...search.coverage.actions, ...search.coverage.faults });
  const seen = counts.flatMap(([name, count]) => (count > 0 ? [name] : []));
  const pace = createInterruptibleProofRunner(context, signal);
  const prover = theorem
    ? new ProgramProver({
        theorem,
        scope,
        queries,
        signal,
        pace,
        seed: inference?.seed ?? 0,
        listsGuesses: inference !== undefined,
      })
    : new Prover({
        instance: plan.instance,
        scope,
        overridden,
        seen,
        pristineDigest: pristine?.digest,
        queries,
        signal,
        pace,
        isHasty,
        tell: (text) => isHasty || resources.line.tell(text),
      });
  const progress = setInterval(
    () => resources.line.showStage(prover.progress, context.seconds),
    PROGRESS_MILLISECONDS,
  );
  try {
    const proof = { ...(await prover.prove()), solver: solver.name };
    const run: Run = {
      ...concludeFromProof(search, proof),
      limit: proof.verdict === "unknown" ? limitOf() : null,
      ...(prover instanceof Prover ? ofModel(prover, plan.instance) : ofProgram(prover, search, proof)),
      ...(queries.hasLackedMemory && proof.verdict !== "proved" && { warnings: withLack(search.warnings) }),
      ...(proof.verdict === "proved" &&
        runAssumptionFields([
          ...prover.assumptions,
          ...(reference === undefined && !theorem ? [assumptionText("stateless-model")] : []),
        ])),
      workers: settings.workers,
      seconds: context.seconds,
    };
    solverScriptsByProof.set(proof, prover.scripts);
    // A proof that throws keeps nothing, since the solver may be what is broken.
    memory.save();
    return run;
  } catch (error) {
    if (!(error instanceof Difference || error instanceof Misreading)) throw error;
    return {
      ...concludeFromProof(search, blankProof(scope)),
      failure: error.failure,
      seconds: context.seconds,
    };
  } finally {
    clearInterval(progress);
    done.abort();
    await solver.close();
  }
}

/** A proof of a program keeps what its search has found to be vacuous, since a call that never succeeds satisfies any specification. */
function ofProgram(
  { text, warnings, vacuous }: ProgramProver,
  search: Run,
  { verdict }: Proof,
): Partial<Run> {
  const found = search.vacuous.length > 0 ? search.vacuous : vacuous;
  return { theorem: search.theorem && text, warnings, vacuous: verdict === "proved" ? found : [] };
}

const ofModel = ({ neverEnabled }: Prover, { transitions }: Instance): Partial<Run> => ({
  vacuous: transitions
    .filter(({ name, mayBeAbsent }) => neverEnabled.includes(name) && !mayBeAbsent)
    .map(({ name, budget }) => vacuityMessages[budget === undefined ? "action" : "fault"](name)),
});

export const createInterruptibleProofRunner = (
  { deadline }: RunContext,
  signal: AbortSignal,
): InterruptibleRunner =>
  new InterruptibleRunner(signal, () => performance.now() > deadline || hasPendingSignal());

const withLack = (warnings: Run["warnings"] = []): string[] => [
  ...warnings,
  "the solver ran out of memory; with more, or with fewer --workers, it may decide more",
];

/** The queries behind each proof, for `--out`. */
export const solverScriptsByProof = new WeakMap<Proof, readonly SolverScript[]>();

/** A search says nothing of all sizes, so only the proof decides the properties. */
export function concludeFromProof(run: Run, proof: Proof): Run {
  const search = { ...run };
  for (const name of ["growing", "remarks", "usedUp", "assumptions", "assumed"] as const) delete search[name];
  const { counterexample, properties } = proof;
  const verdict = proof.verdict === "proved" ? "holds" : "inconclusive";
  const results = search.properties
    .filter(({ name }) => properties.includes(name))
    .map(({ name, kind }) => ({ name, kind, verdict, why: null, trace: null }) as const);
  if (proof.verdict !== "violated") return { ...search, verdict, vacuous: [], properties: results, proof };
  const { name, kind, why, explanation, trace, bounds } = counterexample!;
  return {
    ...search,
    verdict: "violated",
    bounds,
    vacuous: [],
    properties: [
      ...results.filter((one) => one.name !== name),
      { name, kind, verdict: "violated", why, ...(explanation && { explanation }), trace },
    ],
    proof: { ...proof, counterexample: null },
  };
}
