/**
 * Builds a model whose nodes are black boxes: foreign code that a host runs. `nodeModel` checks the options once. For each choice of
 * bounds, `nodeSystem` then collects the properties, derives the rules of the cluster from them, and takes its fields and actions from
 * a `BlackBoxClusterRuntime`.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { blackBoxesOfFields } from "../../modelling/model/black-box.ts";
import { isOptionalBoundOff } from "../../modelling/model/chosen-bounds.ts";
import {
  attachForeignCodeDigest,
  attachForeignCodeRemarks,
  foreignCodeFiles,
  noteForeignCodeAssumptions,
} from "../../modelling/model/foreign-code.ts";
import { setGeneratedSystemHooks } from "../../modelling/model/generated-parts.ts";
import { BoundsError, type Model, type System, type Vocabulary } from "../../modelling/model/model.ts";
import { dependsOnEnabledness, markInvariantCostly, type Property } from "../../modelling/model/property.ts";
import { setViolationExplainer } from "../../modelling/model/violation.ts";
import { modelBuilderFunctions, system } from "../../modelling/model/vocabulary.ts";
import { toPlainJsonValue } from "../../modelling/schema/plain/json.ts";
import { positiveBudgets } from "../../modelling/schema/types/counters.ts";
import { InboxType } from "../../modelling/schema/types/inbox.ts";
import type { InternedType } from "../../modelling/schema/types/interned.ts";
import type { SequentialObject } from "../../specifications/history/operations/sequential-object.ts";
import { majorityOf } from "../../specifications/refine/members.ts";
import type { Observation } from "../../specifications/refine/observation.ts";
import {
  drawObserverRoundTree,
  observerInvariant,
  observerProperties,
  observerType,
} from "../../specifications/refine/observer-parts.ts";
import { clusterRunRemarksOf, type PreSearchFacts, requireQuorumSize } from "./account.ts";
import { optionValueAtBounds } from "./at-bounds.ts";
import { runHostAndValidate } from "./calls/checked-run.ts";
import { nodeStartInput } from "./calls/node-calls.ts";
import { UnreadEntryFieldTracker } from "./calls/unread-fields.ts";
import {
  type AddressedInput,
  addressedInputType,
  LocalStateType,
  MAX_INTERNED_VALUES,
} from "./calls/values.ts";
import { ANY_FIELD, fieldsReadBy } from "./fields-read.ts";
import { type Host, type PointFault, RESUME_JOB_QUEUE_NAME } from "./hosts/host.ts";
import {
  checkNodeOptions,
  enabledMarkedPointFaults,
  evaluateRecordOption,
  jobQueueNamesOf,
  nodeBoundsOf,
  searchRestrictionBounds,
  sequentialObjectOf,
  startupScriptOf,
} from "./node-bounds.ts";
import type { NodeOptions } from "./node-options.ts";
import { ClusterRecoveryChecker } from "./recovery/recovery-test.ts";
import { recoveryCheckSettingsOf } from "./recovery-option.ts";
import { BlackBoxClusterRuntime } from "./running-nodes.ts";
import { type ClusterEnvironment, hasSearchRestrictions } from "./steps/cluster-rules.ts";
import { refuseDeviationNameClash } from "./steps/deviations.ts";
import { requireBoundsFitScript, type StartupScript } from "./steps/preparation.ts";
import { areLinearizable, clientRequestsType, explainNonLinearizability } from "./steps/requests.ts";
import { DeliveryScheduleType } from "./steps/schedule.ts";
import type { ClusterDraft } from "./steps/state.ts";
import { type ClusterProperties, propertiesPassedBySyntheticStep } from "./verify/own-properties.ts";
import { assumptionsOfRun, UnwrappedNodeSystem } from "./wrappers.ts";

type Bounds = { readonly [name: string]: number };

/**
 * A model of a cluster that runs a library behind a harness. Its actions are `receive`, `request` and the timers, and its faults
 * are `crash`, `duplicate`, `lose`, `resend`, `pause` and `fail`.
 * @throws TypeError for an option that is unknown or of the wrong kind
 */
