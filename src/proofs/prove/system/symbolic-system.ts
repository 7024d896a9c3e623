/** A model whose bounds may be symbolic: its states, its steps and its tests as formulas. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { Model } from "../../../modelling/model/model.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import type { SymbolicBranchMethods } from "../ado/branches.ts";
import { symbolicItemsOf } from "../code/lists.ts";
import { readNamedMember } from "../code/members.ts";
import type { SymbolicValueLifter } from "../code/program.ts";
import { and, atMost, not, tuplesEqual } from "../logic/formulas.ts";
import { exists, simplifierAssuming } from "../logic/quantifiers.ts";
import { FALSE, freshConstant, literal, subterms, type Term, TRUE } from "../logic/term.ts";
import { symbolicRecordEntries } from "../state/constructors.ts";
import type { SymbolicDraft } from "../state/draft.ts";
import { symbolicDraftOf } from "../state/drafts.ts";
import { arbitraryStateTerms, layOutState, type StateLayoutNode } from "../state/layout.ts";
import { SymbolicStore } from "../state/store.ts";
import { requireSymbolicType } from "../state/types.ts";
import { callSymbolicFunction, callSymbolicWithThis, SymbolicFunction } from "../values/callable.ts";
import {
  captureHazardsAndWatchpoints,
  type ExecutionHazard,
  executeHazardFree,
  executeSymbolically,
  freezeEarlierAllocations,
  type HazardsAndWatchpoints,
  mapHazard,
  noteHazard,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
} from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import {
  activeUnionCaseSatisfies,
  OpaqueValue,
  requireConstantString,
  resolveDraftsToValues,
  substituteInValue,
  UNREACHABLE_VALUE,
  unionCasesOf,
  type Value,
  valueEqualsTerm,
} from "../values/value.ts";
import { chooseSymbolicParameter, type GuardedValue } from "./domains.ts";
import { actionBodyAndHistoryUpdate, layoutWithoutHistory, runHistoryUpdate } from "./history.ts";
import { createSymbolicProgram } from "./vocabulary.ts";

export interface SystemSize {
  /** The bounds that have one value. Any other stands for all numbers from its least. */
  readonly fixed: Assignments;
  /** Set this if all bounds are fixed and small: the most elements of a set with a large domain. Formulas then have no quantifiers. */
  readonly slots?: number;
  /** With `slots`: whether a set has a flag for each element wherever those can be listed. That suits a SAT solver. */
  readonly hasFlags?: boolean;
}

/** A formula, and what its code may do while it runs. */
export interface FormulaWithHazards extends HazardsAndWatchpoints {
  readonly term: Term;
  /** Further hazards after which it means nothing, and that another obligation excludes. */
  readonly presumed?: readonly ExecutionHazard[];
}

/** A parameter of a step. Its hazards and watchpoints come from choosing it, and in its value each draft is replaced by its contents. */
export interface SymbolicParameter
  extends GuardedValue,
    Pick<HazardsAndWatchpoints, "hazards" | "watchpoints"> {
  readonly name: string;
}

/** An arbitrary step of an action. Its term says that the action is enabled, and `after` is right only where that term holds. */
export interface SymbolicStep extends FormulaWithHazards {
  readonly after: SymbolicStore;
  /** The parameters that some state gets as far as choosing: nothing is chosen after a parameter without a value. */
  readonly parameters: readonly SymbolicParameter[];
}

/** The parts of a system that have named members. */
export const SYSTEM_SECTIONS = ["actions", "faults", "properties", "extraProperties", "invariant"] as const;
export type SystemSectionName = (typeof SYSTEM_SECTIONS)[number];

const HOOKS = ["cost", "dead", "objects", "account"];

