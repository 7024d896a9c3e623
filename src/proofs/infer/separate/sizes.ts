/** The small sizes at which states are sampled and induction is tried. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { type Instance, instantiateUnpacked, systemOf } from "../../../modelling/model/instance.ts";
import { plainDraftOf } from "../../../modelling/model/plain.ts";
import { showValue } from "../../../modelling/schema/drafts/errors.ts";
import { distinctByJson, isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import { branch, isPositionInAdoTree } from "../../../specifications/ado/ado-r.ts";
import type { AdoView } from "../../../specifications/refine/ado-view.ts";
import { domainValues } from "../language/expression.ts";
import { parametricTypesIn } from "../language/forms.ts";
import { boundIdentifier } from "../language/formulas.ts";
import type { AdoRefinement } from "../language/refinement.ts";
import type { InferenceVocabulary } from "../language/signature.ts";

export interface SampledInstance {
  /** The model as a proof takes it, but with a few of each fault. */
  readonly instance: Instance;
  /** What generated code reads besides the state: the bounds, the values of each domain, the hints, and the test of a branch. */
  readonly names: { readonly [name: string]: unknown };
  /** The states that runs have reached so far. */
  readonly reached: object[];
}

/** A state, which need not be reachable. */
export interface StateSample {
  readonly state: object;
  readonly size: SampledInstance;
}

const FIRST_VALUE = 3;
const MAX_NODES = 7;
/** A proof allows any number of faults. */
const BUDGET = 3;

export const sizeVariableNames = ({ free, domains }: InferenceVocabulary): string[] => [
  ...free.map(boundIdentifier),
  ...domains.map(({ domain }) => domain.id),
  "hints",
  "$matches",
];

/** `undefined` if the model throws for these bounds. */
export function sampledInstanceAt(
  { model, budgets }: Instance,
  signature: InferenceVocabulary,
  bounds: Assignments,
): SampledInstance | undefined {
  let instance: Instance;
  try {
    const faults = Object.entries(budgets).map(([name, budget]) => [
      name,
      budget && Math.max(budget, BUDGET),
    ]);
    instance = instantiateUnpacked(model, bounds, Object.fromEntries(faults));
  } catch {
    return undefined;
  }
  const hints = Object.entries(systemOf(instance)!.hints ?? {}).map(([name, hint]) => [
    name,
    (state: object, ...given: unknown[]) => {
      const value = hint.value(plainDraftOf(instance, { state }), ...given);
      if (hint.is !== undefined || typeof value === "boolean") return value;
      throw new TypeError(
        `hint ${name} answers ${showValue(value)}: let it answer true or false, or name its type in \`is\``,
      );
    },
  ]);
  const values = [
    ...signature.free.map((name) => bounds[name]),
    ...signature.domains.map(({ domain }) => domainValues(domain, bounds)),
    Object.fromEntries(hints),
    signature.refinement && matcherAt(instance, signature.refinement),
  ];
  return {
    instance,
    reached: [],
    names: Object.fromEntries(sizeVariableNames(signature).map((name, i) => [name, values[i]])),
  };
}

function matcherAt(instance: Instance, refinement: AdoRefinement) {
  const { view, replay } = refinement.at(instance);
  const views = new WeakMap<object, AdoView>();
  return (state: object, round: number, index: number, content: unknown): boolean => {
    try {
      const { rounds } = getOrCreate(views, state, () => view(plainDraftOf(instance, { state })));
      const at = { round, index };
      return isPositionInAdoTree(rounds, at) && isSameJsonValue(content, replay(branch(rounds, at)));
    } catch {
      // In a state that no run reaches, the rounds may be no tree.
      return false;
    }
  };
}

/**
 * Small sizes mislead: two nodes are each other's neighbours, with three or four all majorities nearly agree, and two ballots have none between them.
 * @returns sizes to try induction at, the most telling first; and larger ones, which are only sampled unless the prover fails
 */
export function instancesToSample(
  instance: Instance,
  signature: InferenceVocabulary,
): { tried: SampledInstance[]; larger: SampledInstance[] } {
  const { free, domains } = signature;
  const changed = (
    from: Assignments,
    names: readonly string[],
    change: (value: number) => number,
  ): Assignments => ({
    ...from,
    ...Object.fromEntries(
      names.map((name) => [name, Math.max(instance.model.bounds[name]!.min, change(from[name]!))]),
    ),
  });
  const ofNodes = domains.flatMap(({ form, quorums }) => (quorums ? form.bounds : []));
  const indices = parametricTypesIn(signature.state).flatMap(([, form]) =>
    form.kind === "array" ? form.index.bounds : [],
  );
  const main = domains.flatMap(({ domain, quorums }) =>
    quorums ? indices.filter((name) => name === domain.count.text) : [],
  );
  const lowered = changed(instance.bounds, ofNodes, (value) => Math.min(value, FIRST_VALUE));
  const first =
    [changed(lowered, main, () => FIRST_VALUE), lowered].find((bounds) =>
      sampledInstanceAt(instance, signature, bounds),
    ) ?? instance.bounds;
  const unsized = free.filter((name) => !signature.sizing.includes(name));
  // More nodes may need larger quorums, where those are bounds of their own.
  const raised = (names: readonly string[], by: number): Assignments[] =>
    names.map((name) => {
      const alone = changed(first, [name], (value) => value + by);
      return sampledInstanceAt(instance, signature, alone)
        ? alone
        : changed(alone, unsized, (value) => value + 1);
    });
  const numbers = parametricTypesIn(signature.state).flatMap(([, form]) =>
    form.kind === "number" && form.prefix === undefined ? form.bounds : [],
  );
  const ordered = free.filter((name) => numbers.includes(name) && !ofNodes.includes(name));
  const voters = domains.flatMap(({ form, quorums }) => (quorums?.length ? form.bounds : []));
  const tried = distinctByJson([
    first,
    ...raised(ordered.slice(0, 1), 1),
    ...raised(voters, 2),
    ...raised([...ordered, ...free], 1),
    ...raised(
      ordered.filter((name) => first[name]! < FIRST_VALUE),
      2,
    ),
    ...[2, 1].map((value) => changed(first, free, () => value)),
  ]);
  const all = distinctByJson([
    ...tried,
    ...[1, 2].map((by) => changed(first, free, (value) => value + by)),
    // Where ballots are dealt out in turn, each node must get several.
    changed(
      changed(first, main, () => 2),
      ordered.slice(0, 1),
      (value) => value + FIRST_VALUE,
    ),
  ]);
  const isSmall = (bounds: Assignments): boolean =>
    bounds === first ||
    domains.every(({ domain, quorums }) => !quorums || (domain.count.at(bounds) as number) <= MAX_NODES);
  const built = (some: readonly Assignments[]): SampledInstance[] =>
    some.filter(isSmall).flatMap((bounds) => sampledInstanceAt(instance, signature, bounds) ?? []);
  return { tried: built(tried), larger: built(all.slice(tried.length)) };
}

/** Each bound by itself beyond the sizes of {@link instancesToSample}, at an even and an odd value. */
export const largeSampledInstances = (
  instance: Instance,
  signature: InferenceVocabulary,
): SampledInstance[] =>
  [3, 4].flatMap((by) =>
    signature.free.flatMap(
      (name) =>
        sampledInstanceAt(instance, signature, { ...instance.bounds, [name]: instance.bounds[name]! + by }) ??
        [],
    ),
  );
