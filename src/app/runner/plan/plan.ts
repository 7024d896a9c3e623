/** Plans the runs of named targets. Everything is loaded and validated before the first search starts. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { assignmentsText } from "../../../modelling/model/assignments.ts";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { UnknownFault } from "../../../modelling/model/chosen-bounds.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import { assignmentsOfSweepPoint, type SweepAxis, type SweepPoint } from "../../../verdicts/sweep/axes.ts";
import { extensionOf } from "../files/extension.ts";
import { withWatchdog } from "../process/command-thread.ts";
import { deliverSignals, suspendSignalHandlers } from "../process/interrupts.ts";
import { printRemark } from "../process/notices.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import {
  type CheckTarget,
  findTargets,
  loadPinnedTargets,
  loadProvableTargets,
  withInvariant,
} from "../targets/targets.ts";
import { knownFileCliArguments, planKnownViolations } from "./known-plan.ts";
import type { ModelPlanningOptions, RunPlan, TimeoutGuard } from "./plan-model.ts";
import { buildInstance, NothingToProve, planModelRun, ReductionRefused } from "./plan-model.ts";
import type { CheckSettings, SweepSettings } from "./settings.ts";
import { initialSweepValues, nonDefaultSweepValues, sweepAxesOf, sweepCliArguments } from "./sweep-plan.ts";

/** The command that a run is planned for. The same command repeats the run. */
type Command = "check" | "simulate" | "prove";

/** The plan for a model that other threads and processes can load. */
export interface PlannedRun extends RunPlan {
  readonly reference: ModelReference;
  readonly origin: ModelReference;
  readonly file: string | undefined;
  /** Set if the run is a sweep. Its instance is then only the model at its usual bounds. */
  readonly sweep?: SweepPlan;
}

export interface SweepPlan
  extends Pick<SweepSettings, "folder" | "forgets" | "seed">,
    Pick<RunOptions, "reductions"> {
  readonly axes: readonly SweepAxis[];
  readonly movedDefaults: Assignments;
  /** The model's name in its file. */
  readonly export: string | undefined;
  /** @throws UsageError if the model refuses the choice */
  planAt(choice: SweepPoint, departure?: SweepRunOverrides): PlannedRun;
}

/**
 * How one run of a sweep differs from the usual one, which checks a choice of bounds with the user's reductions. Its faults are added to
 * those of the choice.
 */
export interface SweepRunOverrides extends Partial<Pick<RunOptions, "faults" | "reductions">> {
  readonly isRandom?: boolean;
  /** Further properties to leave out. */
  readonly skip?: readonly string[];
}

/**
 * Plans a run for each model of the targets, or of the bundled suite if no target is named.
 * @throws UsageError for an unknown target, bound, fault or property
 */
export async function planRuns(
  options: CheckSettings & Pick<ModelPlanningOptions, "hasMachines" | "mayStayPlain">,
  loadCatalog: LoadCatalog,
  command: Command = options.proving ? "prove" : "check",
): Promise<PlannedRun[]> {
  const { targets, bounds, faults, properties, reductions, stepSeconds, proving } = options;
  const hasCheckpoints = (options.checkpoint ?? options.resume) !== undefined;
  const planAll = async (found: readonly CheckTarget[]): Promise<PlannedRun[]> => {
    const plans: PlannedRun[] = [];
    const refusals: ReductionRefused[] = [];
    const unprovable: CheckTarget[] = [];
    for (const target of proving && !proving.infer ? await Promise.all(found.map(withInvariant)) : found) {
      await deliverSignals();
      const pinned = targets.length === 0 && command === "check" ? target.pinned?.reduce : undefined;
      const own = pinned === undefined ? reductions : [pinned];
      try {
        plans.push(
          planWithAllowedReductions(
            target,
            { ...options, hasCheckpoints, reductions: own },
            command,
            refusals,
          ),
        );
      } catch (error) {
        // A file may have theorems of all kinds. It is an error only if one that cannot be proved is named by itself.
        if (!(error instanceof NothingToProve) || targets.includes(target.name)) throw error;
        unprovable.push(target);
      }
    }
    if (unprovable.length > 0) remarkOnUnprovable(unprovable, plans.length);
    for (const refusal of refusals) {
      // A target that refuses a reduction is searched without it. It is an error only if all targets refuse it.
      if (refusals.filter(({ reduction }) => reduction === refusal.reduction).length === plans.length)
        throw refusal;
      printRemark(escapeUnprintable(refusal.message.replace("check it without", "it is searched without")));
    }
    return plans;
  };
  if (targets.length > 0) {
    const found: CheckTarget[] = [];
    const wrong: string[] = [];
    for (const name of new Set(targets)) {
      if (targets.filter((other) => other === name).length > 1)
        printRemark(escapeUnprintable(`${name} is named more than once: it is run once`));
      try {
        found.push(...(await findTargets(name, loadCatalog, { stepSeconds })));
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
        wrong.push(error.message);
      }
    }
    // Report the errors of all programs at once.
    if (wrong.length > 0) throw new ProgramError(wrong.join("\n"));
    return planAll(found);
  }
  const [given] = Object.entries({ bound: bounds, faults, property: properties, reduce: reductions }).find(
    ([, values]) => Object.keys(values).length > 0,
  ) ?? [undefined];
  if (given !== undefined) {
    throw new UsageError(
      `--${given} needs a target: the checks of the bundled models have their own settings`,
    );
  }
  const suite = await (proving ? loadProvableTargets : loadPinnedTargets)(loadCatalog);
  return planAll(suite.filter(({ pinned }) => !pinned?.isDeep));
}

