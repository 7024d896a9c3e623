/**
 * The module `history` judges what clients saw of a system. A history (`specifications/history/operations`) is recorded in a model or read from a
 * file (`specifications/history/formats`). This file decides whether it is linearizable with respect to a sequential object, such as those of
 * `specifications/history/objects`. `specifications/history/isolation/check-isolation.ts` decides the like for transactions.
 *
 * `parts.ts` splits the history into independent parts, and `decide-part.ts` chooses for each among the exhaustive search of
 * `search.ts`, the guided search for many pending calls, and the polynomial monitors for queues, stacks and sets. The orders of the parts are merged, and `replay.ts` checks the
 * result on the object, so the answer "linearizable" never rests on the search alone. A part that a limit leaves undecided is never
 * taken for a violation. If there is no linearization, `explain.ts` finds out why.
 */

import { type History, operationEndPosition, requireWellFormedHistory } from "../operations/history.ts";
import type { UnwrittenValueRead } from "../operations/origins.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { linearizeSubhistory } from "./decide-part.ts";
import { type IndependentSubhistory, independentSubhistories } from "./parts.ts";
import { whyNotLinearization } from "./replay.ts";
import type { LinearizeLimit, LinearizeLimits } from "./search.ts";

/** The answer of `linearize`. Operations are indices into the history. */
export type Linearizability = (
  | {
      readonly kind: "linearizable";
      /** Every complete operation and those pending ones that took effect, in an order that explains all
       *  results. */
      readonly linearization: readonly number[];
    }
  | {
      readonly kind: "not-linearizable";
      /** A part of the object whose operations alone cannot be linearized. */
      readonly part: IndependentSubhistory;
      /** All returns of the part before this position can be linearized. */
      readonly furthest: number;
      /** Set if the cause is that the operation which returns there shows a value that nobody wrote. */
      readonly unwritten?: UnwrittenValueRead;
    }
  | {
      readonly kind: "unknown";
      readonly limit: LinearizeLimit;
      /** How far the search came. */
      readonly progress: LinearizeProgress;
    }
) & {
  /** How many configurations were explored. */
  readonly configurations: number;
};

export interface LinearizeProgress {
  /** How many parts there are, and how many of them are linearizable for certain. */
  readonly parts: number;
  readonly decided: number;
  /** In the first part that is undecided, all returns before this position can be linearized. */
  readonly furthest: number;
  /** How many returns those are. */
  readonly explained: number;
}

/** Limits that hardly any history needs. To reach them takes seconds on a register, a minute on an object
 *  of large states; a caller in a hurry gives `keepGoing`. */
export const defaultLinearizeLimits: LinearizeLimits = {
  maxConfigurations: 4_000_000,
  maxBytes: 2 ** 30,
  keepGoing: () => true,
};

/** Whether `history` is linearizable with respect to `object`: each operation seems to take effect at one
 *  moment between its call and its return (Herlihy & Wing 1990). A call without return is pending: it may
 *  or may not have taken effect. Parts are checked one by one, the small ones first; what they leave of
 *  the limits is for the others. @throws RangeError if a client has two operations in flight, or a call is
 *  none of the object's */
export function linearize<State>(
  history: History,
  object: SequentialObject<State>,
  limits: Partial<LinearizeLimits> = {},
): Linearizability {
  requireWellFormedHistory(history);
  const { maxConfigurations, maxBytes, keepGoing } = { ...defaultLinearizeLimits, ...limits };
  const parts = independentSubhistories(history, object).sort(
    (a, b) => a.operations.length - b.operations.length,
  );
  const orders: (readonly number[])[] = [];
  let configurations = 0;
  let cutBy:
    | { readonly limit: LinearizeLimit; readonly furthest: number; readonly explained: number }
    | undefined;
  const unknown = (cut: NonNullable<typeof cutBy>): Linearizability => {
    const progress = {
      parts: parts.length,
      decided: orders.length,
      furthest: cut.furthest,
      explained: cut.explained,
    };
    return { kind: "unknown", limit: cut.limit, progress, configurations };
  };
  for (const [index, part] of parts.entries()) {
    const share = Math.ceil((maxConfigurations - configurations) / (parts.length - index));
    const operations = part.operations.map((operation) => history[operation]!);
    const outcome = linearizeSubhistory(operations, object, {
      maxConfigurations: share,
      maxBytes,
      keepGoing,
    });
    configurations += outcome.configurations;
    switch (outcome.kind) {
      case "found":
        orders.push(outcome.order.map((operation) => part.operations[operation]!));
        break;
      case "none":
        return { kind: "not-linearizable", part, furthest: outcome.furthest, configurations };
      case "unwritten": {
        const operation = part.operations[outcome.operation]!;
        const furthest = operationEndPosition(history[operation]!);
        const unwritten = { operation, value: outcome.value };
        return { kind: "not-linearizable", part, furthest, unwritten, configurations };
      }
      case "cut":
        cutBy ??= {
          ...outcome,
          explained: operations.filter((one) => one.kind === "complete" && one.returned < outcome.furthest)
            .length,
        };
        if (outcome.limit === "deadline") return unknown(cutBy);
    }
  }
  if (cutBy !== undefined) return unknown(cutBy);
  const linearization = mergedInRealTime(history, orders);
  const refutation = whyNotLinearization(linearization, history, object);
  if (refutation !== undefined) {
    throw new Error(
      `the linearization found is none: ${refutation}; usually apply changed its argument, or key is equal for different states`,
    );
  }
  return { kind: "linearizable", linearization, configurations };
}

/** One order from those of the parts: each operation takes effect as early as it can after those before it
 *  in its part. */
function mergedInRealTime(history: History, orders: readonly (readonly number[])[]): number[] {
  const moments = new Float64Array(history.length);
  for (const order of orders) {
    let moment = Number.NEGATIVE_INFINITY;
    for (const operation of order)
      moments[operation] = moment = Math.max(moment, history[operation]!.invoked);
  }
  return orders.flat().sort((a, b) => moments[a]! - moments[b]!);
}
