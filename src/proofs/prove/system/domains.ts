/** The parameters of actions. Each gets new constants, which stand for any value that it can have. */

import { isArray } from "../code/array-methods.ts";
import { itemsOf } from "../code/lists.ts";
import { readMember, readNamedMember } from "../code/members.ts";
import { blankDatum, type Datum } from "../logic/data.ts";
import { and, equals, lessThan, not, or } from "../logic/formulas.ts";
import { orderedBinderValues } from "../logic/loop.ts";
import { substitution } from "../logic/quantifiers.ts";
import { freshConstant, literal, type Term, type TermValues, TRUE, ZERO } from "../logic/term.ts";
import type { SymbolicDraft } from "../state/draft.ts";
import type { StatePart } from "../state/layout.ts";
import { rangeScalar, type SymbolicScalar, symbolsFor } from "../state/scalars.ts";
import { asType, type SymbolicType } from "../state/types.ts";
import { call } from "../values/callable.ts";
import {
  execution,
  noteCondition,
  noteHazard,
  refuseToProve,
  seal,
  runWhere as within,
} from "../values/execution.ts";
import { UniqueObject } from "../values/journal.ts";
import type { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { familyOfSegment, familyOverSpan, variablesOf } from "../values/segment.ts";
import {
  casesOf,
  firstMatchingValue,
  holdsForCase,
  isTruthy,
  mapCases,
  NEVER,
  SymbolicObject,
  substituteInValue,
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
  readonly source: SymbolicScalar | ((world: TermValues) => Datum[][]);
}

class Domain extends UniqueObject {
  readonly noun = "the domain of a parameter";
  readonly choose: (name: string, state: SymbolicDraft) => GuardedValue;

  constructor(choose: Domain["choose"]) {
    super();
    this.choose = choose;
  }
}

export function chooseParameter(domain: Value, name: string, state: SymbolicDraft): GuardedValue {
  return domain instanceof Domain ? domain.choose(name, state) : anyValue(asType(domain).scalar, name);
}

function anyValue(scalar: SymbolicScalar, name: string): GuardedValue {
  const terms = symbolsFor(scalar, name, 0).map((symbol) => symbol.of());
  return { when: scalar.allows(terms), value: scalar.shape.inflate(terms), constants: terms, source: scalar };
}

function anyItem({ segments }: SymbolicArray, name: string): GuardedValue {
  const which = freshConstant(name, "Int");
  const choices = segments.map((segment, i) => {
    const binders = variablesOf(segment);
    const constants = binders.map(({ sort }) => freshConstant(name, sort));
    const replace = substitution(binders, constants);
    return {
      when: segments.length === 1 ? TRUE : equals(which, literal(i)),
      value: binders.length === 0 ? segment.item : substituteInValue(segment.item, replace),
      isThere: and(segment.when, replace(segment.guard)),
      constants,
    };
  });
  const blanks = choices.map(({ constants }) => constants.map(({ sort }) => blankDatum(sort)));
  return {
    when: or(...choices.map(({ when, isThere }) => and(when, isThere))),
    value: firstMatchingValue(choices),
    constants: [which, ...choices.flatMap(({ constants }) => constants)],
    source: (world) =>
      segments.flatMap((segment, i) =>
        world.value(segment.when)
          ? orderedBinderValues(world, familyOfSegment(segment)).map((own) => [
              i,
              ...blanks.with(i, own).flat(),
            ])
          : [],
      ),
  };
}

export const filterDomain = (domain: Value, test: Value): Value =>
  new Domain((name, state) => {
    const choice = chooseParameter(domain, name, state);
    // The real test runs for each choice in turn, so it must not change what they share.
    seal();
    const ask = (): Value => {
      const answer = call(test, state, choice.value);
      const isBoolean = holdsForCase(answer, (one) => literal(valueKindOf(one) === "Bool"));
      noteHazard("throws", not(isBoolean), "the test of where answers neither true nor false");
      return noteCondition(isTruthy(answer), "the test of where");
    };
    return { ...choice, when: and(choice.when, isTruthy(within(choice.when, ask, NEVER))) };
  });

export const chosenDomain = (compute: Value): Value =>
  new Domain((name, state) => {
    const values = call(compute, state);
    const isList = holdsForCase(values, (one) => literal(isArray(one)));
    noteHazard("throws", not(isList), "the function given to chosen must return an array");
    const choice = anyItem(itemsOf(values), name);
    if (casesOf(choice.value).some(({ value }) => value instanceof SymbolicObject))
      execution.doubts.add("chosen object");
    return choice;
  });

/** The elements of a set, or the first messages of channels. */
export const elementDomain = (type: SymbolicType): Value =>
  new Domain((name, state) => {
    const path =
      pathTo(state.position.part, type) ??
      refuseToProve(`parameter ${name} is drawn from something that is no field of the state`);
    const draft = path.reduce<Value>(readNamedMember, state);
    return type.form.kind === "array" ? anyHead(draft, type, name) : anyItem(itemsOf(draft), name);
  });

function pathTo(part: StatePart, type: SymbolicType): string[] | undefined {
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
  const [from, to] = indices.map(({ span, isNode }) => anyValue(rangeScalar(span, isNode), name)) as [
    GuardedValue,
    GuardedValue,
  ];
  const exists = and(from.when, to.when);
  const messages = within(
    exists,
    () => itemsOf(readMember(readMember(links, from.value), to.value)),
    undefined,
  )!;
  const message = mapCases(messages.at(ZERO), (one) => (one === undefined ? NEVER : one));
  const [senders, receivers] = indices.map(({ span }) => familyOfSegment(familyOverSpan(span, (i) => i)));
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
