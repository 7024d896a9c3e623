/**
 * Finds the symmetry of one role. In Paxos, ballots belong to nodes, so the nodes are not interchangeable. But what a node
 * does as an acceptor does not depend on its ballots: the ids can be exchanged in the fields of that role alone.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { differInBits, sparseWordMasks, statePartBitMask } from "../../../modelling/schema/drafts/bits.ts";
import {
  type IdPermutationEffect,
  idFieldPathOfIndex,
  idFieldPathsOfSort,
} from "../../../modelling/schema/moved-ids.ts";
import { symmetrySortsIn } from "../../../modelling/schema/renaming.ts";
import { EnabledStepEnumerator, type Successor } from "../steps/enabled-steps.ts";
import { packedInitialStatesOrNone, sampleStates, successorsUnlessThrown } from "../steps/sample.ts";
import {
  findSymmetry,
  isIdGroupInterchangeable,
  NoSymmetry,
  requirePermutableIds,
  runRequiringSymmetry,
} from "./interchangeable.ts";
import {
  affordableSymmetryGroups,
  Canonicalizer,
  type IdGroup,
  idPermutationEffectOf,
  truncateUnsortableIdGroup,
} from "./symmetry.ts";

/** All subsets of a sort's bundles of sites are tried, if it has at most so many. */
const MAX_BUNDLES = 13;
/** How many states the quick test of a subset uses. */
const SAMPLES = 100;
/** How many subsets that pass the quick test get the full one. */
const MAX_TESTED = 8;

/**
 * Like `findSymmetry`. Where not all ids of a sort are interchangeable, it looks for the most sites at which they are.
 * @throws NoSymmetry if nothing is interchangeable
 */
export function findRoles(
  instance: Instance,
  properties: readonly string[] = instance.defaultProperties,
): readonly IdGroup[] {
  requirePermutableIds(instance, properties, "roles");
  let [groups, refusal]: [readonly IdGroup[], unknown] = [[], undefined];
  try {
    groups = findSymmetry(instance, properties);
  } catch (error) {
    if (!(error instanceof NoSymmetry)) throw error;
    refusal = new NoSymmetry(
      error.message.replace(
        "symmetry is not possible:",
        "roles has found no role in which all ids are alike, and",
      ),
    );
  }
  for (const { name: sort, size } of instance.model.asymmetry === undefined
    ? symmetrySortsIn(instance.root)
    : []) {
    const whole = truncateUnsortableIdGroup(instance, { sort, first: 0, size });
    if (groups.some((group) => group.sort === sort && group.size === whole.size)) continue;
    const role = runRequiringSymmetry(instance, () => roleOf(instance, properties, whole));
    if (role !== undefined)
      groups = affordableSymmetryGroups([...groups.filter((group) => group.sort !== sort), role]);
  }
  if (groups.length === 0) throw refusal;
  return groups;
}

function roleOf(instance: Instance, properties: readonly string[], group: IdGroup): IdGroup | undefined {
  const ids = idPermutationEffectOf(instance, group);
  const all = idFieldPathsOfSort(ids.leaves, ids.sort);
  const steps = new EnabledStepEnumerator(instance);
  const samples = sampleStates(steps, packedInitialStatesOrNone(instance), SAMPLES).map((state) => ({
    state,
    steps: steps.of(state),
  }));
  const bundles = bundlesOf(ids, samples);
  if (bundles.length > MAX_BUNDLES) return undefined;
  const trial = new Trial(instance, group, all, samples);
  const subsets = Array.from({ length: 2 ** bundles.length - 2 }, (_, i) => {
    const chosen = bundles.filter((_, bundle) => ((i + 1) >>> bundle) & 1).flat();
    return all.filter((site) => chosen.includes(site));
  });
  let tested = 0;
  for (const sites of subsets.sort((a, b) => b.length - a.length)) {
    if (!trial.passes(sites)) continue;
    const role = truncateUnsortableIdGroup(instance, { ...group, sites });
    if (isIdGroupInterchangeable(instance, properties, role)) return role;
    if (++tested === MAX_TESTED) break;
  }
  return undefined;
}

