/** Validates the declarations of a model at run time, because it may not have been type-checked. */

import {
  didYouMeanSuffix,
  rejectMisspeltOptions,
  rejectStringAsFlag,
  requireEntriesAsProperties,
} from "../../schema/arguments.ts";
import { rejectActionNameArgument, requireArity } from "../../schema/drafts/callbacks.ts";
import { noSuchFieldError, valueKindInWords } from "../../schema/drafts/errors.ts";
import { Scalar } from "../../schema/drafts/type.ts";
import { declarationSiteOf } from "../declared.ts";
import type { Action, Bound, Fault, Model, System } from "../model.ts";
import type { Property, Specification } from "../property.ts";

/** What each kind of property has besides its `kind`. */
const PROPERTY: { readonly [P in Property<unknown> as P["kind"]]: Names<P> } = {
  always: ["test", "parts", "isStable"],
  atEnd: ["test"],
  sometimes: ["test"],
  step: ["test"],
  refines: ["specification", "view"],
  eventually: ["test"],
  leadsTo: ["from", "test"],
  infinitelyOften: ["test"],
  stable: ["test"],
};

type Names<T> = readonly (keyof T & string)[];

const FAULT: Names<Fault<unknown>> = ["parameters", "body", "mayBeAbsent", "tells", "budget"];
const ACTION: Names<Action<unknown>> = ["parameters", "body", "mayBeAbsent", "tells", "fair", "per"];
const BOUND: Names<Bound> = [
  "default",
  "min",
  "max",
  "about",
  "simulated",
  "givenBy",
  "runsOut",
  "isRestriction",
  "isCutOff",
  "isFree",
  "isOptional",
];
const SYSTEM: Names<System<unknown>> = [
  "state",
  "init",
  "actions",
  "faults",
  "properties",
  "extraProperties",
  "invariant",
  "hints",
  "restsOn",
  "dead",
  "objects",
  "account",
  "shortfalls",
  "cost",
  "isPure",
  "warnings",
];
const OPTIONAL_IN_SPECIFICATION: Names<Specification<unknown>> = ["invariant", "witnesses", "outcomes"];
const MODEL: Names<Model> = [
  "name",
  "about",
  "theorem",
  "expected",
  "composes",
  "asymmetry",
  "whole",
  "former",
  "unbounded",
  "at",
  "prepare",
  "bounds",
  "system",
];

/**
 * @throws TypeError for an invalid action, fault or property, with a suggested fix, or for a key that would be ignored,
 * such as a misspelt `faults`
 */
export function checkDeclarations(declared: Model, system: System<unknown> | undefined): void {
  try {
    checkAll(declared, system);
  } catch (error) {
    // The model's own code has returned by now, so no line of it is on the stack.
    const calls = declarationSiteOf(culprits.get(error as Error) ?? system)?.stack?.replace(/^.*/, "");
    if (error instanceof Error && calls !== undefined)
      error.stack = `${error.name}: ${error.message}${calls}`;
    throw error;
  }
}

/** The property that an error is about. */
const culprits = new WeakMap<Error, unknown>();

