/**
 * Finds the cheapest clause that holds in all samples and fails in a given state. Each binder and each plain literal
 * costs 1, and a clause may have one quantified literal, which costs 1 to 6.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { spendWorkSteps, workStepsSpent } from "../../prove/logic/work.ts";
import { type ClauseExpression, mentionsVariable, negateExpression } from "../language/expression.ts";
import { bindsOnlyAdoRound } from "../language/quantified.ts";
import type { InferenceVocabulary } from "../language/signature.ts";
import { type ClauseTemplate, clauseTemplatesOf, hasRoomForAnotherBinder } from "../language/templates.ts";
import { buildClause, type Clause, clauseExcludesSample } from "./clause.ts";
import {
  AtomHittingSetSearch,
  type ChosenAtoms,
  type DeadEndStep,
  groupMemberIndices,
} from "./hitting-set.ts";
import type { StateSample } from "./sizes.ts";
import { AtomTable, type AtomTruthTableRow, type CostTier, hasBit } from "./table.ts";

export interface ClauseCriteria {
  readonly maxCost: number;
  readonly mayBeDeep: boolean;
  readonly deadEnds: readonly DeadEndStep[];
  isBanned(clause: Clause): boolean;
  /** Further counterexamples of the same step. */
  others(): readonly StateSample[];
}

/** The clauses of one template with the same kinds of atoms. */
interface Family {
  readonly table: AtomTable;
  readonly hasFarAtoms: boolean;
  readonly tier: CostTier | undefined;
  /** The most plain literals. */
  readonly literals: number;
  readonly cost: number;
}

const MAX_LITERALS = { alone: 5, withQuantified: 3 };
const MIN_QUANTIFIED_COST = 2;
/** To choose the strongest quantified atom, at most so many candidates are scored, on at most so many rows. */
const STRONGEST = { members: 400, rows: 60 };
/**
 * Ends a search that repeats itself. A refuted clause leaves a row that refutes it, except where a set has more elements than a word has
 * bits, and then the same clause can be proposed again.
 */
const MAX_REFUTED = 3000;
const TYPICAL_SAMPLES = 64;
const FURTHER_STEPS = 2_000_000;

const STRICTER = { "!==": ["<", ">"], "<=": ["<", "==="], ">=": [">", "==="] } as const;

export class SeparatingClauseFinder {
  /** The states in which a clause must hold. One that refutes a clause moves forward, so that it is tried sooner next time. */
  readonly samples: StateSample[] = [];
  readonly templates: readonly ClauseTemplate[];
  readonly #signature: InferenceVocabulary;
  readonly #tables = new Map<ClauseTemplate, AtomTable>();
  /** The dead ends that have ruled out a clause of each table. */
  readonly #deadEnds = new Map<AtomTable, DeadEndStep[]>();
  /** For each clause's key, the number of samples when it last held in all of them. Samples are never removed. */
  readonly #held = new Map<string, number>();

  constructor(signature: InferenceVocabulary) {
    this.#signature = signature;
    this.templates = clauseTemplatesOf(signature);
  }

  /** The cheapest clause that excludes `state`, or a slightly costlier one that excludes more of the `others`. */
  separate(state: StateSample, sought: ClauseCriteria): Clause | undefined {
    const { maxCost, mayBeDeep, others } = sought;
    const start = workStepsSpent();
    let best: { clause: Clause; score: number; maxCost: number; maxSteps: number } | undefined;
    for (let cost = 1; cost <= Math.min(maxCost, best?.maxCost ?? maxCost); cost++)
      for (const [family, bad] of this.#badRowsAt(cost, state, mayBeDeep)) {
        if (best && (best.score === others().length || workStepsSpent() > best.maxSteps)) return best.clause;
        const found = this.#clauseAgainst([bad], family, sought, best ? best.score + 1 : 0);
        if (found === undefined) continue;
        const clause = this.#widen(found, bad, family, sought);
        const maxSteps = workStepsSpent() + Math.max(FURTHER_STEPS, workStepsSpent() - start);
        best = { maxCost: cost + 1, maxSteps, ...best, clause, score: scoreOf(clause, sought) };
      }
    return best?.clause;
  }