/** A state and its steps. */
interface Sample {
  readonly state: Int32Array;
  readonly steps: readonly Successor[];
}

/** Bundles the fields that seem to belong to one role: whenever some action changes two of them, it does so in the same row. */
function bundlesOf(ids: IdPermutationEffect, samples: readonly Sample[]): string[][] {
  const inRows = ids.leaves.flatMap((leaf) =>
    ids.indicesOf(leaf).map((i) => ({
      site: idFieldPathOfIndex(leaf, i),
      id: leaf.indices[i]!.code,
      bits: sparseWordMasks(statePartBitMask(leaf, samples[0]?.state.length ?? 0)),
    })),
  );
  const isTogether = new Map<string, { readonly sites: readonly string[]; is: boolean }>();
  for (const { state, steps } of samples)
    for (const { action, after } of steps) {
      const changed = inRows.filter(({ bits }) => differInBits(bits, state, after));
      for (const one of changed)
        for (const other of changed) {
          const sites = [one.site, other.site];
          getOrCreate(isTogether, `${action} ${sites}`, () => ({ sites, is: true })).is &&=
            one.id === other.id;
        }
    }
  let bundles = idFieldPathsOfSort(ids.leaves, ids.sort).map((site) => [site]);
  for (const { sites } of [...isTogether.values()].filter(({ is }) => is)) {
    const isJoined = (bundle: readonly string[]): boolean => bundle.some((site) => sites.includes(site));
    bundles = [bundles.filter(isJoined).flat(), ...bundles.filter((bundle) => !isJoined(bundle))];
  }
  return bundles;
}

/** A quick test of many subsets of sites. Exchanges at different sites commute, so each site is compiled once. */
class Trial {
  readonly #words: Int32Array;
  readonly #steps: EnabledStepEnumerator;
  readonly #exchanges: ReadonlyMap<string, readonly (() => void)[]>;
  /** The sample that refuted the last subset comes first, since it is likely to refute the next. */
  readonly #samples: (Sample & { readonly exchange: number })[];

  constructor(instance: Instance, group: IdGroup, sites: readonly string[], samples: readonly Sample[]) {
    const words = new Int32Array(instance.words);
    const steps = new EnabledStepEnumerator(instance);
    this.#words = words;
    this.#steps = steps;
    this.#exchanges = new Map(
      sites.map((site) => [
        site,
        new Canonicalizer(instance, words, [{ ...group, sites: [site] }]).exchanges,
      ]),
    );
    this.#samples = samples.flatMap((one) =>
      Array.from({ length: group.size - 1 }, (_, exchange) => ({ ...one, exchange })),
    );
  }

  /** Whether exchanging ids at these sites changes some sampled state, and preserves the steps of all. */
  passes(sites: readonly string[]): boolean {
    const textOf = (steps: readonly Successor[]): string =>
      steps
        .map(({ action, after }) => `${action} ${after}`)
        .sort()
        .join();
    let changes = false;
    const failed = this.#samples.findIndex(({ state, steps, exchange }) => {
      const mirror = (words: Int32Array): Int32Array => {
        this.#words.set(words);
        for (const site of sites) this.#exchanges.get(site)![exchange]!();
        return this.#words.slice();
      };
      const mirrored = mirror(state);
      changes ||= mirrored.some((word, i) => word !== state[i]);
      const found = successorsUnlessThrown(this.#steps, mirrored);
      if (found?.length !== steps.length) return true;
      return textOf(found) !== textOf(steps.map(({ action, after }) => ({ action, after: mirror(after) })));
    });
    if (failed > 0) this.#samples.unshift(...this.#samples.splice(failed, 1));
    return failed < 0 && changes;
  }
}
