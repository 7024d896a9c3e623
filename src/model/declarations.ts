/** Validates the declarations of a model at run time, because it may not have been type-checked. */

import { kindOf, noField } from "../schema/drafts/type.ts";
import type { Action, Bound, Fault, Model, System } from "./model.ts";
import type { Property } from "./property.ts";

const KINDS: readonly Property<unknown>["kind"][] = [
  ...(["always", "atEnd", "sometimes", "step", "refines"] as const),
  ...(["eventually", "leadsTo", "infinitelyOften", "stable"] as const),
];

type Names<T> = readonly (keyof T & string)[];

const FAULT: Names<Fault<unknown>> = ["parameters", "body", "mayBeAbsent", "tells", "budget"];
const ACTION: Names<Action<unknown>> = ["parameters", "body", "mayBeAbsent", "tells", "fair", "per"];
const BOUND: Names<Bound> = ["default", "min", "max", "about", "simulated", "givenBy", "runsOut"];
const SYSTEM: Names<System<unknown>> = [
  "state",
  "init",
  "actions",
  "faults",
  "properties",
  "extraProperties",
  "objects",
  "account",
  "cost",
  "isPure",
  "warnings",
];
const MODEL: Names<Model> = [
  "name",
  "about",
  "theorem",
  "expected",
  "composes",
  "asymmetry",
  "whole",
  "bounds",
  "system",
];

/**
 * @throws TypeError for an invalid action, fault or property, with a suggested fix, or for a key that would be ignored,
 * such as a misspelt `faults`
 */
export function checkDeclarations(declared: Model, system: System<unknown> | undefined): void {
  const model = declared.name;
  requireKnown(model, "the model", declared, MODEL);
  if (![undefined, "violated"].includes(declared.expected))
    refuse(model, `expected is ${JSON.stringify(declared.expected)}: write "violated", or leave it out`);
  for (const [name, bound] of Object.entries(declared.bounds))
    requireKnown(model, `bound ${name}`, bound, BOUND);
  if (typeof system !== "object") refuse(model, `its system is ${kindOf(system)}: return system(state, …)`);
  requireKnown(model, "the system", system, SYSTEM);
  const { init, actions, faults = {}, properties, extraProperties } = system;
  if (actions === undefined) refuse(model, "it has no actions");
  const check = (name: string, word: "action" | "fault", declaration: Partial<Action<unknown>>): void => {
    const { parameters, body } = declaration;
    if (word === "action" && "budget" in declaration)
      refuse(model, `${name} is a fault: put it under faults`);
    if (word === "fault" && "fair" in declaration)
      refuse(model, `${name} cannot be fair: a fault never has to happen`);
    requireKnown(model, name, declaration, word === "action" ? ACTION : FAULT);
    if (typeof parameters !== "object" || typeof body !== "function")
      refuse(model, `${name} needs parameters, if only {}, and a body: write ${word}({}, (s) => { … })`);
    checkFairness(model, name, declaration as Action<unknown>);
  };
  if (init !== undefined) check("init", "action", init);
  for (const [name, action] of Object.entries(actions)) check(`action ${name}`, "action", action);
  for (const [name, fault] of Object.entries(faults)) check(`fault ${name}`, "fault", fault);
  for (const [name, property] of Object.entries({ ...properties, ...extraProperties })) {
    const what = `property ${name} is ${kindOf(property)}`;
    if (!KINDS.includes(property?.kind))
      refuse(model, `${what}: write always((s) => …), or another sort of property`);
    if (property.kind !== "refines") continue;
    const { outcomes = {}, witnesses = [] } = property.specification;
    const steps = [...Object.keys(actions), ...Object.keys(faults)];
    const stray = Object.keys(outcomes).find((action) => !steps.includes(action));
    if (stray !== undefined)
      refuse(
        model,
        `property ${name}: ${stray} is among the outcomes, and no action; there are ${steps.join(", ")}`,
      );
    const unseen = witnesses.find((event) => Object.values(outcomes).includes(event));
    if (unseen !== undefined)
      refuse(
        model,
        `property ${name}: ${unseen} is an outcome, which changes nothing: it cannot be among the witnesses`,
      );
  }
}

function checkFairness(model: string, name: string, { fair, per, parameters }: Action<unknown>): void {
  if (![undefined, "weak", "strong"].includes(fair))
    refuse(model, `${name}: fair is ${JSON.stringify(fair)}: write "weak" or "strong", or leave it out`);
  if (per === undefined) return;
  if (fair === undefined)
    refuse(model, `${name}: per says for what the action is fair: write fair: "weak" or "strong" beside it`);
  const names = Object.keys(parameters);
  const stray = Array.isArray(per) ? per.find((parameter) => !names.includes(parameter)) : String(per);
  if (stray !== undefined)
    refuse(
      model,
      `${name}: per is a list of its parameters, and has ${JSON.stringify(stray)}; there are ${names.join(", ") || "none"}`,
    );
}

function requireKnown(model: string, what: string, given: object, names: readonly string[]): void {
  const stray = Object.keys(given).find((name) => !names.includes(name));
  if (stray !== undefined) throw noField(model, stray, what, names);
}

function refuse(model: string, what: string): never {
  throw new TypeError(`${model}: ${what}`);
}
