/**
 * Estimates the states, time and memory that a check needs. It first tries the check itself for half of the time. If that does not
 * finish, `samples.ts` chooses smaller bounds to explore, and `growth.ts` extrapolates the counts of the runs that complete. Time
 * and memory are scaled from the largest run.
 *
 * Only the states that were seen are certain. An estimated count is never below them, nor above the number of states that the
 * model's types can represent.
 */

import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import { type Instance, instantiate } from "../../modelling/model/instance.ts";
import { bitCount } from "../../modelling/schema/drafts/layout.ts";
import { type ExploreOptions, explore, type SearchEndReason } from "../../search/explore/explore.ts";
import { runToCompletion } from "../../search/explore/paths/interruptible.ts";
import { type BoundsPoint, extrapolateGrowth } from "./growth.ts";
import {
  diagonalBoundsPoints,
  requestedBoundsPoint,
  type ShrinkableBound,
  shrinkableBounds,
  smallerBoundsPoints,
} from "./samples.ts";

/** A run at some bounds. */
export interface MeasuredRun {
  readonly bounds: { readonly [name: string]: number };
  readonly faults: { readonly [name: string]: number };
  readonly states: number;
  readonly transitions: number;
  readonly seconds: number;
  readonly bytes: number;
}

/** A guess, between two bounds. For a count of states the bounds are certain; time and memory are scaled from them. */
export interface Estimate {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

export interface CostEstimate {
  /** Whether the check itself finished, so that the state count is exact. */
  readonly isExact: boolean;
  /** The observed lower bound on the number of states. */
  readonly atLeast: number;
  /** Whether the model has bounds or faults that can be made smaller. */
  readonly hasSizes: boolean;
  /** The smaller runs behind the estimate, smallest first. */
  readonly measured: readonly MeasuredRun[];
  /** `undefined` if the samples are too few or too far from the target, or if the guess contradicts the bounds. */
  readonly states: Estimate | undefined;
  /** With one worker. */
  readonly seconds: Estimate | undefined;
  readonly bytes: Estimate | undefined;
}

export interface CostEstimateOptions {
  readonly properties: readonly string[];
  /** The reductions to apply at given bounds. */
  readonly reductionAt?: (instance: Instance) => Pick<ExploreOptions, "groups" | "dead" | "order">;
  /** When to stop measuring. */
  readonly maxSeconds: number;
}

/** The share of the remaining time that each run gets. */
const SHARE = 1 / 2;

/** Stands for any larger count, and stays finite when it is multiplied by the cost of a state. */
const MAX_STATES = 1e300;

/** The model failed, so there is no estimate. The message describes the error. */
export class FaultyModel extends Error {
  override readonly name = "FaultyModel";
}

/** Estimates the cost of a check of `instance`, in at most about `maxSeconds`.  @throws FaultyModel */
export function estimateCost(instance: Instance, options: CostEstimateOptions): CostEstimate {
  const deadline = performance.now() + options.maxSeconds * 1000;
  const own = measureSearch(instance, options, deadline);
  const { cost, fault } = own;
  if (fault !== undefined) throw new FaultyModel(fault);
  const sizes = shrinkableBounds(instance);
  const known = { atLeast: cost.states, hasSizes: sizes.length > 0 };
  if (FINISHED.includes(own.ending))
    return { ...known, isExact: true, measured: [], ...scaleCosts(exactly(cost.states), [cost]) };
  const runs = smallerRuns(instance, sizes, { ...options, deadline });
  const found = extrapolateGrowth(requestedBoundsPoint(sizes), (at) => runs.get(at.join())?.states);
  const [low, high] = [cost.states, maxStates(instance)];
  const states = found === undefined || found < low ? undefined : { value: Math.min(found, high), low, high };
  const measured = [...runs.values()].sort((a, b) => a.states - b.states);
  return { ...known, isExact: false, measured, ...scaleCosts(states, [...measured, cost]) };
}

/** The number of states that the types can represent. It is a finite number for JSON. */
function maxStates({ root, address, words }: Instance): number {
  const mask = new Int32Array(words);
  root.mark(mask, address);
  return Math.min(MAX_STATES, 2 ** mask.reduce((bits, word) => bits + bitCount(word), 0));
}

function exactly(value: number): Estimate {
  return { value, low: value, high: value };
}

/** The cost of a number of states, scaled from the largest run. */
function scaleCosts(
  states: Estimate | undefined,
  runs: readonly MeasuredRun[],
): Pick<CostEstimate, "states" | "seconds" | "bytes"> {
  if (states === undefined) return { states, seconds: undefined, bytes: undefined };
  const largest = runs.reduce((a, b) => (b.states > a.states ? b : a));
  const scaled = (cost: number): Estimate => {
    const each = cost / largest.states;
    return { value: states.value * each, low: states.low * each, high: states.high * each };
  };
  return { states, seconds: scaled(largest.seconds), bytes: scaled(largest.bytes) };
}

/** Endings that more time would not change. */
const FINISHED: readonly SearchEndReason[] = ["complete", "violation"];

interface Run {
  readonly ending: SearchEndReason;
  /** The model's error, if any. */
  readonly fault: string | undefined;
  readonly cost: MeasuredRun;
}

/** The completed runs at smaller points, by their coordinates. */
function smallerRuns(
  instance: Instance,
  sizes: readonly ShrinkableBound[],
  options: CostEstimateOptions & { readonly deadline: number },
): Map<string, MeasuredRun> {
  const point = requestedBoundsPoint(sizes);
  const runs = new Map<string, MeasuredRun>();
  const cut: BoundsPoint[] = [];
  const measure = (at: BoundsPoint): void => {
    // A point above an unfinished run would not finish either.
    const isTooLarge = cut.some((low) => low.every((value, i) => value <= at[i]!));
    if (performance.now() > options.deadline || isTooLarge || runs.has(at.join())) return;
    const smaller = instanceAt(instance, sizes, at);
    if (smaller === undefined) return;
    const { ending, cost } = measureSearch(smaller, options, options.deadline);
    if (ending === "complete") runs.set(at.join(), cost);
    else cut.push(at);
  };
  const towards = diagonalBoundsPoints(point);
  towards.forEach(measure);
  const near = towards.findLast((at) => runs.has(at.join())) ?? point.map(() => 0);
  smallerBoundsPoints(point, near).forEach(measure);
  return runs;
}

/** Returns `undefined` for an invalid combination of bounds. */
function instanceAt(
  { model, bounds, budgets }: Instance,
  sizes: readonly ShrinkableBound[],
  at: BoundsPoint,
): Instance | undefined {
  const chosen = (isFault: boolean): { [name: string]: number } =>
    Object.fromEntries(
      sizes.flatMap((size, i) => (size.isFault === isFault ? [[size.name, size.values[at[i]!]!]] : [])),
    );
  try {
    return instantiate(model, { ...bounds, ...chosen(false) }, { ...budgets, ...chosen(true) });
  } catch {
    // A model need not be ready for bounds that nobody asked for.
    return undefined;
  }
}

/** Explores for at most a share of the time until `deadline`. */
function measureSearch(
  instance: Instance,
  { properties, reductionAt }: CostEstimateOptions,
  deadline: number,
): Run {
  const reductions = reductionAt?.(instance);
  const start = performance.now();
  // The audit of a small run would count as the time of its states.
  const options = { auditWork: 0, properties, until: start + (deadline - start) * SHARE, ...reductions };
  const nodes = blackBoxOf(instance);
  nodes?.dropIgnored();
  let found = explore(instance, options);
  while (nodes && found.ending === "complete" && !runToCompletion(nodes.verify()))
    found = explore(instance, options);
  const { ending, fault, states, transitions, bytes } = found;
  const seconds = (performance.now() - start) / 1000;
  const { bounds, budgets: faults } = instance;
  return { ending, fault: fault?.message, cost: { bounds, faults, states, transitions, seconds, bytes } };
}
