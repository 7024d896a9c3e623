/** The parameters of actions. Each gets new constants, which stand for any value that it can have. */

import { itemsOf } from "../code/array-methods.ts";
import { field, readMember } from "../code/members.ts";
import { and, below, equals, or } from "../logic/formulas.ts";
import { substitution } from "../logic/quantifiers.ts";
import { constant, literal, type Term, TRUE, ZERO } from "../logic/term.ts";
import type { Draft } from "../state/draft.ts";
import type { Part } from "../state/layout.ts";
import { rangeScalar, type Scalar, symbolsFor } from "../state/scalars.ts";
import { asType, type Type } from "../state/types.ts";
import { call } from "../values/callable.ts";
import { refuse, where as within } from "../values/execution.ts";
import type { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { variablesOf } from "../values/segment.ts";
import { distribute, firstOf, NEVER, replaced, Thing, truth, type Value } from "../values/value.ts";

/** A value, and the condition under which the parameter can have it. */
export interface Choice {
  readonly when: Term;
  readonly value: Value;
}

class Domain extends Thing {
  readonly noun = "the domain of a parameter";
  readonly choose: (name: string, state: Draft) => Choice;

  constructor(choose: Domain["choose"]) {
    super();
    this.choose = choose;
  }
}

export function choose(domain: Value, name: string, state: Draft): Choice {
  return domain instanceof Domain ? domain.choose(name, state) : anyValue(asType(domain).scalar, name);
}

function anyValue(scalar: Scalar, name: string): Choice {
  const terms = symbolsFor(scalar, name, 0).map((symbol) => symbol.of());
  return { when: scalar.allows(terms), value: scalar.shape.inflate(terms) };
}

function anyItem({ segments }: List, name: string): Choice {
  const which = constant(name, "Int");
  const choices = segments.map((segment, i) => {
    const binders = variablesOf(segment);
    const replace = substitution(
      binders,
      binders.map(({ sort }) => constant(name, sort)),
    );
    const isChosen = segments.length === 1 ? TRUE : equals(which, literal(i));
    return {
      when: isChosen,
      value: binders.length === 0 ? segment.item : replaced(segment.item, replace),
      isThere: and(segment.when, replace(segment.guard)),
    };
  });
  return { when: or(...choices.map(({ when, isThere }) => and(when, isThere))), value: firstOf(choices) };
}

export const where = (domain: Value, test: Value): Value =>
  new Domain((name, state) => {
    const { when, value } = choose(domain, name, state);
    return { when: and(when, truth(within(when, () => call(test, state, value), NEVER))), value };
  });

export const chosen = (compute: Value): Value =>
  new Domain((name, state) => anyItem(itemsOf(call(compute, state)), name));

/** The elements of a set, or the first messages of channels. */
export const drawnFrom = (type: Type): Value =>
  new Domain((name, state) => {
    const path =
      pathTo(state.position.part, type) ??
      refuse(`parameter ${name} is drawn from something that is no field of the state`);
    const draft = path.reduce<Value>(field, state);
    return type.form.kind === "array" ? anyHead(draft, type, name) : anyItem(itemsOf(draft), name);
  });

function pathTo(part: Part, type: Type): string[] | undefined {
  if (part.type === type) return [];
  for (const [name, child] of part.type.form.kind === "record" ? part.children : []) {
    const rest = pathTo(child, type);
    if (rest !== undefined) return [name, ...rest];
  }
  return undefined;
}

function anyHead(links: Value, { form }: Type, name: string): Choice {
  if (form.kind !== "array" || form.element.form.kind !== "array")
    return refuse("received takes a network, or channels");
  const [from, to] = [form, form.element.form].map(({ index }) =>
    anyValue(rangeScalar(index.span, index.isNode), name),
  ) as [Choice, Choice];
  const exists = and(from.when, to.when);
  const messages = within(
    exists,
    () => itemsOf(readMember(readMember(links, from.value), to.value)),
    undefined,
  )!;
  const message = distribute(messages.at(ZERO), (one) => (one === undefined ? NEVER : one));
  return {
    when: and(exists, below(ZERO, messages.length)),
    value: new Fields(
      [
        ["from", from.value],
        ["to", to.value],
        ["message", message],
      ],
      true,
    ),
  };
}
