/** Instantiates a model: fixes its bounds and fault budgets, and lays out its state in words. A search explores an instance. */

import { unifyDeclarationOrders } from "../schema/common-order.ts";
import type { Domain } from "../schema/domain.ts";
import { withBoundlessTypes, withSchemaTypeMode } from "../schema/drafts/boundless.ts";
import { BitAllocator, type PackedAddress } from "../schema/drafts/layout.ts";
import { type AccessPatterns, noAccessPatterns } from "../schema/drafts/replaced-parts.ts";
import type { AnySchemaType } from "../schema/drafts/type.ts";
import { internedTypesIn } from "../schema/parts.ts";
import { asDomain } from "../schema/received.ts";
import { addFaultCounters, positiveBudgets } from "../schema/types/counters.ts";
import type { InternedType } from "../schema/types/interned.ts";
import { FAULT_COUNTS_FIELD, fieldAddress, MutableRecordType } from "../schema/types/record.ts";
import type { Assignments } from "./assignments.ts";
import { checkDeclarations } from "./audit/declarations.ts";
import { beginElementWriteWatch, markModelUninstrumented } from "./audit/row-watch.ts";
import { type ParameterValuesFactory, parameterValuesFactory } from "./choice.ts";
import {
  MAX_BUDGET,
  modelForSettings,
  omitDisabledBounds,
  resolveBounds,
  resolveFaultBudgets,
} from "./chosen-bounds.ts";
import { addCompanionProperties } from "./companions.ts";
import { declarationSiteOf, originalsByWrapper } from "./declared.ts";
import { budgetedFaultTransition } from "./fault-budget.ts";
import { foreignCodeWarningsIn } from "./foreign-code.ts";
import { type Action, BoundsError, type Fairness, type Model, type System } from "./model.ts";
import type { AdoObjectDrawing, Property } from "./property.ts";
import type { TwoStageActionBody } from "./stages.ts";
import { modelBuilderFunctions } from "./vocabulary.ts";

/** An action with its ordered parameters. A fault also counts its occurrences in the state. */
export interface Transition {
  readonly name: string;
  /** The maximum number of occurrences of a fault; `undefined` for an ordinary action. */
  readonly budget: number | undefined;
  readonly parameters: readonly (readonly [string, Domain<unknown>])[];
  /** Whether a complete run may lack it without being vacuous. */
  readonly mayBeAbsent: boolean;
  /** Its fairness, and the parameters for whose values fairness applies separately. */
  readonly fairness: { readonly kind: Fairness; readonly per: readonly string[] } | undefined;
  readonly tells: ((choice: unknown) => readonly string[]) | undefined;
  /** An error that holds the stack of its declaration, if `action` or `fault` made it. */
  readonly declaration: Error | undefined;
  /** Makes the object that the body gets as its `choice`. */
  readonly makeChoice: ParameterValuesFactory;
  readonly body: TwoStageActionBody;
}

/** A model at given bounds and fault budgets, with the layout of its states. */
export interface Instance {
  readonly model: Model;
  /** Without the optional bounds that are 0. */
  readonly bounds: { readonly [name: string]: number };
  /** The budget of each fault. A fault with budget 0 cannot happen. */
  readonly budgets: { readonly [fault: string]: number };
  /** The whole state: the system's, and how much of each fault budget is spent. */
  readonly root: MutableRecordType<object, unknown>;
  readonly address: PackedAddress;
  /** Length of a packed state in 32-bit words. */
  readonly words: number;
  /** Whether a state fits in two 31-bit words, so that the visited table can store it inline. */
  readonly isTiny: boolean;
  readonly init: Transition;
  readonly transitions: readonly Transition[];
  readonly properties: readonly (readonly [string, Property<unknown>])[];
  /** Names of the properties that are checked unless others are asked for. */
  readonly defaultProperties: readonly string[];
  /** Names of the properties that are the conjuncts of its invariant. */
  readonly conjuncts: readonly string[];
  /** The abstract objects in a state, for drawings; empty if the model declares none. */
  drawObjects(state: unknown): readonly AdoObjectDrawing[];
  /** The observed access patterns of bodies, which drafts must support. */
  readonly accessPatterns: AccessPatterns;
  /** @deprecated The same object as {@link accessPatterns}. */
  readonly habits: AccessPatterns;
  readonly isPure: boolean;
  readonly warnings: readonly string[];
  readonly account: System<unknown>["account"];
  readonly cost: System<unknown>["cost"];
  readonly dead?: System<unknown>["dead"];
  /** @internal What it was built from, and the transitions that came of that. Ask {@link systemOf}. */
  readonly source: { readonly system: System<unknown>; readonly transitions: readonly Transition[] };
}

