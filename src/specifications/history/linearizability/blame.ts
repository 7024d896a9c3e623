/** Guesses which steps of a partial linearization have led it into a dead end. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type Value, valueIdentityKey } from "../operations/value.ts";
import { changedResultLeaves, doesChangeYieldWantedResult, resultLeafAt } from "./answer-changes.ts";
import type { PartialLinearization } from "./draft-order.ts";

/** A step that may be at fault. */
export interface SuspectLinearizationStep {
  readonly index: number;
  /** The complete operation that undid what the step did, if the step should have come after it. */
  readonly overwriter?: number;
}

/**
 * The steps that may be why `stuck` does not give its recorded answer, the likeliest first. First come those that made a wrong leaf
 * of the answer right, and so came too early. Then come those that changed such a leaf, and then the other pending ones, which may be
 * needed elsewhere.
 * @param enough how many steps that changed a wrong leaf end the look back
 */
export function suspectLinearizationSteps<State>(
  draft: PartialLinearization<State>,
  stuck: number,
  enough: number,
): SuspectLinearizationStep[] {
  const recorded = draft.resultOf(stuck);
  const { wrong, length } = closestAnswer(draft, stuck);
  const early: SuspectLinearizationStep[] = [];
  const changing: SuspectLinearizationStep[] = [];
  const others: SuspectLinearizationStep[] = [];
  let overwriter: number | undefined;
  for (let index = draft.steps.length - 1; index >= 0 && early.length + changing.length < enough; index--) {
    const { operation, states } = draft.steps[index]!;
    if (states === undefined || states.after === states.before) continue;
    const changes = changedResultLeaves(
      draft.answerOf(stuck, states.before),
      draft.answerOf(stuck, states.after),
    );
    const telling = index < length ? changes.filter(({ path }) => wrong.has(path.join())) : [];
    if (telling.some((change) => doesChangeYieldWantedResult(change, resultLeafAt(recorded, change.path)))) {
      early.push(overwriter === undefined ? { index } : { index, overwriter });
    } else if (telling.length > 0) {
      changing.push({ index });
      if (!draft.isPending(operation)) overwriter ??= operation;
    } else if (draft.isPending(operation)) {
      others.push({ index });
    }
  }
  const isPending = ({ index }: SuspectLinearizationStep): boolean =>
    draft.isPending(draft.steps[index]!.operation);
  return interleave([[...early, ...changing.filter(isPending)], changing, others]);
}

interface Blame extends SuspectLinearizationStep {
  readonly slot: number;
}

/** The blames of a search. One counts while its operation would stand in the same slot again, or before its overwriter. */
export class BlamedLinearizationPositions<State> {
  readonly #draft: PartialLinearization<State>;
  /** Equal pending calls share a list, since one would do just what the other did. */
  readonly #byOperation: readonly Blame[][];
  /** The operations of the blames that `dropNew` drops. */
  #newlyBlamed: number[] = [];

  constructor(draft: PartialLinearization<State>) {
    this.#draft = draft;
    const shared = new Map<string, Blame[]>();
    this.#byOperation = draft.operations.map(({ kind, method, args }) =>
      kind === "pending" ? getOrCreate(shared, valueIdentityKey([method, args]), () => []) : [],
    );
  }

  countOf(operation: number): number {
    const draft = this.#draft;
    const counts = ({ slot, overwriter }: Blame): boolean =>
      overwriter === undefined ? slot === draft.slot : !draft.has(overwriter);
    return this.#byOperation[operation]!.filter(counts).length;
  }

  add(suspect: SuspectLinearizationStep): void {
    const { operation, slot } = this.#draft.steps[suspect.index]!;
    this.#byOperation[operation]!.push({ ...suspect, slot });
    this.#newlyBlamed.push(operation);
  }

  keepNew(): void {
    this.#newlyBlamed = [];
  }

  /** Drops the blames since the last `keepNew`.  @returns the index of the first step that they may have changed */
  dropNew(): number {
    const dropped = this.#newlyBlamed.splice(0).map((operation) => this.#byOperation[operation]!.pop()!);
    return Math.min(this.#draft.steps.length, ...dropped.map(({ index }) => index));
  }
}

/** The paths of the wrong leaves where `stuck` came closest to its recorded answer, and the length of the order there. */
function closestAnswer<State>(
  draft: PartialLinearization<State>,
  stuck: number,
): { wrong: Set<string>; length: number } {
  const wrongIn = (answer: Value) =>
    new Set(changedResultLeaves(answer, draft.resultOf(stuck)).map(({ path }) => path.join()));
  let closest = { wrong: wrongIn(draft.answerOf(stuck, draft.state)), length: draft.steps.length };
  for (let length = draft.steps.length - 1; length >= 0; length--) {
    const { states, wall } = draft.steps[length]!;
    if (wall < draft.operations[stuck]!.invoked) break;
    const wrong = states && wrongIn(draft.answerOf(stuck, states.before));
    if (wrong !== undefined && wrong.size < closest.wrong.size) closest = { wrong, length };
  }
  return closest;
}

/** The first of each list, then the second of each, and so on. */
function interleave(lists: readonly (readonly SuspectLinearizationStep[])[]): SuspectLinearizationStep[] {
  const longest = Math.max(...lists.map(({ length }) => length));
  return [
    ...new Set(Array.from({ length: longest }, (_, i) => lists.flatMap((list) => list[i] ?? [])).flat()),
  ];
}