function checkAll(declared: Model, system: System<unknown> | undefined): void {
  const model = declared.name;
  requireKnown(model, "the model", declared, MODEL);
  if (![undefined, "violated"].includes(declared.expected))
    refuse(model, `expected is ${JSON.stringify(declared.expected)}: write "violated", or leave it out`);
  for (const [name, bound] of Object.entries(
    requireEntriesAsProperties(`${model}: its bounds`, declared.bounds),
  )) {
    requireKnown(model, `bound ${name}`, bound, BOUND);
    for (const flag of ["runsOut", "isFree", "isOptional", "isRestriction", "isCutOff"] as const)
      rejectStringAsFlag(`${model}: ${flag} of ${name}`, bound[flag]);
  }
  if (typeof system !== "object")
    refuse(model, `its system is ${valueKindInWords(system)}: return system(state, …)`);
  requireKnown(model, "the system", system, SYSTEM);
  checkOthers(model, system);
  const { init, actions, faults = {}, properties = {}, extraProperties = {} } = system;
  if (actions === undefined) refuse(model, "it has no actions");
  for (const [what, named] of Object.entries({ actions, faults, properties, extraProperties }))
    requireEntriesAsProperties(`${model}: its ${what}`, named ?? {});
  const twice = Object.keys(extraProperties ?? {}).find((name) => Object.hasOwn(properties ?? {}, name));
  if (twice !== undefined)
    refuse(
      model,
      `${twice} is under both properties and extraProperties: rename one of them`,
      extraProperties[twice],
    );
  for (const [name, test] of Object.entries(
    requireEntriesAsProperties(`${model}: its invariant`, system.invariant ?? {}),
  )) {
    if (typeof test !== "function")
      refuse(model, `conjunct ${name} is ${valueKindInWords(test)}: write ${name}: (s) => …, without always`);
    requireArity(test, 1, `${model}: conjunct ${name}`, "the state", name);
    if (Object.hasOwn({ ...properties, ...extraProperties }, name))
      refuse(model, `${name} is both a property and a conjunct: rename one of them`);
  }
  checkRestsOn(model, system);
  checkHints(model, system);
  const check = (name: string, word: "action" | "fault", declaration: Partial<Action<unknown>>): void => {
    const { parameters, body } = declaration;
    if (word === "action" && "budget" in declaration)
      refuse(model, `${name} is a fault: put it under faults`);
    if (word === "fault" && "fair" in declaration)
      refuse(model, `${name} cannot be fair: a fault never has to happen`);
    requireKnown(model, name, declaration, word === "action" ? ACTION : FAULT);
    if (typeof parameters !== "object" || typeof body !== "function")
      refuse(model, `${name} needs parameters, if only {}, and a body: write ${word}({}, (s) => { … })`);
    requireEntriesAsProperties(`${model}: the parameters of ${name}`, parameters);
    rejectStringAsFlag(`${model}: mayBeAbsent of ${name}`, declaration.mayBeAbsent);
    checkFairness(model, name, declaration as Action<unknown>);
  };
  if (init !== undefined) check("init", "action", init);
  // An action that starts the system anew may be its init too.
  if (init?.fair !== undefined && !Object.values(actions).includes(init))
    refuse(model, "init cannot be fair: every run begins with it", init.body);
  for (const [name, action] of Object.entries(actions)) check(`action ${name}`, "action", action);
  for (const [name, fault] of Object.entries(faults)) check(`fault ${name}`, "fault", fault);
  const steps = [...Object.keys(actions), ...Object.keys(faults)];
  for (const [name, property] of Object.entries({ ...properties, ...extraProperties }))
    checkProperty(model, `property ${name}`, property, steps);
}

function checkRestsOn(model: string, { restsOn = {}, invariant = {}, ...rest }: System<unknown>): void {
  const [conjuncts, properties] = [invariant, { ...rest.properties, ...rest.extraProperties }].map(
    Object.keys,
  ) as [string[], string[]];
  const names = [...conjuncts, ...properties];
  const isClaim = (name: string): boolean =>
    names.includes(name) || properties.some((property) => name.startsWith(`${property}/`));
  for (const [claim, others] of Object.entries(
    requireEntriesAsProperties(`${model}: its restsOn`, restsOn),
  )) {
    if (!Array.isArray(others) || others.some((one) => typeof one !== "string"))
      refuse(model, `restsOn.${claim} is no list of names: write ${claim}: ["…", "…"]`);
    const steps = Object.keys({ ...rest.actions, ...rest.faults });
    const step = steps.find((name) => claim.startsWith(`${name} keeps `));
    const own = steps.includes(claim)
      ? []
      : [step === undefined ? claim : claim.slice(`${step} keeps `.length)];
    const unprimed = others.filter((one) => !conjuncts.some((own) => one === `${own}'`));
    const stray = [...own, ...unprimed].find((one) => !isClaim(one));
    if (stray === undefined) continue;
    if (stray.endsWith("'") && isClaim(stray.slice(0, -1)))
      refuse(
        model,
        `restsOn names ${stray}, but only a conjunct in a list can have a prime. To rest on a property after a step, state it as a conjunct too`,
      );
    const advice = didYouMeanSuffix(stray, names);
    refuse(model, `restsOn names ${stray}, which is neither a conjunct nor a property${advice}`);
  }
}