  /** The rows of a state that a clause of this cost could exclude. Those of deep families come last. */
  *#badRowsAt(cost: number, state: StateSample, mayBeDeep: boolean): Generator<[Family, AtomTruthTableRow]> {
    for (const isDeep of mayBeDeep ? [false, true] : [false])
      for (const family of this.#families(state, cost, isDeep))
        for (const bad of badRows(family, state)) yield [family, bad];
  }

  /** A clause of the same family that excludes more of the `others`. */
  #widen(first: Clause, bad: AtomTruthTableRow, family: Family, sought: ClauseCriteria): Clause {
    let clause = first;
    for (const other of sought.others())
      for (const row of badRows(family, other)) {
        if (clauseExcludesSample(clause, other)) break;
        clause = this.#clauseAgainst([bad, row], family, sought, scoreOf(clause, sought) + 1) ?? clause;
      }
    return clause;
  }

  *#families(state: StateSample, cost: number, isDeep: boolean): Generator<Family> {
    for (const template of this.templates.filter((one) => one.cost <= cost)) {
      const table = getOrCreate(
        this.#tables,
        template,
        () => new AtomTable(this.#signature, template, this.samples.slice(-TYPICAL_SAMPLES)),
      );
      const left = cost - template.cost;
      const plain = { table, cost, hasFarAtoms: false, tier: undefined };
      if (table.rowsOf(state).length === 0) continue;
      if (!isDeep && left <= MAX_LITERALS.alone) yield { ...plain, literals: left };
      if (!hasRoomForAnotherBinder(template)) continue;
      const literals = left - Math.max(1, template.cost);
      if (!isDeep && literals > 0 && literals <= MAX_LITERALS.alone)
        yield { ...plain, literals, hasFarAtoms: true };
      const least = bindsOnlyAdoRound(this.#signature, template.binders) ? 1 : MIN_QUANTIFIED_COST;
      for (const tier of left < least ? [] : table.quantified.tiers)
        if (tier.isDeep === isDeep && tier.cost <= left && left - tier.cost <= MAX_LITERALS.withQuantified)
          yield { ...plain, tier, literals: left - tier.cost };
    }
  }

  #clauseAgainst(
    [bad, also = bad]: readonly [AtomTruthTableRow, AtomTruthTableRow?],
    family: Family,
    sought: ClauseCriteria,
    leastScore: number,
  ): Clause | undefined {
    const { deadEnds, isBanned } = sought;
    const { table, tier, hasFarAtoms } = family;
    const allowed = (hasFarAtoms ? table.all : table.near).map(
      (bits, i) => bits & ~(bad.plain[i]! ^ also.plain[i]!),
    );
    const members = tier && falseMembers(table, tier, bad, also);
    const known = getOrCreate(this.#deadEnds, table, () => []);
    const relevant = known.filter((step) => deadEnds.includes(step));
    const search = new AtomHittingSetSearch(table, bad, relevant);
    for (let refuted = 0; refuted < MAX_REFUTED && members?.length !== 0; refuted++) {
      const choice = search.extend({ atoms: [], members }, table.refuting, family.literals, allowed);
      if (choice === undefined) break;
      const clause = clauseIn(family, literalsOf(table, bad, choice));
      if (leastScore > 0 && scoreOf(clause, sought) < leastScore) break;
      const step = deadEnds.find((one) => leadsOut(clause, one));
      if (step !== undefined) for (const steps of [known, relevant]) steps.push(step);
      else if (this.#holds(table, clause)) {
        const strictest = this.#tightenComparisons(family, clause, choice, deadEnds);
        return isBanned(strictest) || !usesAllVariables(strictest) ? undefined : strictest;
      }
    }
    return undefined;
  }

  /** Whether a clause holds in all samples. If it does not, the row that refutes it is added to `table`. */
  #holds(table: AtomTable, clause: Clause): boolean {
    const { samples } = this;
    if (this.#held.get(clause.key) === samples.length) return true;
    for (let i = 0; i < samples.length; i++) {
      const sample = samples[i]!;
      spendWorkSteps(STEPS_PER_SAMPLE);
      const tuple = clause.counterexampleIn(sample);
      if (tuple === undefined) continue;
      table.refuting.push(table.rowOf(sample, tuple));
      [samples[i], samples[i >> 3]] = [samples[i >> 3]!, sample];
      return false;
    }
    this.#held.set(clause.key, samples.length);
    return true;
  }

  /** The clause with `<` for `!==` and the like, where that holds too. */
  #tightenComparisons(
    family: Family,
    first: Clause,
    { atoms }: ChosenAtoms,
    deadEnds: readonly DeadEndStep[],
  ): Clause {
    let clause = first;
    for (const [i, atom] of atoms.toSorted((a, b) => a - b).entries()) {
      const literal = clause.literals[i]!;
      if (literal.kind !== "compare" || !family.table.atoms[atom]!.isOrdered || clause.isDeep) continue;
      const others = (STRICTER[literal.by as keyof typeof STRICTER] ?? []).map((by) =>
        clauseIn(family, clause.literals.with(i, { ...literal, by })),
      );
      const isUsable = (other: Clause): boolean =>
        !deadEnds.some((step) => leadsOut(other, step)) && this.#holds(family.table, other);
      clause = others.find(isUsable) ?? clause;
    }
    return clause;
  }
}

