/** Plans the run of one model: builds it at its bounds, chooses its properties, and prepares the reductions that were asked for. */

import { throwIfDiskFull } from "../../../base/write-error.ts";
import { runWithPatchedBuiltIns } from "../../../modelling/model/audit/audit.ts";
import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import { resolveBounds } from "../../../modelling/model/chosen-bounds.ts";
import { chosenProperties, unknownPropertyError } from "../../../modelling/model/chosen-properties.ts";
import { isCompanionProperty } from "../../../modelling/model/companions.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import { BoundsError } from "../../../modelling/model/model.ts";
import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { findSolver, NoSolver, type SolverFactory } from "../../../proofs/prove/solver/solver.ts";
import type { ProofRequest } from "../../../proofs/prove/stages/all-sizes.ts";
import { proofScopeOfModel, proofScopeOfProgram } from "../../../proofs/prove/stages/scope.ts";
import { NoDeadValues } from "../../../search/explore/dead/find-dead-values.ts";
import { withinTime } from "../../../search/explore/steps/within-time.ts";
import { theoremOfInstance, unprovableReason } from "../../../systems/language/theorem/theorem-of.ts";
import { HostError } from "../../../systems/nodes/hosts/host.ts";
import { BUILT_IN_PROPERTIES } from "../../../systems/nodes/node-options.ts";
import { reductionsOf } from "../../../verdicts/judge/reductions.ts";
import type { Reduction } from "../../../verdicts/judge/run.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import type { CheckTarget } from "../targets/targets.ts";
import { INFERENCE_SEED } from "./defaults.ts";
import type { KnownViolationsPlan } from "./known-plan.ts";
import { type ReductionConstraints, worthwhileReductionSetup } from "./paying-reductions.ts";
import type { ReductionAnalysisRunner, ReductionSetup } from "./reductions.ts";
import { allowedReductionSetup, EMPTY_REDUCTION_SETUP } from "./reductions.ts";
import type { CheckSettings } from "./settings.ts";

/** A run that is ready to begin. */
export interface RunPlan extends ReductionSetup {
  /** What the user calls the model. */
  readonly target: string;
  readonly instance: Instance;
  /** Where other threads load the model. A model in hand has none, so only the calling thread can search it. */
  readonly reference?: ModelReference;
  /** Where the model's author wrote it. */
  readonly origin?: ModelReference;
  /** The model file, if the user named one. */
  readonly file?: string | undefined;
  /** Names of the properties to check. */
  readonly properties: readonly string[];
  /** Those that the user has left out by name. */
  readonly skipped?: readonly string[];
  /** Set if the run tells its violations apart, since some pass or are to be accepted. */
  readonly known?: KnownViolationsPlan | undefined;
  /** The reductions that were asked for and that the model allows. */
  readonly reductions: readonly Reduction[];
  /** Whether Muchado has chosen the reductions, for `--reduce all`. If a symmetry then turns out false, the run goes on without it. */
  readonly isChosen?: boolean;
  /**
   * Chooses the reductions. It is set only if that choice is put off until the run begins.
   * @throws TimedOut at the deadline, on the clock of `performance.now()`
   */
  readonly choose?: ((deadline: number) => ReductionSetup) | undefined;
  /** Whether the run may do without reductions if a search without them ends sooner. */
  readonly isPlainFirst?: boolean;
  /** Whether to add symmetry unasked: the catalog says so, or there are enough clients for it to pay. */
  readonly canReduce: boolean;
  /** The command or the call that repeats the run. */
  readonly repeat: string;
  /** Set if the search is only the first stage of a proof. */
  readonly proof?: ProofPlan;
}

export interface ProofPlan extends ProofRequest {
  readonly solver: SolverFactory;
  /** Set if missing conjuncts are inferred. */
  readonly inference?: { readonly seed: number };
  /** Whether inference has asked for this proof. If it fails, no guess at a missing conjunct is needed then. */
  readonly isInner?: boolean;
  /** Whether the solver tries only its quick strategies. */
  readonly isHasty?: boolean;
}

type Subject = Pick<CheckTarget, "name" | "model" | "pinned">;

