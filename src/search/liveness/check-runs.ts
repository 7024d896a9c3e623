/**
 * `liveness` checks a liveness property after the search has found all states. It looks for a *lasso*: a fair run, made of a stem and a
 * loop, that violates the property. `docs/reference/liveness.md` defines a fair run. `state-graph.ts` presents the states as a graph, and
 * `violation-pattern.ts` negates the property. Unless the quick test of `forward-pass.ts` rules a violation out, `fair-components.ts`
 * finds where a violating run can stay for ever. `shortest-stem.ts` then finds the way there, and `fair-loop.ts` the loop.
 *
 * The search must have been complete and without reductions. `lasso.ts` replays every lasso on plain data before it is reported. A run
 * that stops only because a bound is used up does not count as a violation (`used-up-bounds.ts`).
 */

import type { Instance } from "../../modelling/model/instance.ts";
import type { LivenessProperty } from "../../modelling/model/property.ts";
import type { Exploration } from "../explore/explore.ts";
import { ShortestPathBuilder } from "../explore/paths/find-paths.ts";
import type { Interruptible } from "../explore/paths/interruptible.ts";
import { FairSccFinder, SccStateMark } from "./fair-components.ts";
import { FairCycleBuilder, type GraphStep } from "./fair-loop.ts";
import { provesLivenessInOnePass } from "./forward-pass.ts";
import { type Lasso, replayLasso } from "./lasso.ts";
import { ShortestLassoStemSearch } from "./shortest-stem.ts";
import { stateGraphOf } from "./state-graph.ts";
import { BoundExhaustionCheck } from "./used-up-bounds.ts";
import { livenessViolationPatternOf } from "./violation-pattern.ts";

/** An inconclusive result: every violating run stops or loops only because a bound is used up. */
export interface CutOffByBound {
  /** Names the bound, and a step that a larger bound would allow. */
  readonly why: string;
}

/** How many states are scanned between two chances to interrupt the scan. */
const STATES_AT_ONCE = 4096;

type Searched = Pick<Exploration, "ending" | "memory" | "groups" | "dead" | "order">;

/**
 * Finds a fair run that violates a property, and replays it on plain data; `undefined` if there is none. The result
 * does not depend on the number of workers.
 * @param searched a complete search without reductions
 * @throws RangeError for any other search; Disagreement if the plain implementation cannot replay the run
 */
export function* findViolatingRun(
  instance: Instance,
  searched: Searched,
  property: LivenessProperty<unknown>,
): Interruptible<Lasso | CutOffByBound | undefined> {
  const { ending, groups, dead, order } = searched;
  if (ending !== "complete" || groups.length > 0 || (order ?? dead) !== undefined)
    throw new RangeError("runs are judged after a search that is complete and was not reduced");
  const run = yield* searchRuns(instance, searched, property);
  if (run === undefined) return undefined;
  const bounds = new BoundExhaustionCheck(instance);
  const why = bounds.on(run);
  if (why === undefined) return run;
  const other = yield* searchRuns(instance, searched, property, (state) => bounds.in(state));
  return other === undefined || bounds.on(other) !== undefined ? { why } : other;
}

/** Whether some reachable state passes the first test of a `leadsTo`. If none does, the property holds vacuously. */
export function* isLeadsToTriggerReachable(
  instance: Instance,
  { memory }: Pick<Searched, "memory">,
  property: LivenessProperty<unknown>,
): Interruptible<boolean> {
  const graph = stateGraphOf(instance, memory);
  const { isStart } = livenessViolationPatternOf(instance, property);
  let looked = 0;
  for (const index of graph.indices()) {
    if (isStart(graph.look(index))) return true;
    if (++looked % STATES_AT_ONCE === 0) yield;
  }
  return false;
}

/**
 * Looks for a violating lasso: first the fair components, then the stem that leads to one, then a loop through it.
 * @param isCutOff identifies states in which a bound disables actions; a violating run may not stay in those
 */
function* searchRuns(
  instance: Instance,
  searched: Searched,
  property: LivenessProperty<unknown>,
  isCutOff?: (state: Int32Array) => boolean,
): Interruptible<Lasso | undefined> {
  const graph = stateGraphOf(instance, searched.memory);
  const pattern = livenessViolationPatternOf(instance, property);
  if (yield* provesLivenessInOnePass(graph, pattern)) return undefined;
  const components = new FairSccFinder(graph, pattern, isCutOff);
  yield* components.search();
  const { found, marks } = components;
  if (found.size === 0) return undefined;
  // Prefer a loop or a deadlock: a run that merely stops taking unfair actions explains less.
  const informative = new Set([...found].filter((mark) => mark !== SccStateMark.rest));
  const sought = informative.size > 0 ? informative : found;
  const stem = yield* new ShortestLassoStemSearch(instance, graph, pattern, { marks, sought }).find();
  const last = stem.at(-1)!;
  const loop: readonly GraphStep[] =
    marks[last]! <= SccStateMark.component
      ? yield* new FairCycleBuilder(graph, pattern, marks).from(last)
      : [];
  const [start, ...rest] = stem.map((index) => graph.look(index).slice());
  const goal = { depth: graph.depthOf(stem[0]!), state: start!, step: undefined };
  const steps = [
    ...rest.map((state) => ({ state, constraint: undefined })),
    ...loop.map(({ to, constraint }) => ({ state: graph.look(to).slice(), constraint })),
  ];
  const path = yield* new ShortestPathBuilder(instance, searched, [goal]).to(goal);
  return yield* replayLasso(instance, graph.fairness, property, { path, steps, loopSteps: loop.length });
}
