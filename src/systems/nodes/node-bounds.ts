/** Validates the options of `nodeModel`, which may not have been type-checked, and derives the model's bounds from them. */

import { types } from "node:util";
import { didYouMean } from "../../base/suggestion.ts";
import { type Bound, BoundsError } from "../../modelling/model/model.ts";
import { noSuchFieldError, showValue } from "../../modelling/schema/drafts/errors.ts";
import { builtInSpecifications } from "../../specifications/history/objects/specifications.ts";
import type { SequentialObject } from "../../specifications/history/operations/sequential-object.ts";
import { optionValueAtBounds } from "./at-bounds.ts";
import { MARKED_POINT_FAULT_KINDS, type PointFault, RESUME_JOB_QUEUE_NAME } from "./hosts/host.ts";
import { BUILT_IN_PROPERTIES, type Budget, type NodeOptions } from "./node-options.ts";
import type { StartupScript } from "./steps/preparation.ts";

const OPTIONS: readonly (keyof NodeOptions)[] = [
  ...(["name", "about", "theorem", "expected", "host", "nodes", "timers", "request", "requests"] as const),
  ...([
    "queues",
    "sendFailed",
    "recovery",
    "object",
    "network",
    "faults",
    "bounds",
    "settings",
    "script",
    "symmetric",
    "quorum",
    "reaccepts",
    "properties",
    "without",
  ] as const),
];
const FUNCTIONS = {
  requests: '(id) => [["write", id]]; the number of requests is `request`',
  settings: "(bounds) => ({ size: bounds.size })",
  quorum: "(nodes) => nodes",
  properties: "({ always }) => ({ name: always((s) => …) })",
};
const FAULTS = ["crash", "duplicate", "lose", "resend"];
const NETWORKS = ["bags", "messages", "channels"];
/** The names of the other actions, faults and bounds. */
const TAKEN = ["receive", "request", "restart", "nodes", ...FAULTS];

const OFF = { default: 0, isOptional: true };

const NAME = /^[a-z]\w*$/i;
const MAX_NODES = 16;
const MAX_TIMERS = 16;
const MAX_BUDGET = 255;

/** @throws TypeError */
export function checkNodeOptions(options: NodeOptions): void {
  const { name, host, faults = {}, network = "bags", without = [] } = options;
  const refuse = (what: string): never => {
    throw new TypeError(`${name}: ${what}`);
  };
  const requireAmong = (given: readonly string[], what: string, known: readonly string[]): void => {
    const stray = given.find((one) => !known.includes(one));
    if (stray !== undefined) throw noSuchFieldError(name, stray, what, known);
  };
  requireAmong(Object.keys(options), "the options of nodeModel", OPTIONS);
  if (typeof faults !== "object") refuse("faults must be an object with their budgets, as in { crash: 1 }");
  requireAmong(Object.keys(faults), "faults", [...FAULTS, ...MARKED_POINT_FAULT_KINDS]);
  requireAmong(without, "the built-in properties", BUILT_IN_PROPERTIES);
  if (typeof host !== "function" && typeof host?.run !== "function")
    refuse("it needs a host: javascript(…), webassembly(…) or program(…)");
  for (const [option, example] of Object.entries(FUNCTIONS))
    if (typeof (options[option as keyof NodeOptions] ?? (() => {})) !== "function")
      refuse(`${option} must be a function, as in ${example}`);
  if (
    options.request === undefined &&
    options.recovery === undefined &&
    (options.requests ?? options.object) !== undefined
  )
    refuse("no client makes a request: say how many with `request: 1`");
  if (!NETWORKS.includes(network))
    refuse(`network is ${showValue(network)}: write one of ${NETWORKS.join(", ")}`);
  if (network === "messages" && (faults.duplicate || faults.lose))
    refuse(
      "the network `messages` keeps every message for good, so any may come twice or late: leave out duplicate and lose",
    );
  sequentialObjectOf(options);
  checkTimers(options, refuse);
  checkScript(options, refuse);
  for (const [bound, { default: value, min, max }] of Object.entries(nodeBoundsOf(options)))
    if (!Number.isInteger(value) || value < min || value > max)
      refuse(`${bound} is ${showValue(value)}: write a whole number in ${min}..${max}`);
}

