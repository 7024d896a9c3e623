/** The parameters of actions. Each gets new constants, which stand for any value that it can have. */

import { isArray } from "../code/array-methods.ts";
import { itemsOf } from "../code/lists.ts";
import { field, readMember } from "../code/members.ts";
import { blankDatum, type Datum } from "../logic/data.ts";
import { and, below, equals, not, or } from "../logic/formulas.ts";
import { itemsIn } from "../logic/loop.ts";
import { substitution } from "../logic/quantifiers.ts";
import { constant, literal, type Term, type TermValues, TRUE, ZERO } from "../logic/term.ts";
import type { Draft } from "../state/draft.ts";
import type { StatePart } from "../state/layout.ts";
import { rangeScalar, type Scalar, symbolsFor } from "../state/scalars.ts";
import { asType, type Type } from "../state/types.ts";
import { call } from "../values/callable.ts";
import { execution, hazard, noteCondition, refuse, seal, where as within } from "../values/execution.ts";
import { Unique } from "../values/journal.ts";
import type { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { family, familyOfSegment, variablesOf } from "../values/segment.ts";
import {
  casesOf,
  distribute,
  firstOf,
  holdsOf,
  kindOf,
  NEVER,
  substituteInValue,
  Thing,
  truth,
  type Value,
} from "../values/value.ts";

/** A value, and the condition under which the parameter can have it. */
export interface GuardedValue {
  readonly when: Term;
  readonly value: Value;
  /** What the two are made of, besides the state. */
  readonly constants: readonly Term[];
  /** Its type, or else values for the constants: in the order of the real choices, and among them all that satisfy `when`. */
  readonly source: Scalar | ((world: TermValues) => Datum[][]);
}

class Domain extends Unique {
  readonly noun = "the domain of a parameter";
  readonly choose: (name: string, state: Draft) => GuardedValue;

  constructor(choose: Domain["choose"]) {
    super();
    this.choose = choose;
  }
}

export function choose(domain: Value, name: string, state: Draft): GuardedValue {
  return domain instanceof Domain ? domain.choose(name, state) : anyValue(asType(domain).scalar, name);
}

function anyValue(scalar: Scalar, name: string): GuardedValue {
  const terms = symbolsFor(scalar, name, 0).map((symbol) => symbol.of());
  return { when: scalar.allows(terms), value: scalar.shape.inflate(terms), constants: terms, source: scalar };
}

function anyItem({ segments }: List, name: string): GuardedValue {
  const which = constant(name, "Int");
  const choices = segments.map((segment, i) => {
    const binders = variablesOf(segment);
    const constants = binders.map(({ sort }) => constant(name, sort));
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
    value: firstOf(choices),
    constants: [which, ...choices.flatMap(({ constants }) => constants)],
    source: (world) =>
      segments.flatMap((segment, i) =>
        world.value(segment.when)
          ? itemsIn(world, familyOfSegment(segment)).map((own) => [i, ...blanks.with(i, own).flat()])
          : [],
      ),
  };
}

export const where = (domain: Value, test: Value): Value =>
  new Domain((name, state) => {
    const choice = choose(domain, name, state);
    // The real test runs for each choice in turn, so it must not change what they share.
    seal();
    const ask = (): Value => {
      const answer = call(test, state, choice.value);
      const isBoolean = holdsOf(answer, (one) => literal(kindOf(one) === "Bool"));
      hazard("throws", not(isBoolean), "the test of where answers neither true nor false");
      return noteCondition(truth(answer), "the test of where");
    };
    return { ...choice, when: and(choice.when, truth(within(choice.when, ask, NEVER))) };
  });

export const chosenDomain = (compute: Value): Value =>
  new Domain((name, state) => {
    const values = call(compute, state);
    const isList = holdsOf(values, (one) => literal(isArray(one)));
    hazard("throws", not(isList), "the function given to chosen must return an array");
    const choice = anyItem(itemsOf(values), name);
    if (casesOf(choice.value).some(({ value }) => value instanceof Thing))
      execution.doubts.add("chosen object");
    return choice;
  });

/** The elements of a set, or the first messages of channels. */
export const elementDomain = (type: Type): Value =>
  new Domain((name, state) => {
    const path =
      pathTo(state.position.part, type) ??
      refuse(`parameter ${name} is drawn from something that is no field of the state`);
    const draft = path.reduce<Value>(field, state);
    return type.form.kind === "array" ? anyHead(draft, type, name) : anyItem(itemsOf(draft), name);
  });

function pathTo(part: StatePart, type: Type): string[] | undefined {
  if (part.type === type) return [];
  for (const [name, child] of part.type.form.kind === "record" ? part.children : []) {
    const rest = pathTo(child, type);
    if (rest !== undefined) return [name, ...rest];
  }
  return undefined;
}

function anyHead(links: Value, { form }: Type, name: string): GuardedValue {
  if (form.kind !== "array" || form.element.form.kind !== "array")
    return refuse("received takes a network, or channels");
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
  const message = distribute(messages.at(ZERO), (one) => (one === undefined ? NEVER : one));
  const [senders, receivers] = indices.map(({ span }) => familyOfSegment(family(span, (i) => i)));
  return {
    when: and(exists, below(ZERO, messages.length)),
    value: Fields.of({ from: from.value, to: to.value, message }).frozen(),
    constants: [...from.constants, ...to.constants],
    source: (world) =>
      itemsIn(world, senders!).flatMap((one) =>
        itemsIn(world, receivers!).map((other) => [...one, ...other]),
      ),
  };
}
