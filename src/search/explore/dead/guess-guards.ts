/**
 * Guesses the rule for one part. It sees the sampled states through a few of the cells that steps read together with the
 * part. The part is dead in each valuation from which no observed steps lead to a need for it, unless they overwrite it.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  addBits,
  areBitsWithin,
  differInBits,
  sparseWordMasks,
} from "../../../modelling/schema/drafts/bits.ts";
import type { WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import {
  countGuardValuations,
  decodeGuardValuation,
  type GuardBitField,
  readGuardValuation,
  writePackedBitField,
} from "./cells.ts";
import { doStatePartsOverlap, type ReadDependencySummary, summarizeReadDependencies } from "./needs.ts";
import { type DeadValueRule, type ResettableStatePart, withLiveGuardValuations } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";
import type { SampledAccessEvidence } from "./walks.ts";

export interface GuessedDeadValueRule {
  readonly rule: DeadValueRule;
  /** How many values it resets in the sample. */
  readonly gain: number;
}

/** The most guards of a rule. */
const MAX_GUARDS = 3;
/** The most combinations of values that the guards of a rule may have. */
const MAX_VALUATIONS = 256;
/** A finer rule must gain this much more than a coarser one, since it more easily fits the sample by chance. */
export const FINER_RULE_MIN_GAIN = 1.1;
const FAR_BETTER = 3;
/** The guards of a rule are tested on at least so many made-up states. */
const TRIALS = 16;
/** Where the tests decide each valuation, it gets so many more. */
const TRIALS_OF_EACH = 4;

interface GuessOptions {
  /** The guards, if they are known. Tests then correct the rule, and do not reject it. */
  readonly given?: readonly GuardBitField[];
  /** The patterns of fields that could be dead themselves, which they cannot be as guards. */
  readonly mortal?: ReadonlySet<string>;
}

/** The sample as some cells show it. Their valuations are numbered as they appear. */
interface Projection {
  /** The codes of the cells in each valuation. */
  readonly codes: readonly (readonly number[])[];
  readonly live: readonly number[];
  readonly edges: readonly { readonly from: number; readonly to: number }[];
  /** How many values of the part the states with a valuation have. */
  readonly held: readonly { readonly at: number; readonly values: number }[];
}

interface Candidate extends GuessedDeadValueRule {
  readonly guards: readonly GuardBitField[];
  /** The dead valuations in which the sample has values to reset. */
  readonly gainful: ReadonlySet<number>;
}

/**
 * @param held how many values of the part each sampled state has, other than the one that it would be reset to
 */
export function guessDeadValueRule(
  map: StateBitLayout,
  evidence: SampledAccessEvidence,
  part: ResettableStatePart,
  held: readonly number[],
  { given, mortal }: GuessOptions = {},
): GuessedDeadValueRule | undefined {
  const needs = summarizeReadDependencies(map, evidence, part);
  const needed = needs.needed;
  const cells = given ?? needs.cells;
  if (held.every((count, state) => count === 0 || needed.has(state))) return undefined;
  if (given && countGuardValuations(given) > MAX_VALUATIONS) return undefined;
  const whole = project(evidence, cells, { needed, held, bits: map.bitsOf(part) });
  const candidates = (given ? [[...cells.keys()]] : subsets([...cells.keys()], MAX_GUARDS)).flatMap(
    (chosen): Candidate[] => {
      const guards = chosen.map((i) => cells[i]!);
      if (countGuardValuations(guards) > MAX_VALUATIONS) return [];
      const coarse = whole.codes.map((all) => chosen.reduce((sum, i) => sum * cells[i]!.size + all[i]!, 0));
      const found = deadUnder(whole, coarse, countGuardValuations(guards));
      if (found === undefined) return [];
      const { dead, edges, gain, gainful } = found;
      const rule = { part, guards: guards.map((cell) => map.cells.indexOf(cell)), dead, edges };
      return [{ rule, gain, guards, gainful }];
    },
  );
  const worth = ({ guards, gain }: Candidate): number =>
    guards.reduce(
      (rest, { leaf }) => rest / (mortal?.has(leaf.pattern) ? FAR_BETTER : FINER_RULE_MIN_GAIN),
      gain,
    );
  const best = (): GuessedDeadValueRule | undefined => {
    for (const candidate of candidates.sort((a, b) => worth(b) - worth(a))) {
      const rule = testCandidate(
        map,
        evidence,
        given ? { ...candidate, gainful: new Set() } : candidate,
        needs,
      );
      if (rule !== undefined) return { rule, gain: candidate.gain };
    }
    return undefined;
  };
  return candidates.length === 0 ? undefined : evidence.inTime(best);
}

/**
 * Tests that the guards are the cause of a part's death, and do not just go with it in the sample. States whose steps need
 * the part get dead valuations of the guards, and must then need it no more. That also decides valuations that the
 * sample lacks.
 */
