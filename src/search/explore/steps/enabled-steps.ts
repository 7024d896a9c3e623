/**
 * Lists the enabled steps of a packed state with their successor states. The search uses the kernel instead; all else
 * uses this.
 */

import { PURITY_BREACH_MESSAGES } from "../../../modelling/model/audit/breach.ts";
import type { ParameterValues } from "../../../modelling/model/choice.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { ActionWithChoice } from "../../../modelling/model/plain.ts";
import { runRethrowingSwallowed } from "../../../modelling/schema/drafts/alarm.ts";
import { type AccessMasks, GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { type AccessPatterns, Unforeseen } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { bodyCallSource, PlainDataActionRerunner } from "./body-call.ts";
import { choiceLoopsSource } from "./choice-loops.ts";
import { contractBreachSource, synchronousResultCheckSource, throwContractBreach } from "./contract.ts";
import { eachWordSource, stateDraftSource } from "./word-source.ts";
import { allocateOffHeapWords, growWords } from "./words.ts";

/** A step from a state: the index of its transition, and the state it leads to. */
export interface Successor {
  readonly action: number;
  readonly after: Int32Array;
}

/** The generated functions. */
interface Compiled {
  /** Lists the steps of all actions. */
  readonly list: () => void;
  /** Lists the steps of one action. */
  readonly listOf: readonly (() => void)[];
  /** Calls back for each enabled step of one action; the state it leads to is in the draft. */
  readonly eachOf: readonly ((visit: (choice: ParameterValues) => void) => void)[];
  /** Checks that no body has changed the guarded arrays of the draft.  @throws Unforeseen */
  readonly audit: () => void;
  /** Whether a body has been interrupted without a rerun. It may have caught the error, so its steps may be wrong. */
  readonly isOutdated: () => boolean;
}

const FIRST_CAPACITY = 64;

export class EnabledStepEnumerator {
  /** The current state. Write it, then call {@link list}. */
  readonly before: Int32Array;
  /** How many steps there are. */
  count = 0;
  /** How many calls of bodies there were so far, if accesses are noted: a measure of work. */
  calls = 0;
  /** The action of each step. Steps are in the order of actions, then of choices. */
  actions = new Int32Array(FIRST_CAPACITY);
  /** The state each step leads to, one after another. */
  after: Int32Array;
  readonly #instance: Instance;
  readonly #words: number;
  readonly #notes: AccessMasks | undefined;
  readonly #draft: Int32Array;
  #compiled: Compiled;

  /** @param notes masks in which to record what the actions read and write */
  constructor(instance: Instance, notes?: AccessMasks) {
    const { words } = instance;
    this.#words = words;
    this.#instance = instance;
    this.#notes = notes;
    this.before = allocateOffHeapWords(words);
    this.after = new Int32Array(FIRST_CAPACITY * words);
    this.#draft = allocateOffHeapWords(words);
    this.#compiled = this.#compile();
  }

  #compile(): Compiled {
    const instance = this.#instance;
    const { words, transitions, accessPatterns } = instance;
    // A unit with notes would record the indexing in bodies as that of properties.
    const seen = this.#notes ? { ...accessPatterns } : accessPatterns;
    const unit = new GeneratedCodeUnit(this.#draft, this.#notes, seen);
    const draft = stateDraftSource(unit, instance);
    const before = unit.bind(this.before, "before");
    const steps = unit.bind(this, "steps");
    const complain = contractBreachSource(unit, instance);
    const runs = new PlainDataActionRerunner(unit, instance);
    const restore = eachWordSource(words, (i) => `w[${i}] = ${before}[${i}];`);
    const changed = unit.differsFrom(before);
    const loops = (action: number, visit: (choice: string) => string): string =>
      choiceLoopsSource(
        unit,
        instance,
        transitions[action]!,
        before,
        (choice) => `{
          let given; ${this.#notes ? `${steps}.calls++;` : ""}
          const answer = ${bodyCallSource(runs, transitions[action]!, choice, before)};
          ${synchronousResultCheckSource("answer", (what) => complain(action, what))}
          if (answer !== false) {
            ${visit(choice)}
            ${restore}
          } else if (${changed}) ${complain(action, PURITY_BREACH_MESSAGES.wrote, before)}
        }`,
      );
    const isOutdated = (): boolean => seen.keepsReplaced && !runs.areExpected;
    return unit.evaluate(`(() => {
      const draft = ${draft};
      function restore() { ${restore} }
      function add(action) {
        const count = ${steps}.count;
        if (count === ${steps}.actions.length) ${steps}.grow();
        ${steps}.actions[count] = action;
        const after = ${steps}.after, at = count * ${words};
        ${eachWordSource(words, (i) => `after[at + ${i}] = w[${i}];`)}
        ${steps}.count = count + 1;
      }
      ${transitions.map((_, i) => `function list${i}() { ${loops(i, () => `add(${i});`)} }`).join("\n")}
      ${transitions.map((_, i) => `function each${i}(visit) { ${restore} ${loops(i, (choice) => `visit(${choice});`)} }`).join("\n")}
      return {
        list() { ${restore} ${transitions.map((_, i) => `list${i}();`).join(" ")} },
        listOf: [${transitions.map((_, i) => `() => { restore(); list${i}(); }`).join(", ")}],
        eachOf: [${transitions.map((_, i) => `each${i}`).join(", ")}],
        audit: ${unit.bind(unit.checkGuarded, "checkGuarded")},
        isOutdated: ${unit.bind(isOutdated, "isOutdated")},
      };
    })()`);
  }

  /**
   * Lists the steps of the state in {@link before}, including those that change nothing. If an action throws, the steps
   * before it stay listed; a search sees the same ones.
   * @param action the index of the only transition to try
   * @throws what an action throws, and Breach if one breaks its contract
   */
  list(action?: number): void {
    do this.count = 0;
    while (!this.#tryBodies(action === undefined ? this.#compiled.list : this.#compiled.listOf[action]!));
  }

  /**
   * Runs generated code that calls bodies.
   * @returns `false` if a body had an access pattern that the code did not provide for. The new code does, and the caller must try again.
   */
  #tryBodies(code: () => void): boolean {
    const { audit, isOutdated } = this.#compiled;
    let pattern: keyof AccessPatterns = "keepsReplaced";
    try {
      runRethrowingSwallowed(code);
      audit();
      if (!isOutdated()) return true;
    } catch (error) {
      if (error instanceof Unforeseen) pattern = error.pattern;
      else if (!isOutdated()) throw error;
    }
    this.#instance.accessPatterns[pattern] = true;
    this.#compiled = this.#compile();
    return false;
  }

  /** Lists the steps again, to check that bodies are deterministic.  @throws Breach if the steps differ */
  listAgain(): void {
    const words = this.#words;
    const count = this.count;
    const actions = this.actions.slice(0, count);
    const after = this.after.slice(0, count * words);
    this.list();
    for (let step = 0; step < Math.max(count, this.count); step++) {
      const was = step < count ? actions[step]! : Infinity;
      const is = step < this.count ? this.actions[step]! : Infinity;
      const [before, now] = [after, this.after].map((all) => all.subarray(step * words, (step + 1) * words));
      if (was !== is) throwContractBreach(this.#instance, Math.min(was, is), PURITY_BREACH_MESSAGES.differs);
      if (before!.some((word, i) => word !== now![i]))
        throwContractBreach(this.#instance, was, PURITY_BREACH_MESSAGES.differs, before, now);
    }
  }

  /** A copy of the listed steps. */
  get found(): Successor[] {
    const words = this.#words;
    return Array.from({ length: this.count }, (_, step) => ({
      action: this.actions[step]!,
      after: this.after.slice(step * words, (step + 1) * words),
    }));
  }

  /** The steps of `state`.  @throws as {@link list} does */
  of(state: Int32Array): Successor[] {
    this.before.set(state);
    this.list();
    return this.found;
  }

  /** For each listed step, the events that it counts. */
  told(): (readonly string[])[] {
    const told: (readonly string[])[] = [];
    for (const [action, { tells }] of this.#instance.transitions.entries())
      this.#compiled.eachOf[action]!((choice) => told.push(tells?.(choice) ?? []));
    return told;
  }

  /** Makes room for more steps; called by generated code. */
  grow(): void {
    this.actions = growWords(this.actions);
    this.after = growWords(this.after);
  }

  /** Whether a step changes the state. */
  changes(step: number): boolean {
    for (let i = 0; i < this.#words; i++) {
      if (this.after[step * this.#words + i] !== this.before[i]) return true;
    }
    return false;
  }

  /** The index of the listed step with this action and choice; −1 if it is not enabled. */
  find({ action, choice }: ActionWithChoice): number {
    return this.#search(action, (other) => (this.#likeness(action, choice, other) === 1 ? 1 : 0));
  }

  /** The listed step of this action that changes the state and has the most similar choice; −1 if there is none. */
  findLike({ action, choice }: ActionWithChoice): number {
    return this.#search(action, (other, step) =>
      this.changes(step) ? 1 + this.#likeness(action, choice, other) : 0,
    );
  }

  /** The first step by an action with the highest score above 0; −1 without one. */
  #search(action: number, score: (choice: ParameterValues, step: number) => number): number {
    let step = 0;
    while (step < this.count && this.actions[step]! < action) step++;
    let best = 0;
    let found = -1;
    this.#compiled.eachOf[action]!((choice) => {
      const reached = score(choice, step);
      if (reached > best) [best, found] = [reached, step];
      step++;
    });
    return found;
  }

  /** The name of the first step by `action` from the state in {@link before} to `after`.  @throws RangeError without one */
  nameOf(action: number, after: Int32Array): ActionWithChoice {
    let name: ActionWithChoice | undefined;
    const findName = (): void => {
      name = undefined;
      this.#compiled.eachOf[action]!((choice) => {
        if (name === undefined && after.every((word, i) => word === this.#draft[i]))
          name = { action, choice: { ...choice } };
      });
    };
    // The steps of this state need not have been listed, so its bodies may run here for the first time.
    while (!this.#tryBodies(findName));
    if (name === undefined)
      throw new RangeError(`${this.#instance.transitions[action]!.name} ${PURITY_BREACH_MESSAGES.differs}`);
    return name;
  }

  /** The fraction of an action's parameters that are equal in two choices. */
  #likeness(action: number, a: ParameterValues, b: ParameterValues): number {
    const { parameters } = this.#instance.transitions[action]!;
    const same = parameters.filter(([name, domain]) => {
      const [x, y] = [a[name], b[name]];
      return x === y || (typeof x === "object" && domain.print(x) === domain.print(y));
    });
    return parameters.length === 0 ? 1 : same.length / parameters.length;
  }
}
