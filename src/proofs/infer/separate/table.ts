/** The atoms of a template as a table. A *row* is one state with a value for each variable, and has a bit for each atom. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { bitCount } from "../../../modelling/schema/drafts/layout.ts";
import { distinctByJson } from "../../../modelling/schema/plain/same.ts";
import { spendWorkSteps } from "../../prove/logic/work.ts";
import { type Atom, atomsOf } from "../language/atoms.ts";
import {
  MAX_CONJUNCTS_PER_ATOM,
  type QuantifiedAtomGroup,
  type QuantifiedAtomGroupMember,
  quantifiedAtomGroupsOf,
} from "../language/quantified.ts";
import type { InferenceVocabulary } from "../language/signature.ts";
import { type ClauseTemplate, hasRoomForAnotherBinder } from "../language/templates.ts";
import { availableTerms, type TermsByKind } from "../language/terms.ts";
import { type BinderValues, ClauseEvaluatorCompiler } from "./generated.ts";
import { type StateSample, sizeVariableNames } from "./sizes.ts";

export interface AtomTruthTableRow {
  readonly sample: StateSample;
  readonly tuple: BinderValues;
  readonly plain: Int32Array;
  /** The bits of the quantified atoms, once they were needed. */
  quantified?: Int32Array;
}

export const hasBit = (bits: Int32Array, i: number): boolean => ((bits[i >> 5]! >>> i) & 1) === 1;

function bitsWhere<T>(items: readonly T[], test: (item: T) => boolean): Int32Array {
  const bits = new Int32Array((items.length + 31) >> 5);
  for (let i = 0; i < items.length; i++) if (test(items[i]!)) bits[i >> 5]! |= 1 << i;
  return bits;
}

export class AtomTable {
  readonly template: ClauseTemplate;
  readonly generator: ClauseEvaluatorCompiler;
  readonly atoms: readonly Atom[];
  /** The bits of all atoms, and of those that are not far. */
  readonly all: Int32Array;
  readonly near: Int32Array;
  /** How often each atom is true. */
  readonly shares: readonly number[];
  /** Rows of samples. There are some typical ones, and one for each clause that a sample has refuted. */
  readonly refuting: AtomTruthTableRow[] = [];
  readonly #signature: InferenceVocabulary;
  readonly #terms: TermsByKind;
  readonly #tuples: ReturnType<ClauseEvaluatorCompiler["tuples"]>;
  readonly #bits: ReturnType<ClauseEvaluatorCompiler["bits"]>;
  readonly #rows = new WeakMap<StateSample, AtomTruthTableRow[]>();
  #quantified: QuantifiedAtoms | undefined;

  constructor(
    signature: InferenceVocabulary,
    template: ClauseTemplate,
    typical: readonly StateSample[] = [],
  ) {
    this.template = template;
    this.generator = new ClauseEvaluatorCompiler(template.binders, sizeVariableNames(signature));
    this.#signature = signature;
    this.#terms = availableTerms(signature, template.binders);
    this.atoms = atomsOf(signature, this.#terms).filter(
      ({ isFar }) => !isFar || hasRoomForAnotherBinder(template),
    );
    this.all = bitsWhere(this.atoms, () => true);
    this.near = bitsWhere(this.atoms, ({ isFar }) => !isFar);
    this.#tuples = this.generator.tuples();
    this.#bits = this.generator.bits(this.atoms.map(({ test }) => test));
    const rows = typical.flatMap((sample, i) => {
      const tuples = this.#tuples(sample.state, sample.size.names);
      return tuples.length === 0 ? [] : this.rowOf(sample, tuples[(31 * i) % tuples.length]!);
    });
    this.refuting.push(...rows);
    this.shares = this.atoms.map(
      (_, atom) => rows.filter(({ plain }) => hasBit(plain, atom)).length / (rows.length || 1),
    );
    spendWorkSteps(STEPS_PER_ATOM * this.atoms.length);
  }

  get quantified(): QuantifiedAtoms {
    this.#quantified ??= new QuantifiedAtoms(
      quantifiedAtomGroupsOf(this.#signature, this.template.binders, this.#terms),
      this.generator,
    );
    return this.#quantified;
  }

