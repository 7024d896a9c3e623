/**
 * Proves a theorem of a program in `.ado` for any number of clients, calls and failures, after a search has found no violation.
 *
 * `systems/language/abstraction` describes the program without the ADO's trees and times, and `formulas` translates that description. Random runs
 * of it (`sampling.ts`) check the translation against the interpreter, and suggest `guesses`. Then `induction.ts` proves the claim, the
 * user's invariants and the absence of run-time errors, with the help of those guesses that are inductive.
 *
 * The verdict is "proved" only if the solver has proved every obligation that is not evident, and the check has found no difference.
 */

import { assumptionText } from "../../../base/explanations/assumptions.ts";
import {
  type AbstractProgram,
  abstractProgram,
  type CallableProcedure,
  type InvariantConjunct,
  maySendLateRequest,
} from "../../../systems/language/abstraction/abstract-program.ts";
import { abstractStepText } from "../../../systems/language/abstraction/describe.ts";
import {
  conjunctViolation,
  type ProgramViolation,
  requiredConjuncts,
} from "../../../systems/language/abstraction/mistakes.ts";
import { programSizeParametersOf, provedTheoremText } from "../../../systems/language/abstraction/sizes.ts";
import { sourceSpanOfStep } from "../../../systems/language/abstraction/steps.ts";
import type { CompiledTheorem } from "../../../systems/language/compile/compile-theorem.ts";
import { freshArgumentReuseErrors } from "../../../systems/language/compile/fresh-arguments.ts";
import { uncalledProcedures } from "../../../systems/language/steps/workload-gaps.ts";
import type { Span } from "../../../systems/language/syntax/ast.ts";
import {
  errorAt,
  formatError,
  formatWarning,
  type LanguageError,
} from "../../../systems/language/syntax/errors.ts";
import { blankProof, type ProgramProof, type Proof, type ProofScope } from "../../../verdicts/judge/proof.ts";
import { FALSE, TRUE } from "../logic/term.ts";
import type { SolverQueryRunner } from "../solver/queries.ts";
import type { InterruptibleRunner } from "../stages/pace.ts";
import { Misreading } from "./comparison.ts";
import { type CounterexampleDescription, describeCounterexample } from "./counterexample.ts";
import { failingRunText, shrinkFailingRun } from "./failing-run.ts";
import { Refusal } from "./formulas/expression.ts";
import { lacksVariant } from "./formulas/symbolic.ts";
import { ProgramTranslation } from "./formulas/translation.ts";
import {
  HoudiniInduction,
  type InductionStage,
  type ProgramObligation,
  type UnprovedObligation,
} from "./induction.ts";
import { ProgramSampler } from "./sampling.ts";

export interface ProgramProofTask {
  readonly theorem: CompiledTheorem;
  readonly scope: ProofScope;
  readonly queries: SolverQueryRunner;
  readonly pace: InterruptibleRunner;
  /** Aborted by a limit or an interrupt. */
  readonly signal: AbortSignal;
  /** Of the random runs. */
  readonly seed: number;
  /** Whether a finished proof lists the guesses that it needs. */
  readonly listsGuesses: boolean;
  /** Set by tests, so that the solver alone must refute what is false. */
  readonly ignoresFailingRuns?: boolean;
}

type Ending = Partial<Omit<Proof, "program">> & { readonly program?: Partial<ProgramProof> };

export class ProgramProver {
  /** Why the theorem says less than it seems to. */
  readonly vacuous: string[] = [];
  progress = "translating";
  readonly #task: ProgramProofTask;
  readonly #program: AbstractProgram;
  /** Set if the theorem's own workload has runs that a proof would leave out. */
  readonly #repeatedFreshArgument: LanguageError | undefined;
  #induction: HoudiniInduction | undefined;
  #guesses: readonly InvariantConjunct[] = [];