function testCandidate(
  map: StateBitLayout,
  { states, neededIn }: SampledAccessEvidence,
  { rule, guards, gainful }: Candidate,
  { inSteps }: ReadDependencySummary,
): DeadValueRule | undefined {
  const repeated = gainful.size > 0 ? [...gainful] : rule.dead;
  const times = gainful.size > 0 ? Math.ceil(TRIALS / gainful.size) : TRIALS_OF_EACH;
  const valuations = [
    ...Array.from({ length: times }, () => repeated).flat(),
    ...rule.dead.filter((one) => !gainful.has(one)),
  ];
  const live: number[] = [];
  const relatives = map.cells.filter(({ leaf }) =>
    guards.some((guard) => guard.leaf.pattern === leaf.pattern),
  );
  for (const [trial, valuation] of inSteps.length > 0 ? valuations.entries() : []) {
    if (live.includes(valuation)) continue;
    const state = states[inSteps[(trial * 7919) % inSteps.length]!]!.slice();
    // The same fields of other nodes may be guards too, which their first values show best.
    if (trial % 3 === 0) for (const cell of relatives) writePackedBitField(state, cell, 0);
    for (const [i, code] of decodeGuardValuation(valuation, guards).entries())
      writePackedBitField(state, guards[i]!, code);
    if (!neededIn(state, rule.part.leaf).some((part) => doStatePartsOverlap(part, rule.part))) continue;
    if (gainful.has(valuation)) return undefined;
    live.push(valuation);
  }
  const corrected = withLiveGuardValuations(rule, live);
  return [...gainful].every((valuation) => corrected.dead.includes(valuation)) ? corrected : undefined;
}

function project(
  { states, steps }: SampledAccessEvidence,
  cells: readonly GuardBitField[],
  part: { readonly needed: ReadonlySet<number>; readonly held: readonly number[]; readonly bits: WordMasks },
): Projection {
  const live = new Set<number>();
  const held = new Map<number, number>();
  const next = new Map<number, Set<number>>();
  const numbers = new Map<number, number>();
  const numberOf = (state: Int32Array): number =>
    getOrCreate(numbers, readGuardValuation(state, cells), () => numbers.size);
  const masks = new Int32Array(states[0]!.length);
  addBits(masks, cells);
  const bits = sparseWordMasks(masks);
  for (let i = 0; i < states.length; i++) {
    const state = states[i]!;
    const from = numberOf(state);
    if (part.needed.has(i)) live.add(from);
    if (live.has(from)) continue;
    if (part.held[i]! > 0) held.set(from, (held.get(from) ?? 0) + part.held[i]!);
    for (const { after, overwritten } of steps[i]!)
      if (differInBits(bits, state, after) && !areBitsWithin(part.bits, overwritten))
        getOrCreate(next, from, () => new Set()).add(numberOf(after));
  }
  // What is live here is live under fewer cells too, so neither its steps nor its values matter.
  return {
    codes: [...numbers.keys()].map((valuation) => decodeGuardValuation(valuation, cells)),
    live: [...live],
    edges: [...next].flatMap(([from, all]) => (live.has(from) ? [] : [...all].map((to) => ({ from, to })))),
    held: [...held].flatMap(([at, values]) => (live.has(at) ? [] : { at, values })),
  };
}

/**
 * The dead valuations of some of a projection's cells; `undefined` if they gain nothing.
 * @param coarse maps its valuations to theirs, of which there are `count`
 */
function deadUnder(
  { live, edges, held }: Projection,
  coarse: readonly number[],
  count: number,
): (Pick<DeadValueRule, "dead" | "edges"> & Pick<Candidate, "gain" | "gainful">) | undefined {
  const isNeeded = new Array<boolean>(count).fill(false);
  for (const at of live) isNeeded[coarse[at]!] = true;
  if (held.every(({ at }) => isNeeded[coarse[at]!])) return undefined;
  const pairs = new Set<number>();
  for (const { from, to } of edges)
    if (coarse[from] !== coarse[to] && !isNeeded[coarse[from]!])
      pairs.add(coarse[from]! * count + coarse[to]!);
  const all = {
    dead: [...isNeeded.keys()],
    edges: [...pairs].map((pair) => [Math.floor(pair / count), pair % count] as const),
  };
  const rule = withLiveGuardValuations(
    all,
    all.dead.filter((valuation) => isNeeded[valuation]),
  );
  const isDead = new Set(rule.dead);
  const gains = held.filter(({ at }) => isDead.has(coarse[at]!));
  if (gains.length === 0) return undefined;
  return {
    ...rule,
    gain: gains.reduce((sum, { values }) => sum + values, 0),
    gainful: new Set(gains.map(({ at }) => coarse[at]!)),
  };
}

/** The subsets of at most `most` items, the smaller ones first. */
export function subsets<T>(items: readonly T[], most: number): T[][] {
  const all: T[][] = [[]];
  for (const item of items)
    all.push(...all.filter(({ length }) => length < most).map((some) => [...some, item]));
  return all.sort((a, b) => a.length - b.length);
}
