/** Builds a model whose nodes are black boxes: foreign code that a host runs. */

import { blackBoxes } from "../model/black-box.ts";
import { isOff } from "../model/chosen-bounds.ts";
import { foreignFiles, noteForeignCode } from "../model/foreign-code.ts";
import {
  type Account,
  BoundsError,
  type Model,
  type System,
  system,
  type Vocabulary,
  vocabulary,
} from "../model/model.ts";
import { packedSteps } from "../model/packed-steps.ts";
import { isOfProgress, type Property } from "../model/property.ts";
import { majorityOf } from "../refine/members.ts";
import type { Observation } from "../refine/observation.ts";
import { drawObserved, observerProperties, observerType, unlessObjected } from "../refine/observer-parts.ts";
import { entry } from "../schema/plain/entry.ts";
import { asJson } from "../schema/plain/json.ts";
import { InboxType } from "../schema/types/inbox.ts";
import type { InternedType } from "../schema/types/interned.ts";
import { checkedRun } from "./calls/checked-run.ts";
import { UnreadFields } from "./calls/unread-fields.ts";
import { type Delivery, deliveryType, type Local, LocalType, MAX_VALUES } from "./calls/values.ts";
import { ANY_FIELD, fieldsReadBy } from "./fields-read.ts";
import { misprintedIn } from "./hosts/exact-json.ts";
import { DUMP_IS_WHOLE, type Host } from "./hosts/host.ts";
import {
  atBounds,
  boundsOf,
  checkOptions,
  namedBy,
  queuesOf,
  restrictionsOf,
  scriptOf,
} from "./node-bounds.ts";
import type { NodeOptions } from "./node-options.ts";
import { recoveryAssumption } from "./recovery/plan.ts";
import { RecoveryTest } from "./recovery/recovery-test.ts";
import { planOf } from "./recovery-option.ts";
import { RunningNodes } from "./running-nodes.ts";
import { isRestricted, type World } from "./steps/cluster.ts";
import { deviationsRemark, requireFreeNames } from "./steps/deviations.ts";
import { NEVER_PREPARED, requireRoomFor, type Script, scriptRemark } from "./steps/preparation.ts";
import { areLinearizable, requestsType } from "./steps/requests.ts";
import { ScheduleType } from "./steps/schedule.ts";
import type { Draft } from "./steps/state.ts";
import { blindSpots } from "./verify/blind-spots.ts";
import { unobservedFields } from "./verify/unobserved-fields.ts";
import { whyRequestsAreUnseen } from "./verify/unseen-requests.ts";

type Properties = { readonly [name: string]: Property<Draft> };
type Bounds = { readonly [name: string]: number };

/**
 * A model of a cluster that runs a library behind a harness. Its actions are `receive`, `request` and the timers, and its faults
 * are `crash`, `duplicate`, `lose` and `resend`.
 * @throws TypeError for an option that is unknown or of the wrong kind
 */
