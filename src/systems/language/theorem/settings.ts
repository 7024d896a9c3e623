/** Relates the bounds and fault budgets of a run to the numbers that its theorem gives. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { type Bound, BoundsError, type Model } from "../../../modelling/model/model.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { MAX_LOGICAL_TIMES } from "../syntax/ast.ts";

/** What a run asks of a theorem beyond its text. Runs with equal settings share a model. */
export interface TheoremSettings {
  /** The numbers that replace or join those of `given`. */
  readonly numbers: Assignments;
  /** Set only if the theorem states no `times`: `named` if the run gives that bound, and `chosen` if Muchado chooses it. */
  readonly times?: "named" | "chosen";
  /** The run's budget of late requests, if it gives one. */
  readonly late?: number;
  /** The fault budgets that the choice of `times` depends on. */
  readonly budgets?: Assignments;
}

interface Asked {
  readonly bounds: Assignments;
  readonly budgets: Assignments;
  /** The bounds of the protocol that the theorem runs over. */
  readonly protocol: Model["bounds"] | undefined;
}

/** The largest number that a run may put into `given`. The compiler unrolls clients, calls and families. */
const MAX_NUMBER = 1000;

/**
 * The settings for the bounds and budgets that a run asks for.
 * @throws BoundsError for an unknown bound, or one that cannot have its value
 */
export function theoremSettingsOf(
  theorem: CompiledTheorem,
  { bounds, budgets, protocol }: Asked,
): TheoremSettings {
  const stated = compiledInBounds(theorem, { numbers: {} });
  const others = theorem.protocol === undefined ? ["times"] : Object.keys(protocol ?? {});
  const known = [...new Set(["clients", "calls", ...others, ...theorem.adjustable])];
  const changed = Object.entries(bounds).filter(([name, value]) => {
    if (!known.includes(name))
      throw new BoundsError(`${theorem.name} has no bound "${name}"; its bounds: ${known.join(", ")}`);
    if (others.includes(name) || value === stated[name]?.default) return false;
    if (!Number.isInteger(value) || value < 0 || value > MAX_NUMBER)
      throw new BoundsError(`${theorem.name}: ${name}=${value} is not an integer in 0..${MAX_NUMBER}`);
    return true;
  });
  // A budget for `fails` makes failed pulls and pushes faults, so the theorem is compiled again. Its size does not matter here.
  const startsCounting = theorem.bounds.fails === undefined && "fails" in budgets;
  const numbers = { ...Object.fromEntries(changed), ...(startsCounting && { fails: 0 }) };
  const common = { numbers, ...(budgets.late !== undefined && { late: budgets.late }) };
  if (theorem.protocol !== undefined || theorem.bounds.times !== undefined) return common;
  if ("times" in bounds) return { ...common, times: "named" };
  const { fails = theorem.bounds.fails ?? 0, lost = theorem.bounds.lost } = budgets;
  return { ...common, times: "chosen", budgets: { fails, lost } };
}

/**
 * The bounds that are compiled into a theorem's model. Sweeps and estimates leave them alone, since another number of calls
 * may be another workload. A constant is among them only if the run names it, as stored files expect.
 */
export function compiledInBounds(
  { name, bounds, workloads }: CompiledTheorem,
  { numbers }: TheoremSettings,
): Model["bounds"] {
  const fixed = (value: number, about: string): Bound => ({
    default: value,
    min: value,
    max: value,
    about,
    runsOut: false,
  });
  const longest = Math.max(...workloads.map(({ length }) => length));
  const { clients: _, calls = longest, methods = bounds.methods, fails: __, ...constants } = numbers;
  if (calls !== longest && !workloads.some(({ length }) => length === calls))
    throw new BoundsError(`${name}: calls=${calls} changes nothing, since only \`each\` repeats its calls`);
  return {
    clients: fixed(bounds.clients, "clients"),
    calls: fixed(calls, "calls of a client"),
    ...(methods !== undefined && {
      methods: fixed(methods, "methods that a client invokes from one pull to the next"),
    }),
    ...Object.fromEntries(
      Object.entries(constants).map(([name, value]) => [name, fixed(value, "a constant")]),
    ),
  };
}

export function logicalTimesBound({ application }: CompiledTheorem, times: number): Bound {
  return {
    default: times,
    min: 1,
    max: MAX_LOGICAL_TIMES,
    about: `logical times of each object of ${application.name}`,
  };
}