export function nodeModel<Observed extends Observation = Observation>(given: NodeOptions<Observed>): Model {
  const options = given as unknown as NodeOptions;
  checkNodeOptions(options);
  const { name, about, theorem, expected, host } = options;
  const restrictions = searchRestrictionBounds(options);
  const hosts = new Map<string, Host>();
  const hostAt = (bounds: Bounds): Host =>
    typeof host === "function"
      ? getOrCreate(hosts, JSON.stringify(bounds), () => optionValueAtBounds(host, bounds))
      : host;
  const withoutRestrictions = (all: Bounds): Bounds =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !(name in restrictions)));
  /** The errors of the builds that failed in `prepare`, by bounds. `system` rethrows them, as it has too little time to build again. */
  const failures = new Map<string, unknown>();
  return {
    name,
    about,
    ...(theorem && { theorem }),
    ...(expected && { expected }),
    bounds: nodeBoundsOf(options),
    prepare(all) {
      if (typeof host !== "function") return void host.prepare?.();
      if (all === undefined) return;
      const bounds = withoutRestrictions(all);
      failures.clear();
      try {
        hostAt(bounds).prepare?.();
      } catch (error) {
        // The error waits for `system`, because a model that wraps this one may never ask for these bounds.
        failures.set(JSON.stringify(bounds), error);
      }
    },
    system(all, budgets = {}) {
      const bounds = withoutRestrictions(all);
      if (failures.has(JSON.stringify(bounds))) throw failures.get(JSON.stringify(bounds));
      const restriction = (name: string): number => (name in restrictions ? (all[name] ?? 0) : 0);
      const script = restriction("prepared") === 1 ? startupScriptOf(options) : [];
      const inputs = restriction("inputs");
      requireBoundsFitScript(name, script, bounds, inputs);
      const run = {
        bounds,
        budgets: { ...options.faults, ...budgets },
        deviations: restriction("deviations"),
        inputs,
        script,
      };
      return nodeSystem(options, hostAt(bounds), run);
    },
  };
}

/** The bounds of a run. Its `bounds` are those that the harness sees. */
interface RunBounds {
  readonly bounds: Bounds;
  readonly budgets: Bounds;
  readonly deviations: number;
  readonly inputs: number;
  readonly script: StartupScript;
}