/** The object that the nodes implement, if any.  @throws TypeError if it is neither an object nor the name of one */
export function sequentialObjectOf({
  name,
  object,
}: Pick<NodeOptions, "name" | "object">): SequentialObject<unknown> | undefined {
  if (!object) return undefined;
  if (typeof object === "object" && typeof object.apply === "function") return object;
  const named = builtInSpecifications.find((one) => one.name === object);
  if (named !== undefined) return named.object;
  const names = builtInSpecifications.map((one) => one.name);
  const choice = `write one of ${names.join(", ")}, or { initial, apply, key }`;
  throw new TypeError(
    typeof object === "string"
      ? `${name}: no ready-made object is called ${showValue(object)}; ${didYouMean(object, names) ?? choice}`
      : `${name}: object is no sequential object; ${choice}`,
  );
}

type Refuse = (what: string) => never;

function checkTimers({ timers = {}, bounds = {}, sendFailed }: NodeOptions, refuse: Refuse): void {
  const form = Array.isArray(timers) ? "list" : typeof timers;
  if (form !== "object") refuse(`timers is a ${form}: give each timer its budget, as in { election: 2 }`);
  if (Object.keys(timers).length > MAX_TIMERS) refuse(`it has more than ${MAX_TIMERS} timers`);
  for (const timer of Object.keys(timers)) {
    if (!NAME.test(timer)) refuse(`the timer ${showValue(timer)} needs a name of letters, digits and _`);
    if (TAKEN.includes(timer) || timer in bounds || (timer === "sendFailed" && sendFailed !== undefined))
      refuse(`the name of the timer ${timer} is taken: rename it`);
  }
}

function checkScript(options: NodeOptions, refuse: Refuse): void {
  const isLine = (line: StartupScript[number]): boolean =>
    Array.isArray(line) &&
    [...Object.keys(options.timers ?? {}), "request"].includes(line[0]) &&
    Number.isInteger(line[1]) &&
    line[1] >= 0;
  if (!Array.isArray(startupScriptOf(options)) || !startupScriptOf(options).every(isLine))
    refuse('script must list timers or "request", each with a node, as in [["election", 0]]');
}

/** The bounds that leave out runs, so that a search reaches deeper states. No node sees them. */
const RESTRICTIONS = {
  deviations: {
    ...OFF,
    isRestriction: true,
    min: 0,
    max: 8,
    about:
      "how often a run departs from delivering in order, with inputs when all is quiet; 0 for any number",
  },
  inputs: {
    ...OFF,
    isRestriction: true,
    min: 0,
    max: MAX_BUDGET,
    about: "how many timers, requests and failed sends a run has in all; 0 for any number",
  },
  prepared: {
    ...OFF,
    isRestriction: true,
    min: 0,
    max: 1,
    about: "1 if all runs begin with the script, such as an election of n1",
  },
};

/** Those of a model. A harness may have a timer or a bound of the same name, or nothing to put into a script. */
export function searchRestrictionBounds(options: NodeOptions): { [name: string]: Bound } {
  const taken = {
    ...options.timers,
    ...options.bounds,
    ...(startupScriptOf(options).length === 0 && { prepared: 0 }),
  };
  return Object.fromEntries(Object.entries(RESTRICTIONS).filter(([name]) => !(name in taken)));
}

export const startupScriptOf = ({ script, timers = {} }: NodeOptions): StartupScript =>
  script ??
  Object.keys(timers)
    .slice(0, 1)
    .map((timer) => [timer, 0]);

