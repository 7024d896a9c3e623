/** Turns calls into moves: what a step does to its node, the network, the clients and the observer, with or without a fault. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { diskAfter, disksAfterCrash, isDiskEffect } from "../calls/disk.ts";
import { type CachedNodeCall, internValue, isNoOpCall, type NodeCallCache } from "../calls/node-calls.ts";
import type { AddressedInput } from "../calls/values.ts";
import type { PointFault, Stored } from "../hosts/host.ts";
import { MemoTable } from "./memo-table.ts";
import { type CallWithEffectPrefix, observeStep } from "./observe-step.ts";
import type { MemoizedObserver } from "./observer-table.ts";
import type { RequestAnswer } from "./requests.ts";

export interface NodeMove {
  /** The node's next local state. */
  readonly local: number;
  readonly sends: readonly { readonly to: number; readonly message: number }[];
  /** An index into {@link NodeMoveTable.answers}. */
  readonly answers: number;
  /** What the observer sees of the move, as a number of the `MemoizedObserver`. */
  readonly sight: number;
  /** The calls within the move, each with the number of its effects that happen. `undefined` stands for a crash. */
  readonly parts: readonly (CallWithEffectPrefix | undefined)[];
  /** How many unsynced writes its crash loses. */
  readonly lostWrites: number;
}

/** A crash within a call: how many of the call's effects happen, and how many unsynced writes are then lost. */
export interface MidCallCrash {
  readonly effects: number;
  readonly lostWrites: number;
}

/** What a node can do with one input. */
export interface PossibleNodeMoves {
  readonly call: CachedNodeCall;
  readonly isIgnored: boolean;
  readonly whole: NodeMove;
  /** The crashes within the call that are worth trying. */
  readonly cuts: readonly MidCallCrash[];
  /** For each cut, the move that crashes there. It is computed on first use. */
  readonly crashes: (NodeMove | undefined)[];
}

/** The part of `ClusterEnvironment` that decides where a crash is worth trying. */
interface CutRules {
  readonly deviations: number;
  readonly isEveryMessageDue: boolean;
  readonly isEveryRequestSeen: boolean;
  readonly isEveryStepCounted: boolean;
}

export const EMPTY_ANSWER_LIST_ID = 0;

export class NodeMoveTable {
  /** The different lists of answers that moves give. */
  readonly answers: (readonly RequestAnswer[])[] = [[]];
  readonly #answerNumbers = new Map([["[]", EMPTY_ANSWER_LIST_ID]]);
  readonly #observer: MemoizedObserver;
  readonly #calls: NodeCallCache;
  readonly #rules: CutRules;
  readonly #options: PossibleNodeMoves[] = [];
  readonly #index = new MemoTable((local, input) => this.#options.push(this.#optionsOf(local, input)) - 1);
  /** The number of an input with a fault, by the plain input, the fault and its point. */
  readonly #faultyInputs = new Map<string, number>();
  readonly #crashes = new Map<number, readonly NodeMove[]>();

  constructor(calls: NodeCallCache, observer: MemoizedObserver, rules: CutRules) {
    this.#calls = calls;
    this.#observer = observer;
    this.#rules = rules;
  }

  isUp(local: number): boolean {
    return this.#calls.nodes.locals.decode(local)._host.identity !== undefined;
  }

  of(local: number, input: number): PossibleNodeMoves {
    return this.#options[this.#index.at(local, input)]!;
  }

