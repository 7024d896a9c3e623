/** What follows a proof that has failed: a guess at the missing conjunct or, with `--infer`, a search for all of them. */

import { type Ending, guessFor, Inference, type Written } from "../../infer/infer.ts";
import { modelWith, referenceWith } from "../../infer/invariant-code.ts";
import { pathTo } from "../../infer/samples.ts";
import type { Sample } from "../../infer/separate/sizes.ts";
import { chosenProperties } from "../../model/chosen-properties.ts";
import { type Instance, instanceAt, instantiate, SPENT } from "../../model/instance.ts";
import type { Pace } from "../../prove/stages/pace.ts";
import { PlainInduction } from "../../prove/stages/plain-induction.ts";
import { asState } from "../../prove/stages/plain-state.ts";
import { describePath } from "../../trace/describe-path.ts";
import { blankProof, type InductionCounterexample, type Proof } from "../../verdict/proof.ts";
import { type Limit, type Run, tracesOf } from "../../verdict/run.ts";
import { extensionOf } from "../files/extension.ts";
import type { Plan } from "../plan/plan-model.ts";
import { concluded, paceOf } from "./induction.ts";
import type { RunContext } from "./run-context.ts";

/** How often the prover is asked. */
const MAX_PROOFS = 8;

/** The inferred conjuncts behind each proof, for `--out`. */
export const modules = new WeakMap<Proof, Written["module"]>();

const isTyped = ({ file }: Plan): boolean => file === undefined || extensionOf(file).endsWith("ts");

/** Adds a guess to a run that is not inductive. */
export async function withGuess(run: Run, context: RunContext): Promise<Run> {
  const { plan, ending } = context;
  const guess = await paceOf(context, ending)
    .run(() => guessFor(plan.instance, run.proof!, isTyped(plan)))
    .catch((error) => {
      if (!ending.aborted) throw error;
    });
  return guess ? { ...run, proof: { ...run.proof!, guess }, seconds: context.seconds } : run;
}

/** @param failed a proof that is not inductive, or unknown.  @param prove carries out another plan within the same limits */
export async function inferAndProve(
  failed: Run,
  context: RunContext,
  prove: (plan: Plan) => Promise<Run>,
): Promise<Run> {
  try {
    return { ...(await new Rounds(failed, context, prove).run()), seconds: context.seconds };
  } catch (error) {
    if (!context.ending.aborted) throw error;
    const limit = context.ending.reason as Limit;
    return { ...concluded(failed, blankProof(context.plan.proof!.scope)), limit, seconds: context.seconds };
  }
}

/** Inference and the prover take turns. */
class Rounds {
  readonly #failed: Run;
  readonly #context: RunContext;
  readonly #prove: (plan: Plan) => Promise<Run>;
  readonly #pace: Pace;

  constructor(failed: Run, context: RunContext, prove: (plan: Plan) => Promise<Run>) {
    this.#failed = failed;
    this.#context = context;
    this.#prove = prove;
    this.#pace = paceOf(context, context.ending);
  }

  async run(): Promise<Run> {
    const { plan } = this.#context;
    const inference = await this.#pace.run(
      () => new Inference(plan.instance, this.#failed.proof!, plan.proof!.inference!.seed),
    );
    let [run, written] = [this.#failed, inference.written(isTyped(plan))];
    for (let [proofs, hasInsisted] = [0, false]; proofs < MAX_PROOFS; proofs++) {
      const ending = await this.#search(inference);
      if (ending.kind === "violated") return this.#violated(ending);
      if (ending.kind === "stuck") return this.#stuck(inference, ending.sample);
      const earlier = written;
      written = inference.written(isTyped(plan));
      if (written.addition.code !== earlier.addition.code) run = await this.#prove(planWith(plan, written));

      const { verdict, counterexample } = run.proof!;
      const { findings, bounds } = tracesOf(run);
      const isOurs =
        verdict === "violated" &&
        findings.every(
          ({ name }) => !run.proof!.properties.includes(name) && !plan.instance.conjuncts.includes(name),
        );
      if (run.failure !== null || run.limit !== null) break;
      if (counterexample !== null) inference.refute(counterexample);
      else if (isOurs)
        inference.admit((findings[0]!.trace.steps.at(-1) ?? findings[0]!.trace.first).state, bounds);
      else if (verdict === "unknown" && !hasInsisted) inference.insist();
      else return withInferred(run, written, verdict === "proved");
      hasInsisted ||= verdict === "unknown";
    }
    const isOver = run.failure !== null || run.limit !== null;
    return isOver ? withInferred(run, written, false) : this.#failed;
  }

  async #search(inference: Inference): Promise<Ending> {
    for (const context = this.#context; ; ) {
      const ending = await this.#pace.run(() => inference.advance());
      if (ending !== undefined) return ending;
      context.resources.line.showCount(inference.counterexamples, "excluded state", context.seconds);
    }
  }