/** The system that the transitions of an instance came from. A copy of an instance with other transitions has none. */
export const systemOf = (instance: Instance): System<unknown> | undefined =>
  instance.source.transitions === instance.transitions ? instance.source.system : undefined;

/** The same instance of the full model, if its model omits unobservable steps; see {@link Model.whole}. */
export function unreducedInstanceOf({ model, bounds, budgets }: Instance): Instance | undefined {
  return model.whole && instantiate(model.whole(), bounds, budgets);
}

/** The largest packed state, in words. Every step copies a state. */
const MAX_WORDS = 2 ** 16;

/** The maximum number of parameter choices with separate fairness. */
const MAX_FAIR_CHOICES = 1024;

export { FAULT_COUNTS_FIELD };

/**
 * Builds a model at `bounds` and `faults`. Omitted values take their defaults.
 * @throws BoundsError for an unknown or invalid bound or fault; RangeError for a broken model.
 */
export function instantiateUninstrumented(
  model: Model,
  bounds: Assignments = {},
  faults: Assignments = {},
): Instance {
  markModelUninstrumented(model);
  return instantiate(model, bounds, faults);
}

/** Like {@link instantiateUninstrumented}, for a model that is built in, has sensors, or is known to be in hand. */
export function instantiate(
  stated: Model,
  bounds: { readonly [name: string]: number } = {},
  faults: { readonly [name: string]: number } = {},
): Instance {
  const model = modelForSettings(stated, bounds, faults);
  const chosen = resolveBounds(model, bounds);
  // A copy, since a model may change what it gets, and is built from these bounds again.
  const system = model.system({ ...chosen }, faults);
  checkDeclarations(model, system);
  const budgets = resolveFaultBudgets(model, system, faults);
  const instance = build(model, { chosen, system, budgets }, layOut);
  if (instance.words > MAX_WORDS) {
    throw new BoundsError(
      `${model.name}: a state takes ${instance.words} words of 32 bits, and the limit is ${MAX_WORDS}: choose smaller bounds`,
    );
  }
  return instance;
}

/** More faults than any log has. */
const ANY_NUMBER = 1_000_000_000;

/**
 * Builds a model to be run on plain data alone, as large as a real system: bounds can be larger than it declares, types have no
 * limits, and every fault that is not given may occur any number of times.
 * @throws BoundsError for a bound or fault that the model does not have, or one that is too small; RangeError for a broken model
 */
export function instantiateBoundless(
  stated: Model,
  bounds: { readonly [name: string]: number } = {},
  faults: { readonly [name: string]: number } = {},
): Instance {
  const model = modelForSettings(stated, bounds, faults);
  return withBoundlessTypes(() => {
    const chosen = resolveBounds(model, bounds, Number.MAX_SAFE_INTEGER);
    const system = model.system({ ...chosen });
    checkDeclarations(model, system);
    const any = Object.fromEntries(Object.keys(system.faults ?? {}).map((name) => [name, ANY_NUMBER]));
    const budgets = resolveFaultBudgets(model, system, { ...any, ...faults }, ANY_NUMBER);
    return build(model, { chosen, system, budgets }, noLayout);
  });
}

/**
 * Builds a model as a proof takes it, to be run on plain data alone: bounds can be larger than it declares, and sets have no
 * capacity. Its other types keep their limits.  @throws as {@link instantiate} does
 */
export function instantiateUnpacked(model: Model, bounds: Assignments, faults: Assignments): Instance {
  return withSchemaTypeMode("unpacked", () => {
    const chosen = resolveBounds(model, bounds, Number.MAX_SAFE_INTEGER);
    const system = model.system({ ...chosen }, faults);
    checkDeclarations(model, system);
    const known = Object.entries(faults).filter(([name]) => Object.hasOwn(system.faults ?? {}, name));
    const budgets = resolveFaultBudgets(model, system, Object.fromEntries(known), ANY_NUMBER);
    return build(model, { chosen, system, budgets }, noLayout);
  });
}