/** Names the theorems of a program that no proof covers.  @throws UsageError if nothing else is planned */
function remarkOnUnprovable(theorems: readonly CheckTarget[], planned: number): void {
  const rule = "a proof covers theorems with implements, always or never, and without `over`";
  if (planned === 0) throw new UsageError(`${theorems[0]!.file} has nothing to prove: ${rule}`);
  printRemark(
    escapeUnprintable(`left to muchado check: ${theorems.map((one) => one.export).join(", ")} (${rule})`),
  );
}

/** Plans a run without those reductions that its model refuses, and adds each refusal to `refusals`. */
function planWithAllowedReductions(
  target: CheckTarget,
  options: RunOptions,
  command: Command,
  refusals: ReductionRefused[],
): PlannedRun {
  try {
    return planRun(target, options, command);
  } catch (error) {
    if (!(error instanceof ReductionRefused)) throw error;
    refusals.push(error);
    const reductions = options.reductions.filter((reduction) => reduction !== error.reduction);
    return planWithAllowedReductions(target, { ...options, reductions }, command, refusals);
  }
}

/** The settings of a run besides its target. */
export interface RunOptions
  extends ModelPlanningOptions,
    Partial<Pick<CheckSettings, "inconclusive" | "stepSeconds" | "sweeping" | "known">> {
  readonly limits: { readonly typed: readonly string[] };
  /** The verdict that the run expects, if that is not the one that its model declares. */
  readonly expected?: "holds" | "violated" | undefined;
}

/** Plans the run of one target, with the command that repeats it.  @throws UsageError */
export function planRun(
  target: CheckTarget,
  options: RunOptions,
  command: Command = options.proving ? "prove" : "check",
): PlannedRun {
  if (options.sweeping !== undefined) return planSweep(target, options, options.sweeping);
  const simulated = command === "simulate" ? simulatedBounds(target.model) : {};
  const bounds = { ...simulated, ...options.bounds };
  const plan = planModelRun(target, { ...options, bounds }, guardOf(target, options.stepSeconds));
  const { reference, origin, file } = target;
  const known =
    command === "check"
      ? planKnownViolations(target, plan.instance, options.known, options.expected)
      : undefined;
  const words = [
    `muchado ${command}`,
    ...argumentWords(target.name, plan, options),
    ...knownFileCliArguments(known),
  ];
  return { ...plan, ...(known && { known }), reference, origin, file, repeat: words.join(" ") };
}