  constructor(task: ProgramProofTask) {
    this.#task = task;
    this.#program = abstractProgram(task.theorem.sources(), {
      hasLateRequests: task.scope.faults.includes("late"),
    });
    const { typed, theorem } = this.#program.sources;
    [this.#repeatedFreshArgument] = freshArgumentReuseErrors(typed, theorem, task.theorem.workloads);
  }

  get assumptions(): string[] {
    const { hasLateRequests, places } = this.#program;
    const omitsLateRequests = !hasLateRequests && places.some(maySendLateRequest);
    return [
      assumptionText("exact-arithmetic"),
      ...(omitsLateRequests ? [assumptionText("no-late-requests")] : []),
    ];
  }

  /** The queries of each obligation. */
  get scripts(): { readonly name: string; readonly text: string }[] {
    return [...(this.#induction?.replies ?? [])].flatMap(([stage, replies]) =>
      replies.map(({ script }) => ({ name: this.#stageText(stage), text: script })),
    );
  }

  /** The theorem without its workload and its bounds. */
  get text(): string {
    return provedTheoremText(this.#program, this.#task.scope.free);
  }

  /** Those about the bounds of the search are left out, and so is one that the proof states as its refusal. */
  get warnings(): string[] {
    const refused = this.#repeatedFreshArgument && formatWarning(this.#repeatedFreshArgument);
    return [...this.#task.theorem.warnings.filter((one) => one !== refused), ...this.#program.warnings];
  }

  /** @throws Misreading; Error if the solver breaks */
  async prove(): Promise<Proof> {
    const { scope, signal } = this.#task;
    const ending = await this.#runStages().catch((error): Ending => {
      if (error instanceof Refusal)
        return { verdict: "refused", refusal: this.#excerpt(error.span, error.message, error.hint) };
      if (error instanceof Misreading || !signal.aborted) throw error;
      return {};
    });
    const replies = [...(this.#induction?.replies.values() ?? [])];
    const calls = this.#program.procedures.map(({ code, parameters }) => {
      const names = parameters.map(
        ({ isFresh }, i) => `${isFresh ? "fresh " : ""}${code.slots[code.owned + i]}`,
      );
      return `${code.name}(${names.join(", ")})`;
    });
    // A proof covers all that the workload names, even if `calls` cuts it short.
    const uncalled = uncalledProcedures(this.#task.theorem).filter((name) =>
      this.#program.procedures.every(({ code }) => code.name !== name),
    );
    return {
      ...blankProof(scope),
      obligations: replies.length,
      recalled: replies.filter((own) => own.length > 0 && own.every(({ isRecalled }) => isRecalled)).length,
      ...ending,
      program: {
        calls,
        ...(uncalled.length > 0 && { uncalled }),
        isAtomic: this.#program.isAtomic,
        guessed: this.#guesses.length,
        ...ending.program,
      },
    };
  }

  async #runStages(): Promise<Ending> {
    const { theorem, scope, pace, seed, ignoresFailingRuns, listsGuesses } = this.#task;
    const program = this.#program;
    if (this.#repeatedFreshArgument)
      return { verdict: "refused", refusal: formatError(this.#repeatedFreshArgument) };
    const sizes = programSizeParametersOf(program, scope.free, theorem.bounds.clients);
    const translation = await pace.run(() => new ProgramTranslation(program, sizes));
    await pace.run(() => requiredConjuncts(program).map((conjunct) => translation.hypothesis(conjunct)));
    this.vacuous.push(
      ...neverSucceeding(translation).map(({ code }) => `no call of ${code.name} can succeed`),
    );
    this.progress = "running the program at random";
    const sampling = new ProgramSampler(translation, sizes, seed);
    const failing = await sampling.run(pace, !ignoresFailingRuns);
    if (failing !== undefined) {
      const run = await pace.run(() => shrinkFailingRun(failing));
      const why = this.#excerpt(run.mistake.span, run.mistake.message);
      return {
        verdict: "not inductive",
        program: {
          failure: {
            obligation: this.#aimText(run.mistake),
            why,
            advice: adviceAfterRun(run.mistake),
            ...failingRunText(run),
          },
        },
      };
    }
    const induction = new HoudiniInduction(translation, requiredConjuncts(program), this.#task);
    this.#induction = induction;
    let shortfall = await this.#firstShortfall(induction);
    if (shortfall !== undefined) {
      this.progress = "guessing invariants";
      const guesses = await pace.run(() => usableOf(sampling.guesser.guesses(), translation));
      this.#guesses = await induction.keepInductive(guesses, (left) => {
        this.progress = `testing ${left} guessed invariants`;
      });
      shortfall = await this.#firstShortfall(induction);
    }
    if (shortfall !== undefined) return this.#explain(translation, shortfall);
    this.progress = "picking the guesses that the proof needs";
    const needed = listsGuesses ? await induction.neededOf(this.#guesses) : undefined;
    const { counts } = sampling.comparison;
    const steps = [...counts.values()].reduce((total, count) => total + count, 0);
    const untaken = translation.transitions
      .filter((one) => !counts.has(one))
      .map((one) => this.#stageText(one));
    return {
      verdict: "proved",
      translation: {
        sizes: sampling.tried.size,
        states: steps,
        steps,
        branches: translation.transitions.length,
        untaken,
      },
      program: { ...(needed && { needed: needed.map(({ name }) => name) }) },
    };
  }

  async #firstShortfall(induction: HoudiniInduction): Promise<UnprovedObligation | undefined> {
    const { stages } = induction;
    for (let at = 0; at < stages.length; at += 2) {
      this.progress = `${at} of ${stages.length} obligations proved`;
      const shortfalls = await Promise.all(
        stages.slice(at, at + 2).map((stage) => induction.discharge(stage, this.#guesses)),
      );
      const first = shortfalls.find((one) => one !== undefined);
      if (first !== undefined) return first;
    }
    return undefined;
  }

  async #explain(
    translation: ProgramTranslation,
    { obligation, refutation }: UnprovedObligation,
  ): Promise<Ending> {
    const { stage, hazard } = obligation;
    if (hazard?.remedy !== undefined) throw new Refusal(hazard.span, hazard.message, hazard.remedy);
    const shown =
      refutation && (await describeCounterexample(translation, obligation, refutation, this.#task.queries));
    const mistake = mistakeOf(obligation, shown);
    const why = this.#excerpt(mistake.span, mistake.message);
    const name = `${this.#aimText(mistake)} ${stage === undefined ? "at the start" : `when ${this.#stageText(stage)}`}`;
    if (shown === undefined)
      return {
        open: [{ name, errors: [], advice: ["State a simpler invariant first, or split this one."] }],
      };
    const failure = {
      obligation: name,
      advice: stage === undefined ? "" : "If no run reaches that state, write an invariant that excludes it.",
      why,
      state: shown.state,
      steps: shown.step === undefined ? [] : [shown.step],
    };
    return { verdict: "not inductive", program: { failure } };
  }

  #aimText({ conjunct, isWrongAnswer }: ProgramViolation): string {
    if (conjunct !== undefined) return `${conjunct.name} holds`;
    return isWrongAnswer
      ? `calls answer as ${this.#program.specification!.name} does`
      : "there is no run-time error";
  }

  #stageText(stage: InductionStage): string {
    return stage === undefined ? "the first states" : abstractStepText(this.#program, stage.step);
  }

  #excerpt(span: Span, message: string, hint?: string): string {
    return formatError(errorAt(this.#program.application.source, span, message, hint));
  }
}

function adviceAfterRun({ isWrongAnswer }: ProgramViolation): string {
  return [
    "No further invariant can help: the program is wrong, or what you state of it.",
    ...(isWrongAnswer ? ["Or a call takes effect before it returns: then say where, with `effect;`."] : []),
    "If your clients never make such calls, let the procedures refuse them, or mark a parameter as fresh.",
  ].join(" ");
}

/** The procedures that are compared with the specification, but plainly never end except with FAIL. */
function neverSucceeding({ setting, transitions }: ProgramTranslation): CallableProcedure[] {
  const succeeding = transitions.flatMap(({ step, ending }) => {
    if (ending === undefined || lacksVariant(ending.value, "FAIL", "aborted") === FALSE) return [];
    return step.kind === "begin" ? step.procedure : "place" in step ? step.place.procedure : [];
  });
  return setting.program.procedures.filter((one) => one.method !== undefined && !succeeding.includes(one));
}

function mistakeOf(
  { stage, conjunct, hazard }: ProgramObligation,
  shown: CounterexampleDescription | undefined,
): ProgramViolation {
  if (conjunct !== undefined) return conjunctViolation(conjunct, shown?.client);
  return (
    hazard ?? {
      span: sourceSpanOfStep(stage!.step)!,
      message: shown?.mismatch ?? "the call may return another answer",
      isWrongAnswer: true,
    }
  );
}

/** Leaves out the guesses that are evident, that say the same as an earlier one, or that a proof cannot follow. */
function usableOf(
  guesses: readonly InvariantConjunct[],
  translation: ProgramTranslation,
): InvariantConjunct[] {
  const known = new Set([TRUE]);
  return guesses.filter((guess) => {
    try {
      return known.size < known.add(translation.hypothesis(guess)).size;
    } catch (error) {
      if (error instanceof Refusal) return false;
      throw error;
    }
  });
}