  /** The move in which a node starts, after some `parts`. If a crash could cut the start short, the node stays down for a later step. */
  start(down: number, canCrash: boolean, parts: NodeMove["parts"] = []): NodeMove {
    const { call, cuts } = this.of(down, this.#calls.startOf(down));
    if (canCrash && cuts.length > 0) return this.#moveOf(down, parts);
    return this.#moveOf(call.next, [...parts, { call, effects: call.effects.length }]);
  }

  /**
   * The first moves of all nodes. With deviations, a node stays down if an earlier one does, so that the messages of the earlier node
   * can still come first in the schedule.
   */
  firstStarts(downs: readonly number[], canCrash: boolean): NodeMove[] {
    const moves = downs.map((down) => this.start(down, canCrash));
    const late = moves.findIndex(({ parts }) => parts.length === 0);
    if (this.#rules.deviations === 0 || late < 0) return moves;
    return moves.map((move, at) => (at < late ? move : this.#moveOf(downs[at]!, [])));
  }

  /** The move in which the node crashes at the i-th cut of a call. */
  crashWithin({ call, cuts, crashes }: PossibleNodeMoves, i: number): NodeMove {
    const { effects, lostWrites } = cuts[i]!;
    crashes[i] ??= this.#crashAfter(call.local, { call, effects }, lostWrites);
    return crashes[i];
  }

  /** The moves in which a node that is up crashes between two calls, by the number of unsynced writes that it loses. */
  crashes(local: number): readonly NodeMove[] {
    return getOrCreate(this.#crashes, local, () =>
      remainsAfter(this.#calls, local, undefined).map((_, lost) => this.#crashAfter(local, undefined, lost)),
    );
  }

  /** The move in which a fault happens at a point of a call. Unlike a crash, it takes a real call of its own. */
  withFault({ call }: PossibleNodeMoves, kind: PointFault, point: string): NodeMove {
    const { inputs } = this.#calls.nodes;
    const faulty = getOrCreate(this.#faultyInputs, `${call.input} ${kind} ${point}`, () =>
      internValue(inputs, { ...inputs.decode(call.input), fault: { kind, point } } as AddressedInput),
    );
    return this.of(call.local, faulty).whole;
  }

  /**
   * The crashes within a call that can lead to a new state. Unless every message is due, a message may stay undelivered, so a crash
   * before a send or a job is like one after it. Then only those before stores and syncs count, and those before answers if a
   * property can notice a missing answer.
   */
  cutsOf(call: CachedNodeCall): MidCallCrash[] {
    const { isEveryMessageDue, isEveryRequestSeen, isEveryStepCounted } = this.#rules;
    return call.effects.flatMap((effect, i) => {
      const { kind } = typeof effect === "number" ? { kind: "send" } : effect;
      const isWorthTrying =
        isEveryMessageDue || (isEveryRequestSeen && kind === "answer")
          ? i > 0 || isEveryStepCounted || this.isUp(call.local)
          : i > 0 && isDiskEffect({ kind });
      const remains = isWorthTrying ? remainsAfter(this.#calls, call.local, { call, effects: i }) : [];
      return remains.map((_, lostWrites) => ({ effects: i, lostWrites }));
    });
  }

  #optionsOf(local: number, input: number): PossibleNodeMoves {
    const call = this.#calls.call(local, input);
    const whole = this.#moveOf(call.next, [{ call, effects: call.effects.length }]);
    return { call, isIgnored: isNoOpCall(call), whole, cuts: this.cutsOf(call), crashes: [] };
  }

  #crashAfter(local: number, part: CallWithEffectPrefix | undefined, lostWrites: number): NodeMove {
    const down = stateAfterCrash(this.#calls, local, part, lostWrites);
    return { ...this.start(down, true, part === undefined ? [undefined] : [part, undefined]), lostWrites };
  }

  #moveOf(local: number, parts: NodeMove["parts"]): NodeMove {
    const { inputs } = this.#calls.nodes;
    const effects = parts.flatMap((part) => part?.call.effects.slice(0, part.effects) ?? []);
    const answers = effects.flatMap((effect) =>
      typeof effect !== "number" && effect.kind === "answer" ? effect : [],
    );
    return {
      local,
      sends: effects.flatMap((message) =>
        typeof message === "number" ? { to: inputs.decode(message).to!, message } : [],
      ),
      answers: getOrCreate(
        this.#answerNumbers,
        JSON.stringify(answers),
        () => this.answers.push(answers) - 1,
      ),
      sight: this.#observer.numberOf(
        observeStep(
          this.#calls.nodes.locals,
          parts.filter((part) => part !== undefined),
        ),
      ),
      parts,
      lostWrites: 0,
    };
  }
}

/** The local state of a node that has crashed in `local`, perhaps within a call. */
export function stateAfterCrash(
  calls: NodeCallCache,
  local: number,
  part: CallWithEffectPrefix | undefined,
  lostWrites = 0,
): number {
  return calls.down(
    calls.nodes.locals.decode(local)._host.node,
    remainsAfter(calls, local, part)[lostWrites]!,
  );
}

/** The local states of a node that has crashed between two calls. */
export const crashStatesBetweenCalls = (calls: NodeCallCache, local: number): number[] =>
  remainsAfter(calls, local, undefined).map((stored) =>
    calls.down(calls.nodes.locals.decode(local)._host.node, stored),
  );

/** What can be stored after a crash, by the number of lost writes. */
function remainsAfter(calls: NodeCallCache, local: number, part: CallWithEffectPrefix | undefined): Stored[] {
  const { _host } = calls.nodes.locals.decode(local);
  return disksAfterCrash(diskAfter(_host, part?.call.effects.slice(0, part.effects) ?? []));
}