export class SymbolicSystem {
  readonly isFinite: boolean;
  readonly bounds: ReadonlyMap<string, Term>;
  /** The condition that each bound is at least its `min`. */
  readonly limits: Term;
  /** Its term says that the model is defined at these bounds. Its hazards must not happen within the {@link limits}. */
  readonly setup: FormulaWithHazards;
  /** The conditions on the bounds under which `system` throws. A model says nothing about such bounds. */
  readonly refusals: ExecutionHazard[] = [];
  readonly root: StateLayoutNode;
  /** Any state of the model's types. */
  readonly arbitrary = new SymbolicStore(arbitraryStateTerms);
  /** The state before `init`. */
  readonly fresh = new SymbolicStore((leaf) => leaf.initial());
  readonly branches: SymbolicBranchMethods;
  readonly #program: SymbolicValueLifter;
  readonly #parts: SymbolicRecord;
  readonly #rootOfModel: StateLayoutNode;

  /** @throws Unprovable, as all its methods do */
  constructor(model: Model, { fixed, slots, hasFlags = false }: SystemSize) {
    if (model.composes === "program" || model.prepare !== undefined)
      refuseToProve(
        "a proof needs a model in TypeScript: it cannot follow .ado programs, compiled code, libraries or the code of clients",
      );
    const declared = Object.entries(model.bounds);
    for (const [name, { min, default: usual }] of declared)
      if (!Number.isSafeInteger(min) || (fixed[name] ?? usual) < min)
        refuseToProve(
          `a proof needs a min for the bound ${name}: a whole number that is at most its default`,
        );
    this.isFinite = slots !== undefined;
    this.bounds = new Map(
      declared.map(([name]) => [name, Object.hasOwn(fixed, name) ? literal(fixed[name]!) : anyBound(name)]),
    );
    this.limits = and(...declared.map(([name, { min }]) => atMost(literal(min), this.bounds.get(name)!)));
    ({ program: this.#program, branches: this.branches } = createSymbolicProgram());
    const { result, ...notes } = executeSymbolically(this.isFinite, () => {
      const given = SymbolicArray.of([
        new SymbolicRecord(this.bounds),
        new OpaqueValue("the budgets of faults, which it does not limit"),
      ]);
      const parts = callSymbolicWithThis(this.valueOf(model.system), this.valueOf(model), given);
      if (!(parts instanceof SymbolicRecord)) refuseToProve(dependsOnBound("parts"));
      for (const name of [...SYSTEM_SECTIONS, "init"]) requirePlain(name, parts.get(name));
      return {
        parts,
        root: layOutState(requireSymbolicType(parts.get("state")), { slots: slots ?? 0, hasFlags }),
      };
    });
    [this.#parts, this.root] = [result.parts, result.root];
    this.#rootOfModel = layoutWithoutHistory(this.root);
    let isBuilt = TRUE;
    const hazards = [] as ExecutionHazard[];
    for (const one of notes.hazards) {
      if (isRefusal(one)) {
        this.refusals.push(one);
        isBuilt = and(isBuilt, not(one.when));
      } else hazards.push(mapHazard(one, (when) => and(isBuilt, when)));
    }
    this.setup = { ...notes, term: and(this.limits, isBuilt), hazards };
  }

  get namedTypes(): AnySchemaType[] {
    return this.#program.namedTypes;
  }

  get hasBareObject(): boolean {
    return this.#program.hasBareObject;
  }

  valueOf(real: unknown): Value {
    return this.#program.valueOf(real);
  }

  /** Calls a real function on symbolic values. */
  run(code: unknown, ...given: readonly Value[]): Value {
    return callSymbolicFunction(this.valueOf(code), ...given);
  }

  /** The action, property or conjunct of that name, within these parts of the system. */
  find(name: string, ...parts: readonly SystemSectionName[]): Value {
    const found = parts
      .flatMap((part) => symbolicRecordEntries(this.#parts.get(part)))
      .findLast(([other]) => other === name);
    return found === undefined
      ? refuseToProve(`the model has ${name} only at some bounds: fix them with --bound`)
      : found[1];
  }

  /** The names in these parts of the system. */
  names(...parts: readonly SystemSectionName[]): string[] {
    return parts.flatMap((part) => symbolicRecordEntries(this.#parts.get(part)).map(([name]) => name));
  }

  /** The budget that a fault declares. */
  budgetOf(fault: string): Value {
    return executeHazardFree(this.isFinite, () => readNamedMember(this.find(fault, "faults"), "budget"));
  }

  /** The functions that only searches and reports call, as far as the model has them at some size. */
  get hooks(): string[] {
    return executeHazardFree(this.isFinite, () => {
      const steps = this.names("actions", "faults").map((name) => this.find(name, "actions", "faults"));
      // An action that is an instance of a class may inherit `tells`, so each action that is no plain object counts as having it.
      const tells = [this.#parts.get("init"), ...steps]
        .flatMap(unionCasesOf)
        .some(({ value }) => (value instanceof SymbolicRecord ? value.get("tells") : value));
      return [...(tells ? ["tells"] : []), ...HOOKS.filter((name) => this.#parts.get(name))];
    });
  }

  /** What each claim rests on, if it says so. */
  get restsOn(): Map<string, string[]> {
    const namesIn = (list: Value): string[] => symbolicItemsOf(list).fixedItems().map(requireConstantString);
    return executeHazardFree(
      this.isFinite,
      () =>
        new Map(
          symbolicRecordEntries(this.#parts.get("restsOn")).map(([claim, list]) => [claim, namesIn(list)]),
        ),
    );
  }

  /** The whole state. */
  draft(store: SymbolicStore): SymbolicDraft {
    return symbolicDraftOf(this.root, store);
  }

  /** The state as conjuncts and the updates of history get it. */
  draftWithHistory(store: SymbolicStore): SymbolicDraft {
    return symbolicDraftOf({ ...this.root, unlisted: this.root.type.history }, store);
  }

  /** The state without its history, as actions and properties get it. */
  draftOfModel(store: SymbolicStore): SymbolicDraft {
    return symbolicDraftOf(this.#rootOfModel, store);
  }

  formula(code: () => Term): FormulaWithHazards {
    const { result, ...notes } = executeSymbolically(this.isFinite, code);
    return { term: result, ...notes };
  }

  /** Any step of an action or fault from {@link arbitrary}; for `undefined`, any first state. */
  step(name: string | undefined): SymbolicStep {
    const before = name === undefined ? this.fresh : this.arbitrary;
    const after = before.copy();
    const parameters = [] as SymbolicParameter[];
    const action = name === undefined ? this.#parts.get("init") : this.find(name, "actions", "faults");
    const formula = this.formula(() => {
      if (action === undefined) return TRUE;
      const values: [string, Value][] = [];
      const domains = symbolicRecordEntries(readNamedMember(action, "parameters"));
      const { body, update } = actionBodyAndHistoryUpdate(action);
      // A search reads an action's parameters and code only once. What a getter has made for them outlives the step, so it must not change.
      freezeEarlierAllocations();
      for (const [parameter, domain] of domains) {
        if (symbolicExecution.path === FALSE) return FALSE;
        const {
          result: choice,
          hazards,
          watchpoints,
        } = captureHazardsAndWatchpoints(() =>
          chooseSymbolicParameter(domain, parameter, this.draftOfModel(after)),
        );
        symbolicExecution.hazards.push(...hazards);
        symbolicExecution.path = and(symbolicExecution.path, choice.when);
        const value = captureHazardsAndWatchpoints(() =>
          runUnderCondition(TRUE, () => resolveDraftsToValues(choice.value), UNREACHABLE_VALUE),
        ).result;
        parameters.push({ ...choice, name: parameter, value, hazards, watchpoints });
        // The next choice may share what `chosen` has made, so the body gets a copy that it cannot change.
        values.push([parameter, substituteInValue(choice.value, (term) => term)]);
        if (hasFunction(choice.value)) symbolicExecution.doubts.add("chosen function");
        // A function cannot be copied, so nobody may change what it closes over.
        freezeEarlierAllocations();
      }
      // A search passes the same object of parameters for all choices, so the body must not change it.
      const given = chosenValues(values, (other) => this.#isParameterOf(body, other)).frozen();
      after.isWritable = true;
      const answer = runUnderCondition(
        TRUE,
        () => callSymbolicFunction(body, this.draftOfModel(after), given),
        UNREACHABLE_VALUE,
      );
      requireContract(answer, before, after);
      if (update !== undefined)
        runHistoryUpdate(this.#rootOfModel, after, () =>
          runUnderCondition(
            not(valueEqualsTerm(answer, FALSE)),
            () => callSymbolicFunction(update, this.draftWithHistory(after), given),
            UNREACHABLE_VALUE,
          ),
        );
      after.isWritable = false;
      return and(symbolicExecution.path, not(valueEqualsTerm(answer, FALSE)));
    });
    after.simplify(simplifierAssuming(formula.term));
    return { ...formula, after, parameters };
  }

  /** Whether some action with this body has the parameter `name`. Actions that share a body may differ in their parameters. */
  #isParameterOf(body: Value, name: string): boolean {
    const keyOf = (code: Value): unknown => (code instanceof SymbolicFunction && code.source?.key) || code;
    return this.names("actions", "faults")
      .map((other) => this.find(other, "actions", "faults"))
      .some(
        (other) =>
          keyOf(actionBodyAndHistoryUpdate(other).body) === keyOf(body) &&
          symbolicRecordEntries(readNamedMember(other, "parameters")).some(([own]) => own === name),
      );
  }
}

function anyBound(name: string): Term {
  const term = freshConstant(name, "Int");
  term.details.symbol!.isBound = true;
  return term;
}

const dependsOnBound = (what: string): string =>
  `which ${what === "invariant" ? "conjuncts" : what} this model has depends on a bound: fix it with --bound`;

function requirePlain(name: string, part: Value): void {
  if (part instanceof OpaqueValue)
    refuseToProve(`${name} is ${part.noun}: a proof needs a plain object that names each member`);
  if (part !== undefined && !(part instanceof SymbolicRecord)) refuseToProve(dependsOnBound(name));
}

/** Whether a hazard of `system` is the model's way to reject some bounds. Only an exact condition on the bounds may exclude any. */
const isRefusal = ({ kind, when, surely }: ExecutionHazard): boolean =>
  kind === "throws" &&
  when === surely &&
  subterms([when]).every(
    ({ operator, details }) => operator !== "forall" && (details.symbol?.isArithmetic ?? true),
  );

/** What a body gets as its second argument. */
function chosenValues(
  values: readonly [string, Value][],
  isOptional: (name: string) => boolean,
): SymbolicRecord {
  const names = values.map(([name]) => name).join(", ") || "none";
  return new SymbolicRecord(values, false, (name) => {
    const message = `${name ?? "this computed name"} is not a parameter of this action; it has ${names}`;
    if (name === undefined) noteHazard("limit", TRUE, message);
    else if (!isOptional(name)) refuseToProve(message);
  });
}

const hasFunction = (value: Value): boolean =>
  unionCasesOf(value).some(({ value: one }) => {
    if (one instanceof SymbolicArray) return one.segments.some(({ item }) => hasFunction(item));
    return one instanceof SymbolicRecord
      ? one.names.some((name) => hasFunction(one.get(name)))
      : one instanceof SymbolicFunction;
  });

/** Whether a value is or lists an object of the model's own. */
const hasOwnRecord = (value: Value): boolean =>
  unionCasesOf(value).some(({ value: one }) =>
    one instanceof SymbolicArray
      ? one.segments.some(({ item }) => hasOwnRecord(item))
      : one instanceof OpaqueValue || (one instanceof SymbolicRecord && !one.isStored),
  );

/** Notes the hazards of a body that a search would fail on: it changes the state and then returns `false`, or returns a function. */
function requireContract(answer: Value, before: SymbolicStore, after: SymbolicStore): void {
  const isFunction = activeUnionCaseSatisfies(answer, (one) => literal(one instanceof SymbolicFunction));
  noteHazard("limit", isFunction, "the body returns a function, which nobody calls");
  if (hasOwnRecord(answer)) symbolicExecution.doubts.add("next state");
  const isDisabled = valueEqualsTerm(answer, FALSE);
  for (const [leaf, { when, place }] of after.written) {
    if (leaf.isGeneration || and(when, isDisabled) === FALSE) continue;
    const differs = exists(leaf.keys, not(tuplesEqual(before.terms(leaf), after.terms(leaf))));
    symbolicExecution.place = place;
    noteHazard(
      "throws",
      and(when, isDisabled, differs),
      "this writes to the state, and then the body returns false",
    );
  }
}
