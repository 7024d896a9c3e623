/**
 * Chooses the atoms of a clause. Each of its literals is false in one *bad* row, so the clause holds in another row only if that
 * differs from the bad one in one of the atoms: they must *hit* it.
 */

import { bitCount } from "../../../modelling/schema/drafts/layout.ts";
import { spendWorkSteps } from "../../prove/logic/work.ts";
import type { StateSample } from "./sizes.ts";
import { type AtomTable, type AtomTruthTableRow, hasBit } from "./table.ts";

/** A step from a state that no simple clause excludes. It is no use to try a clause that holds before it and not after it. */
export interface DeadEndStep {
  readonly before: StateSample;
  readonly after: StateSample;
}

/** Some quantified atoms: the index of a word and its bits, for each word that has any. */
type Members = readonly number[];

export interface ChosenAtoms {
  readonly atoms: readonly number[];
  /** If the clause has a quantified atom: those that will do. */
  readonly members: Members | undefined;
}

export function groupMemberIndices(members: Members): number[] {
  const all: number[] = [];
  for (let i = 0; i < members.length; i += 2) all.push(...bitsIn(members[i]!, members[i + 1]!));
  return all;
}

function bitsIn(word: number, bits: number): number[] {
  const all: number[] = [];
  for (let rest = bits; rest !== 0; rest &= rest - 1) all.push(32 * word + 31 - Math.clz32(rest & -rest));
  return all;
}

export class AtomHittingSetSearch {
  readonly #table: AtomTable;
  readonly #bad: AtomTruthTableRow;
  readonly #deadEnds: readonly DeadEndStep[];

  /** @param deadEnds may grow between searches */
  constructor(table: AtomTable, bad: AtomTruthTableRow, deadEnds: readonly DeadEndStep[]) {
    this.#table = table;
    this.#bad = bad;
    this.#deadEnds = deadEnds;
  }

  /** Adds at most `left` of the `allowed` atoms to a choice, so that it hits some rows. */
  extend(
    choice: ChosenAtoms,
    rows: readonly AtomTruthTableRow[],
    left: number,
    allowed: Int32Array,
  ): ChosenAtoms | undefined {
    let { atoms, members } = choice;
    if (left === 1 && members === undefined && rows.length > 0) return this.#withLast(atoms, rows, allowed);
    const open = [...rows];
    const unused = left === 0 ? allowed : allowed.slice();
    while (open.length > 0) {
      const row = left === 0 ? open.pop()! : this.#takeHardest(open, unused);
      for (const atom of left === 0 ? [] : this.#hitting([row], unused)) {
        unused[atom >> 5]! &= ~(1 << atom);
        const found = this.extend(
          { atoms: [...atoms, atom], members },
          this.#missed(open, [atom]),
          left - 1,
          unused,
        );
        if (found !== undefined) return found;
      }
      // No plain atom that hits this row will do, so the quantified one must.
      members &&= this.#narrowed(members, [], [row]);
      if (!members?.length) return undefined;
    }
    return this.#avoidingDeadEnds({ atoms, members }, left, unused);
  }

  /** The last atom of a plain clause must hit all rows that are left. */
  #withLast(
    atoms: readonly number[],
    rows: readonly AtomTruthTableRow[],
    allowed: Int32Array,
  ): ChosenAtoms | undefined {
    for (const atom of this.#hitting(rows, allowed)) {
      const found = this.#avoidingDeadEnds({ atoms: [...atoms, atom], members: undefined }, 0, allowed);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #avoidingDeadEnds(
    { atoms, members }: ChosenAtoms,
    left: number,
    allowed: Int32Array,
  ): ChosenAtoms | undefined {
    for (const step of this.#deadEnds) {
      const after = this.#missed(this.#table.rowsOf(step.after), atoms);
      if (after.length === 0) continue;
      const before = this.#missed(this.#table.rowsOf(step.before), atoms);
      if (members === undefined && before.length === 0)
        return this.extend({ atoms, members }, after, left, allowed);
      members &&= this.#narrowed(members, before, after);
      if (members?.length === 0) return undefined;
    }
    return { atoms, members };
  }

  /** Removes the row that the fewest atoms hit. */
  #takeHardest(rows: AtomTruthTableRow[], allowed: Int32Array): AtomTruthTableRow {
    const bad = this.#bad.plain;
    let hardest = 0;
    let least = Infinity;
    for (let at = 0; at < rows.length && least > 0; at++) {
      const { plain } = rows[at]!;
      let count = 0;
      for (let word = 0; word < bad.length && count < least; word++)
        count += bitCount((plain[word]! ^ bad[word]!) & allowed[word]!);
      if (count < least) [hardest, least] = [at, count];
    }
    spendWorkSteps(rows.length * bad.length);
    const row = rows[hardest]!;
    rows[hardest] = rows.at(-1)!;
    rows.pop();
    return row;
  }

  /** The atoms of which each hits all these rows. */
  #hitting(rows: readonly AtomTruthTableRow[], allowed: Int32Array): number[] {
    const bad = this.#bad.plain;
    const atoms: number[] = [];
    for (let word = 0; word < bad.length; word++) {
      let bits = allowed[word]!;
      for (let at = 0; at < rows.length && bits !== 0; at++) bits &= rows[at]!.plain[word]! ^ bad[word]!;
      if (bits !== 0) atoms.push(...bitsIn(word, bits));
    }
    return this.#rarestFirst(atoms);
  }

  /** A clause says more if its literals are seldom true. But a comparison is plainer than a look into a set. */
  #rarestFirst(some: number[]): number[] {
    const { shares, atoms } = this.#table;
    const rankOf = (i: number): number =>
      (hasBit(this.#bad.plain, i) ? 1 - shares[i]! : shares[i]!) + Number(atoms[i]!.test.kind === "some");
    return some.sort((a, b) => rankOf(a) - rankOf(b));
  }

  #missed(rows: readonly AtomTruthTableRow[], atoms: readonly number[]): readonly AtomTruthTableRow[] {
    spendWorkSteps(rows.length);
    let missed = rows;
    for (const atom of atoms) {
      const isSet = hasBit(this.#bad.plain, atom);
      missed = missed.filter(({ plain }) => hasBit(plain, atom) === isSet);
    }
    return missed;
  }

  /** The members that miss one of the rows `unless`, or else hit all of `rows`. */
  #narrowed(
    members: Members,
    unless: readonly AtomTruthTableRow[],
    rows: readonly AtomTruthTableRow[],
  ): Members {
    const { quantified } = this.#table;
    const bad = quantified.bitsOf(this.#bad);
    const [spared, needed] = [unless, rows].map((some) => some.map((row) => quantified.bitsOf(row)));
    const kept: number[] = [];
    for (let i = 0; i < members.length; i += 2) {
      const word = members[i]!;
      let bits = -1;
      for (const own of needed!) bits &= own[word]! ^ bad[word]!;
      for (const own of spared!) bits |= ~(own[word]! ^ bad[word]!);
      if ((bits & members[i + 1]!) !== 0) kept.push(word, bits & members[i + 1]!);
    }
    spendWorkSteps(members.length * (unless.length + rows.length));
    return kept;
  }
}
