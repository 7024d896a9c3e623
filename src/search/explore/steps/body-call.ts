/** Generates the code that calls the body of an action on a packed state. */

import type { Instance, Transition } from "../../../modelling/model/instance.ts";
import { isUntypedParameter, ReusableDraft, type StepLabel } from "../../../modelling/model/plain.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { isHashConsed } from "../../../modelling/schema/plain/hash-consing.ts";
import { rebindParametersOnDraft } from "./choice-loops.ts";
import { eachWordSource } from "./word-source.ts";

/**
 * Generates a call of a transition's body on `draft` with a choice. `before` names the words of the state that `w` was
 * copied from. If a packed draft interrupts the body (see `replaced-parts.ts`), the body runs again on plain data. The
 * surrounding code must declare `given`, because a local variable is faster than one that all functions share.
 */
export function bodyCallSource(
  runs: PlainDataActionRerunner,
  transition: Transition,
  choice: string,
  before: string,
): string {
  const { unit, instance } = runs;
  const call = `${unit.bind(transition.body, "body")}(draft, ${choiceSource(unit, transition, choice)})`;
  const close = unit.afterBody;
  if (runs.areExpected) {
    const everything = (note: GeneratedCodeUnit["touch"]): string =>
      eachWordSource(instance.words, (i) => note(String(i), "-1"));
    const statements = `let given;
      try { given = ${call}, ${close} given; } catch (error) { if (!replaced.isInterrupted) throw error; }
      if (replaced.isInterrupted) {
        ${unit.watcher ? "watcher.lookAtAll();" : ""}
        given = ${unit.bind(runs, "second")}.run(w, ${unit.bind(transition, "transition")}, ${choice}, ${before});
        ${unit.watcher ? unit.markWrite : everything(unit.touch) + unit.writes({ note: everything, write: "" })}
      }
      if (replaced.isPending) replaced.settle();
      return given;`;
    return `${unit.define(statements, "call", (name) => `function ${name}(draft) { ${statements} }`)}(draft)`;
  }
  // The test is inline, because a call for each step would count against V8's inlining budget.
  if (unit.replaced.isForeseen)
    return `(given = ${call}, ${close} replaced.isPending === true && replaced.settle(), given)`;
  const closed = close === "" ? call : `(given = ${call}, ${close} given)`;
  return transition === instance.init ? `replaced.foresee(() => ${closed})` : closed;
}

/**
 * Generates the choice that a body receives. It is made again if it may hold an open array, which is closed by now, or a
 * part that the step of an earlier choice has replaced.
 */
function choiceSource(unit: GeneratedCodeUnit, transition: Transition, choice: string): string {
  const computed =
    unit.opensArrays || unit.replaced.isForeseen ? transition.parameters.filter(isUntypedParameter) : [];
  if (computed.length === 0) return choice;
  const test = unit.bind(mayHoldPart, "mayHoldPart");
  const hasReplaced = unit.replaced.isForeseen ? "replaced.call !== 0" : "false";
  const tests = computed.map(
    ([name]) => `(${unit.opensArrays || hasReplaced} && ${test}(${choice}.${name}, ${hasReplaced}))`,
  );
  const again = `${unit.bind(rebindParametersOnDraft, "chosenAgain")}(draft, ${unit.bind(transition, "transition")}, ${choice})`;
  return `${tests.join(" || ")} ? ${again} : ${choice}`;
}

const MAX_DEPTH = 4;

/** Whether a part of the state may be within a value.  @param ofAnyKind otherwise only arrays count: other parts open theirs on demand */
function mayHoldPart(value: unknown, ofAnyKind: boolean, depth = 0): boolean {
  if (typeof value !== "object" || value === null) return typeof value === "function";
  if ("$path" in value) return ofAnyKind || Array.isArray(value);
  if (isHashConsed(value)) return false;
  const isData = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  return (
    !isData ||
    depth === MAX_DEPTH ||
    Object.values(value).some((part) => mayHoldPart(part, ofAnyKind, depth + 1))
  );
}

/** Runs interrupted bodies again on plain data. */
export class PlainDataActionRerunner {
  readonly unit: GeneratedCodeUnit;
  readonly instance: Instance;
  /** Whether bodies are known to need reruns. If not, the first interruption is thrown to the caller. */
  readonly areExpected: boolean;
  #stage: ReusableDraft | undefined;

  /**
   * @param canRestart whether the caller restarts when a body first replaces a part; other models then pay nothing for
   * that case
   */
  constructor(unit: GeneratedCodeUnit, instance: Instance, canRestart = false) {
    const { assignsElements, keepsReplaced, replacesRecords } = instance.accessPatterns;
    this.unit = unit;
    this.instance = instance;
    this.areExpected = assignsElements || keepsReplaced;
    unit.replaced.isForeseen = this.areExpected || replacesRecords || !canRestart;
  }

  /** Runs a body on plain data and packs the resulting state into `words`.  @returns what the body returned */
  run(words: Int32Array, transition: Transition, choice: StepLabel["choice"], before: Int32Array): unknown {
    const { root, address } = this.instance;
    this.unit.opened.abandon();
    this.#stage ??= new ReusableDraft(this.instance);
    const draft = this.#stage.show(root.load(before, address));
    const answer = transition.body(draft, rebindParametersOnDraft(draft, transition, choice));
    root.store(words, address, this.#stage.state, "");
    return answer;
  }
}
