/** Guesses which parts of a model's states are dead, and when. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { bitsIntersect } from "../../../modelling/schema/drafts/bits.ts";
import { symmetrySortOf } from "../../../modelling/schema/renaming.ts";
import { type GuardBitField, readGuardValuation, readPackedBitField } from "./cells.ts";
import {
  FINER_RULE_MIN_GAIN,
  type GuessedDeadValueRule,
  guessDeadValueRule,
  subsets,
} from "./guess-guards.ts";
import { summarizeReadDependencies } from "./needs.ts";
import type { DeadValueRule, MessageFieldValues } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";
import type { SampledAccessEvidence } from "./walks.ts";

/** How many fields may tell the messages of a set apart. */
const MAX_KEYS = 2;
/** How many of a message's simple fields, from the first, are candidates for that. */
const FIRST_KEYS = 5;
/** Related rules are worth their proof if they reset so many values for each sampled state. */
const MIN_GAIN = 0.02;

/** The `declared` rules and the guessed ones that fit in with them. No rule resets what another has as a guard. */
export function guessDeadValueRules(
  map: StateBitLayout,
  evidence: SampledAccessEvidence,
  declared: readonly DeadValueRule[],
): DeadValueRule[] {
  const leaves = [...map.leaves.keys()].filter((leaf) => map.canBeDead(leaf));
  const ofFields = leaves.flatMap((leaf) => (map.recordsIn(leaf) ? [] : ofField(map, evidence, leaf)));
  const mortal = new Set(
    [...declared, ...ofFields.map(({ rule }) => rule)].map(({ part }) => map.leaves[part.leaf]!.pattern),
  );
  const ofSets = leaves.flatMap((leaf) =>
    map.recordsIn(leaf) ? guessDeadMessageRules(map, evidence, leaf, mortal) : [],
  );
  const families = new Map<string, GuessedDeadValueRule[]>();
  for (const one of [...ofFields, ...ofSets])
    getOrCreate(families, map.nameOf(one.rule.part), () => []).push(one);
  const rules = [...declared];
  const patternOf = ({ part }: DeadValueRule): string => map.leaves[part.leaf]!.pattern;
  const worthwhile = [...families.values()].filter((family) => isWorthwhile(family, evidence));
  for (const { rule } of worthwhile
    .sort((a, b) => countValuesResetByRules(b) - countValuesResetByRules(a))
    .flat()) {
    const isTaken = declared.some((other) => patternOf(other) === patternOf(rule));
    if (
      !isTaken &&
      rules.every((other) => !doesRuleResetGuard(map, rule, other) && !doesRuleResetGuard(map, other, rule))
    )
      rules.push(rule);
  }
  return rules;
}

/** Whether a rule or one of its relatives resets a guard of `other`. The content of an option is no part of its own guard. */
export function doesRuleResetGuard(
  map: StateBitLayout,
  { part }: DeadValueRule,
  other: DeadValueRule,
): boolean {
  if (part.kind === "content" && other.part.kind === "content") return false;
  return other.guards.some((cell) => map.cells[cell]!.leaf.pattern === map.leaves[part.leaf]!.pattern);
}

export const countValuesResetByRules = (guessed: readonly GuessedDeadValueRule[]): number =>
  guessed.reduce((sum, { gain }) => sum + gain, 0);

const isWorthwhile = (
  related: readonly GuessedDeadValueRule[],
  { isComplete, states }: SampledAccessEvidence,
): boolean => isComplete || countValuesResetByRules(related) >= MIN_GAIN * states.length;

function ofField(map: StateBitLayout, evidence: SampledAccessEvidence, leaf: number): GuessedDeadValueRule[] {
  const held = evidence.states.map((state) => (bitsIntersect(map.bits[leaf]!, state) ? 1 : 0));
  return [
    guessDeadValueRule(map, evidence, { kind: "value", leaf }, held),
    ofContent(map, evidence, leaf),
  ].filter((one) => one !== undefined);
}

