/** The parameters of actions. Each gets new constants, which stand for any value that it can have. */

import { isArray } from "../code/array-methods.ts";
import { symbolicItemsOf } from "../code/lists.ts";
import { readMember, readNamedMember } from "../code/members.ts";
import { type ConcreteDatum, defaultDatumOfSort } from "../logic/data.ts";
import { and, equals, lessThan, not, or } from "../logic/formulas.ts";
import { orderedBinderValues } from "../logic/loop.ts";
import { makeSubstitution } from "../logic/quantifiers.ts";
import { freshConstant, literal, type Term, type TermEvaluator, TRUE, ZERO } from "../logic/term.ts";
import type { SymbolicDraft } from "../state/draft.ts";
import type { StateLayoutNode } from "../state/layout.ts";
import { declareSymbolsForType, rangeScalarType, type SymbolicScalarType } from "../state/scalars.ts";
import { requireHistoryFreeType, type SymbolicType } from "../state/types.ts";
import { callSymbolicFunction } from "../values/callable.ts";
import {
  freezeEarlierAllocations,
  noteConditionBranches,
  noteHazard,
  refuseToProve,
  symbolicExecution,
  runUnderCondition as within,
} from "../values/execution.ts";
import { UncopyableObject } from "../values/journal.ts";
import type { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { arraySegmentOverSpan, binderVariablesOf, iterationSpaceOf } from "../values/segment.ts";
import {
  activeUnionCaseSatisfies,
  firstMatchingValue,
  isTruthy,
  mapUnionCases,
  SymbolicObject,
  substituteInValue,
  UNREACHABLE_VALUE,
  unionCasesOf,
  type Value,
  valueKindOf,
} from "../values/value.ts";

/** A value, and the condition under which the parameter can have it. */
export interface GuardedValue {
  readonly when: Term;
  readonly value: Value;
  /** What the two are made of, besides the state. */
  readonly constants: readonly Term[];
  /** Its type, or else values for the constants: in the order of the real choices, and among them all that satisfy `when`. */
  readonly source: SymbolicScalarType | ((world: TermEvaluator) => ConcreteDatum[][]);
}

class Domain extends UncopyableObject {
  readonly noun = "the domain of a parameter";
  readonly choose: (name: string, state: SymbolicDraft) => GuardedValue;

  constructor(choose: Domain["choose"]) {
    super();
    this.choose = choose;
  }
}

export function chooseSymbolicParameter(domain: Value, name: string, state: SymbolicDraft): GuardedValue {
  return domain instanceof Domain
    ? domain.choose(name, state)
    : anyValue(requireHistoryFreeType(domain).scalar, name);
}

function anyValue(scalar: SymbolicScalarType, name: string): GuardedValue {
  const terms = declareSymbolsForType(scalar, name, 0).map((symbol) => symbol.of());
  return { when: scalar.allows(terms), value: scalar.shape.inflate(terms), constants: terms, source: scalar };
}

function anyItem({ segments }: SymbolicArray, name: string): GuardedValue {
  const which = freshConstant(name, "Int");
  const choices = segments.map((segment, i) => {
    const binders = binderVariablesOf(segment);
    const constants = binders.map(({ sort }) => freshConstant(name, sort));
    const replace = makeSubstitution(binders, constants);
    return {
      when: segments.length === 1 ? TRUE : equals(which, literal(i)),
      value: binders.length === 0 ? segment.item : substituteInValue(segment.item, replace),
      isThere: and(segment.when, replace(segment.guard)),
      constants,
    };
  });
  const blanks = choices.map(({ constants }) => constants.map(({ sort }) => defaultDatumOfSort(sort)));
  return {
    when: or(...choices.map(({ when, isThere }) => and(when, isThere))),
    value: firstMatchingValue(choices),
    constants: [which, ...choices.flatMap(({ constants }) => constants)],
    source: (world) =>
      segments.flatMap((segment, i) =>
        world.value(segment.when)
          ? orderedBinderValues(world, iterationSpaceOf(segment)).map((own) => [
              i,
              ...blanks.with(i, own).flat(),
            ])
          : [],
      ),
  };
}

export const filteredParameterDomain = (domain: Value, test: Value): Value =>
  new Domain((name, state) => {
    const choice = chooseSymbolicParameter(domain, name, state);
    // The real test runs for each choice in turn, so it must not change what they share.
    freezeEarlierAllocations();
    const ask = (): Value => {
      const answer = callSymbolicFunction(test, state, choice.value);
      const isBoolean = activeUnionCaseSatisfies(answer, (one) => literal(valueKindOf(one) === "Bool"));
      noteHazard("throws", not(isBoolean), "the test of where answers neither true nor false");
      return noteConditionBranches(isTruthy(answer), "the test of where");
    };
    return { ...choice, when: and(choice.when, isTruthy(within(choice.when, ask, UNREACHABLE_VALUE))) };
  });

export const computedParameterDomain = (compute: Value): Value =>
  new Domain((name, state) => {
    const values = callSymbolicFunction(compute, state);
    const isList = activeUnionCaseSatisfies(values, (one) => literal(isArray(one)));
    noteHazard("throws", not(isList), "the function given to chosen must return an array");
    const choice = anyItem(symbolicItemsOf(values), name);
    if (unionCasesOf(choice.value).some(({ value }) => value instanceof SymbolicObject))
      symbolicExecution.doubts.add("chosen object");
    return choice;
  });

/** The elements of a set, or the first messages of channels. */
export const elementParameterDomain = (type: SymbolicType): Value =>
  new Domain((name, state) => {
    const path =
      pathTo(state.position.part, type) ??
      refuseToProve(`parameter ${name} is drawn from something that is no field of the state`);
    const draft = path.reduce<Value>(readNamedMember, state);
    return type.form.kind === "array" ? anyHead(draft, type, name) : anyItem(symbolicItemsOf(draft), name);
  });

function pathTo(part: StateLayoutNode, type: SymbolicType): string[] | undefined {
  if (part.type === type) return [];
  for (const [name, child] of part.type.form.kind === "record" ? part.children : []) {
    const rest = pathTo(child, type);
    if (rest !== undefined) return [name, ...rest];
  }
  return undefined;
}

function anyHead(links: Value, { form }: SymbolicType, name: string): GuardedValue {
  if (form.kind !== "array" || form.element.form.kind !== "array")
    return refuseToProve("received takes a network, or channels");
  const indices = [form.index, form.element.form.index];
  const [from, to] = indices.map(({ span, isNode }) => anyValue(rangeScalarType(span, isNode), name)) as [
    GuardedValue,
    GuardedValue,
  ];
  const exists = and(from.when, to.when);
  const messages = within(
    exists,
    () => symbolicItemsOf(readMember(readMember(links, from.value), to.value)),
    undefined,
  )!;
  const message = mapUnionCases(messages.at(ZERO), (one) => (one === undefined ? UNREACHABLE_VALUE : one));
  const [senders, receivers] = indices.map(({ span }) =>
    iterationSpaceOf(arraySegmentOverSpan(span, (i) => i)),
  );
  return {
    when: and(exists, lessThan(ZERO, messages.length)),
    value: SymbolicRecord.of({ from: from.value, to: to.value, message }).frozen(),
    constants: [...from.constants, ...to.constants],
    source: (world) =>
      orderedBinderValues(world, senders!).flatMap((one) =>
        orderedBinderValues(world, receivers!).map((other) => [...one, ...other]),
      ),
  };
}
