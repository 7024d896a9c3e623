/** What follows a proof that has failed: a guess at the missing conjunct or, with `--infer`, a search for all of them. */

import { registerModelVariant } from "../../../modelling/model/audit/row-watch.ts";
import { chosenProperties } from "../../../modelling/model/chosen-properties.ts";
import { FAULT_COUNTS_FIELD, instanceAt, instantiate } from "../../../modelling/model/instance.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import {
  guessConjunct,
  type InferenceOutcome,
  type InferredInvariant,
  InvariantInference,
} from "../../../proofs/infer/infer.ts";
import { modelReferenceWithConjuncts, modelWithConjuncts } from "../../../proofs/infer/invariant-code.ts";
import { traceLeadingToSample } from "../../../proofs/infer/samples.ts";
import type { StateSample } from "../../../proofs/infer/separate/sizes.ts";
import type { SolverFactory } from "../../../proofs/prove/solver/solver.ts";
import type { InterruptibleRunner } from "../../../proofs/prove/stages/pace.ts";
import { ConcreteInductionCheck } from "../../../proofs/prove/stages/plain-induction.ts";
import { tryConvertToState } from "../../../proofs/prove/stages/plain-state.ts";
import { explainViolation } from "../../../specifications/refine/explain-violation.ts";
import { blankProof, type InductionCounterexample, type Proof } from "../../../verdicts/judge/proof.ts";
import { findingsOf, type Run, type SearchLimitKind } from "../../../verdicts/judge/run.ts";
import { describePath } from "../../../verdicts/trace/describe-path.ts";
import type { Trace } from "../../../verdicts/trace/trace.ts";
import { extensionOf } from "../files/extension.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import { concludeFromProof, createInterruptibleProofRunner } from "./induction.ts";
import type { RunContext } from "./run-context.ts";

/** How often inference begins again, after an answer of the prover. */
const MAX_ROUNDS = 10;
/** How often other conjuncts are sought, before the prover tries hard with the best. */
const MAX_UNDECIDED = 4;
/** Inference lists tuples of a state's values, so it takes no counterexample for which a bound has grown beyond this. */
const MAX_BOUND = 32;

/** The inferred conjuncts behind each proof, for `--out`. */
export const inferredInvariantsByProof = new WeakMap<Proof, InferredInvariant["module"]>();

const isTyped = ({ file }: RunPlan): boolean => file === undefined || extensionOf(file).endsWith("ts");

const isTooLarge = ({ proof, bounds }: Run, { instance }: RunPlan): boolean =>
  Object.entries(proof!.counterexample?.bounds ?? bounds).some(
    ([name, value]) => value > MAX_BOUND && value > instance.bounds[name]!,
  );

/** Adds a guess to a run that is not inductive. */
export async function addGuessedConjunct(run: Run, context: RunContext): Promise<Run> {
  const { plan, ending } = context;
  if (isTooLarge(run, plan)) return run;
  try {
    const guess = await createInterruptibleProofRunner(context, ending).run(() =>
      guessConjunct(plan.instance, run.proof!, isTyped(plan)),
    );
    return { ...run, proof: { ...run.proof!, ...(guess && { guess }) }, seconds: context.seconds };
  } catch (error) {
    // The verdict stands without a guess.
    return ending.aborted
      ? run
      : { ...run, warnings: [...(run.warnings ?? []), `no guess: ${thrownText(error)}`] };
  }
}

/** @param failed a proof that is not inductive, or unknown.  @param prove carries out another plan within the same limits */
export async function inferAndProve(
  failed: Run,
  context: RunContext,
  prove: (plan: RunPlan) => Promise<Run>,
): Promise<Run> {
  // A solver takes seconds to load and to warm up, so all rounds use the same.
  const solver = context.plan.proof!.solver(context.settings.workers);
  const borrow: SolverFactory = () => ({ ...solver, close: async () => {} });
  const rounds = new Rounds(failed, context, (plan) =>
    prove({ ...plan, proof: { ...plan.proof!, solver: borrow } }),
  );
  try {
    const run = await rounds.run();
    // Answers from an earlier round of this run do not count as recalled.
    if (context.settings.isFresh) Object.assign(run.proof!, { recalled: 0 });
    return { ...run, seconds: context.seconds };
  } catch (error) {
    if (!context.ending.aborted) throw error;
    const limit = context.ending.reason as SearchLimitKind;
    const stopped = {
      ...concludeFromProof(failed, blankProof(context.plan.proof!.scope)),
      limit,
      seconds: context.seconds,
    };
    return withInferred(stopped, rounds.unfinished());
  } finally {
    await solver.close();
  }
}

