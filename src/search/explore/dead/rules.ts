/**
 * The rules of dead-value reduction, as plain data for workers and checkpoints. A rule says that a part of the state is
 * dead while a few other fields, its *guards*, have certain values. Rules are guesses: `proof.ts` checks them.
 */

import { addAncestors } from "../../../base/ancestors.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";

/** What a rule resets, in the leaf with this number. */
export type ResettableStatePart =
  /** The whole value. */
  | { readonly kind: "value"; readonly leaf: number }
  /** Which value an option holds. Whether it holds one stays. */
  | { readonly kind: "content"; readonly leaf: number }
  /** The elements of a set that have these fields. */
  | { readonly kind: "messages"; readonly leaf: number; readonly fields: MessageFieldValues };

export type MessageFieldValues = { readonly [name: string]: unknown };

export interface DeadValueRule {
  readonly part: ResettableStatePart;
  /** The numbers of cells. Their codes are the digits of a *valuation*, the first one leading. */
  readonly guards: readonly number[];
  /** The valuations in which the part is dead. */
  readonly dead: readonly number[];
  /** The observed steps between such valuations that leave the part as it is. */
  readonly edges: readonly (readonly [from: number, to: number])[];
  /** Set if the model declares the rule, which then must not fail. */
  readonly isDeclared?: true;
}

/** The rules that say when a part of the state is dead, for the dead-value reduction. */
export interface DeadValues {
  readonly rules: readonly DeadValueRule[];
  /** Actions that receive messages, and are known to occur. Only they may take steps for a dead message. */
  readonly receivers: readonly number[];
  /** How often the proof has failed, and what that has cost for each family of rules. */
  readonly restarts: number;
  readonly failures?: { readonly [family: string]: number };
}

/** A valuation in which a rule has failed. */
export type DeadValueRuleRefutation = readonly [rule: number, valuation: number];

/** A failure after more states counts twice. */
const CHEAP_STATES = 20_000;
/** Until a family has failed this often, its failed rules are corrected. */
const CORRECTED = 2;
/** Until it has failed this often, its failed rules are dropped. After that, the whole family goes. */
const DROPPED = 4;

/**
 * The rules for the next search, after one with so many `states` has failed. The more a family of related rules has cost,
 * the less is kept of it.
 */
export function reviseDeadValueRules(
  { rules, receivers, restarts, failures: earlier }: DeadValues,
  refutations: readonly DeadValueRuleRefutation[],
  states: number,
  familyOf: (rule: DeadValueRule) => string,
): DeadValues {
  const failures = { ...earlier };
  for (const family of new Set(refutations.map(([rule]) => familyOf(rules[rule]!))))
    failures[family] = (failures[family] ?? 0) + (states <= CHEAP_STATES ? 1 : CORRECTED);
  const kept = rules.flatMap((rule, i) => {
    if (rule.isDeclared) return rule;
    const count = failures[familyOf(rule)] ?? 0;
    const live = refutations.flatMap(([failed, valuation]) => (failed === i ? valuation : []));
    if (count > DROPPED || (live.length > 0 && (count > CORRECTED || rule.part.kind === "content")))
      return [];
    const corrected = withLiveGuardValuations(rule, live);
    return corrected.dead.length > 0 ? corrected : [];
  });
  return { rules: kept, receivers, restarts: restarts + 1, failures };
}

/** A rule whose part is live in these valuations too, and in all that lead there. */
export function withLiveGuardValuations<R extends Pick<DeadValueRule, "dead" | "edges">>(
  rule: R,
  valuations: Iterable<number>,
): R {
  const before = new Map<number, number[]>();
  for (const [from, to] of rule.edges) getOrCreate(before, to, () => []).push(from);
  const live = addAncestors(new Set(valuations), before);
  return {
    ...rule,
    dead: rule.dead.filter((valuation) => !live.has(valuation)),
    edges: rule.edges.filter(([from]) => !live.has(from)),
  };
}