export function nodeModel<Observed extends Observation = Observation>(given: NodeOptions<Observed>): Model {
  const options = given as unknown as NodeOptions;
  checkOptions(options);
  const { name, about, theorem, expected, host } = options;
  const restrictions = restrictionsOf(options);
  const hosts = new Map<string, Host>();
  const hostAt = (bounds: Bounds): Host =>
    typeof host === "function" ? entry(hosts, JSON.stringify(bounds), () => host(bounds)) : host;
  return {
    name,
    about,
    ...(theorem && { theorem }),
    ...(expected && { expected }),
    bounds: boundsOf(options),
    ...(typeof host !== "function" && { prepare: () => void host.prepare?.() }),
    system(all, budgets = {}) {
      const bounds = Object.fromEntries(Object.entries(all).filter(([name]) => !(name in restrictions)));
      const restriction = (name: string): number => (name in restrictions ? (all[name] ?? 0) : 0);
      const script = restriction("prepared") === 1 ? scriptOf(options) : [];
      const inputs = restriction("inputs");
      requireRoomFor(name, script, bounds, inputs);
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
  readonly script: Script;
}

function nodeSystem(options: NodeOptions, host: Host, run: RunBounds): System<Draft> {
  const { bounds, budgets, deviations } = run;
  const prepared = host.prepare?.();
  const [locals, inputs] = [new LocalType(), deliveryType()];
  const settings = asJson(namedBy(options, "settings", bounds) ?? {}, "settings");
  // A harness that cannot even start a node is the user's mistake, and no step is to blame.
  const started = checkedRun(
    host,
    [{ kind: "start", node: 0, nodes: bounds.nodes!, stored: {}, settings }],
    bounds.nodes!,
  );
  const words = vocabulary as Vocabulary<Draft>;
  const own = namedBy(options, "properties", words as never, bounds) as Properties | undefined;
  const plan = planOf(options, bounds);
  const recovery = plan && new RecoveryTest(() => nodes.calls, plan);
  const builtIn = builtInProperties(options, { words, bounds, recovery });
  const properties = { ...builtIn, ...own };
  const replaced = Object.keys(own ?? {}).filter((name) => name in builtIn);
  const kept = Object.keys(builtIn).filter((name) => !replaced.includes(name));
  const read = fieldsReadBy(own ?? {});
  const world = worldOf(options, { ...run, properties, read }, inputs);
  if (deviations > 0) requireFreeNames(options.name, world);
  // A step that is left out would look as if it were not enabled.
  if (isRestricted(world) && isAboutProgress(properties))
    throw new BoundsError(
      `${options.name}: properties of progress and of the end need all runs: leave out deviations, inputs and prepared`,
    );
  const canSendsFail = world.hasFailingSends && bounds.sendFailed! > 0;
  if (canSendsFail && Object.values(properties).some((one) => one?.kind === "atEnd"))
    throw new BoundsError(
      `${options.name}: atEnd would miss the runs that end although a send can still fail: use \`stable\`, or sendFailed=0`,
    );
  const comparesEntries = COMPARING_ENTRIES.some((name) => name in properties);
  const unread = comparesEntries ? new UnreadFields(world.requests.flat()) : undefined;
  const nodes: RunningNodes = new RunningNodes(
    { host, count: bounds.nodes!, settings, queues: world.queues, locals, inputs, unread },
    world,
    own && ((before, after) => satisfiedBy(own, before, after)),
  );
  const { fields, actions } = nodes;
  // A fault that neither the harness nor the run names would only lengthen every report.
  const faults = Object.entries(actions.faults)
    .filter(([name]) => name === "crash" || name in budgets)
    .map(([name, fault]) => [name, { ...fault, budget: budgets[name] ?? 0 }]);
  const lacksDump = "digest" in started && started.digest === undefined;
  const seesSteps = Object.values(own ?? {}).some((one) => one?.kind === "step" || one?.kind === "refines");
  const assumptions = [
    ...(prepared?.assumptions ?? []),
    ...(host.isDeterministic ? [] : [SAME_TWICE]),
    OBSERVED_BETWEEN_CALLS,
    ...OF_NETWORK[world.network],
    ...(world.canCrash ? [STORES_LAST] : []),
    ...(seesSteps ? [STEPS_AS_TAKEN] : []),
    ...(world.queues.length > 0 ? [JOBS_IN_ORDER] : []),
    ...(canSendsFail ? [LATEST_SEND_FAILS] : []),
    ...(plan && "recovers" in builtIn ? [recoveryAssumption(plan)] : []),
    ...(world.requests.length > 0 ? [REQUESTS_IN_ORDER] : []),
    ...(isAboutProgress(properties) ? [ALL_GOES_ON] : []),
    ...(isAboutProgress(properties) && world.canCrash ? [SHOWN_BEFORE_CRASH] : []),
    ...(isAboutProgress(properties) && world.network === "messages" ? [REPEATED_FOR_EVER] : []),
    ...misprintedIn([settings, world.requests]).map(
      (digits) => `a number in the settings or requests may be read as ${digits}`,
    ),
    ...quorumAssumptions(world, bounds.nodes!),
    ...(read.has(ANY_FIELD) || read.has("nodes") ? [NODES_AS_SHOWN] : []),
    ...(world.isEveryRequestSeen && world.requests.length > 0 ? [FIRST_RESULTS] : []),
    ...(read.has(ANY_FIELD) && !world.isEveryMessageDue ? [NETWORK_UNREAD] : []),
    ...(read.has(ANY_FIELD) && !world.isEveryStepCounted ? [COUNTS_UNREAD] : []),
  ];
  const off = Object.entries(boundsOf(options)).flatMap(([name, bound]) =>
    name in bounds && isOff(bound, bounds[name]!) ? name : [],
  );
  const made = system(fields, () => ({
    init: actions.init,
    actions: actions.actions,
    faults: Object.fromEntries(faults),
    properties,
    objects: drawObserved,
    // Bodies depend on the state alone if the harness does. `verify` tests that.
    isPure: true,
    warnings: lacksDump ? [NO_DUMP] : [],
    account: () =>
      accountOf(nodes, world, { assumptions, replaced, kept, off, hasOwnProperties: read.size > 0 }),
  })) as System<Draft>;
  if (prepared !== undefined) noteForeignCode(fields.nodes, prepared.digest);
  for (const file of prepared?.files ?? []) foreignFiles.add(file);
  packedSteps.set(made, (instance) => nodes.packedSteps(instance));
  blackBoxes.set(made, nodes);
  return made;
}

const NO_DUMP =
  "a node has no dump, so it is known by its inputs so far: that is exact, but makes many more states";
const SYMMETRIC =
  "the nodes differ only in their numbers, and no code, request or property names one, breaks a tie by their order or computes with them other than to go round the ring, so the first timer may as well fire at n1";
const SAME_TWICE =
  "a node does the same whenever it gets the same inputs: no order of a hash map, clock, random number or thread has a say";
const REQUESTS_IN_ORDER =
  "a node takes each request once, except by the fault resend, and before the next one is made: none is overtaken or lost, not even by a crash before its first effect";
const ALL_GOES_ON =
  "for properties of progress and of the end, every message arrives, even across a crash, except by the fault lose; crashed nodes restart, jobs finish, and timers fire and requests come while their bounds last";
const SHOWN_BEFORE_CRASH =
  "for these properties, a call counts as finished and observed once its last effect has happened, and storing the same value again is no effect";
const REPEATED_FOR_EVER =
  "for these properties, the network repeats every message for ever, so a node that fails to send one again goes unnoticed: the network `bags` would show that";
const NODES_AS_SHOWN =
  "the model's own properties expect observations as traces show them: keys are sorted, members are sorted and listed once, a log entry has only term and value, and a node may crash and restart in one step, or be down in between, without fields";
const STEPS_AS_TAKEN =
  "the model's own properties of steps accept an input that changes nothing, and a crash within a call if they accept the call and then the crash";
const FIRST_RESULTS =
  "the model's own properties need only the first two different results of a request, with sorted keys: an answer that comes twice is listed once";
const NETWORK_UNREAD =
  "the model's own properties do not look into the network, which lacks ignored messages";
const COUNTS_UNREAD =
  "the model's own properties read neither `used` nor `spent`, which lack the timers and faults that change nothing";
const OBSERVED_BETWEEN_CALLS =
  "observing a node does not change it, and no leadership, commit or other observed value comes and goes within one call";
const LACKS_NOTHING = "the fields that observations lack, at times or always, would violate no property";
const STORES_LAST =
  "each store is atomic, and durable at once, and a node needs neither the order of its keys nor to tell a stored null from a missing key";
const JOBS_IN_ORDER =
  "the jobs and writes of one queue finish in the order in which they began, none finishes during a call, and none outlasts a crash";
const LATEST_SEND_FAILS =
  "a node hears only that its latest send to a peer has failed, among those that can fail, and never that an earlier one has";
const OF_NETWORK = {
  bags: ["the network repeats no message, except by the fault duplicate"],
  channels: [
    "messages keep their order, and none is repeated or lost, even in a crash, except by the faults duplicate and lose; a copy comes right behind its original",
  ],
  messages: [],
};
const COMPARING_ENTRIES = ["agreement", "log-match", "committed-on-quorum", "refines-ado"];

/** @throws TypeError unless the quorum is a number */
function quorumAssumptions({ quorum }: World, nodes: number): string[] {
  const size = quorum(nodes);
  if (!Number.isFinite(size))
    throw new TypeError(`quorum(${nodes}) is ${size}, and must say how many of these nodes are a quorum`);
  return size < majorityOf(nodes)
    ? [`it is enough that ${size} of ${nodes} nodes hold a committed entry`]
    : [];
}

const inputsRemark = (most: number): string =>
  `only runs with at most ${most} of all timers, requests and failed sends together`;

/** What is known before the search: the assumptions of the host, and the built-in properties whose names the model has taken. */
interface Given {
  readonly assumptions: readonly string[];
  readonly replaced: readonly string[];
  /** The other built-in properties. */
  readonly kept: readonly string[];
  /** The optional bounds that are 0. */
  readonly off: readonly string[];
  readonly hasOwnProperties: boolean;
}

function accountOf(nodes: RunningNodes, world: World, given: Given): Account {
  const { assumptions, replaced, kept, off, hasOwnProperties } = given;
  const { calls } = nodes;
  const { asymmetry } = calls;
  const { unread, host } = calls.nodes;
  const names = [...(unread?.names ?? [])].sort().join(", ");
  const unseen = unread && world.requests.length > 0 ? whyRequestsAreUnseen(calls) : undefined;
  const lost = [...calls.lost].sort().join(", ");
  const unobserved = unobservedFields(calls, kept).join(", ");
  const assumed = [
    ...assumptions.filter((one) => calls.hasDump || one !== DUMP_IS_WHOLE),
    ...(lost === "" ? [] : [`what JSON leaves out of effects and observations does not matter: ${lost}`]),
    ...(unobserved === "" ? [] : [`${LACKS_NOTHING}: ${unobserved}`]),
    ...blindSpots(calls, { ...world, hasOwnProperties }),
    ...(names === "" ? [] : [`log entries with the same term and value are equal, whatever their ${names}`]),
    ...(world.isSymmetric && asymmetry === undefined ? [SYMMETRIC] : []),
  ];
  return {
    vacuous: [
      ...(world.script.length > 0 && !calls.isPrepared ? [NEVER_PREPARED] : []),
      ...(unseen === undefined ? [] : [unseen]),
      ...calls.timerNames.unmatched(),
    ],
    remarks: [
      ...(world.deviations === 0
        ? []
        : [deviationsRemark(world.deviations, world.isSymmetric && !asymmetry)]),
      ...(world.inputs === 0 ? [] : [inputsRemark(world.inputs)]),
      ...(world.script.length === 0 ? [] : [scriptRemark(world.script)]),
      ...nodes.failureRemarks(),
      ...replaced.map(
        (name) => `the built-in property ${name} is not checked: rename the model's own to have both`,
      ),
      ...(asymmetry === undefined ? [] : [`searched without \`symmetric\`, which seems false: ${asymmetry}`]),
      ...(off.length === 0 ? [] : [`off, unless --bound raises them: ${off.join(", ")}`]),
      ...(host.omissions?.length ? [`omitted from the dump: ${host.omissions.join(", ")}`] : []),
      ...assumed.map((assumption) => `assumed: ${assumption}`),
    ],
  };
}

/** The tests of these properties that a step between some local states passes. It is made up, so a test may well throw. */
function satisfiedBy(properties: Properties, before: readonly Local[], after: readonly Local[]): string[] {
  const [was, now] = [before, after].map((seen) => ({
    nodes: { get: (node: number) => seen[node], values: () => seen },
    requests: [],
  }));
  const passes = (test: unknown, property: Property<Draft>): boolean => {
    try {
      return typeof test === "function" && test(was, property.kind === "always" ? 0 : now) === true;
    } catch {
      return false;
    }
  };
  return Object.entries(properties).flatMap(([name, property]) =>
    Object.values(property ?? {}).flatMap((test) => (passes(test, property) ? name : [])),
  );
}

const isAboutProgress = (properties: Properties): boolean =>
  Object.values(properties).some((one) => one && isOfProgress(one));

function worldOf(
  options: NodeOptions,
  run: RunBounds & {
    readonly properties: Properties;
    /** The fields of a state that the model's own properties read. */
    readonly read: ReadonlySet<string>;
  },
  inputs: InternedType<Delivery>,
): World {
  const { bounds, deviations, script, properties, read } = run;
  const { network = "bags", timers = {}, requests = (id) => [`r${id}`] } = options;
  const hasFailingSends = options.sendFailed !== undefined;
  const names = [...Object.keys(timers), ...(hasFailingSends ? ["sendFailed"] : []), "request"];
  const budgets = names.map((name) => [name, bounds[name] ?? 0] as const);
  const isEveryStepCounted = read.has("used") || read.has("spent");
  return {
    network,
    queues: queuesOf(options, bounds),
    hasFailingSends,
    budgets: budgets.filter(([, most]) => most > 0),
    requests: Array.from({ length: bounds.request ?? 0 }, (_, i) => {
      const choices = asJson(requests(i + 1, bounds), `requests(${i + 1})`);
      if (!Array.isArray(choices))
        throw new TypeError("requests must return a list of what a client may ask");
      return choices;
    }),
    canCrash: (run.budgets.crash ?? 0) > 0,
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
    // A script sets the nodes apart. To a property of progress, a timer that is left out would look as if it could not fire.
    isSymmetric:
      script.length === 0 && !isAboutProgress(properties) && atBounds(options.symmetric, bounds) === true,
    types: {
      inbox: new InboxType(inputs, { capacity: MAX_VALUES, isSet: network === "messages" }),
      ado: observerType(MAX_VALUES),
      requests: requestsType(),
      ...(deviations > 0 && { schedule: new ScheduleType(inputs) }),
    },
  };
}

function builtInProperties(
  options: NodeOptions,
  run: {
    readonly words: Vocabulary<Draft>;
    readonly bounds: Bounds;
    readonly recovery: RecoveryTest | undefined;
  },
): Properties {
  const { words, bounds, recovery } = run;
  const { object, without = [] } = options;
  const hasRequests = (bounds.request ?? 0) > 0;
  const builtIn = {
    "no-trap": unlessObjected(words, "no-trap"),
    "term-grows": unlessObjected(words, "term-grows"),
    ...observerProperties(words, hasRequests),
    ...(object &&
      hasRequests && {
        linearizable: words.always((s) => areLinearizable(s.requests, object)),
        answered: words.sometimes((s) => s.requests.some(({ results }) => results.length > 0)),
      }),
    ...(recovery && { recovers: words.always((s) => recovery.answerFor(s)) }),
  };
  const kept = Object.entries(builtIn).filter(([name]) => !(without as readonly string[]).includes(name));
  return Object.fromEntries(kept);
}