  #violated({ breach: { sample, name, property, why } }: Ending & { kind: "violated" }): Run {
    const { instance } = sample.size;
    const trace = describePath(instance, pathTo(sample), property);
    const counterexample = {
      obligation: "",
      bounds: instance.bounds,
      name,
      kind: property.kind,
      verdict: "violated",
      why,
      reads: [],
      trace,
    } as const;
    const proof = {
      ...blankProof(this.#context.plan.proof!.scope),
      verdict: "violated",
      counterexample,
    } as const;
    return { ...concluded(this.#failed, proof), faults: instance.budgets };
  }

  /** Proves what can be proved, and shows the state that is left. */
  async #stuck(inference: Inference, sample: Sample): Promise<Run> {
    const { plan } = this.#context;
    await this.#pace.run(() => inference.keepInductive());
    const written = inference.written(isTyped(plan), true);
    const alone = written.conjuncts.length === 0 ? undefined : await this.#prove(planWith(plan, written));
    const counterexample = await this.#pace.run(() => counterexampleFrom(sample, plan));
    const proof = {
      ...this.#failed.proof!,
      ...(counterexample && { verdict: "not inductive" as const, counterexample, open: [] }),
    };
    const areProved = alone?.proof?.verdict === "proved" && !proof.assumeInRange;
    return withInferred({ ...this.#failed, proof }, written, areProved);
  }
}

function withInferred(run: Run, { conjuncts, module }: Written, areProved: boolean): Run {
  if (run.proof!.verdict === "violated") return run;
  // The proof keeps its identity, by which its queries are found.
  const proof = Object.assign(run.proof!, { inferred: { conjuncts, areProved } });
  if (conjuncts.length > 0) modules.set(proof, module);
  return run;
}

/** The plan of a proof with inferred conjuncts. Alone, they are all that is proved. */
function planWith(plan: Plan, { addition }: Written): Plan {
  const { model, bounds, budgets } = plan.instance;
  const instance = instantiate(modelWith(model, addition), bounds, budgets);
  const { inference: _, ...proof } = plan.proof!;
  const properties = addition.isAlone ? [] : proof.scope.properties;
  return {
    ...plan,
    instance,
    ...(plan.reference && { reference: referenceWith(plan.reference, addition) }),
    properties: chosenProperties(instance, [...properties, ...instance.conjuncts]),
    proof: { ...proof, scope: { ...proof.scope, properties, conjuncts: instance.conjuncts }, isInner: true },
  };
}

function counterexampleFrom({ state, size }: Sample, plan: Plan): InductionCounterexample | undefined {
  const instance: Instance = instanceAt(plan.instance, size.instance.bounds);
  const { [SPENT]: _, ...fields } = state as { [SPENT]?: object };
  const [plain, own] = [new PlainInduction(instance, plan.proof!.scope), asState(instance.root, fields)];
  for (const { name } of own ? instance.transitions : []) {
    const found = plain.from(own!, name, { isKept: true });
    if (found !== undefined) return found;
  }
  return undefined;
}
