/**
 * Calls the functions of a user's mapping and checks their answers. The checks are strict: the less is known about an
 * event, the easier it is to explain, so ignoring a malformed answer could accept a wrong log.
 */

import { didYouMean } from "../../base/suggestion.ts";
import { thrownText } from "../../modelling/model/thrown.ts";
import { valueKindInWords } from "../../modelling/schema/drafts/errors.ts";
import type { LoggedEvent } from "./mapping.ts";
import {
  type EventInterpretation,
  type Known,
  type KnownSequence,
  type Mapping,
  MappingError,
} from "./mapping.ts";

const PARTS = ["event", "node", "time", "clock", "bounds", "first", "logged"] satisfies (keyof Mapping)[];
const KNOWN = ["action", "with", "after"] satisfies (keyof Known)[];
const SEQUENCE = ["steps", "after"] satisfies (keyof KnownSequence)[];

/** @throws MappingError for an unknown part, or a part of the wrong type */
export function requireValidLogMapping(mapping: Mapping): void {
  for (const [name, part] of Object.entries(mapping)) {
    if (!PARTS.includes(name as keyof Mapping))
      throw new MappingError(`the mapping has ${noPart(name, PARTS)}`);
    if (name === "logged") {
      if (Array.isArray(part) && part.every((action) => typeof action === "string")) continue;
      throw new MappingError(`the mapping's logged is ${describeValue(part)}: write a list of actions`);
    }
    if (typeof part !== "function")
      throw new MappingError(
        `the mapping's ${name} is ${describeValue(part)}: write a function, or leave it out`,
      );
  }
}

/** Calls a function of the mapping.  @throws MappingError naming the event, if the function throws or returns a promise */
export function invokeLogMapping<T>(event: LoggedEvent, name: string, ask: () => T): T {
  let answer: T;
  try {
    answer = ask();
  } catch (error) {
    const { value } = event;
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    const found = Array.isArray(value) ? "a list" : valueKindInWords(value);
    if (error instanceof MappingError) throw error;
    const why = isObject ? bigIntegerHint(value) : `; the event is ${found}, and no object`;
    throw logMappingError(event, `${name} threw ${thrownText(error)}${why}`);
  }
  if (!(answer instanceof Promise)) return answer;
  // Avoid an unhandled rejection if the promise fails later.
  answer.catch(() => undefined);
  throw logMappingError(event, `${name} returned a promise: it cannot be async`);
}

function bigIntegerHint(value: unknown): string {
  const [big] = bigIntegersIn(value);
  return big === undefined
    ? ""
    : `; ${big} is beyond 2^53, and so a bigint: Number(…) rounds it, and String(…) keeps it`;
}

const bigIntegersIn = (value: unknown): bigint[] =>
  typeof value === "bigint"
    ? [value]
    : typeof value === "object" && value !== null
      ? Object.values(value).flatMap(bigIntegersIn)
      : [];

/**
 * The steps that the mapping says an event can be, with their callbacks wrapped in the same checks.  @throws
 * MappingError
 */
export function interpretationsOfEvent(
  mapping: Mapping,
  event: LoggedEvent,
): readonly EventInterpretation[] | null {
  const answer: unknown = invokeLogMapping(event, "event", () => mapping.event(event.value));
  if (answer === null) return null;
  if (!Array.isArray(answer)) return [readingIn(answer, event)];
  if (answer.length === 0)
    throw logMappingError(event, "event returned an empty list: return null to ignore the event");
  return answer.map((one) => readingIn(one, event));
}

function readingIn(one: unknown, event: LoggedEvent): EventInterpretation {
  if (!isPlain(one) || !("steps" in one)) return requireKnown(one, event);
  const { steps, ...rest } = one;
  const stray = Object.keys(rest).find((name) => name !== "after");
  if (stray !== undefined)
    throw logMappingError(event, `event returned steps with ${noPart(stray, SEQUENCE)}`);
  const stepsIn = (list: unknown): Known[] => {
    if (Array.isArray(list)) return list.map((step) => requireKnown(step, event));
    throw logMappingError(
      event,
      `steps is ${describeValue(list)}: return a list of steps, such as [{ action: "…" }]`,
    );
  };
  const { after } = requireKnown(rest, event);
  return {
    steps:
      typeof steps === "function"
        ? (state) => stepsIn(invokeLogMapping(event, "steps", () => steps(state)))
        : stepsIn(steps),
    ...(after !== undefined && { after }),
  };
}

