import { UnsupportedRequestError } from "../service.ts";
import { type Item, readItem } from "./attribute-value.ts";
import { isRecord, type Named, ownValue } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";

/** What to send in place of the parameters that are older than expressions. */
const REPLACEMENTS: Named<string> = {
  AttributesToGet: "ProjectionExpression",
  AttributeUpdates: "UpdateExpression",
  ConditionalOperator: "ConditionExpression",
  Expected: "ConditionExpression",
  KeyConditions: "KeyConditionExpression",
  QueryFilter: "FilterExpression",
  ScanFilter: "FilterExpression",
};

/** These only ask for statistics, which the replies leave out. */
const IGNORED = ["ReturnConsumedCapacity", "ReturnItemCollectionMetrics"];

/**
 * The parameters of a request, or of a part of it. A method returns `undefined` for one that is absent or null, and throws a
 * `Refusal` for one of the wrong type.
 */
export class RequestParameters {
  readonly #operation: string;
  readonly #json: Named<unknown>;

  /** @throws UnsupportedRequestError if there is a parameter that is not `known`, since it might change the meaning */
  constructor(operation: string, json: unknown, known: readonly string[]) {
    if (!isRecord(json)) rejectAsInvalid(`The parameters of ${operation} must be an object`);
    this.#operation = operation;
    this.#json = json;
    const stray = Object.keys(json).find(
      (name) => this.has(name) && !known.includes(name) && !IGNORED.includes(name),
    );
    if (stray === undefined) return;
    const replacement = ownValue(REPLACEMENTS, stray);
    const advice = replacement === undefined ? "" : `: use ${replacement}`;
    throw new UnsupportedRequestError(
      `the model of DynamoDB does not support the parameter ${stray} of ${operation}${advice}`,
    );
  }

  has(name: string): boolean {
    return (ownValue(this.#json, name) ?? null) !== null;
  }

  /** Refuses the request because it lacks a parameter, as in `parameters.text(name) ?? parameters.missing(name)`. */
  missing(name: string): never {
    return rejectAsInvalid(`${this.#operation} needs the parameter ${name}`);
  }

  text(name: string): string | undefined {
    return this.#read(name, "a string", (value) => typeof value === "string");
  }

  flag(name: string): boolean | undefined {
    return this.#read(name, "true or false", (value) => typeof value === "boolean");
  }

  count(name: string): number | undefined {
    const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) > 0;
    return this.#read(name, "a whole number of at least 1", isCount);
  }

  choice<const T extends string>(name: string, choices: readonly T[]): T | undefined {
    return this.#read(name, `one of ${choices.join(", ")}`, (value): value is T =>
      choices.includes(value as T),
    );
  }

  record(name: string): Named<unknown> | undefined {
    return this.#read(name, "an object", isRecord);
  }

  item(name: string): Item | undefined {
    const json = this.record(name);
    return json && readItem(json);
  }

  /** A list that is required, and has from one to `most` elements. */
  list(name: string, most: number): readonly unknown[] {
    const isList = (value: unknown): value is unknown[] =>
      Array.isArray(value) && value.length > 0 && value.length <= most;
    return this.#read(name, `a list of 1 to ${most} elements`, isList) ?? this.missing(name);
  }

  /** The parameters in an object that is required. */
  nested(name: string, known: readonly string[]): RequestParameters {
    return new RequestParameters(name, this.record(name) ?? this.missing(name), known);
  }

  /** The one of `names` that is present, where they exclude each other. */
  oneOf<T extends string>(names: readonly T[]): T {
    const present = names.filter((name) => this.has(name));
    if (present.length === 1) return present[0]!;
    return rejectAsInvalid(`Each part of ${this.#operation} must be exactly one of ${names.join(", ")}`);
  }

  #read<T>(name: string, expected: string, isExpected: (value: unknown) => value is T): T | undefined {
    if (!this.has(name)) return undefined;
    const value = this.#json[name];
    return isExpected(value) ? value : rejectAsInvalid(`${name} of ${this.#operation} must be ${expected}`);
  }
}
