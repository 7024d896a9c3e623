/** Chooses the times of a theorem that states none, and warns of a bound that keeps its calls from succeeding. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { Method } from "../../../specifications/ado/ado-r.ts";
import { UNLIMITED_PULL_TIMES } from "../../../specifications/ado/condensed.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { ConsumableBound } from "../steps/account.ts";
import {
  enumerateSerialCallRuns,
  type NextPullTime,
  type SerialCallRun,
  type SerialCallRuns,
} from "../steps/calls-in-turn.ts";
import { hasEndlessRetries, invokesInLoop } from "../steps/endless-retries.ts";
import { DryRunSimulator, type DryRunState } from "../steps/rehearsal.ts";
import { MAX_LOGICAL_TIMES } from "../syntax/ast.ts";
import { isLivenessClaim } from "./calls-return.ts";

/**
 * The bound `times` for a liveness claim. Times are renewed there, so it limits only how many are open at once. Two are enough for
 * clients to pre-empt each other.
 */
const OPEN_TIMES = 2;

/**
 * The bound `times` for a theorem that states none. It is {@link UNLIMITED_PULL_TIMES} if the search stays finite without a bound. Otherwise
 * it is the times that the calls take one after another, plus one for a retry and one for each answer that may be lost.
 * A late request takes no time, and neither does the attempt that sent it.
 */
export function defaultLogicalTimesBound(theorem: CompiledTheorem, budgets: Assignments = {}): number {
  const { claim, bounds, showsLatePulls } = theorem;
  if (isLivenessClaim(claim)) return OPEN_TIMES;
  const { fails = bounds.fails, lost = bounds.lost } = budgets;
  const rehearsal = new DryRunSimulator(theorem);
  const firsts = firstScenes(theorem, rehearsal);
  // A pull may skip any number of times. If a client can tell, each number leads to other states.
  const leavesTimesOpen =
    claim.kind === "returns" || (bounds.fails === undefined ? showsLatePulls : fails !== 0);
  const mayRetry = [...theorem.application.procedures.values()].some(invokesInLoop);
  if (!leavesTimesOpen && !(mayRetry && hasEndlessRetries(rehearsal, firsts))) return UNLIMITED_PULL_TIMES;
  const { sequences } = sequencesOf(theorem, rehearsal, (latest) => latest + 1);
  // Calls that never end are in no sequence, and may each take a time.
  const isStuck = !hasAllCalls(theorem, sequences);
  const needed = sequences.reduce(
    (most, one) => Math.max(most, timesOf(one)),
    isStuck ? callCount(theorem) : 1,
  );
  return Math.min(MAX_LOGICAL_TIMES, needed + 1 + lost);
}

/** The ways to run the calls one after another. Calls may overlap only if they cannot all end otherwise, as at a barrier. */
function sequencesOf(
  theorem: CompiledTheorem,
  rehearsal: DryRunSimulator,
  nextTime: NextPullTime,
): SerialCallRuns {
  const firsts = firstScenes(theorem, rehearsal);
  const inTurn = enumerateSerialCallRuns(rehearsal, firsts, nextTime);
  if (hasAllCalls(theorem, inTurn.sequences)) return inTurn;
  const waiting = enumerateSerialCallRuns(rehearsal, firsts, nextTime, true);
  return hasAllCalls(theorem, waiting.sequences) ? waiting : inTurn;
}

const hasAllCalls = (theorem: CompiledTheorem, sequences: readonly SerialCallRun[]): boolean =>
  sequences.some(({ calls }) => calls.length === callCount(theorem));

/** A bound on the times or rounds of each object, and the client that may take a round, if only one may. */
interface Supply extends ConsumableBound {
  ownerOf?(round: number): number;
}

/** A warning if the calls cannot succeed one after another within `supply`, although they can with more. */
export function tooFewLogicalTimesWarnings(theorem: CompiledTheorem, supply: Supply): string[] {
  const { bound, value, ownerOf } = supply;
  const nextTime: NextPullTime = (latest, client) =>
    ownerOf === undefined || ownerOf(latest + 1) === client ? latest + 1 : nextTime(latest + 1, client);
  const { sequences, isComplete } = sequencesOf(theorem, new DryRunSimulator(theorem), nextTime);
  const [within, best] = [mostSuccessful(sequences, value), mostSuccessful(sequences, Infinity)];
  const tooFew = `since ${bound}=${value} is too few`;
  if (isComplete && within.succeeded < best.succeeded) {
    const all = callCount(theorem);
    const needed = timesOf(best);
    const limit =
      all === 1
        ? "the call never succeeds"
        : `no run has more than ${within.succeeded} of the ${all} calls succeed one after another`;
    const need = all === 1 ? "It needs" : `For ${best.succeeded}, they need`;
    return [`${limit}, ${tooFew}. ${need} ${bound}=${needed}. ${remedy(theorem, supply, needed)}`];
  }
  if (theorem.claim.kind === "returns" && timesOf(best) === value)
    return [
      `the last call is not judged, ${tooFew}: \`returns\` needs one to spare. ${remedy(theorem, supply, value + 1)}`,
    ];
  // If each round has a fixed owner, some orders of the clients waste rounds. If clients are alike, another order covers the same
  // calls.
  if (ownerOf !== undefined && areClientsAlike(theorem)) return [];
  const [missed] = sequences
    .filter((one) => one.succeeded === one.calls.length && timesOf(one) > value)
    .sort((a, b) => a.calls.length - b.calls.length);
  if (missed === undefined) return [];
  const needed = timesOf(missed);
  const calls = missed.calls.join(" and then ");
  return [
    `no run has ${calls} succeed, ${tooFew}. That needs ${bound}=${needed}. ${remedy(theorem, supply, needed)}`,
  ];
}

function remedy({ protocol, bounds }: CompiledTheorem, { bound, max }: Supply, needed: number): string {
  if (protocol === undefined && bounds.times !== undefined) return "Leave `times` out of the theorem.";
  return needed <= max ? `Try --bound ${bound}=${needed}.` : `The limit is ${max}, so check fewer calls.`;
}

/** Among the sequences that take at most `times`, the one with the most successes, and then with the fewest times. */
function mostSuccessful(sequences: readonly SerialCallRun[], times: number): SerialCallRun {
  return sequences
    .filter((one) => timesOf(one) <= times)
    .reduce((best, one) =>
      (one.succeeded - best.succeeded || timesOf(best) - timesOf(one)) > 0 ? one : best,
    );
}

const timesOf = ({ times }: SerialCallRun): number => Math.max(0, ...times);

const areClientsAlike = ({ workloads }: CompiledTheorem): boolean =>
  new Set(workloads.map((calls) => JSON.stringify(calls.map((one) => one.map(({ procedure }) => procedure)))))
    .size === 1;

const callCount = ({ workloads }: CompiledTheorem): number => workloads.flat().length;

function firstScenes({ application }: CompiledTheorem, rehearsal: DryRunSimulator): DryRunState[] {
  const starts = cartesianProduct(application.objects.map(({ type }) => type.initialStates));
  return starts.map((states) => rehearsal.sceneWith(states as Method[]));
}