function checkHints(model: string, { hints = {} }: System<unknown>): void {
  for (const [name, hint] of Object.entries(requireEntriesAsProperties(`${model}: its hints`, hints))) {
    const { of = [], is, value } = Object(hint) as typeof hint;
    if (!/^[a-z_]\w*$/i.test(name)) refuse(model, `hint ${name} needs a name that a variable can have`);
    if (
      typeof value !== "function" ||
      !Array.isArray(of) ||
      ![...of, ...(is ? [is] : [])].every((type) => type instanceof Scalar)
    )
      refuse(
        model,
        `hint ${name} needs types and a function: write ${name}: { of: [ballot], value: (s, ballot) => … }`,
      );
    requireKnown(model, `hint ${name}`, hint, ["of", "is", "value"]);
    requireArity(
      value,
      1 + of.length,
      `${model}: hint ${name}`,
      "the state and a value for each type in of",
      name,
    );
  }
}

/** Checks the functions and flags beside the actions and properties, which only some commands use. */
function checkOthers(model: string, system: System<unknown>): void {
  rejectStringAsFlag(`${model}: isPure`, system.isPure);
  for (const name of ["objects", "cost"] as const)
    requireArity(system[name], 1, `${model}: ${name}`, "the state", name);
  for (const [path, isDead] of Object.entries(
    requireEntriesAsProperties(`${model}: its dead values`, system.dead ?? {}),
  )) {
    const what = `dead["${path}"]`;
    const indices = path.split("[*]").length - 1;
    requireArity(isDead, indices + 2, `${model}: ${what}`, "the state, the indices and a message", path);
  }
}

/** @param steps the names of the actions and faults */
function checkProperty(
  model: string,
  name: string,
  property: Property<unknown>,
  steps: readonly string[],
): void {
  if (!Object.hasOwn(PROPERTY, property?.kind))
    refuse(
      model,
      `${name} is ${valueKindInWords(property)}: write always((s) => …), or another sort of property`,
    );
  if ("fair" in property) refuse(model, `${name} cannot be fair: give fairness to actions`, property);
  // A text may describe the property, and asks nothing of the check.
  const asked = Object.entries(property).filter(([, value]) => typeof value !== "string");
  requireKnown(model, name, Object.fromEntries(asked), PROPERTY[property.kind]);
  if (property.kind === "step") rejectActionNameArgument(property.test, `${model}: ${name}`, steps);
  if (property.kind === "refines") checkSpecification(model, name, property.specification, steps);
}

function checkSpecification(
  model: string,
  name: string,
  specification: Specification<unknown>,
  steps: readonly string[],
): void {
  const { explain, outcomes = {}, witnesses = [] } = specification;
  rejectMisspeltOptions(`the specification of ${name}`, specification, OPTIONAL_IN_SPECIFICATION);
  rejectActionNameArgument(explain, `${model}: explain of ${name}`, steps);
  const stray = Object.keys(outcomes).find((action) => !steps.includes(action));
  if (stray !== undefined)
    refuse(
      model,
      `${name}: ${stray} is listed under outcomes, but is not an action; there are ${steps.join(", ")}`,
    );
  if (!Array.isArray(witnesses)) refuse(model, `${name}: witnesses must be a list of events`);
  const unseen = witnesses.find((event) => Object.values(outcomes).includes(event));
  if (unseen !== undefined)
    refuse(
      model,
      `${name}: ${unseen} is an outcome, which changes nothing: it cannot be among the witnesses`,
    );
}

function checkFairness(model: string, name: string, { fair, per, parameters }: Action<unknown>): void {
  if (![undefined, "weak", "strong"].includes(fair))
    refuse(model, `${name}: fair is ${JSON.stringify(fair)}: write "weak" or "strong", or leave it out`);
  if (per === undefined) return;
  if (fair === undefined)
    refuse(model, `${name}: per needs fairness: write fair: "weak" or "strong" beside it`);
  const names = Object.keys(parameters);
  const stray = Array.isArray(per) ? per.find((parameter) => !names.includes(parameter)) : String(per);
  if (stray !== undefined)
    refuse(
      model,
      `${name}: per must list its parameters, but has ${JSON.stringify(stray)}; there are ${names.join(", ") || "none"}`,
    );
}

function requireKnown(model: string, what: string, given: object, names: readonly string[]): void {
  const stray = Object.keys(given).find((name) => !names.includes(name));
  if (stray === undefined) return;
  const error = noSuchFieldError(model, stray, what, names);
  error.message += didYouMeanSuffix(stray, names);
  throw error;
}

function refuse(model: string, what: string, culprit?: unknown): never {
  const error = new TypeError(`${model}: ${what}`);
  culprits.set(error, culprit);
  throw error;
}