/** The type of the state, and those of the parameters. */
export function stateAndParameterTypes({
  root,
  init,
  transitions,
}: Pick<Instance, "root" | "init" | "transitions">): AnySchemaType[] {
  const domains = [init, ...transitions].flatMap(({ parameters }) => parameters.map(([, domain]) => domain));
  return [root, ...domains.flatMap(({ type, within }) => (within === undefined && type) || [])];
}

const noLayout = () => ({ address: {}, words: 0, isTiny: false });

/** Whether these settings need {@link instantiateBoundless}. */
export function needsBoundlessInstance(
  model: Model,
  { bounds, faults }: { readonly bounds: Assignments; readonly faults: Assignments },
): boolean {
  // A fixed bound is another model's to change; see `Model.at`.
  const isLarge = ([name, value]: [string, number]): boolean => {
    const bound = model.bounds[name];
    return bound !== undefined && value > bound.max && !(model.at && bound.min === bound.max);
  };
  return Object.entries(bounds).some(isLarge) || Object.values(faults).some((budget) => budget > MAX_BUDGET);
}

/** The same model at other bounds, which may lie beyond those of a search.  @throws as {@link instantiate} does */
export function instanceAt(instance: Instance, bounds: Assignments, budgets = instance.budgets): Instance {
  const { model } = instance;
  const hasBounds = Object.entries(bounds).every(([name, value]) => instance.bounds[name] === value);
  if (hasBounds && budgets === instance.budgets) return instance;
  return (needsBoundlessInstance(model, { bounds, faults: {} }) ? instantiateBoundless : instantiate)(
    model,
    bounds,
    budgets,
  );
}

interface Chosen {
  readonly chosen: { readonly [name: string]: number };
  readonly system: System<unknown>;
  readonly budgets: { readonly [fault: string]: number };
}

function build(
  model: Model,
  { chosen, system, budgets }: Chosen,
  layOut: (root: Instance["root"]) => Pick<Instance, "address" | "words" | "isTiny">,
): Instance {
  const possible = positiveBudgets(Object.entries(budgets));
  const fields = Object.fromEntries(system.state.fields);
  if (FAULT_COUNTS_FIELD in fields)
    throw new BoundsError(
      `${model.name}: "${FAULT_COUNTS_FIELD}" is where fault budgets are kept; rename the field`,
    );
  for (const name of Object.keys(budgets)) {
    if (name in system.actions) throw new RangeError(`${model.name}: ${name} is both an action and a fault`);
  }
  const root = addFaultCounters(system.state, Object.entries(budgets));
  const all = Object.values({ ...system.actions, ...system.faults });
  const transitions = [
    ...Object.entries(system.actions).map(([name, action]) => transition(name, action, all)),
    ...possible.map(([name, budget]) =>
      budgetedFaultTransition(transition(name, system.faults![name]!, all), budget),
    ),
  ];
  const init = transition("init", system.init ?? { parameters: {}, body: () => {} }, all);
  unifyDeclarationOrders(stateAndParameterTypes({ root, init, transitions }));
  const conjuncts = Object.entries(system.invariant ?? {}).map(
    ([name, test]) => [name, modelBuilderFunctions.always(test)] as const,
  );
  const accessPatterns = noAccessPatterns();
  const instance: Instance = {
    model,
    bounds: omitDisabledBounds(model, chosen),
    budgets,
    root,
    ...layOut(root),
    init,
    transitions,
    properties: addCompanionProperties(
      Object.entries({
        ...system.properties,
        ...system.extraProperties,
        ...Object.fromEntries(conjuncts),
      }),
    ),
    conjuncts: conjuncts.map(([name]) => name),
    defaultProperties: Object.keys(system.properties ?? {}),
    drawObjects: (state) => system.objects?.(state) ?? [],
    accessPatterns,
    habits: accessPatterns,
    account: system.account,
    cost: system.cost,
    dead: system.dead,
    isPure: system.isPure === true,
    warnings: [...(system.warnings ?? []), ...foreignCodeWarningsIn(root)],
    source: { system, transitions },
  };
  checkParameters(instance);
  beginElementWriteWatch(instance);
  return instance;
}

/** The properties with these names, in declaration order. */
export function propertiesNamed({ properties }: Instance, names: readonly string[]): Instance["properties"] {
  return properties.filter(([name]) => names.includes(name));
}

/** The types whose values are numbered as they appear, in a fixed order: workers of a run share their dictionaries. */
export function internedTypes({ root }: Instance): InternedType<unknown>[] {
  return internedTypesIn(root);
}

