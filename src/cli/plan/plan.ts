/** Everything that is to be run, built and validated before the first search starts. */

import { findIndependence, NoOrder } from "../../explore/order.ts";
import { findSymmetry, NoSymmetry } from "../../explore/reduce/interchangeable.ts";
import type { Independence } from "../../explore/reduce/stubborn.ts";
import type { IdGroup } from "../../explore/reduce/symmetry.ts";
import { STEP_SECONDS } from "../../explore/threads/watchdog.ts";
import { assignmentsText } from "../../model/assignments.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { chosenProperties, unknownPropertyError } from "../../model/chosen-properties.ts";
import { type Instance, instantiate } from "../../model/instance.ts";
import type { ModelReference } from "../../model/load.ts";
import { BoundsError, type Model } from "../../model/model.ts";
import { locate } from "../../model/stack.ts";
import { thrownText } from "../../model/thrown.ts";
import { printable } from "../../report/text/printable.ts";
import { shellWord } from "../../report/text/shell-word.ts";
import type { CheckOptions } from "../options/check-options.ts";
import { attend } from "../process/attention.ts";
import { hearSignals, suspendHandlers } from "../process/interrupts.ts";
import { remark } from "../process/streams.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { findTargets, pinnedSuite, type Target } from "./targets.ts";

/** The commands that runs are planned for: it is the same one that repeats a run. */
type Command = "check" | "simulate";

export interface PlannedRun {
  readonly target: string;
  readonly instance: Instance;
  readonly reference: ModelReference;
  /** Where the model's author wrote it. */
  readonly origin: ModelReference;
  /** The file it was found in, where a file was named. */
  readonly file: string | undefined;
  /** Names of the properties to check. */
  readonly properties: readonly string[];
  /** Ids to take for interchangeable. */
  readonly groups: readonly IdGroup[];
  /** Whether symmetry may be used though nobody asked for it: the catalog says so, or there are clients enough for it to pay. */
  readonly canReduce: boolean;
  /** How steps depend on each other, if not all orders of them are to be searched. */
  readonly order: Independence | undefined;
  /** What makes the search smaller: of what was asked for, all that the model allows. */
  readonly reductions: CheckOptions["reductions"];
  /** The command that repeats the run. */
  readonly repeat: string;
}

/** @throws UsageError for a target, a bound, a fault or a property that there is not. */
export async function planRuns(
  options: CheckOptions,
  loadCatalog: LoadCatalog,
  command: Command = "check",
): Promise<PlannedRun[]> {
  const { targets, bounds, faults, properties, reductions, stepSeconds } = options;
  const planAll = async (found: readonly Target[]): Promise<PlannedRun[]> => {
    const plans: PlannedRun[] = [];
    const refusals: ReductionRefused[] = [];
    for (const target of found) {
      await hearSignals();
      plans.push(planReduced(target, options, command, refusals));
    }
    for (const refusal of refusals) {
      // One of several targets does not keep the others from being searched; but what is possible nowhere was asked in vain.
      if (!plans.some((plan) => plan.reductions.includes(refusal.reduction))) throw refusal;
      remark(printable(refusal.message.replace("check it without", "it is searched without")));
    }
    return plans;
  };
  if (targets.length > 0) {
    const found: Target[] = [];
    const wrong: string[] = [];
    for (const name of new Set(targets)) {
      if (targets.filter((other) => other === name).length > 1)
        remark(printable(`${name} is named more than once: it is run once`));
      try {
        found.push(...(await findTargets(name, loadCatalog, { stepSeconds })));
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
        wrong.push(error.message);
      }
    }
    // Who mends programs wants to see all that is wrong with them.
    if (wrong.length > 0) throw new ProgramError(wrong.join("\n"));
    return planAll(found);
  }
  const [given] = Object.entries({ bound: bounds, faults, property: properties, reduce: reductions }).find(
    ([, values]) => Object.keys(values).length > 0,
  ) ?? [undefined];
  if (given !== undefined) {
    throw new UsageError(
      `--${given} needs a target: the runs of the pinned suite say themselves what they check`,
    );
  }
  return planAll(await pinnedSuite(loadCatalog));
}

/** Plans a run with as much of the reductions as its model allows; what it refuses is added to `refusals`. */
function planReduced(
  target: Target,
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
    return planReduced(target, { ...options, reductions }, command, refusals);
  }
}

/** A model for which a reduction is not possible. */
class ReductionRefused extends UsageError {
  readonly reduction: CheckOptions["reductions"][number];

  constructor(reduction: CheckOptions["reductions"][number], message: string) {
    super(message);
    this.reduction = reduction;
  }
}