function nodeSystem(options: NodeOptions, host: Host, run: RunBounds): System<ClusterDraft> {
  const { bounds, budgets, deviations } = run;
  const prepared = host.prepare?.();
  const locals = new LocalStateType();
  const inputs = addressedInputType();
  const settings = toPlainJsonValue(
    optionValueAtBounds((at) => evaluateRecordOption(options, "settings", at), bounds) ?? {},
    "settings",
  );
  const pointFaults = enabledMarkedPointFaults(options, run);
  const shared = { count: bounds.nodes!, settings, pointFaults };
  // Starting a node here reports a broken harness as the user's mistake. In the search, a step would get the blame.
  const started = runHostAndValidate(host, [nodeStartInput(shared, { node: 0, stored: {} })], shared.count);
  const words = modelBuilderFunctions as Vocabulary<ClusterDraft>;
  const own = optionValueAtBounds(
    (at) => evaluateRecordOption(options, "properties", words as never, at) as ClusterProperties | undefined,
    bounds,
  );
  const plan = recoveryCheckSettingsOf(options, bounds);
  const recovery = plan && new ClusterRecoveryChecker(() => nodes.calls, plan);
  const builtIn = builtInProperties(options, { words, bounds, recovery });
  const properties = { ...builtIn, ...own };
  const replaced = Object.keys(own ?? {}).filter((name) => name in builtIn);
  const kept = Object.keys(builtIn).filter((name) => !replaced.includes(name));
  const read = fieldsReadBy(own ?? {});
  const rules = clusterRulesOf(options, { ...run, properties, read, pointFaults }, inputs);
  if (deviations > 0) refuseDeviationNameClash(options.name, rules);
  // A restricted run leaves out steps, and a property of progress would mistake them for steps that are not enabled.
  if (hasSearchRestrictions(rules) && isAboutProgress(properties))
    throw new BoundsError(
      `${options.name}: properties of progress and of the end need all runs: leave out deviations, inputs and prepared`,
    );
  const canSendsFail = rules.hasFailingSends && bounds.sendFailed! > 0;
  if (canSendsFail && Object.values(properties).some((one) => one?.kind === "atEnd"))
    throw new BoundsError(
      `${options.name}: atEnd would miss the runs that end although a send can still fail: use \`stable\`, or sendFailed=0`,
    );
  const comparesEntries = COMPARING_ENTRIES.some((name) => name in properties);
  const unread = comparesEntries ? new UnreadEntryFieldTracker(rules.requests.flat()) : undefined;
  const setup = { ...shared, host, queues: rules.queues, locals, inputs, unread };
  const nodes: BlackBoxClusterRuntime = new BlackBoxClusterRuntime(
    setup,
    rules,
    own && ((before, after) => propertiesPassedBySyntheticStep(own, before, after)),
  );
  const { fields, actions } = nodes;
  // A fault that neither the harness nor the run names would only lengthen every report.
  const faults = Object.entries({ ...actions.faults, ...actions.pointFaults })
    .filter(([name]) => name === "crash" || name in budgets)
    .map(([name, fault]) => [name, { ...fault, budget: budgets[name] ?? 0 }]);
  const lacksDump = "digest" in started && started.digest === undefined;
  const off = Object.entries(nodeBoundsOf(options)).flatMap(([name, bound]) =>
    name in bounds && isOptionalBoundOff(bound, bounds[name]!) ? name : [],
  );
  const given: PreSearchFacts = {
    ofHost: prepared?.assumptions ?? [],
    canSendsFail,
    recovery: "recovers" in builtIn ? plan : undefined,
    hasUntoldBounds: options.settings === undefined && Object.keys(options.bounds ?? {}).length > 0,
    hasClients: "request" in bounds,
    own: own ?? {},
    read,
    replaced,
    kept,
    off,
  };
  requireQuorumSize(rules, setup.count);
  const clusterSystem = system(fields, () => ({
    init: actions.init,
    actions: actions.actions,
    faults: Object.fromEntries(faults),
    properties,
    objects: drawObserverRoundTree,
    // The actions are pure if the harness is deterministic, which `BlackBoxClusterRuntime.verify` tests after the search.
    isPure: true,
    warnings: lacksDump ? [NO_DUMP] : [],
    account: () => clusterRunRemarksOf(nodes, rules, given),
  })) as System<ClusterDraft>;
  if (prepared !== undefined) attachForeignCodeDigest(fields.nodes, prepared.digest);
  for (const file of prepared?.files ?? []) foreignCodeFiles.add(file);
  registerNodes(clusterSystem, nodes, rules, given);
  return clusterSystem;
}

/**
 * Records the nodes in the tables where the search and the verdict look for them. A *wrapper* is a model that builds its system from
 * this one. It keeps the field `nodes`, so what must outlast wrapping is recorded under that field.
 */
function registerNodes(
  clusterSystem: System<ClusterDraft>,
  nodes: BlackBoxClusterRuntime,
  rules: ClusterEnvironment,
  given: PreSearchFacts,
): void {
  const original = new UnwrappedNodeSystem(clusterSystem);
  const field = nodes.fields.nodes;
  // A wrapper's steps may read any part of the state.
  const accountWith = (added: ClusterProperties) =>
    clusterRunRemarksOf(nodes, rules, {
      ...given,
      own: { ...given.own, ...added },
      read: new Set([ANY_FIELD]),
    });
  noteForeignCodeAssumptions(field, (run) => assumptionsOfRun(rules, run));
  attachForeignCodeRemarks(field, (wrapper) => original.accountWithin(wrapper, accountWith));
  blackBoxesOfFields.set(field, nodes);
  setGeneratedSystemHooks(clusterSystem, {
    blackBox: nodes,
    summarize: (before, step) => ({ summary: nodes.summaryOf(before, step) }),
    faultNames: Object.keys(nodes.actions.faults),
    packedSteps(instance) {
      original.requireSameSteps();
      return nodes.packedSteps(instance);
    },
  });
}

const NO_DUMP =
  "a node has no dump, so it is known by its inputs so far: that is exact, but makes many more states";
const COMPARING_ENTRIES = ["agreement", "log-match", "committed-on-quorum", "refines-ado"];

const isAboutProgress = (properties: ClusterProperties): boolean =>
  Object.values(properties).some((one) => one && dependsOnEnabledness(one));