/** Some conjuncts, and how far the prover has come with them. */
interface Try {
  readonly written: InferredInvariant;
  readonly run: Run;
}

/** Alternates between inferring conjuncts and proving the model with them. */
class Rounds {
  readonly #failed: Run;
  readonly #context: RunContext;
  readonly #prove: (plan: RunPlan) => Promise<Run>;
  readonly #pace: InterruptibleRunner;
  /** By their code, the conjuncts that the prover has tried. */
  readonly #tried = new Map<string, Run>();
  #inference: InvariantInference | undefined;

  constructor(failed: Run, context: RunContext, prove: (plan: RunPlan) => Promise<Run>) {
    this.#failed = failed;
    this.#context = context;
    this.#prove = prove;
    this.#pace = createInterruptibleProofRunner(context, context.ending);
  }

  async run(): Promise<Run> {
    const { plan } = this.#context;
    const begin = () =>
      new InvariantInference(plan.instance, this.#failed.proof!, plan.proof!.inference!.seed);
    const inference = await this.#pace.run(begin);
    this.#inference = inference;
    let undecided: Try[] = [];
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const ending = await this.#search(inference);
      if (ending.kind === "violated") return this.#violated(ending, inference.samples);
      if (ending.kind === "stuck" && undecided.length === 0) return this.#stuck(inference, ending.sample);
      let last = ending.kind === "stuck" ? undefined : await this.#atFirst(inference);
      if (last === undefined || isUndecided(last.run)) {
        if (last && undecided.push(last) <= MAX_UNDECIDED && inference.avoid(last.run.proof!.open)) continue;
        last = await this.#thoroughly(undecided);
        undecided = [];
      }
      if (!this.#tellRefutation(inference, last.run)) return withInferred(last.run, last.written);
      if (isTooLarge(last.run, plan)) break;
    }
    return this.#stuck(inference, undefined);
  }

  /** The conjuncts on which it was working when it was stopped. */
  unfinished(): InferredInvariant | undefined {
    this.#inference?.keepNeeded();
    return this.#inference?.written(isTyped(this.#context.plan));
  }

  async #atFirst(inference: InvariantInference): Promise<Try> {
    const { plan } = this.#context;
    const written = inference.written(isTyped(plan));
    const { code } = written.addition;
    if (written.conjuncts.length === 0) return { written, run: this.#failed };
    const run =
      this.#tried.get(code) ?? (await this.#prove(planWith(plan, written, { isHasty: inference.isQuick })));
    this.#tried.set(code, run);
    return { written, run };
  }

  /** Takes the conjuncts that have left the fewest obligations open. */
  async #thoroughly(undecided: readonly Try[]): Promise<Try> {
    const { written, run } = undecided.toSorted(
      (a, b) => a.run.proof!.open.length - b.run.proof!.open.length,
    )[0]!;
    return {
      written,
      run: run === this.#failed ? run : await this.#prove(planWith(this.#context.plan, written)),
    };
  }

