/** Reports action bodies that break their contract, for instance by writing to the state and then returning `false`. */

import { actionPurityError, PURITY_BREACH_MESSAGES } from "../../../modelling/model/audit/breach.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { stateDiffLines } from "../../../modelling/schema/diff.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";

/**
 * Throws an error that says `what` a transition did wrong; −1 stands for `init`. If `than` and `words` are given, they
 * are states that should be equal, and the message names the fields that differ.
 * @throws Breach
 */
export function throwContractBreach(
  { root, address, transitions, init }: Instance,
  transition: number,
  what: string,
  than?: Int32Array,
  words?: Int32Array,
): never {
  const [expected, found] = [than, words].map((state) => state && root.load(state, address));
  const fields = expected && found ? stateDiffLines(root, expected, found) : [];
  const where = fields.length > 0 ? ` (${fields.join(", ")})` : "";
  throw actionPurityError((transitions[transition] ?? init).name, what + where);
}

/** Returns a generator of calls of {@link throwContractBreach}. `than` names the words that `w` should equal. */
export function contractBreachSource(
  unit: GeneratedCodeUnit,
  instance: Instance,
): (transition: number, what: string, than?: string) => string {
  const [name, of] = [unit.bind(throwContractBreach, "breach"), unit.bind(instance, "instance")];
  return (transition, what, than = "undefined") =>
    `${name}(${of}, ${transition}, ${JSON.stringify(what)}, ${than}, w);`;
}

/** Generates a check that a body's `answer` is no promise or generator. `complain` generates the code that reports it. */
export function synchronousResultCheckSource(answer: string, complain: (what: string) => string): string {
  return `if (${answer} instanceof Promise) ${complain(PURITY_BREACH_MESSAGES.promise)}
    if (typeof ${answer} === "object" && ${answer}?.[Symbol.toStringTag] === "Generator") ${complain(PURITY_BREACH_MESSAGES.generator)}`;
}