export function nodeBoundsOf(options: NodeOptions): { [name: string]: Bound } {
  const { nodes = 3, timers = {}, request, sendFailed, bounds } = options;
  const boundOf = (budget: Budget, rest: Omit<Bound, "default">): Bound => {
    const given = typeof budget === "object" ? budget : budget === "off" ? OFF : { default: budget };
    const { min = rest.min } = given as Partial<Bound>;
    if (!Number.isInteger(min) || min < rest.min)
      throw new TypeError(`${options.name}: min is ${showValue(min)}: write a whole number from ${rest.min}`);
    return { ...given, ...rest, min };
  };
  const budgetOf = (budget: Budget, about: string): Bound =>
    boundOf(budget, { min: 0, max: MAX_BUDGET, about, runsOut: true });
  const ofTimers = Object.entries(timers).map(([name, budget]) => [
    name,
    budgetOf(budget, `how often the timer ${name} fires`),
  ]);
  return {
    nodes: boundOf(nodes, { min: 1, max: MAX_NODES, about: "nodes" }),
    ...Object.fromEntries(ofTimers),
    ...(request !== undefined && { request: budgetOf(request, "how many requests clients make") }),
    ...(sendFailed !== undefined && {
      sendFailed: budgetOf(sendFailed, "how often a send is reported as failed"),
    }),
    ...bounds,
    ...searchRestrictionBounds(options),
  };
}

/** @throws TypeError */
export function jobQueueNamesOf(options: NodeOptions, bounds: { readonly [name: string]: number }): string[] {
  const { name, timers = {} } = options;
  const queues = optionValueAtBounds(options.queues, bounds) ?? [];
  if (!Array.isArray(queues)) throw new TypeError(`${name}: queues must be a list of names, as in ["disk"]`);
  for (const queue of queues) {
    if (typeof queue !== "string" || !NAME.test(queue))
      throw new TypeError(`${name}: the queue ${showValue(queue)} needs a name of letters, digits and _`);
    if ([...TAKEN, "sendFailed", ...Object.keys(timers)].includes(queue))
      throw new TypeError(`${name}: the name of the queue ${queue} is taken: rename it`);
  }
  return [...new Set(queues)];
}

/**
 * The faults at points whose budget is above 0. A harness that never names these faults may use their names for its own actions.
 * @throws BoundsError if it does both
 */
export function enabledMarkedPointFaults(
  options: NodeOptions,
  run: { readonly [part in "bounds" | "budgets"]: { readonly [name: string]: number } },
): PointFault[] {
  const own = [...Object.keys(options.timers ?? {}), ...jobQueueNamesOf(options, run.bounds)];
  const named = MARKED_POINT_FAULT_KINDS.filter((fault) => fault in run.budgets);
  for (const fault of named) {
    const taken = own.find((name) => name === fault || (fault === "pause" && name === RESUME_JOB_QUEUE_NAME));
    if (taken !== undefined)
      throw new BoundsError(
        `${options.name}: the fault ${fault} has an action ${taken}: rename the harness's`,
      );
  }
  return named.filter((fault) => run.budgets[fault]! > 0);
}

/** The source of a function whose body is a block that is not empty, and has no `return`. */
const RETURNS_NOTHING = /^(?!.*\breturn\b)[^=]*(?:=>|\))\s*\{\s*[^\s}]/s;

/**
 * Calls an option that returns things by name, if it is given.
 * @throws TypeError for a result that would count as empty, such as that of `() => { size: 2 }` or of an async function
 */
export function evaluateRecordOption<Option extends "settings" | "properties">(
  options: NodeOptions,
  option: Option,
  ...given: Parameters<Required<NodeOptions>[Option]>
): ReturnType<Required<NodeOptions>[Option]> | undefined {
  const make = options[option];
  if (!make) return undefined;
  const made = Reflect.apply(make, options, given);
  const isForgotten = made === undefined && RETURNS_NOTHING.test(String(make));
  if (!(isForgotten || types.isPromise(made) || types.isMap(made))) return made;
  throw new TypeError(
    `${options.name}: ${option} must return a plain object at once, as in ${FUNCTIONS[option]}`,
  );
}
