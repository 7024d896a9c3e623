/**
 * Proves a model by induction, after a search has found nothing. Start reading the prover here.
 *
 * The solver first looks for a counterexample to induction at the size of the search, and then tries each obligation at all
 * sizes. If some stay open, it looks for a counterexample at nearby sizes, tries harder, and looks at larger sizes.
 */

import { setImmediate } from "node:timers/promises";
import type { Instance } from "../model/instance.ts";
import { blankProof, type InductionCounterexample, type Proof, type ProofScope } from "../verdict/proof.ts";
import type { Queries } from "./solver/queries.ts";
import { QUICK, THOROUGH } from "./solver/strategies.ts";
import { AllSizes } from "./stages/all-sizes.ts";
import { SmallSize, smallSizes } from "./stages/small-size.ts";
import { Unprovable } from "./values/execution.ts";

export interface ProofTask {
  /** The model at the bounds of the search. */
  readonly instance: Instance;
  readonly scope: ProofScope;
  /** The actions and faults that the search has seen. Its states satisfy the hypotheses. */
  readonly seen: readonly string[];
  readonly queries: Queries;
  /** Aborted by a limit or an interrupt. */
  readonly signal: AbortSignal;
}

/** A query that proves an obligation, or one that fails to. */
export interface Script {
  readonly name: string;
  readonly text: string;
}

/** The solver's steps for one action at a small size: at first, and once an obligation is open. */
const SMALL_STEPS = { first: 2_000_000, later: 4_000_000 };

export class Prover {
  /** The actions that no state enables, as far as the solver can tell. */
  readonly neverEnabled: string[] = [];
  readonly #task: ProofTask;
  /** The sizes beyond which no state is sought. */
  readonly #large: Instance[] = [];
  #all: AllSizes | undefined;

  constructor(task: ProofTask) {
    this.#task = task;
  }

  /** How many obligations are proved so far. */
  get proved(): number {
    return this.#all === undefined ? 0 : this.#all.attempts.size - this.#all.open.length;
  }

  get scripts(): Script[] {
    const { attempts = [], lemmas } = this.#all ?? {};
    return [
      ...(lemmas?.replies ?? []).map(({ script }) => ({ name: "a lemma about a loop", text: script })),
      ...[...attempts].flatMap(([{ name }, attempt]) =>
        (attempt?.replies ?? []).map(({ script }) => ({ name, text: script })),
      ),
    ];
  }

  /** @throws Error if the solver breaks */
  async prove(): Promise<Proof> {
    const { scope, signal } = this.#task;
    const ending = await this.#stages().catch((error): Partial<Proof> => {
      if (error instanceof Unprovable) return { verdict: "refused", refusal: error.message };
      if (!signal.aborted) throw error;
      return { open: this.#all?.open.map(({ name }) => ({ name, errors: [] })) ?? [] };
    });
    const attempts = [...(this.#all?.attempts.values() ?? [])];
    const recalled = attempts.filter(
      (one) => one?.isProved && one.replies.every(({ isRecalled }) => isRecalled),
    );
    const figures = { obligations: attempts.length, recalled: recalled.length };
    return { ...blankProof(scope), unlimited: this.#all?.unlimited ?? [], ...figures, ...ending };
  }

  async #stages(): Promise<Partial<Proof>> {
    const { instance, scope, queries } = this.#task;
    const all = new AllSizes(instance.model, scope, queries);
    this.#all = all;
    let counterexample = await this.#at(instance, (size) =>
      firstFound(all.actions, (action) => size.refute(action, SMALL_STEPS.first)),
    );
    if (counterexample === undefined) {
      await all.state();
      await all.tryOpen(QUICK);
    }
    counterexample ??= await this.#refuteOpen(all, "near");
    if (counterexample === undefined) await all.tryOpen([...QUICK, ...THOROUGH]);
    counterexample ??= await this.#refuteOpen(all, "far");
    if (counterexample !== undefined)
      return { verdict: counterexample.trace.first.isAssumed ? "not inductive" : "violated", counterexample };
    if (all.open.length > 0) return { open: await Promise.all(all.open.map((one) => all.explain(one))) };
    await Promise.all(all.actions.map((action) => this.#requireEnabled(all, action)));
    return { verdict: "proved" };
  }

  /** Looks for a counterexample to the open obligations. */
  async #refuteOpen({ open }: AllSizes, reach: "near" | "far"): Promise<InductionCounterexample | undefined> {
    const { instance, scope } = this.#task;
    const [names, actions] = [open.map(({ name }) => name), [...new Set(open.map(({ action }) => action))]];
    const refute = async (size: SmallSize, action: string | undefined) =>
      action === undefined ? size.plain.atStart() : size.refute(action, SMALL_STEPS.later, names);
    for (const other of open.length === 0 ? [] : smallSizes(instance, scope.free, reach)) {
      const found = await this.#at(other, (size) => firstFound(actions, (action) => refute(size, action)));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Uses a small size, unless the model is too large to be written out there. */
  async #at<T>(instance: Instance, use: (size: SmallSize) => Promise<T>): Promise<T | undefined> {
    const { scope, queries, signal } = this.#task;
    const isBeyond = (large: Instance): boolean =>
      large !== instance && scope.free.every((name) => instance.bounds[name]! >= large.bounds[name]!);
    if (this.#large.some(isBeyond)) return undefined;
    await setImmediate();
    signal.throwIfAborted();
    try {
      const size = new SmallSize(instance, {
        scope,
        queries,
        isRoomChecked: this.#all!.unlimited.length === 0,
      });
      if (size.isLarge) this.#large.push(instance);
      return await use(size);
    } catch (error) {
      if (error instanceof Unprovable) return undefined;
      throw error;
    }
  }

  /** From contradictory hypotheses everything follows. So each action needs a plain state that satisfies them and enables it. */
  async #requireEnabled(all: AllSizes, action: string): Promise<void> {
    let isEnabled = this.#task.seen.includes(action);
    for (const instance of isEnabled ? [] : smallSizes(this.#task.instance, this.#task.scope.free, "near")) {
      isEnabled = (await this.#at(instance, (size) => size.enables(action, SMALL_STEPS.later))) === true;
      if (isEnabled) break;
    }
    if (!isEnabled) this.neverEnabled.push(action);
    else if (await all.isContradictory(action))
      throw new Error(`the formulas say that ${action} is never enabled, but it is`);
  }
}

/** The first result in the order of `items`, whichever comes sooner. */
async function firstFound<I, T>(
  items: readonly I[],
  attempt: (item: I) => Promise<T | undefined>,
): Promise<T | undefined> {
  const tries: Promise<T | undefined>[] = [];
  for (const item of items) {
    tries.push(attempt(item));
    // A later try may fail while an earlier one is awaited.
    tries.at(-1)!.catch(() => {});
    // The solver's threads start on it while this thread translates the next.
    await setImmediate();
  }
  for (const one of tries) if ((await one) !== undefined) return one;
  return undefined;
}
