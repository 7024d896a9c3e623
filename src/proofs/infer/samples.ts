/** The states in which every clause must hold, and the search for a violation among them. */

import { firstDefined } from "../../base/first-defined.ts";
import { Random } from "../../base/random.ts";
import { type Instance, propertiesNamed } from "../../modelling/model/instance.ts";
import { enabledSteps, isSameState, type PlainStep } from "../../modelling/model/plain.ts";
import type { SafetyProperty } from "../../modelling/model/property.ts";
import { violationReasonAt } from "../../modelling/model/violation.ts";
import type { ProofScope } from "../../verdicts/judge/proof.ts";
import { spendWorkSteps } from "../prove/logic/work.ts";
import { InferenceVocabulary } from "./language/signature.ts";
import { type ReachedSample, sampleByBeamSearch } from "./separate/beam.ts";
import { SeparatingClauseFinder } from "./separate/separator.ts";
import { instancesToSample, largeSampledInstances, type SampledInstance } from "./separate/sizes.ts";

/** A sample that breaks a property or a conjunct of the model, alone or as a step from its parent. */
export interface ViolatingSample {
  readonly sample: ReachedSample;
  readonly name: string;
  readonly property: SafetyProperty<unknown>;
  readonly why: string;
}

/** The first two sizes get a beam so many times as wide. */
const EXTRA_WIDTH = 4;
const STEPS_PER_TEST = 2000;

export class StateSampler {
  readonly signature: InferenceVocabulary;
  readonly separator: SeparatingClauseFinder;
  /** The sizes at which induction is tried. */
  readonly sizes: SampledInstance[];
  /** Further sizes that are sampled. */
  readonly larger: SampledInstance[];
  readonly reachable: ReachedSample[] = [];
  readonly #scope: ProofScope;
  readonly #random: Random;

  constructor(instance: Instance, scope: ProofScope, { seed, width }: { seed: number; width: number }) {
    this.signature = new InferenceVocabulary(instance, scope);
    this.separator = new SeparatingClauseFinder(this.signature);
    this.#scope = scope;
    this.#random = new Random(seed);
    const { tried, larger } = instancesToSample(instance, this.signature);
    this.sizes = tried;
    this.larger = larger;
    this.addEverywhere(width);
  }

  /** Adds the samples of a beam at each size. */
  addEverywhere(width: number): ReachedSample[] {
    const found = [...new Set([...this.sizes, ...this.larger])].flatMap((size, i) =>
      sampleByBeamSearch(size, i < 2 ? EXTRA_WIDTH * width : width, this.#random),
    );
    for (const sample of found) this.reachable.push(sample);
    for (const sample of this.#random.order(found)) this.separator.samples.push(sample);
    return found;
  }

  /** Samples one size with another beam, which starts at `from` if that is given. Clauses are tested on the new samples first. */
  addAt(size: SampledInstance, width: number, from?: object): ReachedSample[] {
    const found = sampleByBeamSearch(size, width, this.#random, from);
    if (from === undefined) this.reachable.push(...found);
    else if (found.length === 0) found.push({ state: from, size, parent: undefined });
    this.separator.samples.unshift(...found);
    return found;
  }

  /** Samples sizes beyond all others, only to look for a violation there. */
  findBreachAtFarSizes(width: number): ViolatingSample | undefined {
    return firstDefined(largeSampledInstances(this.sizes[0]!.instance, this.signature), (size) =>
      this.firstBreach(sampleByBeamSearch(size, width, this.#random)),
    );
  }

  /**
   * The first sample that breaks a property, or else a conjunct. A conjunct often breaks a few steps before a property does, but only the
   * property shows that the protocol is wrong.
   */
  firstBreach(samples: readonly ReachedSample[]): ViolatingSample | undefined {
    const { properties, conjuncts } = this.#scope;
    return this.#breachOf(properties, samples) ?? this.#breachOf(conjuncts, samples);
  }

  #breachOf(names: readonly string[], samples: readonly ReachedSample[]): ViolatingSample | undefined {
    for (const sample of samples)
      for (const [name, own] of propertiesNamed(sample.size.instance, names)) {
        spendWorkSteps(STEPS_PER_TEST);
        const property = own as SafetyProperty<unknown>;
        const why = objectionTo(sample, property);
        if (why !== undefined) return { sample, name, property, why };
      }
    return undefined;
  }
}

/** Why a sample violates a property, if it does. A property that throws is left to the prover. */
function objectionTo(
  { state, size, parent }: ReachedSample,
  property: SafetyProperty<unknown>,
): string | undefined {
  // No step has led to a first sample. A refinement can still judge it, since it accepts a step that changes nothing.
  if (parent === undefined && property.kind === "step") return undefined;
  try {
    return violationReasonAt(size.instance, property, { before: parent?.state ?? state, after: state });
  } catch {
    return undefined;
  }
}

/** The run that has led to a sample. */
export function traceLeadingToSample({ state, size, parent }: ReachedSample): {
  first: object;
  steps: PlainStep[];
} {
  if (parent === undefined) return { first: state, steps: [] };
  const path = traceLeadingToSample(parent);
  path.steps.push(
    [...enabledSteps(size.instance, parent.state)].find(({ after }) => isSameState(after, state))!,
  );
  return path;
}