function requireKnown(one: unknown, event: LoggedEvent): Known {
  if (typeof one !== "object" || one === null || Array.isArray(one))
    throw logMappingError(
      event,
      `event returned ${describeValue(one)}: return null to ignore the event, or a step such as { action: "…" }`,
    );
  for (const [name, part] of Object.entries(one)) {
    if (!KNOWN.includes(name as keyof Known))
      throw logMappingError(event, `event returned an object with ${noPart(name, [...KNOWN, "steps"])}`);
    if (part === undefined) throw undefinedPartError(event, name);
  }
  const { action, with: given, after } = one as { readonly [K in keyof Known]: unknown };
  const names: readonly unknown[] = Array.isArray(action) ? action : [action];
  const stray = names.find((name) => typeof name !== "string");
  if (action === null && given !== undefined)
    throw logMappingError(event, "with has values, but there is no action");
  if (action !== undefined && action !== null && (stray !== undefined || names.includes(undefined)))
    throw logMappingError(
      event,
      `action is ${describeValue(stray)}: return the name of an action, or a list of names`,
    );
  if (given !== undefined && !isPlain(given))
    throw logMappingError(event, `with is ${describeValue(given)}: return values by the names of parameters`);
  if (after !== undefined && typeof after !== "function")
    throw logMappingError(
      event,
      `after is ${describeValue(after)}: return a function of the state after the step`,
    );
  return {
    ...(action !== undefined && { action: action as NonNullable<Known["action"]> | null }),
    ...(given !== undefined && { with: patternIn(given, "with", event) as NonNullable<Known["with"]> }),
    ...(after !== undefined && { after: (state) => answerAfter(event, () => after(state)) }),
  };
}

function answerAfter(event: LoggedEvent, ask: () => unknown): boolean | string {
  const answer = invokeLogMapping(event, "after", ask);
  if (typeof answer === "boolean" || typeof answer === "string") return answer;
  throw logMappingError(
    event,
    `after returned ${valueKindInWords(answer)}: return true, false, or what is wrong`,
  );
}

/** Checks a pattern, and wraps its predicates so that they must return a boolean. */
function patternIn(pattern: unknown, path: string, event: LoggedEvent): unknown {
  if (pattern === undefined) throw undefinedPartError(event, path);
  if (typeof pattern === "function")
    return (value: unknown): boolean => {
      const answer: unknown = invokeLogMapping(event, path, () => pattern(value));
      if (typeof answer === "boolean") return answer;
      throw logMappingError(
        event,
        `${path} returned ${valueKindInWords(answer)}: return whether the value fits, true or false`,
      );
    };
  if (typeof pattern !== "object" || pattern === null) return pattern;
  if (Array.isArray(pattern)) return pattern.map((part, i) => patternIn(part, `${path}[${i}]`, event));
  if (!isPlain(pattern))
    throw logMappingError(
      event,
      `${path} is ${describeValue(pattern)}: return a plain value, or a function that tests the value`,
    );
  return Object.fromEntries(
    Object.entries(pattern).map(([name, part]) => [name, patternIn(part, `${path}.${name}`, event)]),
  );
}

/** Whether a value is a plain object, and not a list, set, date or promise. */
function isPlain(value: unknown): value is object {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

const noPart = (name: string, names: readonly string[]): string =>
  `no part \`${name}\`: ${didYouMean(name, names) ?? `there are ${names.join(", ")}`}`;

/** Describes an invalid value for an error message. */
export function describeValue(value: unknown): string {
  if (value === undefined || Number.isNaN(value)) return String(value);
  if (Array.isArray(value)) return "a list";
  const name: unknown = typeof value === "object" && value !== null ? value.constructor?.name : undefined;
  return typeof name === "string" && name !== "Object" ? `a ${name}` : valueKindInWords(value);
}

const undefinedPartError = (event: LoggedEvent, name: string): MappingError =>
  logMappingError(event, `${name} is undefined: does the event lack that field? Leave out what is not known`);

export const logMappingError = ({ place }: LoggedEvent, what: string): MappingError =>
  new MappingError(`${place}: the mapping's ${what}`);