export interface ModelPlanningOptions
  extends Pick<CheckSettings, "bounds" | "faults" | "properties" | "reductions">,
    Partial<Pick<CheckSettings, "mayReduce" | "proving" | "skip">>,
    ReductionConstraints {
  /**
   * Whether `--reduce all` may answer with a search without reductions if that ends first. The counts of states then depend on timing,
   * which those in a certificate must not.
   */
  readonly mayStayPlain?: boolean;
  /** Whether `skip` may name properties that the model lacks at these bounds. */
  readonly maySkipAny?: boolean;
}

/**
 * Runs model code that may never return. `lack` is the part of the error message that says what has not happened in that case. `isLong`
 * marks an analysis that takes long even if the model is right.
 */
export type TimeoutGuard = <T>(task: { readonly lack: string; readonly isLong: boolean }, code: () => T) => T;

/** The model does not allow a reduction that was asked for. */
export class ReductionRefused extends UsageError {
  readonly reduction: Reduction;

  constructor(reduction: Reduction, message: string, cause: Error) {
    super(message, { cause });
    this.reduction = reduction;
  }
}

/** A theorem is of a kind that no proof covers. */
export class NothingToProve extends UsageError {
  constructor(message: string) {
    super(message, { cause: new RangeError(message) });
  }
}

/**
 * Builds the instance of a run, and chooses its properties and reductions.
 * @throws UsageError, whose `cause` is the error that a caller of the library expects
 */
export function planModelRun(
  subject: Subject,
  options: ModelPlanningOptions,
  guard: TimeoutGuard,
): Omit<RunPlan, "repeat"> {
  const instance = buildInstance(subject, options, guard);
  const { skip = [] } = options;
  // A library has some built-in properties only at some bounds.
  const builtIn: readonly string[] = hasBlackBoxes(instance) ? BUILT_IN_PROPERTIES : [];
  const named = [
    ...options.properties,
    ...skip.filter((name) => !options.maySkipAny && !builtIn.includes(name)),
  ];
  const unsuitable = unknownPropertyError(instance, named);
  if (unsuitable !== undefined) {
    const message = `${subject.name} ${unsuitable}`;
    throw new UsageError(message, { cause: new RangeError(message) });
  }
  if (options.proving !== undefined) return planProof(subject, instance, options);
  const properties = chosenProperties(instance, options.properties).filter((name) => !skip.includes(name));
  const run: ReductionAnalysisRunner = (goal, analysis) => {
    try {
      return guard({ lack: unendedSearchText(goal), isLong: true }, analysis);
    } catch (cause) {
      throw cause instanceof NoDeadValues && cause.isMistake
        ? new UsageError(messageWithTargetName(subject, cause), { cause })
        : cause;
    }
  };
  const isChosen = options.reductions.includes("all");
  const isPlainFirst = isChosen && mayRacePlainSearch(instance, options);
  const paying = (run: ReductionAnalysisRunner): ReductionSetup =>
    worthwhileReductionSetup(instance, properties, { ...options, run });
  const choose = (deadline: number): ReductionSetup =>
    paying((goal, analysis) =>
      guard({ lack: unendedSearchText(goal), isLong: false }, () =>
        runWithPatchedBuiltIns(() => withinTime(Math.max(1, deadline - performance.now()), analysis)),
      ),
    );
  const reducers = allowedReductionSetup(instance, properties, options.reductions, {
    earlier: isChosen && !isPlainFirst ? paying(run) : EMPTY_REDUCTION_SETUP,
    run,
    onRefusal(reduction, cause) {
      throw new ReductionRefused(reduction, messageWithTargetName(subject, cause), cause);
    },
  });
  const pays = subject.pinned?.reduce === "symmetry" || hasManyClients(instance);
  return {
    target: subject.name,
    instance,
    properties,
    ...(skip.length > 0 && { skipped: [...new Set(skip)] }),
    reductions: reductionsOf(reducers),
    isChosen,
    choose: isPlainFirst ? choose : undefined,
    isPlainFirst,
    ...reducers,
    canReduce: (options.mayReduce ?? false) && pays,
  };
}

const unendedSearchText = (goal: string): string => `the search for ${goal} did not end`;