function clusterRulesOf(
  options: NodeOptions,
  run: RunBounds & {
    readonly properties: ClusterProperties;
    /** The fields of a state that the model's own properties read. */
    readonly read: ReadonlySet<string>;
    readonly pointFaults: readonly PointFault[];
  },
  inputs: InternedType<AddressedInput>,
): ClusterEnvironment {
  const { bounds, deviations, script, properties, read, pointFaults } = run;
  const { network = "bags", timers = {}, requests = (id) => [`r${id}`] } = options;
  const hasFailingSends = options.sendFailed !== undefined;
  const names = [...Object.keys(timers), ...(hasFailingSends ? ["sendFailed"] : []), "request"];
  const budgets = names.map((name) => [name, bounds[name] ?? 0] as const);
  const isEveryStepCounted = read.has("used") || read.has("spent");
  return {
    network,
    queues: [
      ...jobQueueNamesOf(options, bounds),
      ...(pointFaults.includes("pause") ? [RESUME_JOB_QUEUE_NAME] : []),
    ],
    hasFailingSends,
    budgets: positiveBudgets(budgets),
    allBudgets: budgets,
    requests: Array.from({ length: bounds.request ?? 0 }, (_, i) => {
      const choices = toPlainJsonValue(
        optionValueAtBounds((at) => requests(i + 1, at), bounds),
        `requests(${i + 1})`,
      );
      if (!Array.isArray(choices))
        throw new TypeError("requests must return a list of what a client may ask");
      return choices;
    }),
    canCrash: (run.budgets.crash ?? 0) > 0,
    pointFaults,
    copies: (run.budgets.duplicate ?? 0) + (run.budgets.resend ?? 0),
    deviations,
    inputs: run.inputs,
    script,
    isEveryMessageDue:
      deviations > 0 ||
      isAboutProgress(properties) ||
      network === "channels" ||
      read.has("network") ||
      isEveryStepCounted,
    isEveryRequestSeen: [...read].some((name) => name !== "nodes"),
    isEveryStepCounted,
    quorum: options.quorum ?? majorityOf,
    reaccepts: options.reaccepts === true,
    // A script names nodes, so they are not symmetric. A property of progress would take a timer left out by symmetry for disabled.
    // A fault at a point shows the order in which a node goes through its peers, and that order is not symmetric.
    isSymmetric:
      script.length === 0 &&
      pointFaults.length === 0 &&
      !isAboutProgress(properties) &&
      optionValueAtBounds(options.symmetric, bounds) === true,
    types: {
      inbox: new InboxType(inputs, { capacity: MAX_INTERNED_VALUES, isSet: network === "messages" }),
      ado: observerType(MAX_INTERNED_VALUES),
      requests: clientRequestsType(),
      ...(deviations > 0 && { schedule: new DeliveryScheduleType(inputs) }),
    },
  };
}

function builtInProperties(
  options: NodeOptions,
  run: {
    readonly words: Vocabulary<ClusterDraft>;
    readonly bounds: Bounds;
    readonly recovery: ClusterRecoveryChecker | undefined;
  },
): ClusterProperties {
  const { words, bounds, recovery } = run;
  const { without = [] } = options;
  const object = sequentialObjectOf(options);
  const hasRequests = (bounds.request ?? 0) > 0;
  const builtIn = {
    "no-trap": observerInvariant(words, "no-trap"),
    "term-grows": observerInvariant(words, "term-grows"),
    ...observerProperties(words, hasRequests),
    "commit-grows": observerInvariant(words, "commit-grows"),
    ...(object &&
      hasRequests && {
        linearizable: linearizable(words, object),
        answered: words.sometimes((s) => s.requests.some(({ results }) => results.length > 0)),
      }),
    ...(recovery && { recovers: markInvariantCostly(words.always((s) => recovery.answerFor(s))) }),
  };
  const kept = Object.entries(builtIn).filter(([name]) => !(without as readonly string[]).includes(name));
  return Object.fromEntries(kept);
}

function linearizable(
  { always }: Vocabulary<ClusterDraft>,
  object: SequentialObject<unknown>,
): Property<ClusterDraft> {
  const property = always((s) => areLinearizable(s.requests, object));
  setViolationExplainer(property, (_, { first, steps }) => {
    const states = [first, ...steps.map(({ after }) => after)] as Pick<ClusterDraft, "requests">[];
    return explainNonLinearizability(
      states.map(({ requests }) => requests),
      object,
    );
  });
  return property;
}