/** Plans a sweep. It ignores the target's pinned bounds, since those would give away where a mutant is known to fail. */
function planSweep(
  { pinned: _, ...target }: CheckTarget,
  given: RunOptions,
  sweeping: SweepSettings,
): PlannedRun {
  const options = { ...given, sweeping: undefined, limits: { typed: [] } };
  const usual = planRun(target, {
    ...options,
    ...initialSweepValues(target.model, sweeping),
    reductions: [],
  });
  const axes = sweepAxesOf(usual.instance, sweeping);
  const planAt: SweepPlan["planAt"] = (choice, departure = {}) => {
    const { isRandom, reductions = isRandom ? [] : options.reductions } = departure;
    const { bounds, faults } = assignmentsOfSweepPoint(axes, choice);
    const skip = [...(options.skip ?? []), ...(departure.skip ?? [])];
    const own = { bounds, faults: { ...departure.faults, ...faults }, reductions, skip, maySkipAny: true };
    const typed = isRandom ? [] : given.limits.typed.filter((word) => word === "--ignore-known");
    return planChoice(target, { ...options, ...own, limits: { typed } }, isRandom ? "simulate" : "check");
  };
  const repeat = [
    "muchado sweep",
    quoteShellWord(target.name),
    ...sweepCliArguments(sweeping),
    ...optionWords(given),
    ...knownFileCliArguments(usual.known),
  ];
  const sweep = {
    axes,
    movedDefaults: nonDefaultSweepValues(target.model, sweeping),
    planAt,
    folder: sweeping.folder,
    seed: sweeping.seed,
    forgets: sweeping.forgets ?? [],
    reductions: given.reductions,
    export: target.export,
  };
  return { ...usual, repeat: repeat.join(" "), sweep };
}

/**
 * Plans the run of a sweep at one choice of bounds. The model may lack some fault at these bounds. If the budget of that fault is 0, the
 * run is planned without it instead of being refused.
 */
function planChoice(target: CheckTarget, options: RunOptions, command: Command): PlannedRun {
  try {
    return planWithAllowedReductions(target, options, command, []);
  } catch (error) {
    if (!(error instanceof UsageError && error.cause instanceof UnknownFault)) throw error;
    const { [error.cause.fault]: budget, ...faults } = options.faults;
    if (budget !== 0) throw error;
    return planChoice(target, { ...options, faults }, command);
  }
}

/** The bounds that have another default in simulations. */
function simulatedBounds({ bounds }: Model): { readonly [bound: string]: number } {
  return Object.fromEntries(
    Object.entries(bounds).flatMap(([name, { simulated }]) =>
      simulated === undefined ? [] : [[name, simulated]],
    ),
  );
}

/** Builds a target without planning a run.  @throws UsageError */
export function buildTargetInstance(
  target: CheckTarget,
  options: Pick<RunOptions, "bounds" | "faults" | "stepSeconds">,
): Instance {
  return buildInstance(target, options, guardOf(target, options.stepSeconds));
}

/** Lets an interrupt end the process while model code blocks this thread, and watches the code of a script for endless loops. */
function guardOf({ file }: CheckTarget, seconds = DEFAULT_STEP_TIMEOUT_SECONDS): TimeoutGuard {
  // A program in `.ado` needs no watchdog, since its evaluator limits its own steps.
  const isScript = file !== undefined && extensionOf(file) !== ".ado";
  return ({ lack, isLong }, code) => {
    const restoreHandlers = isLong ? suspendSignalHandlers() : undefined;
    try {
      return isScript ? withWatchdog({ path: file, lack, seconds }, code) : code();
    } finally {
      restoreHandlers?.();
    }
  };
}

/**
 * The arguments of the command that repeats a run. They spell out bounds and budgets, so that the command means the same when a model's
 * defaults change.
 */
function argumentWords(
  target: string,
  { instance, proof }: Omit<RunPlan, "repeat">,
  options: RunOptions,
): string[] {
  // A proof covers all values of a bound unless the command names it, so only the bounds that the user has fixed are spelt out.
  const [bounds, budgets] = proof ? [proof.scope.fixed, options.faults] : [instance.bounds, instance.budgets];
  return [
    quoteShellWord(target),
    ...Object.entries(bounds).map(([name, value]) => `--bound ${name}=${value}`),
    ...(Object.keys(budgets).length > 0 ? [`--faults ${assignmentsText(budgets, ",")}`] : []),
    ...optionWords(options),
  ];
}

function optionWords(options: RunOptions): string[] {
  return [
    ...[...new Set(options.properties)].map((name) => `--property ${quoteShellWord(name)}`),
    ...[...new Set(options.skip)].map((name) => `--skip ${quoteShellWord(name)}`),
    ...(options.reductions.length > 0 ? [`--reduce ${options.reductions.join(",")}`] : []),
    ...options.limits.typed,
    ...(options.proving?.solver === undefined ? [] : [`--solver ${quoteShellWord(options.proving.solver)}`]),
    ...(options.proving?.infer ? ["--infer"] : []),
    ...(options.proving?.seed === undefined ? [] : [`--seed ${options.proving.seed}`]),
    ...(options.proving?.assumeInRange ? ["--assume-in-range"] : []),
    ...(options.inconclusive === "warn" ? ["--inconclusive=warn"] : []),
  ];
}