const STEPS_PER_SAMPLE = 50;

const scoreOf = (clause: Clause, { others }: ClauseCriteria): number =>
  others().filter((other) => clauseExcludesSample(clause, other)).length;

const leadsOut = (clause: Clause, { before, after }: DeadEndStep): boolean =>
  clauseExcludesSample(clause, after) && !clauseExcludesSample(clause, before);

/** Whether a clause mentions all its variables over domains. If not, a cheaper clause says the same, and that one was ruled out. */
const usesAllVariables = ({ template, test }: Clause): boolean =>
  template.binders.every(({ variable, over }) => over.kind !== "domain" || mentionsVariable(test, variable));

function badRows({ table, tier }: Family, state: StateSample): Iterable<AtomTruthTableRow> {
  const rows = table.rowsOf(state);
  return tier ? rows : new Map(rows.map((row) => [row.plain.join(), row])).values();
}

/** The members of a tier that give a literal which is false in a row. */
function falseMembers(
  { quantified }: AtomTable,
  { bits }: CostTier,
  row: AtomTruthTableRow,
  also: AtomTruthTableRow,
): number[] {
  const members: number[] = [];
  const own = quantified.bitsOf(row);
  const other = quantified.bitsOf(also);
  for (let word = 0; word < own.length; word++) {
    const usable = (~own[word]! | quantified.negatable[word]!) & bits[word]! & ~(own[word]! ^ other[word]!);
    if (usable !== 0) members.push(word, usable);
  }
  return members;
}

function literalsOf(
  table: AtomTable,
  bad: AtomTruthTableRow,
  { atoms, members }: ChosenAtoms,
): ClauseExpression[] {
  const falseIn = (bits: Int32Array, i: number, test: ClauseExpression): ClauseExpression =>
    hasBit(bits, i) ? negateExpression(test) : test;
  const plain = atoms.toSorted((a, b) => a - b).map((i) => falseIn(bad.plain, i, table.atoms[i]!.test));
  if (members === undefined) return plain;
  const { quantified } = table;
  const bits = quantified.bitsOf(bad);
  const rows = table.refuting
    .flatMap((row) => (row.quantified ? [row.quantified] : []))
    .slice(-STRONGEST.rows);
  const weaknessOf = (i: number): number =>
    rows.filter((own) => hasBit(own, i) !== hasBit(bits, i)).length + quantified.members[i]!.kind.rank;
  const scored = groupMemberIndices(members)
    .slice(0, STRONGEST.members)
    .map((member) => ({ member, weakness: weaknessOf(member) }));
  const { member } = scored.reduce((best, other) => (other.weakness < best.weakness ? other : best));
  const { kind, conjuncts } = quantified.members[member]!;
  return [...plain, falseIn(bits, member, kind.testOf(conjuncts))];
}

const clauseIn = (
  { table: { template, generator }, tier, cost }: Family,
  literals: readonly ClauseExpression[],
): Clause => buildClause({ template, literals, cost, isDeep: tier?.isDeep === true }, generator);