/**
 * Whether `--reduce all` may race a search without reductions against the reduced one. Programs and libraries, which have an `account`,
 * do not race, since their reductions are quick to prepare. Nor does a model that declares dead values, since only a reduced search
 * checks those declarations.
 */
const mayRacePlainSearch = ({ account, dead }: Instance, options: ModelPlanningOptions): boolean =>
  options.mayStayPlain === true &&
  !options.hasCheckpoints &&
  !options.hasMachines &&
  account === undefined &&
  dead === undefined;

function planProof(
  { name: target, pinned }: Subject,
  instance: Instance,
  options: ModelPlanningOptions,
): Omit<RunPlan, "repeat"> {
  const theorem = theoremOfInstance(instance);
  const reason = theorem && unprovableReason(theorem.compiled);
  if (reason !== undefined) throw new NothingToProve(`${target} cannot be proved: ${reason}`);
  const scope = theorem
    ? proofScopeOfProgram(theorem, instance, options.bounds)
    : {
        ...proofScopeOfModel(instance, chosenProperties(instance, options.properties), options.bounds),
        ...(options.proving?.assumeInRange && { assumeInRange: true }),
      };
  const properties = chosenProperties(instance, [...scope.properties, ...(theorem ? [] : scope.conjuncts)]);
  const unsuitable = options.properties.find((name) => scope.uncovered.includes(name));
  if (unsuitable !== undefined || scope.properties.length + scope.conjuncts.length === 0) {
    const wrong =
      unsuitable === undefined ? `${target} has nothing to prove` : `${unsuitable} cannot be proved`;
    const isImplied = instance.properties.some(
      ([name, one]) => name === unsuitable && isCompanionProperty(one),
    );
    const message = isImplied
      ? `${wrong} alone: prove the refinement, from which it follows`
      : `${wrong}: a proof covers always, step and refines, and the conjuncts of an invariant`;
    throw new UsageError(message, { cause: new RangeError(message) });
  }
  try {
    const proof = {
      scope,
      overridden: Object.keys({ ...pinned?.faults, ...options.faults }),
      solver: findSolver(options.proving?.solver),
      ...(options.proving?.infer && { inference: { seed: options.proving.seed ?? INFERENCE_SEED } }),
    };
    return {
      target,
      instance,
      properties,
      reductions: [],
      ...EMPTY_REDUCTION_SETUP,
      canReduce: false,
      proof,
    };
  } catch (cause) {
    throw cause instanceof NoSolver ? new UsageError(cause.message, { cause }) : cause;
  }
}

/** Builds a model at the given bounds and faults, and at the pinned ones otherwise.  @throws UsageError */
export function buildInstance(
  subject: Subject,
  { bounds, faults }: Pick<ModelPlanningOptions, "bounds" | "faults">,
  guard: TimeoutGuard,
): Instance {
  const { name, model, pinned } = subject;
  try {
    const given = { ...pinned?.bounds, ...bounds };
    model.prepare?.(resolveBounds(model, given));
    return guard({ lack: "its system was not built", isLong: false }, () =>
      instantiate(model, given, { ...pinned?.faults, ...faults }),
    );
  } catch (cause) {
    throwIfDiskFull(cause);
    // A host's error may quote a compiler, so it becomes a `ProgramError`, whose line breaks are kept.
    if (cause instanceof HostError) {
      const message = cause.message.startsWith(`${name}: `) ? cause.message : `${name}: ${cause.message}`;
      throw new ProgramError(message, { cause });
    }
    const message =
      cause instanceof BoundsError
        ? messageWithTargetName(subject, cause)
        : `${userCodeLocation(cause) ?? name}: ${thrownText(cause)}`;
    throw new UsageError(message, { cause });
  }
}

/** An error's message, with the name that the user typed in place of the model's own. */
function messageWithTargetName({ name, model }: Subject, { message }: Error): string {
  return message.startsWith(model.name) ? name + message.slice(model.name.length) : message;
}

/** From this many interchangeable clients on, symmetry saves more than it costs. */
const MANY_CLIENTS = 3;

/** Whether the model declares its clients interchangeable, as programs do, and has many. */
function hasManyClients({ model, bounds }: Instance): boolean {
  return (bounds.clients ?? 0) >= MANY_CLIENTS && "asymmetry" in model && model.asymmetry === undefined;
}