/** The rule for an option of which steps only ask whether it holds a value. */
function ofContent(
  map: StateBitLayout,
  evidence: SampledAccessEvidence,
  leaf: number,
): GuessedDeadValueRule | undefined {
  const part = { kind: "content", leaf } as const;
  if (!map.hasContent(leaf) || summarizeReadDependencies(map, evidence, part).needed.size > 0)
    return undefined;
  const guard = map.cells.findIndex((cell) => cell.leaf === map.leaves[leaf]);
  const cell = map.cells[guard]!;
  const gain = evidence.states.filter((state) => readPackedBitField(state, cell) > 1).length;
  const dead = Array.from({ length: cell.size - 1 }, (_, i) => i + 1);
  return gain > 0 ? { rule: { part, guards: [guard], dead, edges: [] }, gain } : undefined;
}

/** Tries ways to sort a set's messages into classes, such as by ballot, with one rule for each class. */
export function guessDeadMessageRules(
  map: StateBitLayout,
  evidence: SampledAccessEvidence,
  leaf: number,
  mortal: ReadonlySet<string>,
): GuessedDeadValueRule[] {
  const { type, address } = map.leaves[leaf]!;
  const statesOf = new Map<MessageFieldValues, number[]>();
  for (const [i, state] of evidence.states.entries())
    for (const message of type.load(state, address) as MessageFieldValues[])
      getOrCreate(statesOf, message, () => []).push(i);
  let [best, bestKeys]: [GuessedDeadValueRule[], readonly string[]] = [[], []];
  for (const keys of subsets(map.keysOf(leaf).slice(0, FIRST_KEYS), MAX_KEYS)) {
    // Once a field has paid, further fields only refine its classes.
    if (keys.length > bestKeys.length && !bestKeys.every((name) => keys.includes(name))) continue;
    const classes = new Map<string, { readonly fields: MessageFieldValues; readonly held: number[] }>();
    for (const [message, states] of statesOf) {
      const fields = Object.fromEntries(keys.map((name) => [name, message[name]]));
      const { held } = getOrCreate(classes, JSON.stringify(fields), () => ({
        fields,
        held: evidence.states.map(() => 0),
      }));
      for (const state of states) held[state]!++;
    }
    const guessed = [...classes.values()].flatMap(
      ({ fields, held }) =>
        guessDeadValueRule(map, evidence, { kind: "messages", leaf, fields }, held, { mortal }) ?? [],
    );
    if (
      countValuesResetByRules(guessed) >
      countValuesResetByRules(best) * (keys.length > bestKeys.length ? FINER_RULE_MIN_GAIN : 1)
    )
      [best, bestKeys] = [guessed, keys];
  }
  // A second rule's gain is a guess, and must not count.
  const second = best.flatMap(({ rule }) => secondRule(map, evidence, rule) ?? []);
  return [...best, ...second.map(({ rule }) => ({ rule, gain: 0 }))];
}

/**
 * A class can die in a second way: a vote is dead once its proposal is committed, and also once no node can accept it.
 * Walks seldom show that, so the guards are given: one field of every node, which steps of several nodes have read with it.
 */
function secondRule(
  map: StateBitLayout,
  evidence: SampledAccessEvidence,
  { part, guards, dead }: DeadValueRule,
): GuessedDeadValueRule | undefined {
  const first = guards.map((cell) => map.cells[cell]!);
  const isDead = new Set(dead);
  const { cells } = summarizeReadDependencies(map, evidence, part);
  const patternOf = ({ leaf }: GuardBitField): string => leaf.pattern;
  const ofNodes = (cell: GuardBitField): boolean =>
    !first.map(patternOf).includes(patternOf(cell)) &&
    cell.leaf.indices.some(({ type }) => symmetrySortOf(type));
  const field = cells.find(
    (cell) => ofNodes(cell) && cells.some((other) => other !== cell && patternOf(other) === patternOf(cell)),
  );
  if (field === undefined) return undefined;
  const left = evidence.states.map((state) => (isDead.has(readGuardValuation(state, first)) ? 0 : 1));
  return guessDeadValueRule(map, evidence, part, left, {
    given: map.cells.filter((cell) => patternOf(cell) === patternOf(field)),
  });
}
