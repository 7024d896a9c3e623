/** Decides what a proof of a model claims: which bounds are free, and which faults and properties it covers. */

import { inspect } from "node:util";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { isCompanionProperty } from "../../../modelling/model/companions.ts";
import { type Instance, instantiateBoundless, propertiesNamed } from "../../../modelling/model/instance.ts";
import type { InstantiatedTheorem } from "../../../systems/language/theorem/theorem-of.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";

/** @param given the bounds that the user has set */
export function proofScopeOfModel(
  instance: Instance,
  properties: readonly string[],
  given: Assignments,
): ProofScope {
  const { model, bounds, budgets, conjuncts } = instance;
  const free = Object.keys(bounds).filter(
    (name) => !Object.hasOwn(given, name) && isSystemSizeBound(instance, name),
  );
  const stayedFixed = Object.keys(bounds).filter((name) => {
    const { min, max, isFree } = model.bounds[name]!;
    return !free.includes(name) && !Object.hasOwn(given, name) && isFree === undefined && min < max;
  });
  const asked = propertiesNamed(instance, properties).filter(([name]) => !conjuncts.includes(name));
  const covered = asked.filter(
    ([, one]) => ["always", "step", "refines"].includes(one.kind) && !isCompanionProperty(one),
  );
  return {
    free,
    // An instance does not list an optional bound that is off.
    fixed: Object.fromEntries(
      Object.keys(model.bounds).flatMap((name) => (free.includes(name) ? [] : [[name, bounds[name] ?? 0]])),
    ),
    ...(stayedFixed.length > 0 && { stayedFixed }),
    faults: Object.keys(budgets).filter((name) => budgets[name]! > 0),
    properties: covered.map(([name]) => name),
    uncovered: asked.filter((one) => !covered.includes(one)).map(([name]) => name),
    conjuncts,
  };
}

/** The bounds of a program's search that its proof does not have. */
const ONLY_SEARCHED = ["calls", "times", "methods"];

/**
 * The clients of a program fail, crash and lose answers at will, whatever budgets its search has. Requests arrive late only if its search
 * allows that, since many a program that is right without them is wrong with them.
 */
export function proofScopeOfProgram(
  theorem: InstantiatedTheorem,
  instance: Instance,
  given: Assignments,
): ProofScope {
  const free = theorem.sizes().filter((name) => !Object.hasOwn(given, name));
  const fixed = Object.entries(instance.bounds).filter(
    ([name]) => ![...free, ...ONLY_SEARCHED].includes(name),
  );
  return {
    free,
    fixed: Object.fromEntries(fixed),
    faults: Object.keys(instance.budgets).filter((name) => name !== "late" || instance.budgets[name]! > 0),
    properties: instance.properties.map(([name]) => name),
    uncovered: [],
    conjuncts: theorem.invariants(),
  };
}

/** Whether a bound is a size of the system, and does not select a variant. */
export const isSystemSizeBound = (instance: Instance, name: string): boolean =>
  instance.model.bounds[name]!.isFree ?? isSize(instance, name);

/** Larger values than this far above the default are not tried. */
const REACH = 8;

/**
 * Whether the types of the state or of a parameter keep growing with a bound, or the model ties it to other bounds. A bound that
 * selects a variant does neither.
 */
function isSize({ model, bounds }: Instance, name: string): boolean {
  const { min, max } = model.bounds[name]!;
  const top = Math.min(max, bounds[name]! + REACH);
  const builtAt = (value: number): Instance | undefined => {
    try {
      return instantiateBoundless(model, { ...bounds, [name]: value });
    } catch {
      return undefined;
    }
  };
  const low = Math.max(min, bounds[name]! - REACH);
  const declared = Array.from({ length: top - low + 1 }, (_, i) => builtAt(low + i));
  const last = [...declared, builtAt(top + 1), builtAt(top + 2)]
    .filter((built) => built !== undefined)
    .slice(-3);
  return declared.includes(undefined) || new Set(last.map(typesOf)).size === 3;
}

function typesOf({ root, init, transitions }: Instance): string {
  const parameters = [init, ...transitions].flatMap((one) => one.parameters.map(([, { type }]) => type));
  return inspect([root, parameters], { depth: null, maxArrayLength: null, breakLength: Infinity });
}
