/** Builds the real system at some bounds, and compares it with what the proof takes it to be. */

import { type Assignments, assignmentsText } from "../../../modelling/model/assignments.ts";
import { type Instance, instantiateUnpacked, systemOf } from "../../../modelling/model/instance.ts";
import { isThrownByEngine } from "../../../modelling/model/stack.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { findReorderedTypeKinds } from "../../../modelling/schema/common-order.ts";
import { withSchemaTypeMode } from "../../../modelling/schema/drafts/boundless.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { adoOptionsOf } from "../../../specifications/refine/refines-ado.ts";
import { readNamedMember } from "../code/members.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import type { StateLayoutNode } from "../state/layout.ts";
import { SYSTEM_SECTIONS } from "../system/symbolic-system.ts";
import { AdoSpecification } from "../system/vocabulary.ts";
import { concretizeValue } from "../values/concrete.ts";
import {
  type CodeLocation,
  executeHazardFree,
  type HazardsAndWatchpoints,
  NO_CODE_LOCATION,
  Unprovable,
} from "../values/execution.ts";
import { type BranchCoverage, requireQuickLoops } from "./coverage.ts";
import { describeBoundaryInvalidSize } from "./invalid-size.ts";
import type { OperandCollector } from "./operand-comparison.ts";
import { tryModelCode } from "./plain-steps.ts";
import {
  Difference,
  entryFunctionLocation,
  interpretationAtBounds,
  type ModelTranslation,
} from "./translation.ts";

interface Building {
  readonly bounds: Assignments;
  readonly coverage: BranchCoverage;
  readonly operands: OperandCollector;
  /** Gets the bounds if only the engine refuses them. */
  readonly unbuilt: string[];
  /** Gets the size at which the engine begins to refuse them, if they are far from those of the search. */
  readonly invalid: Set<string>;
}

/**
 * The model at some bounds; `undefined` if it refuses them.
 * @param like has the budgets that the search had
 * @throws Difference, TooMuchWork
 */
export function instantiateAndCompareSystem(
  translation: ModelTranslation,
  like: Instance,
  { bounds, coverage, operands, unbuilt, invalid }: Building,
): Instance | undefined {
  const { setup, refusals } = translation.system;
  const world = interpretationAtBounds(translation, bounds);
  const differ = (what: string, place = entryFunctionLocation(setup)): never => {
    throw new Difference(place, what, { bounds });
  };
  requireQuickLoops(world, setup.watchpoints);
  // An obligation excludes these hazards, so the solver will fail.
  if (setup.hazards.some(({ happens }) => world.holds(happens))) return undefined;
  const built = tryModelCode(() => instantiateUnpacked(like.model, bounds, like.budgets));
  const isBuilt = world.holds(setup.term);
  if ("error" in built) {
    // The engine has limits of its own, and a proof may as well cover the sizes beyond them.
    if (isBuilt && !isThrownByEngine(built.error))
      differ(`system throws ${thrownText(built.error)}, and the formulas say that it does not`);
    // At a small size it is no limit, but a mistake such as a negative length.
    if (isBuilt && Object.entries(bounds).every(([name, value]) => value <= like.bounds[name]! + 1))
      unbuilt.push(`${assignmentsText(bounds)}: ${thrownText(built.error)}`);
    else if (isBuilt) {
      const first = describeBoundaryInvalidSize(like, bounds);
      if (first !== undefined) invalid.add(first);
    }
    coverage.note(world, setup.watchpoints, true);
    return undefined;
  }
  if (!isBuilt) {
    const refusal = refusals.find(({ when }) => world.holds(when));
    differ("system builds the model, and the formulas say that it throws", refusal?.place);
  }
  requireSameParts(translation, built.value, world, differ);
  const system = operands.code.systemOf(like.model);
  const all = { ...translation.scope.fixed, ...bounds };
  const real = () => withSchemaTypeMode("unpacked", () => system(all, like.budgets));
  const mismatch = operands.mismatchIn({ world, watchpoints: setup.watchpoints, real });
  if (mismatch !== undefined) differ(mismatch.what, mismatch.place);
  coverage.note(world, setup.watchpoints, false);
  return built.value;
}

/** Real values that are equal have one order, that of the first type, and the formulas do not know it.  @throws Unprovable */
export function requireDeclaredOrdersKept(
  types: readonly AnySchemaType[],
  code: readonly Pick<HazardsAndWatchpoints, "listings">[],
): void {
  const { subset, record } = findReorderedTypeKinds(types);
  const [listing] = code.flatMap(({ listings }) => listings);
  if (subset)
    throw new Unprovable(
      NO_CODE_LOCATION,
      "two subsets have the same elements in different orders: declare them in one order",
    );
  if (record && listing !== undefined)
    throw new Unprovable(
      listing,
      "this depends on the order of fields, and two records have the same ones in different orders: declare them in one order",
    );
}

function requireSameParts(
  { system, scope, overridden, obligations, steps }: ModelTranslation,
  instance: Instance,
  world: Interpretation,
  differ: (what: string, place?: CodeLocation) => never,
): void {
  const real = systemOf(instance)!;
  const requireSame = (what: string, plain: readonly unknown[], symbolic: readonly unknown[]): void => {
    if (JSON.stringify(plain) !== JSON.stringify(symbolic))
      differ(
        `its ${what} are ${plain.join(", ") || "none"}, and in the formulas ${symbolic.join(", ") || "none"}`,
      );
  };
  for (const part of SYSTEM_SECTIONS) requireSame(part, Object.keys(real[part] ?? {}), system.names(part));
  requireSame("fields", real.state.names, [...system.root.children.keys()]);
  const actions = [...steps.keys()].filter((action) => action !== undefined);
  requireSame(
    "possible steps",
    instance.transitions.map(({ name }) => name),
    actions,
  );
  for (const [name, { budget }] of Object.entries(real.faults ?? {}))
    if (budget !== 0 && !actions.includes(name) && !overridden.includes(name))
      differ(`the budget of ${name} is ${budget}, and the proof takes it to be 0`);
  for (const { name, parameters } of [instance.init, ...instance.transitions]) {
    const symbolic = obligations.step(parameters === instance.init.parameters ? undefined : name).parameters;
    const names = symbolic.map((one) => one.name);
    requireSame(
      `parameters of ${name}`,
      parameters.slice(0, names.length).map(([own]) => own),
      names,
    );
  }
  for (const [name, property] of instance.properties.filter(([own]) => scope.properties.includes(own))) {
    const symbolic = system.find(name, "properties", "extraProperties");
    const [kind, specification] = executeHazardFree(false, () =>
      ["kind", "specification"].map((own) => readNamedMember(symbolic, own)),
    );
    const isAdo = property.kind === "refines" && adoOptionsOf(property.specification) !== undefined;
    if (property.kind !== concretizeValue(world, kind) || isAdo !== specification instanceof AdoSpecification)
      differ(`the formulas take ${name} for another kind of property`);
  }
}

export function countStateCells(
  { type: { form }, children }: StateLayoutNode,
  world: Interpretation,
): number {
  const own = [...children.values()].reduce((sum, child) => sum + countStateCells(child, world), 0) || 1;
  if (form.kind !== "array") return own;
  return own * ((world.value(form.index.span.high) as number) - (world.value(form.index.span.low) as number));
}