  rowsOf(sample: StateSample): AtomTruthTableRow[] {
    return getOrCreate(this.#rows, sample, () => {
      const { state, size } = sample;
      const counts = this.template.binders.map(({ over }) =>
        over.kind === "domain" ? over.count.at(size.instance.bounds) : 1,
      );
      // A limit must stop it before the tuples fill the memory.
      spendWorkSteps(counts.reduce<number>((product, count) => product * (count as number), STEPS_PER_TUPLE));
      return this.#tuples(state, size.names).map((tuple) => this.rowOf(sample, tuple));
    });
  }

  rowOf(sample: StateSample, tuple: BinderValues): AtomTruthTableRow {
    const plain = new Int32Array((this.atoms.length + 31) >> 5);
    this.#bits(sample.state, sample.size.names, tuple, plain);
    spendWorkSteps(this.atoms.length);
    return { sample, tuple, plain };
  }
}

const STEPS_PER_ATOM = 200;
const STEPS_PER_TUPLE = 50;

/** The members of one cost and depth. */
export interface CostTier {
  readonly cost: number;
  readonly isDeep: boolean;
  readonly bits: Int32Array;
}

export class QuantifiedAtoms {
  readonly members: readonly QuantifiedAtomGroupMember[];
  readonly tiers: readonly CostTier[];
  readonly negatable: Int32Array;
  readonly #groups: {
    fill: ReturnType<ClauseEvaluatorCompiler["masks"]>;
    masks: Int32Array;
    program: Int32Array;
  }[];

  constructor(groups: readonly QuantifiedAtomGroup[], generator: ClauseEvaluatorCompiler) {
    const members = groups.flatMap((group) => group.members);
    const kinds = [...new Set(members.map(({ kind }) => kind))];
    this.members = members;
    this.tiers = distinctByJson(kinds.map(({ cost, isDeep }) => ({ cost, isDeep }))).map(
      ({ cost, isDeep }) => ({
        cost,
        isDeep,
        bits: bitsWhere(members, ({ kind }) => kind.cost === cost && kind.isDeep === isDeep),
      }),
    );
    this.negatable = bitsWhere(members, ({ kind }) => kind.mayNegate);
    this.#groups = groups.map((group) => {
      // Each member has the places of its masks, and then its threshold. The last mask has all values.
      const program = new Int32Array((MAX_CONJUNCTS_PER_ATOM + 1) * group.members.length).fill(
        2 * group.tests.length,
      );
      for (const [i, { conjuncts, kind }] of group.members.entries()) {
        program.set(conjuncts, (MAX_CONJUNCTS_PER_ATOM + 1) * i);
        program[(MAX_CONJUNCTS_PER_ATOM + 1) * i + MAX_CONJUNCTS_PER_ATOM] = kind.threshold;
      }
      return { fill: generator.masks(group), masks: new Int32Array(2 * group.tests.length + 1), program };
    });
    spendWorkSteps(STEPS_PER_ATOM * members.length);
  }

  bitsOf(row: AtomTruthTableRow): Int32Array {
    row.quantified ??= this.#evaluate(row);
    return row.quantified;
  }

  #evaluate({ sample: { state, size }, tuple }: AtomTruthTableRow): Int32Array {
    const bits = new Int32Array(this.negatable.length);
    let member = 0;
    for (const { fill, masks, program } of this.#groups) {
      const { all, thresholds } = fill(state, size.names, tuple, masks.fill(0));
      masks[masks.length - 1] = all;
      for (let at = 0; at < program.length; at += MAX_CONJUNCTS_PER_ATOM + 1, member++) {
        const passing =
          masks[program[at]!]! &
          masks[program[at + 1]!]! &
          masks[program[at + 2]!]! &
          masks[program[at + 3]!]!;
        if (bitCount(passing) >= thresholds[program[at + MAX_CONJUNCTS_PER_ATOM]!]!)
          bits[member >> 5]! |= 1 << member;
      }
    }
    spendWorkSteps(member);
    return bits;
  }
}