  /** @returns whether the prover has refuted the inferred conjuncts */
  #tellRefutation(inference: InvariantInference, run: Run): boolean {
    const { counterexample } = run.proof!;
    const trace = this.#ownViolation(run);
    if (counterexample !== null) inference.refute(counterexample);
    else if (trace !== undefined) inference.admit((trace.steps.at(-1) ?? trace.first).state, run.bounds);
    return counterexample !== null || trace !== undefined;
  }

  /** The trace of a run that breaks only inferred conjuncts. */
  #ownViolation({ properties }: Run): Trace | undefined {
    const findings = findingsOf(properties);
    const own = this.#context.plan.instance.properties.map(([name]) => name);
    return findings.some(({ name }) => own.includes(name)) ? undefined : findings[0]?.trace;
  }

  async #search(inference: InvariantInference): Promise<InferenceOutcome> {
    for (const context = this.#context; ;) {
      const ending = await this.#pace.run(() => inference.advance());
      if (ending !== undefined) return ending;
      context.resources.line.showCount(inference.counterexamples, "excluded state", context.seconds);
    }
  }

  #violated(
    { breach: { sample, name, property, why } }: InferenceOutcome & { kind: "violated" },
    samples: number,
  ): Run {
    const { instance } = sample.size;
    const path = traceLeadingToSample(sample);
    const trace = describePath(instance, path, property);
    const counterexample = {
      obligation: "",
      bounds: instance.bounds,
      name,
      kind: property.kind,
      verdict: "violated",
      why,
      ...explainViolation(instance, property, why, path),
      reads: [],
      trace,
    } as const;
    const proof = {
      ...blankProof(this.#context.plan.proof!.scope),
      verdict: "violated",
      counterexample,
    } as const;
    const figures = { states: samples, transitions: samples, depth: trace.steps.length };
    return { ...concludeFromProof(this.#failed, proof), ...figures, faults: instance.budgets };
  }

  /** Proves what can be proved, and shows the state that is left. */
  async #stuck(inference: InvariantInference, sample: StateSample | undefined): Promise<Run> {
    const { plan } = this.#context;
    await this.#pace.run(() => inference.keepInductive());
    const written = inference.written(isTyped(plan), true);
    const alone = written.conjuncts.length === 0 ? undefined : await this.#prove(planWith(plan, written));
    const counterexample =
      sample && (await this.#pace.run(() => counterexampleFrom(sample, plan, this.#failed.proof!)));
    const proof = {
      ...this.#failed.proof!,
      ...(counterexample && { verdict: "not inductive" as const, counterexample, open: [] }),
    };
    const areProved = alone?.proof?.verdict === "proved" && !proof.assumeInRange;
    return withInferred({ ...this.#failed, proof }, written, areProved);
  }
}

const isUndecided = ({ proof, failure, limit }: Run): boolean =>
  proof!.verdict === "unknown" && failure === null && limit === null;

function withInferred(
  run: Run,
  written: InferredInvariant | undefined,
  areProved = run.proof!.verdict === "proved",
): Run {
  if (run.proof!.verdict === "violated") return run;
  const conjuncts = written?.conjuncts ?? [];
  // The proof keeps its identity, by which its queries are found.
  const proof = Object.assign(run.proof!, { inferred: { conjuncts, areProved } });
  if (conjuncts.length > 0) inferredInvariantsByProof.set(proof, written!.module);
  return run;
}

/** The plan of a proof with inferred conjuncts. Alone, they are all that is proved. */
function planWith(plan: RunPlan, { addition }: InferredInvariant, { isHasty = false } = {}): RunPlan {
  const { model, bounds, budgets } = plan.instance;
  const instance = instantiate(
    registerModelVariant(model, modelWithConjuncts(model, addition)),
    bounds,
    budgets,
  );
  const { inference: _, ...proof } = plan.proof!;
  const properties = addition.isAlone ? [] : proof.scope.properties;
  return {
    ...plan,
    instance,
    ...(plan.reference && { reference: modelReferenceWithConjuncts(plan.reference, addition) }),
    properties: chosenProperties(instance, [...properties, ...instance.conjuncts]),
    proof: {
      ...proof,
      scope: { ...proof.scope, properties, conjuncts: instance.conjuncts },
      isInner: true,
      isHasty,
    },
  };
}

function counterexampleFrom(
  { state, size }: StateSample,
  plan: RunPlan,
  { unlimited }: Proof,
): InductionCounterexample | undefined {
  const instance = instanceAt(plan.instance, size.instance.bounds);
  const { [FAULT_COUNTS_FIELD]: _, ...fields } = state as { [FAULT_COUNTS_FIELD]?: object };
  const plain = new ConcreteInductionCheck(instance, plan.proof!.scope, unlimited);
  const own = tryConvertToState(instance.root, fields);
  for (const { name } of own ? instance.transitions : []) {
    const found = plain.from(own!, name, { isKept: true });
    if (found !== undefined) return found;
  }
  return undefined;
}
