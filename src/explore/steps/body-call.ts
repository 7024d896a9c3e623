/** Calls of the bodies of actions on packed states. */

import type { Instance, Transition } from "../../model/instance.ts";
import { Stage } from "../../model/plain.ts";
import { Unforeseen } from "../../schema/drafts/replaced.ts";
import type { Unit } from "../../schema/drafts/unit.ts";
import { each } from "./word-source.ts";

/** Calls of each action that are looked at where they replaced a record: the first ones, then ever fewer. */
const FIRST_CALLS = 64;

/**
 * Source of a call of a transition's body on `draft` with a choice; `before` names the words of the state that `w` was copied
 * from. What was a record before it was replaced shows, on packed states, what replaced it. So a body that goes on with one is
 * run again on plain data, which keep what they were. The source around it declares `given`: a variable of the function is
 * faster than one that all functions share.
 */
export function bodyCall(runs: SecondRuns, transition: Transition, choice: string, before: string): string {
  const { unit, instance } = runs;
  const body = unit.bind(transition.body, "body");
  const close = unit.afterBody;
  // A kernel that finds out that records are replaced after all begins again.
  if (runs.areLater && !instance.habits.replacesRecords)
    return close === "" ? `${body}(draft, ${choice})` : `(given = ${body}(draft, ${choice}), ${close} given)`;
  const again = unit.define(SecondRuns, "again", (name) => {
    const second = unit.bind(runs, "second");
    const readAll = each(instance.words, (i) => unit.touch(String(i), "-1"));
    return `function ${name}(answer, turn, choice, before) {
      if (!${second}.isNeeded(answer, w, turn, choice, before)) return answer;
      ${readAll} ${unit.markWrite}
      return ${second}.answer;
    }`;
  });
  const turn = unit.bind({ transition, calls: 0 }, "turn");
  // Asked in place: a call for each step would count against what the engine inlines.
  return `(given = ${body}(draft, ${choice}), ${close} replaced.count === 0 ? given : ${again}(given, ${turn}, ${choice}, ${before}))`;
}

/** A transition, and how often its body replaced a record. */
interface Turn {
  readonly transition: Transition;
  calls: number;
}

/** A call of a body that replaced a record, and what came of it. */
interface Call {
  readonly transition: Transition;
  readonly choice: object;
  readonly before: Int32Array;
  readonly after: Int32Array;
  readonly answer: unknown;
}

/** Bodies that replaced a record, run again on plain data. */
export class SecondRuns {
  readonly unit: Unit;
  readonly instance: Instance;
  /** What the body answered. */
  answer: unknown;
  readonly areLater: boolean;
  /** Calls to be looked at later, if they are not looked at at once. */
  readonly #later: Call[] | undefined;
  #stage: Stage | undefined;

  /**
   * @param areLater whether calls are only looked at by {@link check}, and not where they happen: V8 compiles bodies worse that
   * were given two sorts of drafts.
   */
  constructor(unit: Unit, instance: Instance, areLater = false) {
    this.unit = unit;
    this.instance = instance;
    this.areLater = areLater;
    this.#later = areLater ? [] : undefined;
  }

  /**
   * Whether `words` and {@link answer} are of the second run now, since the first may be wrong.
   * @throws Unforeseen if it was, and this was not known of the model
   */
  isNeeded(answer: unknown, words: Int32Array, turn: Turn, choice: object, before: Int32Array): boolean {
    const { transition } = turn;
    if (this.unit.replaced.take() || this.instance.habits.keepsReplaced) {
      this.answer = this.#run(words, transition, choice, before);
      return true;
    }
    const calls = ++turn.calls;
    if (calls > FIRST_CALLS && (calls & (calls - 1)) !== 0) return false;
    const call = { transition, choice: { ...choice }, before: before.slice(), after: words.slice(), answer };
    if (this.#later === undefined) this.#compare(call);
    else this.#later.push(call);
    return false;
  }

  /** Looks at the calls that were left for later.  @throws Unforeseen likewise */
  readonly check = (): void => {
    for (const call of this.#later?.splice(0) ?? []) this.#compare(call);
  };

  #compare({ transition, choice, before, after, answer }: Call): void {
    const words = new Int32Array(after.length);
    try {
      const again = this.#run(words, transition, choice, before);
      if ((again === false) === (answer === false) && words.every((word, i) => word === after[i])) return;
    } catch {
      // It throws again where it is run on plain data only.
    }
    throw new Unforeseen("keepsReplaced", `${transition.name} reads a record from before it was replaced`);
  }

  /** Has `words` be what comes of a body on plain data.  @returns its answer */
  #run(words: Int32Array, { body }: Transition, choice: unknown, before: Int32Array): unknown {
    const { root, address } = this.instance;
    this.#stage ??= new Stage(this.instance);
    const answer = body(this.#stage.show(root.load(before, address)), choice);
    root.store(words, address, this.#stage.state, "");
    return answer;
  }
}