/** What a run is told beside its target. */
export interface RunOptions
  extends Pick<CheckOptions, "bounds" | "faults" | "properties" | "reductions">,
    Partial<Pick<CheckOptions, "mayReduce">> {
  readonly limits: { readonly typed: readonly string[] };
  readonly inconclusive?: CheckOptions["inconclusive"];
  /** How long a model file may take for one thing. */
  readonly stepSeconds?: number;
}

/** @throws UsageError */
export function planRun(target: Target, options: RunOptions, command: Command = "check"): PlannedRun {
  const simulated = command === "simulate" ? simulatedBounds(target.model) : {};
  const instance = build(target, { ...options, bounds: { ...simulated, ...options.bounds } });
  const stray = unknownPropertyError(instance, options.properties);
  if (stray !== undefined) throw new UsageError(`${target.name} ${stray}`);
  const properties = chosenProperties(instance, options.properties);
  const groups = options.reductions.includes("symmetry")
    ? attending(target, "the search for its symmetry did not end", options.stepSeconds, () =>
        orRefuse(target, "symmetry", () => findSymmetry(instance, properties)),
      )
    : [];
  return {
    target: target.name,
    instance,
    reference: target.reference,
    origin: target.origin,
    file: target.file,
    properties,
    groups,
    canReduce:
      (options.mayReduce ?? false) && (target.pinned?.reduce === "symmetry" || hasManyClients(instance)),
    order: options.reductions.includes("order")
      ? attending(
          target,
          "the search for how its steps depend on each other did not end",
          options.stepSeconds,
          () => orRefuse(target, "order", () => findIndependence(instance, properties, groups)),
        )
      : undefined,
    reductions: options.reductions,
    repeat: [`muchado ${command}`, ...words(target.name, instance, options)].join(" "),
  };
}

/** As many interchangeable clients as make symmetry save more than it costs. */
const MANY_CLIENTS = 3;

/** Whether the model says by itself that its clients are interchangeable, as programs do, and has many. */
function hasManyClients({ model, bounds }: Instance): boolean {
  return (bounds.clients ?? 0) >= MANY_CLIENTS && "asymmetry" in model && model.asymmetry === undefined;
}

/** The bounds at which random runs do not take the default. */
function simulatedBounds({ bounds }: Model): { readonly [bound: string]: number } {
  return Object.fromEntries(
    Object.entries(bounds).flatMap(([name, { simulated }]) =>
      simulated === undefined ? [] : [[name, simulated]],
    ),
  );
}

/** What a reduction needs to know; that may take long, and an interrupt ends it.  @throws UsageError where the model refuses it */
function orRefuse<T>(
  { name, model }: Target,
  reduction: CheckOptions["reductions"][number],
  find: () => T,
): T {
  const restoreHandlers = suspendHandlers();
  try {
    return find();
  } catch (error) {
    const isRefused = error instanceof NoSymmetry || error instanceof NoOrder;
    throw isRefused ? new ReductionRefused(reduction, calledAs(name, model.name, error.message)) : error;
  } finally {
    restoreHandlers();
  }
}

/** A target at bounds and faults; what is not said is as the target has it.  @throws UsageError */
export function build(
  target: Target,
  { bounds, faults, stepSeconds }: Pick<RunOptions, "bounds" | "faults" | "stepSeconds">,
): Instance {
  const { name, model, pinned } = target;
  try {
    return attending(target, "its system was not built", stepSeconds, () =>
      instantiate(model, { ...pinned?.bounds, ...bounds }, { ...pinned?.faults, ...faults }),
    );
  } catch (error) {
    if (error instanceof BoundsError) throw new UsageError(calledAs(name, model.name, error.message));
    throw new UsageError(`${locate(error) ?? name}: ${thrownText(error)}`);
  }
}

/** A message that begins with the model's own name, with what the model is called on the command line. */
function calledAs(target: string, model: string, message: string): string {
  return message.startsWith(model) ? target + message.slice(model.length) : message;
}

/** Does something with a model, which may not end if it is of a person's own file. */
function attending<T>({ file }: Target, lack: string, seconds = STEP_SECONDS, code: () => T): T {
  // The evaluator of programs limits its own steps.
  return file === undefined || file.endsWith(".ado") ? code() : attend({ path: file, lack, seconds }, code);
}

/** Bounds and budgets are spelt out, so that the command means the same when a model's defaults change. */
function words(target: string, { bounds, budgets }: Instance, options: RunOptions): string[] {
  return [
    shellWord(target),
    ...Object.entries(bounds).map(([name, value]) => `--bound ${name}=${value}`),
    ...(Object.keys(budgets).length > 0 ? [`--faults ${assignmentsText(budgets, ",")}`] : []),
    ...[...new Set(options.properties)].map((name) => `--property ${shellWord(name)}`),
    ...(options.reductions.length > 0 ? [`--reduce ${options.reductions.join(",")}`] : []),
    ...options.limits.typed,
    ...(options.inconclusive === "warn" ? ["--inconclusive=warn"] : []),
  ];
}