/** Packs a plain state into 32-bit words. */
export function packState({ root, address, words }: Instance, state: object): Int32Array {
  const packed = new Int32Array(words);
  root.store(packed, address, state, "");
  return packed;
}

/**
 * Orders packed states, so that a report picks the same one in every run: by their cost, then by their words. Interned
 * values are numbered by whichever worker meets them first, so states that have some are compared by their plain values.
 */
export function compareStates(instance: Instance, a: Int32Array, b: Int32Array): number {
  const { root, address, cost } = instance;
  if (cost !== undefined || internedTypes(instance).length > 0) {
    const [one, other] = [root.load(a, address), root.load(b, address)];
    const difference = cost === undefined ? 0 : cost(one) - cost(other);
    const [textA, textB] = [JSON.stringify(one), JSON.stringify(other)];
    return difference || (textA < textB ? -1 : textA === textB ? 0 : 1);
  }
  for (let i = 0; i < a.length; i++) {
    if (a[i] !== b[i]) return (a[i]! >>> 0) - (b[i]! >>> 0);
  }
  return 0;
}

/** The address of a part of the state that parameters are drawn from, if it is in the state. */
export function addressOfPart({ root, address }: Instance, within: AnySchemaType): PackedAddress | undefined {
  const search = (type: AnySchemaType, at: PackedAddress): PackedAddress | undefined => {
    if (type === within) return at;
    if (!(type instanceof MutableRecordType)) return undefined;
    for (const [name, field] of type.fields) {
      const found = search(field, fieldAddress(at, name));
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return search(root, address);
}

/** @throws RangeError if a parameter is drawn from something that is not in the state, or there more than once. */
function checkParameters(instance: Instance): void {
  for (const { name, parameters, fairness } of [instance.init, ...instance.transitions]) {
    let fairChoices = 1;
    for (const [parameter, { within, numbering }] of parameters) {
      const where = `${instance.model.name}: parameter ${parameter} of ${name}`;
      if (fairness?.per.includes(parameter)) fairChoices *= numbering?.count ?? Infinity;
      if (fairChoices > MAX_FAIR_CHOICES)
        throw new RangeError(
          `${where} has too many values for the action to be fair to each: choose one with few, such as a node`,
        );
      if (!/^[a-z_]\w*$/i.test(parameter)) throw new RangeError(`${where} is not a valid identifier`);
      const fields = within === undefined ? 1 : occurrences(instance.root, within);
      const what = `${where} is drawn from a set or network`;
      if (fields === 0)
        throw new RangeError(`${what} that is not a field of the state: use the very one that the state has`);
      if (fields > 1) throw new RangeError(`${what} that is several fields of the state: make one for each`);
    }
  }
}

/** Counts the record fields within `type` whose type is the same object as `sought`. */
function occurrences(type: AnySchemaType, sought: AnySchemaType): number {
  if (type === sought) return 1;
  if (!(type instanceof MutableRecordType)) return 0;
  return type.fields.reduce((sum, [, field]) => sum + occurrences(field, sought), 0);
}

function layOut(root: MutableRecordType<object, unknown>): {
  address: PackedAddress;
  words: number;
  isTiny: boolean;
} {
  const tiny = new BitAllocator(31);
  const address = root.allocate(tiny);
  if (!tiny.wide && tiny.words <= 2) return { address, words: tiny.words, isTiny: true };
  const space = new BitAllocator();
  return { address: root.allocate(space), words: space.words, isTiny: false };
}

function transition(name: string, action: Action<unknown>, all: readonly Action<unknown>[]): Transition {
  const {
    parameters,
    body,
    mayBeAbsent = false,
    tells,
    fair,
    per = [],
  } = action as Action<unknown> & Pick<Transition, "tells">;
  const domains = Object.entries(parameters).map(
    ([parameter, domain]) => [parameter, asDomain(domain, `parameter ${parameter} of ${name}`)] as const,
  );
  const textOf = (code: object): string => String(originalsByWrapper.get(code) ?? code);
  // Actions that share a body may differ in their parameters.
  const isOptional = (parameter: string): boolean =>
    all.some((other) => parameter in other.parameters && textOf(other.body) === textOf(body));
  return {
    name,
    declaration: declarationSiteOf(body),
    makeChoice: parameterValuesFactory(name, Object.keys(parameters), isOptional),
    budget: undefined,
    parameters: domains,
    mayBeAbsent,
    tells,
    fairness: fair && { kind: fair, per },
    body: body as Transition["body"],
  };
}
